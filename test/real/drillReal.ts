// `npm run drill:real` runs the drill's failures on real servers, and prints them beside the simulated results.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { z } from "zod";
import { assertDefined } from "../../src/base/assert.ts";
import { plural } from "../../src/base/formatText.ts";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { listExceededLimits } from "../../src/cli/drill/drillLimits.ts";
import { runCommand, warn } from "../../src/cli/exit.ts";
import { removeControlCharacters } from "../../src/data/formats/controlCharacters.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";
import { checkNamespaces, checkServers } from "./command/checkSystem.ts";
import { type Comparison, formatComparisons, toCheckedCluster } from "./command/comparisonText.ts";
import {
  buildPrediction,
  buildRecording,
  checkNewFile,
  checkUnseen,
  saveNewFile,
  type Versions,
} from "./command/evidenceFiles.ts";
import { exitWithParent } from "./command/parentWatch.ts";
import { type Batch, planBatch } from "./command/planBatch.ts";
import { createProgress } from "./command/progress.ts";
import { REAL_HELP, type RealRequest, readRealOptions } from "./command/realOptions.ts";
import { runBatch } from "./command/runBatch.ts";
import { RunStore, readRigSource } from "./command/runStore.ts";
import { launchTrial } from "./rig/launchTrial.ts";
import { scoreRecording } from "./scoring/scoreRecording.ts";

const ROOT = new URL("../../", import.meta.url);
const RUNS_FOLDER = fileURLToPath(new URL(".real-drill", ROOT));

function report(line: string): void {
  console.error(removeControlCharacters(line));
}

function readVersions({ database }: Batch): Versions {
  const manifest = readFileSync(new URL(`node_modules/${database.client}/package.json`, ROOT), "utf8");
  const { version } = z.object({ version: z.string() }).parse(JSON.parse(manifest));
  return { servers: checkServers(database), client: `${database.client} ${version}` };
}

async function compare(
  batch: Batch,
  versions: Versions,
  request: RealRequest,
): Promise<Comparison & { readonly missingRuns: number }> {
  const store = new RunStore(RUNS_FOLDER, [versions, readRigSource()]);
  const all = [batch.control, ...batch.runs];
  if (request.isFresh) for (const run of all) store.forget(run);
  const countMissing = (runs = all): number => runs.filter((run) => store.read(run) === undefined).length;
  report(batch.column.name);
  const kept = batch.runs.length - countMissing([...batch.runs]);
  if (kept > 0)
    report(`Keeping ${plural(kept, "finished run")} of an earlier call. Use --fresh to run everything again.`);
  const host = { store, launch: launchTrial, onEvent: createProgress(report) };
  if (!(await runBatch(batch, request.jobs ?? batch.database.jobs, host)))
    report("This machine is overloaded even with one run at a time. Stop other work on it, or use a smaller cluster.");
  const recording = buildRecording(batch, store, versions);
  const scores = scoreRecording({ name: recording.about, ...recording }, request.seedCount);
  return { recording, scores, omitted: batch.omitted, missingRuns: countMissing() };
}

async function main(args: readonly string[]): Promise<number> {
  const request = readRealOptions(args);
  const { columns, seeds } = planDrill(buildDrillClusters(request), request.seedCount);
  const batches = columns.map((column) => planBatch(column, request));
  warn([...new Set(columns.flatMap(({ warnings }) => warnings))].map(removeControlCharacters));
  if (request.predict !== undefined) {
    checkNewFile("predict", request.predict, batches);
    const batch = assertDefined(batches[0], "a cluster");
    checkUnseen(request.predict, batch, RUNS_FOLDER);
    const file = saveNewFile("predict", request.predict, buildPrediction(batch, seeds));
    report(`Saved ${file}. Commit it, and then repeat this command with --record instead of --predict.`);
    return 0;
  }
  if (request.record !== undefined) checkNewFile("record", request.record, batches);
  checkNamespaces();
  exitWithParent();
  process.once("SIGINT", () => {
    report("Interrupted. Repeat the command, without --fresh, to continue with the unfinished runs.");
    process.exit(130);
  });
  const prepared = batches.map((batch) => ({ batch, versions: readVersions(batch) }));

  const comparisons = [];
  for (const { batch, versions } of prepared) comparisons.push(await compare(batch, versions, request));
  report("");
  console.log(formatComparisons(comparisons, request.format));
  const missingRuns = comparisons.reduce((sum, comparison) => sum + comparison.missingRuns, 0);
  if (missingRuns > 0) {
    report(`There is no result for ${plural(missingRuns, "run")}. Repeat the command, without --fresh, to try again.`);
    return 1;
  }
  if (request.record !== undefined)
    report(`Saved ${saveNewFile("record", request.record, assertDefined(comparisons[0], "a cluster").recording)}.`);
  const exceeded = listExceededLimits({ clusters: comparisons.map(toCheckedCluster) }, request);
  for (const line of exceeded) report(line);
  return exceeded.length > 0 ? 3 : 0;
}

await runCommand(REAL_HELP, main);
