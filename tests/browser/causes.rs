//! Causes below the headline and in the picture, and the second run of a "What if".

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

const LOSS: &str = "v=1&s=crash-modes&modes=1";

#[test]
fn a_cause_is_numbered_and_its_proof_is_a_link() -> Outcome {
    let reader = Reader::open(LOSS)?;
    reader.says("ol.causes", "Without n1’s crash")?;
    reader.find(".sequence .causes .missing")?;
    reader.check_access()?;
    reader.press("why")?;
    reader.says(".steps", "n2 becomes the leader")?;
    reader.find(".steps a")?.click()?;
    reader.wait("a run without a loss", "!document.querySelector('h1').textContent.includes('lost an')")?;
    let address = reader.address()?;
    assert!(address.contains("do=") && !address.contains("kill"), "{address}");
    reader.check()
}

#[test]
fn a_what_if_opens_a_second_run_that_a_link_keeps() -> Outcome {
    let reader = Reader::open(LOSS)?;
    reader.says(".next .what-if", "writes take")?;
    reader.find(".next [name=what-if]")?.click()?;
    reader.says(".stage", "Keep")?;
    let address = reader.address()?;
    assert!(address.contains("whatif=ack."), "{address}");
    let reader = Reader::open(&address)?;
    reader.says(".stage", "Keep")?;
    reader.check_access()?;
    reader.check()
}

#[test]
fn a_phone_shows_the_first_cause_and_does_not_scroll() -> Outcome {
    let reader = Reader::open(LOSS)?;
    reader.size(390, 844)?;
    reader.wait("a cause", "document.querySelector('ol.causes li')?.offsetHeight > 0")?;
    reader.wait("one screen", "document.documentElement.scrollHeight <= innerHeight")?;
    reader.check()
}
