//! One parser for both EDN (Clojure's data format) and JSON, which is almost a subset of it. It returns one value at a time, so
//! the caller can continue after a malformed line. Escapes aren't decoded, because values are only compared.

use alloc::{format, string::String, vec::Vec};

const MAX_DEPTH: usize = 24;

#[derive(Debug)]
pub(super) enum Node<'a> {
    Nil,
    /// A number, a symbol, a keyword without its colon, or a string without its quotes.
    Atom(&'a str),
    /// A list, a vector or a set.
    List(Vec<Node<'a>>),
    /// Keys and values alternate.
    Map(Vec<Node<'a>>),
}

impl<'a> Node<'a> {
    pub(super) const fn atom(&self) -> Option<&'a str> {
        if let Node::Atom(text) = self { Some(text) } else { None }
    }

    pub(super) fn items(&self) -> &[Node<'a>] {
        if let Node::List(items) = self { items } else { &[] }
    }

    pub(super) fn get(&self, key: &str) -> Option<&Node<'a>> {
        let Node::Map(items) = self else { return None };
        items.chunks(2).find(|pair| pair[0].atom() == Some(key))?.get(1)
    }

    pub(super) fn text(&self) -> String {
        let joined = |items: &[Node<'_>]| items.iter().map(Node::text).collect::<Vec<_>>().join(" ");
        match self {
            Node::Nil => "nil".into(),
            Node::Atom(text) => (*text).into(),
            Node::List(items) => format!("[{}]", joined(items)),
            Node::Map(items) => format!("{{{}}}", joined(items)),
        }
    }
}

/// The parser only ever stops at ASCII characters, so its slices are valid UTF-8.
#[derive(Clone)]
pub(super) struct Parser<'a> {
    text: &'a str,
    at: usize,
    pub(super) line: u32,
}

impl<'a> Parser<'a> {
    pub(super) const fn new(text: &'a str) -> Self {
        Parser { text, at: 0, line: 1 }
    }

    pub(super) const fn position(&self) -> usize {
        self.at
    }

    fn byte(&self, ahead: usize) -> Option<u8> {
        self.text.as_bytes().get(self.at + ahead).copied()
    }

    /// Skips spaces, commas, comments and tags such as `#jepsen.history.Op`. Returns the next byte.
    pub(super) fn peek(&mut self) -> Option<u8> {
        loop {
            match self.byte(0)? {
                b'\n' => (self.at, self.line) = (self.at + 1, self.line + 1),
                b' ' | b'\t' | b'\r' | b'\x0c' | b',' => self.at += 1,
                b';' => self.skip_line(),
                b'#' if self.byte(1) != Some(b'#') => _ = self.word(),
                sign => return Some(sign),
            }
        }
    }

    /// Skips the bracket that [`Parser::peek`] returned.
    pub(super) const fn skip_bracket(&mut self) {
        self.at += 1;
    }

    pub(super) fn skip_line(&mut self) {
        self.at += self.text[self.at..].find('\n').unwrap_or(self.text.len() - self.at);
    }

    /// The next value, or `None` if it is malformed or truncated.
    pub(super) fn value(&mut self) -> Option<Node<'a>> {
        self.nested(0)
    }

    fn nested(&mut self, depth: usize) -> Option<Node<'a>> {
        match self.peek()? {
            b'[' => self.items(b']', depth).map(Node::List),
            b'(' => self.items(b')', depth).map(Node::List),
            b'{' if self.text[..self.at].ends_with('#') => self.items(b'}', depth).map(Node::List),
            b'{' => self.items(b'}', depth).filter(|items| items.len() % 2 == 0).map(Node::Map),
            b']' | b')' | b'}' => None,
            b'"' => self.string().map(Node::Atom),
            _ => Some(match self.word() {
                "nil" | "null" => Node::Nil,
                word => Node::Atom(word.strip_prefix(':').unwrap_or(word)),
            }),
        }
    }

    fn items(&mut self, close: u8, depth: usize) -> Option<Vec<Node<'a>>> {
        if depth == MAX_DEPTH {
            return None;
        }
        self.at += 1;
        let mut items = Vec::new();
        while self.peek()? != close {
            items.push(self.nested(depth + 1)?);
        }
        self.at += 1;
        Some(items)
    }

    fn word(&mut self) -> &'a str {
        let start = self.at;
        let is_end = |byte: u8| {
            byte.is_ascii_whitespace()
                || matches!(byte, b',' | b';' | b'"' | b'[' | b']' | b'(' | b')' | b'{' | b'}')
        };
        while self.byte(0).is_some_and(|byte| !is_end(byte)) {
            self.at += 1;
        }
        &self.text[start..self.at]
    }

    fn string(&mut self) -> Option<&'a str> {
        let mut length = 1;
        loop {
            match self.byte(length)? {
                b'"' => break,
                b'\n' => return None,
                b'\\' if self.byte(length + 1) != Some(b'\n') => length += 2,
                _ => length += 1,
            }
        }
        let string = &self.text[self.at + 1..self.at + length];
        self.at += length + 1;
        // JSON puts a colon after a key. In EDN, a colon after a space starts a keyword.
        let rest = &self.text[self.at..];
        let spaces = rest.len() - rest.trim_start_matches(' ').len();
        let is_keyword = spaces > 0 && self.byte(spaces + 1).is_some_and(|byte| byte.is_ascii_alphabetic());
        if self.byte(spaces) == Some(b':') && !is_keyword {
            self.at += spaces + 1;
        }
        Some(string)
    }
}
