//! The link that the dialog offers.

use quorate_model::{
    scenario::{Scenario, Text},
    util::limit,
};

/// `www/early.js` shows no more than this.
const HEADLINE_CHARS: usize = 160;

/// A link to the example's own page, so that chats show its title and picture. The fragment is the whole address, so that programs
/// can read the link without knowing that page.
pub(super) fn link_to(site: &str, scenario: &Scenario) -> String {
    let example = scenario.preset();
    let page = if example.is_blank() { "play".into() } else { format!("examples/{}", example.id) };
    format!("{site}{page}/#{}", scenario.address())
}

/// Adds the words that the page shows while its program loads. An unchanged example needs none, because its page is already drawn.
pub(super) fn with_headline(link: &str, scenario: &Scenario, headline: Option<&str>) -> String {
    let example = scenario.preset();
    let is_drawn = || !example.is_blank() && scenario.address() == example.scenario().address();
    // Half a headline could say the opposite.
    let headline = headline.filter(|it| it.chars().count() <= HEADLINE_CHARS && !is_drawn());
    let longer = headline.map(|it| format!("{link}&sent={}", Text::escape(it)));
    longer.filter(|it| it.len() <= limit::ADDRESS_CHARS).unwrap_or_else(|| link.into())
}
