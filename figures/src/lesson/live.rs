use super::{
    Fields, Figure, START_AGAIN, Scene, State,
    theatre::{Input, Theatre},
    toolkit::Toolkit,
};
use crate::{
    picture::Element,
    tool::{Command, Tool},
};

/// A figure that the reader is using. `www/lesson.js` passes it the `data-figure` of [`Figure::html`] as its address.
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
    fn go_to(&mut self, fields: &str) {
        let figure = Fields::read(fields).and_then(|fields| Figure::with(self.toolkit, &fields));
        self.shown = figure.ok().map(Shown::new);
    }

    fn address(&self) -> String {
        self.shown.as_ref().map_or_default(|shown| shown.figure.fields.text())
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
