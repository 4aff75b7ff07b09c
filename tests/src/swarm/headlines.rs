//! Reads the headline and the marked row as a reader would, and checks that they tell the same fact.

use super::{
    require,
    story::{ROOMS, Told},
};

/// If a headline has one of the first words, its row must have one of the second. The first match counts.
const SAME: [(&[&str], &[&str]); 26] = [
    (&["corrected simulation"], &["corrected simulation"]),
    (&["no running node", "only on nodes that are down"], &["no running node has"]),
    (
        &["joined", "joining", " left", "leaving", "new servers", "and S5 replaced"],
        &["join", "left", "leaving", "of members"],
    ),
    (&["stand-in"], &["stand-in"]),
    (&["behind"], &["behind"]),
    (&["the loop"], &["the loop"]),
    (&["simply replaced"], &["no conflict"]),
    (
        &["refused", "timed out", "still waiting", "no “ok” for", "Nothing was counted"],
        &["error", "gets no", "still waiting", "never gets"],
    ),
    (&["found"], &["although", "and gets", " gets "]),
    (&["old value"], &["although", "misses a write"]),
    (
        &["acknowledged write", "silently lost", "came back.", "one try was overwritten", "lost with"],
        &["is lost", "acknowledged write"],
    ),
    (
        &["could not commit", "before it could commit", "still overwritten"],
        &["never committed", "not committed"],
    ),
    (&["overwritten by"], &["had not seen"]),
    (&["still accepted", " at once."], &[" accepts "]),
    (&["built a new pipeline"], &["gives up on"]),
    (&["had no leader, for up to"], &["is elected", "can commit again"]),
    (
        &[
            "no leader",
            "nobody could",
            "Nobody could",
            "The run ended",
            "No server has started",
            "has been no",
            "At the end, no",
        ],
        &["At the end, no"],
    ),
    (&["went on leading", " again after"], &["can commit again", "becomes"]),
    (
        &[
            "won the election",
            "deposed",
            "was healthy",
            "took over",
            "became the",
            "replaced it",
            "elections until",
            "voted for it",
            "its lease",
            "had a majority",
        ],
        &["is elected", "becomes", "can commit again"],
    ),
    (&["lacked entries", "whether it could win"], &["doesn’t win"]),
    (&["twice", "more than once"], &["twice"]),
    (&["only once"], &["only once"]),
    (&["conflicted", "several values", "is back", "came back with an edit"], &["conflict"]),
    (&["different", "disagree"], &["differ"]),
    (&["missed", "repaired"], &["had missed"]),
    (
        &["succeeded", "write took", "Writes took", "all running replicas agree"],
        &["“ok”", " gets ", "still waiting", "finds"],
    ),
];

pub fn agree(told: &Told) -> Result<(), String> {
    let (title, row) = (told.headline.title.to_string(), &told.diagram(ROOMS[0]).title);
    let has = |text: &str, words: &[&str]| words.iter().any(|word| text.contains(word));
    // Other headlines must share a run of three words with their row.
    let words: Vec<&str> = title.trim_end_matches('.').split(' ').collect();
    let is_same = match SAME.iter().find(|(in_title, _)| has(&title, in_title)) {
        Some((_, in_row)) => has(row, in_row),
        None => words.windows(3).any(|three| row.contains(&three.join(" "))),
    };
    require(is_same, || format!("the headline says “{title}”, and its row “{row}”"))?;
    require(!told.words().contains('…'), || format!("a name is cut: {}", told.words()))
}
