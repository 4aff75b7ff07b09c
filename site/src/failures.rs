//! The page of famous failures. Each is a file in `cases/failures`, and its headlines and pictures come from its runs.

use minijinja::{Value, context};
use quorate_cases::Case;
use quorate_figures::illustration::{Form, Illustration, Options, pins};
use quorate_figures::{Shared, catalog, picture::to_html};
use quorate_model::results::Run;
use quorate_notation::notation::from_text;

use crate::frame::Templates;
use crate::path::Lesson;
use crate::{Outcome, Page, markdown, sources};

pub(crate) const PATH: &str = "failures/";

/// The widths of the two illustrations. Their pictures are 40 pixels narrower, as `www/failures.css` expects.
const WIDTHS: [(&str, f64); 2] = [("wide", 660.0), ("narrow", 328.0)];

pub(crate) fn page(templates: &Templates, lessons: &[Lesson]) -> Outcome<Page> {
    let section = |case: &Case| {
        section(case, lessons).map_err(|error| format!("cases/failures/{}.quorate: {error}", case.id()))
    };
    let failures: Vec<Value> = all().iter().map(section).collect::<Outcome<_>>()?;
    Ok(Page {
        path: PATH.into(),
        title: "Famous failures".into(),
        description: "Real outages and Jepsen’s findings, each simulated with and without its cure.".into(),
        posters: ["lost-writes", "split-brain", "raft", "clocks"].map(Into::into).into(),
        files: &["failures.css"],
        html: templates.fill("failures.html", context! { failures })?,
    })
}

/// The failures that name this lesson.
pub(crate) fn of_lesson(slug: &str) -> Vec<Value> {
    let cases = all().into_iter().filter(|case| lessons_of(case).any(|name| name == slug));
    cases.map(|case| context! { id => case.id(), title => title(&case) }).collect()
}

/// The oldest comes first, because a title has its year after the first comma.
fn all() -> Vec<Case> {
    let mut cases = sources::cases("failures");
    cases.sort_by_key(|case| title(case).split_once(", ").map(|(_, year)| year.to_owned()));
    cases
}

fn title(case: &Case) -> &str {
    case.text.lines().find_map(|line| line.strip_prefix("title: ")).unwrap_or_default()
}

fn lessons_of(case: &Case) -> impl Iterator<Item = &str> {
    case.note("lesson").unwrap_or_default().split_whitespace()
}

fn section(case: &Case, lessons: &[Lesson]) -> Outcome<Value> {
    let prose = |key: &str| {
        let lines: Vec<&str> = case.notes().filter(|note| note.0 == key).map(|note| note.1).collect();
        if lines.is_empty() {
            return Err(format!("it needs a line `#: {key}`"));
        }
        markdown::to_html(&lines.join(" "), |name| Ok(format!("{{{name}}}"))).map(Value::from_safe_string)
    };
    let lesson = |name: &str| {
        let lesson = lessons.iter().find(|lesson| lesson.slug == name);
        lesson.ok_or_else(|| format!("there is no lesson `{name}`"))?.row("../")
    };
    Ok(context! {
        id => case.id(),
        title => title(case),
        story => prose("story")?,
        cure => prose("cure")?,
        differs => prose("differs")?,
        source => prose("source")?,
        lessons => lessons_of(case).map(lesson).collect::<Outcome<Vec<_>>>()?,
        failed => run(&case.text, true)?,
        cured => run(&case.cure(), false)?,
    })
}

/// A text's address, headline and pictures. Only a picture that is shown needs the causes, which take tens of runs.
fn run(text: &str, is_shown: bool) -> Outcome<Value> {
    let reading = from_text(text);
    let errors: Vec<String> = reading.errors.iter().map(|error| error.message.clone()).collect();
    let scenario = reading.scenario.ok_or_else(|| errors.join(" "))?;
    let view = catalog::shown_views(&scenario).next().ok_or("it shows no view")?;
    let form = if Form::shown(&scenario) == Form::STAGE { Form::STAGE } else { Form::Story };
    let (address, mut options) = (scenario.address(), Options::in_form(&scenario, form));
    let results = catalog::results_for(Shared::new(Run::new(scenario)));
    if is_shown {
        options.pins = pins(view, &results);
    }
    let (mut headline, mut pictures) = (String::new(), Vec::new());
    for (class, width) in WIDTHS {
        options.width = width;
        let drawn = Illustration::new(view, &results, &options).ok_or("it has no picture")?;
        let label = drawn.picture.description().unwrap_or(&drawn.headline).to_owned();
        let svg = to_html(&drawn.picture.with("role", "img").with("aria-label", label));
        pictures.push(context! { class, svg => Value::from_safe_string(svg) });
        headline = drawn.headline;
    }
    Ok(context! { address, headline, pictures })
}

#[cfg(test)]
mod tests {
    use crate::{frame::Templates, lesson, path};

    #[test]
    fn each_failure_has_its_pictures_and_a_lesson_that_links_to_it() {
        let (templates, lessons) = (Templates::new(), path::lessons().expect("all lessons are valid"));
        let html = super::page(&templates, &lessons).expect("all failures are valid").html;
        let pages = lesson::pages(&templates, &lessons, &[]).expect("all lessons are valid");
        assert!(!super::all().is_empty());
        for case in super::all() {
            let (_, rest) = html.split_once(&format!("<h2 id=\"{}\">", case.id())).expect("its heading");
            let (section, _) = rest.split_once("</section>").expect("its end");
            assert!(
                section.contains("\"wide\"><svg") && section.contains("\"narrow\"><svg"),
                "{}",
                case.id()
            );
            let link = format!("\"../../failures/#{}\"", case.id());
            assert!(pages.iter().any(|page| page.html.contains(&link)), "{}", case.id());
        }
    }
}
