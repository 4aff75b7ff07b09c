//! Tests the examples about hot spots, ranges and queries.

use super::{page, picture, run, the_page_says};
use quorate_core::{
    load::{LoadRun, Metric, Severity},
    scenario::parse,
};

fn load(example: &str) -> LoadRun {
    let scenario = parse(&format!("v=1&s={example}")).scenario;
    LoadRun::new(&scenario, &scenario.experiment().cases()[0])
}

#[test]
fn examples_show_what_they_promise() {
    let claims = [
        (
            "hot-spots",
            "A busy range needs a split",
            "A split cooled the busy range, but not the timestamp key or the celebrity’s key",
        ),
        ("celebrity", "2,000 fans", "233% load, and 57% of its requests failed"),
        ("likes", "Ten counters", "Salting cooled the hot spot"),
        ("time-series", "A split only changes which", "A split didn’t cool the hot spot"),
        ("big-customer", "Plan for that one", "One customer overloaded"),
        ("outgrown", "no bigger one", "There was no bigger server"),
        ("retry-storm", "overloaded for good", "the retries kept the nodes overloaded"),
        ("bulk-import", "applies 2,000", "n3 fell 120 s behind"),
        ("peak-rebalance", "overloads the nodes", "Moving data overloaded the nodes"),
        ("cascade", "declared dead too", "6 of 6 nodes were declared dead"),
        ("pre-split", "much faster", "1.9 times as fast"),
        ("by-timestamp", "one node writes at a time", "only one node at a time wrote new rows"),
        ("giant-key", "30%", "One key grew to 36 GB"),
        (
            "busy-range",
            "Their ranges split",
            "4,780 requests per second when the surge began, and 2,720 at its end",
        ),
        ("fifth-node", "Whole ranges move", "n5 joined, and 3 ranges moved"),
        ("scatter", "63%", "63% of the queries are slow"),
        ("stale-index", "miss a new row", "The global index missed a row"),
        ("orders", "45%", "45% of the queries asked every partition"),
        ("stale-map", "gossip takes seconds", "in 0.5 ms, and gossip in 2.7 s"),
    ];
    for (id, promise, result) in claims {
        the_page_says(id, promise);
        assert!(page(id).contains(result), "{}", page(id).lines().next().unwrap());
    }
}

#[test]
fn the_suggested_cures_work_and_the_tempting_ones_do_not() {
    let claims = [
        ("celebrity&cures=70s.cache", "A cache cooled the hot spot"),
        ("celebrity&cures=70s.coalesce", "Request coalescing cooled"),
        ("celebrity&cures=70s.salt.10", "Salting made it worse"),
        ("celebrity&cures=70s.isolate", "alone was too much for a node"),
        ("likes&cures=70s.cache", "It only helps with reads"),
        ("likes&cures=70s.adaptive", "Adaptive capacity didn’t cool"),
        ("likes&cures=70s.adaptive", "up to 3,000 reads or 1,000 writes"),
        ("likes&cap=400&rps=0&surge=700&cures=70s.adaptive", "Adaptive capacity cooled"),
        ("celebrity&cap=4000&surge=8000&cures=70s.adaptive", "Adaptive capacity didn’t cool"),
        ("likes&layout=sorted", "the salted keys are still neighbours"),
        ("big-customer&cures=70s.compound", "A compound key cooled"),
        ("big-customer&cures=70s.bigger", "helped, but a node was still at 100% load"),
        ("celebrity&surge=3000&rf=3&reads=any&cures=70s.adaptive", "Adaptive capacity didn’t cool"),
        ("outgrown&cures=60s.bigger_100s.bigger_140s.split", "A split cooled"),
        ("fifth-node&move=25", "still moving at the end"),
        ("time-series&cures=none&layout=hashed", "Every node kept up"),
        ("celebrity&load=listed&counts=a.9_b.1", "The key “a” overloaded"),
        ("retry-storm&retry=0.100ms", "recovered 13 s after the surge"),
        ("retry-storm&backoff=exponential", "kept the nodes overloaded"),
        ("retry-storm&backoff=breaker", "The nodes recovered"),
        ("bulk-import&surge=0&bulk=30s.100000", "n3 fell 50 s behind"),
        ("peak-rebalance&move=25", "No node was overloaded"),
        ("peak-rebalance&approve=360s", "No node was overloaded"),
        ("cascade&evict=never", "n3 got more requests than it could serve"),
        ("busy-range", "and that spread the load"),
        ("busy-range&freeze=on", "4,780 at its end"),
        ("orders&by=user", "5% of the queries asked every partition"),
        ("stale-map&map-down=on", "never learned of the move"),
    ];
    for (address, result) in claims {
        assert!(page(address).contains(result), "{address}: {}", page(address).lines().next().unwrap());
    }
}

#[test]
fn the_busiest_key_has_the_share_that_the_example_names() {
    for (id, percent) in [("big-customer", "22%"), ("popular-posts", "13%")] {
        let surge = f64::from(run(id).scenario().experiment().cases()[0].surge);
        assert_eq!(format!("{:.0}%", 100.0 * load(id).samples[179].busiest_key_rate / surge), percent);
        the_page_says(id, percent);
    }
}

#[test]
fn each_alert_fires_for_its_own_cause() {
    let fired = |example| {
        let alerts = load(example).alerts().into_iter();
        alerts
            .filter(|alert| alert.metric.severity(alert.worst) == Severity::Critical)
            .map(|alert| alert.metric)
            .collect::<Vec<_>>()
    };
    assert_eq!(fired("celebrity"), [Metric::Latency]);
    assert_eq!(fired("bulk-import"), [Metric::Lag]);
    assert_eq!(fired("celebrity&surge=0&parts=13"), [Metric::SizeImbalance]);
    assert_eq!(fired("celebrity&surge=2000&cap=100000&cures=0.salt.2&from=0"), [Metric::MultiPartition]);
}

#[test]
fn each_example_about_ranges_explains_its_own_event() {
    for (id, reason) in [
        ("pre-split", "Splitting first"),
        ("by-timestamp", "Each new timestamp"),
        ("by-timestamp&join=never&split-rate=3000", "from DynamoDB. It hashes the partition key"),
        ("giant-key", "All rows of one key"),
        ("busy-range", "Splitting by load"),
        ("fifth-node", "When a node joins"),
    ] {
        let run = super::Run::new(parse(&format!("v=1&s={id}")).scenario);
        let results = super::catalog::results_for(super::Shared::new(run));
        let why = (quorate_figures::ranges::VIEW.why)(&results).concat();
        assert!(why.contains(reason), "{id}: {why}");
    }
}

#[test]
fn a_cure_that_fails_gives_the_real_reason() {
    let says = |example, reason| picture(example).contains(reason);
    assert!(says("popular-posts", "It helps the busiest node"));
    assert!(says("outgrown", "no single key is hot"));
    assert!(says("outgrown", "many reads of the same row"));
    assert!(!says("celebrity", "No help here"));
}
