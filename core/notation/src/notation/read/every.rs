//! Expands `every 1 s from 1 s to 60 s Ann writes w1 = 1, w2 = 1, …` into single events. An address has only those.

use super::lines::EventLine;
use crate::notation::{
    Fix, Remark,
    quantity::time_at,
    series::Series,
    token::{Token, tokens, word},
};
use alloc::{format, string::String, vec::Vec};
use quorate_model::util::limit;

const EXAMPLE: &str = "every 1 s from 1 s to 60 s Ann writes k1 = 1, k2 = 1, …";

/// `text` starts with `every`, at `column`. `room` is the number of events that the script can still take.
pub(super) fn events(
    line: usize,
    text: &str,
    column: usize,
    room: usize,
) -> Result<Vec<EventLine<'_>>, Remark> {
    let all = tokens(text.strip_suffix('.').filter(|rest| !rest.ends_with('.')).unwrap_or(text), column)?;
    let end = column + text.chars().count();
    let wrong = |at: usize, message: &str, allowed: &str| {
        Remark::new(all.get(at).map_or(end, |it| it.column), message, allowed)
            .suggest(Fix::ByHand, String::from(EXAMPLE))
    };
    let time = |at: usize| {
        let time = time_at(&all, at).filter(|(ns, _)| *ns <= limit::SIM_NS);
        time.ok_or_else(|| {
            wrong(at, "This needs a time with a unit.", "0 to 24 h, in ns, us, ms, s, min or h")
        })
    };
    let (step_ns, next) = time(1)?;
    let (first_ns, to) = if word(&all, next) == "from" { time(next + 1)? } else { (step_ns, next) };
    if !matches!(word(&all, to), "to" | "until") {
        return Err(wrong(to, "A repeated event needs an end.", "“to” and a time"));
    }
    let (last_ns, next) = time(to + 1)?;
    let span_ns = last_ns.checked_sub(first_ns);
    let span_ns = span_ns.ok_or_else(|| wrong(to + 1, "This ends before it begins.", "a later time"))?;
    let repeats = span_ns.checked_div(step_ns).filter(|repeats| *repeats < room as u64).ok_or_else(|| {
        Remark::new(
            all[1].column,
            "This makes too many events.",
            format!("{} in the whole text", limit::SCRIPT_LINES),
        )
    })?;
    let sentence = Sentence::of(&all[next + usize::from(word(&all, next) == ",")..])?;
    let event = |index| EventLine {
        line,
        at_ns: first_ns + index * step_ns,
        tokens: sentence.nth(index as usize),
        end,
    };
    Ok((0..=repeats).map(event).collect())
}

/// The sentence of the first event, and the tokens that count up.
struct Sentence<'a, 'b> {
    tokens: Vec<Token<'a>>,
    counters: Vec<(usize, Series<'b>)>,
}

impl<'a, 'b> Sentence<'a, 'b> {
    fn of(all: &'b [Token<'a>]) -> Result<Self, Remark> {
        let unclear = |token: &Token<'_>| {
            let allowed = "two writes and “…”, whose keys or values end in a number that counts up";
            let suggestion = String::from("writes k1 = 1, k2 = 1, …  or  writes x = 1, x = 2, …");
            Remark::new(token.column, "It is not clear how these writes go on.", allowed)
                .suggest(Fix::ByHand, suggestion)
        };
        let Some(dots) = all.iter().position(|it| it.word.ends_with('…') || it.word.ends_with("..."))
        else {
            // Somebody who writes "a new key", or lists two writes, means a series.
            let is_meant = |pair: &&[Token<'_>]| match (&*pair[0].word, &*pair[1].word) {
                ("new", noun) => noun.starts_with("key") || noun.starts_with("value"),
                (sign, _) => sign == "," && all.iter().any(|it| it.word == "="),
            };
            let meant = all.windows(2).find(is_meant);
            return meant.map_or_else(
                || Ok(Sentence { tokens: all.into(), counters: Vec::new() }),
                |it| Err(unclear(&it[0])),
            );
        };
        let key = all[..dots].iter().position(|it| it.word == "=").and_then(|sign| sign.checked_sub(1));
        let is_alone = matches!(&*all[dots].word, "…" | "...");
        let key = key.filter(|_| is_alone).ok_or_else(|| unclear(&all[dots]))?;
        let items = all[key..dots].split(|it| it.word == ",").filter(|item| !item.is_empty());
        let writes = items.map(|item| match item {
            [key, sign, value] if sign.word == "=" => Ok([&key.text, &value.text]),
            [value] => Ok([&all[key].text, &value.text]),
            _ => Err(unclear(&item[0])),
        });
        let writes = writes.collect::<Result<Vec<_>, _>>()?;
        let series = |side: usize| {
            let series = Series::of(writes[0][side], writes.get(1)?[side])?;
            let is_followed =
                writes.iter().enumerate().all(|(index, write)| series.nth(index) == *write[side]);
            is_followed.then_some((key + 2 * side, series))
        };
        let counters =
            [0, 1].map(series).into_iter().collect::<Option<_>>().ok_or_else(|| unclear(&all[key]))?;
        Ok(Sentence { tokens: [&all[..key + 3], &all[dots + 1..]].concat(), counters })
    }

    fn nth(&self, index: usize) -> Vec<Token<'a>> {
        let mut tokens = self.tokens.clone();
        for (at, series) in &self.counters {
            tokens[*at].text = series.nth(index);
        }
        tokens
    }
}
