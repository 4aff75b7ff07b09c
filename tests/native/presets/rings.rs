//! Examples of rings: each node's share, and what moves when the cluster changes.

use super::{run, tenths, the_document_says, the_page_says};
use quorate_core::{partition::balance::expected_deviation, results::Run, util::Share};

fn now(run: &Run) -> Vec<Share> {
    run.ownership().iter().filter_map(|owned| owned.now).collect()
}

fn before(run: &Run) -> Vec<Share> {
    run.ownership().iter().filter_map(|owned| owned.before).collect()
}

/// Formats shares as a list, such as "36.2%, 34.2% and 29.5%".
fn listed(shares: &[Share]) -> String {
    let words: Vec<String> = shares.iter().map(|share| format!("{}%", tenths(*share))).collect();
    let (last, first) = words.split_last().expect("a share");
    format!("{} and {last}", first.join(", "))
}

/// True if `goes` returns true for every moved range, given the names of its old and new owners.
fn all_move(run: &Run, goes: impl Fn(&str, &str) -> bool) -> bool {
    let name = |id| {
        let scenario = run.scenario();
        if scenario.now().has(id) { scenario.now().name(id) } else { scenario.before().name(id) }
    };
    run.movement().ranges.iter().all(|range| goes(&name(range.from), &name(range.to)))
}

fn of(id: &str) -> String {
    format!("| `{id}` |")
}

#[test]
fn a_fourth_node_takes_a_little_from_each_of_the_others() {
    let run = run("ring");
    the_document_says(&of("ring"), &format!("the shares were {}", listed(&before(&run))));
    the_document_says(&of("ring"), &format!("they are {}", listed(&now(&run))));
    let moved = run.movement().share.scaled(100_000);
    assert_eq!(moved, 24_370);
    the_document_says(&of("ring"), &format!("{}.{:03}%", moved / 1_000, moved % 1_000));
    the_page_says("ring", "takes 24% of the data");
    assert!(all_move(&run, |_, to| to == "Node-D"));
}

#[test]
fn with_one_token_per_node_the_new_node_takes_a_quarter_from_one_other() {
    let run = run("quarter");
    assert_eq!(run.movement().share.num.times(4), run.movement().share.den);
    assert!(all_move(&run, |from, to| (from, to) == ("B", "D")));
    the_page_says("quarter", "D takes a quarter of the ring, all of it from B");
    the_document_says(&of("quarter"), &format!("B, which keeps {}%", tenths(now(&run)[1])));
    assert_eq!(run.modulo_moved().scaled(1_000_000), 750_000);
    the_document_says(&of("quarter"), "75% would move");
}

#[test]
fn few_tokens_give_uneven_shares() {
    let (four, three, one) = (run("four-each"), run("three-each"), run("one-each"));
    for (id, run) in [("four-each", &four), ("three-each", &three), ("one-each", &one)] {
        the_document_says(&of(id), &format!("The shares are {}", listed(&now(run))));
    }
    the_page_says("four-each", "the shares run from 28% to 42%");
    the_page_says("three-each", "Node-B still owns 52% of the ring");
    let shares = now(&one);
    let largest = shares.iter().map(|share| share.num).max().expect("a node");
    let smallest = shares.iter().map(|share| share.num).min().expect("a node");
    let times = largest.approx() / smallest.approx();
    the_document_says(&of("one-each"), &format!("{times:.0} times the smallest"));
    the_page_says("one-each", "many times the smallest");
}

#[test]
fn more_tokens_make_a_ring_more_even() {
    let (few, many) = (run("cassandra-16"), run("cassandra-256"));
    for (id, run, tokens) in [("cassandra-16", &few, 16), ("cassandra-256", &many, 256)] {
        let shares = now(run);
        let most = shares.iter().max_by_key(|share| share.num).copied().expect("a node");
        let least = shares.iter().min_by_key(|share| share.num).copied().expect("a node");
        the_document_says(&of(id), &format!("from {}% to {}%", tenths(least), tenths(most)));
        the_page_says(id, &format!("{tokens} "));
        assert!(run.ring().ring_nodes().iter().all(|node| node.tokens.len() == tokens));
        assert_eq!(run.ring().ring_nodes().len(), 6);
    }
    assert!(many.deviation() < few.deviation());
    assert!(many.ring().len() > few.ring().len());
}

#[test]
fn balanced_tokens_even_out_what_nodes_store() {
    let run = run("cassandra-balanced");
    let stored = run.stored().expect("a single rack");
    let range = |shares: Vec<Share>| {
        let least = shares.iter().min_by_key(|share| share.num).copied().expect("a node");
        let most = shares.iter().max_by_key(|share| share.num).copied().expect("a node");
        (format!("{}% to {}%", tenths(least), tenths(most)), most.approx() - least.approx())
    };
    let (balanced, narrow) = range(stored.iter().filter_map(|node| node.now).collect());
    let (random, wide) = range(stored.iter().filter_map(|node| node.before).collect());
    the_document_says(&of("cassandra-balanced"), &format!("Each node stores {balanced} of the data"));
    the_document_says(&of("cassandra-balanced"), &format!("With random tokens, it is {random}"));
    let before = stored.iter().filter_map(|node| node.before).map(|share| share.scaled(100));
    let (least, most) = (before.clone().min().expect("a node"), before.max().expect("a node"));
    the_page_says("cassandra-16", &format!("from {least}% to {most}%"));
    assert!(narrow * 2.0 < wide);
    assert!(run.ring().ring_nodes().iter().all(|node| node.tokens.len() == 16));
}

#[test]
fn a_node_with_twice_the_capacity_has_about_twice_the_data() {
    let run = run("weights");
    let tokens: Vec<usize> = run.ring().ring_nodes().iter().map(|node| node.tokens.len()).collect();
    assert_eq!(tokens, [128, 256, 128]);
    the_document_says(&of("weights"), "256 tokens instead of 128");
    let [a, b, c] = now(&run)[..] else { panic!("three nodes") };
    let text = format!("{}% of the data. The others have {}% and {}%", tenths(b), tenths(a), tenths(c));
    the_document_says(&of("weights"), &text);
    let times = 2.0 * b.approx() / (a.approx() + c.approx());
    assert!((1.8..2.2).contains(&times), "about twice: {times}");
    the_page_says("weights", "twice the tokens, and with them about twice the share");
}

#[test]
fn fnv_gives_two_thirds_to_two_of_five_nodes() {
    let run = run("fnv");
    let mut shares: Vec<f64> = now(&run).iter().map(|share| share.approx()).collect();
    shares.sort_by(f64::total_cmp);
    let largest = shares[3] + shares[4];
    assert!(shares.len() == 5 && (largest - 2.0 / 3.0).abs() < 0.01, "{largest}");
    the_document_says(&of("fnv"), &format!("The shares are {}", listed(&now(&run))));
    the_document_says(&of("fnv"), &format!("differ by {:.0}%", run.deviation() * 100.0));
    let expected = run.expected_deviation().expect("all nodes have as many tokens");
    the_document_says(&of("fnv"), &format!("random tokens give {:.0}%", expected * 100.0));
    assert!(run.max_over_mean() > 1.0 + 3.0 * expected, "{}", run.max_over_mean());
    the_page_says("fnv", "Two nodes end up with two thirds of the ring");
}

#[test]
fn stopping_a_node_moves_only_its_own_ranges() {
    let run = run("node-down");
    let was = run.ownership().into_iter().find(|owned| owned.now.is_none()).and_then(|owned| owned.before);
    assert_eq!(was.map(|share| share.num), Some(run.movement().share.num));
    assert!(all_move(&run, |from, _| from == "Node-B"));
    the_document_says(&of("node-down"), &format!("Its {}% goes", tenths(run.movement().share)));
    the_page_says("node-down", "No other range changes its owner");
}

#[test]
fn joining_nodes_take_their_share() {
    let (twelve, thousand) = (run("twelve"), run("thousand"));
    the_document_says(&of("twelve"), &format!("It takes {}%", tenths(twelve.movement().share)));
    the_page_says("twelve", &format!("takes {:.0}%", twelve.movement().share.approx() * 100.0));
    let moved = thousand.movement().share.scaled(10_000);
    the_document_says(&of("thousand"), &format!("It takes 0.{moved:02}%"));
    the_document_says(&of("thousand"), &format!("{}% would move", tenths(thousand.modulo_moved())));
    assert_eq!(thousand.movement().share.scaled(1_000), 1);
    the_page_says("thousand", "about a thousandth of the data");
}

#[test]
fn random_tokens_differ_as_the_myths_say() {
    let percent = |vnodes| expected_deviation(3, vnodes) * 100.0;
    the_document_says("differ by", &format!("{:.0}% on average", percent(3)));
    assert!(percent(66) >= 10.0 && percent(67) < 10.0);
    the_document_says("67 tokens per node", "below 10%");
}

#[test]
fn a_ring_with_a_stopped_node_says_that_cassandra_moves_nothing() {
    let why = |example: &str| {
        let run = Run::new(super::parse(&format!("v=1&s={example}")).scenario);
        (quorate_figures::ring::VIEW.why)(&super::catalog::results_for(super::Shared::new(run))).concat()
    };
    for example in ["node-down", "cassandra-balanced&down=n1"] {
        assert!(why(example).contains("no data moves until you remove"), "{example}");
    }
    assert!(!why("cassandra-balanced").contains("no data moves"));
}
