/** The `drill` command, which runs the standard failures against one or more clusters on all cores. */
import { formatList } from "../base/formatText.ts";
import { groupBy } from "../base/groupBy.ts";
import { removeControlCharacters } from "../data/formats/controlCharacters.ts";
import { formatDrillMarkdown } from "../drill/drillMarkdown.ts";
import { planDrill } from "../drill/drillPlan.ts";
import type { DrillTable, TrialRunner } from "../drill/drillTypes.ts";
import type { ClusterOrigin } from "./drill/changeFlags.ts";
import { formatDrillBrief } from "./drill/drillBrief.ts";
import { buildDrillClusters } from "./drill/drillColumns.ts";
import { formatDrillDetails, SUGGEST_HINT } from "./drill/drillDetails.ts";
import { hasLimit, listExceededLimits } from "./drill/drillLimits.ts";
import { DRILL_HELP, type DrillRequest, readDrillOptions } from "./drill/drillOptions.ts";
import { buildDrillReport } from "./drill/drillReport.ts";
import { type DrillOutcome, executeDrill } from "./drill/executeDrill.ts";
import type { DrillReport } from "./drill/reportTypes.ts";
import { wrap } from "./drill/tableLayout.ts";
import { runCommand, warn } from "./exit.ts";
import { type ProcessPool, withProcessPool } from "./processPool.ts";
import { TEXT_COLUMNS } from "./textLayout.ts";

/** Gives each warning once, with the names of its clusters unless it concerns all of them. */
function listWarnings({ columns }: DrillTable): readonly string[] {
  const all = columns.flatMap(({ name, warnings }) => warnings.map((text) => ({ name, text })));
  return groupBy(all, ({ text }) => text).map((same) =>
    same.length === columns.length
      ? same[0].text
      : `${formatList(same.map(({ name }) => `"${name}"`))}: ${same[0].text}`,
  );
}

/** Rewrites one line of a terminal. An empty text erases it. */
function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r${text === "" ? "" : `drill: ${text}`}\x1b[K`);
}

async function runOnAllCores(plan: DrillTable, request: DrillRequest): Promise<DrillOutcome> {
  try {
    return await withProcessPool((pool: ProcessPool<"drill">) => {
      const runner: TrialRunner = { run: (task, signal) => pool.run({ kind: "drill", task }, signal) };
      // A program or a build reads no advice, and should not wait for it.
      const remedy = request.format !== "json" && !hasLimit(request);
      return executeDrill(plan, { ...request, remedy }, runner, showProgress);
    });
  } finally {
    showProgress("");
  }
}

function formatOutput(
  { format, details, suggest }: DrillRequest,
  outcome: DrillOutcome,
  report: DrillReport,
  exceeded: readonly string[],
  origins: readonly ClusterOrigin[],
): string {
  if (format === "json") return `${JSON.stringify(report, undefined, 2)}\n`;
  if (format === "text")
    return details
      ? formatDrillDetails(outcome, exceeded, origins)
      : formatDrillBrief(outcome, exceeded, suggest, origins);
  const markdown = formatDrillMarkdown(outcome.table, outcome);
  return markdown.split("\n").map(removeControlCharacters).join("\n");
}

async function main(args: readonly string[]): Promise<number> {
  const request = readDrillOptions(args);
  const clusters = buildDrillClusters(request);
  const plan = planDrill(clusters, request.seeds);
  // A program that reads stderr gets one line for each warning.
  warn(
    listWarnings(plan).map(removeControlCharacters),
    process.stderr.isTTY ? (text) => wrap(text, TEXT_COLUMNS) : undefined,
  );
  const outcome = await runOnAllCores(plan, request);
  const report = buildDrillReport(outcome);
  const exceeded = listExceededLimits(report, request).map(removeControlCharacters);
  process.stdout.write(formatOutput(request, outcome, report, exceeded, clusters));
  if (request.format !== "text") {
    // Only in a terminal, because a program may take any line on stderr for a problem.
    if (process.stderr.isTTY && outcome.suggestions.length === 0) console.error(SUGGEST_HINT);
    for (const line of exceeded) console.error(line);
  }
  return exceeded.length === 0 ? 0 : 3;
}

await runCommand(DRILL_HELP, main);
