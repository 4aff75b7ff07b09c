//! Tests without a browser. Each module covers one topic: see `tests/README.md`.

mod addresses;
mod behaviour;
mod conflicts;
mod experiment;
mod golden;
mod histories;
mod latency;
mod layers;
mod load;
mod papers;
mod placement;
mod presets;
mod racks;
mod real_systems;
mod ring;
mod schemes;
mod settings;
mod slices;
mod stale_rate;
mod staleness;
mod stories;
mod survival;
mod swarm;
mod texts;
mod vectors;
mod verdicts;
