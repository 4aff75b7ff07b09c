// Leads a question that names a system or a quorum, and a symptom, to that row of "What can go wrong?".
import { familiesIn } from "./systems.js";

/** @typedef {import("./numbers.js").System} System */

const DATA = "(?:data|writes?|messages?|records?|rows?|transactions?|commits?|documents?|keys?|events?|updates?)";
/**
 * The more special symptoms come first, because "can't read my own write" also sounds like stopped reads.
 * @type {[id: string, title: string, pattern: RegExp][]}
 */
const SYMPTOMS = [
  ["own-write", "Can a client miss its own write?", /\b(read.(your|my|its|their).(own.)?writes?|own writes?|read.after.write|(just|right after) (wrote|writing|inserted))\b/],
  ["deleted-returns", "Can a deleted row return?", /\b(deleted?\b.*\b(back|returns?|reappear\w*)|(back|returns?|reappear\w*|reviv\w+)\b.*\bdeleted|zombies?|resurrect\w*)\b/],
  ["failed-yet-saved", "Can a failed write show up anyway?", /\b(time(d )?outs?|failed|errors?)\b.*\b(but|yet|still|anyway)\b.*\b(saved|written|applied|committed|there|succeed\w*)\b/],
  ["applied-twice", "Can a write be applied twice?", new RegExp(`\\b(duplicated? ${DATA}|duplicates|(applied|written|delivered|inserted) twice)\\b`)],
  ["two-writers", "Can two leaders confirm writes?", /\b(split.?brain|(two|2|both|dual) (leaders|masters|primaries))\b/],
  ["overwritten", "Can writes overwrite each other?", /\b(overwrit\w+|lost updates?)\b/],
  ["old-read", "Can a read return old data?", /\b(stale|outdated|(old|older) (data|values?|reads?)|inconsistent reads?)\b/],
  ["lost-write", "Can an acknowledged write be lost?", new RegExp(`\\b(${DATA} (\\w+ ){0,2}(loss|lost|disappear\\w*)|(lose|loses|losing|lost|loss of) (\\w+ )?${DATA})\\b`)],
  ["writes-stop", "When do writes stop?", /\b(writes? (\w+ )?(stop|hang|block)\w*|(can.?t|cannot|unable to) write|stops? (accepting|taking) writes)\b|(?=.*\b(down|dies|fails|crash\w*)\b).*\b(not working|stops? working|unavailable)\b/],
  ["reads-stop", "When do reads stop?", /\b(reads? (\w+ )?(stop|hang|block)\w*|(can.?t|cannot|unable to) read)\b/],
];

/**
 * The settings that people name in a question: the system, the pattern of the value, the short name, and the real one.
 * @type {[string, RegExp, string, string][]}
 */
const SETTINGS = [
  ["kafka", /\backs ?[=:]? ?(0|1|all)\b/, "acks", "acks"],
  ["kafka", /\bmin.?(?:insync.?replicas|isr) ?[=:]? ?([1-3])\b/, "mir", "min.insync.replicas"],
  ["mongodb", /\b(?:w|write.?concern) ?[=:]? ?([0-3]|majority)\b/, "w", "w"],
  ["mongodb", /\b(secondary)\b/, "rp", "readPreference"],
  ["postgresql", /\bsynchronous.commit ?[=:]? ?(off|local|on|remote_write|remote_apply)\b/, "sc", "synchronous_commit"],
  ["postgresql", /\bsynchronous.standby.names ?[=:]? ?'?((?:any|first) [12])\b/, "ssn", "synchronous_standby_names"],
  ["postgresql", /\bsynchronous.mode ?[=:]? ?(on)\b/, "sm", "synchronous_mode"],
  ["cassandra", /\b((?:local_)?(?:quorum|one)|all)\b(?= writes?\b)|\bwrit\w+ (?:at |with )?((?:local_)?(?:quorum|one)|all)\b/, "w", "writes"],
  ["cassandra", /\b((?:local_)?(?:quorum|one)|all)\b(?= reads?\b)|\bread\w* (?:at |with )?((?:local_)?(?:quorum|one)|all)\b/, "r", "reads"],
];
const MOST_NODES = 9;

/** @typedef {{ name: string, fields: string[], said: string[] }} Setup */

/**
 * @param {string} question
 * @param {System[]} systems
 * @returns {Setup | null}
 */
function realSystem(question, systems) {
  const [family, ...others] = familiesIn(question);
  const named = others.length ? [] : systems.filter(({ id }) => family?.ids.includes(id));
  // "Redis Cluster" is more exact than "Redis".
  const system = named.find(({ id }) => id.includes("-") && question.includes(id.replaceAll("-", " "))) ?? named.find(({ id }) => id === family.ids[0]);
  if (!system) return null;
  const given = SETTINGS.flatMap(([id, pattern, key, name]) => {
    const value = id === system.id && pattern.exec(question)?.slice(1).find(Boolean);
    return value ? [{ field: `${key}.${value.replace(/[_ ]/, "-")}`, said: `${name} = ${value}` }] : [];
  });
  const settings = given.length ? [`set=${given.map(({ field }) => field).join("_")}`] : [];
  return { name: system.name, fields: [`sys=${system.sys}`, ...settings], said: given.map(({ said }) => said) };
}

/**
 * @param {string} question
 * @returns {Setup | null}
 */
function quorum(question) {
  const [copies, write, read] = ["(?:n|rf)", "w", "r"].map((name) => Number(new RegExp(`\\b${name} ?= ?(\\d)\\b`).exec(question)?.[1]));
  if (!(write >= 1 && read >= 1 && Math.max(write, read) <= copies) || familiesIn(question).length) return null;
  return { name: `N = ${copies}, W = ${write}, R = ${read}`, fields: ["repl=leaderless", `nodes=${copies}`, `rf=${copies}`, `w=${write}`, `r=${read}`], said: [] };
}

/**
 * Null unless the question has a symptom, and one system or a quorum.
 * @param {string} words
 * @param {System[]} systems
 * @returns {import("./ranking.js").Entry | null}
 */
export function symptomOf(words, systems) {
  const question = words.toLowerCase(), symptom = SYMPTOMS.find(([, , pattern]) => pattern.test(question));
  const real = realSystem(question, systems), setup = real ?? quorum(question);
  if (!symptom || !setup) return null;
  const nodes = Number(/\b(\d+)[ -](?:node|server|broker|member)s?\b(?! (?:are |is )?(?:down|fail|crash))/.exec(question)?.[1]);
  const size = real && nodes >= 1 && nodes <= MOST_NODES ? [nodes] : [];
  const said = [...size.map((count) => `${count} ${count === 1 ? "node" : "nodes"}`), ...setup.said];
  const basis = !real ? "In a textbook model." : said.length ? `With ${said.join(", ")}, and otherwise its defaults.` : "With its default settings.";
  const fields = [...setup.fields, ...size.map((count) => `nodes=${count}`), `symptom=${symptom[0]}`];
  return {
    kind: "What can go wrong?",
    title: `${setup.name}: ${symptom[1]}`,
    text: `${basis} See how few failures it takes, and which setting prevents it.`,
    address: `systems/#v=2&s=blank&${fields.join("&")}`,
  };
}
