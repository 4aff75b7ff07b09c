use super::Entry;
use alloc::rc::Rc;

/// Consecutive log entries in a message. Usually there is just one, which needs no allocation.
#[derive(Clone, Debug)]
pub enum Batch {
    /// At most one entry.
    Few(Option<Entry>),
    /// Several entries, shared by the messages to all followers.
    Many(Rc<[Entry]>),
}

impl Batch {
    pub fn new(entries: &[Entry]) -> Self {
        match entries {
            [] => Batch::Few(None),
            [one] => Batch::Few(Some(*one)),
            many => Batch::Many(many.to_vec().into()),
        }
    }

    pub fn entries(&self) -> &[Entry] {
        match self {
            Batch::Few(one) => one.as_slice(),
            Batch::Many(many) => many,
        }
    }

    pub fn bytes(&self) -> u32 {
        self.entries().iter().map(|entry| entry.bytes).sum()
    }
}
