//! The list below the tree: the keys in the leaves that differ, and each replica's versions of them.

use super::{
    lines::{LINE, SIZE, key_line, line},
    marks,
};
use crate::merkle::text::{MerkleView, both_have, held, key, leaf_with_keys, more_keys, side_has};
use crate::picture::{Element, Paint, measure::fitting};
use quorate_model::anti_entropy::ExchangedKey;

/// The maximum number of keys to draw. The table lists all keys.
const MAX_KEYS: usize = 20;
/// Below this width, the versions go under the key instead of next to it.
const MIN_WIDE: f64 = 560.0;
/// The left edge of text next to a mark.
const INDENT: f64 = 22.0;
const MARK: f64 = 13.0;

/// Draws the keys below `top`. Also returns the list's bottom edge.
pub(super) fn foot(seen: &MerkleView<'_>, top: f64, width: f64) -> (Element, f64) {
    let all = seen.compared.exchange.keys();
    let mut layer = Element::group();
    if all.is_empty() {
        return (layer, top + 4.0);
    }
    let columns = Columns::new(width);
    let mut y = top + 14.0;
    layer = layer.child(Element::line((0.0, y), (width, y), Paint::Line, 1.0));
    y += 4.0;
    if columns.is_wide {
        layer = layer.child(heads(seen, &columns, y + LINE - 5.0));
        y += LINE;
    }
    let mut last = None;
    for sent in all.iter().take(MAX_KEYS) {
        if last != Some(sent.leaf) {
            last = Some(sent.leaf);
            y += LINE + 4.0;
            layer = layer.child(line((0.0, y - 5.0), leaf_with_keys(seen, sent.leaf), true, Paint::Ink));
        }
        let (row, end) = row(seen, sent, &columns, y);
        layer = layer.child(row);
        y = end;
    }
    if all.len() > MAX_KEYS {
        y += LINE;
        layer = layer.child(line((0.0, y - 5.0), more_keys(all.len() - MAX_KEYS), false, Paint::Soft));
    }
    (layer, y + 4.0)
}

/// The columns that all rows share.
struct Columns {
    /// True if the versions are next to the key, not below it.
    is_wide: bool,
    /// The right edge of the key.
    key: f64,
    /// The left edge of each replica's column of versions, and the column width.
    sides: [f64; 2],
    side: f64,
}

impl Columns {
    fn new(width: f64) -> Self {
        if width < MIN_WIDE {
            return Columns { is_wide: false, key: width, sides: [INDENT; 2], side: width - INDENT };
        }
        let key = libm::round(width * 0.3);
        let side = libm::floor((width - key) / 2.0);
        Columns { is_wide: true, key, sides: [key, key + side], side: side - 12.0 }
    }

    /// The width available to text that spans both replica columns.
    fn both(&self) -> f64 {
        self.sides[1] - self.sides[0] + self.side
    }
}

fn heads(seen: &MerkleView<'_>, columns: &Columns, y: f64) -> Element {
    let names = crate::merkle::text::names(seen).into_iter().zip(columns.sides);
    let heads = names.map(|(name, x)| {
        line((x, y), fitting(&format!("{name} has"), SIZE, false, columns.side), false, Paint::Soft)
    });
    Element::group().child(line((INDENT, y), "key", false, Paint::Soft)).children(heads)
}

/// Draws the row of one key. Also returns its bottom edge.
fn row(seen: &MerkleView<'_>, sent: &ExchangedKey, columns: &Columns, top: f64) -> (Element, f64) {
    let middle = (MARK / 2.0 + 1.0, top + LINE / 2.0);
    let mark = if sent.differs { marks::different(middle, MARK, false) } else { marks::same(middle, MARK) };
    let paint = if sent.differs { Paint::Ink } else { Paint::Soft };
    let key = key_line((INDENT, top + LINE - 5.0), key(seen, sent), columns.key - INDENT - 8.0, paint);
    let mut row = Element::group().children(mark).child(key);
    let held = held(seen, sent);
    if !sent.differs {
        // If both replicas have the same versions, show them only once.
        let at = if columns.is_wide {
            (columns.sides[0], top + LINE - 5.0)
        } else {
            (INDENT, top + 2.0 * LINE - 7.0)
        };
        let text = fitting(&both_have(&held[0]), SIZE, false, columns.both());
        let end = if columns.is_wide { top + LINE } else { top + 2.0 * LINE - 2.0 };
        return (row.child(line(at, text, false, paint)), end);
    }
    let mut y = top + LINE;
    for ((text, name), x) in held.into_iter().zip(crate::merkle::text::names(seen)).zip(columns.sides) {
        let text = if columns.is_wide { text } else { side_has(&name, &text) };
        if !columns.is_wide {
            y += LINE - 2.0;
        }
        row = row.child(line((x, y - 5.0), fitting(&text, SIZE, false, columns.side), false, paint));
    }
    (row, y)
}
