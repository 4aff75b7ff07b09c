//! Draws the racks and the keys of clusters that nobody chose, and checks each picture against what `survive` is made of.

mod draw;

pub use draw::{address, address_with_keys};

use super::require;
use quorate_figures::{
    copy_rows::Spot,
    keys,
    picture::{Element, Node, Room, legible::illegible},
    racks::{Picks, Rows, text},
};
use quorate_model::{
    results::{Health, Racks, Run},
    scenario::parse,
    util::Unit,
};

/// The playground's stage on a desktop, and on a phone of 390 × 844.
pub const ROOMS: [(f64, f64); 2] = [(890.0, 625.0), (374.0, 470.0)];

fn of_class<'a>(element: &'a Element, class: &str) -> Vec<&'a Element> {
    element.descendants().into_iter().filter(|it| it.attribute("class") == Some(class)).collect()
}

/// All text in an element, without the spaces that a line break would take away.
fn words(element: &Element) -> String {
    let texts = element.descendants().into_iter().flat_map(Element::nodes);
    texts
        .filter_map(|node| if let Node::Text(text) = node { Some(text.replace(' ', "")) } else { None })
        .collect()
}

fn second_number(text: &str) -> f64 {
    text.split([' ', 'L', ')']).nth(1).and_then(|it| it.parse().ok()).unwrap_or(f64::NAN)
}

/// Returns the number of rooms in which a picture had to scroll.
pub fn try_seed(seed: u64) -> Result<u32, String> {
    let (mut tall, addresses) = (0, [address(seed), address_with_keys(seed)]);
    let [run, with_keys] = addresses.each_ref().map(|address| Run::new(parse(address).scenario));
    let keys = keys::Picture::of(&with_keys);
    for (width, height) in ROOMS {
        let room = Room { width, height: Some(height) };
        let rows = Rows::new(&run, room, &Picks::default(), true, None).ok_or("no racks")?;
        judge(&run, &rows).map_err(|fault| format!("{fault} at {width} px: {}", addresses[0]))?;
        tall += u32::from(rows.drawing.size.1 > height + 1.0);
        let faults = keys
            .iter()
            .flat_map(|keys| illegible(&keys.live(&with_keys, room, None, true)))
            .collect::<Vec<_>>();
        require(faults.is_empty(), || format!("{faults:?} at {width} px: {}", addresses[1]))?;
    }
    Ok(tall)
}

pub fn judge(run: &Run, rows: &Rows) -> Result<(), String> {
    let picture =
        Element::svg(rows.drawing.size, String::new(), String::new()).child(rows.drawing.layer.clone());
    let faults = illegible(&picture);
    require(faults.is_empty(), || format!("{faults:?}"))?;
    let clusters = [run.racks(), run.racks_other()].into_iter().flatten();
    for ((racks, drawn), panel) in clusters.zip(of_class(&picture, "cluster")).zip(&rows.drawing.panels) {
        let small = panel.spots.iter().find(|(_, [.., width, height])| width.min(*height) < 23.9);
        require(small.is_none(), || format!("too small to press: {small:?}"))?;
        let row = |(spot, [_, y, _, height]): &(Spot, [f64; 4])| match spot {
            Spot::Row(partitions) => Some((partitions.clone(), y + height / 2.0)),
            _ => None,
        };
        judge_rows(racks, drawn, &panel.spots.iter().filter_map(row).collect::<Vec<_>>())?;
    }
    judge_names(run, &words(&picture))
}

/// `rows` has the partitions of each row, and its middle.
fn judge_rows(racks: &Racks, drawn: &Element, rows: &[(Vec<u32>, f64)]) -> Result<(), String> {
    let mut all: Vec<u32> = rows.iter().flat_map(|(partitions, _)| partitions.clone()).collect();
    all.sort_unstable();
    require(all.iter().copied().eq(0..racks.len() as u32), || {
        "the rows don't add up to all partitions".into()
    })?;
    let top = |band: &Element| {
        band.descendants().into_iter().find_map(|it| it.attribute("d")).map_or(f64::NAN, second_number)
    };
    let (bands, lines, mut working) = (of_class(drawn, "band"), of_class(drawn, "copies"), 0);
    for (partitions, y) in rows {
        let band = bands.iter().rfind(|band| top(band) < *y).ok_or("a row has no band")?;
        let is_at = |line: &&&Element| {
            (second_number(line.attribute("transform").unwrap_or_default()) - y).abs() < 0.1
        };
        let (line, said) = (lines.iter().find(is_at).ok_or("a row is not drawn")?, words(band));
        let works = said.starts_with("Works");
        working += if works { partitions.len() as u32 } else { 0 };
        let marked = |kinds: &[&str]| -> u32 {
            let marks =
                line.descendants().into_iter().filter_map(|it| it.attribute("data-copies")?.split_once(' '));
            marks
                .filter(|(_, kind)| kinds.contains(kind))
                .filter_map(|(count, _)| count.parse::<u32>().ok())
                .sum()
        };
        for at in partitions.iter().map(|at| *at as usize) {
            let (health, (running, placed)) = (racks.health(at), racks.copies(at));
            let agrees = works == (health < Health::Unavailable)
                && said.starts_with("Offline") == (health == Health::Offline);
            require(agrees, || format!("partition {at} is {health:?}, but its band says {said}"))?;
            let has_marks = line.attribute("data-rest") == Some("true")
                || (marked(&["running", "idle"]), marked(&["down"])) == (running, placed - running);
            require(has_marks, || {
                format!("partition {at} has {running} of {placed} copies running, but other marks")
            })?;
            // A band about one data centre counts only its copies, and a joined band gives a range or no numbers.
            let is_other_count = ["runningin", &format!("to{running}of"), "to", "few", "nough"]
                .iter()
                .any(|it| said.replace("tospare", "").replace("top", "").contains(it));
            require(said.contains(&format!("{running}of{placed}")) || is_other_count, || {
                format!("{running} of {placed} are running, not {said}")
            })?;
        }
    }
    let at = racks.at(racks.level());
    let is_plain = !racks.is_split() && racks.level() != quorate_model::quorum::Level::Any;
    require(!is_plain || working == at.writable, || {
        format!("{working} work in the picture, but {} survive", at.writable)
    })
}

/// Each failed rack, and each node that the headline names, has its name in the picture.
fn judge_names(run: &Run, shown: &str) -> Result<(), String> {
    let racks = run.racks().filter(|racks| !racks.is_empty());
    let Some((racks, cluster)) = racks.map(|racks| (racks, racks.cluster())) else { return Ok(()) };
    let (headline, sites) = (text::headline(run), cluster.sites());
    let is_named = |name: &String| headline.split([' ', ',', '.']).any(|word| word == name);
    let nodes = cluster.nodes().iter().map(|node| cluster.name(node.id)).filter(is_named);
    // A data centre that is down takes all its racks along.
    let failed = sites.iter().filter(|site| sites.len() > 1 && !racks.has_power(Unit::Rack(site.rack)));
    let failed = failed.filter(|_| racks.survival().nodes_on() > 0).map(|site| {
        cluster.name_of(if racks.has_power(Unit::Dc(site.dc)) {
            Unit::Rack(site.rack)
        } else {
            Unit::Dc(site.dc)
        })
    });
    let missing: Vec<String> =
        nodes.chain(failed).filter(|name| !shown.contains(&name.replace(' ', ""))).collect();
    require(missing.is_empty(), || format!("{missing:?} can't be found"))
}
