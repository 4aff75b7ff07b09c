// Runs with Raft: elections, logs, verdicts, metrics and diagrams.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { mermaid, run } = quorate;

/**
 * The guarantees that failed or weren't decided.
 * @param {string} address
 * @returns {Record<string, boolean | null>}
 */
const doubts = (address) =>
  Object.fromEntries(run(address).verdicts.filter(({ ok }) => ok !== true).map(({ rule, ok }) => [rule, ok]));

test("the leader crashes, and the next one has its write", () => {
  const { raft, operations, metrics, lost, discarded } = run("s=three-servers");
  assert.equal(raft.leader, "n2");
  assert.deepEqual(raft.elections, [
    { at: "151050000", kind: "election", candidate: "n1", term: "1", votes: ["n1", "n2", "n3"], won: "170689621" },
    { at: "556725794", kind: "election", candidate: "n2", term: "2", votes: ["n2", "n3"], won: "580301351" },
  ]);
  assert.deepEqual(raft.committed, [
    { index: "1", term: "1", kind: "empty", operation: null, members: null, committed: "190372323" },
    { index: "2", term: "1", kind: "write", operation: 0, members: null, committed: "289667460" },
    { index: "3", term: "2", kind: "empty", operation: null, members: null, committed: "602397796" },
    { index: "4", term: "2", kind: "write", operation: 1, members: null, committed: "770751728" },
  ]);
  assert.deepEqual(raft.servers, [
    { id: "n1", name: "S1", role: "down", term: "1", commitIndex: "2", snapshotIndex: "0", log: raft.committed.slice(0, 2) },
    { id: "n2", name: "S2", role: "leader", term: "2", commitIndex: "4", snapshotIndex: "0", log: raft.committed },
    { id: "n3", name: "S3", role: "follower", term: "2", commitIndex: "4", snapshotIndex: "0", log: raft.committed },
  ]);
  assert.deepEqual(operations.map(({ acknowledgedBy, position }) => [acknowledgedBy, position]), [["n1", "2"], ["n2", "4"]]);
  assert.deepEqual([lost, discarded], [[], []]);
  assert.deepEqual(metrics.partitions, [{ partition: "p1", unled: "350990972", failovers: ["180301351"] }]);
  assert.deepEqual([metrics.writes.messages, metrics.atRisk], [5, { most: 0, total: "0" }]);
});

test("a leader in the minority loses only writes that it never acknowledged", () => {
  const { lost, discarded, verdicts, metrics } = run("s=raft");
  assert.deepEqual(lost, []);
  assert.deepEqual(discarded.map(({ key, value, node }) => [key, value, node]), [["x", "2", "n4"], ["y", "2", "n4"]]);
  assert.deepEqual(
    verdicts.filter(({ ok, untested }) => ok && !untested).map(({ rule }) => rule),
    ["acknowledged-kept", "applied-once", "same-data", "converged"],
  );
  assert.equal(verdicts.find(({ rule }) => rule === "linearizable").untested, "no reads");
  assert.equal(metrics.partitions[0].failovers.length, 1);
});

test("without a majority, a write stays uncommitted and the failover never ends", () => {
  const { raft, discarded, metrics } = run("s=two-and-two");
  assert.deepEqual([raft.servers[1].log[2].operation, raft.servers[1].log[2].committed, discarded], [1, null, []]);
  assert.deepEqual(metrics.partitions, [{ partition: "p1", unled: "722084921", failovers: [null] }]);
});

test("a lease on a slow clock serves a stale read, and the verdict points to its response", () => {
  assert.deepEqual(doubts("s=slow-clock"), { "linearizable": false, "fresh-reads": false, "converged": null });
  const { verdicts, events } = run("s=slow-clock");
  const { at, event, operation } = verdicts.find(({ rule }) => rule === "linearizable");
  assert.deepEqual(events[event], { at, actor: "c1", kind: "returned", operation });
});

test("a retry is applied twice only without sessions", () => {
  assert.deepEqual(doubts("s=raft-retry"), {});
  assert.equal(doubts("s=raft-retry&once=off")["applied-once"], false);
});

test("a witness is no copy of a write", () => {
  const { raft, lost, metrics } = run("s=witness");
  assert.deepEqual(doubts("s=witness"), { "acknowledged-kept": null });
  assert.deepEqual([raft.leader, raft.servers[2].log[1].kind, lost], [null, "omitted", []]);
  assert.deepEqual(metrics.atRisk, { most: 1, total: "965047884" });
});

test("the log shows snapshots and changes of members", () => {
  const [server] = run("s=snapshot").raft.servers;
  assert.deepEqual([server.snapshotIndex, server.log.map(({ index }) => index)], ["4", ["5"]]);
  const joint = run("s=new-members").raft.committed[3];
  assert.deepEqual(joint.members, { voters: ["n1", "n4", "n5"], oldVoters: ["n1", "n2", "n3"], learners: [] });
});

test("a diagram speaks of terms, and has an operator only if it acts", () => {
  const diagram = mermaid("s=three-servers");
  assert.match(diagram, /n2->>n3: request vote, term 2\n/);
  assert.match(diagram, /Note over n2: S2 leads in term 2, log up to 3 \(580\.301 ms\)/);
  assert.doesNotMatch(diagram, /epoch|monitor/);
  assert.match(mermaid("s=new-members"), /actor monitor as operator/);
});

test("other protocols have no raft, and too many servers are refused", () => {
  assert.equal(run("s=crash-modes").raft, null);
  assert.match(thrown(() => run("s=raft&nodes=10")).message, /at most 9 nodes/);
});
