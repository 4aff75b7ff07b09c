//! Retired items that methods of released types mention. They would be in `quorate-core`, but only this crate can give its types
//! methods. Nothing of ours uses them.

use crate::protocol::{leader_follower, leaderless};

impl leader_follower::Bug {
    /// The bugs that can appear without a membership change.
    pub const ALL: [Self; 14] = *leader_follower::BUGS.first_chunk().expect("no bug is ever removed");
}

impl leaderless::Bug {
    /// The bugs that can appear without a membership change.
    pub const ALL: [Self; 11] = *leaderless::BUGS.first_chunk().expect("no bug is ever removed");
}
