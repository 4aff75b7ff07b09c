//! A query that tells readers whether their own server would lose writes right now.

use crate::{
    picture::Element,
    tool::tags::{button, fold, prose, tag},
};
use quorate_core::real_systems::System;

pub(super) const POSTGRESQL_QUERY: &str = "SELECT application_name, sync_state,
  pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn) AS missing_bytes
FROM pg_stat_replication;
SHOW synchronous_standby_names;
SHOW synchronous_commit;";

pub(super) const POSTGRESQL_ANSWERS: [&str; 4] = [
    "You can lose writes if `synchronous_standby_names` is empty. `missing_bytes` is how much of the log each standby lacks right now. If you promote it, you lose the writes in there.",
    "You can also lose them if `synchronous_commit` is `local` or `off`. A session, role or database can have its own value, so check as your application too.",
    "With `remote_write`, you can lose them if the primary and the standby both lose power.",
    "Otherwise they are safe, provided that the failover promotes a standby that confirmed the writes. Patroni makes sure of that only with `synchronous_mode`. If too few rows say `sync` or `quorum`, commits hang. A commit that you cancel then reports success, and can be lost.",
];

pub(super) fn check(system: &System) -> Option<Element> {
    if system.id != "postgresql" {
        return None;
    }
    let answers = POSTGRESQL_ANSWERS.map(|answer| prose(Element::new("li"), answer));
    let content = Element::new("div")
        .child(prose(
            Element::new("p"),
            "Run this on the primary, as a superuser or a member of `pg_monitor`:",
        ))
        .child(Element::new("pre").child(Element::new("code").with_text(POSTGRESQL_QUERY)))
        .child(button("copy-query", "", "Copy the query"))
        .child(Element::new("ul").children(answers));
    let question = fold("Would your own PostgreSQL lose writes right now?", "one query tells you", content);
    Some(tag("div", "wrap folds own-server").child(question))
}
