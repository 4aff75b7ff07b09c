//! The sequence diagram of one run, with numbered badges that match the steps of the accompanying explanation.

use super::{
    DiagramLayout, Heading, Lane, Options, View,
    label::{Label, Side},
};
use crate::picture::{Element, Paint, Path};
use quorate_model::trace::ActorAt;

type Point = (f64, f64);

pub(super) const RADIUS: f64 = 11.0;
/// Candidate positions for a step's number, relative to its event, in order of preference.
const OFFSETS: [Point; 6] =
    [(-26.0, 0.0), (26.0, 0.0), (-26.0, 24.0), (26.0, 24.0), (-26.0, 48.0), (26.0, 48.0)];

/// The place of one step in the diagram.
pub struct StepMark {
    pub actor: ActorAt,
    pub at_ns: u64,
    /// True if the step is about the network, so its number goes on the wall that starts at this time.
    pub is_about_network: bool,
    /// A label for a step in which something goes wrong. Such a step is drawn in red.
    pub violation: Option<&'static str>,
}

/// Draws a lane without its heading, and numbers the steps from 1.
pub fn numbered(lane: &Lane<'_>, view: View, width: f64, steps: &[StepMark]) -> Element {
    let lanes = std::slice::from_ref(lane);
    let about_ns = steps.last().map(|step| step.at_ns);
    let options = Options { hides_epochs: true, heading: Heading::None, about_ns, ..Options::default() };
    let mut layout = DiagramLayout::new(lanes, view, options, width);
    let centres = centres(&layout, steps);
    // The diagram labels some lost writes itself.
    let has_label = lane.spans.exposed.all().iter().any(|span| span.value.lost_ns.is_some());
    let label = steps
        .iter()
        .zip(&centres)
        .filter(|_| !has_label)
        .find_map(|(step, centre)| Some(label(step.violation?, *centre, layout.size.0)));
    let areas = centres.iter().map(|(x, y)| [x - RADIUS, y - RADIUS, x + RADIUS, y + RADIUS]);
    layout.reserved = areas.chain(label.iter().map(Label::area)).collect();
    let label = label.iter().flat_map(|label| {
        [Element::path(label.background(Path::default()).0, Paint::Paper)].into_iter().chain(label.draw())
    });
    let numbers = (1..)
        .zip(steps.iter().zip(centres))
        .map(|(number, (step, centre))| badge(number, centre, step.violation.is_some()));
    Element::svg(layout.size, lane.title.clone(), lane.subtitle.clone())
        .with("role", "img")
        .with("aria-label", "Timeline of the story, with a number for each step")
        .children(super::layers_of(lanes, &layout))
        .children(label)
        .children(numbers)
}

fn centres(layout: &DiagramLayout, steps: &[StepMark]) -> Vec<Point> {
    let Some(lane) = layout.lanes.first() else { return Vec::new() };
    let mut centres: Vec<Point> = Vec::new();
    for step in steps {
        let (x, y) = (lane.x(step.actor), layout.y(step.at_ns).max(layout.top));
        let is_free = |(x, y): &Point| {
            let is_apart = |other: &Point| (x - other.0).abs().max((y - other.1).abs()) > 2.0 * RADIUS;
            let is_inside = x + RADIUS < layout.size.0 && y + RADIUS < layout.size.1;
            is_inside && centres.iter().all(is_apart)
        };
        let walls = lane.walls.iter().filter(|wall| step.is_about_network && wall.from_ns == step.at_ns);
        let mut places =
            walls.map(|wall| (wall.x, y)).chain(OFFSETS.map(|(right, down)| (x + right, y + down)));
        let centre = places.find(is_free).unwrap_or((x, y));
        centres.push(centre);
    }
    centres
}

/// A label below a step's number. The text extends towards the middle of the picture.
fn label(text: &str, (x, y): Point, width: f64) -> Label {
    let (x, side) = if x > width / 2.0 { (x + RADIUS, Side::Right) } else { (x - RADIUS, Side::Left) };
    Label::new(text, (x, y + RADIUS + 17.0), side).bold().in_paint(Paint::Bad)
}

pub(super) fn badge(number: usize, (x, y): Point, is_violation: bool) -> Element {
    let text = Element::text(x, y + 5.0, number.to_string())
        .with("font-size", 14.0)
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", Paint::Paper);
    Element::group()
        .with("data-step", number.to_string())
        .child(Element::disc((x, y), RADIUS).with("fill", if is_violation { Paint::Bad } else { Paint::Ink }))
        .child(text)
}
