use super::{Page, advice, cures, fairness::lacks_failover, folds::EXAMPLES, query::Query, replay::Replay};
use crate::{
    picture::to_html,
    story::{MAX_ROWS, Pins, sentence},
    tool::{Command, Tool},
};
use quorate_model::{
    consistency::Guarantee,
    scenario::{Control, Edit, Rule, ScriptLine, Setting, parse},
    search::{Bounds, Level, Property, Question, Report, Tally},
};

/// A page whose search has ended. The settings have not been tried yet.
fn searched(address: &str) -> Page {
    let mut page = Page::default();
    page.go_to(address);
    while page.study.is_searching() {
        page.work();
    }
    page
}

fn html(page: &Page) -> String {
    page.elements().iter().map(to_html).collect()
}

fn headline(page: &Page) -> String {
    super::headline::of(&page.study, page.shown()).title.to_string()
}

fn story(params: &str, guarantee: Guarantee) -> Vec<String> {
    let scenario = parse(&format!("v=1&{params}")).scenario;
    let question = Question::new(scenario.clone(), guarantee.into(), Bounds::of(&scenario));
    let Replay { scenario, stories, .. } = Replay::new(&question, scenario).expect("a run");
    let rows = stories.main().rows(MAX_ROWS, &Pins::of_faults(&scenario));
    let all = rows.iter().map(|row| sentence(stories.main(), &row.beat)).chain([stories.headline().second]);
    all.map(|it| it.to_string().replace('\u{202f}', " ")).collect()
}

#[test]
fn a_lost_write_is_told_with_each_of_its_failures() {
    let params = "s=crash-modes&modes=1&ship=0&ack=semi.1&do=2.put.x.1_5.cut.n1.n3_26.kill.n2";
    let told = story(params, Guarantee::AcknowledgedKept);
    for step in [
        "The link between n1 and n3 fails.",
        "The client gets “ok”. n1 and n2 have it.",
        "n2 crashes.",
        "n3 becomes leader without x=1. It is lost.",
    ] {
        assert!(told.iter().any(|it| it == step), "{step}: {told:#?}");
    }
}

#[test]
fn a_stale_read_is_explained_by_its_real_cause() {
    let last = |params| story(params, Guarantee::FreshReads).pop().unwrap_or_default();
    assert!(last("s=sloppy").contains("n4 had confirmed x=2 in place of a replica"), "{}", last("s=sloppy"));
    assert!(last("s=lww-skew").contains("has a later timestamp than x=b"), "{}", last("s=lww-skew"));
}

#[test]
fn both_pictures_of_every_example_mark_the_guarantee_that_was_asked_about() {
    for (link, _) in EXAMPLES {
        let page = searched(&link[1..]);
        let Some(found) = &page.study.found else { continue };
        let (fact, html) = (found.stories.main().fact, html(&page));
        assert_eq!(fact.is_harm(), found.property != Property::StableLeader, "{link}: {fact:?}");
        assert_eq!(html.matches("class=\"fact\"").count(), 2, "{link}");
    }
}

#[test]
fn another_timing_is_replayed_and_kept_in_the_address() {
    let mut page = searched("cluster=async");
    let link = page.use_control("link", "");
    assert!(matches!(&link, Some(Command::CopyLink(link)) if link.starts_with("../play/#v=1")));
    page.use_control("row", "0");
    assert_eq!(headline(&page), "No write was lost at this timing");
    assert_ne!(page.use_control("link", ""), link);
    assert_eq!(html(&searched(&page.address())), html(&page));
}

#[test]
fn a_cancelled_search_says_how_far_it_got() {
    let mut page = Page::default();
    page.go_to("cluster=sync");
    page.work();
    page.use_control("cancel", "");
    assert!(!page.work());
    assert!(page.study.report().runs > 0);
    assert!(headline(&page).ends_with("before you stopped"), "{}", headline(&page));
}

#[test]
fn using_a_setting_searches_again_with_it() {
    let mut page = searched("cluster=async");
    while page.study.cures.is_none() {
        page.work();
    }
    page.use_control("apply", "");
    assert!(page.study.is_searching() && page.address().contains("&set="));
    assert_ne!(Query::read(&page.address()).base(), Query::read("cluster=async").base());
}

/// A page whose cures are known, each with a fake search result. `breaks` gives the number of failures that break each cure, or
/// `None` if it holds.
fn with_searches(address: &str, breaks: [Option<usize>; 4]) -> Page {
    let mut page = searched(address);
    while page.study.cures.is_none() {
        page.work();
    }
    page.study.cancel();
    for (cure, breaks) in page.study.cures.iter_mut().flatten().zip(breaks) {
        let level = |count| {
            let violated = u64::from(breaks == Some(count));
            Level {
                stories: 2,
                tally: Tally { held: 2 - violated, violated, ..Tally::default() },
                ..Level::default()
            }
        };
        cure.others = Some(Report { levels: (0..3).map(level).collect(), ..Report::default() });
    }
    page
}

#[test]
fn the_first_setting_that_passes_the_whole_search_is_recommended() {
    let index = |page: &Page| cures::recommended(&page.study).map(|(index, _)| index);
    // Two settings wait for both followers, and the other two for one.
    let mut cured = with_searches("cluster=async", [Some(1), None, None, None]);
    assert_eq!(index(&cured), Some(1));
    assert!(html(&cured).contains("the search found nothing with up to two failures"));
    assert!(html(&cured).contains("While any one replica is down, no write succeeds."));
    cured.use_control("apply", "1");
    assert!(cured.address().contains("set=ack.sync"), "{}", cured.address());
    assert_eq!(index(&with_searches("cluster=async", [Some(1), Some(1), None, None])), None);
    let helped = with_searches("cluster=async", [Some(1), Some(1), Some(2), Some(2)]);
    assert_eq!(index(&helped), Some(2));
    assert!(html(&helped).contains("This only helps: two failures can still"));
    assert_eq!(index(&with_searches("cluster=async", [Some(1); 4])), None);
}

#[test]
fn a_lease_is_not_said_to_save_writes_by_itself() {
    let page = with_searches("cluster=semi-sync", [None; 4]);
    let mut cures = page.study.cures.iter().flatten();
    let lease = cures.find(|cure| cure.remedy.changes[0].key == "fence").expect("a lease");
    assert!(cures::others(lease, false).1.ends_with("A lease alone doesn’t save the write."));
}

#[test]
fn repair_in_the_background_is_not_recommended_for_linearizability() {
    let page = with_searches("guarantee=linearizable&cluster=quorum", [None; 4]);
    let (_, cure) = cures::recommended(&page.study).expect("a cure");
    let change = &cure.remedy.changes[0];
    assert_eq!((change.key, change.value.as_str()), ("repair", "block"));
}

#[test]
fn a_setting_that_only_suits_the_script_is_not_recommended() {
    let recommended = |address| {
        let page = with_searches(address, [None; 4]);
        let change = &cures::recommended(&page.study)?.1.remedy.changes[0];
        Some(format!("{}={}", change.key, change.value))
    };
    for (address, cure) in [
        ("guarantee=linearizable&cluster=follower-reads", Some("concern=linearizable")),
        ("guarantee=fresh-reads&cluster=follower-reads", Some("concern=linearizable")),
        ("guarantee=read-your-writes&cluster=follower-reads", Some("reads=position")),
        ("guarantee=monotonic-reads&cluster=weak-quorum", Some("r=3")),
        ("guarantee=fresh-reads&cluster=sloppy-quorum", Some("sloppy=off")),
        ("guarantee=linearizable&cluster=sloppy-quorum", None),
        ("guarantee=linearizable&cluster=last-write-wins&set=conflict.siblings", None),
        ("guarantee=linearizable&cluster=lease-drift", Some("read=index")),
        ("guarantee=stable-leader&cluster=raft", Some("prevote=on")),
    ] {
        assert_eq!(recommended(address).as_deref(), cure, "{address}");
    }
    let page = with_searches("guarantee=acknowledged-kept&cluster=no-fencing", [Some(1), None, None, None]);
    let (_, cure) = cures::recommended(&page.study).expect("a cure");
    assert_ne!(cure.remedy.changes[0].value, "in-sync");
}

#[test]
fn failures_of_the_readers_scenario_are_not_hidden() {
    assert_eq!(headline(&searched("v=1&s=crash-modes")), "This scenario already breaks it");
}

#[test]
fn every_example_link_asks_what_it_says() {
    for (link, _) in EXAMPLES {
        assert_eq!(Query::read(&link[1..]).address([]), link[1..]);
    }
}

#[test]
fn nonsense_is_ignored() {
    let mut page =
        searched("cluster=async&set=ü.ü&set=ack.ü&timing=99999.3&cure=77&failures=x&guarantee=fresh-reads");
    for control in ["guarantee", "cluster", "timing", "row", "column", "cure", "address"] {
        page.use_control(control, "99999");
    }
    assert_eq!(headline(&page), "One failure lost an acknowledged write");
    assert!(html(&page).contains("This is not a link to the playground"));
}

#[test]
fn a_setting_that_delays_the_failover_gets_a_longer_run() {
    let question = |address| Query::read(address).question();
    let (plain, slower) = (question("cluster=async"), question("cluster=async&set=judge.monitor"));
    assert!(slower.base.experiment().until_ns() > plain.base.experiment().until_ns());
    assert!(!lacks_failover(&plain) && !lacks_failover(&slower));
    assert!(lacks_failover(&question("cluster=async&set=detect.timeout.2s")));
}

#[test]
fn a_run_without_a_failover_is_not_a_good_sign() {
    let page = searched("guarantee=acknowledged-kept&cluster=no-fencing&set=detect.timeout.2s");
    assert_eq!(headline(&page), "A crashed leader isn’t replaced in this run");
    assert!(!html(&page).contains('✓'));
}

#[test]
fn two_leaders_need_a_write_after_the_failover() {
    let lacks_write = |script| {
        let address = format!("guarantee=one-writer&v=1&s=split-brain&modes=1&do={script}");
        lacks_failover(&Query::read(&address).question())
    };
    assert_eq!(["2.put.x.1", "2.put.x.1_100.put.x.2"].map(lacks_write), [true, false]);
}

#[test]
fn a_timing_without_an_acknowledged_write_says_so() {
    let mut page = searched("cluster=async");
    page.use_control("row", "0");
    assert!(html(&page).contains("But no write succeeded."));
}

#[test]
fn only_a_check_that_could_have_failed_gets_a_tick() {
    let mut page = searched("cluster=async");
    while page.study.cures.is_none() {
        page.work();
    }
    assert!(html(&page).contains("avoided: a write gets no") && !html(&page).contains("✓ a write"));
    let cure = page.study.cures.iter_mut().flatten().next().expect("a cure");
    let mut has_tick = |held, untested, undecided, lacks_failover| {
        let tally = Tally { held, untested, undecided, ..Tally::default() };
        let levels = vec![Level { stories: 2, tally, ..Level::default() }; 3];
        (cure.others, cure.lacks_failover) = (Some(Report { levels, ..Report::default() }), lacks_failover);
        cures::others(cure, false).1.contains('✓')
    };
    assert!(has_tick(2, 0, 0, false) && has_tick(1, 1, 0, false));
    assert!(!has_tick(2, 0, 0, true) && !has_tick(1, 0, 1, false) && !has_tick(1, 0, 0, false));
    assert!(!has_tick(0, 2, 0, false));
}

#[test]
fn finding_nothing_names_the_bounds_and_counts_only_tested_stories() {
    let page = searched("guarantee=fresh-reads&cluster=weak-quorum&set=r.3");
    let tally = page.study.report().tally();
    assert_eq!(
        headline(&page),
        format!("No read was stale in {} with up to two failures", super::words::stories(tally.held))
    );
    let untested = format!("Another {} didn’t test the guarantee", super::words::stories(tally.untested));
    assert!(html(&page).contains("only crashes and broken links") && html(&page).contains(&untested));
}

#[test]
fn finding_nothing_names_the_crash_that_was_never_tested() {
    assert!(html(&searched("cluster=sync")).contains("includes a crash of n1."));
}

#[test]
fn a_scenario_without_reads_does_not_test_them() {
    let page = searched("guarantee=fresh-reads&v=1&s=lww-tie&until=10ms&do=none");
    assert_eq!(headline(&page), "No story tested this guarantee");
    assert!(!html(&page).contains('✓'));
}

#[test]
fn a_write_on_a_crashed_node_is_not_reported_as_kept() {
    let page = searched("guarantee=acknowledged-kept&cluster=weak-quorum");
    assert_eq!(headline(&page), "Two failures left a write only on nodes that are down");
    assert!(html(&page).contains("A split cuts n1 and the client off from the other nodes."));
    assert!(html(&page).contains("was acknowledged, but no running node has it"));
}

#[test]
fn a_stranded_write_does_not_blame_the_search_for_the_readers_failures() {
    let mut page = searched("guarantee=acknowledged-kept&cluster=weak-quorum");
    let base = &mut page.study.question.base;
    *base = base.with_edit(&Edit::AddLine(ScriptLine::read("1.pause.n3.1ms").unwrap())).unwrap();
    assert_eq!(headline(&page), "Two more failures left a write only on nodes that are down");
}

#[test]
fn the_settings_say_which_story_they_are_about() {
    let mut page = searched("cluster=async");
    while page.study.cures.is_none() {
        page.work();
    }
    let before = html(&page);
    assert!(before.contains("once a follower has it") && !before.contains("original story"));
    page.use_control("row", "0");
    assert!(html(&page).contains("prevented the original story?") && !html(&page).contains("This story"));
    assert!(html(&page).replace('\u{202f}', " ").contains("At 12 ms, n1 crashes."));
    page.use_control("original", "");
    assert_eq!(html(&page), before);
}

#[test]
fn every_value_of_a_setting_is_named_in_everyday_words() {
    for Rule { key, .. } in Rule::ALL.iter().filter(|rule| !rule.remedy.is_empty()) {
        let choices = match Setting::find(key).map(|(setting, _)| setting.control()) {
            Some(Control::List(choices)) => choices,
            Some(Control::Replicas) => &[("1", ""), ("3", "")],
            _ => panic!("{key} has no list of values"),
        };
        for (value, _) in choices {
            assert!(advice::action(key, value).is_some(), "{key}={value}");
        }
    }
}

#[test]
fn a_choice_that_changes_the_other_list_says_so() {
    let mut page = Page::default();
    page.go_to("cluster=follower-reads");
    page.use_control("cluster", "async");
    assert!(html(&page).contains("the guarantee that you had chosen"));
    page.use_control("guarantee", "fresh-reads");
    assert!(html(&page).contains("The cluster that you had chosen"));
    page.use_control("guarantee", "fresh-reads");
    assert!(!html(&page).contains("you had chosen"));
}

#[test]
fn an_old_link_to_a_real_system_offers_the_corrected_search() {
    let scenario = "v=1&s=blank&show=time&sys=redis&model=3&until=2s&do=1s.put.x.1";
    let mut page = searched(&format!("guarantee=acknowledged-kept&{scenario}"));
    assert!(html(&page).contains("Use the corrected simulation"));
    page.use_control("current", "");
    assert_eq!(page.study.question.base.setting("model"), "5");
    assert!(!html(&page).contains("Use the corrected simulation"));
}
