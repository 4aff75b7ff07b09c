use quorate_model::util::NodeId;

/// A colour, named by its purpose. On the page it becomes a CSS custom property. In an exported picture, a [`Palette`] supplies
/// its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    None,
    /// The background of the page.
    Paper,
    /// The background of bars and controls.
    Well,
    /// Text, and the followed key with its path around the ring.
    Ink,
    /// Secondary text, and the hash mod N result in comparisons with the ring.
    Soft,
    /// Borders, and ranges on the ring whose node has no hue.
    Edge,
    /// Hairlines, and marks that are dimmed.
    Line,
    /// Anything that can be pressed, has focus or is selected.
    Accent,
    /// The colour for unavailable partitions, stale data and other problems.
    Bad,
    /// Leaders, and the outline and letter of followers.
    Lead,
    /// Text on [`Lead`](Paint::Lead).
    OnLead,
    /// Partitions that are still available, although some replicas are down.
    Warn,
    /// Partitions without a running replica.
    Lost,
    /// Text on [`Lost`](Paint::Lost).
    OnLost,
    /// The hue of a node, 1 to 6.
    Hue(u8),
    /// Text on a node's hue.
    OnHue(u8),
    /// The load of a node, from 0 (idle) to 6. At 4 and above, the node is overloaded.
    Heat(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Palette {
    Light,
    Dark,
    /// CSS custom properties, so that pictures inside a page follow the page's theme.
    Page,
}

const PLAIN: [(Paint, &str, &str, &str); 20] = [
    (Paint::Paper, "var(--paper)", "#ffffff", "#11141b"),
    (Paint::Well, "var(--well)", "#f5f6f8", "#1a1e27"),
    (Paint::Ink, "var(--ink)", "#14171f", "#eceef3"),
    (Paint::Soft, "var(--soft)", "#525966", "#a9b0bf"),
    (Paint::Edge, "var(--edge)", "#7b8290", "#7f8797"),
    (Paint::Line, "var(--line)", "#d8dbe2", "#333947"),
    (Paint::Accent, "var(--accent)", "#1d44c4", "#9db4ff"),
    (Paint::Bad, "var(--bad)", "#b3261e", "#ff8f80"),
    (Paint::Lead, "var(--lead)", "#1d3f8f", "#a9c2ff"),
    (Paint::OnLead, "var(--on-lead)", "#ffffff", "#11141b"),
    (Paint::Warn, "var(--warn)", "#7a4d00", "#f0c468"),
    (Paint::Lost, "var(--lost)", "#14171f", "#eceef3"),
    (Paint::OnLost, "var(--on-lost)", "#ffffff", "#11141b"),
    (Paint::Heat(0), "var(--heat-0)", "#f5f6f8", "#1a1e27"),
    (Paint::Heat(1), "var(--heat-1)", "#e3e6ec", "#2b313e"),
    (Paint::Heat(2), "var(--heat-2)", "#c9ced8", "#414959"),
    (Paint::Heat(3), "var(--heat-3)", "#adb3c0", "#5a6376"),
    (Paint::Heat(4), "var(--heat-4)", "#d96f62", "#b04434"),
    (Paint::Heat(5), "var(--heat-5)", "#b3261e", "#ee6350"),
    (Paint::Heat(6), "var(--heat-6)", "#5e0f0a", "#ff9d8f"),
];

/// For each hue: its CSS variable, light-theme value and dark-theme value, then the same three for text on that hue.
const HUES: [[&str; 6]; 6] = [
    ["var(--hue-1)", "#2b36ae", "#3d85f5", "var(--on-hue-1)", "#ffffff", "#11141b"],
    ["var(--hue-2)", "#a98c00", "#d6d03c", "var(--on-hue-2)", "#11141b", "#11141b"],
    ["var(--hue-3)", "#06482f", "#19a97a", "var(--on-hue-3)", "#ffffff", "#11141b"],
    ["var(--hue-4)", "#be3a7e", "#ff9ad0", "var(--on-hue-4)", "#ffffff", "#11141b"],
    ["var(--hue-5)", "#3a8fef", "#f4f0e6", "var(--on-hue-5)", "#11141b", "#11141b"],
    ["var(--hue-6)", "#240512", "#a05a9c", "var(--on-hue-6)", "#ffffff", "#ffffff"],
];

impl Paint {
    /// The hue of a node. It depends only on the node's id, so it stays the same when other nodes join or leave.
    pub const fn of_node(id: NodeId) -> Paint {
        Paint::Hue(hue_number(id))
    }

    /// The colour of text on a node's hue.
    pub const fn on_node(id: NodeId) -> Paint {
        Paint::OnHue(hue_number(id))
    }

    /// The colour as a reference to its CSS custom property.
    pub fn variable(self) -> &'static str {
        self.row().0
    }

    /// The colour as text, for an attribute.
    pub fn value(self, palette: Palette) -> &'static str {
        let (variable, light, dark) = self.row();
        match palette {
            Palette::Light => light,
            Palette::Dark => dark,
            Palette::Page => variable,
        }
    }

    pub fn all() -> impl Iterator<Item = Paint> {
        let hues = (1..=6).flat_map(|hue| [Paint::Hue(hue), Paint::OnHue(hue)]);
        PLAIN.iter().map(|(paint, ..)| *paint).chain(hues)
    }

    /// The colour's CSS variable, light-theme value and dark-theme value.
    fn row(self) -> (&'static str, &'static str, &'static str) {
        let hue = |hue: u8| &HUES[usize::from(hue.clamp(1, 6)) - 1];
        match self {
            Paint::Hue(number) => (hue(number)[0], hue(number)[1], hue(number)[2]),
            Paint::OnHue(number) => (hue(number)[3], hue(number)[4], hue(number)[5]),
            _ => PLAIN
                .iter()
                .find(|(paint, ..)| *paint == self)
                .map_or(("none", "none", "none"), |row| (row.1, row.2, row.3)),
        }
    }
}

const fn hue_number(id: NodeId) -> u8 {
    (id.0.saturating_sub(1) % 6) as u8 + 1
}

/// True if a node is drawn with a slit. There are only six hues, so the slit distinguishes nodes 7–12 from nodes 1–6.
pub const fn has_slit(id: NodeId) -> bool {
    id.0.saturating_sub(1) % 12 >= 6
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_style_sheet_has_the_same_colours() {
        let sheet = include_str!("../../../../www/figure.css");
        for paint in Paint::all() {
            let property = paint.variable().trim_start_matches("var(").trim_end_matches(')');
            let [light, dark] = [Palette::Light, Palette::Dark].map(|palette| paint.value(palette));
            let value = if light == dark { light.into() } else { format!("light-dark({light}, {dark})") };
            let rule = format!("{property}: {value};");
            assert!(sheet.contains(&rule), "{rule}");
        }
    }
}
