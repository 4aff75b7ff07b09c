//! Tells the stories of scenarios that nobody chose, and checks each picture against its run.

mod draw;
mod picture;
mod rows;
mod words;

pub use draw::text;

use super::require;
use quorate_figures::{
    Shared, catalog, explain,
    notation::from_text,
    story::{self, Diagram, Pins, Scene, Story, diagram},
    timeline,
    view::{Explanation, Headline},
};
use quorate_model::{results::Run, scenario::Scenario, util::at_once};

/// The playground's stage on a desktop, and on a phone of 390 × 844.
pub const ROOMS: [(f64, f64); 2] = [(890.0, 625.0), (374.0, 470.0)];

/// Everything that the page says about a run.
pub struct Told {
    pub story: Story,
    pub headline: Headline,
    pub explanation: Explanation,
    pub pins: Pins,
}

impl Told {
    pub fn new(scenario: &Scenario) -> Result<Self, String> {
        let view = catalog::shown_views(scenario).next().ok_or("no view")?;
        let results = catalog::results_for(Shared::new(Run::new(scenario.clone())));
        let stories = timeline::stories(&results).ok_or("no story")?;
        let explanation = at_once(async |pace| explain::explain(view, scenario, pace).await);
        let pins = story::pins(&explanation, stories.main);
        Ok(Told { story: stories.main().clone(), headline: (view.headline)(&results), explanation, pins })
    }

    pub fn of_text(text: &str) -> Result<Self, String> {
        let read = from_text(text);
        Told::new(&read.scenario.ok_or_else(|| format!("{:?}", read.errors))?)
    }

    /// As the playground draws it.
    pub fn diagram(&self, room: (f64, f64)) -> Diagram {
        diagram(Scene { is_editable: true, ..Scene::still(&self.story, &self.pins) }, room)
    }

    /// The headline, its second sentence and the causes.
    pub fn words(&self) -> String {
        let causes = self.explanation.causes.iter().map(|cause| cause.sentence.clone());
        causes
            .fold(self.headline.title.clone().then(self.headline.second.clone()), |all, cause| {
                all.then(cause)
            })
            .into()
    }

    /// A number and its unit are one word.
    pub fn is_brief(&self) -> bool {
        self.words().split(' ').count() <= 60
    }

    pub fn judge(&self) -> Result<(), String> {
        ROOMS.into_iter().try_for_each(|room| {
            let diagram = self.diagram(room);
            words::judge(self, &diagram).and_then(|()| judge(&self.story, &diagram, room))
        })
    }
}

/// An error says what is wrong, and ends with the scenario's text.
pub fn try_seed(seed: u64) -> Result<Told, String> {
    let text = text(seed);
    Told::of_text(&text)
        .and_then(|told| told.judge().map(|()| told))
        .map_err(|problem| format!("{problem}\n{text}"))
}

pub fn judge(story: &Story, diagram: &Diagram, room: (f64, f64)) -> Result<(), String> {
    rows::judge(story, diagram)?;
    picture::judge(story, diagram, room).map_err(|problem| format!("in {room:?}, {problem}"))
}
