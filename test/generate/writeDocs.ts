/**
 * `npm run docs:generate -- NAME…` rewrites generated files. A name is a page, such as `scenario`, or else `schema`
 * or `scores`. Without names it rewrites everything, which takes minutes because of the scores.
 */
import { execSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { formatJsonSchema } from "../../src/data/scenarios/schema.ts";
import { collectEvidence, scorePreset } from "../real/scoring/evidence.ts";
import { renderSimulatedCells, SIMULATED_CELLS_FILE } from "../real/scoring/simulatedCells.ts";
import { OUTAGE_PLOT, renderOutagePlot } from "./outagePlot.ts";
import { REAL_SCORES_FILE, renderRealScores } from "./realScores.ts";
import { RECORDED_RUNS, renderRecordedRuns } from "./recordedRuns.ts";
import { GENERATED_PAGES, regenerateSections, type Sections } from "./referenceSections.ts";
import { renderScorePages } from "./scorePages.ts";

const ROOT = new URL("../../", import.meta.url);
const SCHEMA = "public/scenario.schema.json";

function writePage(path: string, sections: Sections): void {
  const file = new URL(path, ROOT);
  writeFileSync(file, regenerateSections(readFileSync(file, "utf8"), sections));
}

function writeSchema(): void {
  writeFileSync(new URL(SCHEMA, ROOT), formatJsonSchema());
  execSync(`npx biome format --write ${SCHEMA}`, { cwd: ROOT });
}

function writeScores(): void {
  writeFileSync(SIMULATED_CELLS_FILE, renderSimulatedCells());
  const evidence = collectEvidence();
  for (const [path, sections] of Object.entries(renderScorePages(evidence))) writePage(path, sections);
  writeFileSync(new URL(OUTAGE_PLOT, ROOT), renderOutagePlot(evidence));
  writeFileSync(new URL(RECORDED_RUNS, ROOT), renderRecordedRuns());
  writeFileSync(
    new URL(REAL_SCORES_FILE, ROOT),
    renderRealScores((preset) => scorePreset(evidence, preset)),
  );
}

const targets = [
  ...Object.entries(GENERATED_PAGES).map(([path, sections]) => ({
    name: basename(path, ".md"),
    write: () => writePage(path, sections),
  })),
  { name: "schema", write: writeSchema },
  { name: "scores", write: writeScores },
];

const known = targets.map(({ name }) => name);
const wanted = process.argv.slice(2).map((name) => basename(name, ".md"));
const unknown = wanted.find((name) => !known.includes(name));
if (unknown !== undefined) {
  process.stderr.write(`Nothing is generated for "${unknown}". Choose from ${known.join(", ")}.\n`);
  process.exit(2);
}
for (const { name, write } of targets) if (wanted.length === 0 || wanted.includes(name)) write();
