use super::{Element, view_box};

/// The height of a mark. Marks are centred on y = 0.
const HEIGHT: f64 = 26.0;

/// A legend as an HTML list, which wraps on a phone. Each entry is (mark, width, text).
pub fn key_list(entries: impl IntoIterator<Item = (Element, f64, String)>) -> Element {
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
