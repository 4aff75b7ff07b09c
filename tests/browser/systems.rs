//! The page that runs incidents on real systems.

use crate::tool::{self, catch_copies, choose, copied, press, wait_for_headline};
use quorate_tests::webdriver::{Outcome, Page};
use serde_json::json;
use xtask::serve::server::Site;

fn open(address: &str) -> Outcome<Page> {
    tool::open(&format!("systems/{address}"))
}

const TITLE: &str = "document.querySelector('h1').textContent";
const SETTINGS: &str = "document.querySelector('.settings h2').textContent";

#[test]
fn another_system_meets_the_same_incident_and_the_address_keeps_it() -> Outcome {
    let page = open("#sys=postgresql")?;
    let before = page.js(&format!("return {TITLE}"))?;
    assert!(before.to_string().contains("PostgreSQL"), "{before}");
    choose(&page, "system", "mongodb")?;
    page.wait("MongoDB", &format!("{SETTINGS}.includes('MongoDB')"))?;
    page.wait(
        "both in the picture",
        "document.querySelector('.run svg.wide').textContent.includes('PostgreSQL 18')",
    )?;
    page.wait(
        "its address",
        "location.hash.includes('sys=mongodb') && location.hash.includes('sys2=postgresql')",
    )?;
    page.check_access()?;

    let shared = open(page.js("return location.hash")?.as_str().unwrap_or_default())?;
    shared.wait("the same page", &format!("{SETTINGS}.includes('MongoDB')"))?;
    page.js("history.back()")?;
    page.wait("the first system again", &format!("{SETTINGS}.includes('PostgreSQL')"))?;
    page.check()
}

#[test]
fn a_wrong_value_is_explained_next_to_its_setting() -> Outcome {
    let page = open("#sys=postgresql")?;
    choose(&page, "set ttl", "soon")?;
    page.wait(
        "the reason",
        "document.querySelector('.settings [role=alert]')?.textContent.includes('soon')",
    )?;
    choose(&page, "set ttl", "60")?;
    page.wait(
        "the new value",
        "location.hash.includes('ttl.60') && !document.querySelector('#tool [role=alert]')",
    )?;
    page.check()
}

#[test]
fn a_year_is_forecast_from_the_readers_numbers() -> Outcome {
    let page = open("#sys=postgresql")?;
    choose(&page, "year servers", "2")?;
    page.wait("the forecast", "document.querySelector('.year h3')?.textContent.startsWith('Expect')")?;
    page.wait("its assumptions", "document.querySelectorAll('.year details li').length > 3")?;
    page.check()?;
    page.check_access()
}

#[test]
fn a_list_that_takes_the_place_of_another_shows_its_own_value() -> Outcome {
    let page = open("#sys=postgresql&set=none&what=crash")?;
    page.wait("the loss", &format!("{TITLE}.includes('lost 1 write')"))?;
    choose(&page, "set sm", "quorum")?;
    page.wait("the new value", "location.hash.includes('sm.quorum')")?;
    assert_eq!(page.find("[data-control='set strict']")?.property("value")?, "off");
    Ok(())
}

#[test]
fn a_button_that_disappears_passes_the_focus_to_the_headline() -> Outcome {
    let page = open("#sys=postgresql&set=sm.quorum")?;
    page.find("[data-control=defaults]")?.click()?;
    page.wait("the focus", "document.activeElement.localName === 'h1'")
}

#[test]
fn a_missing_script_is_reported() -> Outcome {
    let page = Page::blank()?;
    let server = Site::new(xtask::tested_site()).page("/patch.js", "Blocked by a proxy").serve(0)?;
    page.go(&format!("{}systems/#sys=mysql&what=crash", server.url()))?;
    page.wait("the message", "document.querySelector('.incomplete')")
}

#[test]
fn without_the_simulator_the_page_shows_no_wrong_answer() -> Outcome {
    let page = Page::blank()?;
    let server =
        Site::new(xtask::tested_site()).page("/programs/systems_bg.wasm", "Blocked by a proxy").serve(0)?;
    page.go(&format!("{}systems/#sys=mysql&what=crash", server.url()))?;
    page.wait("the message", "!document.querySelector('#failure').hidden")?;
    assert_eq!(page.find("#tool")?.text()?, "");
    Ok(())
}

#[test]
fn the_pasted_output_of_a_real_server_is_answered_and_stays_out_of_the_address() -> Outcome {
    const VERDICT: &str = "document.querySelector('.verdict h2')?.textContent";
    let page = open("#sys=postgresql&set=none&what=crash")?;
    press(&page, "check", "open")?;
    wait_for_headline(&page, "if the primary died now?")?;
    page.wait("its address", "location.hash.endsWith('&check=postgresql')")?;
    let address = page.url()?;
    catch_copies(&page)?;
    page.find(".own-server > section:not(.quick-check) button.primary")?.click()?;
    assert!(copied(&page)?.contains("FROM pg_stat_replication"));

    // Like a paste, this inserts the whole text with one `input` event.
    page.find(".own-server textarea")?.click()?;
    let output = include_str!("../vectors/postgresql-status/first-1.txt");
    page.js(&format!("document.execCommand('insertText', false, {})", json!(output)))?;
    page.wait("the answer", &format!("{VERDICT} === 'No, if the failover promotes pg2'"))?;
    page.check_access()?;

    page.find(".own-server .samples button")?.click()?;
    page.wait("the sample's answer", &format!("{VERDICT} === 'Yes: writes can be lost'"))?;
    page.wait("the sample", "document.querySelector('.own-server textarea').value.includes('async,112')")?;
    assert_eq!(page.url()?, address);
    page.check()
}

#[test]
fn a_pasted_file_says_which_setting_it_has_reset() -> Outcome {
    let page = open("#v=1&sys=redis&set=fs.no_daf.5000")?;
    page.wait("the box", "document.querySelector('.paste summary')?.textContent === 'Paste redis.conf'")?;
    page.find(".paste summary")?.click()?;
    page.find(".paste textarea")?.type_keys("appendonly yes")?;
    page.find(".paste button")?.click()?;
    page.wait("the new settings", "location.hash.includes('set=ao.yes_daf.5000')")?;
    // Leaving the field sends the text, and so does the button. The address follows the first reply, and the page the last.
    page.wait("the last reply", "!document.getElementById('tool').ariaBusy")?;
    assert!(page.find(".paste")?.text()?.contains("back at the default: appendfsync was no."));
    page.check()
}

#[test]
fn a_recorded_incident_leads_to_the_verdict_on_its_real_history() -> Outcome {
    let page = open("#sys=redis&what=split&model=4")?;
    let picture = "document.querySelector('.run svg.wide').textContent";
    page.wait("the real strip", &format!("{picture}.includes('Real: Redis 8.8.0')"))?;
    let link = page.js("return document.querySelector('.real a').getAttribute('href')")?;
    choose(&page, "set daf", "5000")?;
    page.wait("the note", &format!("{picture}.includes('No longer applies')"))?;
    page.check_access()?;

    let history = tool::open(link.as_str().unwrap_or_default().trim_start_matches("../"))?;
    history.wait("the verdict", &format!("{TITLE}.includes('old value')"))?;
    history.check()
}
