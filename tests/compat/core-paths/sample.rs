//! A small crate with each kind of item, for `program.test.mjs`.

pub enum Verb {
    Stop,
    Wait(u64),
    Move { to: u8 },
}

#[non_exhaustive]
pub enum Reason {
    Late(u32),
}

#[derive(Clone, Debug)]
pub struct Options {
    pub nodes: u16,
}

pub struct Ring<'a, T> {
    pub tokens: Vec<T>,
    name: &'a str,
}

pub const LIMIT: usize = 9;
pub type Token = i64;

pub fn parse(text: &str) -> Option<Options> {
    todo!()
}

impl<T: Ord> Ring<'_, T> {
    pub const fn is_empty(&self) -> bool {
        true
    }

    pub fn owner(&self, key: &[u8]) -> &T {
        todo!()
    }

    pub fn walk(&self, keep: impl Fn(&T) -> bool) -> impl Iterator<Item = u128> {
        std::iter::empty()
    }

    #[doc(hidden)]
    pub fn secret_method(&self) {}
}

pub trait Machine: Clone {
    type Message: Copy;
    fn receive(&mut self, message: Self::Message);
    fn tick(&self) {}
}

pub mod inner {
    pub use crate::Options as Settings;
    pub use crate::secret_function;
}

#[doc(hidden)]
pub fn secret_function() {}
