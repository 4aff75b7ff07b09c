// Estimates how many nodes the suggested design needs. The link runs the same numbers in the playground.
// choose.js calls `showSize`.

const COPIES = 3;
/** The highest load on a normal day. If a third of the nodes fail, the others still stay below 100%. */
const MAX_LOAD = 0.6;
/** The playground simulates the load of at most this many nodes. */
const MAX_SIMULATED = 64;

const count = (number) => number.toLocaleString("en");
const percent = (share) => `${count(Math.round(share * 100))}%`;

/** One estimate for each way in which a design grows. `settings` describe its cluster to the playground. */
const estimates = {
  partitions({ writes, reads, capacity }, { hasRegions, isDiskFull }) {
    const work = writes * COPIES + reads;
    const perCopy = Math.max(1, Math.ceil(work / (capacity * MAX_LOAD * COPIES))), nodes = perCopy * COPIES;
    const place = hasRegions ? "region" : "rack";
    const disk = `Disk space may need more nodes: each of these stores ${perCopy > 1 ? `1/${count(perCopy)}` : "all"} of your data. `;
    return {
      nodes,
      title: `${isDiskFull ? "At least " : ""}${count(nodes)} nodes, each ${percent(work / (nodes * capacity))} busy`,
      text: `That is ${count(perCopy)} in each of three ${place}s, with room to lose a whole ${place}. `
        + (isDiskFull ? disk : "")
        + `Each write goes to ${COPIES} copies and each read to one, so the nodes do ${count(work)} operations per second. `
        + "Cassandra at QUORUM reads two copies: for it, enter twice as many reads.",
      settings: `parts=${nodes}&rf=${COPIES}`,
    };
  },
  replicas({ writes, reads, capacity }) {
    const room = capacity * MAX_LOAD - writes;
    if (room <= 0) return outgrown(writes / capacity, "from the writes alone. More replicas don’t help, because each must apply every write");
    const nodes = Math.max(COPIES, Math.ceil(reads / room));
    return {
      nodes,
      title: `${count(nodes)} nodes, each ${percent((writes + reads / nodes) / capacity)} busy`,
      text: "Every node applies every write, and they share the reads.",
      settings: `parts=1&rf=${nodes}&reads=any`,
    };
  },
  standby({ writes, reads, capacity }) {
    const load = (writes + reads) / capacity;
    if (load > MAX_LOAD) return outgrown(load, "because it answers every request");
    return { nodes: 2, title: `2 nodes, the leader ${percent(load)} busy`, text: "The leader answers every request.", settings: "parts=1&rf=2" };
  },
};

const outgrown = (load, why) => ({
  title: load > 1 ? "One leader is not enough" : "One leader has little room left",
  text: `It would be ${percent(load)} busy, ${why}. Take a bigger server, or choose another bottleneck in question 1.`,
});

function showSize(form, design, answers) {
  const [title, text] = form.querySelector("[role=status]").children, link = form.querySelector("a");
  const numbers = Object.fromEntries([...form.elements].map((field) => [field.name, field.valueAsNumber]));
  const wrong = form.querySelector("input:invalid");
  const estimate = wrong
    ? { title: "Can’t compute this", text: `Enter a whole number from ${count(+wrong.min)} to ${count(+wrong.max)}.` }
    : estimates[design.dataset.growth](numbers, { hasRegions: Boolean(design.dataset.regions), isDiskFull: answers.need === "disk" });
  title.textContent = estimate.title;
  text.textContent = estimate.text;
  link.hidden = !(estimate.nodes <= MAX_SIMULATED);
  const requests = numbers.writes + numbers.reads, mix = Math.round(1e6 * numbers.writes / requests);
  link.hash = `v=1&s=outgrown&cures=none&surge=0&nodes=${estimate.nodes}&${estimate.settings}`
    + `&cap=${numbers.capacity}&rps=${requests}&mix=${mix}ppm`;
}
