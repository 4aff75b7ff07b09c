//! Tests the clock examples.

use super::{page, the_document_says, the_page_says};

#[track_caller]
fn shows(example: &str, results: &[&str]) {
    let page = page(example);
    for result in results {
        assert!(page.contains(result), "«{result}» is not in:\n{page}");
    }
}

#[test]
fn commit_wait_prevents_a_stale_read() {
    the_page_says("commit-wait", "Waiting 6 ms longer");
    the_document_says("`commit-wait`", "6 ms");
    shows("commit-wait", &["Ben missed Ann’s payment. With commit wait, which added 6 ms, he saw it."]);
    shows("commit-wait&replicate=20ms", &["Commit wait cost nothing"]);
}

#[test]
fn commit_wait_fails_with_a_broken_bound() {
    the_page_says("broken-bound", "within 4 ms, but is 10 ms ahead");
    shows("broken-bound", &["broke its bound, and Ben missed", "10 ms ahead. The bound is 4 ms"]);
    shows("broken-bound&bound=10ms", &["n1 waited 18 ms, and Ben saw"]);
    shows("broken-bound&ahead=5ms", &["Ben was lucky"]);
}

#[test]
fn a_read_restarts_to_find_a_write_in_its_future() {
    the_page_says("read-restart", "The read restarts, and finds it");
    shows("read-restart", &["With a read restart, he saw it", "reads again at 1,300 ms"]);
    shows("read-restart&pause=800ms", &["without a restart"]);
}

#[test]
fn a_node_whose_clock_jumps_stops_too_late() {
    the_page_says("clock-jump", "too late to prevent a stale read");
    the_document_says("`clock-jump`", "800 ms");
    shows("clock-jump", &["before the bad clock was noticed", "800 ms apart", "n1 stops itself"]);
    shows("clock-jump&pause=800ms", &["Ben gets no answer"]);
}

#[test]
fn restarts_allow_a_causal_reverse() {
    the_page_says("causal-reverse", "by more than the allowed 500 ms");
    shows(
        "causal-reverse",
        &["an answer without its question. With commit wait, that didn’t happen", "though within the bound"],
    );
    shows("causal-reverse&behind=0&guard=off", &["Cleo saw the question and the answer"]);
}

#[test]
fn a_follower_serves_the_past_but_not_the_present() {
    the_page_says("follower-read", "4.2 seconds");
    shows("follower-read", &["answered at once, with the balance of 4.2 s ago"]);
    shows("follower-read&age=0", &["had to ask the leader, which took 200 ms"]);
    shows("follower-read&age=0&replicate=3s&guard=off", &["answered too soon"]);
    shows("follower-read&age=0&ahead=5s&pause=1s", &["A wrong clock hid Ann’s payment"]);
}
