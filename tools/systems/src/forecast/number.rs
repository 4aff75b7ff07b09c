//! Numbers as people say them: "9 writes", "42 minutes", "once in 5 years".

use crate::text::{counted, decimal, tenths};

/// Anything rarer than once in this many years counts as "practically none".
const YEARS: f64 = 100.0;

/// Formats a number of writes. `None` if there are practically none.
pub(crate) fn writes(count: f64) -> Option<String> {
    if count < 1.0 / YEARS {
        return None;
    }
    let number = rounded(count);
    let noun = if number == "1" { "write" } else { "writes" };
    Some(format!("{number} {noun}"))
}

/// Rounds to a whole number at 10 and above, to one decimal between 1 and 10, and to one significant digit below 1.
pub(crate) fn rounded(number: f64) -> String {
    let whole = |number: f64| counted(libm::round(number) as u64);
    if number >= 9.95 {
        whole(number)
    } else if number >= 0.095 {
        tenths(number).trim_end_matches(".0").to_owned()
    } else if number >= 0.000_95 {
        let (places, scale) = if number >= 0.0095 { (2, 1e2) } else { (3, 1e3) };
        decimal(libm::round(number * scale) as u64, places)
    } else {
        "0".into()
    }
}

/// Formats a duration in words. `None` if it is less than a second.
pub(crate) fn duration(ns: f64) -> Option<String> {
    let seconds = ns / 1e9;
    let (number, unit) = match seconds {
        ..0.95 => return None,
        ..59.5 => (seconds, "second"),
        ..3_570.0 => (seconds / 60.0, "minute"),
        ..86_000.0 => (seconds / 3_600.0, "hour"),
        _ => (seconds / 86_400.0, "day"),
    };
    let number = rounded(number);
    let plural = if number == "1" { "" } else { "s" };
    Some(format!("{number} {unit}{plural}"))
}

/// Rounds numbers of 100 or more to two significant digits.
pub(crate) fn two_digits(number: f64) -> f64 {
    let mut unit = 1.0_f64;
    while number / unit >= 100.0 {
        unit *= 10.0;
    }
    if unit > 1.0 { libm::round(number / unit) * unit } else { number }
}

/// Formats a yearly rate: "twice a year", "once in 5 years".
pub(crate) fn frequency(per_year: f64) -> String {
    let is_whole = |number: f64| (number - libm::round(number)).abs() < 0.05;
    match per_year {
        // A number would be meaningless here: none of the assumptions holds for a million years.
        ..1e-6 => "practically never".into(),
        ..0.75 => format!("once in {} years", rounded(two_digits(1.0 / per_year))),
        _ if is_whole(per_year) && per_year < 1.5 => "once a year".into(),
        _ if is_whole(per_year) && per_year < 2.5 => "twice a year".into(),
        _ => format!("{} times a year", rounded(per_year)),
    }
}
