//! The rows of clusters that nobody chose agree with core and can be read, and the judge notices those that don't.

use quorate_figures::{
    picture::Room,
    racks::{Picks, Rows},
};
use quorate_model::{results::Run, scenario::parse};
use quorate_test_kit::bulk;
use quorate_tests::swarm::racks::{judge, try_seed};

#[test]
fn rows_agree_with_what_survives_and_fit_a_desktop_and_a_phone() {
    let failures: Vec<String> = (0..bulk::share(120, 6))
        .filter_map(|seed| Some(format!("seed {seed}: {}", try_seed(seed).err()?)))
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_judge_notices_the_picture_of_another_failure_or_another_cluster() {
    let run = |fields: &str| Run::new(parse(&format!("v=1&s=three-hundred&{fields}")).scenario);
    let drawn = run("down=r4");
    let rows = Rows::new(&drawn, Room { width: 374.0, height: Some(470.0) }, &Picks::default(), true, None)
        .expect("racks");
    assert_eq!(judge(&drawn, &rows), Ok(()));
    for other in ["down=r4&level=all", "down=r4-n17", "down=r5", "down=r4&vnodes=3"] {
        assert!(judge(&run(other), &rows).is_err(), "{other}");
    }
}
