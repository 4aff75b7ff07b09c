//! A leader crashes just after a write. Is the write lost, with and without waiting for a follower?

use quorate_core::front::{Error, run};

const TEXT: &str = r#"
replication: leader
failure detection: timeout 30 ms

setup "Asynchronous":
  ship interval: 50 ms
setup "Wait for one follower":
  acknowledge: semi 1

at 2 ms    Ann writes seat = 12A
at 30 ms   the leader crashes
at 200 ms  Ben reads seat
"#;

fn main() -> Result<(), Error> {
    for setup in run(TEXT)?.setups() {
        println!("{}", setup.name());
        for request in setup.requests() {
            match request.latency() {
                Some(latency) => println!("  {request} took {latency:?}"),
                None => println!("  {request} got no answer"),
            }
        }
        for sentence in setup.lost_writes() {
            println!("  {sentence}");
        }
    }
    Ok(())
}
