use crate::components::{Layer, SharedElement};
use quorate_core::results::{Racks, Run};
use quorate_figures::{
    Shared,
    picture::{Element, FONT, Paint, Part, Room, px, view_box},
    racks::{self, RacksLayout, View},
};
use yew::prelude::*;

/// The minimum width for showing two clusters side by side.
pub(super) const SIDE_BY_SIDE: f64 = 620.0;
/// The space between two clusters, and above a strip.
const GAP: f64 = 16.0;
/// The height of a cluster's name.
const NAME: f64 = 26.0;

/// One cluster, or two that are compared. Each has a strip below it that shows which partitions are still available.
pub(super) struct Drawn {
    pub(super) size: (f64, f64),
    /// Whether each is the second of the run's clusters, its position, its layout and its picture.
    clusters: Vec<(bool, String, RacksLayout, SharedElement)>,
}

fn shown(run: &Run, is_other: bool) -> Option<&Racks> {
    if is_other { run.racks_other() } else { run.racks() }
}

impl Drawn {
    /// `which` has `false` for the first cluster, and `true` for the second. Without a `width`, it is drawn at the one that suits the room.
    pub(super) fn new(run: &Run, which: &[bool], view: View, room: Room, width: Option<f64>) -> Self {
        let all: Vec<(bool, &Racks)> =
            which.iter().filter_map(|is_other| Some((*is_other, shown(run, *is_other)?))).collect();
        let (count, top) = (all.len().max(1) as f64, if all.len() > 1 { NAME } else { 0.0 });
        let each = |width: f64| ((width + GAP) / count - GAP).floor();
        let around = |racks: &Racks, width: f64| top + GAP + racks::strip(racks, each(width)).1;
        let needed = |width: f64| {
            let heights = all
                .iter()
                .map(|(_, racks)| racks::height(run, racks, view, each(width)) + around(racks, width));
            heights.fold(1.0, f64::max)
        };
        let width = width.unwrap_or_else(|| room.best_width(needed));
        let mut height = 0.0_f64;
        let draw = |(&(is_other, racks), column): (&(bool, &Racks), u8)| {
            let inside = Room {
                width: each(width),
                height: room.height.map(|height| height * width / room.width - around(racks, width)),
            };
            let racks::StaticLayers { layout, layers } = racks::static_layers(run, racks, view, inside);
            height = height.max(layout.size.1 + around(racks, width));
            let strip = Element::group()
                .with("class", "strip")
                .with("role", "img")
                .with("aria-label", racks::strip_label(racks));
            let strip = strip
                .with("transform", format!("translate(0 {})", px(layout.size.1 + GAP)))
                .child(racks::strip(racks, inside.width).0);
            let name = (top > 0.0).then(|| {
                Element::text(0.0, -8.0, racks::text::system_name(racks))
                    .with("font-size", "17")
                    .with("font-weight", "700")
                    .with("fill", Paint::Ink)
            });
            let place = format!("translate({} {})", px(f64::from(column) * (inside.width + GAP)), px(top));
            (is_other, place, layout, Shared::new(Element::group().children(name).child(layers).child(strip)))
        };
        let clusters = all.iter().zip(0..).map(draw).collect();
        Drawn { size: (width, height), clusters }
    }

    pub(super) fn layout(&self) -> Option<&RacksLayout> {
        self.clusters.first().map(|(.., layout, _)| layout)
    }

    /// `chosen` is the partition whose copies are outlined.
    pub(super) fn html(&self, run: &Run, chosen: Option<usize>, highlighted: Option<Part>) -> Html {
        let cluster = |(is_other, place, layout, layer): &(bool, String, RacksLayout, SharedElement)| {
            let outlines =
                Shared::new(racks::chosen(run, shown(run, *is_other)?, layout, chosen, highlighted));
            Some(
                html! { <g class="cluster" transform={place.clone()}><Layer layer={layer.clone()} /><Layer layer={outlines} /></g> },
            )
        };
        html! {
            <svg class="picture racks" viewBox={view_box(self.size)} width={px(self.size.0)} height={px(self.size.1)} role="group" aria-label={run.racks().map(racks::text::title)} font-family={FONT}>
                { for self.clusters.iter().filter_map(cluster) }
            </svg>
        }
    }
}
