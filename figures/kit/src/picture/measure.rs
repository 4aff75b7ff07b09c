/// Estimates the width of a line of text in pixels. Unlike a browser's measurement, the result is the same on every machine. It
/// errs on the wide side for all fonts in [`FONT`](super::FONT).
pub fn text_width(text: &str, size: f64, is_bold: bool) -> f64 {
    let em = |c: char| match c {
        ' ' | ',' | '.' | ':' | 'i' | 'l' | 'j' | 't' | 'f' | 'r' | '\u{202f}' => 0.38,
        'm' | 'w' | 'M' | 'W' | '%' => 0.9,
        '=' => 0.8,
        'A'..='Z' => 0.67,
        _ if c.is_ascii() => 0.58,
        // Characters in other scripts can be as wide as they are tall.
        _ => 1.0,
    };
    text.chars().map(em).sum::<f64>() * size * if is_bold { 1.1 } else { 1.0 }
}

/// The text, truncated with "…" if it does not fit.
pub fn fitting(text: &str, size: f64, is_bold: bool, width: f64) -> String {
    let mut kept = text.to_string();
    let mut shortened = kept.clone();
    while text_width(&shortened, size, is_bold) > width && kept.pop().is_some() {
        kept.truncate(kept.trim_end_matches('…').len());
        shortened = format!("{kept}…");
    }
    shortened
}

/// Wraps a text at word boundaries. A word that does not fit on a line is truncated.
pub fn wrapped(text: &str, size: f64, is_bold: bool, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        if let Some(last) = lines.last_mut() {
            let longer = format!("{last} {word}");
            if text_width(&longer, size, is_bold) <= width {
                *last = longer;
                continue;
            }
        }
        lines.push(fitting(word, size, is_bold, width));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_text_larger_text_and_bold_text_are_wider() {
        let plain = text_width("QUORUM", 15.0, false);
        assert!(plain > 50.0 && plain < 70.0, "{plain}");
        assert!(text_width("QUORUM, 2 of 3", 15.0, false) > plain);
        assert!(text_width("QUORUM", 15.0, true) > plain && text_width("QUORUM", 16.0, false) > plain);
    }

    #[test]
    fn text_that_does_not_fit_is_cut_and_gets_one_ellipsis() {
        assert_eq!(fitting("QUORUM", 15.0, false, 100.0), "QUORUM");
        let cut = fitting("LOCAL_QUORUM in Amsterdam…", 15.0, false, 150.0);
        assert!(cut.starts_with("LOCAL_QUORUM") && cut.matches('…').count() == 1, "{cut}");
        assert!(text_width(&cut, 15.0, false) <= 150.0);
    }

    #[test]
    fn wide_text_is_broken_between_words() {
        let text = "This read meets none of the copies that have the write.";
        let lines = wrapped(text, 14.0, true, 300.0);
        assert!(
            lines.len() == 2 && lines.iter().all(|line| text_width(line, 14.0, true) <= 300.0),
            "{lines:?}"
        );
        assert_eq!(lines.join(" "), text);
        assert_eq!(wrapped("a wide word", 14.0, true, 30.0), ["a", "w…", "w…"]);
    }
}
