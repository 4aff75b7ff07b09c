//! Rewords texts with each system's own terms for leaders and followers.

use quorate_model::{real_systems::Words, scenario::Scenario};

/// Replaces our terms with a system's own: "The follower waits" becomes "The standby waits".
pub fn in_words_of(words: Words, text: &str) -> String {
    let ours = Words::OURS;
    let pairs = [
        (ours.followers, words.followers),
        (ours.follower, words.follower),
        (ours.leader, words.leader),
        (ours.partition, words.partition),
    ];
    let mut translated = String::with_capacity(text.len());
    for word in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let letters = word.trim_end_matches(|c: char| !c.is_alphanumeric());
        let same = pairs.iter().find(|(ours, _)| ours.eq_ignore_ascii_case(letters));
        match same {
            Some((_, theirs)) if letters.starts_with(char::is_uppercase) => {
                translated += &crate::text::capital(theirs);
            }
            Some((_, theirs)) => translated += theirs,
            None => translated += letters,
        }
        translated += &word[letters.len()..];
    }
    translated
}

/// The terms used by a scenario's systems. Falls back to our terms if there are no systems, or if their terms differ.
pub fn words(scenario: &Scenario) -> Words {
    let mut words =
        scenario.modes().iter().map(|mode| mode.system.as_ref().map(|chosen| chosen.system().words));
    let first = words.next().flatten().unwrap_or(Words::OURS);
    if words.all(|other| other == Some(first)) { first } else { Words::OURS }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_words_are_translated_and_keep_their_capital() {
        let postgres =
            Words { leader: "primary", follower: "standby", followers: "standbys", partition: "partition" };
        let text = "Followers wait. The leader’s leadership ends, one follower leads.";
        let expected = "Standbys wait. The primary’s leadership ends, one standby leads.";
        assert_eq!(in_words_of(postgres, text), expected);
        assert_eq!(in_words_of(Words::OURS, text), text);
    }
}
