// Passes an old link on to "What can go wrong?", where core/scenario/src/migrate.rs reads it.
location.replace(`../systems/#break&${location.hash.slice(1)}`);
