/**
 * `npm run bench` prints the median of several runs for each benchmark, with a calibration score. Judge a change by
 * ratios on one machine, never by absolute times. Optional arguments:
 *
 * - `headless`, `memory`, `comlink`, `page`, `seek`, `following`, `causes`, `search`, `hnsw`, `map`, `link`, `phones`,
 *   `drill`, `drill-50`, `drill-200`, `texts`, `texts-growth`, `texts-page`: run only these benchmarks.
 * - `downloads`: print only the download sizes of the build in dist.
 * - `against DIR`: compare headless speed with another checkout.
 * - `drill-against DIR`: compare the speed of drills with another checkout, which must be built.
 * - `texts-against MODULE`: compare the speed of embedding texts with a reference module.
 * - `loading DIST...`: compare the loading cost of builds.
 * - `frames DIST...`: compare the frame rate and the main thread's load of builds, with nine busy replicas.
 * - `frames-diagram DIST...`, `frames-vectors DIST...`: the same with and without the message diagram, or with 50,000
 *   imported vectors. For all three, `BENCH_SLOWDOWN=2` imitates a processor of half the speed.
 * - `numbers DIST`: measure the cost of dragging each what-if value in the lessons.
 */

import { benchmarkCauses } from "./causes.ts";
import { benchmarkComlink } from "./comlink.ts";
import { benchmarkAgainstCheckout } from "./compareCheckouts.ts";
import { benchmarkDownloads } from "./downloads.ts";
import { benchmarkDrill, benchmarkDrillAgainst, benchmarkDrillGrowth, benchmarkLargeDrill } from "./drill.ts";
import { benchmarkEmbeddingMap } from "./embeddingMap.ts";
import { benchmarkFollowing } from "./following.ts";
import { benchmarkFrames, SCENES } from "./frames.ts";
import { benchmarkHeadless } from "./headless.ts";
import { benchmarkHnsw } from "./hnsw.ts";
import { benchmarkLinkSize } from "./linkSize.ts";
import { benchmarkLoading } from "./loading.ts";
import { type BenchmarkResult, describeMachine, formatResultRow } from "./measure.ts";
import { benchmarkMemory } from "./memory.ts";
import { benchmarkPage } from "./page.ts";
import { benchmarkPhones } from "./phones.ts";
import { benchmarkSeeking } from "./scrubbing.ts";
import { benchmarkSearch } from "./search.ts";
import { benchmarkTextEmbedding } from "./textEmbedding.ts";
import { benchmarkTextGrowth } from "./textGrowth.ts";
import { benchmarkTextImport } from "./textImport.ts";
import { benchmarkWhatIf } from "./whatIf.ts";

const parts: Readonly<Record<string, () => Promise<readonly BenchmarkResult[]>>> = {
  headless: benchmarkHeadless,
  memory: benchmarkMemory,
  comlink: benchmarkComlink,
  downloads: benchmarkDownloads,
  page: benchmarkPage,
  seek: benchmarkSeeking,
  following: benchmarkFollowing,
  causes: benchmarkCauses,
  search: benchmarkSearch,
  texts: benchmarkTextEmbedding,
  "texts-growth": benchmarkTextGrowth,
  "texts-page": benchmarkTextImport,
  hnsw: benchmarkHnsw,
  map: benchmarkEmbeddingMap,
  link: benchmarkLinkSize,
  phones: benchmarkPhones,
  drill: benchmarkDrill,
  "drill-50": benchmarkLargeDrill,
  "drill-200": benchmarkDrillGrowth,
};

const given = process.argv.slice(2);
const [first, ...folders] = given;
const [other] = folders;
const ofFolders =
  other === undefined
    ? undefined
    : new Map([
        ["against", () => benchmarkAgainstCheckout(other)],
        ["drill-against", () => benchmarkDrillAgainst(other)],
        ["texts-against", () => benchmarkTextEmbedding(other)],
        ["loading", () => benchmarkLoading(folders)],
        ["frames", () => benchmarkFrames(folders, SCENES.stage)],
        ["frames-diagram", () => benchmarkFrames(folders, SCENES.diagram)],
        ["frames-vectors", () => benchmarkFrames(folders, SCENES.vectors)],
        ["numbers", () => benchmarkWhatIf(other)],
      ]).get(first ?? "");
const asked = ofFolders === undefined ? given : [];
const unknown = asked.filter((name) => !(name in parts));
if (unknown.length > 0) {
  const known = [
    ...Object.keys(parts),
    "against DIR",
    "drill-against DIR",
    "texts-against MODULE",
    "loading DIST...",
    "frames DIST...",
    "frames-diagram DIST...",
    "frames-vectors DIST...",
    "numbers DIST",
  ];
  console.error(`There is no bench part ${unknown.join(", ")}; there are ${known.join(", ")}.`);
  process.exit(2);
}

console.log(`${describeMachine()}\n`);
console.log("| what | median | spread | calibration | to hold |");
console.log("| --- | --- | --- | --- | --- |");
const measures = Object.entries(parts).flatMap(([name, measure]) =>
  asked.length === 0 || asked.includes(name) ? [measure] : [],
);
for (const measure of ofFolders === undefined ? measures : [ofFolders]) {
  for (const figure of await measure()) console.log(formatResultRow(figure));
}
