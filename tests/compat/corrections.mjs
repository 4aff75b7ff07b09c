// Reads corrections.txt: the results that differ from a release on purpose, because the release was wrong.

/** Returns the accepted changes. Throws if a block has changes but doesn't start with a reason. */
export function readCorrections(text) {
  const blocks = text.split(/\n\s*\n/).map((block) => block.split("\n").map((line) => line.trim()));
  return new Set(blocks.flatMap((lines) => {
    const changes = lines.filter((line) => line && !line.startsWith("#"));
    if (changes.length && !/^# \S/.test(lines[0])) throw new Error(`corrections.txt gives no reason for: ${changes[0]}`);
    return changes;
  }));
}
