//! Numbers as people say them: "9 writes", "once in 5 years".

use crate::text::{approximate, is_about_one};

/// Anything rarer than once in this many years counts as "practically none".
const YEARS: f64 = 100.0;

/// Formats a number of writes. `None` if there are practically none.
pub(crate) fn writes(count: f64) -> Option<String> {
    if count < 1.0 / YEARS {
        return None;
    }
    Some(format!("{} {}", approximate(count), if is_about_one(count) { "write" } else { "writes" }))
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
        ..0.75 => format!("once in {} years", approximate(two_digits(1.0 / per_year))),
        _ if is_whole(per_year) && per_year < 1.5 => "once a year".into(),
        _ if is_whole(per_year) && per_year < 2.5 => "twice a year".into(),
        _ => format!("{} times a year", approximate(per_year)),
    }
}
