use quorate_core::{
    results::{Engines, Run},
    scenario::{
        Attachment, Edit, Keys, Parsed, PlacementKind, Problem, Scenario, SchemeKind, Show, Vocabulary,
    },
    util::{Pace, at_once},
    workload::UserKeys,
};
use quorate_figures::{Shared, catalog::ENTRIES, timeline::player::until_next_leader, view::Entry};
use std::rc::Rc;

/// The maximum number of undo steps.
const MAX_UNDO_STEPS: usize = 200;
/// Display settings. Undo doesn't change them.
const LOOK: [&str; 3] = ["show", "theme", "text"];

/// Everything the page shows, with its undo history.
#[derive(Clone, Debug)]
pub struct State {
    run: Shared<Run>,
    /// The run that is waiting to be computed, if any.
    plan: Option<PendingRun>,
    /// The undo history. It is behind an `Rc` because playback clones the state on every frame.
    past: Rc<Vec<Scenario>>,
    future: Rc<Vec<Scenario>>,
    /// The latest edit of the drag in progress, such as a slider drag.
    drag: Option<Edit>,
    /// Keys from the user's own file. The scenario has only their count and a digest.
    user_keys: Option<Shared<UserKeys>>,
    problems: Vec<Problem>,
    refusal: Option<String>,
    notice: Option<String>,
    replays: u32,
    /// The number of program parts loaded on demand. It is part of the state because loading one changes what the page shows.
    parts: u32,
}

/// A run that hasn't been computed yet.
#[derive(Clone, Debug)]
struct PendingRun {
    scenario: Scenario,
    /// Newly loaded engines to add to those of the previous run.
    engines: Engines,
}

/// A user action or other event that changes the page's state.
#[derive(Clone, Debug)]
pub enum Action {
    Edit(Edit),
    /// Several edits in one undo step. No undo step is added if only the instant changes.
    Edits(Rc<[Edit]>),
    /// One edit during a drag. The whole drag is one undo step, and the page shows how the cluster has changed since the drag
    /// began.
    Drag(Edit),
    /// Ends a drag.
    Drop,
    /// Moves to an instant in nanoseconds, or to the end of the run. This isn't an edit and can't be undone.
    Seek(Option<u64>),
    /// Chooses the views on the page. If a view has nothing to show for this cluster, that view's own example opens.
    Show(Show),
    /// Uses the keys from the user's own file.
    CountKeys(Shared<UserKeys>),
    Undo,
    Redo,
    /// Discards all edits and restores the original example.
    Reset,
    /// Loads an address that the user typed or reached through a link.
    Load(String),
    /// Applies the suggested fix for an invalid address field. The number is an index into [`State::problems`].
    UseHint(usize),
    /// Closes the list of problems with the address.
    Dismiss,
    /// Lazily loaded code has arrived. Registers the computations that it provides.
    AddPart(Engines),
}

impl State {
    /// Creates the state for an address. Parse errors are collected in [`Self::problems`].
    pub fn open(address: &str) -> Self {
        State::with(Vocabulary::FULL, Engines::ALL, address)
    }

    /// Opens an address with only some of the program. The page starts without engines, and [`Action::AddPart`] adds them as they
    /// load.
    pub fn with(vocabulary: &'static Vocabulary, engines: Engines, address: &str) -> Self {
        let parsed = vocabulary.parse(address);
        State {
            run: Shared::new(Run::with(engines, parsed.scenario)),
            plan: None,
            past: Rc::default(),
            future: Rc::default(),
            drag: None,
            user_keys: None,
            problems: parsed.problems,
            refusal: None,
            notice: None,
            replays: 0,
            parts: 0,
        }
    }

    /// Lets later actions use a vocabulary that has loaded since the state was opened.
    #[must_use]
    pub fn with_vocabulary(&self, vocabulary: &'static Vocabulary) -> State {
        let mut next = self.clone();
        if vocabulary.is_full() && !self.scenario().vocabulary().is_full() {
            let widen = |scenario: &Scenario| scenario.clone().with_vocabulary(vocabulary);
            next.set_run(widen(self.scenario()));
            next.past = Rc::new(self.past.iter().map(widen).collect());
            next.future = Rc::new(self.future.iter().map(widen).collect());
            next.parts += 1;
        }
        next
    }

    fn parse(&self, address: &str) -> Parsed {
        self.scenario().vocabulary().parse(address)
    }

    pub const fn run(&self) -> &Shared<Run> {
        &self.run
    }

    pub fn scenario(&self) -> &Scenario {
        self.plan.as_ref().map_or_else(|| self.run.scenario(), |plan| &plan.scenario)
    }

    pub const fn user_keys(&self) -> Option<&Shared<UserKeys>> {
        self.user_keys.as_ref()
    }

    /// The count and digest of the key file that the address needs, if that file isn't loaded.
    pub fn missing_keys(&self) -> Option<Attachment> {
        let keys = self.scenario().keys();
        match keys {
            Keys::Attached(attachment) if !keys.are_known(self.user_keys.as_deref()) => Some(*attachment),
            _ => None,
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.future.is_empty()
    }

    pub const fn is_dragging(&self) -> bool {
        self.drag.is_some()
    }

    /// True if the states are the same, apart from the current instant.
    pub fn is_same_except_time_shown(&self, other: &State) -> bool {
        let sizes = |state: &State| (state.past.len(), state.future.len(), state.drag.is_some());
        let has_same_words = self.problems == other.problems
            && (&self.refusal, &self.notice) == (&other.refusal, &other.notice);
        sizes(self) == sizes(other)
            && has_same_words
            && self.user_keys == other.user_keys
            && (self.replays, self.parts) == (other.replays, other.parts)
            && self.run.has_same_rings(&other.run)
            && self.run.has_same_simulations(&other.run)
            && at_end(self.scenario()) == at_end(other.scenario())
    }

    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// The reason the last edit was rejected, if it was.
    pub fn refusal(&self) -> Option<&str> {
        self.refusal.as_deref()
    }

    /// A message about something the page did that the reader may not expect.
    pub fn notice(&self) -> Option<&str> {
        self.notice.as_deref()
    }

    /// A counter that tells the player to resume. It goes up when the reader adds an event to a finished run, for example.
    pub const fn replays(&self) -> u32 {
        self.replays
    }

    /// True if the cluster differs from the example's.
    pub fn is_changed(&self) -> bool {
        !is_same_cluster(&self.scenario().unedited(), self.scenario())
    }

    #[must_use]
    pub fn after(&self, action: &Action) -> State {
        at_once(async |pace: &Pace| self.planned(action).computed(pace).await)
    }

    /// Applies an action without computing the new run. Call [`computed`](Self::computed) to finish.
    #[must_use]
    pub(super) fn planned(&self, action: &Action) -> State {
        let mut next = State { refusal: None, ..self.clone() };
        if !matches!(action, Action::Seek(_) | Action::AddPart(_)) {
            next.notice = None;
        }
        match action {
            Action::Edit(edit) => next.edits(core::slice::from_ref(edit)),
            Action::Edits(edits) => next.edits(edits),
            Action::Drag(edit) => next.drag(edit),
            Action::Drop => next.drag = None,
            Action::Seek(at_ns) => next.seek(*at_ns),
            Action::Show(show) => next.show(*show),
            Action::CountKeys(keys) => next.count_keys(keys),
            Action::Undo => next.undo(),
            Action::Redo => next.redo(),
            Action::Reset => next.reset(),
            Action::Load(address) => next.load(address),
            Action::UseHint(at) => next.use_hint(*at),
            Action::Dismiss => next.problems.clear(),
            Action::AddPart(engines) => {
                next.plan(next.scenario().clone(), *engines);
                next.parts += 1;
            }
        }
        next
    }

    /// Computes the run, yielding between slices.
    pub(super) async fn computed(mut self, pace: &Pace) -> State {
        if let Some(PendingRun { scenario, engines }) = self.plan.take() {
            self.run = Shared::new(self.run.next_with(engines, scenario, pace).await);
        }
        self
    }

    fn plan(&mut self, scenario: Scenario, more: Engines) {
        let engines = self.plan.as_ref().map_or(more, |plan| plan.engines.and(more));
        self.plan = Some(PendingRun { scenario, engines });
    }

    fn edits(&mut self, edits: &[Edit]) {
        self.drag = None;
        let event =
            edits.iter().find_map(|edit| if let Edit::AddLine(line) = edit { Some(line) } else { None });
        match (edited(self.scenario(), edits), event) {
            (Ok(scenario), None) => {
                self.set_scenario(scenario);
                // If the edits end by setting an instant, playback resumes from that instant.
                self.replays += u32::from(matches!(edits, [_, .., Edit::Set(key, _)] if key == "at"));
            }
            (Ok(scenario), Some(event)) => {
                self.add_event(until_next_leader(&self.run, scenario, event), event.at_ns);
            }
            (Err(refusal), _) => self.refusal = Some(refusal),
        }
    }

    /// Switches to a scenario with a newly added event. If the run is over, or too short to show the event's effects, playback
    /// resumes from that event.
    fn add_event(&mut self, scenario: Scenario, at_ns: u64) {
        let experiment = self.scenario().experiment();
        let is_over = experiment.moment_ns() >= experiment.until_ns();
        let is_longer = scenario.experiment().until_ns() > experiment.until_ns();
        self.set_scenario(scenario);
        if is_over || is_longer {
            self.seek(Some(at_ns));
            self.replays += 1;
        }
    }

    fn reset(&mut self) {
        self.drag = None;
        let example = self.scenario().example().opened();
        self.set_scenario(with(&LOOK, self.scenario(), example));
    }

    fn show(&mut self, show: Show) {
        let mut views = ENTRIES.into_iter().filter(|view| show.has(view.pane));
        let Some(view) = views.find(|view| !self.can_show(view)) else {
            return self.edits(&[Edit::set("show", show.words())]);
        };
        let left = self.scenario().preset().title;
        self.drag = None;
        self.set_scenario(with(&LOOK[1..], self.scenario(), self.parse(view.example).scenario.opened()));
        self.notice = Some(format!(
            "“{left}” has nothing to show in the view {}, so this is another example. Undo brings the last one back.",
            view.title
        ));
    }

    /// True if a view suits the example, or is at least able to show the reader's edited cluster.
    pub fn can_show(&self, view: &Entry) -> bool {
        let is_suitable = self.scenario().preset().views.contains(&view.pane);
        is_suitable || (self.is_changed() && (view.check)(&self.run).is_ok())
    }

    fn count_keys(&mut self, keys: &Shared<UserKeys>) {
        if let Some(attachment) = keys.attachment() {
            self.user_keys = Some(keys.clone());
            self.edits(&[Edit::set("file", attachment)]);
        }
    }

    /// Moves to an instant. The end of the run is the default, so it is left out of the address.
    fn seek(&mut self, at_ns: Option<u64>) {
        let until_ns = self.scenario().experiment().until_ns();
        let at = at_ns.filter(|at_ns| *at_ns < until_ns).map_or("end".into(), |at_ns| format!("{at_ns}ns"));
        if let Ok(scenario) = self.scenario().edited(&Edit::set("at", at)) {
            self.set_run(scenario);
        }
    }

    fn set_run(&mut self, scenario: Scenario) {
        self.plan(scenario, Engines::NONE);
    }

    /// Applies one edit of a drag. Edits don't accumulate: each starts from the scenario as it was before the drag.
    fn drag(&mut self, edit: &Edit) {
        if !self.drag.as_ref().is_some_and(|drag| drag.is_like(edit)) {
            self.edits(core::slice::from_ref(edit));
            self.drag = self.refusal.is_none().then(|| edit.clone());
            return;
        }
        let start = self.past.last().unwrap_or(self.scenario());
        match edited(start, core::slice::from_ref(edit)) {
            Ok(scenario) => self.set_run(scenario),
            Err(refusal) => self.refusal = Some(refusal),
        }
    }

    fn set_scenario(&mut self, scenario: Scenario) {
        if scenario == *self.scenario() {
            return;
        }
        if is_same_cluster(&scenario, self.scenario()) {
            return self.set_run(scenario);
        }
        let now = self.scenario().clone();
        let past = Rc::make_mut(&mut self.past);
        past.push(now);
        if past.len() > MAX_UNDO_STEPS {
            past.remove(0);
        }
        self.future = Rc::default();
        self.set_run(scenario);
    }

    fn undo(&mut self) {
        self.drag = None;
        if let Some(scenario) = Rc::make_mut(&mut self.past).pop() {
            let now = self.scenario().clone();
            self.go_back_to(scenario, &now);
            Rc::make_mut(&mut self.future).push(now);
        }
    }

    fn redo(&mut self) {
        self.drag = None;
        if let Some(scenario) = Rc::make_mut(&mut self.future).pop() {
            let now = self.scenario().clone();
            self.go_back_to(scenario, &now);
            Rc::make_mut(&mut self.past).push(now);
        }
    }

    /// Restores a scenario from the undo history, keeping the current display settings. If it is a different example, its view is
    /// restored too, because the current view may not apply to it.
    fn go_back_to(&mut self, scenario: Scenario, now: &Scenario) {
        let is_same_example = scenario.preset() == now.preset();
        self.set_run(with(if is_same_example { &LOOK[..] } else { &LOOK[1..] }, now, scenario));
    }

    fn load(&mut self, address: &str) {
        let parsed = self.parse(address);
        self.problems = parsed.problems;
        self.drag = None;
        self.set_scenario(parsed.scenario);
    }

    fn use_hint(&mut self, at: usize) {
        let Some(problem) = self.problems.get(at).cloned() else { return };
        let Some(hint) = problem.hint else { return };
        self.problems.remove(at);
        // Rebuild the address from the current scenario, with the suggested value in place of the invalid field.
        let params = self.scenario().params();
        let params =
            params.split('&').filter(|field| field.split('=').next() != Some(problem.field.as_str()));
        let params = params.collect::<Vec<_>>().join("&");
        let parsed = self.parse(&format!("{params}&{}={hint}", problem.field));
        self.set_scenario(parsed.scenario);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.scenario() == other.scenario()
            && self.run.has_same_rings(&other.run)
            && self.run.has_same_simulations(&other.run)
            && (self.past.len(), self.future.len(), &self.drag)
                == (other.past.len(), other.future.len(), &other.drag)
            && self.user_keys == other.user_keys
            && self.problems == other.problems
            && (&self.refusal, &self.notice) == (&other.refusal, &other.notice)
            && (self.replays, self.parts) == (other.replays, other.parts)
    }
}

/// Applies edits to a scenario. If the edits add racks that the placement would ignore, also switches to a rack-aware placement.
/// The switch comes first, so that the page shows the effect of the new rack, not of the new placement.
fn edited(start: &Scenario, edits: &[Edit]) -> Result<Scenario, String> {
    let apply = |start: Scenario| edits.iter().try_fold(start, |scenario, edit| scenario.edited(edit));
    let next = apply(start.clone())?;
    let (before, now) = (start.now(), next.now());
    let has_more_racks = next.preset() == start.preset() && now.sites().len() > before.sites().len();
    let ignores_racks = matches!(now.placement(), PlacementKind::Walk | PlacementKind::Random)
        && now.placement() == before.placement()
        && now.assigned().is_empty();
    if !has_more_racks || !ignores_racks {
        return Ok(next);
    }
    let is_ring = now.scheme() == SchemeKind::Ring && now.placement() == PlacementKind::Walk;
    let placement = if is_ring { PlacementKind::Nts } else { PlacementKind::Spread };
    apply(start.edited(&Edit::Place(placement))?)
}

/// Copies the settings named in `keys` from one scenario to another.
fn with(keys: &[&str], from: &Scenario, to: Scenario) -> Scenario {
    keys.iter().fold(to, |to, key| to.edited(&Edit::set(key, from.setting(key))).unwrap_or(to))
}

/// True if two scenarios are the same, apart from the instant and the display settings.
fn is_same_cluster(one: &Scenario, other: &Scenario) -> bool {
    at_end(&with(&LOOK, other, one.clone())) == at_end(other)
}

/// Moves a scenario to the end of its run, so that comparisons ignore the instant shown.
fn at_end(scenario: &Scenario) -> Option<Scenario> {
    scenario.edited(&Edit::set("at", "end")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_core::{
        scenario::{Pane, ScriptLine},
        util::Digest,
    };

    #[test]
    fn undo_and_redo_restore_the_same_run() {
        let start = State::open("v=1&s=ring");
        let added = start.after(&Action::Edit(Edit::AddNode));
        let back = added.after(&Action::Undo);
        assert_eq!(back.scenario(), start.scenario());
        assert_eq!(Digest::of(&**back.run()), Digest::of(&**start.run()));
        assert_eq!(Digest::of(&**back.after(&Action::Redo).run()), Digest::of(&**added.run()));
        assert_eq!(
            Digest::of(&**added.run()),
            Digest::of(&Run::new(added.scenario().clone())),
            "reused results equal newly computed ones"
        );
    }

    #[test]
    fn a_drag_is_one_undo_step() {
        let start = State::open("v=1&s=four-each");
        let dragged = [3, 9, 27]
            .iter()
            .fold(start.clone(), |state, vnodes| state.after(&Action::Drag(Edit::set("vnodes", vnodes))));
        let dropped = dragged.after(&Action::Drop);
        assert_eq!((dropped.scenario().now().vnodes(), dropped.scenario().before().vnodes()), (27, 4));
        assert_eq!(dropped.after(&Action::Undo).scenario(), start.scenario());
    }

    const CRASH: &str = "v=1&nodes=3&repl=leader&show=time&until=56ms&do=2.put.x.1_35.kill.n1";

    #[test]
    fn seeking_runs_nothing_again_and_cannot_be_undone() {
        let start = State::open(CRASH);
        let sought = [1, 30, 55]
            .iter()
            .fold(start.clone(), |state, ms| state.after(&Action::Seek(Some(ms * 1_000_000))));
        assert!(sought.run().has_same_simulations(start.run()) && sought.is_same_except_time_shown(&start));
        assert!(!sought.can_undo() && sought.scenario().address().contains("at=55"));
        let end = sought.after(&Action::Seek(Some(56_000_000)));
        assert_eq!(end.scenario().address(), start.scenario().address());
    }

    #[test]
    fn undo_leaves_the_view_and_the_theme_alone() {
        let start = State::open("v=1&s=quarter");
        let added = start.after(&Action::Edit(Edit::AddNode));
        let racks = added.after(&Action::Show(Show::RACKS)).after(&Action::Edit(Edit::set("theme", "dark")));
        let back = racks.after(&Action::Undo);
        assert_eq!(back.scenario().address(), "v=1&s=quarter&show=racks&theme=dark");
        assert!(!back.can_undo(), "views and themes are no steps");
        assert_eq!(back.after(&Action::Redo).scenario(), racks.scenario());
    }

    #[test]
    fn a_view_without_anything_to_show_opens_its_own_example() {
        let start = State::open("v=1&s=quarter&theme=dark");
        let time = start.after(&Action::Show(Show::TIME));
        assert_eq!(time.scenario().address(), "v=1&s=crash-modes&model=3&theme=dark");
        assert!(time.notice().is_some_and(|notice| notice.contains(start.scenario().preset().title)));
        assert_eq!(time.after(&Action::Seek(Some(1))).notice(), time.notice());
        let back = time.after(&Action::Undo);
        assert_eq!((back.scenario(), back.notice()), (start.scenario(), None));
    }

    #[test]
    fn a_view_keeps_the_cluster_that_the_reader_made() {
        let start = State::open("v=1&s=quarter");
        let quorums = start.after(&Action::Show(Show::QUORUM));
        assert_eq!(quorums.scenario().preset().id, "five");
        let own = start.after(&Action::Edit(Edit::AddNode)).after(&Action::Show(Show::QUORUM));
        assert_eq!(own.scenario().now().nodes().len(), 5);
        assert!(own.notice().is_none() && own.scenario().shows(Pane::Quorum));
    }

    #[test]
    fn reset_returns_to_the_example_in_the_same_view() {
        let start = State::open("v=1&s=quarter&show=racks");
        let added = start.after(&Action::Edit(Edit::AddNode));
        assert!(added.is_changed() && !start.is_changed());
        assert_eq!(added.after(&Action::Reset).scenario(), start.scenario());
    }

    #[test]
    fn a_new_rack_comes_with_a_placement_that_uses_it() {
        let add = |address| {
            let start = State::open(address);
            let racks = start.after(&Action::Edit(Edit::set("racks", 3)));
            assert_eq!(racks.after(&Action::Undo).scenario(), start.scenario());
            racks.scenario().now().placement()
        };
        assert_eq!(add("v=1&s=cassandra-16"), PlacementKind::Nts);
        assert_eq!(add("v=1&scheme=slots&place=random"), PlacementKind::Spread);
        assert_eq!(add("v=1&scheme=slots&place=kafka"), PlacementKind::Kafka);
        let link = State::open("v=1&s=cassandra-16&racks=3");
        assert_eq!(link.scenario().now().placement(), PlacementKind::Walk, "links keep their meaning");
        let chosen = link.after(&Action::Edit(Edit::Place(PlacementKind::Random)));
        assert_eq!(chosen.scenario().now().placement(), PlacementKind::Random);
    }

    #[test]
    fn an_event_in_a_run_that_is_over_plays_on_from_where_it_happens() {
        let start = State::open(CRASH);
        let heal = ScriptLine::read("20.heal").map(Edit::AddLine).expect("a line");
        let again = start.after(&Action::Edit(heal.clone()));
        assert_eq!((again.replays(), again.scenario().experiment().moment_ns()), (1, 20_000_000));
        assert_eq!(again.after(&Action::Edit(heal)).replays(), 1, "the run was not over");
        assert_eq!(again.after(&Action::Undo).scenario(), start.scenario());
    }

    #[test]
    fn going_to_an_instant_is_no_undo_step() {
        let start = State::open(CRASH);
        let there = start.after(&Action::Edits([Edit::set("at", "20ms")].into()));
        assert!(there.scenario().address().contains("at=20") && !there.can_undo());
        assert!(there.run().has_same_simulations(start.run()));
    }

    #[test]
    fn a_rejected_edit_changes_nothing_and_says_why() {
        let start = State::open("v=1&s=four-each");
        let refused = start.after(&Action::Edit(Edit::set("rf", 0)));
        assert_eq!(refused.scenario(), start.scenario());
        assert!(refused.refusal().is_some_and(|why| why.contains("must be between")));
        assert!(refused.after(&Action::Undo).refusal().is_none());
    }

    #[test]
    fn suggested_values_can_be_applied() {
        let state = State::open("v=1&s=ring&vnodes=99999&hash=md6");
        assert_eq!(state.problems().len(), 2);
        let fixed = state.after(&Action::UseHint(1));
        assert_eq!(fixed.scenario().now().vnodes(), 1024, "{:?}", fixed.problems());
        assert_eq!(fixed.after(&Action::UseHint(0)).scenario().now().hash().id(), "md5");
    }
}
