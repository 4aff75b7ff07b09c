// Compares "Check your own cluster" with what real clusters did. The data is in tests/dumps/lab.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { plan } from "../../lab/recorder/survey/page.mjs";
import { quorate } from "./quorate.mjs";

const { judgeCluster, readCluster } = quorate;
const { QUORATE_DIST } = process.env;
const DIST = QUORATE_DIST ? pathToFileURL(`${QUORATE_DIST}/`) : new URL("../../dist/", import.meta.url);
const LAB = new URL("../dumps/lab/", import.meta.url);
const SAYS_DOWN = /^No\. (Right now|By this output, the cluster is down)/;
/** The systems with trials, and how many outputs at the start of a paste show the status, each in another format. */
const STATUS_OUTPUTS = { etcd: 2, mongodb: 1, opensearch: 0, patroni: 2, sentinel: 0 };
const LEAST_DAMAGED_STATES = 5;
/** These states have only another size or other settings than the usual cluster. */
const UNDAMAGED = /^(healthy|learner|two-urls|arbiter|ml-node|quorum|synchronous|any-standby|named-standby|(strict|min-replicas)-(pair|three))/;
/** An output starts at a prompt, or is one of MongoDB's replies. */
const NEXT_OUTPUT = /^(?=\$ |\{\n)/m;

const sum = (numbers) => numbers.reduce((all, number) => all + number, 0);
const refused = (state) => sum(Object.values(state.refused ?? {}));
const withoutComments = (steps) => steps.map((step) => ({ ...step, commands: step.commands.filter((it) => it[0] !== "#") }));

/** The subject, the old nodes and the new nodes of each row in the table of moves. */
function rows(csv) {
  const cells = (line) => [...line.matchAll(/(?:^|,)(?:"([^"]*)"|([^,]*))/g)].map(([, quoted, plain]) => quoted ?? plain);
  return csv.trim().split(/\r?\n/).slice(1).map((line) => cells(line).slice(1, 4));
}

/** For each format whose plans have commands: its layout, and what a move does to that. */
const LAYOUTS = {
  "kafka-topics-describe": {
    of: (partitions) => new Map(partitions.map((it) => [`${it.dataset}-${it.number}`, it.replicas.join(", ")])),
    move: (layout, [partition, , to]) => layout.set(partition, to),
  },
  "redis-cluster-nodes": {
    of: (partitions) => new Map(partitions.flatMap(({ leader, replicas, weight }) =>
      replicas.map((node) => [node, node === leader ? { slots: weight } : { master: leader }]))),
    move(layout, [move, from, to]) {
      if (move === "New shard") layout.set(to, { slots: 0 });
      else if (move === "New replica") layout.set(to, { master: from });
      else if (move === "Leaves") layout.delete(from);
      else if (move === "Master role") {
        layout.set(to, layout.get(from)).set(from, { master: to });
        for (const role of layout.values()) if (role.master === from) role.master = to;
      } else {
        const slots = Number(move.replace(/\D/g, ""));
        layout.get(from).slots -= slots;
        layout.get(to).slots += slots;
      }
    },
  },
};

/** If the clients wrote once to each partition, the headline must count the writes that failed. */
function checkCount(headline, output, failed, writes) {
  if (failed > 0 && writes === readCluster(output).partitions.length) assert.match(headline, new RegExp(` ${failed} of ${writes} `));
}

for (const system of readdirSync(LAB).filter((it) => !(it in STATUS_OUTPUTS))) {
  const read = (file) => readFileSync(new URL(`${system}/${file}`, LAB), "utf8");
  const { states } = JSON.parse(read("survey.json"));

  for (const state of states.filter((it) => it.writes)) {
    const before = states.find(({ name }) => name === state.before);
    const [output, ...otherFormats] = state.files.map(read);

    test(`${system}, ${state.name}: we say whether writes fail, as the clients saw it`, () => {
      const { headline, problems } = judgeCluster(output, { racks: state.racks });
      assert.deepEqual(problems, []);
      assert.equal(SAYS_DOWN.test(headline), refused(state) > 0, headline);
      checkCount(headline, output, refused(state), state.writes);
      // The other formats leave things out, so "can't tell" is right too.
      for (const other of otherFormats.map((text) => judgeCluster(text, { racks: state.racks }))) {
        if (other.ok !== null) assert.equal(SAYS_DOWN.test(other.headline), refused(state) > 0, other.headline);
      }
    });

    if (state.off) {
      test(`${system}, ${state.name}: the output before the failure predicts it`, () => {
        const [verdict, ...others] = before.files.map((file) => judgeCluster(read(file), { off: state.off, racks: before.racks }));
        // Kafka's output doesn't show the controllers. Those of the lab have their own host, and never fail.
        const ok = verdict.headline === "Can't tell: too few controllers may be left" || verdict.ok;
        assert.equal(ok, refused(state) === 0, verdict.headline);
        checkCount(verdict.headline, read(before.files[0]), refused(state) - refused(before), state.writes);
        for (const other of others) assert.notEqual(other.ok, !ok, other.headline);
      });
    }

    if (state.change) {
      test(`${system}, ${state.name}: the plan did what it promised`, async () => {
        const earlier = read(before.files[0]);
        const promised = await plan(DIST, { output: earlier, racks: before.racks, change: state.change });
        const reached = await plan(DIST, { output, racks: state.racks, change: {} });
        assert.ok(promised.moves && Object.keys(reached.table).length > 0, promised.headline);
        for (const [failure, { today }] of Object.entries(reached.table)) {
          assert.equal(today, promised.table[failure]?.after, failure);
        }

        const { format, partitions } = readCluster(output);
        const holders = new Set(partitions.flatMap(({ replicas }) => replicas));
        for (const node of state.change.remove ?? []) assert.ok(!holders.has(node), `${node} still has data`);
        assert.doesNotMatch(output, /throttled/);
        if (promised.steps.length > 0) {
          const ran = withoutComments(JSON.parse(read(`${state.name}.steps.json`)));
          assert.deepEqual(withoutComments(promised.steps), ran, `no server has run these commands: survey ${system} again`);
        }
        if (format in LAYOUTS) {
          const layout = LAYOUTS[format].of(readCluster(earlier).partitions);
          for (const row of rows(promised.moves)) LAYOUTS[format].move(layout, row);
          assert.deepEqual(LAYOUTS[format].of(partitions), layout);
        }
      });
    }
  }
}

/** The words by which an output shows roles and states. */
const ROLES_AND_STATES = new RegExp([
  /\b(Leader|Replica|(Sync|Quorum) Standby|running|streaming|stopped|unknown|nofailover|Maintenance)\b/,
  /\b(PRIMARY|SECONDARY|ARBITER|RECOVERING|reachable)\b|"arbiterOnly": true/,
  /\b(un)?healthy\b|\bFailed\b|\balarm:|\blearner\b|\| +true \| +false \|/,
  /\brole:\w+|\bstate=\w+|\bmin_slaves|\bNOQUORUM\b|\b(STARTED|UNASSIGNED)\b/,
].map(({ source }) => source).join("|"), "g");
const shown = (text) => [...new Set(text.match(ROLES_AND_STATES))].sort().join();

for (const [system, statusOutputs] of Object.entries(STATUS_OUTPUTS)) {
  const read = (file) => readFileSync(new URL(`${system}/${file}`, LAB), "utf8");
  const outputs = (file) => [read(file), ...read(file).split(NEXT_OUTPUT)];
  const { trials } = JSON.parse(read("trials.json"));
  const healthy = outputs(trials.find(({ state }) => state === "healthy").file).map(shown);

  test(`${system}: the trials cover five damaged states, pairs, and both outcomes`, () => {
    const damaged = new Set(trials.map(({ state }) => state).filter((state) => !UNDAMAGED.test(state)));
    assert.ok(damaged.size >= LEAST_DAMAGED_STATES, [...damaged].join());
    assert.ok(trials.some(({ off }) => Array.isArray(off)));
    assert.deepEqual(new Set(trials.map(({ writesAfter }) => writesAfter)), new Set([true, false]));
  });

  for (const { state, file, off, leader, writesAfter } of trials) {
    test(`${system}, ${state}: we don't contradict that writes ${writesAfter ? "went on" : "stopped"} without ${off}`, () => {
      // A Redis master doesn't print its own address.
      const names = [off].flat().map((name) => name === leader ? "master" : name);
      for (const [at, text] of outputs(file).entries()) {
        // `_cat/shards` lists only nodes with data, so alone it can't be asked about any other.
        const isListed = (name) => system !== "opensearch" || new RegExp(`\\b${name}\\b`).test(text);
        const { ok, headline } = judgeCluster(text, { off: names.filter(isListed) });
        const message = `${at ? `output ${at} of ` : ""}${file}: ${headline}`;
        if (state === "healthy" && names.length === 1 && at <= statusOutputs) assert.equal(ok, true, message);
        if (ok && !writesAfter) {
          // One output alone may look just like that of a healthy cluster. Its headline must then have the condition.
          assert.ok(at > 0 && shown(text) === healthy[at], message);
          assert.match(headline, /, unless /, message);
        } else {
          assert.ok(ok !== !writesAfter || !names.some(isListed), message);
        }
      }
    });
  }
}
