// Edits the open page repeatedly, and returns the times in milliseconds for each kind of edit: { kind: [our work, …] }.
// Runs in the page as the body of an async function, after timing.js.
const ROUNDS = 7;
const button = (word) => () => [...document.querySelectorAll(".actions button")].find((it) => it.textContent.includes(word)).click();
const hash = (id) => () => {
  const choice = document.querySelector("select[name=hash]");
  choice.value = id;
  choice.dispatchEvent(new Event("change", { bubbles: true }));
};

document.querySelector("[name=settings]").click();
while (!document.querySelector("select[name=hash]")) await painted();
const chosen = document.querySelector("select[name=hash]").value;
const other = chosen === "xxh64" ? "murmur3-cassandra" : "xxh64";
const times = { "remove a node": [], "add a node": [], "another hash": [] };
for (let round = 0; round < ROUNDS; round += 1) {
  times["remove a node"].push(await time(button("Remove")));
  times["add a node"].push(await time(button("Add")));
  times["another hash"].push(await time(hash(other)));
  await time(hash(chosen));
}
return times;
