use super::{Fields, Figure, Scene, toolkit::Toolkit};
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
    /// Why the last input was rejected.
    refusal: Option<String>,
}

impl LiveFigure {
    pub const fn new(toolkit: &'static Toolkit) -> Self {
        LiveFigure { toolkit, shown: None }
    }
}

impl Tool for LiveFigure {
    fn go_to(&mut self, fields: &str) {
        let figure = Fields::read(fields).and_then(|fields| Figure::with(self.toolkit, &fields)).ok();
        self.shown = figure.map(|figure| Shown { scene: figure.start.clone(), figure, refusal: None });
    }

    fn address(&self) -> String {
        self.shown.as_ref().map(|shown| shown.figure.fields.text()).unwrap_or_default()
    }

    fn use_control(&mut self, name: &str, value: &str) -> Option<Command> {
        let shown = self.shown.as_mut()?;
        match shown.figure.after(&shown.scene, name, value) {
            Ok(scene) => (shown.scene, shown.refusal) = (scene, None),
            Err(refusal) => shown.refusal = Some(refusal),
        }
        None
    }

    fn elements(&self) -> Vec<Element> {
        let Some(Shown { figure, scene, refusal }) = &self.shown else { return Vec::new() };
        figure.elements(scene, refusal.as_deref())
    }
}
