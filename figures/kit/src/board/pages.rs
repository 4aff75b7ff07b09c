//! Fits a board into a room. A board that would get too small is cut at its breaks, and shown one page at a time.

use super::Board;
use crate::picture::{Element, Room, px};
use core::ops::Range;

/// A place where a board may be cut in two.
#[derive(Clone, Debug, Default)]
pub(super) struct Break {
    y: f64,
    /// The number of elements and of targets above it.
    elements: usize,
    targets: usize,
    /// The first bold text below it.
    pub(super) title: Option<String>,
}

/// A page of a board.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    pub title: String,
    /// The breaks at its top and at its bottom.
    breaks: Range<usize>,
}

/// The width at which a board is drawn, and its pages.
#[derive(Clone, Debug, PartialEq)]
pub struct Fit {
    pub width: f64,
    pub pages: Vec<Page>,
    /// The index of the page that readers see first.
    pub first: usize,
}

/// Anything above the first break that is lower than this is a legend, and appears on every page.
const LEGEND: f64 = 110.0;
/// A part that is lower than this stays with the one above it.
const SCRAP: f64 = 48.0;
/// The height of the tabs that choose a page.
const TABS: f64 = 44.0;
const SCALES: [f64; 7] = [1.3, 1.15, 1.0, 0.93, 0.87, 0.78, 0.68];
/// Below this scale, small print is hard to read.
const LEGIBLE: f64 = 0.86;

impl Fit {
    /// Tries several widths. Takes the fewest pages that are still legible, and then the largest print.
    pub fn new(room: Room, draw: impl Fn(f64) -> Board) -> Self {
        let Some(height) = room.height else {
            return Fit { width: room.width, pages: draw(room.width).pages(f64::INFINITY), first: 0 };
        };
        let attempt = |scale: f64| {
            let width = libm::round(room.width / scale).max(260.0);
            let (board, scale) = (draw(width), room.width / width);
            let height = if board.height() * scale <= height { height } else { height - TABS };
            let pages = board.pages(height / scale);
            let tallest = pages.iter().map(|page| board.height_of(&page.breaks)).fold(1.0, f64::max);
            let first = pages.iter().position(|page| page.breaks.contains(&board.opening)).unwrap_or(0);
            (scale.min(height / tallest), Fit { width, pages, first })
        };
        let rank = |(scale, fit): &(f64, Fit)| {
            (if *scale < LEGIBLE { usize::MAX } else { fit.pages.len() }, 1_000 - (scale * 100.0) as i32)
        };
        let best = SCALES.into_iter().map(attempt).min_by_key(rank);
        best.map_or(Fit { width: room.width, pages: Vec::new(), first: 0 }, |(_, fit)| fit)
    }
}

impl Board {
    /// Lets a page end at this height. Nothing that is drawn later may be above it.
    pub fn allow_break(&mut self, y: f64) {
        self.breaks.push(Break {
            y,
            elements: self.elements.len(),
            targets: self.targets.len(),
            title: None,
        });
    }

    /// Makes the page that is being drawn the one that readers see first.
    pub const fn open_here(&mut self) {
        self.opening = self.breaks.len();
    }

    /// The break with this number. 0 is the top of the board, and all numbers after the last break are its bottom.
    fn break_at(&self, number: usize) -> Break {
        let bottom = || Break {
            y: self.height(),
            elements: self.elements.len(),
            targets: self.targets.len(),
            title: None,
        };
        match number.checked_sub(1) {
            None => Break { title: self.title.clone(), ..Break::default() },
            Some(at) => self.breaks.get(at).cloned().unwrap_or_else(bottom),
        }
    }

    /// The lower edge of the legend.
    fn legend(&self) -> Break {
        self.breaks.first().filter(|first| first.y < LEGEND).cloned().unwrap_or_default()
    }

    fn height_of(&self, breaks: &Range<usize>) -> f64 {
        let legend = if breaks.start > 0 { self.legend().y } else { 0.0 };
        self.break_at(breaks.end).y - self.break_at(breaks.start).y + legend
    }

    fn pages(&self, height: f64) -> Vec<Page> {
        let mut pages: Vec<Page> = Vec::new();
        for number in 0..=self.breaks.len() {
            let Break { y, title, .. } = self.break_at(number);
            let is_scrap = self.break_at(number + 1).y - y < SCRAP;
            match pages.last_mut() {
                // The legend doesn't make a page, nor name one.
                Some(first) if y < LEGEND => {
                    *first = Page { title: title.unwrap_or_default(), breaks: 0..number + 1 }
                }
                Some(last) if is_scrap || self.height_of(&(last.breaks.start..number + 1)) <= height => {
                    last.breaks.end += 1;
                }
                _ => pages.push(Page { title: title.unwrap_or_default(), breaks: number..number + 1 }),
            }
        }
        pages
    }

    /// Removes everything that is not on a page. What remains keeps its position, so the board then starts at `top`.
    #[must_use]
    pub fn only(mut self, page: &Page) -> Board {
        let (first, last) = (self.break_at(page.breaks.start), self.break_at(page.breaks.end));
        let legend = if page.breaks.start > 0 { self.legend() } else { Break::default() };
        self.top = first.y - legend.y;
        self.size.1 = last.y - self.top;
        self.elements.truncate(last.elements);
        let above = self.elements.drain(..first.elements).take(legend.elements);
        let moved =
            Element::group().with("transform", format!("translate(0 {})", px(self.top))).children(above);
        self.elements.push(moved);
        self.targets.truncate(last.targets);
        self.targets.drain(..first.targets);
        self.repeats.retain(|(_, [_, y, ..])| (first.y..last.y).contains(y));
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::board::Ink;

    /// A legend and three panels that are 300 px high, and need 280 px of width.
    fn board(width: f64) -> Board {
        let mut board = Board::default();
        let top = board.paragraph((0.0, 0.0), width, Ink::SOFT, "legend");
        let bottom = board.columns((top, width), (3, 280.0), |board, at, (x, top), width| {
            board.heading((x, top), width, ["One", "Two", "Three"][at], "");
            if at == 1 {
                board.open_here();
            }
            top + 300.0
        });
        board.size = (width, bottom);
        board
    }

    #[test]
    fn panels_that_fit_side_by_side_are_one_page() {
        let fit = Fit::new(Room { width: 900.0, height: Some(400.0) }, board);
        assert_eq!((fit.width, fit.pages.len()), (968.0, 1));
    }

    #[test]
    fn on_a_phone_each_panel_is_a_page_with_the_legend() {
        let fit = Fit::new(Room { width: 360.0, height: Some(420.0) }, board);
        assert_eq!(
            fit.pages.iter().map(|page| page.title.as_str()).collect::<Vec<_>>(),
            ["One", "Two", "Three"]
        );
        let second = crate::picture::to_html(&board(fit.width).only(&fit.pages[fit.first]).picture(""));
        let has = |word: &str| second.contains(&format!(">{word}<"));
        assert_eq!(["legend", "One", "Two", "Three"].map(has), [true, false, true, false]);
    }
}
