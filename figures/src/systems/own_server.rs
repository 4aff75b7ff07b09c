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
    "You can lose writes if `synchronous_standby_names` is empty. `missing_bytes` is how much of the log a standby lacks right now, and a disconnected one isn’t listed at all. If you promote one that is behind, you lose the writes that it lacks.",
    "You can also lose them if `synchronous_commit` is `local` or `off`. A session, role or database can have its own value, so check as your application too.",
    "With `remote_write`, you can lose them if both servers lose power and you then promote the standby.",
    "Otherwise they are safe, provided that `fsync` is on and the failover promotes a standby that confirmed the writes. Patroni picks such a standby only with `synchronous_mode`. If too few rows say `sync` or `quorum`, commits hang. A commit that you cancel then reports success, and can be lost.",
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
    let question = fold("Would your own PostgreSQL lose writes right now?", "ask your server", content);
    Some(tag("div", "wrap folds own-server").child(question))
}
