// Recorded histories of any length.
import { dice, list } from "./case.mjs";

const CLIENTS = 5;

/**
 * A correct history in Jepsen's EDN. All clients send a request, and then all get their response.
 * @param {number} operations
 * @param {(at: number, roll: (below: number) => number) => [string, unknown, unknown]} execute Returns the name of an operation,
 *   the value of its request and the value of its response.
 */
function jepsen(operations, execute) {
  const roll = dice();
  return list(operations / CLIENTS, (round) => {
    const done = list(CLIENTS, (client) => execute(round * CLIENTS + client, roll));
    return ["invoke", "ok"].flatMap((type, phase) =>
      done.map(([name, ...values], client) => `{:process ${client}, :type :${type}, :f :${name}, :value ${values[phase]}}`));
  }).flat().join("\n");
}

/**
 * @param {number} operations
 * @param {number} values The number of different values that are written.
 * @param {number} [staleAt] From this operation on, the next read returns the first value, which is never written again.
 */
export function register(operations, values, staleAt = Infinity) {
  let value = 0;
  return jepsen(operations, (at, roll) => {
    if (at >= staleAt) {
      staleAt = Infinity;
      return ["read", "nil", 0];
    }
    if (at > 0 && roll(2)) return ["read", "nil", value];
    value = at && 1 + (at % values);
    return ["write", value, value];
  });
}

/**
 * Reads, writes and appends on one key, as in Porcupine's tests.
 * @param {number} operations
 */
export function appends(operations) {
  let text = "";
  return jepsen(operations, (at, roll) => {
    const name = ["get", "get", "append", "append", "put"][roll(5)], part = `${at};`;
    if (name !== "get") text = name === "put" ? part : text + part;
    return name === "get" ? [name, "nil", `"${text}"`] : [name, `"${part}"`, `"${part}"`];
  }).replaceAll(":value", ':key "k", :value');
}

/** @param {number} operations */
export function counter(operations) {
  let sum = 0;
  return jepsen(operations, (_, roll) => (roll(2) ? ["read", "nil", sum] : (sum++, ["add", 1, 1])));
}

/** @param {number} operations */
export const set = (operations) =>
  jepsen(operations, (at) => (at < operations - 1 ? ["add", at, at] : ["read", "nil", `#{${list(at, String).join(" ")}}`]));

/** @param {number} operations */
export function bank(operations) {
  const balances = list(4, () => 1_000_000);
  return jepsen(operations, (_, roll) => {
    if (roll(2)) return ["read", "nil", `{${balances.map((balance, account) => `${account} ${balance}`).join(", ")}}`];
    const from = roll(4), to = (from + 1) % 4, transfer = `{:from ${from}, :to ${to}, :amount 1}`;
    balances[from]--;
    balances[to]++;
    return ["transfer", transfer, transfer];
  });
}

/**
 * Transactions that read one key and then change another. Each key is only used for a while.
 * @param {number} operations
 * @param {"append" | "w"} change Appends to lists, or writes registers.
 */
export function transactions(operations, change) {
  const written = list(operations, () => /** @type {number[]} */ ([]));
  return jepsen(operations, (at, roll) => {
    const [read, changed] = list(2, () => (at >> 4) + roll(3));
    const seen = change === "append" ? `[${written[read].join(" ")}]` : (written[read].at(-1) ?? "nil");
    written[changed].push(at);
    const [request, response] = ["nil", seen].map((value) => `[[:r ${read} ${value}] [:${change} ${changed} ${at}]]`);
    return ["txn", request, response];
  });
}

/**
 * Writes and reads that all start and end at the same instants, as with a clock that is too coarse.
 * @param {number} operations
 */
export const simultaneous = (operations) =>
  ["client,action,value,start,end", ...list(operations, (at) => `${at % CLIENTS},${at % 4 ? "write" : "read"},${at % 3},0,1`)].join("\n");
