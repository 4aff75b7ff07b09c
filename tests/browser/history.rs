//! The "Check a history" page, from pasting a history to sharing a link.

use crate::tool::{catch_copies, choose, copied, open, paste, press, wait_for_headline};
use quorate_tests::webdriver::Outcome;

const STALE: &str =
    "client,action,value,start,end\n1,write,a,0,1\n1,write,b,2,3\n2,read,a,4,5\n3,write,secret,6,7";

#[test]
fn a_pasted_history_is_shared_only_after_a_question() -> Outcome {
    let page = open("history/")?;
    paste(&page, STALE)?;
    wait_for_headline(&page, "A read returned an old value")?;
    catch_copies(&page)?;
    press(&page, "share", "ask")?;
    assert_eq!(page.js("return [location.hash, window.copied].join()")?, ",");
    press(&page, "share", "copy")?;
    let link = copied(&page)?;
    assert!(!link.contains("secret"));
    page.check()?;

    let shared = open(&format!("history/#{}", link.split_once('#').unwrap_or_default().1))?;
    wait_for_headline(&shared, "A read returned an old value")?;
    shared.check()
}

#[test]
fn a_focused_step_is_marked_in_the_picture_and_in_the_file() -> Outcome {
    let page = open("history/#sample=stale-read")?;
    page.find(".history-steps li[data-step='2']")?.click()?;
    page.wait(
        "the marks",
        "document.querySelector('svg .pointed') && document.querySelector('.listing .pointed')",
    )?;
    page.check()
}

#[test]
fn the_reader_chooses_a_guarantee_and_sees_an_order() -> Outcome {
    let page = open("history/#sample=write-skew")?;
    choose(&page, "check", "snapshot-isolation")?;
    wait_for_headline(&page, "Snapshot isolation: passed")?;
    choose(&page, "source", "lucky-run")?;
    wait_for_headline(&page, "Linearizable: one order")?;
    press(&page, "order", "toggle")?;
    assert_eq!(page.js("return document.querySelectorAll('.history-steps li').length")?, 8);
    page.check()
}
