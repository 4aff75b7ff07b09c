//! Draws the hash ring: who owns which range, what moved, and where the followed key goes.
//!
//! The ring has three layers, from the inside out: moved ranges in their old owner's hue, the band of current owners, and the
//! same moved ranges in their new owner's hue. With few tokens, nodes are discs on the ring and the key's walk runs around it.
//! With many tokens, the walk is a separate, enlarged strip ([`walk`]). The number of elements depends on the number of nodes and
//! pixels, not on the number of ranges or keys.
//!
//! A cluster without a ring, which divides its keys by hash mod N, gets two rows of tiles instead (`remainders`).

mod balanced;
mod band;
mod caption;
mod centre;
mod copies;
mod dots;
mod emphasis;
mod frame;
mod geometry;
mod handles;
mod headline;
mod key;
mod layers;
mod movement;
mod named;
mod names;
mod nodes;
mod ownership;
mod pair;
mod remainders;
mod remainders_text;
mod share_bars;
mod strip;
mod tables;
mod turn;
mod view;
mod why;
pub(crate) use balanced::balance as stored_balance;
pub use balanced::{shares, shares_title, shows_copies};
pub use caption::{
    Centre, about_change, about_node, expected, moved_description, moved_to, range_label, ring_caption,
    ring_description, ring_title, skipped, taken_from, token_number, walk_heading, walk_rule, walk_title,
};
pub use headline::{Change, changed_node, evenness, headline, is_about_key, second};
pub use movement::moved;
pub use ownership::ownership;
pub use pair::Pair;
pub use remainders::remainders;
pub(crate) use remainders_text::is_about_order;
pub use why::{Phrase, Tone, why, why_text};

pub use centre::centre;
pub use dots::ring_with_dots;
pub use emphasis::hue;
pub use geometry::{Geometry, Size};
pub use handles::{handles, target};
pub use key::copy_disc;
pub use layers::{StaticLayers, layers_without_key, static_layers};
pub use strip::walk;
pub use view::{ENTRY, IN_WIDGETS, VIEW};

use super::picture::{Element, Part};
use quorate_model::{results::Run, workload::KeyCloud};

/// Draws the whole ring as one picture. `lit` is the part under the pointer, which the text in the centre describes.
pub fn ring(run: &Run, keys: Option<&KeyCloud>, lit: Option<Part>, size: Size) -> Element {
    if let Some(tiles) = remainders(run, size.width) {
        return tiles;
    }
    if let Some(pair) = Pair::of(run) {
        // A still picture can be as tall as it needs.
        let height = if size.width < 440.0 { 1.7 * size.width } else { size.height };
        return pair.picture(run, Size { height, ..size });
    }
    let StaticLayers { geometry, layers } = static_layers(run, keys, size);
    frame::framed(run, &geometry, [layers, centre(run, lit, &geometry)])
}

/// The ring in a square, without the followed key, for a page that supplies its own text: `number` and `line` go in the centre.
pub fn ring_alone(run: &Run, keys: &KeyCloud, (number, line): (&str, &str), side: f64) -> Element {
    let geometry = Geometry::alone(run, side);
    let bands = layers::bands(run, Some(keys), &geometry);
    let discs = geometry.has_discs.then(|| nodes::discs(run, &geometry));
    let text = centre::large_text(number, line, &geometry);
    frame::framed(run, &geometry, [bands, Element::group().children(discs), text])
}
