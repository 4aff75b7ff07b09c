// Measures how long the open page takes for an edit. The script that uses it follows in the same function body.
const MEASURE = "quorate-edit";
const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
const rest = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/** Returns the milliseconds of our own work, without the browser's layout and painting. */
async function time(edit) {
  // Finish work that earlier edits left for idle time, so that it isn't measured here.
  await rest(60);
  await painted();
  performance.clearMeasures(MEASURE);
  edit();
  let work;
  for (let frames = 0; work === undefined; frames += 1) {
    if (frames > 300) throw new Error(`no ${MEASURE} was measured`);
    await painted();
    work = performance.getEntriesByName(MEASURE)[0]?.duration;
  }
  return work;
}
