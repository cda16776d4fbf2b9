/** The `drill` command, which runs the standard failures against one or more clusters on all cores. */
import { formatList } from "../base/formatText.ts";
import { groupBy } from "../base/groupBy.ts";
import { removeControlCharacters } from "../data/controlCharacters.ts";
import { formatDrillMarkdown } from "../data/drill/drillMarkdown.ts";
import { planDrill } from "../data/drill/drillPlan.ts";
import type { DrillTable, TrialRunner } from "../data/drill/drillTypes.ts";
import { buildDrillClusters } from "./drill/drillColumns.ts";
import { listExceededLimits } from "./drill/drillLimits.ts";
import { DRILL_HELP, type DrillRequest, readDrillOptions } from "./drill/drillOptions.ts";
import { buildDrillReport } from "./drill/drillReport.ts";
import { formatDrillSummary } from "./drill/drillSummary.ts";
import { type DrillOutcome, executeDrill } from "./drill/executeDrill.ts";
import type { DrillReport } from "./drill/reportTypes.ts";
import { runCommand, warn } from "./exit.ts";
import { type ProcessPool, withProcessPool } from "./processPool.ts";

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
      return executeDrill(plan, request, runner, showProgress);
    });
  } finally {
    showProgress("");
  }
}

function formatOutput({ format }: DrillRequest, outcome: DrillOutcome, report: DrillReport): string {
  if (format === "json") return `${JSON.stringify(report, undefined, 2)}\n`;
  if (format === "text") return formatDrillSummary(outcome);
  const markdown = formatDrillMarkdown(outcome.table, outcome);
  return markdown.split("\n").map(removeControlCharacters).join("\n");
}

async function main(args: readonly string[]): Promise<number> {
  const request = readDrillOptions(args);
  const clusters = buildDrillClusters(request);
  const plan = planDrill(clusters, request.seeds);
  warn(listWarnings(plan).map(removeControlCharacters));
  const outcome = await runOnAllCores(plan, request);
  const report = buildDrillReport(outcome);
  process.stdout.write(formatOutput(request, outcome, report));
  const exceeded = listExceededLimits(report, request).map(removeControlCharacters);
  if (exceeded.length === 0) return 0;
  if (request.format === "text") console.log(["\nFAILED (exit code 3)", ...exceeded].join("\n  "));
  else console.error(exceeded.join("\n"));
  return 3;
}

await runCommand(DRILL_HELP, main);
