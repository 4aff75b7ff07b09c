//! Causes and cures that need more than the checks of a case.

use quorate_core::{scenario::parse, util::at_once};
use quorate_figures::{catalog, explain, view::Explanation};

fn explained(rest: &str) -> Explanation {
    let parsed = parse(&format!("v=1&s={rest}"));
    assert_eq!(parsed.problems, [], "{rest}");
    let view = catalog::shown_views(&parsed.scenario).next().expect("a view");
    at_once(async |pace| explain::explain(view, &parsed.scenario, pace).await)
}

fn causes(explanation: &Explanation) -> Vec<String> {
    explanation.causes.iter().map(|cause| cause.sentence.to_string().replace('\u{202f}', " ")).collect()
}

#[test]
fn a_fault_on_an_idle_node_or_after_the_loss_is_no_cause() {
    let script = "2.put.x.1_13.put.x.2_23.put.x.3_30.slow.n3.1ms_35.kill.n1_51.kill.n3";
    let explanation = explained(&format!("crash-modes&modes=1&do={script}"));
    let of_loss: Vec<String> = causes(&explanation).into_iter().filter(|it| it.contains("x=3")).collect();
    assert_eq!(of_loss, ["Without n1’s crash at 35 ms, x=3 isn’t lost."]);
}

#[test]
fn a_cure_that_only_suits_this_timing_is_not_offered() {
    let explanation = explained("crash-modes&modes=1");
    let cure = &explanation.what_ifs[0];
    assert!(
        cure.choice.label.starts_with("Wait") && cure.result.to_string().contains("writes take"),
        "{}",
        cure.result
    );
    assert!(explanation.what_ifs.iter().all(|it| it.proof.setting("ship") == "12ms"));
}

#[test]
fn nothing_is_offered_that_only_tunes_a_healthy_run_or_misses_the_point() {
    assert!(explained("reshard").what_ifs.is_empty());
    assert!(!explained("early-switch").what_ifs.is_empty());
    let offers = explained("likes-twice").what_ifs;
    assert!(offers.iter().all(|it| !it.choice.label.contains("keep both")));
}

#[test]
fn a_cure_that_only_postpones_a_loss_is_not_offered() {
    assert!(explained("tombstone").what_ifs.iter().all(|it| !it.proof.setting("repair").contains("hint")));
}

#[test]
fn a_cure_that_refuses_the_write_does_not_claim_to_save_it() {
    let result = explained("crash-modes&modes=1").what_ifs[0].result.to_string();
    assert!(result.starts_with("x=3 gets no “ok”, so no client is misled. Normally"), "{result}");
}

#[test]
fn noise_in_a_sample_is_no_cure() {
    assert!(
        explained("missed-delete&verify=never")
            .what_ifs
            .iter()
            .all(|it| it.proof.setting("old-table") == "none")
    );
}
