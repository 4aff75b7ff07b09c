use super::*;
use crate::tool::Tool;
use quorate_model::real_systems::{SYSTEMS, SystemConfig};

#[test]
fn an_address_keeps_the_trial() {
    for system in SYSTEMS {
        for incident in system.incidents() {
            let trial = Trial::read(&format!("#sys={}&what={}", system.id, incident.id));
            assert_eq!((trial.chosen.system(), trial.incident.id), (*system, incident.id));
            assert_eq!(Trial::read(&trial.address()), trial);
        }
    }
    assert_eq!(Trial::read("#nonsense&what=&sys=oracle"), Trial::read("#sys=postgresql"));
}

#[test]
fn another_system_meets_the_same_incident_and_keeps_waiting_for_a_follower() {
    let trial = Trial::read("#sys=postgresql.17&set=ssn.any-1&what=crash");
    for system in SYSTEMS.iter().filter(|system| system.id != "postgresql") {
        let switched = trial.switched(system);
        assert_eq!(switched.chosen.system(), *system);
        if switched.incident == trial.incident {
            assert_eq!(switched.other.as_ref(), Some(&trial.chosen));
            assert_eq!(
                switched.scenario().experiment().script_lines(),
                trial.scenario().experiment().script_lines()
            );
        }
    }
}

#[test]
fn a_comparison_changes_neither_the_settings_nor_the_results_of_its_systems() {
    let fates = |trial: Trial| -> Vec<Vec<_>> {
        let runs = Outcome::new(trial).unwrap().runs;
        runs.iter().map(|run| run.requests.iter().map(|request| request.fate).collect()).collect()
    };
    let first = Trial::read("#sys=postgresql.17&set=ssn.any-1&what=crash");
    let with_leader = SYSTEMS.iter().filter(|system| system.has_leader());
    for both in with_leader.map(|system| first.switched(system)).filter(|trial| trial.other.is_some()) {
        assert_eq!(Trial::read(&both.address()), both);
        let alone =
            |chosen: &SystemConfig| fates(Trial { chosen: chosen.clone(), other: None, ..both.clone() });
        assert_eq!(
            fates(both.clone()),
            [alone(&both.chosen), alone(&first.chosen)].concat(),
            "{}",
            both.address()
        );
        assert_eq!(Trial { other: None, ..both.switched(first.chosen.system()) }, first);
    }
}

#[test]
fn a_link_with_its_own_round_trips_reaches_the_forecast_and_the_address() {
    let mut page = Page::new("");
    page.use_control("year n1.n3", "80, 90, 120");
    let trial = Trial::read(&page.address());
    assert_eq!([0, 1, 2].map(|link| trial.numbers.round_trips(link)), ["", "80, 90, 120", ""]);
    assert_eq!(trial.year().unwrap().experiment().links().len(), 2);
    page.use_control("year n1.n3", "far away");
    assert_eq!(Trial::read(&page.address()), trial);
    page.use_control("year n1.n3", "");
    assert_eq!(page.address(), Page::new("").address());
}

#[test]
fn a_wrong_value_changes_nothing_but_the_message() {
    let mut page = Page::new("");
    let before = page.address();
    page.use_control("set ttl", "soon");
    assert_eq!(page.address(), before);
    let html: String = page.elements().iter().map(crate::picture::to_html).collect();
    assert!(html.contains("soon is not a number between 20 and 3600"), "{html}");
    page.use_control("set ttl", "60");
    assert!(page.address().contains("ttl.60"), "{}", page.address());
}

#[test]
fn switching_there_and_back_changes_nothing() {
    let trial = Trial::read("");
    for system in SYSTEMS.iter().filter(|system| system.has_leader() && system.id != "postgresql") {
        let back = trial.switched(system).switched(trial.chosen.system());
        assert_eq!(back.chosen, trial.chosen, "{}", system.id);
    }
}

#[test]
fn a_pasted_file_may_name_its_own_standbys() {
    for separator in [" =", ":", ""] {
        let mut page = Page::new("");
        page.use_control("paste", &format!("synchronous_standby_names{separator} 'ANY 1 (pg02, pg03)'"));
        assert!(page.address().contains("ssn.any-1-n2-n3"), "{}", page.address());
    }
}

#[test]
fn a_paste_says_which_earlier_settings_it_kept_and_which_it_reset() {
    let mut page = Page::new("v=1&sys=redis&set=fs.no_daf.5000");
    // Leaving the field and pressing the button both send the text.
    page.use_control("paste", "appendonly yes");
    page.use_control("paste", "appendonly yes");
    let html: String = page.elements().iter().map(crate::picture::to_html).collect();
    assert!(html.contains("back at the default: appendfsync was no."), "{html}");
    assert!(html.contains("Kept from before: down-after-milliseconds is 5000."), "{html}");
    assert!(page.address().contains("set=ao.yes_daf.5000"), "{}", page.address());

    page.use_control("paste", "synchronous_commit = off");
    let html: String = page.elements().iter().map(crate::picture::to_html).collect();
    assert!(html.contains("the settings for Redis with Sentinel were dropped."), "{html}");
}

fn html_of(page: &Page) -> String {
    page.elements().iter().map(crate::picture::to_html).collect()
}

/// The names of the lines that the page lists under its headline.
fn differences(page: &Page) -> String {
    let html = html_of(page);
    let list = html.split_once("class=\"differences\"").map_or("", |it| it.1.split_once("</ul>").unwrap().0);
    list.split("<code>").skip(1).map(|it| it.split_once('<').unwrap().0).collect::<Vec<_>>().join(" and ")
}

#[test]
fn of_five_lines_that_the_run_cannot_follow_four_are_under_the_headline() {
    let mut page = Page::new("");
    let lines = "skip_log_bin=1\nrpl_semi_sync_source_wait_no_replica=OFF\nmaster_delay=60\nrpl_semi_sync_replica_enabled=OFF";
    page.use_control("paste", &format!("[mysqld]\n{lines}\nrpl_semi_sync_slave_enabled=OFF"));
    assert_eq!(differences(&page).split(" and ").count(), 4);
    assert!(
        html_of(&page).contains("And 1 more") && html_of(&page).contains("rpl_semi_sync_slave_enabled = OFF")
    );
}

#[test]
fn a_pasted_deployment_gets_its_own_size_version_and_failover() {
    let mut page = Page::new("");
    page.use_control(
        "paste",
        "services:\n  a: {image: 'redis:7.2'}\n  b: {image: 'redis:7.2', command: redis-server --replicaof a 6379}",
    );
    assert!(page.address().starts_with("sys=redis.7-2&set=fo.none&nodes=2&"), "{}", page.address());
    let html = html_of(&page);
    assert!(
        html.contains("<h1>Redis ") && !html.contains("<h1>Redis with") && html.contains("We assumed:"),
        "{html}"
    );
    assert_eq!(Page::new(&page.address()).address(), page.address());
    // The file of one server says nothing about the others.
    page.use_control("paste", "appendonly yes");
    assert!(page.address().starts_with("sys=redis.7-2&set=ao.yes_fo.none&nodes=2&"), "{}", page.address());
}

#[test]
fn a_paste_about_a_system_that_we_do_not_read_shows_no_run() {
    let mut page = Page::new("");
    let before = html_of(&page);
    page.use_control("paste", "services: {a: {image: bitnami/etcd}}");
    let html = html_of(&page);
    assert!(html.contains("This is etcd") && html.contains("sys=etcd") && !html.contains("<svg"), "{html}");
    page.use_control("back", "");
    assert_eq!(html_of(&page), before);
}

#[test]
fn brokers_without_a_copy_still_count_for_the_next_paste() {
    let mut page = Page::new("");
    page.use_control("paste", "services: {a: {image: apache/kafka, scale: 3}}");
    assert!(page.address().contains("&nodes=1&"), "{}", page.address());
    page.use_control("paste", "default.replication.factor=2");
    assert!(page.address().contains("&nodes=2&"), "{}", page.address());
}

#[test]
fn pasting_the_file_that_was_asked_for_ends_the_warning() {
    let mut page = Page::new("");
    page.use_control(
        "paste",
        "services: {a: {image: redis, command: redis-server /a.conf, volumes: [./a:/a.conf]}}",
    );
    assert_eq!(differences(&page), "file");
    page.use_control("paste", "appendonly yes");
    assert_eq!(differences(&page), "");
}

#[test]
fn every_incident_that_is_offered_for_a_size_runs_with_that_size() {
    for system in SYSTEMS.iter().filter(|it| size::is_adjustable(it)) {
        for servers in [1, 2, 5].into_iter().filter(|it| system.has_leader() || *it < 3) {
            for incident in system.incidents().filter(|it| size::fits(it, servers)) {
                let address =
                    format!("sys={}&set=none&nodes={servers}&what={}&model=5", system.id, incident.id);
                let scenario = Trial::read(&address).scenario();
                assert_eq!(scenario.now().nodes().len(), servers, "{address}");
                assert!(scenario.experiment().script_lines().len() > 20, "{address}");
            }
        }
    }
}

#[test]
fn a_size_without_a_named_standby_is_refused() {
    let mut page = Page::new("sys=postgresql&set=ssn.any-1-n2-n3");
    page.use_control("servers", "2");
    assert!(!page.address().contains("nodes=") && html_of(&page).contains("n3, which is not in the cluster"));
}

#[test]
fn a_pasted_line_that_the_run_cannot_follow_gets_a_warning() {
    for (text, warns) in [
        ("fsync = off", true),
        ("synchronous_standby_names = 'ANY 2 (a, b, c)'", false),
        ("fsync = on", false),
    ] {
        let mut page = Page::new("");
        page.use_control("paste", text);
        let html: String = page.elements().iter().map(crate::picture::to_html).collect();
        assert_eq!(html.contains("may not hold for your servers"), warns, "{text}");
    }
}

#[test]
fn the_warning_about_a_paste_stays_under_the_headline_until_the_line_is_replaced() {
    let mut page = Page::new("");
    for (control, value, unused) in [
        ("paste", "fsync = off", Some("fsync")),
        ("what", "power", Some("fsync")),
        ("set ttl", "60", Some("fsync")),
        ("paste", "nofailover: true", Some("fsync and nofailover")),
        ("paste", "wal_level = replica", Some("fsync and nofailover")),
        ("paste", "fsync = on", Some("nofailover")),
        ("system", "mysql", Some("nofailover")),
        ("system", "kafka", None),
        ("paste", "retries=1\nacks=2\nmin.insync.replicas=2", Some("retries and acks")),
        ("paste", "acks=all", Some("retries")),
        ("defaults", "", None),
    ] {
        page.use_control(control, value);
        assert_eq!(differences(&page), unused.unwrap_or_default(), "{control} {value}");
    }
}

#[test]
fn the_remedy_keeps_remote_apply_and_raises_weaker_values() {
    for (before, after) in [("remote-apply", "remote_apply"), ("on", "on"), ("local", "on"), ("off", "on")] {
        let outcome =
            Outcome::new(Trial::read(&format!("sys=postgresql&set=sc.{before}&what=crash"))).unwrap();
        let remedy = outcome.remedy().expect(before);
        assert_eq!([remedy.get("sc"), remedy.get("ssn")], [after, "ANY 1 (*)"]);
    }
}

#[test]
fn only_systems_with_a_forecast_ask_for_failure_rates() {
    for (id, asks) in [("postgresql", true), ("hdfs", false), ("cassandra", false)] {
        let page = Page::new(&format!("#sys={id}"));
        let html: String = page.elements().iter().map(crate::picture::to_html).collect();
        assert_eq!(
            (html.contains("Each server fails"), html.contains("can’t forecast")),
            (asks, !asks),
            "{id}"
        );
    }
}

#[test]
fn a_lost_write_comes_with_its_reason_and_a_setting_that_prevents_it() {
    let html = |page: &Page| page.elements().iter().map(crate::picture::to_html).collect::<String>();
    let mut page = Page::new("#sys=postgresql&set=none&what=crash");
    for text in ["lost 1 write", "while it had the only copy", "synchronous_standby_names = ANY 1"] {
        assert!(html(&page).contains(text), "{text}");
    }
    page.use_control("remedy", "");
    assert!(html(&page).contains("lost no confirmed write") && html(&page).contains("The outage lasted"));
    assert!(!html(&page).contains("Wait for a standby"));
}

#[test]
fn the_outcome_from_a_manual_is_told_only_with_its_settings() {
    assert_eq!(Trial::read("#sys=kafka&set=acks.all&what=acks-1").documented_outcome(), None);
    for system in SYSTEMS {
        for incident in system.manual().incidents {
            let trial = Trial::read("").switched(system).with_incident(incident.id);
            assert_eq!(trial.documented_outcome(), Some(incident.outcome));
        }
    }
}

#[test]
fn every_text_in_the_picture_of_an_incident_is_legible() {
    let mut faults = Vec::new();
    for system in SYSTEMS {
        for incident in system.manual().incidents {
            let outcome =
                Outcome::new(Trial::read(&format!("#sys={}&what={}", system.id, incident.id))).unwrap();
            let found = [608.0, 342.0]
                .into_iter()
                .flat_map(|width| crate::picture::legible::illegible(&outcome.picture(width)));
            faults.extend(found.map(|fault| format!("{} {}: {fault}", system.id, incident.id)));
        }
    }
    assert_eq!(faults, [""; 0]);
}

#[test]
fn a_loss_is_blamed_on_the_disk_only_if_the_write_never_reached_it() {
    let second = |address| Outcome::new(Trial::read(address)).unwrap().headline().second;
    assert!(second("sys=postgresql.17&set=sc.off&what=power").to_string().contains("not on its disk yet"));
    assert!(
        second("sys=postgresql.17&set=none&what=crash").to_string().contains("while it had the only copy")
    );
}

#[test]
fn the_lag_chart_is_not_about_an_old_leader_that_rejoins() {
    let outcome = Outcome::new(Trial::read("sys=mysql&what=github-2018")).unwrap();
    let sentence = outcome.runs[0].lag.as_ref().unwrap().sentence(outcome.trial.chosen.system());
    assert!(sentence.starts_with("Don’t trust") && !sentence.contains("n1"), "{sentence}");
}

#[test]
fn a_loss_without_a_power_failure_is_not_blamed_on_the_commit_log() {
    for (trial, cause) in [
        ("set=w.quorum_r.quorum&what=clock", "an earlier timestamp"),
        ("set=w.all_r.all&what=clock", "an earlier timestamp"),
        (
            "set=w.quorum_r.quorum_ggs.10&what=tombstone",
            "With gc_grace_seconds = 10, n2 purged the tombstone",
        ),
    ] {
        let second = Outcome::new(Trial::read(&format!("#sys=cassandra&{trial}"))).unwrap().headline().second;
        assert!(
            second.to_string().contains(cause) && !second.to_string().contains("commitlog"),
            "{trial}: {second}"
        );
    }
}

#[test]
fn a_headline_hides_neither_a_duplicate_nor_an_overwritten_value() {
    let title = |address| Outcome::new(Trial::read(address)).unwrap().headline().title;
    assert_eq!(title("sys=kafka&what=behind&set=idem.false"), "Apache Kafka stored a write more than once");
    assert_eq!(title("sys=cassandra&what=update"), "Cassandra confirmed a write, then silently discarded it");
    assert_eq!(title("sys=riak&what=last-write"), "Riak KV confirmed a write, then silently discarded it");
    assert!(!title("sys=riak&what=update").to_string().contains("discarded"), "siblings keep both writes");
}

#[test]
fn settings_that_only_look_safe_come_with_a_warning() {
    let second = |address| Outcome::new(Trial::read(address)).unwrap().headline().second;
    assert!(second("sys=postgresql&set=ssn.any-1&what=crash").to_string().contains("synchronous_mode"));
    for both in ["any-2", "any-2-n2-n3", "first-2-n2-n3"] {
        let text = Outcome::new(Trial::read(&format!("sys=postgresql&set=ssn.{both}&what=crash")))
            .unwrap()
            .headline()
            .second;
        assert!(
            text.to_string().contains("every standby") && !text.to_string().contains("synchronous_mode"),
            "{text}"
        );
    }
    assert!(second("sys=cassandra&what=alone").to_string().contains("the lone replica may confirm"));
    assert!(!second("sys=dynamo&what=alone").to_string().contains("the lone replica"));
    assert!(second("sys=mariadb&what=power").to_string().contains("sync_binlog"));
    assert!(!second("sys=mysql&what=power").to_string().contains("sync_binlog"));
    assert!(second("sys=kafka&what=cut-off").to_string().contains("min.insync.replicas=2"));
    assert!(!second("sys=kafka&what=power").to_string().contains("min.insync.replicas"));
    assert!(!second("sys=kafka&set=mir.2&what=cut-off").to_string().contains("min.insync.replicas"));
    assert!(second("sys=kafka&set=mir.3&what=follower").to_string().contains("writes need every replica"));
    assert!(!second("sys=kafka&set=acks.1_mir.3&what=follower").to_string().contains("every replica"));
}

#[test]
fn headlines_name_only_causes_and_times_that_the_run_shows() {
    let headline = |address| Outcome::new(Trial::read(address)).unwrap().headline();
    assert_eq!(headline("").title, "PostgreSQL lost 1 write", "the page opens with the defaults");
    let unflushed = headline("sys=postgresql&what=remote-write&set=sc.remote-write_sm.quorum");
    assert_eq!(unflushed.title, "PostgreSQL lost 1 write");
    assert!(!headline("sys=kafka&what=unclean&set=ule.true_mir.2").second.to_string().contains("outage"));
    assert!(headline("sys=kafka&what=crash").second.to_string().contains("clients retry after 12"));
}

#[test]
fn a_write_that_was_lost_with_its_leader_is_not_called_lag() {
    let lag = |address| Outcome::new(Trial::read(address)).unwrap().runs.remove(0).lag;
    assert!(lag("sys=postgresql&set=none&what=crash").is_none());
    assert!(lag("sys=mysql&set=none&what=crash").is_none());
    let behind = lag("sys=postgresql&set=none&what=behind").unwrap();
    assert!(behind.sentence(SYSTEMS[0]).starts_with("Don’t trust replay_lag"));
}

#[test]
fn beginners_get_a_lesson_and_the_words_of_the_system() {
    let html =
        |address| Page::new(address).elements().iter().map(crate::picture::to_html).collect::<String>();
    assert!(html("").contains("Here the leader is called “primary”, and a follower “standby”."));
    assert!(!html("sys=kafka").contains("Here the leader is called"));
    assert!(html("sys=cassandra").contains("../learn/quorums/"));
}

#[test]
fn a_lucky_power_failure_is_no_all_clear_for_writes_that_are_confirmed_from_memory() {
    for (settings, warns) in [
        ("elasticsearch&set=td.async", true),
        ("elasticsearch&set=none", false),
        ("mongodb&set=w.1", true),
        ("mongodb&set=w.2", true),
        ("mongodb&set=wmj.false", true),
        ("mongodb&set=w.2_j.true", false),
        ("mongodb&set=none", false),
    ] {
        let headline = Outcome::new(Trial::read(&format!("sys={settings}&what=power"))).unwrap().headline();
        assert!(headline.title.to_string().ends_with("lost none"), "{settings}: {}", headline.title);
        assert_eq!(
            headline.second.to_string().contains("the last"),
            warns,
            "{settings}: {}",
            headline.second
        );
    }
    for (settings, warns) in [("w.quorum", true), ("w.quorum_cs.batch", false)] {
        let trial = Trial::read(&format!("sys=cassandra&set={settings}&what=blackout"));
        let headline = Outcome::new(trial).unwrap().headline();
        assert!(
            headline.title.to_string().contains("lost no confirmed write"),
            "{settings}: {}",
            headline.title
        );
        assert_eq!(
            headline.second.to_string().contains("the last 10 s"),
            warns,
            "{settings}: {}",
            headline.second
        );
    }
}

#[test]
fn a_comparison_keeps_the_warning_about_a_power_failure_for_either_system() {
    for systems in
        ["sys=mongodb&set=w.1&sys2=postgresql&set2=none", "sys=postgresql&set=none&sys2=mongodb&set2=w.1"]
    {
        let second = Outcome::new(Trial::read(&format!("{systems}&what=power"))).unwrap().headline().second;
        assert!(
            second.to_string().starts_with("Same cluster")
                && second.to_string().contains("If all lose power"),
            "{second}"
        );
    }
}

fn shown(page: &Page) -> String {
    page.elements().iter().map(crate::picture::to_html).collect()
}

#[test]
fn a_recorded_incident_has_a_real_strip_until_a_setting_changes() {
    let mut page = Page::new("#sys=redis&what=isolated&model=4");
    let recorded = shown(&page);
    for text in [
        "Simulated: Redis with Sentinel 8.0",
        "Real: Redis 8.8.0",
        "Lost writes",
        "../history/#lines=client,",
    ] {
        assert!(recorded.contains(text), "{text}");
    }
    assert!(!recorded.contains("onger applies") && !recorded.contains("older simulation"));
    page.use_control("set daf", "5000");
    assert!(shown(&page).contains("No longer applies") && !shown(&page).contains("Check the real history"));
    page.use_control("recorded", "");
    assert_eq!(shown(&page), recorded);
    assert!(!shown(&Page::new("#sys=redis&what=power&model=4")).contains("Real: "));
}

#[test]
fn an_old_link_keeps_its_run_until_the_reader_asks_for_the_newest() {
    let model = |page: &Page| Trial::read(&page.address()).scenario().setting("model");
    let mut page = Page::new("#sys=kafka.4-1&set=none&what=split");
    page.use_control("set mir", "2");
    assert_eq!(model(&page), "2");
    assert!(shown(&page).contains("older simulation"));
    page.use_control("current", "");
    assert_eq!((model(&page), model(&Page::default())), ("5".into(), "5".into()));
    assert_eq!(model(&Page::new("#sys=kafka&what=split&model=4")), "4");
}

#[test]
fn an_old_link_does_not_say_that_nothing_is_lost_where_the_corrected_run_loses_a_write() {
    let usual = Trial::read("sys=kafka&set=acks.1&what=split");
    let params = "timeout=5s&until=60s&do=1s.put.a.1_2s.cut.n1.w1_20s.put.b.2_40s.heal";
    let incident = Box::leak(Box::new(Incident { params, ..*usual.incident }));
    let old = Trial { incident, ..usual };
    let [old, new] =
        [old.clone(), old.corrected()].map(|it| Outcome::new(it).unwrap().headline().title.to_string());
    assert!(old.starts_with("Apache Kafka loses writes in the corrected simulation"), "{old}");
    assert_eq!(new, "Apache Kafka lost 1 write");
}

#[test]
fn the_forecast_of_an_old_link_has_the_corrected_behaviour() {
    assert_eq!(Trial::read("sys=redis&what=crash").year().unwrap().setting("model"), "5");
}
