//! Shows two concurrent transactions step by step, and a table of the anomalies that each isolation level allows.

use super::payment::{NAMES, headline};
use crate::{
    board::{Board, Ink},
    picture::{Element, Paint},
    target::Target,
    text::Sheet,
    view::{Choice, Headline},
};
use quorate_model::{
    consistency::isolation::{self, Anomaly},
    scenario::{CommitStory, Edit, key},
    transactions::interleaving::{self, Action, Effect, Interleaving, Isolation, Step},
    util::Named,
};

const STORIES: [CommitStory; 3] = [CommitStory::DirtyRead, CommitStory::LostUpdate, CommitStory::WriteSkew];
const LEVELS: [&str; 4] = ["read uncommitted", "read committed", "snapshot", "serializable"];
const ROW: f64 = 34.0;

pub struct Story {
    kind: CommitStory,
    level: Isolation,
    name: &'static str,
    about: &'static str,
    pub(super) steps: &'static [Step],
    run: Interleaving,
    anomaly: Option<Anomaly>,
}

impl Story {
    /// `None` if the story is about a payment.
    pub fn new(kind: CommitStory, level: Isolation) -> Option<Self> {
        let (name, about, steps) = match kind {
            CommitStory::DirtyRead => (
                "Dirty read",
                "Ann adds 100 to a shared account, and changes her mind",
                interleaving::DIRTY_READ,
            ),
            CommitStory::LostUpdate => {
                ("Lost update", "Ann and Ben each add 100 to a shared account", interleaving::LOST_UPDATE)
            }
            CommitStory::WriteSkew => (
                "Write skew",
                "Accounts A and B must keep 500 between them. Ann and Ben each check, and take 300",
                interleaving::WRITE_SKEW,
            ),
            _ => return None,
        };
        let run = Interleaving::new(steps, level);
        let anomaly = isolation::check(&run.history).err().map(|finding| finding.anomaly);
        Some(Story { kind, level, name, about, steps, run, anomaly })
    }

    pub fn balances(&self) -> [i32; 2] {
        self.run.effects.last().map_or([0; 2], |(_, balances)| *balances)
    }

    pub(super) fn headline(&self) -> Headline {
        let [first, second] = self.balances();
        match (self.anomaly, self.kind) {
            (Some(Anomaly::DirtyRead), _) => headline(
                "Ben saw money that never existed.",
                "He read Ann’s uncommitted write, and then she rolled it back. This is a dirty read.",
            ),
            (Some(Anomaly::LostUpdate), _) => headline(
                format!("Ann and Ben each added 100, but the balance is only {first}."),
                "Both read the old balance, so Ben overwrote Ann’s deposit. This is a lost update.",
            ),
            (Some(_), _) => headline(
                format!("Both checked that at least 500 would be left, but only {} was.", first + second),
                "Each took 300 from a different account, so neither noticed the other. This is write skew.",
            ),
            (None, CommitStory::DirtyRead) => {
                headline("Ben never saw Ann’s deposit.", "Reads only see writes that are committed.")
            }
            (None, _) => headline(
                "The database stopped Ben, and he has to try again.",
                "Ann changed a row after he had read it. His next try will see her change.",
            ),
        }
    }

    fn verdict(&self) -> &'static str {
        match self.anomaly {
            None => "Serializable: the same as if they had taken turns.",
            Some(Anomaly::DirtyRead) => "Dirty read: Ben read a write that was rolled back.",
            Some(Anomaly::LostUpdate) => "Lost update: Ann wrote between Ben’s read and his write.",
            Some(_) => "Write skew: each missed the other’s write.",
        }
    }

    /// Yields (transaction, effect, text, committed balances afterwards) for each step.
    fn rows(&self) -> impl Iterator<Item = (usize, Effect, String, String)> {
        let has_two = self.kind == CommitStory::WriteSkew;
        self.steps.iter().zip(&self.run.effects).map(move |((who, action), (effect, [first, second]))| {
            let name = |row: usize| if has_two { ["A = ", "B = "][row] } else { "" };
            let text = match (action, effect) {
                (Action::Read(row), Effect::Value(value)) => format!("reads {}{value}", name(*row)),
                (Action::Write(row, _), Effect::Value(value)) => format!("writes {}{value}", name(*row)),
                (Action::Write(..), Effect::Refused) => "write refused".into(),
                (_, Effect::Refused) => "commit refused".into(),
                (_, Effect::Skipped) => "must try again".into(),
                (Action::Commit, _) => "commits".into(),
                _ => "rolls back".into(),
            };
            (*who, *effect, text, if has_two { format!("{first} + {second}") } else { first.to_string() })
        })
    }

    pub(super) fn sheet(&self) -> Sheet {
        let rows = self.rows().map(|(who, _, text, balance)| vec![NAMES[who].into(), text, balance]);
        Sheet { heads: &["Who", "Step", "Committed balance"], rows: rows.collect() }
    }

    /// Draws the first `shown` steps, plus the verdict if `shown` exceeds the number of steps. Returns the bottom edge.
    pub(super) fn draw(&self, board: &mut Board, shown: usize, (x, top): (f64, f64), width: f64) -> f64 {
        let title = format!("Isolation level: {}", LEVELS[self.level as usize]);
        let mut y = board.heading((x, top + 2.0), width, &title, self.about) + 12.0;
        let side = ((width - 76.0) / 2.0).min(190.0);
        let (lefts, middle) = ([x, x + width - side], x + width / 2.0);
        for (name, centre) in [("Ann", x + side / 2.0), ("Committed", middle), ("Ben", lefts[1] + side / 2.0)]
        {
            board.add(Ink::BOLD.centred((centre, y + 14.0), name));
        }
        y += 24.0;
        let (mut hidden, mut before) = (Board::default(), String::new());
        for (at, (who, effect, text, balance)) in self.rows().enumerate() {
            board.add(Element::line(
                (x, y),
                (x + width, y),
                if at == 0 { Paint::Ink } else { Paint::Line },
                1.0,
            ));
            let board = if at < shown { &mut *board } else { &mut hidden };
            let fill = if matches!(effect, Effect::Refused | Effect::Skipped) {
                Paint::Well
            } else {
                Paint::Value(2 + who as u8)
            };
            board.plate([lefts[who], y + 4.0, side, ROW - 8.0], fill);
            board.add(Ink::on(fill).centred((lefts[who] + side / 2.0, y + 22.0), &text));
            board.add(
                if balance == before { Ink::SOFT } else { Ink::LABEL }.centred((middle, y + 22.0), &balance),
            );
            board.targets.push((
                [x, y, width, ROW],
                Target::new(format!("{} {text}", NAMES[who]), format!("Committed: {balance}."), Vec::new()),
            ));
            (y, before) = (y + ROW, balance);
        }
        let board = if shown > self.steps.len() { board } else { &mut hidden };
        board.verdict((x, y + 10.0), width, Some(self.anomaly.is_none()), self.verdict())
    }

    /// Draws the outcome of every story at every isolation level. Returns the bottom edge.
    pub(super) fn draw_levels(&self, board: &mut Board, (x, top): (f64, f64), width: f64) -> f64 {
        let about = "Each cell is a run, judged by a checker.";
        let below = board.heading((x, top + 2.0), width, "What each level lets through", about);
        let mut y = board.hint((x, below), "Press one to see it.") + 12.0;
        let cell = (width - (width * 0.3).max(92.0)) / 3.0;
        let left = |column: usize| x + width - cell * (3 - column) as f64;
        for (row, (word, level)) in Isolation::words().into_iter().enumerate() {
            let stories = STORIES.into_iter().filter_map(|kind| Story::new(kind, level)).enumerate();
            if row == 0 {
                for (column, story) in stories.clone() {
                    board.paragraph((left(column) + 8.0, y), (cell - 10.0).min(50.0), Ink::LABEL, story.name);
                }
                y += 44.0;
            }
            board.add(Element::line(
                (x, y),
                (x + width, y),
                if row == 0 { Paint::Ink } else { Paint::Line },
                1.0,
            ));
            let is_long = Ink::SOFT.width(LEVELS[row]) > left(0) - x;
            board.paragraph(
                (x, y + if is_long { 4.0 } else { 14.0 }),
                left(0) - x,
                Ink { paint: Paint::Ink, ..Ink::SOFT },
                LEVELS[row],
            );
            for (column, story) in stories {
                let (area, is_chosen) = (
                    [left(column), y + 4.0, cell - 2.0, 39.0],
                    (story.kind, level) == (self.kind, self.level),
                );
                if is_chosen {
                    let frame = Element::rect((area[0], area[1]), (area[2], area[3]))
                        .with("rx", "4")
                        .with("fill", Paint::None);
                    board.add(frame.with("stroke", Paint::Accent).with("stroke-width", "2"));
                }
                let result = if story.anomaly.is_some() { "happens" } else { "prevented" };
                board.verdict(
                    (area[0] + 8.0, y + 14.0),
                    cell,
                    Some(story.anomaly.is_none()),
                    if cell > 110.0 { result } else { "" },
                );
                let title = format!("{}, {}", story.name, LEVELS[row]);
                let choice = Choice::new(
                    "Show",
                    [Edit::set(key::COMMIT, story.kind.id()), Edit::set(key::ISOLATION, word)],
                );
                board.targets.push((
                    area,
                    Target { is_chosen: Some(is_chosen), ..Target::new(title, result.into(), vec![choice]) },
                ));
            }
            y += 47.0;
        }
        y
    }
}
