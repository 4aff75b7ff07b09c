use alloc::string::{String, ToString};

/// A count with thousands separators: "1,234,567".
pub fn counted(count: u64) -> String {
    let digits = count.to_string();
    let mut out = String::with_capacity(digits.len() + 4);
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// The first 48 characters, enough to recognise a value in an error message.
pub fn shortened(value: &str) -> String {
    match value.char_indices().nth(48) {
        Some((end, _)) => value[..end].to_string() + "…",
        None => value.to_string(),
    }
}

/// The alphabet position (0 to 25) of the key's byte at index `at`. Non-letters count as A or Z, and a missing byte counts as A.
#[doc(hidden)]
pub fn letter_at(key: &str, at: usize) -> u8 {
    key.as_bytes().get(at).map_or(0, |byte| byte.to_ascii_lowercase().clamp(b'a', b'z') - b'a')
}

#[cfg(test)]
mod tests {
    use super::counted;

    #[test]
    fn counts_have_thousands_separators() {
        assert_eq!([0, 999, 1_000, 1_234_567].map(counted), ["0", "999", "1,000", "1,234,567"]);
    }
}
