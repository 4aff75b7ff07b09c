//! The layout of the rack view, and the level of detail that fits.

use quorate_model::{results::Racks, topology::Site, util::NodeId};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum View {
    #[default]
    All,
    Rack(Site),
    Node(NodeId),
}

/// A rectangle in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Rect {
    /// The top left corner.
    pub(super) at: (f64, f64),
    /// Width and height.
    pub(super) size: (f64, f64),
}

impl Rect {
    pub(super) fn right(&self) -> f64 {
        self.at.0 + self.size.0
    }

    pub(super) fn bottom(&self) -> f64 {
        self.at.1 + self.size.1
    }

    pub(super) fn contains(&self, (x, y): (f64, f64)) -> bool {
        (self.at.0..self.right()).contains(&x) && (self.at.1..self.bottom()).contains(&y)
    }

    /// The rectangle with each edge moved outwards by `by` pixels.
    pub(super) fn grown(&self, by: f64) -> Rect {
        Rect { at: (self.at.0 - by, self.at.1 - by), size: (self.size.0 + 2.0 * by, self.size.1 + 2.0 * by) }
    }
}

/// The level of detail at which copies are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Detail {
    /// A chip for each copy.
    Chips,
    /// Each node shows how many of its copies are in each health state.
    Counts,
    /// Each rack shows how many of its copies are in each health state.
    Rack,
}

/// The layout, in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct RacksLayout {
    pub size: (f64, f64),
    /// Data centres and the position of their headings.
    pub(super) dcs: Vec<(Site, Rect)>,
    /// Racks, including their headings.
    pub(super) racks: Vec<(Site, Rect)>,
    /// Nodes by their index in the cluster.
    pub(super) nodes: Vec<(u32, Rect)>,
    /// Each entry is (node index, partition index, position).
    pub(super) chips: Vec<(u32, usize, Rect)>,
    /// The number of copies whose chips didn't fit.
    pub(super) chipless_copies: u32,
    /// The position of the last legend entry, which explains the selection outline.
    pub(super) outline_entry: (f64, f64),
    pub(super) detail: Detail,
    pub(super) view: View,
    /// Extra height for each rack, so that a small cluster fills its room and has space to drop a node into.
    spare: f64,
}

/// If any node has more copies than this, all nodes show counts instead of chips.
const MAX_CHIPS: usize = 12;
/// If the cluster has more copies than this, all nodes show counts instead of chips.
const MAX_CHIPS_IN_CLUSTER: usize = 240;
/// If the cluster has more nodes than this, counts are shown per rack instead of per node.
const MAX_NODES: usize = 60;
/// The maximum number of chips on a node that is shown alone.
const MAX_CHIPS_ALONE: usize = 400;
const GAP: f64 = 14.0;
const PAD: f64 = 6.0;
/// The minimum width of a rack that shares its row with other racks.
const RACK: f64 = 190.0;
/// The same in a narrow picture, where racks below each other wouldn't fit the screen.
const NARROW_RACK: f64 = 126.0;
pub(super) const DC_HEAD: f64 = 32.0;
pub(super) const RACK_HEAD: f64 = 31.0;
pub(super) const NODE_HEAD: f64 = 27.0;
const CHIP_HEIGHT: f64 = 26.0;
const CHIP_GAP: f64 = 5.0;
/// The height of the row of counts.
const COUNTS: f64 = 30.0;

impl RacksLayout {
    pub(super) fn new(racks: &Racks, view: View, width: f64, spare: f64) -> Self {
        let sites = shown_sites(racks, view);
        let mut layout = RacksLayout {
            size: (width, 0.0),
            dcs: Vec::new(),
            racks: Vec::new(),
            nodes: Vec::new(),
            chips: Vec::new(),
            chipless_copies: 0,
            outline_entry: (0.0, 0.0),
            detail: detail(racks, view),
            view,
            spare,
        };
        let mut y = 0.0;
        let mut rest = sites.as_slice();
        while let Some(first) = rest.first() {
            let count = rest.iter().take_while(|site| site.dc == first.dc).count();
            let (here, further) = rest.split_at(count);
            rest = further;
            layout.dcs.push((*first, Rect { at: (0.0, y), size: (width, DC_HEAD) }));
            y = layout.lay_dc(racks, here, y + DC_HEAD) + if rest.is_empty() { 0.0 } else { 18.0 };
        }
        layout.size.1 = y;
        layout
    }

    /// Lays out the racks of a data centre in rows. Returns the bottom of the last row.
    fn lay_dc(&mut self, racks: &Racks, sites: &[Site], mut y: f64) -> f64 {
        let width = self.size.0;
        // The counts of a whole rack are too long for a narrow one.
        let least = if width < 3.2 * RACK && self.detail != Detail::Rack { NARROW_RACK } else { RACK };
        let fits = ((width + GAP) / (least + GAP)) as usize;
        // At most three racks per row, so that they are easy to compare. Racks that show only counts can be narrower.
        let most = if self.detail == Detail::Rack { 5 } else { 3 };
        let columns = fits.clamp(1, most).min(sites.len().max(1));
        let rack_width = (width - GAP * (columns as f64 - 1.0)) / columns as f64;
        let count = |site: &Site| nodes_at(racks, *site, self.view).count();
        let (per_row, node_width) = node_columns(rack_width, sites.iter().map(count).max().unwrap_or(0));
        let node_height = self.node_height(racks, sites, node_width);
        for row in sites.chunks(columns) {
            let nodes = |site: &Site| nodes_at(racks, *site, self.view).count().div_ceil(per_row);
            let max_nodes = row.iter().map(nodes).max().unwrap_or(0) as f64;
            let height = match self.detail {
                Detail::Rack => RACK_HEAD + COUNTS + PAD,
                _ => RACK_HEAD + max_nodes * (node_height + PAD) + 2.0 + self.spare,
            };
            for (column, site) in row.iter().enumerate() {
                let x = column as f64 * (rack_width + GAP);
                let place = Rect { at: (x, y), size: (rack_width, height) };
                self.racks.push((*site, place));
                if self.detail != Detail::Rack {
                    self.lay_nodes(racks, *site, place, (per_row, node_width, node_height));
                }
            }
            y += height + GAP;
        }
        y - GAP
    }

    fn node_height(&self, racks: &Racks, sites: &[Site], node_width: f64) -> f64 {
        if self.detail == Detail::Counts {
            return NODE_HEAD + COUNTS;
        }
        let chips = sites.iter().flat_map(|site| nodes_at(racks, *site, self.view));
        let most = chips.map(|place| racks.partitions_on(place).count()).max().unwrap_or(0);
        let (columns, _) = chip_columns(racks, node_width);
        let rows = most.min(MAX_CHIPS_ALONE).div_ceil(columns).max(1) as f64;
        NODE_HEAD + rows * (CHIP_HEIGHT + CHIP_GAP) + 3.0
    }

    /// Lays out a rack's nodes in a grid with the given column count, node width and node height.
    fn lay_nodes(
        &mut self,
        racks: &Racks,
        site: Site,
        rack: Rect,
        (columns, width, height): (usize, f64, f64),
    ) {
        for (at, place) in nodes_at(racks, site, self.view).enumerate() {
            let (column, row) = ((at % columns) as f64, (at / columns) as f64);
            let x = rack.at.0 + PAD + column * (width + PAD);
            let y = rack.at.1 + RACK_HEAD + row * (height + PAD);
            let node = Rect { at: (x, y), size: (width, height) };
            self.nodes.push((place, node));
            if self.detail == Detail::Chips {
                self.lay_chips(racks, place, node);
            }
        }
    }

    fn lay_chips(&mut self, racks: &Racks, place: u32, node: Rect) {
        let (columns, chip_width) = chip_columns(racks, node.size.0);
        let all = racks.partitions_on(place).count();
        for (at, partition) in racks.partitions_on(place).take(MAX_CHIPS_ALONE).enumerate() {
            let (column, row) = ((at % columns) as f64, (at / columns) as f64);
            let x = node.at.0 + 5.0 + column * (chip_width + 3.5);
            let y = node.at.1 + NODE_HEAD + row * (CHIP_HEIGHT + CHIP_GAP);
            self.chips.push((place, partition, Rect { at: (x, y), size: (chip_width, CHIP_HEIGHT) }));
        }
        self.chipless_copies += all.saturating_sub(MAX_CHIPS_ALONE) as u32;
    }
}

/// The number of node columns in a rack, and their width. A rack that has a row to itself fits several columns.
fn node_columns(rack_width: f64, max_nodes: usize) -> (usize, f64) {
    let inner = rack_width - PAD;
    let columns = ((inner / RACK) as usize).clamp(1, 4).min(max_nodes.max(1));
    (columns, inner / columns as f64 - PAD)
}

/// The number of chip columns on a node, and their width. Chips are just wide enough for the longest partition number.
fn chip_columns(racks: &Racks, node_width: f64) -> (usize, f64) {
    let digits = racks.len().max(1).ilog10() as f64 + 1.0;
    // The minimum width that fits the role, the partition number and the health glyph.
    let least = 34.5 + 8.9 * digits.max(2.0);
    let space = node_width - 10.0 + 3.5;
    let columns = ((space / (least + 3.5)) as usize).max(1);
    // Chips grow to fill the row, but only a little.
    let width = (space / columns as f64 - 3.5).min(least + 14.0);
    (columns, width)
}

fn detail(racks: &Racks, view: View) -> Detail {
    let nodes = racks.layout().topology().len() as u32;
    let copies = || racks.table().iter().map(<[u32]>::len).sum::<usize>();
    // Dragging a copy makes a table. The chips must not vanish because one node has got a few more.
    let most = if racks.cluster().assigned().is_empty() { MAX_CHIPS } else { 2 * MAX_CHIPS };
    let has_many = |place: &u32| racks.partitions_on(*place).count() > most;
    match view {
        View::All if nodes as usize > MAX_NODES => Detail::Rack,
        View::All if (0..nodes).any(|place| has_many(&place)) || copies() > MAX_CHIPS_IN_CLUSTER => {
            Detail::Counts
        }
        View::Rack(site) if nodes_at(racks, site, view).any(|place| has_many(&place)) => Detail::Counts,
        _ => Detail::Chips,
    }
}

fn shown_sites(racks: &Racks, view: View) -> Vec<Site> {
    match view {
        View::All => racks.cluster().sites(),
        View::Rack(site) => vec![site],
        View::Node(id) => racks.cluster().site(id).into_iter().collect(),
    }
}

/// The nodes of a rack that the view shows, as indexes in the cluster.
pub(super) fn nodes_at(racks: &Racks, site: Site, view: View) -> impl Iterator<Item = u32> {
    let is_shown = move |id: NodeId| !matches!(view, View::Node(only) if only != id);
    (0..)
        .zip(racks.cluster().nodes())
        .filter(move |(_, node)| node.site == site && is_shown(node.id))
        .map(|(place, _)| place)
}
