//! The legend below a figure's pictures. It explains only the marks that appear in them. It is text, so it wraps on a phone and
//! needs no script. Rack and quorum pictures have their own legends.

use super::{Scene, picture::RINGS_WITH_KEY};
use crate::{
    picture::{Element, Paint, Path, view_box},
    ring::{Geometry, copy_disc},
    timeline::{
        DiagramLayout,
        legend::{Mark, draw},
    },
};

/// The height of a mark. Marks are centred on y = 0.
const HEIGHT: f64 = 26.0;

/// Legend entries for timelines. Each entry is (mark, width, text).
const OVER_TIME: [(Mark, f64, &str); 15] = [
    (Mark::Client, 28.0, "client"),
    (Mark::Leader, 24.0, "leader: takes the writes"),
    (Mark::Follower, 26.0, "follower: copies the leader"),
    (Mark::Monitor, 26.0, "monitor: chooses the next leader"),
    (Mark::Coordinates, 22.0, "server that handles the request"),
    (Mark::Call, 33.0, "request"),
    (Mark::Reply, 33.0, "answer"),
    (Mark::Decides, 33.0, "the last answer it waited for"),
    (Mark::OneWay, 33.0, "sent without waiting"),
    (Mark::Heartbeat, 27.0, "heartbeat"),
    (Mark::Lost, 13.0, "lost message"),
    (Mark::Disk, 13.0, "saved on disk"),
    (Mark::Acknowledged, 18.0, "“ok”"),
    (Mark::Waits, 8.0, "the client waits"),
    (Mark::Exposed, 29.0, "“ok” was sent, but only one server has it"),
];

fn list(entries: impl IntoIterator<Item = (Element, f64, String)>) -> Element {
    let entry = |(mark, width, text): (Element, f64, String)| {
        let mark = Element::new("svg")
            .with("viewBox", view_box((width, HEIGHT)))
            .with("width", width)
            .with("height", HEIGHT)
            .with("aria-hidden", "true")
            .child(Element::group().with("transform", "translate(0 13)").child(mark));
        Element::new("li").child(mark).child(Element::new("span").with_text(text))
    };
    Element::new("ul").with("class", "legend").children(entries.into_iter().map(entry))
}

pub(super) fn over_time(lanes: &[crate::timeline::Lane<'_>], layout: &DiagramLayout) -> Element {
    let marks = OVER_TIME.into_iter().filter(|(mark, ..)| mark.is_in(lanes, layout));
    list(marks.map(|(mark, width, text)| (draw(mark), width, text.into())))
}

/// The legend for a ring. `has_key` is true if the ring shows the path of the followed key.
pub(super) fn of_ring(scene: &Scene, has_key: bool) -> Element {
    let band = |y: f64, height: f64, paint| Element::rect((0.0, y), (28.0, height)).with("fill", paint);
    let first = scene.scenario().now().live().next();
    let hue = |id| scene.marks(id).0;
    let owned = band(-6.0, 12.0, first.map_or(Paint::Edge, hue));
    let mut entries = vec![(owned, 28.0, "keys, in the colour of their server".to_owned())];
    let moved = scene.run().movement().ranges.first().filter(|_| scene.moved_keys() > 0);
    if let Some(range) = moved {
        let (old, new) = (hue(range.from), hue(range.to));
        let ring = || band(-4.0, 8.0, Paint::Line);
        let outside = Element::group().child(ring()).child(band(-10.0, 5.0, new));
        let inside = Element::group().child(ring()).child(band(5.0, 5.0, old));
        entries.push((outside, 28.0, "outside: these keys moved".into()));
        entries.push((inside, 28.0, "inside: the server that had them before".into()));
    }
    if has_key {
        let diamond =
            Path::default().to((0.0, 0.0)).line((7.0, -7.0)).line((14.0, 0.0)).line((7.0, 7.0)).close();
        let text = format!("{}, and its way to the next server", scene.scenario().pick());
        entries.push((Element::path(diamond.0, Paint::Ink), 14.0, text));
        if Geometry::new(scene.run(), RINGS_WITH_KEY[0].1).has_discs {
            let text = "the first server on that way, which stores the key";
            entries.push((copy_disc((13.0, 0.0), 1), 26.0, text.into()));
        }
    }
    list(entries)
}
