// Keeps the page fresh, and lets arrow keys move through the grid. Everything works without it.
"use strict";
const EVERY = 10_000;
const main = document.getElementById("main");
const state = document.getElementById("state");

function cells() {
  return [...document.querySelectorAll(".grid tbody tr:not([hidden])")]
    .map((row) => [...row.querySelectorAll("th > a, td > a")]).filter((links) => links.length);
}

// One stop for the Tab key in the whole grid; arrow keys do the rest.
function oneStop(current) {
  const all = cells().flat();
  const stop = all.includes(current) ? current : all[0];
  all.forEach((link) => { link.tabIndex = link === stop ? 0 : -1; });
}

main.addEventListener("keydown", (event) => {
  const grid = cells();
  const row = grid.findIndex((links) => links.includes(document.activeElement));
  const move = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }[event.key];
  if (row < 0 || !move) return;
  const next = grid[row + move[0]]?.[grid[row].indexOf(document.activeElement) + move[1]];
  if (next) {
    event.preventDefault();
    oneStop(next);
    next.focus();
  }
});

function namespacesOf(row) {
  return [...row.querySelectorAll("th a")].map((link) => link.textContent.split("/")[0]);
}

// Shows the rows that have all words of the filter. The whole name of a namespace selects only that one.
function filter() {
  const input = document.getElementById("filter");
  if (!input) return;
  input.closest("p").hidden = false;
  const words = input.value.toLowerCase().split(/[\s/]+/);
  const rows = [...document.querySelectorAll(".grid tbody tr")];
  const all = [...rows, ...document.querySelectorAll(".locality tbody tr")];
  const namespaces = new Set(all.flatMap(namespacesOf));
  const has = (row, word) => (namespaces.has(word) ? namespacesOf(row) : row.textContent.toLowerCase()).includes(word);
  all.forEach((row) => { row.hidden = !words.every((word) => has(row, word)); });
  const left = rows.filter((row) => !row.hidden).length;
  document.getElementById("matches").textContent = input.value ? `${left} of ${rows.length} rows` : "";
}

main.addEventListener("input", () => {
  filter();
  oneStop();
});

// Marks the copies of the pod under the pointer, and shows its line.
main.addEventListener("pointerover", (event) => {
  const pod = event.target.closest("[data-of]")?.dataset.of;
  main.querySelectorAll(".map [data-of]").forEach((part) => part.classList.toggle("lit", part.dataset.of === pod));
});

// What is the same stays as it is, with its focus and what is selected.
async function refresh() {
  if (document.hidden || !document.getElementById("about").textContent) return;
  try {
    const answer = await fetch(location.href);
    if (answer.status === 401) return location.reload();
    const next = new DOMParser().parseFromString(await answer.text(), "text/html");
    show(next.getElementById("main"));
    document.title = next.title;
    document.getElementById("about").textContent = next.getElementById("about").textContent || "Refreshed by itself.";
    state.textContent = "";
  } catch {
    state.textContent = "Holdfast does not answer. This page shows what it said last.";
  }
}

let shown = main.innerHTML;
function show(next) {
  if (next.innerHTML === shown) return;
  const focused = main.contains(document.activeElement) && document.activeElement.getAttribute("href");
  const open = [...main.querySelectorAll("details")].map((each) => each.open);
  shown = next.innerHTML;
  const input = document.getElementById("filter");
  const typing = input === document.activeElement;
  main.replaceChildren(...next.childNodes);
  if (input) document.getElementById("filter")?.replaceWith(input);
  filter();
  if (typing) input.focus({ preventScroll: true });
  main.querySelectorAll("details").forEach((each, i) => { each.open = open[i] ?? false; });
  const again = focused && [...main.querySelectorAll("a")].find((link) => link.getAttribute("href") === focused);
  oneStop(again);
  if (again) again.focus({ preventScroll: true });
}

// Back must not send the form again, so the entry of a result becomes a plain one that keeps the result.
if (main.querySelector("form.try")) {
  if (main.querySelector("#verdict, .error")) history.replaceState({ tried: main.innerHTML }, "", location.href);
  else if (history.state?.tried) main.innerHTML = history.state.tried;
}

// After Back, the browser fills in the filter once the page is there.
window.addEventListener("pageshow", () => setTimeout(() => { filter(); oneStop(); }));

filter();
oneStop();
setInterval(refresh, EVERY);
document.addEventListener("visibilitychange", refresh);
