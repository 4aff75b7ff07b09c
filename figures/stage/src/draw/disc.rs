//! The disc of a server, which is filled with the value that a read would find there.

use super::{
    Canvas, Layer,
    shapes::{
        Look, PILL_HEIGHT, bold, cross, dashed, disc, ease, faded, halo, line, outlined, pill, pill_width,
        ring, spring, text,
    },
};
use crate::{
    layout::{
        Area, Spot,
        words::{SMALL, shortened, widest, wrap},
    },
    run::Server,
};
use quorate_kit::picture::{Element, Paint, Path, text_width};
use quorate_model::trace::{OpAt, OpKind, Running, Standing};
use quorate_story_figure::value;

/// The write that a running server has, if it has applied none. It fills the disc faintly, which would otherwise look empty.
fn received(server: &Server) -> Option<OpAt> {
    server.pending.filter(|_| server.values.is_empty() && server.running == Running::On)
}

impl Canvas<'_> {
    pub(super) fn disc(&mut self, member: usize, server: &Server) {
        let Spot { centre, radius, .. } = self.layout.spots[member];
        let (changed_ns, before) = self.last_change(member, &|other| other.values == server.values);
        let (life_ns, _) = self.last_change(member, &|other| other.running == server.running);
        let is_absent = matches!(server.standing, Standing::Outside | Standing::Left);
        let (is_down, flood) =
            (server.running == Running::Off && !is_absent, ease(self.age(changed_ns) / 0.35));
        let jolt = if is_down {
            (1.0 - self.age(life_ns) / 0.4).max(0.0) * 5.0 * libm::sin(55.0 * self.age(life_ns))
        } else {
            0.0
        };
        let (x, y) = (centre.0 + jolt, centre.1);
        let colours: Vec<Paint> = server.values.iter().map(|write| self.colour(*write)).collect();
        let old =
            before.and_then(|it| it.values.first()).filter(|_| flood < 1.0).map(|write| self.colour(*write));
        let is_live = server.running == Running::On && !is_absent;
        let mut group = Element::group().child(disc(
            (x, y),
            radius,
            old.unwrap_or(if is_live { Paint::Paper } else { self.floor() }),
        ));
        if let Some(&colour) = colours.first() {
            let sibling = colours.get(1).filter(|_| server.own_value.is_none()).map(|other| {
                Element::path(
                    Path::default().to((x - radius, y)).arc(radius, false, false, (x + radius, y)).close().0,
                    *other,
                )
            });
            let fill = Element::group().child(disc((x, y), radius * flood, colour)).children(sibling);
            group = group.child(faded(fill, if is_live { 1.0 } else { 0.25 }));
            if is_live {
                self.add_own(Layer::Glow, member, "glow", faded(halo(centre, radius, colour), flood));
            }
            self.ripple(centre, radius, changed_ns, colour.edge());
        }
        let received = received(server).map(|write| self.colour(write));
        group = group.children(received.map(|colour| faded(disc((x, y), radius, colour), 0.3)));
        let edge = if is_down {
            Paint::Bad
        } else {
            colours.first().copied().or(received).map_or(Paint::Edge, Paint::edge)
        };
        group = group.child(dashed(
            ring((x, y), radius, edge, 2.0),
            (!is_live || received.is_some()).then_some("5 6"),
        ));
        let ink = match received {
            Some(_) => Paint::Ink,
            None if is_live && !colours.is_empty() => Paint::OnValue,
            None => Paint::Soft,
        };
        let (words, bottom) = self.value_words(server, (x, y), radius, ink, is_down);
        self.add_own(Layer::Cast, member, "disc", group.child(words));
        self.ripple(centre, radius, life_ns, if is_live { Paint::Good } else { Paint::Bad });
        let corner = (centre.0 - 0.74 * radius - 5.0, centre.1 - 0.74 * radius - 5.0);
        let size = 11.0 * spring(self.age(life_ns) / 0.3);
        let badge = match server.running {
            Running::Off if is_down && !colours.is_empty() => {
                Some((Paint::Bad, cross(corner, size / 3.0, Paint::OnLead, 2.5)))
            }
            Running::Paused => {
                let bars = [-3.2, 3.2].iter().fold(Path::default(), |path, by| {
                    path.to((corner.0 + by, corner.1 - 4.0)).line((corner.0 + by, corner.1 + 4.0))
                });
                Some((Paint::Ink, line(bars, Paint::Paper, 2.8)))
            }
            _ => None,
        };
        if let Some((fill, sign)) = badge {
            self.add_own(
                Layer::Badges,
                member,
                "badge",
                Element::group().child(disc(corner, size, fill)).child(sign),
            );
        }
        self.chip(member, server, bottom);
    }

    /// The words on a disc, and how far below its centre they end.
    fn value_words(
        &self,
        server: &Server,
        (x, y): (f64, f64),
        radius: f64,
        ink: Paint,
        is_down: bool,
    ) -> (Element, f64) {
        let (trace, inner) = (self.stage.trace(), 2.0 * radius - 5.0);
        let own = server.own_value.clone().map(|value| vec![value]);
        let values: Vec<String> =
            own.unwrap_or_else(|| server.values.iter().map(|write| value(trace, *write)).collect());
        let (values, class) =
            received(server).map_or((values, "value"), |write| (vec![self.change(write)], "received"));
        let (lines, size) = match &values[..] {
            [] if is_down => return (cross((x, y), 0.3 * radius, Paint::Bad, 4.0), 0.0),
            [] => (Vec::new(), 18.0),
            [only] => {
                let sizes = [0.66, 0.5, 0.4].map(|share| libm::floor(share * radius));
                let size = sizes
                    .into_iter()
                    .find(|size| *size > SMALL && text_width(only, *size, true) < 1.5 * radius)
                    .unwrap_or(SMALL);
                let lines = wrap(only, size, inner);
                (
                    if lines.len() as f64 * 7.5 + 8.0 > radius && lines.len() > 1 {
                        vec![shortened(only, inner)]
                    } else {
                        lines
                    },
                    size,
                )
            }
            [first, others @ ..] => {
                (vec![shortened(first, inner - 4.0), shortened(&others.join(", "), inner - 4.0)], SMALL)
            }
        };
        let key = self.stage.key.map(|key| trace.texts.get(key));
        let key = key
            .filter(|key| radius >= 32.0 && lines.len() < 2 && text_width(key, SMALL, false) < 1.5 * radius);
        let (pitch, middle) = (
            if values.len() > 1 { 0.75 * radius } else { size + 1.0 },
            y + if key.is_some() { 7.0 } else { 0.0 },
        );
        let top = middle - pitch * (lines.len().max(1) - 1) as f64 / 2.0;
        let words = lines.iter().zip(0..).map(|(words, row)| {
            bold(text((x, top + pitch * f64::from(row)), words, size, ink)).with("class", class)
        });
        let dash = lines
            .is_empty()
            .then(|| line(Path::default().to((x - 6.0, middle)).line((x + 6.0, middle)), Paint::Edge, 2.5));
        let group = Element::group()
            .children(key.map(|key| text((x, middle - 0.42 * size - 11.0), key, SMALL, ink)))
            .children(words)
            .children(dash);
        (group, if widest(&lines, size) > 0.0 { 2.0 * middle - top - y + size / 2.0 } else { 0.0 })
    }

    /// The value of a write that isn't applied. An increment has none yet.
    fn change(&self, write: OpAt) -> String {
        let trace = self.stage.trace();
        if trace.operation(write).kind == OpKind::Increment { "+1".into() } else { value(trace, write) }
    }

    /// The chip at the lower right of a disc: a value that is lost, or that is received but not applied.
    fn chip(&mut self, member: usize, server: &Server, words_bottom: f64) {
        let spot = &self.layout.spots[member];
        let lost_ns = |write: &_| self.stage.lost_ns(*write, self.at_ns);
        let (room, loser) = (spot.cell.width() - 14.0, self.loser_at(member));
        let (words, look, since_ns) = match (server.values.iter().find_map(lost_ns), server.pending) {
            _ if let Some(write) = loser => (
                shortened(&self.change(write), room),
                Look::struck(self.colour(write)),
                self.stage.story.fact.at_ns,
            ),
            (Some(ns), _) if server.values.iter().all(|it| lost_ns(it).is_some()) => {
                ("lost".into(), Look::ALARM, ns)
            }
            (_, Some(write)) => match (self.change(write), lost_ns(&write)) {
                (_, Some(ns)) if received(server).is_some() => ("lost".into(), Look::ALARM, ns),
                (_, None) if received(server).is_some() => {
                    ("received".into(), Look::pending(self.colour(write)), 0)
                }
                (words, Some(ns)) => (format!("{} lost", shortened(&words, room - 32.0)), Look::ALARM, ns),
                (words, None) => (shortened(&words, room), Look::pending(self.colour(write)), 0),
            },
            _ => return,
        };
        let width = pill_width(&words);
        let x = (spot.centre.0 + 0.72 * spot.radius + width / 2.0 - 6.0).min(spot.cell.right - width / 2.0);
        let y =
            spot.centre.1 + (0.72 * spot.radius).max(words_bottom + PILL_HEIGHT / 2.0).min(spot.radius + 1.0);
        self.taken.push(Area::around((x, y), width, PILL_HEIGHT));
        self.add_own(
            Layer::Badges,
            member,
            "chip",
            faded(pill((x, y), &words, look), self.age(since_ns) / 0.2),
        );
    }

    /// The actors that didn't get a place of their own.
    pub(super) fn pile(&mut self, member: usize) {
        let Spot { centre: (x, y), radius, .. } = self.layout.spots[member];
        let discs = [4.0, 0.0, -4.0]
            .map(|by| outlined(disc((x + by, y - by), radius - 4.0, Paint::Paper), Paint::Edge, 1.5));
        let count = bold(text(
            (x - 4.0, y + 4.0),
            &format!("+{}", self.stage.cast.members[member].pile),
            SMALL,
            Paint::Soft,
        ));
        self.add_own(Layer::Cast, member, "pile", Element::group().children(discs).child(count));
        self.name(member, Paint::Soft, 0.0);
    }
}
