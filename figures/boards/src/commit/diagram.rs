//! A payment as a sequence diagram. Time runs down. A lock is a hatched bar, and each request that waits for it is a grey bar.

use super::{
    choices,
    labels::Labels,
    payment::{NAMES, Payment, event_label, message_label},
};
use crate::{
    board::{Area, Board, Format, Ink},
    grip::TimeGrip,
    marks::{self, hatch},
    picture::{Element, Paint},
    target::Target,
    text::{duration, several},
    time_scale::TimeScale,
};
use quorate_model::{
    scenario::Scenario,
    trace::{Actor, StorageKind},
    transactions::{AMOUNT, ANN, BEN, Delivery, Ending, Event, MS, Message, Method, Order, Party, Record},
    util::ClientId,
};

const AXIS: f64 = 30.0;
/// Half the width of a lock's bar.
const LOCK: f64 = 8.0;
/// Below this width, the client has no lifeline.
const WIDE: f64 = 480.0;
const TEXT: Ink = Ink { size: 13.0, ..Ink::PLAIN };
const BAD: Ink = Ink { paint: Paint::Bad, ..Ink::LABEL };
const WARN: Ink = Ink { paint: Paint::Warn, ..Ink::LABEL };

pub(super) struct Diagram<'a> {
    board: &'a mut Board,
    scenario: &'a Scenario,
    /// The payment up to the instant shown.
    payment: &'a Payment,
    left: f64,
    width: f64,
    /// The y position of time 0.
    top: f64,
    /// The length of the time axis.
    height: f64,
    until_ns: u64,
    labels: Labels,
}

/// Draws a run of length `until_ns`, up to `shown_ns`. Returns the bottom edge.
pub(super) fn draw(
    board: &mut Board,
    (scenario, payment): (&Scenario, &Payment),
    (shown_ns, until_ns): (u64, u64),
    (left, top): (f64, f64),
    format @ Format { width, .. }: Format,
) -> f64 {
    let ((title, subtitle), height) =
        (payment.title(), if width < 400.0 { format.flex(300.0, 190.0) } else { format.flex(480.0, 240.0) });
    board.add(Element::line((left, top), (left + width, top), Paint::Ink, 2.0));
    let top =
        board.heading((left, top + 6.0), width, title, if format.squeeze < 1.0 { subtitle } else { "" })
            + 72.0;
    let bottom = top + height * shown_ns as f64 / until_ns as f64;
    let labels = Labels::new([left + AXIS, top - 10.0, width - AXIS, bottom - top + 8.0]);
    let mut diagram = Diagram { board, scenario, payment, left, width, top, height, until_ns, labels };
    diagram.grid(shown_ns);
    diagram.lifelines(bottom);
    diagram.bars();
    diagram.arrows();
    diagram.marks();
    diagram.lost_entry();
    diagram.explain();
    diagram.label_messages();
    diagram.label_changes();
    diagram.totals(bottom)
}

impl Diagram<'_> {
    fn y(&self, ns: u64) -> f64 {
        self.top + self.height * ns.min(self.payment.run.until_ns) as f64 / self.until_ns as f64
    }

    fn now(&self) -> f64 {
        self.y(u64::MAX)
    }

    fn is_local(&self) -> bool {
        self.payment.setup.method == Method::Local
    }

    fn has_client(&self) -> bool {
        self.width >= WIDE || self.is_local()
    }

    fn x(&self, party: Party) -> f64 {
        let standby = if self.payment.setup.servers() > 1 { 1.0 } else { 0.0 };
        let shares = match (self.is_local(), self.has_client()) {
            (true, _) => [0.1, 0.0, 0.55, 0.55],
            (_, true) => [0.04, 0.25 + 0.03 * standby, 0.58, 0.84],
            _ => [0.0, 0.08 + 0.1 * standby, 0.5, 0.81],
        };
        let at = |share: f64| self.left + AXIS + (self.width - AXIS) * share;
        match party {
            Party::Client => at(shares[0]),
            Party::Server(server) => at(shares[1]) - (self.width * 0.05).clamp(18.0, 28.0) * server as f64,
            Party::Account(account) => at(shares[2 + account]),
        }
    }

    fn accounts(&self) -> &'static [usize] {
        if self.is_local() { &[ANN] } else { &[ANN, BEN] }
    }

    fn grid(&mut self, shown_ns: u64) {
        let step_ns = MS
            * match self.until_ns / MS {
                ..=60 => 10,
                61..=150 => 20,
                _ => 50,
            };
        self.board.add(Ink::SOFT.ending((self.left + AXIS - 6.0, self.top - 14.0), "ms"));
        for ns in (0..=shown_ns / step_ns).map(|step| step * step_ns) {
            let y = self.top + self.height * ns as f64 / self.until_ns as f64;
            self.board.add(Element::line(
                (self.left + AXIS, y),
                (self.left + self.width, y),
                Paint::Line,
                1.0,
            ));
            self.board.add(Ink::SOFT.ending((self.left + AXIS - 6.0, y + 4.0), &(ns / MS).to_string()));
        }
    }

    fn lifelines(&mut self, bottom: f64) {
        let (payment, y) = (self.payment, self.top - 24.0);
        let line = |x: f64, from: f64, to: f64| Element::line((x, from), (x, to), Paint::Edge, 1.2);
        if self.has_client() {
            let x = self.x(Party::Client);
            self.board.add(line(x, y, bottom));
            self.board.add(marks::role(Actor::Client(ClientId(1)), StorageKind::Log, false, false, (x, y)));
            self.board.add(Ink::LABEL.centred((x, y - 18.0), "client"));
        }
        let servers = if self.is_local() { 0 } else { payment.setup.servers() };
        for server in 0..servers {
            let x = self.x(Party::Server(server));
            let power =
                |event| payment.event_ns(event).filter(|_| server == 0).map_or(bottom, |ns| self.y(ns));
            let (off, on) = (power(Event::Crashes), power(Event::Restarts));
            self.board.add(line(x, y, off));
            self.board.add(line(x, off, on).with("stroke-dasharray", "2 4"));
            self.board.add(line(x, on, bottom));
            let follower = Element::disc((x, y), 6.0).with("fill", Paint::Paper).with("stroke", Paint::Lead);
            self.board.add(if server == 0 {
                marks::coordinator((x, y))
            } else {
                follower.with("stroke-width", "1.7")
            });
        }
        if servers > 0 {
            let (x, title) = (
                self.x(Party::Server(servers / 2)),
                if servers > 1 { "coordinators" } else { "coordinator" },
            );
            self.board.add(Ink::LABEL.centred((x, y - 18.0), title));
            let area = [self.x(Party::Server(0)) - 14.0, y - 14.0, 28.0, bottom - y + 14.0];
            self.board.targets.push((area, choices::coordinator(self.scenario, payment.setup.method)));
        }
        for &account in self.accounts() {
            let x = self.x(Party::Account(account));
            self.board.add(line(x, y, bottom));
            let (name, kind) = match payment.setup.method {
                Method::Local => ("Ann and Ben", "partition 1".into()),
                Method::Leaderless => (NAMES[account], "replicas".into()),
                _ => (NAMES[account], format!("partition {}", account + 1)),
            };
            self.board.add(match payment.setup.method {
                Method::Leaderless => {
                    Element::disc((x, y), 10.0).with("fill", Paint::Paper).with("stroke", Paint::Lead)
                }
                _ => marks::leader((x, y), 22.0),
            });
            self.board.add(Ink::SOFT.centred((x, y - 33.0), &kind));
            self.board.add(Ink::LABEL.centred((x, y - 18.0), name));
            let area = [x - 14.0, y - 14.0, 28.0, bottom - y + 14.0];
            self.board.targets.push((area, choices::account(self.scenario, payment, account)));
        }
    }

    fn bar(&mut self, area: Area, paint: Paint) {
        self.board.fill(area, paint);
        self.labels.reserve(area);
    }

    fn bars(&mut self) {
        let run = &self.payment.run;
        if let Some(first) = run.deliveries.first().filter(|_| self.has_client()) {
            let (x, from) = (self.x(Party::Client), self.y(first.sent_ns));
            let to = run.answer().map_or(self.now(), |(ns, _)| self.y(ns));
            let wait = Element::line((x, from), (x, to), Paint::Soft, 5.0);
            self.board.add(if run.answer().is_some() { wait } else { wait.with("stroke-dasharray", "5 4") });
            self.labels.reserve([x - 3.0, from, 6.0, to - from]);
        }
        let mut indent = LOCK + 5.0;
        if let Some((from_ns, to_ns)) = run.gap_ns() {
            let (x, top) = (self.x(Party::Account(ANN)) + indent, self.y(from_ns));
            self.bar([x, top, 5.0, self.y(to_ns) - top], Paint::Warn);
            indent += 8.0;
        }
        for lock in &run.locks {
            let (x, top) = (self.x(Party::Account(lock.account)), self.y(lock.from_ns));
            let area = [x - LOCK, top, 2.0 * LOCK, self.y(lock.to_ns.unwrap_or(u64::MAX)) - top];
            lock_bar(self.board, area);
            self.labels.reserve(area);
        }
        for &account in self.accounts() {
            let (x, is_local) = (self.x(Party::Account(account)), self.is_local());
            let delayed: Vec<_> = run.delayed().filter(|it| it.account == account || is_local).collect();
            let room = (self.left + self.width - self.x(Party::Account(BEN)) - indent).min(80.0);
            let step = (room / delayed.len().max(1) as f64).min(7.0);
            for (at, request) in delayed.iter().enumerate() {
                let ahead =
                    delayed[..at].iter().filter(|it| it.served.is_none_or(|(ns, _)| ns > request.arrives_ns));
                let (top, bottom) =
                    (self.y(request.arrives_ns), self.y(request.served.map_or(u64::MAX, |it| it.0)));
                let indent = if account == ANN { indent } else { LOCK + 5.0 };
                self.bar(
                    [x + indent + step * ahead.count() as f64, top, step * 0.7, bottom - top],
                    Paint::Soft,
                );
            }
        }
    }

    /// The endpoints of a message's arrow at the instant shown. `None` if it needs the client's lifeline and that isn't drawn.
    fn ends(&self, delivery: &Delivery) -> Option<[(f64, f64); 2]> {
        if !self.has_client() && [delivery.from, delivery.to].contains(&Party::Client) {
            return None;
        }
        let (from, to) = (self.x(delivery.from), self.x(delivery.to));
        let edge = |party| if matches!(party, Party::Account(_)) { LOCK } else { 2.0 } * (to - from).signum();
        let (from, to) = (from + edge(delivery.from), to - edge(delivery.to));
        let flight_ns = delivery.arrives_ns - delivery.sent_ns;
        let end_ns = (delivery.arrives_ns - if delivery.is_lost { flight_ns / 5 } else { 0 })
            .min(self.payment.run.until_ns);
        let share = (end_ns - delivery.sent_ns) as f64 / flight_ns as f64;
        (share > 0.0)
            .then(|| [(from, self.y(delivery.sent_ns)), (from + (to - from) * share, self.y(end_ns))])
    }

    fn arrows(&mut self) {
        let run = &self.payment.run;
        for delivery in &run.deliveries {
            let Some([from, to]) = self.ends(delivery) else { continue };
            let is_reply = matches!(delivery.message, Message::Reply(..) | Message::Answer(_));
            if delivery.is_lost && delivery.arrives_ns <= run.until_ns {
                self.board.add(Element::line(from, to, Paint::Bad, 1.5));
                self.board.add(marks::cross(to, Paint::Bad));
                self.labels.reserve([to.0 - 6.0, to.1 - 6.0, 12.0, 12.0]);
            } else {
                self.board.arrow(from, to, is_reply);
            }
            self.labels.avoid(from, to);
        }
        let (left, right, y) = (self.left + AXIS, self.left + self.width, self.now());
        self.board.add(Element::line((left, y), (right, y), Paint::Accent, 2.0));
        self.labels.avoid((left, y), (right, y));
    }

    /// Draws the lost log entry. No other messages between coordinators are drawn.
    fn lost_entry(&mut self) {
        let Some((at_ns, sender)) = self.payment.run.lost_entry else { return };
        let from = (self.x(Party::Server(sender)), self.y(at_ns));
        for server in (0..self.payment.setup.servers()).filter(|server| *server != sender) {
            let to = (self.x(Party::Server(server)), from.1 + 8.0);
            self.board.add(Element::line(from, to, Paint::Bad, 1.5));
            self.board.add(marks::cross(to, Paint::Bad));
            self.labels.reserve([to.0 - 6.0, to.1 - 6.0, 12.0, 12.0]);
        }
        _ = ["log entry lost", "lost"]
            .iter()
            .any(|text| self.labels.place_near(self.board, BAD, &[text], from, 8.0));
    }

    fn handle(&mut self, (x, y): (f64, f64), key: &'static str, target: Target) {
        let handle = TimeGrip {
            key,
            is_across: false,
            axis: TimeScale::even((self.top, self.top + self.height), self.until_ns),
        };
        self.board.targets.push(([x - 16.0, y - 16.0, 32.0, 32.0], target.with_grip(handle, &[])));
    }

    fn marks(&mut self) {
        let (payment, mut notes) = (self.payment, Vec::new());
        let of_servers = payment.run.saved.iter().map(|(at_ns, server, _)| (*at_ns, Party::Server(*server)));
        let of_accounts =
            payment.run.account_saves.iter().map(|(at_ns, account)| (*at_ns, Party::Account(*account)));
        for (at_ns, party) in of_servers.chain(of_accounts) {
            // The mark of a crash would hide the square, so it moves aside.
            let is_hidden = payment.run.events.iter().any(|&(crash_ns, server, event)| {
                (event, Party::Server(server)) == (Event::Crashes, party)
                    && (self.y(crash_ns) - self.y(at_ns)).abs() < 12.0
            });
            let aside = if is_hidden { 17.0 } else { 0.0 };
            self.bar([self.x(party) - 3.5 - aside, self.y(at_ns) - 3.5, 7.0, 7.0], Paint::Lead);
        }
        for &(at_ns, server, event) in &payment.run.events {
            let (x, y) = (self.x(Party::Server(server)), self.y(at_ns));
            let mark = match event {
                Event::Crashes => marks::death((x, y)),
                Event::Restarts => marks::restart((x, y)),
                Event::Recovers(_) if payment.setup.servers() > 1 => marks::coordinator((x, y)),
                Event::Recovers(_) => Element::group(),
                Event::Logs(_) => continue,
            };
            self.board.add(mark);
            self.labels.reserve([x - 11.0, y - 11.0, 22.0, 22.0]);
            if event == Event::Crashes {
                let target = choices::coordinator(self.scenario, payment.setup.method);
                let title = format!("The coordinator crashes at {}", duration::brief(at_ns));
                self.handle(
                    (x, y),
                    "crash",
                    Target { title, fact: "Drag it to another time.".into(), ..target },
                );
            }
            match event {
                Event::Restarts if payment.setup.servers() == 1 => {}
                Event::Recovers(_) => {
                    let [verb, alone] = if payment.setup.servers() > 1 {
                        ["takes over,", "takes over"]
                    } else {
                        ["restarts,", "restarts"]
                    };
                    notes.push((Ink::LABEL, vec![verb, event_label(event)], Some(alone), (x, y), -14.0));
                }
                _ => notes.push((Ink::LABEL, vec![event_label(event)], None, (x, y), -14.0)),
            }
        }
        let last = payment.setup.servers() - 1;
        let is_decision =
            |it: &&(u64, usize, Record)| it.1 == last && matches!(it.2, Record::Commit | Record::Abort);
        if let Some(&(at_ns, _, record)) = payment.run.saved.iter().find(is_decision).filter(|_| last > 0) {
            let at = (self.x(Party::Server(last)), self.y(at_ns));
            notes.insert(0, (TEXT, vec![event_label(Event::Logs(record))], None, at, -8.0));
        }
        for request in payment.run.requests.iter().filter(|request| request.closes) {
            let (account, at) =
                (request.account, (self.x(Party::Account(request.account)), self.y(request.arrives_ns)));
            self.board.add(Element::disc(at, 5.5).with("fill", Paint::Ink).with("stroke", Paint::Paper));
            self.labels.reserve([at.0 - 6.0, at.1 - 6.0, 12.0, 12.0]);
            let title = format!(
                "{} asks to close the account at {}",
                NAMES[account],
                duration::brief(request.arrives_ns)
            );
            let target = choices::account(self.scenario, payment, account);
            self.handle(
                at,
                choices::CLOSES[account],
                Target { title, fact: "Drag it to another time.".into(), ..target },
            );
            let has_waited = request.served.is_none_or(|(ns, _)| ns > request.arrives_ns);
            let lines = if has_waited { vec!["wants", "to close"] } else { vec![NAMES[account], "closes"] };
            notes.push((TEXT, lines, None, at, if has_waited || account == ANN { -12.0 } else { 11.0 }));
        }
        if let Some((at_ns, balance)) = payment.undone_read() {
            let at = (self.x(Party::Account(ANN)), self.y(at_ns));
            self.board.add(Element::disc(at, 4.5).with("fill", Paint::Bad).with("stroke", Paint::Paper));
            self.labels.reserve([at.0 - 5.0, at.1 - 5.0, 10.0, 10.0]);
            self.labels.place_near(self.board, BAD, &["someone", &format!("reads {balance}")], at, -9.0);
        }
        for (ink, lines, shorter, at, gap) in notes {
            if !self.labels.place_near(self.board, ink, &lines, at, gap)
                && let Some(shorter) = shorter
            {
                self.labels.place_near(self.board, ink, &[shorter], at, gap);
            }
        }
    }

    /// Adds labels that explain the long bars.
    fn explain(&mut self) {
        let (payment, run) = (self.payment, &self.payment.run);
        if let Some((from_ns, to_ns)) = run.gap_ns().filter(|_| payment.gap_ns() > 5 * MS) {
            let (amount, time) =
                (format!("{AMOUNT} is in"), format!("for {}", duration::brief(payment.gap_ns())));
            let time = if to_ns < run.until_ns { time } else { "until the end".into() };
            let (x, from, to) = (self.x(Party::Account(ANN)) + LOCK + 15.0, self.y(from_ns), self.y(to_ns));
            let corners = [0.5, 0.65, 0.8, 0.35, 0.2].map(|share| (x, from + (to - from) * share - 30.0));
            self.labels.place(self.board, WARN, &[&amount, "neither", "account", &time], &corners);
        }
        let Some(crash_ns) = payment.event_ns(Event::Crashes) else { return };
        let back =
            run.events.iter().find(|it| matches!(it.2, Event::Recovers(_))).map_or(u64::MAX, |it| it.0);
        let is_waiting = |to_ns: Option<u64>| to_ns.is_none_or(|to_ns| to_ns > back);
        let (from, to) = (self.y(crash_ns), self.y(back));
        // A partition that hasn't voted yes can still abort on its own.
        if payment.setup.method == Method::TwoPhase
            && run.locks.len() == 2
            && run.locks.iter().any(|it| is_waiting(it.to_ns))
            && to - from > 110.0
        {
            let (x, y) = (self.x(Party::Server(0)) + 10.0, f64::midpoint(from, to));
            if payment.crashed_with_promises() && to - from > 180.0 {
                self.labels.place(
                    self.board,
                    TEXT,
                    &["It had both", "promises, but", "told nobody."],
                    &[(x, y - 52.0)],
                );
            }
            self.labels.place(
                self.board,
                BAD,
                &["No partition", "may decide", "alone."],
                &[(x, y), (x, y - 20.0)],
            );
        }
        if run.answer().is_none()
            && self.has_client()
            && (run.ending() == Ending::Blocked || payment.is_abandoned())
        {
            self.labels.place_near(
                self.board,
                Ink::SOFT,
                &["no answer"],
                (self.x(Party::Client), self.now() - 14.0),
                8.0,
            );
        }
    }

    fn label_messages(&mut self) {
        let deliveries = &self.payment.run.deliveries;
        for (at, delivery) in deliveries.iter().enumerate() {
            let is_twin = |other: &Delivery| {
                other.message == delivery.message && other.sent_ns + 2 * MS > delivery.sent_ns
            };
            let is_plain = matches!(delivery.message, Message::Reply(order, true) if order != Order::Prepare);
            let Some([from, to]) = self.ends(delivery) else { continue };
            if delivery.is_lost && delivery.arrives_ns <= self.payment.run.until_ns {
                self.labels.place_near(self.board, BAD, &["lost"], (to.0, to.1 + 12.0), -2.0);
            }
            if is_plain || deliveries[..at].iter().any(is_twin) || (to.0 - from.0).abs() < 40.0 {
                continue;
            }
            let is_bold =
                matches!(delivery.message, Message::Order(Order::Refund) | Message::Reply(_, false));
            let (ink, text) = (if is_bold { Ink::LABEL } else { TEXT }, message_label(delivery.message));
            // Ben's arrows cross Ann's lifeline, so a refusal says whose it is.
            let text = match (delivery.message, delivery.from) {
                (Message::Reply(_, false), Party::Account(account)) => &format!("{}: {text}", NAMES[account]),
                _ => text,
            };
            let (width, slope) = (Labels::width(ink, &[text]), (to.1 - from.1) / (to.0 - from.0));
            let is_reply = matches!(delivery.message, Message::Reply(..));
            let rise = slope.abs() * width / 2.0;
            let (above, below) = (-16.5 - rise, 1.5 + rise);
            let sides = if is_reply {
                [below, below + 7.0, below + 14.0, above]
            } else {
                [above, below, above - 6.0, below + 7.0]
            };
            let corners = sides.map(|down| {
                [if delivery.is_lost { 0.85 } else { 0.5 }, 0.3, 0.7, 0.2, 0.8].map(|share| {
                    let x = (from.0 + (to.0 - from.0) * share).max(from.0.min(to.0) + width / 2.0 + 2.0);
                    (x - width / 2.0, from.1 + slope * (x - from.0) + down)
                })
            });
            let short = match delivery.message {
                Message::Order(Order::Refund) => "undo",
                Message::Reply(_, is_yes) => {
                    if is_yes {
                        "“yes”"
                    } else {
                        "“no”"
                    }
                }
                _ => text,
            };
            _ = [text, short]
                .iter()
                .any(|text| self.labels.place(self.board, ink, &[text], corners.as_flattened()));
        }
    }

    fn label_changes(&mut self) {
        // On a phone, there is no room between two locks. The verdict shows the balances anyway.
        if self.payment.setup.method == Method::TwoPhase && !self.has_client() {
            return;
        }
        for change in &self.payment.run.changes {
            let at = (self.x(Party::Account(change.account)) + LOCK + 6.0, self.y(change.at_ns));
            let corners = [(0.0, -15.0), (8.0, -7.0), (0.0, 2.0), (8.0, 2.0), (8.0, 16.0), (-30.0, 18.0)];
            let corners = corners.map(|(right, down)| (at.0 + right, at.1 + down));
            let texts = [
                format!("{} has {}", NAMES[change.account], change.balance),
                format!("has {}", change.balance),
            ];
            _ = texts.iter().any(|text| self.labels.place(self.board, Ink::LABEL, &[text], &corners));
        }
    }

    /// Writes the cost of the locks below each lifeline. Returns the bottom edge.
    fn totals(&mut self, bottom: f64) -> f64 {
        let run = &self.payment.run;
        for &account in self.accounts() {
            let (x, locked_ns) = (self.x(Party::Account(account)), run.locked_ns(account));
            let (ink, start, locked, verb) = match locked_ns {
                _ if run.is_locked(account) => (BAD, "still ", "locked".into(), "waiting"),
                0 => (Ink::LABEL, "", "no lock".into(), "waited"),
                _ => (Ink::LABEL, "locked ", duration::brief(locked_ns), "waited"),
            };
            let count = run.delayed().filter(|it| it.account == account || self.is_local()).count() as u32;
            let what =
                if self.has_client() { several(count, "request", "requests") } else { count.to_string() };
            if self.width < 340.0 {
                self.board.add(Ink { is_bold: false, ..ink }.centred((x - 3.0, bottom + 22.0), &locked));
            } else {
                self.board.add(ink.centred((x, bottom + 22.0), &format!("{start}{locked}")));
            }
            if count > 0 {
                self.board.add(TEXT.centred((x, bottom + 39.0), &format!("{what} {verb}")));
            }
        }
        bottom + 48.0
    }
}

fn lock_bar(board: &mut Board, [x, y, width, height]: Area) {
    let frame = Element::rect((x, y), (width, height.max(0.5))).with("fill", Paint::Paper);
    board.add(frame.with("stroke", Paint::Bad).with("stroke-width", "1.5"));
    board.add(hatch((x, y), (width, height)));
}

/// Draws a legend for the marks that appear in these payments. Returns the bottom edge.
pub(super) fn legend(board: &mut Board, payments: &[Payment], (mut y, width): (f64, f64)) -> f64 {
    let any = |test: fn(&Payment) -> bool| payments.iter().any(test);
    let items = [
        (any(|it| !it.run.locks.is_empty()), Paint::Bad, "the account is locked"),
        (any(|it| it.run.delayed().next().is_some()), Paint::Soft, "a request waits"),
        (any(|it| it.gap_ns() > 0), Paint::Warn, "the money is in neither account"),
        (any(|it| it.run.saved.len() + it.run.account_saves.len() > 0), Paint::Lead, "saved on disk"),
    ];
    let mut x = 0.0;
    for (_, paint, text) in items.into_iter().filter(|item| item.0) {
        if x + 22.0 + Ink::SOFT.width(text) > width {
            (x, y) = (0.0, y + 22.0);
        }
        match paint {
            Paint::Bad => lock_bar(board, [x + 1.0, y + 2.0, 15.0, 15.0]),
            Paint::Lead => board.fill([x + 6.0, y + 6.0, 7.0, 7.0], paint),
            _ => board.fill([x + 7.0, y + 1.0, 5.0, 17.0], paint),
        }
        board.add(Ink::SOFT.text((x + 22.0, y + 14.0), text));
        x += Ink::SOFT.width(text) + 40.0;
    }
    y + 20.0
}
