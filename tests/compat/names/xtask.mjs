// The commands of `cargo xtask`, their flags, and the steps of `test`. The help is printed from the tables that run the commands
// and the steps, so it can be trusted for those. Flags are tried.
import { spawnSync } from "node:child_process";

export function xtaskNames(xtask) {
  const help = run(xtask, "help").stdout;
  const usages = [...help.matchAll(/^ {2}(\w+)(.*)/gm)].map(([, command, usage]) => ({ command, usage }));
  const flags = usages.flatMap(({ command, usage }) =>
    [...usage.matchAll(/\[(--[\w-]+) ([^\]]+)\]/g)].map(([, flag, values]) => ({ command, flag, values })));
  // Without its value, a known flag stops the command before it does anything.
  const known = flags.filter(({ command, flag }) => run(xtask, command, flag).stderr.includes(`${flag} needs a value`));
  const aliases = ["--help", "-h"].filter((alias) => run(xtask, alias).stdout === help);
  return {
    "command of xtask": [...usages.map(({ command }) => command), ...aliases],
    "flag of xtask": known.flatMap(flagNames),
    "step of xtask test": /^steps of test: (.*)/m.exec(help)?.[1].split(" ") ?? [],
  };
}

/** A flag, and each of its values if the help lists them, as in `[--family raft|commit]`. */
function flagNames({ command, flag, values }) {
  const choices = values.includes("|") ? values.split("|") : [];
  return [`${command} ${flag}`, ...choices.map((choice) => `${command} ${flag} ${choice}`)];
}

function run(program, ...args) {
  const { error, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (error) throw error;
  return { stdout, stderr };
}
