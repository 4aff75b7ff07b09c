//! Released arrays can't change their length, but the tables behind them grow.

/// An array of the first rows of a table, made at compile time. Its length comes from its type.
///
/// The rows aren't `Copy`, and a constant can't call a closure, so the macro takes the expression that copies a row.
macro_rules! first_rows {
    ($table:expr, |$row:ident| $copy:expr) => {{
        let mut rows = [const {
            let $row = &$table[0];
            $copy
        }; _];
        let mut at = 1;
        while at < rows.len() {
            let $row = &$table[at];
            rows[at] = $copy;
            at += 1;
        }
        rows
    }};
}
pub(super) use first_rows;
