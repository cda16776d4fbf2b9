/**
 * `npm run bench`: the figures of docs/performance.md. Each is the median of several runs, beside the score of a
 * calibration loop. A change is judged by the ratio on one machine, never by an absolute time.
 *
 *     npm run bench                  everything
 *     npm run bench -- headless      one part: headless, memory, comlink, page, search, hnsw, map, link, phones
 *     npm run bench -- against DIR   the speed of headless runs beside that of another checkout
 *     npm run bench -- loading DIST...   the cost of a visit, for each folder with a built page
 *     npm run bench -- frames DIST...    the processor time of a frame, for each folder with a built page
 *     npm run bench -- numbers DIST      the cost of moving each number of the lessons
 */
import { against } from "./against.ts";
import { comlink } from "./comlink.ts";
import { frames } from "./frames.ts";
import { headless } from "./headless.ts";
import { hnsw } from "./hnsw.ts";
import { link } from "./link.ts";
import { loading } from "./loading.ts";
import { map } from "./map.ts";
import { type Figure, machine, row } from "./measure.ts";
import { memory } from "./memory.ts";
import { numbers } from "./numbers.ts";
import { page } from "./page.ts";
import { phones } from "./phones.ts";
import { search } from "./search.ts";

const parts: Readonly<Record<string, () => Promise<readonly Figure[]>>> = {
  headless,
  memory,
  comlink,
  page,
  search,
  hnsw,
  map,
  link,
  phones,
};

const given = process.argv.slice(2);
const [first, ...folders] = given;
const [other] = folders;
const ofFolders =
  other === undefined
    ? undefined
    : new Map([
        ["against", () => against(other)],
        ["loading", () => loading(folders)],
        ["frames", () => frames(folders)],
        ["numbers", () => numbers(other)],
      ]).get(first ?? "");
const asked = ofFolders === undefined ? given : [];
const unknown = asked.filter((name) => !(name in parts));
if (unknown.length > 0) {
  const known = [...Object.keys(parts), "against DIR", "loading DIST...", "frames DIST...", "numbers DIST"];
  console.error(`There is no bench part ${unknown.join(", ")}; there are ${known.join(", ")}.`);
  process.exit(2);
}

console.log(`${machine()}\n`);
console.log("| what | median | spread | calibration | to hold |");
console.log("| --- | --- | --- | --- | --- |");
const measures = Object.entries(parts).flatMap(([name, measure]) =>
  asked.length === 0 || asked.includes(name) ? [measure] : [],
);
for (const measure of ofFolders === undefined ? measures : [ofFolders]) {
  for (const figure of await measure()) console.log(row(figure));
}
