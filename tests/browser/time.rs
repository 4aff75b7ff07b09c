//! The time page: playing, seeking, editing the script. After every action, the page must show the same results as native code.

use quorate::state::{Action, State};
use quorate_core::{
    scenario::{Edit, Pane, ScriptLine, Show, Verb},
    util::{NodeId, Unit},
};
use quorate_figures::timeline::player::Playback;
use quorate_tests::webdriver::{Failure, Outcome, Theme};

use crate::reader::{Reader, edited};

const MS: u64 = 1_000_000;
const CRASH: &str = "v=1&s=crash-modes";
/// A run that is not one of the examples.
const PLAIN: &str = "v=1&nodes=3&repl=leader&show=time&ack=async&link=all.const.4ms&disk=all.3ms&beat=5ms&detect=timeout.8ms&until=80ms&do=2.put.x.1_13.put.x.2_35.kill.n1";

fn playback(state: &State) -> Playback {
    Playback::new(state.run()).expect("time is shown").expect("a simulation")
}

fn plain(text: &str) -> String {
    text.replace('\u{202f}', " ")
}

fn open(address: &str) -> Outcome<(Reader, State)> {
    Ok((Reader::open(address)?, State::open(address)))
}

/// The state after seeking to another instant.
fn at(state: &State, ms: u64) -> State {
    state.after(&Action::Seek(Some(ms * MS)))
}

/// Fails if the page differs from what native code computes for this state.
fn shows(reader: &Reader, state: &State) -> Outcome {
    let playback = playback(state);
    let at_ns = state.scenario().experiment().moment_ns();
    reader.says(".player .instant", &quorate_figures::text::position_in_run(at_ns, playback.until_ns()))?;
    let headline = quorate_figures::timeline::text::headline(&playback, at_ns);
    let told = [
        ("h1", headline.title.to_string()),
        (".second", headline.second.to_string()),
        (".nodes-at summary", quorate_figures::timeline::text::nodes_at(at_ns)),
        (
            ".time-view [role=status]",
            if at_ns < playback.until_ns() {
                playback.announcement_at(at_ns).into()
            } else {
                quorate_figures::timeline::text::headline(&playback, at_ns).title.into()
            },
        ),
    ];
    for (selector, told) in told {
        if !told.is_empty() {
            reader.says(selector, &told)?;
        }
    }
    let range = reader.find("[name=instant]")?;
    assert_eq!(
        plain(&range.attribute("aria-valuetext")?.unwrap_or_default()),
        plain(&playback.label_at(at_ns))
    );
    let address = reader.address()?;
    if address != state.scenario().address() {
        return Err(Failure::new(format!("the address is {address}, not {}", state.scenario().address())));
    }
    Ok(())
}

#[test]
fn time_examples_match_native_code() -> Outcome {
    let reader = Reader::open("v=1")?;
    for preset in quorate_core::scenario::preset::all() {
        let state = State::open(&format!("v=1&s={}", preset.id));
        if state.scenario().show() != Show::TIME {
            continue;
        }
        reader.follow_here(&format!("v=1&s={}", preset.id))?;
        shows(&reader, &state).map_err(|failure| Failure::new(format!("{}: {failure:?}", preset.id)))?;
        reader.check()?;
    }
    Ok(())
}

#[test]
fn stepping_through_a_run_by_keyboard_adds_no_undo_step() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    let playback = playback(&start);
    let history = reader.js("return history.length")?;
    reader.focus_on("[name=instant]")?;
    let mut here = playback.until_ns();
    for (key, to) in [
        ("{Home}", 0),
        (".", playback.next_step(0)),
        (".", playback.next_step(playback.next_step(0))),
        (",", playback.next_step(0)),
        ("5", 40 * MS),
        ("{ArrowRight}", 41 * MS),
        ("{ArrowLeft}{ArrowLeft}", 39 * MS),
        ("[", playback.previous_mark(39 * MS)),
        ("]", playback.next_mark(playback.previous_mark(39 * MS))),
        ("r", 0),
        ("3", 24 * MS),
        ("{End}", playback.until_ns()),
    ] {
        reader.keys(key)?;
        here = to;
        reader
            .says(".player .instant", &quorate_figures::text::position_in_run(to, playback.until_ns()))
            .map_err(|failure| Failure::new(format!("{key}: {failure:?}")))?;
    }
    assert_eq!(here, playback.until_ns());
    shows(&reader, &start)?;
    assert_eq!(reader.js("return history.length")?, history);
    assert_eq!(reader.find("button[name=undo]")?.property("disabled")?, true, "there is nothing to undo");
    reader.keys("2")?;
    shows(&reader, &at(&start, 16))?;
    reader.check_access()?;
    reader.check()
}

#[test]
fn the_toolbar_is_one_tab_stop_navigated_by_arrow_keys() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    let until = playback(&start).until_ns();
    reader.focus_on(".toolbar [tabindex='0']")?;
    assert_eq!(reader.focus()?, "play");
    for (key, name) in [
        ("{ArrowRight}", "step"),
        ("{ArrowRight}", "first"),
        ("{ArrowLeft}", "step"),
        ("{Home}", "first"),
        ("{ArrowRight}", "step-back"),
    ] {
        reader.keys(key)?;
        assert_eq!(reader.focus()?, name, "{key}");
    }
    reader.keys("{Tab}")?;
    assert_eq!(reader.focus()?, "instant");
    reader.keys("{Shift+Tab}")?;
    assert_eq!(reader.focus()?, "step-back", "where it was left");
    reader.says(".player .instant", &quorate_figures::text::position_in_run(until, until))?;
    reader.keys("{Enter}")?;
    let last = playback(&start).previous_step(until);
    reader.says(".player .instant", &quorate_figures::text::position_in_run(last, until))?;
    Ok(())
}

#[test]
fn a_new_failure_is_in_the_link_and_can_be_undone() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    reader.focus_on("[name=instant]")?;
    reader.keys("1")?;
    let early = at(&start, 8);
    shows(&reader, &early)?;
    reader.focus_on("button[name=event]")?;
    reader.keys("{Enter}")?;
    reader.says(".menu h3", "Crash a node")?;
    reader.check_access()?;
    reader.keys("{Escape}")?;
    reader.wait("the menu to close", "!document.querySelector('.menu')")?;
    assert_eq!(reader.focus()?, "event", "the focus comes back");
    reader.keys("{Enter}{Tab}{Enter}")?;
    let crash = ScriptLine { at_ns: 8 * MS, verb: Verb::Kill(Unit::Node(NodeId(2))) };
    let killed = edited(&early, Edit::AddLine(crash));
    shows(&reader, &killed)?;
    assert!(reader.address()?.contains("8.kill.n2"));
    reader.follow(&reader.address()?)?;
    shows(&reader, &State::open(&killed.scenario().address()))?;
    reader.js("location.hash = ''")?;
    let (reader, _) = open(&early.scenario().address())?;
    // Press `k` on the head of the node's lifeline.
    reader.focus_on(".sequence [data-part=actor-0-2]")?;
    reader.keys("k")?;
    shows(&reader, &killed)?;
    reader.keys("{Control+z}")?;
    shows(&reader, &early)?;
    reader.check()
}

#[test]
fn a_message_can_be_dropped_and_restored() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    reader.focus_on(".sequence [data-part^=message]")?;
    reader.wait("a note", "document.querySelector('.tip')")?;
    reader.keys("{Enter}")?;
    reader.wait("the menu", "document.querySelector('.menu [name=choice]')")?;
    let wording = reader.text(".menu [name=choice]")?;
    assert!(wording.starts_with("Drop"), "{wording}");
    reader.keys("{Enter}")?;
    reader.wait("another line", "document.querySelectorAll('.script li').length === 4")?;
    let address = reader.address()?;
    assert!(address.contains("lose."), "{address}");
    let lines = State::open(&address).scenario().experiment().script().to_vec();
    let place = lines.iter().position(|line| matches!(line.verb, Verb::Lose(..))).expect("it stands there");
    reader.js(&format!("document.querySelectorAll('.script [name=strike]')[{place}].click()"))?;
    shows(&reader, &start)?;
    reader.check()
}

#[test]
fn the_slider_of_a_failure_changes_its_time() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    reader.focus_on("[name=fault]")?;
    reader.keys("{ArrowLeft}")?;
    let line = ScriptLine::read("34.kill.n1").map_err(|problem| Failure::new(problem.message))?;
    shows(&reader, &edited(&start, Edit::ReplaceLine(2, line)))?;
    reader.keys("{Control+z}")?;
    shows(&reader, &start)
}

#[test]
fn reduced_motion_plays_in_steps_and_stops_at_the_end() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    let playback = playback(&start);
    let steps: Vec<String> = [0]
        .iter()
        .chain(playback.steps())
        .map(|ns| plain(&quorate_figures::text::position_in_run(*ns, playback.until_ns())))
        .collect();
    reader.find("select[name=speed] option[value='7']")?.click()?;
    reader.press("play")?;
    for _ in 0..5 {
        let wording = reader.text(".player .instant")?;
        assert!(steps.contains(&wording) || wording.starts_with("80"), "{wording}");
    }
    reader.wait("the end", "/Play/.test(document.querySelector('[name=play]').textContent)")?;
    shows(&reader, &start)?;
    reader.prefers(Theme::Light, false)?;
    // At the slowest speed, the run can't end before we pause it.
    reader.find("select[name=speed] option[value='0']")?.click()?;
    reader.press("play")?;
    reader.wait("it moves", "+document.querySelector('[name=instant]').value > 0")?;
    reader.press("play")?;
    let here = reader.text(".player .instant")?;
    reader.settle()?;
    assert_eq!(reader.text(".player .instant")?, here, "it stands");
    reader.check()
}

#[test]
fn violated_guarantees_link_to_the_violation() -> Outcome {
    let (reader, start) = open(CRASH)?;
    let playback = playback(&start);
    let (_, verdict) = playback.violations_until(u64::MAX).next().expect("w3 is lost");
    reader.says(".broken", &verdict.sentence)?;
    // Scroll the button to the centre. The driver would leave it behind the player, which covers the bottom of the window.
    reader.js("document.querySelector('[name=go]').scrollIntoView({ block: 'center' })")?;
    reader.press("go")?;
    let at_ns = verdict.violation().expect("it broke").at_ns;
    shows(&reader, &start.after(&Action::Seek(Some(at_ns))))?;
    reader.check_access()?;
    reader.check()
}

#[test]
fn the_time_page_fits_and_is_accessible() -> Outcome {
    let (reader, _) = open(CRASH)?;
    for width in [320, 360, 768, 1024, 1280] {
        reader.width(width)?;
        reader.rest()?;
        reader.check().map_err(|failure| Failure::new(format!("{width}: {failure:?}")))?;
        reader.check_access().map_err(|failure| Failure::new(format!("{width}: {failure:?}")))?;
    }
    reader.width(360)?;
    reader.rest()?;
    reader.find(".modes label:nth-child(2)")?.click()?;
    reader.says(".sequence", "Semi-synchronous")?;
    reader.prefers(Theme::Dark, true)?;
    reader.check_access()
}

#[test]
fn an_event_in_a_run_that_is_over_plays_on_until_there_is_a_new_leader() -> Outcome {
    let (reader, start) = open(PLAIN)?;
    reader.prefers(Theme::Light, false)?;
    reader.find("select[name=speed] option[value='7']")?.click()?;
    reader.press("event")?;
    reader.find(".menu [name=choice]")?.click()?;
    reader.wait("the player", "/Pause/.test(document.querySelector('[name=play]').textContent)")?;
    reader.wait("the end", "/Play/.test(document.querySelector('[name=play]').textContent)")?;
    let crash = ScriptLine { at_ns: 40 * MS, verb: Verb::Kill(Unit::Node(NodeId(2))) };
    let end = edited(&start, Edit::AddLine(crash)).after(&Action::Seek(None));
    shows(&reader, &end)
}

#[test]
fn two_views_can_be_shown_side_by_side() -> Outcome {
    let (reader, start) = open("v=1&s=quarter")?;
    reader.reveal("input[name=side-by-side]")?.click()?;
    reader.wait("the racks", "document.querySelector('svg.ring') && document.querySelector('svg.racks')")?;
    let both = start.after(&Action::Show(Show::RING.with(Pane::Racks)));
    assert_eq!(reader.address()?, both.scenario().address());
    reader.check_access()?;
    reader.check()?;
    reader.find("input[name=side-by-side]")?.click()?;
    reader.wait("the ring alone", "!document.querySelector('svg.racks')")?;
    reader.check()
}
