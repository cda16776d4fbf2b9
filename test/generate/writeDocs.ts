/** `npm run docs:generate` rewrites the generated sections of the manual, the plot of real outages and the drill's copy of them. */
import { readFileSync, writeFileSync } from "node:fs";
import { collectEvidence } from "../real/scoring/evidence.ts";
import { OUTAGE_PLOT, renderOutagePlot } from "./outagePlot.ts";
import { RECORDED_RUNS, renderRecordedRuns } from "./recordedRuns.ts";
import { GENERATED_PAGES, regenerateSections } from "./referenceSections.ts";
import { renderScorePages } from "./scorePages.ts";

const ROOT = new URL("../../", import.meta.url);
const evidence = collectEvidence();

for (const [path, sections] of [GENERATED_PAGES, renderScorePages(evidence)].flatMap((pages) =>
  Object.entries(pages),
)) {
  const file = new URL(path, ROOT);
  writeFileSync(file, regenerateSections(readFileSync(file, "utf8"), sections));
}
writeFileSync(new URL(OUTAGE_PLOT, ROOT), renderOutagePlot(evidence));
writeFileSync(new URL(RECORDED_RUNS, ROOT), renderRecordedRuns());
