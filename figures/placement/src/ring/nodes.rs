use super::{emphasis::Hues, geometry::Geometry};
use crate::{
    picture::{Element, Paint, Part, has_slit},
    text,
};
use quorate_model::results::Run;

/// Draws a disc on each token, labelled with its node's letter or number. A disc that would cover another is drawn small and
/// unlabelled, at the outer edge of the band, where it hides no letter.
pub(super) fn discs(run: &Run, geometry: &Geometry) -> Element {
    const RADIUS: f64 = 17.0;
    let (ring, hues) = (run.ring(), Hues::of(run));
    let mut marked: Vec<(f64, f64)> = Vec::new();
    let middle = f64::midpoint(geometry.band.0, geometry.band.1);
    let disc = |at: usize| {
        let id = ring.node_at(at);
        let (x, y) = geometry.at(ring.token(at).turn(), middle);
        let hue = hues.hue(id);
        let is_free = marked.iter().all(|other| libm::hypot(x - other.0, y - other.1) > 2.0 * RADIUS);
        let (x, y) = if is_free { (x, y) } else { geometry.at(ring.token(at).turn(), middle + RADIUS) };
        let circle = |radius: f64, fill| {
            Element::new("circle").with("cx", x).with("cy", y).with("r", radius).with("fill", fill)
        };
        if !is_free {
            let dot = circle(8.0, hue.unwrap_or(Paint::Soft)).with("stroke", Paint::Paper);
            return dot.with("stroke-width", "2").with_part(Part::node(id));
        }
        marked.push((x, y));
        // Next to the racks, a node that is down keeps its place on the ring.
        let is_down = run.scenario().now().is_down(id);
        let cross = is_down.then(|| {
            let outline =
                circle(RADIUS - 1.0, Paint::Paper).with("stroke", Paint::Bad).with("stroke-width", "2.5");
            Element::group().child(outline.with("stroke-dasharray", "5 3")).child(Element::line(
                (x - 11.0, y + 11.0),
                (x + 11.0, y - 11.0),
                Paint::Bad,
                2.0,
            ))
        });
        let ink = match hue {
            _ if is_down => Paint::Ink,
            Some(_) => Paint::OnValue,
            None => Paint::Paper,
        };
        let slit = hues.is_for_all() && has_slit(id);
        let ring_of_paper =
            slit.then(|| circle(13.5, Paint::None).with("stroke", Paint::Paper).with("stroke-width", "1.5"));
        let letter = Element::text(x, y + 5.5, text::mark(&text::name(run, id)))
            .with("font-size", "15")
            .with("font-weight", "700")
            .with("text-anchor", "middle")
            .with("fill", ink);
        Element::group()
            .with_part(Part::node(id))
            .child(
                circle(RADIUS, hue.unwrap_or(Paint::Soft))
                    .with("stroke", Paint::Paper)
                    .with("stroke-width", "3"),
            )
            .children(ring_of_paper)
            .children(cross)
            .child(letter)
    };
    Element::group().with("aria-hidden", "true").children((0..ring.len()).map(disc))
}
