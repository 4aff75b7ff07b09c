//! The glyphs for roles and health. They differ mainly in shape, so they can be told apart without colour.

use crate::picture::{Element, Paint, Path};
use quorate_model::results::Health;

/// A glyph about 12 px wide, centred on `at`.
pub(super) fn health(state: Health, at: (f64, f64), paint: Option<Paint>) -> Element {
    let (x, y) = at;
    let stroked = |path: Path, colour: Paint, width: f64| {
        Element::path(path.0, Paint::None)
            .with("stroke", colour)
            .with("stroke-width", width)
            .with("stroke-linecap", "round")
            .with("stroke-linejoin", "round")
    };
    match state {
        Health::Fine => {
            let check = Path::default().to((x - 4.5, y)).line((x - 1.5, y + 3.5)).line((x + 4.5, y - 3.5));
            stroked(check, paint.unwrap_or(Paint::Ink), 1.6)
        }
        Health::Fewer => {
            let colour = paint.unwrap_or(Paint::Warn);
            let half = Path::default().to((x, y - 5.0)).arc(5.0, false, false, (x, y + 5.0)).close();
            Element::group()
                .child(
                    Element::disc(at, 5.0)
                        .with("fill", Paint::None)
                        .with("stroke", colour)
                        .with("stroke-width", "1.5"),
                )
                .child(Element::path(half.0, colour))
        }
        Health::Unavailable => {
            let colour = paint.unwrap_or(Paint::Bad);
            let bar = Path::default().to((x - 3.4, y + 3.4)).line((x + 3.4, y - 3.4));
            Element::group()
                .child(
                    Element::disc(at, 5.2)
                        .with("fill", Paint::Paper)
                        .with("stroke", colour)
                        .with("stroke-width", "1.8"),
                )
                .child(stroked(bar, colour, 1.8))
        }
        Health::Offline => {
            let cross = Path::default()
                .to((x - 4.0, y - 4.0))
                .line((x + 4.0, y + 4.0))
                .to((x + 4.0, y - 4.0))
                .line((x - 4.0, y + 4.0));
            stroked(cross, paint.unwrap_or(Paint::Lost), 2.2)
        }
    }
}

/// A check mark or a cross.
pub(super) fn verdict(is_passed: bool, (x, y): (f64, f64)) -> Element {
    if is_passed {
        return health(Health::Fine, (x, y), None);
    }
    health(Health::Offline, (x, y), Some(Paint::Bad))
}

/// A square with the first letter of the system's word for a leader.
pub(super) fn leader(name: &str, (x, y): (f64, f64), size: f64) -> Element {
    Element::group()
        .child(Element::rect((x, y), (16.0, size)).with("rx", "2").with("fill", Paint::Lead))
        .child(letter((x + 8.0, y + size / 2.0 + 4.5), name, Paint::OnLead).with("font-size", "13"))
}

/// A disc with the first letter of the system's word for a follower.
pub(super) fn follower(name: &str, at: (f64, f64)) -> Element {
    let disc = Element::disc(at, 7.5)
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Lead)
        .with("stroke-width", "1.5");
    Element::group().child(disc).child(letter((at.0, at.1 + 4.0), name, Paint::Lead).with("font-size", "11"))
}

fn letter((x, y): (f64, f64), name: &str, paint: Paint) -> Element {
    let letter: String = name.chars().take(1).map(|first| first.to_ascii_uppercase()).collect();
    Element::text(x, y, letter).with("font-weight", "700").with("text-anchor", "middle").with("fill", paint)
}

/// The power symbol: a broken ring with a line.
pub(super) fn power((x, y): (f64, f64), paint: Paint) -> Element {
    let sign = Path::default().to((x, y - 6.0)).line((x, y - 0.5)).to((x - 3.6, y - 3.6)).arc(
        5.1,
        true,
        false,
        (x + 3.6, y - 3.6),
    );
    Element::path(sign.0, Paint::None)
        .with("stroke", paint)
        .with("stroke-width", "1.8")
        .with("stroke-linecap", "round")
}
