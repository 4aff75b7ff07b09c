// Measures contestants in alternating rounds: A B C, A B C, …

const ROUNDS = 11;
/** A slow case ends early, once it has had this many rounds and milliseconds. */
const ENOUGH = { rounds: 3, milliseconds: 1_000 };
/** The minimum length of a turn in nanoseconds. */
const TURN = 5_000_000;

/** Runs all contestants in alternating rounds and prints their times. */
export function measure(what, nodes, operations, contestants) {
  const turns = Object.entries(contestants).map(([name, turn]) => {
    const until = performance.now() + 50;
    let once = time(turn, 1);
    while (performance.now() < until) once = time(turn, 1);
    const times = Math.floor(TURN / once) + 1;
    return { name, turn, times, samples: [] };
  });
  const end = performance.now() + ENOUGH.milliseconds;
  for (let round = 0; round < ENOUGH.rounds || (round < ROUNDS && performance.now() < end); round += 1) {
    for (const { turn, times, samples } of turns) samples.push(time(turn, times) / times / operations);
  }
  for (const { name, samples } of turns) console.log([what, nodes, name, samples.join(" ")].join("\t"));
}

function time(turn, times) {
  const start = process.hrtime.bigint();
  for (let done = 0; done < times; done += 1) turn();
  return Number(process.hrtime.bigint() - start);
}
