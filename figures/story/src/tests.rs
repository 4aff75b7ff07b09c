#[test]
fn dump() {
    use quorate_kit::{notation::from_text, picture::{to_svg, Palette}};
    let Ok(folder) = std::env::var("DUMP") else { return };
    for file in std::fs::read_dir(&folder).unwrap().flatten().map(|it| it.path()).filter(|it| it.extension().is_some_and(|e| e == "quorate")) {
        let scenario = from_text(&std::fs::read_to_string(&file).unwrap()).scenario.unwrap();
        let story = crate::Story::new(&scenario, 0, None).unwrap();
        for (name, room) in [("wide", (890.0, 625.0)), ("phone", (390.0, 560.0))] {
            std::fs::write(file.with_extension(format!("{name}.svg")), to_svg(&crate::diagram(&story, room), Palette::Light)).unwrap();
        }
    }
}
