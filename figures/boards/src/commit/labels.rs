//! Places the labels of a diagram where they hide nothing important.

use crate::{
    board::{Area, Board, Ink},
    picture::Paint,
};

type Point = (f64, f64);

const LINE: f64 = 15.0;

pub(super) struct Labels {
    bounds: Area,
    /// Marks and earlier labels. No label may touch them.
    taken: Vec<Area>,
    /// Labels avoid these if they can.
    arrows: Vec<(Point, Point)>,
}

impl Labels {
    pub(super) const fn new(bounds: Area) -> Self {
        Labels { bounds, taken: Vec::new(), arrows: Vec::new() }
    }

    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    pub(super) fn avoid(&mut self, from: Point, to: Point) {
        self.arrows.push((from, to));
    }

    pub(super) fn width(ink: Ink, lines: &[&str]) -> f64 {
        lines.iter().map(|line| ink.width(line) * 0.94).fold(0.0, f64::max)
    }

    /// Draws `lines` at the free one of `corners` (top left) that crosses the fewest arrows. If none is free, the label is left out.
    pub(super) fn place(&mut self, board: &mut Board, ink: Ink, lines: &[&str], corners: &[Point]) -> bool {
        let (width, height) = (Labels::width(ink, lines), LINE * lines.len() as f64);
        let [left, top, across, down] = self.bounds;
        let free = corners.iter().map(|(x, y)| [*x, *y, width, height]).filter(|area| {
            let is_inside = area[0] >= left && area[0] + width <= left + across;
            is_inside
                && area[1] >= top
                && area[1] + height <= top + down
                && !self.taken.iter().any(|it| touch(it, area))
        });
        let crossings =
            |area: &Area| self.arrows.iter().filter(|(from, to)| crosses(area, *from, *to)).count();
        let Some(area) = free.min_by_key(crossings) else { return false };
        board.fill([area[0] - 1.0, area[1], width + 2.0, height], Paint::Paper);
        for (at, line) in lines.iter().enumerate() {
            board.add(ink.text((area[0], area[1] + 12.0 + LINE * at as f64), line));
        }
        self.taken.push(area);
        true
    }

    /// Places a label next to a point, `gap` pixels to its right or left.
    pub(super) fn place_near(
        &mut self,
        board: &mut Board,
        ink: Ink,
        lines: &[&str],
        (x, y): Point,
        gap: f64,
    ) -> bool {
        let (width, top) = (Labels::width(ink, lines), y - LINE / 2.0);
        let (right, left) = (x + gap.abs(), x - gap.abs() - width);
        let sides = if gap > 0.0 { [right, left] } else { [left, right] };
        let corners =
            [0.0, 8.0, -8.0, 16.0, -16.0, -26.0, -38.0, 26.0].map(|down| sides.map(|x| (x, top + down)));
        self.place(board, ink, lines, corners.as_flattened())
    }
}

fn touch(one: &Area, other: &Area) -> bool {
    (0..2).all(|at| one[at] < other[at] + other[at + 2] && other[at] < one[at] + one[at + 2])
}

fn crosses([x, y, width, height]: &Area, from: Point, to: Point) -> bool {
    let (left, right) = (x.max(from.0.min(to.0)), (x + width).min(from.0.max(to.0)));
    let [one, other] = [left, right].map(|x| from.1 + (to.1 - from.1) * (x - from.0) / (to.0 - from.0));
    left < right && one.max(other) > *y && one.min(other) < y + height
}
