use super::{DiagramLayout, Lane, Options, View as Window, frame, player::Playback, text, timing};
use crate::{
    Shared,
    board::Board,
    picture::{Element, px},
    player::scrub_step_ns,
    story::{Pins, Point, Scene, Setup, Stories, Story, Weight},
    view::{Entry, Results, View},
};
use quorate_model::{
    scenario::{Alternative, Scenario},
    trace::{OpAt, Operation, Trace},
};

pub(crate) type DrawAside = fn(&Results, f64) -> Option<Board>;

/// A view whose figure is the sequence diagram.
pub struct SequenceView {
    pub view: &'static View,
    /// A second picture that comes with the explanations, at a width in pixels.
    pub aside: DrawAside,
    /// Explains the marks that only this view has.
    pub key: &'static [&'static str],
}

/// The title of the second run of a "What if". It names what differs, unless its own title does.
fn alternative_title(scenario: &Scenario, (trace, first): (&Trace, &str), own: &str) -> String {
    let title = scenario.alternative().and_then(|alternative| match alternative {
        Alternative::Without(at) => {
            let line = scenario.experiment().script_lines().get(*at)?;
            Some(format!("Not: {}", super::script::wordings(trace, &line.verb)[0]))
        }
        Alternative::With(key, value) => {
            scenario.vocabulary().setting(key).map(|(setting, _)| text::setting_title(setting, value))
        }
    });
    title.filter(|_| own == first).unwrap_or_else(|| own.into())
}

/// The story of one setup. If there is exactly one other, its story comes too, with its title.
pub struct Telling {
    pub lane: usize,
    pub title: String,
    pub story: Story,
    pub other: Option<(String, Story)>,
    pub setups: usize,
}

impl Telling {
    /// Without a `lane`, it is the setup that the headline is about. `None` unless the results have a replicated run.
    pub fn new(results: &Results, lane: Option<usize>) -> Option<Self> {
        let (all, main) = (all_setups(results), stories(results)?.main);
        let lane = lane.filter(|lane| *lane < all.len()).unwrap_or(main);
        let story = |at: usize| {
            if at == main { all[at].story.clone() } else { all[at].story.next_to(&all[main].story) }
        };
        let title = |at: usize| match (at, results.get::<Other>()) {
            (1, Some(_)) => alternative_title(
                results.run.scenario(),
                (all[0].story.trace(), &all[0].title),
                &all[1].title,
            ),
            _ => all[at].title.clone(),
        };
        let other = (all.len() == 2).then(|| (title(1 - lane), story(1 - lane)));
        Some(Telling { lane, title: title(lane), story: story(lane), other, setups: all.len() })
    }

    pub fn scene<'a>(&'a self, pins: &'a Pins) -> Scene<'a> {
        let other = self.other.as_ref().map(|(title, story)| (title.as_str(), story));
        Scene { lane: self.lane as u8, other, ..Scene::still(&self.story, pins) }
    }
}

fn all_setups(results: &Results) -> Vec<&Setup> {
    let other = results.get::<Other>().and_then(|Other(other)| stories(other)).map(|it| &it.setups[0]);
    stories(results).into_iter().flat_map(|it| &it.setups).chain(other).collect()
}

/// In results, it keeps a view's second picture out of its still one.
pub struct WithoutAside;

/// `None` unless the results have a replicated run.
pub fn stories(results: &Results) -> Option<&Stories> {
    results.get::<Playback>()?.stories()
}

/// One lane for each setup. Empty if the scenario can't run.
pub fn lanes(results: &Results) -> Vec<Lane<'_>> {
    results.get::<Playback>().map_or_else(Vec::new, Playback::lanes)
}

/// Among many writes, the early one whose times are nearest to the means of all setups. `None` if there are few.
fn typical_write(trace: &Trace, lanes: &[Lane<'_>]) -> Option<OpAt> {
    const MANY: usize = 20;
    const MOST_TRIED: usize = 100;
    let writes = (0..).map(OpAt).zip(&trace.operations).filter(|(_, op)| op.kind.is_write());
    writes.clone().nth(MANY)?;
    let means_ns: Vec<u64> =
        lanes.iter().map(|lane| lane.spans.facts(lane.trace, u64::MAX).mean_ns.unwrap_or(0)).collect();
    let distance = |write: OpAt| {
        let per_mille = lanes.iter().zip(&means_ns).map(|(lane, mean_ns)| {
            let request = lane.trace.operation(same_request(trace, write, lane.trace)?);
            Some((request.done_ns()? - request.start_ns).abs_diff(*mean_ns) * 1_000 / mean_ns.max(&1))
        });
        per_mille.sum::<Option<u64>>()
    };
    Some(writes.take(MOST_TRIED).filter_map(|(write, _)| Some((distance(write)?, write))).min()?.1)
}

/// The request of another setup that comes from the same line of the script, or from the same turn of the load.
fn same_request(own: &Trace, op: OpAt, other: &Trace) -> Option<OpAt> {
    let request = own.operation(op);
    let is_alike = |at: &OpAt| {
        other.operations.get(at.at()).is_some_and(|it: &Operation| {
            (it.kind, other.actor(it.client)) == (request.kind, own.actor(request.client))
        })
    };
    let is_simultaneous = |at: &OpAt| is_alike(at) && other.operation(*at).start_ns == request.start_ns;
    let first = other.operations.partition_point(|it| it.start_ns < request.start_ns) as u32;
    let last = other.operations.partition_point(|it| it.start_ns <= request.start_ns) as u32;
    [op].into_iter().chain((first..last).map(OpAt)).find(is_simultaneous)
}

/// The results of the scenario's alternative.
struct Other(Results);

/// Adds a view's results with `add`, and those of the second run of a "What if".
pub(super) fn with_alternative(results: Results, add: &dyn Fn(Results) -> Results) -> Results {
    let other = results.run.scenario().alternative_scenario().map(|other| results.run.next(other));
    let other = other.map(|run| Shared::new(Other(add(Results::new(Shared::new(run))))));
    add(results).with(other)
}

impl SequenceView {
    /// The lanes of the modes, and then that of the alternative. All have the same script, so an edit in one applies to all.
    pub fn all_lanes(results: &Results) -> Vec<Lane<'_>> {
        let other = results.get::<Other>().and_then(|Other(other)| lanes(other).into_iter().next());
        let (mut lanes, scenario) = (lanes(results), results.run.scenario());
        if let (Some(alternative), Some(other), [first, ..]) = (scenario.alternative(), other, &mut lanes[..])
        {
            let title = alternative_title(scenario, (first.trace, &first.title), &other.title);
            let script = if matches!(alternative, Alternative::Without(_)) {
                first.script.clone()
            } else {
                other.script.clone()
            };
            lanes.push(Lane { title, script, alternative: Some(alternative), ..other });
        }
        if let Some(main) = stories(results).map(Stories::main) {
            let is_about_all = matches!(main.fact.point, Point::Fine(_) | Point::Lagging { .. });
            let typical = is_about_all.then(|| typical_write(main.trace(), &lanes)).flatten();
            let followed: Vec<OpAt> =
                typical.map_or_else(|| main.fact.point.requests().collect(), |write| vec![write]);
            for (lane, setup) in lanes.iter_mut().zip(all_setups(results)) {
                lane.followed =
                    followed.iter().filter_map(|op| same_request(main.trace(), *op, lane.trace)).collect();
                let points = setup.story.facts.iter().map(|fact| fact.point);
                lane.stale_reads = points
                    .filter_map(
                        |point| if let Point::StaleRead { read, .. } = point { Some(read) } else { None },
                    )
                    .collect();
            }
        }
        lanes
    }

    /// The story of each of [`all_lanes`](Self::all_lanes).
    pub fn all_stories(results: &Results) -> Vec<&Story> {
        all_setups(results).into_iter().map(|it| &it.story).collect()
    }

    /// The time up to which the timing diagram draws a run. It leaves out a long end in which no story has a step that matters.
    pub fn end_ns(results: &Results) -> u64 {
        let until_ns = results.run.scenario().experiment().until_ns();
        let of_story = |story: &Story| {
            let requests = story.trace().operations.iter().map(|op| op.end_ns.unwrap_or(until_ns));
            story
                .beats()
                .iter()
                .filter(|beat| beat.weight > Weight::Minor)
                .map(|beat| beat.until_ns.max(beat.at_ns))
                .chain(requests)
                .chain(story.script.iter().map(|line| line.at_ns).filter(|at_ns| *at_ns <= until_ns))
                .max()
                .unwrap_or(until_ns)
        };
        let last_ns = Self::all_stories(results).into_iter().map(of_story).max().unwrap_or(until_ns);
        let end_ns = (last_ns + last_ns / 8).next_multiple_of(scrub_step_ns(last_ns).max(1));
        if end_ns > 0 && end_ns < until_ns / 8 * 7 { end_ns } else { until_ns }
    }

    /// Everything that a reader can press or drag in the diagram of a whole run.
    #[cfg(any(test, feature = "samples"))]
    pub fn targets(results: &Results, width: f64) -> Vec<(crate::picture::Part, crate::target::Target)> {
        let (lanes, scenario) = (Self::all_lanes(results), results.run.scenario());
        let window = Window { from_ns: 0, to_ns: scenario.experiment().until_ns(), height: Some(630.0) };
        let layout = DiagramLayout::new(
            &lanes,
            window,
            Options {
                is_editable: true,
                has_titles: lanes.len() > 1,
                is_unfolded: true,
                ..Options::default()
            },
            width,
        );
        let layers = [timing::press_targets, timing::knobs].map(|draw| draw(&lanes, &layout));
        let picture = Element::group().children(timing::still_layers(&lanes, &layout)).children(layers);
        let editor = super::editor::Editor {
            scenario,
            lanes: &lanes,
            picture: super::editor::Drawn::Timing(&layout),
            at_ns: results.at_ns,
            budget: None,
        };
        picture
            .descendants()
            .into_iter()
            .filter_map(Element::part)
            .filter_map(|part| Some((part, editor.target(part, None)?)))
            .collect()
    }

    /// The window and the options for a still of the whole run, as of the results' instant.
    pub fn still(results: &Results, lanes: usize, height: Option<f64>) -> (Window, Options) {
        let until_ns = results.run.scenario().experiment().until_ns();
        let about_ns = frame::headline(&Results { at_ns: until_ns, ..results.clone() }).about_ns;
        let options =
            Options { now_ns: Some(results.at_ns), about_ns, has_titles: lanes > 1, ..Options::default() };
        (Window { from_ns: 0, to_ns: Self::end_ns(results), height }, options)
    }

    /// The diagram without controls, and optionally the second picture below it.
    pub(crate) fn picture(
        entry: &Entry,
        results: &Results,
        width: f64,
        aside: Option<DrawAside>,
    ) -> Option<Element> {
        const GAP: f64 = 8.0;
        (entry.check)(&results.run).ok()?;
        let lanes = Some(Self::all_lanes(results)).filter(|lanes| !lanes.is_empty())?;
        let (window, options) = Self::still(results, lanes.len(), None);
        let layout = DiagramLayout::new(&lanes, window, options, width);
        let (width, top) = layout.size;
        let aside =
            aside.filter(|_| results.get::<WithoutAside>().is_none()).and_then(|draw| draw(results, width));
        let height = top + aside.as_ref().map_or(0.0, |board| board.height() + GAP);
        let aside =
            aside.map(|board| board.layer().with("transform", format!("translate(0 {})", px(top + GAP))));
        let headline = frame::headline(results);
        let description = format!("{} {} {}", text::FIGURE.to_owned() + ".", headline.title, headline.second);
        let picture = Element::svg((width, height), entry.title.into(), description);
        Some(picture.children(timing::still_layers(&lanes, &layout)).children(aside))
    }
}
