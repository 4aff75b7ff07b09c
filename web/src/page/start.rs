use super::{
    playground::{self, PlaygroundProps},
    widget::{Widget, WidgetProps},
};
use crate::{
    browser,
    parts::part,
    views::{Command, Commands, Controls, SpawnWorker},
    vocabulary,
};
use js_sys::{Array, Function, Promise};
use quorate_figures::Shared;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::future_to_promise;
use web_sys::Element;
use yew::AppHandle;

/// Dispatches an event on panic. The wasm instance is then unusable, so `www/boot.js` or `www/embed.js` starts a new one.
fn announce_panics() {
    yew::set_custom_panic_hook(Box::new(|info| {
        browser::announce(&browser::document(), "quorate-panic", &info.to_string().into());
    }));
}

const MISSING: &str = "A part of the program is missing.";

part!(first load_playground in playground: fn(Element, PlaygroundProps) = playground::start);

/// Starts the playground in `root`. Called by `www/boot.js`. `spawn_worker` takes an address, and either returns a worker for its
/// stale-read trials or throws.
#[wasm_bindgen]
pub async fn start(root: Element, address: String, spawn_worker: Option<Function>) -> Result<(), String> {
    announce_panics();
    let start = load_playground().await.map_err(|_| MISSING)?;
    vocabulary::load_for(&address).await.map_err(|_| MISSING)?;
    let spawn_worker: Option<SpawnWorker> = spawn_worker.map(Shared::new);
    start(root, PlaygroundProps { address, spawn_worker });
    Ok(())
}

/// A mounted widget, controlled by `www/embed.js`.
#[wasm_bindgen]
pub struct Mounted {
    app: RefCell<Option<AppHandle<Widget>>>,
    props: RefCell<WidgetProps>,
}

/// Mounts a widget in `root`. That element must be inside the shadow root of `host`, with `figure.css` already applied.
#[wasm_bindgen]
pub fn mount(root: Element, host: Element, address: String, site: String) -> Mounted {
    announce_panics();
    // Parse the number in JavaScript, because Rust's float parsing tables take 10 KB.
    let at_ms = host.get_attribute("at").map(|at| js_sys::parse_float(&at)).filter(|ms| ms.is_finite());
    let mut commands = Commands::new();
    if let Some(at_ms) = at_ms {
        commands.push(seek(at_ms));
    }
    let shown = Shared::new(RefCell::new(None));
    let (title, controls) = attributes(&host);
    let props = WidgetProps { address, load_count: 0, host, site, title, controls, commands, shown };
    let app = yew::Renderer::<Widget>::with_root_and_props(root, props.clone()).render();
    Mounted { app: RefCell::new(Some(app)), props: RefCell::new(props) }
}

#[wasm_bindgen]
impl Mounted {
    /// Loads an address. Loading the same address again discards the user's changes.
    pub fn show(&self, address: String) {
        self.update(|props| {
            props.address = address;
            props.load_count += 1;
            props.commands.cancel();
            props.shown.take();
        });
    }

    /// The address of what the widget shows, with the instant. `None` while a scenario or a command is still waiting.
    pub fn address(&self) -> Option<String> {
        self.props.borrow().shown.borrow().as_ref().map(|state| state.scenario().params())
    }

    /// Applies the current attributes of the host element, except `scenario`.
    pub fn read_attributes(&self) {
        self.update(|props| (props.title, props.controls) = attributes(&props.host));
    }

    /// Resolves to one `quorate-error` event payload for each invalid parameter in the address.
    pub fn errors(&self) -> Promise {
        let address = self.props.borrow().address.clone();
        future_to_promise(async move {
            // Without the full vocabulary, valid settings would look unknown. The widget itself reports that it is missing.
            let parsed = vocabulary::load_for(&address).await.map(|()| vocabulary::loaded().parse(&address));
            let problems = parsed.map(|parsed| parsed.problems).unwrap_or_default();
            Ok(browser::address_errors(problems).collect::<Array>().into())
        })
    }

    pub fn play(&self) {
        self.command(Command::Play);
    }

    pub fn pause(&self) {
        self.command(Command::Pause);
    }

    /// Moves the player forward by this many steps, or back if the number is negative.
    pub fn step(&self, steps: i32) {
        self.command(Command::Step(steps));
    }

    /// Moves to an instant, in milliseconds of simulated time.
    pub fn seek(&self, ms: f64) {
        self.command(seek(ms));
    }

    fn command(&self, command: Command) {
        self.update(|props| {
            props.commands.push(command);
            props.shown.take();
        });
    }

    fn update(&self, change: impl FnOnce(&mut WidgetProps)) {
        let mut props = self.props.borrow_mut();
        change(&mut props);
        if let Some(app) = self.app.borrow_mut().as_mut() {
            app.update(props.clone());
        }
    }

    pub fn unmount(&self) {
        if let Some(app) = self.app.borrow_mut().take() {
            app.destroy();
        }
    }
}

/// Reads the widget's title and choice of controls from the host element's attributes.
fn attributes(host: &Element) -> (String, Controls) {
    let controls = Controls::of(host.get_attribute("controls").as_deref());
    (host.get_attribute("label").unwrap_or_default(), controls)
}

fn seek(ms: f64) -> Command {
    Command::Seek((ms.max(0.0) * 1e6) as u64)
}
