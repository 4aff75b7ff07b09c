use super::start::announce_panics;
use crate::{browser, parts::part};
use quorate_figures::{
    lesson::{
        Fields, Figure, Scene,
        toolkit::{self, Scope, Toolkit},
    },
    picture::Node,
};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::Element;

part!(partitioning: OpenFigure = |root, is_changed| open(&toolkit::PARTITIONING, root, is_changed));
part!(replication: OpenFigure = |root, is_changed| open(&toolkit::REPLICATION, root, is_changed));
part!(lessons: OpenFigure = |root, is_changed| open(&toolkit::CONFLICTS, root, is_changed));
part!(capacity: OpenFigure = |root, is_changed| open(&toolkit::LOAD, root, is_changed));
part!(agreement: OpenFigure = |root, is_changed| open(&toolkit::CONSENSUS, root, is_changed));
part!(changing: OpenFigure = |root, is_changed| open(&toolkit::CHANGES, root, is_changed));

/// A figure in a lesson. Its HTML is already in the page; `www/lesson.js` forwards the reader's actions.
#[wasm_bindgen]
pub struct LiveFigure(Box<dyn UseControl>);

#[wasm_bindgen]
impl LiveFigure {
    /// Makes a figure interactive. `root` holds the output of [`Figure::html`]. If that markup has since been modified
    /// (`is_changed`), it is reset first.
    pub async fn open(root: Element, is_changed: bool) -> Result<LiveFigure, String> {
        announce_panics();
        let open = match scope_of(&root) {
            Scope::Partitioning => partitioning().await,
            Scope::Replication => replication().await,
            Scope::Conflicts => lessons().await,
            Scope::Load => capacity().await,
            Scope::Consensus => agreement().await,
            Scope::Changes => changing().await,
        };
        let open = open.map_err(|_| "The code for figures of lessons is missing.")?;
        open(root, is_changed).map(LiveFigure)
    }

    /// Handles input from a control. `value` is the value of the control's element.
    pub fn use_control(&self, name: &str, value: &str) {
        self.0.use_control(name, value);
    }
}

/// Lets [`LiveFigure`] call the figure code, which is loaded on demand.
trait UseControl {
    fn use_control(&self, name: &str, value: &str);
}

type OpenFigure = fn(Element, bool) -> Result<Box<dyn UseControl>, String>;

/// Picks which code bundle to download for a figure. Nested scopes share one download, so for those this returns the widest scope
/// that any figure on the page needs.
fn scope_of(figure: &Element) -> Scope {
    let is_own = |scope: &Scope| figure.get_attribute("data-scope") == Some(format!("{scope:?}"));
    if let Some(scope) = [Scope::Load, Scope::Consensus, Scope::Changes].into_iter().find(is_own) {
        return scope;
    }
    let is_needed = |scope: &Scope| {
        matches!(browser::document().query_selector(&format!("[data-scope={scope:?}]")), Ok(Some(_)))
    };
    [Scope::Conflicts, Scope::Replication].into_iter().find(is_needed).unwrap_or(Scope::Partitioning)
}

fn open(toolkit: &'static Toolkit, root: Element, is_changed: bool) -> Result<Box<dyn UseControl>, String> {
    let text = root.get_attribute("data-figure").unwrap_or_default();
    let figure = Figure::with(toolkit, &Fields::read(&text)?)?;
    let nodes = nodes(&figure, &figure.start, None);
    if is_changed {
        root.set_text_content(None);
        browser::patch(&root, [], &nodes);
    }
    let shown = RefCell::new(Shown { scene: figure.start.clone(), nodes });
    Ok(Box::new(Opened { root, figure, shown }))
}

struct Opened {
    root: Element,
    figure: Figure,
    shown: RefCell<Shown>,
}

struct Shown {
    scene: Scene,
    /// The elements currently on the page.
    nodes: Vec<Node>,
}

impl UseControl for Opened {
    fn use_control(&self, name: &str, value: &str) {
        let mut shown = self.shown.borrow_mut();
        let refusal = match self.figure.after(&shown.scene, name, value) {
            Ok(scene) => {
                shown.scene = scene;
                None
            }
            Err(refusal) => Some(refusal),
        };
        let nodes = nodes(&self.figure, &shown.scene, refusal.as_deref());
        browser::patch(&self.root, &shown.nodes, &nodes);
        shown.nodes = nodes;
    }
}

fn nodes(figure: &Figure, scene: &Scene, refusal: Option<&str>) -> Vec<Node> {
    figure.elements(scene, refusal).into_iter().map(Node::Element).collect()
}
