use super::{
    Fields, Figure, START_AGAIN, Scene, State,
    theatre::{Input, Theatre},
    toolkit::Toolkit,
};
use crate::{
    picture::Element,
    tool::{Command, Tool},
};

/// In an address, this line follows the figure's own fields. After it come the fields that say where the reader has left it.
const CHANGES: &str = "---\n";

/// A figure that the reader is using. `www/lesson.js` passes it the `data-figure` of [`Figure::html`] as its address, or the
/// address that it had when the reader left the page.
pub struct LiveFigure {
    toolkit: &'static Toolkit,
    /// `None` until valid fields have arrived.
    shown: Option<Shown>,
}

struct Shown {
    figure: Figure,
    scene: Scene,
    theatre: Option<Box<dyn Theatre>>,
    /// True once the reader has added an event on the stage.
    is_pressed: bool,
    /// True if the last input was the clock's. Only the theatre is drawn then.
    is_ticking: bool,
    /// Why the last input was rejected.
    refusal: Option<String>,
}

impl LiveFigure {
    pub const fn new(toolkit: &'static Toolkit) -> Self {
        LiveFigure { toolkit, shown: None }
    }
}

impl Shown {
    fn new(figure: Figure) -> Self {
        let (scene, theatre) = (figure.start.clone(), figure.theatre(&figure.start));
        Shown { figure, scene, theatre, is_pressed: false, is_ticking: false, refusal: None }
    }

    /// The fields `scenario`, `pressed` and `row`, as far as they differ from the start.
    fn changes(&self) -> String {
        let scenario = self.scene.scenario();
        let is_edited = scenario != self.figure.start.scenario();
        let row = self.theatre.as_ref().and_then(|theatre| theatre.chosen_row());
        let lines = [
            is_edited.then(|| ["scenario: ", &scenario.params(), "\n"].concat()),
            self.is_pressed.then(|| "pressed: yes\n".into()),
            row.map(|row| format!("row: {row}\n")),
        ];
        lines.into_iter().flatten().collect()
    }

    /// Goes to where [`Shown::changes`] says. Stays at the start if this version of the site can't read that.
    fn resume(&mut self, changes: &Fields) {
        if let Some(address) = changes.get("scenario") {
            let parsed = self.scene.toolkit.vocabulary.parse(address);
            if !parsed.problems.is_empty() {
                return;
            }
            self.scene = self.scene.next(parsed.scenario);
            self.theatre = self.figure.theatre(&self.scene);
        }
        self.is_pressed = changes.get("pressed").is_some();
        let row = changes.get("row").and_then(|row| row.parse().ok());
        if let Some((theatre, row)) = self.theatre.as_mut().zip(row) {
            theatre.take(Input::Step(row), self.scene.scenario());
        }
    }

    /// The error is a message for the reader.
    fn take(&mut self, control: &str, value: &str) -> Result<(), String> {
        let input = Input::read(control, value);
        self.is_ticking = matches!(input, Some(Input::Tick { .. } | Input::Jump));
        if control == START_AGAIN {
            *self = Shown::new(self.figure.clone());
        } else if let Some((input, theatre)) = input.zip(self.theatre.as_mut()) {
            let Some(edits) = theatre.take(input, self.scene.scenario()) else { return Ok(()) };
            let next = self.scene.next(self.scene.scenario().with_edits(&edits)?);
            let resumed = theatre.resumed(&self.scene, &next, &self.figure.colours());
            *theatre = resumed.ok_or("This run is too long. Start again.")?;
            (self.scene, self.is_pressed) = (next, true);
        } else {
            self.scene = self.figure.after(&self.scene, control, value)?;
            self.theatre = self.figure.theatre(&self.scene);
        }
        Ok(())
    }
}

impl Tool for LiveFigure {
    fn go_to(&mut self, address: &str) {
        let (fields, changes) = address.split_once(CHANGES).unwrap_or((address, ""));
        let figure = Fields::read(fields).and_then(|fields| Figure::with(self.toolkit, &fields));
        self.shown = figure.ok().map(Shown::new);
        if let Some((shown, changes)) = self.shown.as_mut().zip(Fields::read(changes).ok()) {
            shown.resume(&changes);
        }
    }

    fn address(&self) -> String {
        let Some(shown) = &self.shown else { return String::new() };
        let (fields, changes) = (shown.figure.fields.text(), shown.changes());
        if changes.is_empty() { fields } else { fields + CHANGES + &changes }
    }

    fn use_control(&mut self, name: &str, value: &str) -> Option<Command> {
        let shown = self.shown.as_mut()?;
        shown.refusal = shown.take(name, value).err();
        None
    }

    fn elements(&self) -> Vec<Element> {
        let Some(shown) = &self.shown else { return Vec::new() };
        let (theatre, refusal) = (shown.theatre.as_deref(), shown.refusal.as_deref());
        match theatre {
            Some(theatre) if shown.is_ticking => theatre.elements(),
            _ => shown
                .figure
                .elements_in(&shown.scene, &State { theatre, is_pressed: shown.is_pressed, refusal }),
        }
    }
}
