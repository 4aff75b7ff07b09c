//! Reads CSV with one operation per line. The header is optional. With a header, the columns may be in any order.

use super::{
    action::Verb,
    notation::{Node, Parser},
};
use crate::{
    recorded::{Action, Operation, Recording, Stamp},
    trace::Outcome,
    util::{OrderBy, Pace, shortened},
};
use alloc::{format, string::String, vec, vec::Vec};
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// The accepted names for each column. A file without a header must use this column order.
const COLUMNS: [&[&str]; 7] = [
    &["client", "process", "thread"],
    &["action", "kind", "f", "op", "operation"],
    &["value"],
    &["start", "call", "invoke"],
    &["end", "return", "finish"],
    &["key"],
    &["outcome", "status"],
];

/// Times are kept in billionths of the file's unit.
const DECIMALS: usize = 9;

/// The delimiter, if the line has the five columns that a table needs.
pub(super) fn delimiter(line: &str) -> Option<u8> {
    [b'\t', b';', b','].into_iter().find(|sign| line.bytes().filter(|byte| byte == sign).count() >= 4)
}

pub(super) async fn read(text: &str, recording: &mut Recording, pace: &Pace) {
    let is_data = |(_, text): &(u32, &str)| !text.trim_ascii().is_empty() && !text.starts_with('#');
    let mut lines = (1..).zip(text.lines()).filter(is_data).peekable();
    let Some((first_line, first)) = lines.peek().copied() else { return };
    let mut reader = ReaderBuilder::new().delimiter(delimiter(first).unwrap_or(b',')).build();
    let mut columns = header(&fields(&mut reader, first));
    if columns.iter().flatten().count() < 2 {
        columns = core::array::from_fn(Some);
    } else if let Some(missing) = columns[..5].iter().position(Option::is_none) {
        return recording.skip(first_line, &format!("needs a column named “{}”", COLUMNS[missing][0]));
    } else {
        lines.next();
    }
    let mut times = Vec::new();
    for (line, text) in lines {
        if recording.is_full(line) {
            break;
        }
        pace.steps(4 + text.len() as u64 / 8).await;
        let fields = fields(&mut reader, text);
        let row = columns.map(|column| column.and_then(|at| fields.get(at)).map_or("", |it| it.trim_ascii()));
        match add_row(row, line, recording) {
            Ok(span) => times.push(span),
            Err(reason) => recording.skip(line, &reason),
        }
    }
    set_times(recording, &times);
}

fn fields(reader: &mut Reader, line: &str) -> Vec<String> {
    reader.reset();
    let (mut input, mut buffer) = (line.as_bytes(), vec![0; line.len() + 1]);
    let (mut fields, mut length) = (Vec::new(), 0);
    while fields.len() < 64 {
        let (result, read, written) = reader.read_field(input, &mut buffer[length..]);
        (input, length) = (&input[read..], length + written);
        match result {
            ReadFieldResult::InputEmpty => {}
            ReadFieldResult::Field { .. } => {
                fields.push(String::from_utf8_lossy(&buffer[..core::mem::take(&mut length)]).into_owned());
            }
            ReadFieldResult::OutputFull | ReadFieldResult::End => break,
        }
    }
    fields
}

fn header(fields: &[String]) -> [Option<usize>; 7] {
    COLUMNS.map(|names| {
        fields.iter().position(|field| names.iter().any(|name| field.trim_ascii().eq_ignore_ascii_case(name)))
    })
}

type Span = (i128, Option<i128>);

fn add_row(row: [&str; 7], line: u32, recording: &mut Recording) -> Result<Span, String> {
    let [client, name, value, start, end, key, outcome] = row;
    if name.is_empty() || start.is_empty() {
        return Err("needs a client, an action, a value, a start and an end".into());
    }
    let verb = Verb::parse(name)?;
    let (start, end) = (time(start)?, (!end.is_empty()).then(|| time(end)).transpose()?);
    if end.is_some_and(|end| end < start) {
        return Err("ends before it starts".into());
    }
    let outcome = match outcome.to_ascii_lowercase().as_str() {
        "fail" | "failed" => Outcome::Fail,
        "" | "ok" if end.is_some() => Outcome::Ok,
        "" | "ok" | "info" | "unknown" | "timeout" => Outcome::Unknown,
        _ => return Err(format!("has the outcome “{}”. Use ok, fail or unknown", shortened(outcome))),
    };
    let texts = &mut recording.texts;
    let action = verb.action(&node(verb, value)?, outcome == Outcome::Ok, texts)?;
    let key = texts.intern(if matches!(action, Action::Transaction(_)) { "" } else { key });
    let stamp = Stamp { rank: 0, time_ns: 0, line };
    let client = texts.intern(client);
    recording.operations.push(Operation {
        client,
        key,
        action,
        outcome,
        start: stamp,
        end: end.map(|_| stamp),
    });
    if end.is_none() && outcome == Outcome::Unknown {
        recording.note_no_end(recording.operations.len() - 1);
    }
    Ok((start, end))
}

fn node(verb: Verb, text: &str) -> Result<Node<'_>, String> {
    fn scalar(text: &str) -> Node<'_> {
        match text.trim_ascii() {
            "" | "nil" | "null" => Node::Nil,
            text => Node::Atom(text),
        }
    }
    if text.starts_with('[') {
        return Parser::new(text).value().ok_or_else(|| "has a list without an end".into());
    }
    let pair =
        ["->", "→", " "].into_iter().filter(|_| verb == Verb::Cas).find_map(|sign| text.split_once(sign));
    Ok(pair.map_or_else(|| scalar(text), |(old, new)| Node::List(vec![scalar(old), scalar(new)])))
}

fn time(text: &str) -> Result<i128, String> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let has_digits = text.bytes().any(|byte| byte.is_ascii_digit());
    let is_valid = has_digits && fraction.bytes().all(|byte| byte.is_ascii_digit());
    let decimals = fraction.chars().chain(core::iter::repeat('0')).take(DECIMALS);
    let time = whole.chars().chain(decimals).collect::<String>().parse().ok().filter(|_| is_valid);
    time.ok_or_else(|| format!("has the time “{}”. Use a number such as 12.5", shortened(text)))
}

fn set_times(recording: &mut Recording, spans: &[Span]) {
    let mut times: Vec<i128> = spans.iter().flat_map(|(start, end)| [Some(*start), *end]).flatten().collect();
    times.order();
    times.dedup();
    let nanos = |time: i128| u64::try_from(time / 1000).ok();
    recording.is_timed = times.iter().all(|time| nanos(*time).is_some());
    let set = |stamp: &mut Stamp, time: i128| {
        stamp.rank = times.partition_point(|other| *other < time) as u64 + 1;
        stamp.time_ns = nanos(time).unwrap_or(0);
    };
    for (operation, (start, end)) in recording.operations.iter_mut().zip(spans) {
        set(&mut operation.start, *start);
        if let Some((stamp, end)) = operation.end.as_mut().zip(*end) {
            set(stamp, end);
        }
    }
}
