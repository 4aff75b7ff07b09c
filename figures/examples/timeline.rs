//! Draws sequence diagrams of handwritten runs into a folder:
//! `cargo run -p quorate-figures --features samples --example timeline -- OUT`.

use quorate_figures::{
    picture::{Palette, to_svg},
    timeline::{
        Height, Lane, Options, View,
        sample::{self, MS},
        sequence,
    },
};
use quorate_model::{
    metrics::Spans,
    protocol::leader_follower::{Ack, Stage, Waits},
    trace::{Moment, Trace},
};

fn main() -> std::io::Result<()> {
    let out = std::env::args().nth(1).unwrap_or_else(|| "target/pictures".into());
    std::fs::create_dir_all(&out)?;
    let waits = [Waits::Leader, Waits::Any(1), Waits::All];
    let traces: Vec<Trace> = (0..3).map(sample::crash).collect();
    let spans: Vec<Spans> = traces.iter().map(Spans::new).collect();
    let lanes: Vec<Lane<'_>> = traces
        .iter()
        .zip(&spans)
        .zip(waits)
        .map(|((trace, spans), waits)| {
            let (title, subtitle) =
                quorate_figures::timeline::text::mode(Ack { waits, stage: Stage::Durable });
            Lane::new((title, subtitle), trace, spans)
        })
        .collect();
    let view = View { from_ns: 0, to_ns: 56 * MS, height: Height::Axis(481.6) };
    let now = Options { now_ns: Some(52 * MS), has_legend: true, ..Options::default() };
    let draw =
        |name: &str, lanes: &[Lane<'_>], view: View, options: &Options, width: f64, palette: Palette| {
            let svg = to_svg(&sequence(lanes, view, options, width), palette);
            std::fs::write(format!("{out}/{name}.svg"), svg)
        };
    draw("three", &lanes, view, &now, 1216.0, Palette::Light)?;
    draw("three-dark", &lanes, view, &now, 1216.0, Palette::Dark)?;
    draw("three-768", &lanes, view, &now, 704.0, Palette::Light)?;
    draw(
        "early",
        &lanes,
        view,
        &Options { now_ns: Some(27 * MS + 500_000), ..now.clone() },
        1216.0,
        Palette::Light,
    )?;
    draw("flat", &lanes, view, &Options { is_flat: true, ..now.clone() }, 1216.0, Palette::Light)?;
    draw("narrow", &lanes[..1], view, &now, 328.0, Palette::Light)?;
    draw("zoomed", &lanes, View { from_ns: 20 * MS, to_ns: 40 * MS, ..view }, &now, 1216.0, Palette::Light)?;
    let many = sample::many(600);
    let spans = Spans::new(&many);
    let lane = [Lane::new((lanes[1].title.clone(), String::new()), &many, &spans)];
    let all = View { from_ns: 0, to_ns: many.end_ns, ..view };
    draw("dense", &lane, all, &Options { has_legend: true, ..Options::default() }, 744.0, Palette::Light)?;
    let scenario = quorate_model::scenario::parse("v=1&s=crash-modes").scenario;
    for sheet in [
        quorate_figures::timeline::text::modes(&lanes, 52 * MS),
        quorate_figures::timeline::text::nodes(lanes[0].trace, &Moment::new(lanes[0].trace, 52 * MS)),
        quorate_figures::timeline::text::events(&scenario, &lanes[0], 52 * MS, 60),
    ] {
        println!("{}", sheet.csv());
    }
    Ok(())
}
