#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Read,
    Write,
}

impl Operation {
    pub const BOTH: [Operation; 2] = [Operation::Read, Operation::Write];
}
