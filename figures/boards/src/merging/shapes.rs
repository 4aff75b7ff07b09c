//! Draws a counter as stacks, a cart as a receipt, and a text as tiles. Hues show which copy made a change.

use super::{NAMES, choices, text};
use crate::{
    board::{Area, Board, Ink},
    picture::{Element, Paint, Path, measure::fitting, text_width},
    target::{Field, Target},
    view::Choice,
};
use quorate_model::{
    crdt::{Dot, ReplicaId},
    results::{Document, Merging},
    scenario::{DataKind, MergeMethod, MergingOptions, OfflineChange},
    util::OrderBy,
};

const TILE: (f64, f64) = (23.0, 30.0);
const ITEM: f64 = 25.0;

pub(super) const fn hue(replica: ReplicaId) -> Paint {
    Paint::Value(2 + replica.0 as u8)
}

/// One cell of the table. Each method draws below `y`, and moves `y` down.
pub(super) struct Cell<'a> {
    pub(super) board: &'a mut Board,
    pub(super) options: &'a MergingOptions,
    pub(super) merging: &'a Merging,
    pub(super) x: f64,
    pub(super) y: f64,
    pub(super) width: f64,
}

impl Cell<'_> {
    /// Draws a CRDT with its metadata. Readers can edit it if `copy` is set.
    pub(super) fn state(&mut self, document: &Document, kind: DataKind, copy: Option<usize>) {
        match kind {
            DataKind::Likes => self.stacks(document, copy),
            DataKind::Cart => self.tagged_cart(document, copy),
            DataKind::Text => self.letters(document, copy),
        }
    }

    /// Draws the result of a method that has no metadata.
    pub(super) fn value(&mut self, kind: DataKind, method: MergeMethod) {
        let merging = self.merging;
        match kind {
            DataKind::Likes => {
                self.y += self.stack_height().1;
                self.board.add(
                    Ink { size: 28.0, ..Ink::BOLD }
                        .text((self.x, self.y), &merging.likes(method).to_string()),
                );
                self.y += 22.0;
            }
            DataKind::Cart => {
                let (mut items, all) = (merging.cart(method), in_order(&merging.merged));
                items.order_by_key(|item| all.iter().position(|(_, other)| other == item));
                for ([x, y, width, _], item) in self.receipt(items.len()).into_iter().zip(items) {
                    self.board
                        .add(Ink::BOLD.text((x + 9.0, y + 17.0), &fitting(item, 14.0, true, width - 14.0)));
                }
            }
            DataKind::Text => {
                let texts = merging.texts(method);
                let differ = texts[0] != texts[1];
                for (name, text) in NAMES.iter().zip(&texts).take(1 + usize::from(differ)) {
                    if differ {
                        self.y = self.board.paragraph(
                            (self.x, self.y),
                            self.width,
                            Ink::SOFT,
                            &format!("{name} has"),
                        );
                    }
                    self.tiles(&text.chars().map(|letter| (letter, Paint::Paper)).collect::<Vec<_>>());
                }
            }
        }
    }

    /// The height of a single "like", and the height of the tallest stack in the row.
    fn stack_height(&self) -> (f64, f64) {
        let most = self.merging.merged.likes.counts.values().copied().max().unwrap_or(1).max(2) as f64;
        let each = (140.0 / most).min(14.0);
        (each, each * most)
    }

    fn stacks(&mut self, document: &Document, copy: Option<usize>) {
        let (each, height) = self.stack_height();
        let floor = self.y + height;
        for (replica, name) in [0, 1].map(ReplicaId).into_iter().zip(["A", "B"]) {
            let x = self.x + 26.0 * f64::from(replica.0);
            for level in 1..=document.likes.count(replica) {
                self.board.plate([x, floor - each * level as f64, 22.0, each * 0.86], hue(replica));
            }
            self.board.add(Ink::on(Paint::Paper).centred((x + 11.0, floor + 15.0), name));
        }
        self.board.add(
            Ink { size: 17.0, ..Ink::BOLD }
                .text((self.x + 58.0, floor - 2.0), &format!("= {}", document.likes.value())),
        );
        if let Some(copy) = copy {
            let [a, b] = [0, 1].map(|replica| document.likes.count(ReplicaId(replica)));
            let fact = format!("It knows of {a} from copy A and {b} from copy B.");
            self.target(
                [self.x, self.y, 100.0, height + 20.0],
                format!("{}’s counter", NAMES[copy]),
                fact,
                Some(choices::like(self.options, copy)),
                None,
            );
        }
        self.y = floor + 22.0;
    }

    fn tagged_cart(&mut self, document: &Document, copy: Option<usize>) {
        // Without a CRDT, a cart has no tags and doesn't remember removed items.
        let has_tags = self.options.methods.contains(&MergeMethod::Crdt);
        let mut items = in_order(document);
        items.retain(|(dot, _)| has_tags || !document.cart.removed.contains(dot));
        for (area @ [x, y, width, _], (dot, item)) in self.receipt(items.len()).into_iter().zip(items) {
            let is_removed = document.cart.removed.contains(&dot);
            let (name, tag) = (fitting(item, 14.0, true, width - 50.0), text::tag(dot));
            let tag_width = text_width(&tag, 13.0, true) + 10.0;
            let (left, top) = (x + width - tag_width - 7.0, y + 3.0);
            let chip = Element::rect((left, top), (tag_width, 19.0)).with("rx", "3");
            let middle = (x + width - tag_width / 2.0 - 7.0, y + 17.0);
            if is_removed {
                self.board
                    .add(Ink::SOFT.text((x + 9.0, y + 17.0), &name).with("text-decoration", "line-through"));
                self.board.add(
                    chip.clone()
                        .with("fill", Paint::Paper)
                        .with("stroke", Paint::Edge)
                        .with("stroke-dasharray", "3 2"),
                );
                self.board.add(Ink::SOFT.centred(middle, &tag));
            } else {
                self.board.add(Ink::BOLD.text((x + 9.0, y + 17.0), &name));
            }
            if has_tags && !is_removed {
                self.board.add(chip.with("fill", hue(dot.replica)));
                self.board.add(Ink::on(hue(dot.replica)).centred(middle, &tag));
            }
            if let Some(copy) = copy {
                let fact = if is_removed {
                    format!("Its tag {tag} stays as a tombstone.")
                } else {
                    format!("Its tag is {tag}.")
                };
                let field = choices::field(self.options, copy, "Add an item", OfflineChange::Add);
                self.target(
                    area,
                    format!("{}’s {item}", NAMES[copy]),
                    fact,
                    choices::toggle(self.options, self.merging, copy, item),
                    Some(field),
                );
            }
            if has_tags {
                if let Some((_, target)) = self.board.targets.last_mut().filter(|_| copy.is_some()) {
                    target.repeat = Some(tag.clone());
                }
                self.board.repeats.push((tag, [left, top, tag_width, 19.0]));
            }
        }
    }

    /// Draws a receipt with a torn edge, and returns the area of each line.
    fn receipt(&mut self, count: usize) -> Vec<Area> {
        let (x, top, width) = (self.x + 1.0, self.y, (self.width - 2.0).min(136.0));
        let bottom = top + ITEM * count.max(1) as f64 + 6.0;
        let tooth = |path: Path, at: u32| {
            path.line((x + width * f64::from(at) / 12.0, bottom + 5.0 * f64::from(at % 2)))
        };
        let outline = (0..=12).fold(Path::default().to((x + width, top)).line((x, top)), tooth).close();
        self.board.add(Element::path(outline.0, Paint::Paper).with("stroke", Paint::Edge));
        self.y = bottom + 10.0;
        (0..count).map(|at| [x, top + 3.0 + ITEM * at as f64, width, ITEM]).collect()
    }

    fn letters(&mut self, document: &Document, copy: Option<usize>) {
        let sequence = document.text.sequence();
        let paint =
            |id: &Dot, is_deleted| match (is_deleted, self.merging.start.text.letters.contains_key(id)) {
                (true, _) => Paint::None,
                (_, true) => Paint::Paper,
                _ => hue(id.replica),
            };
        let tiles: Vec<_> =
            sequence.iter().map(|(id, letter)| (letter.value, paint(id, letter.is_deleted))).collect();
        let areas = self.tiles(&tiles);
        let Some(copy) = copy else { return };
        let mut position = 0;
        for (area, (id, letter)) in areas.into_iter().zip(sequence) {
            let erase = (!letter.is_deleted)
                .then(|| choices::change(self.options, copy, "deletes it", OfflineChange::Erase(position)));
            position += usize::from(!letter.is_deleted);
            let field = choices::field(self.options, copy, "Type after it", move |letters| {
                OfflineChange::Type(position, letters)
            });
            let fact = format!(
                "Its id is {}, and it follows {}.",
                text::tag(id),
                letter.after.map_or_else(|| "the start".into(), text::tag)
            );
            self.target(area, format!("{}’s “{}”", NAMES[copy], letter.value), fact, erase, Some(field));
        }
    }

    /// Draws letters as tiles, wrapping into more rows if needed. A letter without paint is a tombstone.
    fn tiles(&mut self, letters: &[(char, Paint)]) -> Vec<Area> {
        let mut areas = Vec::new();
        for row in letters.chunks((((self.width - 1.0) / TILE.0) as usize).max(1)) {
            for (at, (letter, paint)) in row.iter().enumerate() {
                let area @ [x, y, width, height] =
                    [self.x + 1.0 + TILE.0 * at as f64, self.y, TILE.0 - 1.0, TILE.1];
                let (middle, letter) = ((x + width / 2.0, y + 21.0), letter.to_string());
                if *paint == Paint::None {
                    self.board.add(
                        Element::rect((x, y), (width, height))
                            .with("fill", Paint::None)
                            .with("stroke", Paint::Edge)
                            .with("stroke-dasharray", "3 2"),
                    );
                    self.board
                        .add(Ink::SOFT.centred(middle, &letter).with("text-decoration", "line-through"));
                } else {
                    self.board.plate(area, *paint);
                    self.board.add(Ink { size: 17.0, ..Ink::on(*paint) }.centred(middle, &letter));
                }
                areas.push(area);
            }
            self.y += TILE.1 + 5.0;
        }
        areas
    }

    fn target(
        &mut self,
        area: Area,
        title: String,
        fact: String,
        choice: Option<Choice>,
        field: Option<Field>,
    ) {
        self.board.targets.push((
            area,
            Target {
                fields: field.into_iter().collect(),
                ..Target::new(title, fact, choice.into_iter().collect())
            },
        ));
    }
}

/// All items that were ever added, starting with copy A's.
fn in_order(document: &Document) -> Vec<(Dot, &str)> {
    let mut items: Vec<_> = document.cart.added.iter().map(|(dot, item)| (*dot, item.as_str())).collect();
    items.order_by_key(|(dot, _)| dot.replica);
    items
}
