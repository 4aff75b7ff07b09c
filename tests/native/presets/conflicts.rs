use super::{page, the_page_says};
use quorate_core::{results::Run, scenario::parse};
use quorate_figures::{Shared, catalog, leaders, picture::Palette};

#[test]
fn examples_show_what_they_promise() {
    let claims = [
        (
            "two-leaders",
            "4 ms after",
            "Foo was silently lost. Ann wrote 4 ms after Ben. But the clock in New York is 20 ms ahead",
        ),
        (
            "same-second",
            "later edit loses",
            "Foo was silently lost. Ann wrote 4 ms after Ben. The timestamps are equal",
        ),
        ("fast-clock", "loses anyway", "Foo was silently lost. Ann wrote after Bar had arrived"),
        (
            "region-lost",
            "brings an edit",
            "New York went down, and came back with an edit that Paris had not seen. The edits conflicted, and were kept as “Bar or Foo”",
        ),
        ("local-failover", "takes over", "n5 took over in New York"),
        ("train", "survive", "merged into “hello!”"),
        ("leader-ring", "ends the loop", "Foo came back to Paris"),
        ("shared-cart", "milk again", "An item that Ann had removed came back"),
        ("likes-twice", "2 likes into 3", "After 2 increments, the counter says 3"),
        ("unique-name", "No merge", "Text CRDT,Given away twice"),
        ("same-id", "the id 1", "both got the id 1"),
        (
            "home-region",
            "5 ms, and Ann waits 81 ms",
            "Ben,write,title,Bar,ok,5\n13,Ann,write,title,Foo,ok,81",
        ),
        ("ask-first", "85 ms", "Ann,write,title,Foo,ok,85\n13,Ben,write,title,Bar,refused"),
        (
            "offline",
            "every edit",
            "With a CRDT, the milk stayed out. With last write wins, the milk came back.",
        ),
        ("milk", "milk back", "With a naive merge, the milk came back"),
        ("adding-likes", "gets 7", "merge,9,There are 2 too many\nLikes,CRDT,7"),
        (
            "typo",
            "same two edits",
            "hell!o and hello!,The copies differ\nText,Operational transformation,hello!",
        ),
    ];
    for (id, promised, shown) in claims {
        the_page_says(id, promised);
        assert!(page(id).contains(shown), "{id}: {}", page(id));
    }
}

#[test]
fn a_conflict_is_blamed_on_an_outage_only_if_that_held_an_edit_back() {
    let late = page("region-lost&do=9.put.title.Bar.c2_13.put.title.Foo_150.crash.d2_170.up.d2");
    assert!(late.starts_with("The edits conflicted"), "{late}");
}

#[test]
fn timestamps_explain_why_a_later_write_wins_or_loses() {
    let picture = |example: &str| {
        let results =
            catalog::results_for(Shared::new(Run::new(parse(&format!("v=1&s={example}")).scenario)));
        leaders::VIEW.svg(&results, 1_216.0, Palette::Light).expect("a picture").replace('\u{202f}', " ")
    };
    let wall = picture("fast-clock");
    assert!(wall.contains("112 ms,") && wall.contains("fast clock<"));
    let hybrid = picture("fast-clock&clock=hybrid");
    assert!(hybrid.contains("112 ms,") && hybrid.contains("counter 0<") && hybrid.contains("counter 1<"));
}

#[test]
fn a_real_system_is_not_blamed_for_the_price_of_our_simpler_rule() {
    let headline = |example| page(example).lines().next().unwrap_or_default().to_owned();
    assert!(headline("ask-first").contains("nobody can write"));
    assert!(!headline("ask-first&sys=galera").contains("nobody can write"));
}

#[test]
fn changing_an_example_changes_its_outcome() {
    for (example, shown) in [
        ("two-leaders&skew=n4.3ms", "Bar was silently lost"),
        ("two-leaders&conflict=none", "still disagree"),
        ("two-leaders&conflict=merge", "“Bar / Foo”"),
        ("two-leaders&conflict=crdt-text", "“BarFoo”"),
        ("train&do=5.put.x.abc_90.put.x.XabcY_92.put.x.ac.c2", "“XacY”"),
        ("shared-cart&conflict=home&until=300ms", "Ben’s edit simply replaced Ann’s edit"),
        ("likes-twice&do=9.put.x.5_13.put.x.5.c2", "was refused"),
        ("fast-clock&sys=riak-types&set=type.map", "Foo was silently lost"),
        ("two-leaders&until=50ms", "haven’t finished syncing"),
        ("two-leaders&do=9.put.x.Bar.c2_19.crash.d2", "Bar is only on nodes that are down"),
        ("two-leaders&ack=semi.1", "Ann,write,title,Foo,ok,10"),
        ("fast-clock&clock=hybrid", "There was no conflict"),
        ("fast-clock&clock=lamport", "There was no conflict"),
        ("same-id&offset=on", "There was no conflict"),
        ("train&conflict=home", "no “ok” for Ben’s write"),
        ("shared-cart&conflict=crdt-set", "merged into “bread, eggs”"),
        ("adding-likes&syncs=2", "merge,18,There are 11 too many\nLikes,CRDT,7"),
        ("milk&edits=a.remove.milk_b.add.milk", "the new milk stayed in"),
        // The two remaining items have a 12-byte tag each. The 16 bytes are the removed milk and its tag.
        ("milk", "OR-Set,Adding wins,\"bread, eggs\",9,24,16"),
    ] {
        assert!(page(example).contains(shown), "{example}: {}", page(example));
    }
}
