//! Transactions: Ann pays Ben, and their accounts are in different partitions.

pub use quorate_protocols::transactions::{
    AMOUNT, ANN, Answer, BALANCE, BEN, Bug, Change, Delivery, Ending, Event, Lock, LostMessage, MS, Message,
    Method, Order, Outage, Party, PaymentRun, Record, Request, Setup,
};

/// How often a payment between two accounts crosses partitions.
pub mod crossing {
    pub use quorate_protocols::transactions::crossing::{ACCOUNTS, PAYMENTS, count, expected_share};
}

/// A small database that runs the steps of several transactions in a given order, at one isolation level.
pub mod interleaving {
    pub use quorate_protocols::transactions::interleaving::{
        Action, DIRTY_READ, Effect, Interleaving, Isolation, LOST_UPDATE, Step, WRITE_SKEW,
    };
}
