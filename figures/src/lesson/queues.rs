//! The picture `queues` of the lessons: requests rain down on the servers, and pile up in front of one that can't keep up.
//!
//! It shows the sample at the player's instant. The dots stand for a rate, and not for single requests.

use super::{Scene, load::story};
use crate::{
    picture::{Element, Paint, measure::wrapped},
    text::{amount::rounded, instant},
};
use quorate_model::load::{Cause, NodeSample};

const FONT_SIZE: f64 = 14.0;
const LINE: f64 = 18.0;
/// The sentence at the top has room for this many lines, so that nothing moves while it plays.
const SENTENCE_LINES: f64 = 3.0;
/// The height in which requests fall and wait.
const FALL: f64 = 200.0;
/// A server needs this many seconds for one block of its queue.
const BLOCK_S: f64 = 0.25;
const BLOCK_HEIGHT: f64 = 9.0;
const MOST_BLOCKS: f64 = 16.0;
/// The distance between two dots that fall on a server at full load.
const DOT_GAP: f64 = 14.0;
/// The dots fall this far in a whole run.
const RUN_FALL: f64 = 400.0;

fn words(x: f64, y: f64, text: String, paint: Paint) -> Element {
    Element::text(x, y, text).with("font-size", FONT_SIZE).with("fill", paint)
}

fn lines(text: &str, (width, top): (f64, f64), paint: Paint) -> Vec<Element> {
    let line = |(text, row): (String, u8)| words(0.0, top + FONT_SIZE + LINE * f64::from(row), text, paint);
    wrapped(text, FONT_SIZE, false, width).into_iter().zip(0..).map(line).collect()
}

fn is_overloaded(node: &NodeSample) -> bool {
    node.load() > 1.005
}

/// `None` unless the scene has a hot spot.
pub(super) fn queues(scene: &Scene, width: f64) -> Option<Element> {
    let (story, at_ns) = (story(scene)?, scene.results.at_ns);
    let (sample, top) = (story.run.at(at_ns), SENTENCE_LINES * LINE + 4.0);
    let (name, busiest) = story.busiest(sample);
    let key = match &busiest.cause {
        Cause::Key(key) if is_overloaded(busiest) => format!(", because of “{key}”"),
        _ => String::new(),
    };
    let (time, rate) = (instant(at_ns), rounded(busiest.requests));
    let sentence = if is_overloaded(busiest) {
        format!(
            "{time}: {name} gets {rate} requests per second{key}. {} are waiting.",
            rounded(busiest.waiting())
        )
    } else {
        format!("{time}: the busiest server, {name}, gets {rate} requests per second.")
    };

    let step = width / story.labels.len() as f64;
    let fallen = RUN_FALL * at_ns as f64 / story.run.until_ns as f64;
    let column = |(at, (node, label)): (usize, (&NodeSample, &String))| {
        Column { x: step * (at as f64 + 0.5), top, radius: (step / 2.0 - 1.0).min(20.0) }
            .draw(node, label, fallen)
    };
    let columns = sample.nodes.iter().zip(&story.labels).enumerate().map(column);
    let legend = format!(
        "Dots are requests. A server can answer {} per second, and each block is {} in its queue.",
        rounded(busiest.capacity),
        rounded(busiest.capacity * BLOCK_S)
    );
    let legend_top = top + FALL + step.min(42.0) + 10.0;
    let legend = lines(&legend, (width, legend_top), Paint::Soft);
    let (height, ink) = (
        legend_top + LINE * legend.len() as f64 + 4.0,
        if is_overloaded(busiest) { Paint::Bad } else { Paint::Ink },
    );
    let picture = Element::svg((width, height), "The queue of each server".into(), sentence.clone());
    Some(picture.children(lines(&sentence, (width, 0.0), ink)).children(columns).children(legend))
}

/// The place of a server, and of its requests above it.
struct Column {
    x: f64,
    top: f64,
    radius: f64,
}

impl Column {
    fn draw(&self, node: &NodeSample, label: &str, fallen: f64) -> Element {
        let Column { x, top, radius } = *self;
        let blocks = libm::round(node.waiting() / node.capacity / BLOCK_S).min(MOST_BLOCKS);
        let (floor, paint) = (top + FALL, if is_overloaded(node) { Paint::Bad } else { Paint::Edge });
        let gap = DOT_GAP * node.capacity / node.requests.max(1.0);
        let dots = Element::line((x, top), (x, floor - BLOCK_HEIGHT * blocks - 4.0), paint, 6.0)
            .with("stroke-linecap", "round")
            .with("stroke-dasharray", format!("0 {}", libm::round(gap).max(3.0)))
            .with("stroke-dashoffset", -(fallen + 7.0 * x));
        let block = |at: u8| {
            let corner = (x - radius, floor - BLOCK_HEIGHT * f64::from(at));
            Element::rect(corner, (2.0 * radius, BLOCK_HEIGHT - 2.0)).with("rx", "2").with("fill", Paint::Bad)
        };
        let centre_y = floor + radius + 2.0;
        let server = Element::disc((x, centre_y), radius).with("fill", Paint::Paper).with("stroke", paint);
        // A phone has only room for a partition's number.
        let name = match label.strip_prefix('p') {
            _ if radius > 16.0 => label,
            number => number.unwrap_or("+"),
        };
        Element::group()
            .child(dots)
            .child(server.with("stroke-width", "2"))
            .child(words(x, centre_y + 5.0, name.into(), Paint::Ink).with("text-anchor", "middle"))
            .children((1..=blocks as u8).map(block))
    }
}
