//! Everything around a server's disc: its ring, its name, its role in words, and its log or its other keys.

use super::{
    Canvas, Layer, Motion,
    shapes::{
        Look, PILL_HEIGHT, bold, dashed, faded, gauge, pill, pill_width, ring, slab, text, text_from,
        with_halo,
    },
};
use crate::{
    layout::{
        Area,
        words::{SMALL, first_fitting, shortened, small_width, widest},
    },
    run::{Countdown, Office, Server, Trouble, index_at},
};
use quorate_kit::{
    picture::{Element, Paint},
    text::span,
};
use quorate_model::{
    scenario::Verb,
    trace::{
        Actor, Running, Standing,
        journal::{Note, Timer},
    },
};
use std::mem::discriminant;

/// Below this share of its time, a timer is drawn thick, and says how long it has left.
const LOW: f64 = 0.6;
/// Below this share, a timer that is going to run out is red.
const URGENT: f64 = 0.3;
/// A timer that is renewed within this many seconds of play is drawn full, because it would only flicker.
const FED_S: f64 = 0.45;

/// A duration with two or three digits, which don't blur while they count down.
pub(super) fn roughly(ns: u64) -> String {
    let step = [(10_000_000_000, 1_000_000_000), (1_000_000_000, 100_000_000), (10_000_000, 1_000_000)];
    let step = step.into_iter().find(|(least, _)| ns >= *least).map_or(100_000, |(_, step)| step);
    span((ns + step / 2) / step * step)
}

impl<'a> Canvas<'a> {
    /// Since when a server has been as it is, and how it was before.
    pub(super) fn last_change(
        &self,
        member: usize,
        is_same: &dyn Fn(&Server) -> bool,
    ) -> (u64, Option<&'a Server>) {
        let states = &self.stage.servers[member];
        let before = states[..=index_at(states, self.at_ns)].iter().rposition(|(_, it)| !is_same(it));
        before.map_or((0, None), |at| (states[at + 1].0, Some(&states[at].1)))
    }

    /// The share of a countdown that is left.
    pub(super) fn share_left(&self, Countdown { from_ns, until_ns, renewed_ns }: Countdown) -> f64 {
        let pace = &self.stage.pace;
        if renewed_ns.is_some_and(|ns| pace.arrival_s(ns) - pace.departure_s(from_ns, true).max(0.0) < FED_S)
        {
            return 1.0;
        }
        (until_ns.saturating_sub(self.at_ns) as f64 / (until_ns.saturating_sub(from_ns)).max(1) as f64)
            .min(1.0)
    }

    /// The election timer or failure timeout that a member is running. The monitor's is that for the newest leader.
    pub(super) fn timer(&self, member: usize) -> Option<Countdown> {
        let story = &self.stage.story;
        let leader = story.evidence().leader(story.partition, self.at_ns).map(|(node, _)| node);
        let end_of = |note| match note {
            Note::Timer { kind: Timer::Election, until_ns } => Some(until_ns),
            Note::Timer { kind: Timer::Silence(of), until_ns } if Some(of) == leader => Some(until_ns),
            _ => None,
        };
        self.stage.notes.countdown(member, self.at_ns, &end_of).filter(|it| it.until_ns >= self.at_ns)
    }

    /// Draws a timer as a ring. Once it runs low, returns the words for it, the longest first.
    pub(super) fn timer_ring(&mut self, member: usize, timer: Countdown) -> Option<([String; 2], Paint)> {
        let (spot, left) = (&self.layout.spots[member], self.share_left(timer));
        let paint = match left {
            ..URGENT if timer.renewed_ns.is_none() => Paint::Bad,
            ..LOW => Paint::Ink,
            ..0.97 => Paint::Edge,
            _ => Paint::Line,
        };
        self.add_own(
            Layer::Cast,
            member,
            "ring",
            gauge(spot.centre, spot.radius + 6.0, left, paint, if left < LOW { 4.5 } else { 3.0 }),
        );
        let rest = roughly(timer.until_ns - self.at_ns);
        (left < LOW).then(|| {
            (
                [format!("times out in {rest}"), format!("{rest} left")],
                if paint == Paint::Bad { paint } else { Paint::Soft },
            )
        })
    }

    pub(super) fn server(&mut self, member: usize) {
        let (server, spot) = (self.stage.server(member, self.at_ns), &self.layout.spots[member]);
        let (office_ns, _) =
            self.last_change(member, &|it| it.office == server.office && it.running == server.running);
        let (mut wordings, mut paint) = self.role(member, server);
        let (mut detail, mut shows_lease) = (self.detail(member, server), false);
        let around = |paint, dashes| dashed(ring(spot.centre, spot.radius + 6.0, paint, 4.0), dashes);
        match server.office {
            _ if server.running == Running::Off
                || matches!(server.standing, Standing::Outside | Standing::Left)
                    && server.office == Office::Follower => {}
            Office::Leader | Office::Replaced => {
                let lease = self.lease(member, server);
                let plain = around(Paint::CrownLine, (server.office == Office::Replaced).then_some("1 8"));
                let drawn = lease.map_or(plain, |it| {
                    gauge(spot.centre, spot.radius + 6.0, self.share_left(it), Paint::CrownLine, 5.0)
                });
                self.add_own(Layer::Cast, member, "ring", drawn);
                shows_lease =
                    lease.is_some_and(|lease| lease.until_ns <= self.at_ns || self.share_left(lease) < LOW);
                match lease {
                    Some(it) if it.until_ns <= self.at_ns => {
                        (detail, paint) = (Some("lease over".into()), Paint::Bad);
                    }
                    Some(it) if self.share_left(it) < LOW => {
                        detail = Some(format!("lease {}", roughly(it.until_ns - self.at_ns)));
                    }
                    _ => {}
                }
                self.ripple(spot.centre, spot.radius, office_ns, Paint::Crown);
            }
            Office::Candidate => {
                let turn = if self.motion == Motion::Live { -16.0 * self.seconds } else { 0.0 };
                self.add_own(
                    Layer::Cast,
                    member,
                    "ring",
                    around(Paint::CrownLine, Some("7 10")).with("stroke-dashoffset", turn),
                );
                self.ripple(spot.centre, spot.radius, office_ns, Paint::Crown);
            }
            Office::Follower | Office::None => {
                let timer = self.timer(member).filter(|_| {
                    server.running == Running::On
                        && (server.trouble != Some(Trouble::NoCopy) || self.stage.trace().groups.is_empty())
                });
                let low = timer.and_then(|timer| self.timer_ring(member, timer));
                if let Some((words, own)) = low.filter(|_| server.trouble.is_none()) {
                    (wordings, paint, detail) = (words.into(), own, None);
                }
            }
        }
        self.disc(member, server);
        self.name(member, if server.running == Running::Off { Paint::Soft } else { Paint::Ink }, 0.0);
        // The role says less than its detail where both don't fit, unless it is a fault.
        if let Some(detail) =
            detail.filter(|_| !matches!(server.standing, Standing::Outside | Standing::Left))
        {
            let joined: Vec<String> = wordings.iter().map(|role| format!("{role} · {detail}")).collect();
            let is_plain = paint == Paint::Soft
                || shows_lease && server.office == Office::Leader && server.running == Running::On;
            wordings.splice(0..0, joined.into_iter().chain(is_plain.then_some(detail)));
        }
        self.status(member, &first_fitting(&wordings, spot.room), paint);
        self.strip(member, server);
    }

    /// A lease is kept by the leader's own clock. If that has been set since, the journal doesn't say when the lease ends.
    fn lease(&self, member: usize, server: &Server) -> Option<Countdown> {
        let end_of =
            |note| if let Note::Lease { true_until_ns, .. } = note { Some(true_until_ns) } else { None };
        let lease = self.stage.notes.countdown(member, self.at_ns, &end_of)?;
        let led_ns = self
            .stage
            .story
            .evidence()
            .spans
            .leads
            .at(self.stage.cast.members[member].actor, self.at_ns)?
            .from_ns;
        (lease.until_ns > led_ns && self.stage.server(member, lease.from_ns).ahead_ns == server.ahead_ns)
            .then_some(lease)
    }

    /// The words for a server's role, the longest first.
    pub(super) fn role(&self, member: usize, server: &Server) -> (Vec<String>, Paint) {
        let trace = self.stage.trace();
        let (words, paint): (&[&str], _) =
            match (server.standing, server.running, server.office, server.trouble) {
                (Standing::Outside, ..) => (&["not joined"], Paint::Soft),
                (Standing::Left, ..) => (&["has left"], Paint::Soft),
                (_, Running::Off, ..) => (&["down"], Paint::Bad),
                (_, Running::Paused, ..) => (&["paused"], Paint::Ink),
                (_, _, Office::Replaced, _) => (&["thinks it leads", "replaced"], Paint::Bad),
                (_, _, Office::Leader, _) => (&[trace.words.leader, "leader"], Paint::CrownInk),
                (_, _, Office::Candidate, _) => (&["candidate"], Paint::CrownInk),
                (Standing::Joining, ..) => (&["joining"], Paint::Ink),
                (Standing::Leaving, ..) => (&["leaving"], Paint::Ink),
                (.., Some(Trouble::Diverged)) => (&["diverged"], Paint::Bad),
                (.., Some(Trouble::OutOfSync)) => (&["out of sync"], Paint::Bad),
                (.., Some(Trouble::TimedOut)) => (&["hears no leader", "timed out"], Paint::Bad),
                (.., Some(Trouble::NoCopy)) if trace.holds_nothing(self.stage.cast.members[member].actor) => {
                    (&["no data"], Paint::Soft)
                }
                (.., Some(Trouble::NoCopy)) => (&["no copy"], Paint::Soft),
                (_, _, Office::Follower, _) => (&[trace.words.follower, "follower"], Paint::Soft),
                (_, _, Office::None, _) => (&[], Paint::Soft),
            };
        (words.iter().map(|it| (*it).to_owned()).collect(), paint)
    }

    /// An extra detail about a running server: that it is slow or lags, that its clock is wrong, or its term.
    fn detail(&self, member: usize, server: &Server) -> Option<String> {
        let story = &self.stage.story;
        let own = story.trace().actor(self.stage.cast.members[member].actor);
        let so_far = story.script.iter().take_while(|line| line.at_ns <= self.at_ns);
        Some(
            match (
                newest_delay(so_far.map(|line| &line.verb), own),
                server.ahead_ns,
                story.played().term_word(),
            ) {
                _ if server.running == Running::Off => return None,
                (Some(delay), ..) => delay,
                (_, ns, _) if ns != 0 => {
                    format!("clock {}{}", if ns < 0 { '−' } else { '+' }, span(ns.unsigned_abs()))
                }
                (.., Some(term)) if server.term > 0 => format!("{term} {}", server.term),
                _ => return None,
            },
        )
    }

    /// Writes a member's name, this much lower than usual.
    pub(super) fn name(&mut self, member: usize, paint: Paint, lower: f64) {
        let spot = &self.layout.spots[member];
        let (size, width) = (spot.name_size, widest(&spot.name, spot.name_size));
        let floor = if member < self.stage.cast.servers() { self.floor() } else { Paint::Well };
        let left = if spot.is_beside { spot.words.left } else { spot.centre.0 - width / 2.0 };
        let top = spot.words.top + lower;
        let lines = spot.name.iter().zip(0..).map(|(words, row)| {
            let y = top + (f64::from(row) + 0.5) * (size + 2.0);
            let words = if spot.is_beside {
                text_from((left, y), words, size, paint)
            } else {
                text((spot.centre.0, y), words, size, paint)
            };
            with_halo(bold(words), floor)
        });
        self.taken.push(Area {
            left,
            top,
            right: left + width,
            bottom: top + spot.name.len() as f64 * (size + 2.0),
        });
        self.add_own(Layer::Words, member, "name", Element::group().children(lines));
    }

    fn status(&mut self, member: usize, words: &str, paint: Paint) {
        let spot = &self.layout.spots[member];
        let centre = (spot.centre.0, spot.status_y());
        if !words.is_empty() {
            let plain = with_halo(text(centre, words, SMALL, paint), self.floor());
            self.taken.push(Area::around(centre, small_width(words), 14.0));
            self.add_own(
                Layer::Words,
                member,
                "role",
                if paint == Paint::Soft { plain } else { bold(plain) },
            );
        }
    }

    /// The timestamps of a conflict, the end of a log, or else chips for other keys and for a hint.
    fn strip(&mut self, member: usize, server: &Server) {
        let (spot, stage) = (&self.layout.spots[member], self.stage);
        let (x, y) = (spot.centre.0, spot.status_y() + 21.0);
        let (mut strip, mut width) = (Element::group(), 0.0);
        if let Some(timestamps) = self.timestamps(member, (x, y)).filter(|_| stage.cast.has_strip) {
            (strip, width) = timestamps;
        } else if stage.story.played().logged_partition() == Some(stage.story.partition)
            && server.trouble != Some(Trouble::NoCopy)
        {
            let digits = server.log.iter().map(|it| small_width(&it.term.to_string())).fold(0.0, f64::max);
            let pitch = (digits + 6.0).max(20.0);
            let slots =
                ((spot.cell.width() / pitch) as usize).clamp(1, if self.layout.is_narrow { 4 } else { 5 });
            let entries = &server.log[server.log.len().saturating_sub(slots)..];
            width = slots as f64 * pitch;
            for slot in 0..slots {
                let centre = (x + (slot as f64 + 0.5) * pitch - width / 2.0, y);
                let body = |fill| slab(centre, (pitch - 3.0, 18.0), 4.0, fill);
                let Some(entry) = entries.get(slot) else {
                    strip = strip.child(faded(body(Paint::Line), 0.4));
                    continue;
                };
                let look = match (entry.write.map(|it| self.colour(it)), entry.is_applied) {
                    (Some(colour), true) => Look::of_value(colour),
                    (None, true) => Look { fill: Paint::Line, edge: Paint::Line, ..Look::plain(Paint::Ink) },
                    (colour, false) => Look::pending(colour.unwrap_or(Paint::Edge)),
                };
                strip = strip.child(look.on(body(look.fill))).child(bold(text(
                    centre,
                    &entry.term.to_string(),
                    SMALL,
                    look.ink,
                )));
            }
        } else if stage.cast.has_strip {
            let hint = server.hint.map(|it| {
                (
                    format!("hint: {}", shortened(&stage.write_label(it), spot.room - 50.0)),
                    Look::pending(self.colour(it)),
                )
            });
            let others = server.others.iter().map(|it| {
                (shortened(&stage.write_label(*it), spot.room - 10.0), Look::of_value(self.colour(*it)))
            });
            let mut chips = Vec::new();
            for (words, look) in hint.into_iter().chain(others) {
                if chips.is_empty() || width + pill_width(&words) <= spot.room {
                    chips.push((width + pill_width(&words) / 2.0, words.clone(), look));
                    width += pill_width(&words) + 3.0;
                }
            }
            strip = strip.children(
                chips
                    .iter()
                    .map(|(middle, words, look)| pill((x + middle - (width - 3.0) / 2.0, y), words, *look)),
            );
        }
        if width > 0.0 {
            self.taken.push(Area::around((x, y), width, PILL_HEIGHT));
            self.add_own(
                Layer::Badges,
                member,
                "strip",
                faded(strip, if server.running == Running::Off { 0.6 } else { 1.0 }),
            );
        }
    }
}

/// The words for the latest delay that these events have given a node, and haven't ended.
fn newest_delay<'a>(events: impl Iterator<Item = &'a Verb>, node: Actor) -> Option<String> {
    let mut delays: Vec<(&Verb, String)> = Vec::new();
    for verb in events {
        let (id, words) = match *verb {
            Verb::Slow(id, ns) => (id, format!("{} slower", span(ns))),
            Verb::Lag(id, ns) => (id, format!("lags {}", span(ns))),
            Verb::SlowDisk(id, ns) => (id, format!("disk +{}", span(ns))),
            _ => continue,
        };
        if Actor::Node(id) == node {
            delays.retain(|(earlier, _)| discriminant(*earlier) != discriminant(verb));
            delays.extend((!verb.is_repair()).then_some((verb, words)));
        }
    }
    delays.pop().map(|(_, words)| words)
}
