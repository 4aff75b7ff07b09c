//! Keeps the write that the story is about in view after it is gone, with the timestamps that decided against it.

use super::{
    Canvas,
    shapes::{Look, pill, pill_width},
};
use crate::Cue;
use quorate_kit::{grip::Point, picture::Element};
use quorate_model::trace::OpAt;
use quorate_story_figure::{Point as FactPoint, timestamps};

const GAP: f64 = 3.0;

impl Canvas<'_> {
    /// The write of the fact, if no node shows it any more and this one has dropped it.
    pub(super) fn loser_at(&self, member: usize) -> Option<OpAt> {
        let (stage, fact) = (self.stage, &self.stage.story.fact);
        let (write, winner) = fact
            .point
            .loser()
            .filter(|_| self.at_ns >= fact.at_ns && self.cue().is_some_and(Cue::is_fact))?;
        let singles = || (0..stage.cast.servers()).filter(|member| stage.cast.members[*member].pile == 0);
        let shows = |member: usize, write: OpAt| {
            let server = stage.server(member, self.at_ns);
            server.values.contains(&write) || server.pending == Some(write)
        };
        let named =
            if let FactPoint::Lost { node, .. } = fact.point { stage.cast.single(node) } else { None };
        let place =
            named.or_else(|| singles().find(|member| winner.is_some_and(|winner| shows(*member, winner))));
        let is_gone = Some(stage.trace().operation(write).key) == stage.key
            && singles().all(|member| !shows(member, write));
        (is_gone && place == Some(member)).then_some(write)
    }

    /// The timestamps of the winner and the loser as two chips around a point, and their width.
    pub(super) fn timestamps(&self, member: usize, (x, y): Point) -> Option<(Element, f64)> {
        let (loser, winner) = (self.loser_at(member)?, self.stage.story.fact.point.loser()?.1?);
        let times = timestamps(&self.stage.story, winner, loser)?;
        let width_of = |times: &[String; 2]| pill_width(&times[0]) + GAP + pill_width(&times[1]);
        // In a narrow place, a unit that both have goes.
        let [(won, won_unit), (lost, lost_unit)] =
            [&times[0], &times[1]].map(|time| time.split_once(char::is_whitespace).unwrap_or((time, "")));
        let bare = (won_unit == lost_unit).then(|| [won.to_owned(), lost.to_owned()]);
        let room = self.layout.spots[member].room;
        let times =
            [Some(times.clone()), bare].into_iter().flatten().find(|times| width_of(times) <= room)?;
        let ([won, lost], width) = (&times, width_of(&times));
        let chips = Element::group()
            .child(pill((x - (width - pill_width(won)) / 2.0, y), won, Look::of_value(self.colour(winner))))
            .child(pill((x + (width - pill_width(lost)) / 2.0, y), lost, Look::struck(self.colour(loser))));
        Some((chips, width))
    }
}
