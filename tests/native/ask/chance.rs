//! Random stories look for gaps in the library: a symptom that needs fewer failures than the search says.

use super::{Asked, setups};
use quorate_ask::{Budget, Cast, Study, Symptom, budget_of};
use quorate_model::{
    consistency::{Finding, Guarantee},
    results::Runner,
    scenario::{Edit, RequestOptions, Scenario, ScriptLine, Text, Verb, key},
    sim::Peer,
    util::{ClientId, NodeId, Random, Unit},
};
use quorate_test_kit::bulk;

const MS: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MS;
const STORIES: u64 = 200;
const WRITES: u32 = 7;
const RULES: [(Symptom, Guarantee); 4] = [
    (Symptom::LostWrite, Guarantee::AcknowledgedKept),
    (Symptom::OldRead, Guarantee::FreshReads),
    (Symptom::OwnWrite, Guarantee::ReadYourWrites),
    (Symptom::AppliedTwice, Guarantee::AppliedOnce),
];

struct Dice<'a> {
    cast: &'a Cast,
    random: Random,
    lines: Vec<ScriptLine>,
    /// The moments around which requests gather.
    marks: Vec<u64>,
}

impl Dice<'_> {
    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.random.below(items.len() as u32) as usize]
    }

    fn has_luck(&mut self, percent: u32) -> bool {
        self.random.below(100) < percent
    }

    /// Between `least` and `most` percent of a time.
    fn part(&mut self, whole_ns: u64, least: u32, most: u32) -> u64 {
        whole_ns / 100 * u64::from(least + self.random.below(most - least))
    }

    fn span(&mut self) -> u64 {
        let Cast { trip_ns, settle_ns, calm, .. } = *self.cast;
        let scale =
            self.pick(&[trip_ns, 3 * trip_ns, 200 * MS, calm.failover_ns.unwrap_or(2 * SECOND), settle_ns]);
        self.part(scale, 30, 150)
    }

    fn add(&mut self, at_ns: u64, verb: Verb) {
        self.lines.push(ScriptLine { at_ns, verb });
    }

    fn request(&mut self, at_ns: u64, value: Option<u32>, client: u16, node: Option<NodeId>) {
        let text = |word: &str| Text::new(word).expect("a valid text");
        let options =
            RequestOptions { level: None, client: Some(ClientId(client.into())), coordinator: node };
        let write = |value: u32| Verb::Put(text("x"), text(&value.to_string()), options);
        self.add(at_ns, value.map_or_else(|| Verb::Get(text("x"), options), write));
    }

    fn failure(&mut self, from_ns: u64) {
        let (cast, to_ns) = (self.cast, from_ns + self.span());
        let any = self.pick(&cast.nodes);
        let node = self.pick(&[cast.copies[0], any]);
        let kind = if cast.nodes.len() > 1 { "kill kill crash pause cut cut" } else { "kill crash" };
        match self.pick(&kind.split(' ').collect::<Vec<_>>()) {
            "pause" => self.add(from_ns, Verb::Pause(node, Some(to_ns - from_ns))),
            "cut" => {
                let everybody = cast.nodes.iter().map(|node| Peer::Node(*node));
                let (group, mut rest): (Vec<Peer>, Vec<Peer>) =
                    everybody.partition(|peer| *peer == Peer::Node(node) || self.has_luck(20));
                rest.extend(cast.has_monitor.then_some(Peer::Monitor));
                rest.retain(|_| self.has_luck(85));
                if !rest.is_empty() {
                    self.add(from_ns, Verb::Cut(group, rest, true));
                    self.add(to_ns, Verb::Heal(None));
                }
            }
            stop => {
                let stop = if stop == "kill" { Verb::Kill } else { Verb::Crash };
                self.add(from_ns, stop(Unit::Node(node)));
                self.add(to_ns, Verb::Up(Unit::Node(node)));
            }
        }
        self.marks.extend([from_ns, from_ns + cast.calm.failover_ns.unwrap_or(0), to_ns]);
    }

    fn write_and_read(&mut self, value: u32) {
        let Cast { trip_ns, start_ns, ref nodes, .. } = *self.cast;
        let mark_ns = self.pick(&self.marks.clone());
        let at_ns = if self.has_luck(40) {
            mark_ns - self.part(trip_ns, 0, 150)
        } else {
            let scale = self.pick(&[trip_ns, 100 * MS, 3 * SECOND]);
            mark_ns + self.part(scale, 0, 150)
        };
        let (at_ns, writer) = (at_ns.max(start_ns + SECOND / 2), self.pick(&[1, 2]));
        let (reader, doors) = (self.pick(&[writer, 2]), [self.pick(nodes), self.pick(nodes)]);
        let read_ns = at_ns + self.part(trip_ns, 100, 300);
        self.request(at_ns, Some(value), writer, Some(doors[0]));
        self.request(read_ns, None, reader, Some(doors[1]));
    }

    fn lag(&mut self) {
        let Cast { start_ns, lag_ns, ref copies, .. } = *self.cast;
        let followers: Vec<Peer> = copies[1..].iter().map(|node| Peer::Node(*node)).collect();
        let slowed = followers[self.random.below(followers.len() as u32) as usize..].to_vec();
        self.add(start_ns + SECOND / 4, Verb::SlowLink(vec![Peer::Node(copies[0])], slowed, lag_ns));
    }
}

fn random_story(study: &Study, seed: u64) -> Scenario {
    let cast = &study.cast;
    let mut from_ns = cast.start_ns + SECOND;
    let mut dice =
        Dice { cast, random: Random::new(seed, "stories"), lines: Vec::new(), marks: vec![from_ns] };
    dice.request(cast.start_ns, Some(1), 1, None);
    for _ in 0..dice.pick(&[0, 1, 1, 1, 2, 2, 2]) {
        dice.failure(from_ns);
        from_ns += dice.span();
    }
    for value in 2..2 + WRITES {
        dice.write_and_read(value);
    }
    if cast.copies.len() > 1 && dice.has_luck(40) {
        dice.lag();
    }
    let last_ns = dice.lines.iter().map(|line| line.at_ns).chain(dice.marks.clone()).max().unwrap_or(0)
        + cast.settle_ns;
    for node in &cast.nodes {
        dice.request(last_ns, None, 2, Some(*node));
    }
    dice.lines.sort_by_key(|line| line.at_ns);
    let until = Edit::written(key::UNTIL, format!("{}s", last_ns / SECOND + 3));
    study.setup().with_script(dice.lines).with_edit(&until).expect("a valid length")
}

/// The fewest failures with which a random story shows each symptom, and that story.
fn cheapest(study: &Study) -> [Option<(Budget, Scenario)>; RULES.len()] {
    let mut cheapest: [Option<(Budget, Scenario)>; RULES.len()] = Default::default();
    for seed in 0..bulk::share(STORIES, 8) {
        let story = random_story(study, seed);
        let played = Runner::new(&story, 0).and_then(|runner| runner.run()).expect("a run");
        for ((_, rule), best) in RULES.iter().zip(&mut cheapest) {
            let mut verdicts = played.judged.verdicts.iter().filter(|verdict| verdict.rule == *rule);
            let is_cheaper = best.as_ref().is_none_or(|(budget, _)| budget_of(&story) < *budget);
            if is_cheaper && verdicts.any(|verdict| matches!(verdict.finding, Finding::Violated(_))) {
                *best = Some((budget_of(&story), story.clone()));
            }
        }
    }
    cheapest
}

#[test]
fn random_stories_beat_the_search_in_under_one_answer_of_a_hundred() {
    let (mut answers, mut finds, mut gaps) = (0, 0, Vec::new());
    for setup in setups() {
        let asked = Asked::new(&setup);
        for ((symptom, _), find) in RULES.into_iter().zip(cheapest(&asked.study)) {
            answers += 1;
            let Some((budget, story)) = find else { continue };
            finds += 1;
            if asked.answer(symptom).can_happen(budget) == Some(false) {
                gaps.push(format!("{symptom:?} with {budget:?} in {setup:?}: {}", story.address()));
            }
        }
    }
    println!("Random stories show {finds} of {answers} symptoms, and beat the search in {}.", gaps.len());
    assert!(finds * 6 > answers, "chance finds too little to be a test: {finds} of {answers}");
    assert!(gaps.len() * 100 < answers, "{}", gaps.join("\n"));
}
