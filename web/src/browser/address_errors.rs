use quorate_core::{scenario::Problem, util::Named};
use serde::Serialize;
use wasm_bindgen::JsValue;

/// The `detail` payload of a `quorate-error` event. See docs/embedding.md.
#[derive(Serialize)]
struct AddressError {
    code: &'static str,
    field: String,
    value: String,
    message: String,
    hint: Option<String>,
}

/// Converts the problems of an address to error objects.
pub(crate) fn address_errors(problems: Vec<Problem>) -> impl Iterator<Item = JsValue> {
    problems.into_iter().filter_map(|problem| detail(problem).ok())
}

fn detail(problem: Problem) -> Result<JsValue, serde_wasm_bindgen::Error> {
    let Problem { code, field, value, message, hint } = problem;
    let message = if field.is_empty() { message } else { format!("{field}={value} {message}") };
    let error = AddressError { code: code.id(), field, value, message, hint };
    error.serialize(&serde_wasm_bindgen::Serializer::json_compatible())
}
