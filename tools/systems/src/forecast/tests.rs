use super::*;
use crate::text::{approximate, duration};
use quorate_model::scenario::parse;

fn texts_of(fields: &str) -> ForecastTexts {
    let parsed = parse(&format!("v=1&repl=leader&{fields}"));
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    of(&parsed.scenario, 0)
}

#[test]
fn the_headline_has_both_numbers_of_a_year() {
    let texts = texts_of("nodes=2&rf=2&link=all.const.5ms&detect=timeout.30s&fail=node.4.10min&writes=450");
    let Headline { title, second, .. } = texts.headline;
    assert!(title.to_string().starts_with("Expect to lose 9.3 writes a year, and 2"), "{title}");
    assert!(title.to_string().ends_with(" minutes without writes"), "{title}");
    assert!(
        second
            .to_string()
            .starts_with("When the leader fails, about 2.3 writes are lost and nobody can write for 3"),
        "{second}"
    );
    assert!(
        second.to_string().contains(" Not included: once in 1,6")
            && second.to_string().contains("when something else fails during a repair"),
        "{second}"
    );
}

#[test]
fn rare_losses_are_practically_none_but_the_table_has_the_number() {
    let texts = texts_of("nodes=3&rf=3&ack=quorum&elect=safe&fail=node.2.10min&writes=400");
    assert!(
        texts.headline.title.to_string().contains("practically no lost writes"),
        "{}",
        texts.headline.title
    );
    let table = texts.table.unwrap();
    assert_eq!(table.sheet.rows[0][..3], ["The leader fails", "twice a year", "practically none"]);
    assert_eq!(table.sheet.rows[1][0], "A follower fails (2 can)");
    assert!((table.csv)().lines().count() == 4 && (table.csv)().starts_with("failure,times_per_year,"));
}

#[test]
fn a_chosen_system_has_its_own_words() {
    let texts = texts_of("sys=postgresql.17&nodes=2&rf=2&link=all.const.5ms&fail=node.4.10min&writes=450");
    assert!(
        texts.headline.second.to_string().starts_with("When the primary fails, "),
        "{}",
        texts.headline.second
    );
    assert_eq!(texts.table.unwrap().sheet.rows[1][0], "A standby fails");
    let (label, address) = &texts.runs[0];
    assert_eq!(label, "The primary fails");
    assert!(address.contains("sys=postgresql.17") && address.contains(".crash.n1"), "{address}");
}

#[test]
fn without_rates_the_reader_is_asked_for_them() {
    let texts = texts_of("nodes=3&rf=3");
    assert_eq!(texts.headline.title, "Enter how often servers fail to see a year");
    assert!(texts.table.is_none() && texts.assumptions.is_empty());
}

#[test]
fn assumptions_are_sentences_with_their_values_and_settings() {
    let texts = texts_of("nodes=3&racks=3&rf=3&link=all.rtt.2ms.8ms.40ms&fail=node.2.10min_dc.1in5.1h");
    let phrases: Vec<(&str, Option<&str>)> =
        texts.assumptions.iter().map(|text| (text.sentence.as_str(), text.setting)).collect();
    for expected in [
        ("There are 100 writes per second, because you have not entered how many you have.", Some("writes")),
        ("Each server fails twice a year, for 10 minutes.", Some("fail")),
        ("No rack ever fails as a whole, because you have not entered how often.", Some("fail")),
        ("Each data centre fails once in 5 years, for 1 hour.", Some("fail")),
        ("When something fails, everything else runs and Node-A is the leader.", None),
    ] {
        assert!(phrases.contains(&expected), "{expected:?} is not in {phrases:#?}");
    }
    assert!(
        phrases.iter().all(|(sentence, _)| sentence.ends_with('.') && !sentence.contains("  ")),
        "{phrases:#?}"
    );
    let network = phrases.last().unwrap().0;
    assert!(network.starts_with("Round trips on the network: half within 2"), "{network}");
}

#[test]
fn numbers_have_as_many_digits_as_people_say() {
    let rounded = [1_234.4, 42.3, 9.0, 1.25, 0.8, 0.04, 0.0012, 1e-5].map(approximate);
    assert_eq!(rounded, ["1,234", "42", "9", "1.3", "0.8", "0.04", "0.001", "0"]);
    let frequencies = [12.0, 3.999, 2.0, 0.9999, 0.2, 0.0004].map(frequency);
    assert_eq!(
        frequencies,
        [
            "12 times a year",
            "4 times a year",
            "twice a year",
            "once a year",
            "once in 5 years",
            "once in 2,500 years"
        ]
    );
    let durations = [0.5e9, 25e9, 60e9 * 42.0, 3_600e9, 86_400e9 * 3.0]
        .map(|ns| duration::spoken(ns).unwrap_or_default());
    assert_eq!(durations, ["", "25 seconds", "42 minutes", "1 hour", "3 days"]);
}
