// Prints the simulated and the real results side by side.
import { formatList } from "../../../src/base/formatText.ts";
import type { CheckedCluster } from "../../../src/cli/drill/drillLimits.ts";
import type { DrillRequest } from "../../../src/cli/drill/drillOptions.ts";
import { removeControlCharacters } from "../../../src/data/controlCharacters.ts";
import { formatAssignments } from "../../../src/data/databases/settings/settingTable.ts";
import { escapeMarkdown, formatMarkdownTable as formatTable } from "../../../src/data/markdown.ts";
import { nameCell } from "../scoring/recording.ts";
import type { CellScore } from "../scoring/scoreRecording.ts";
import { alignRows, formatTotal, listScoreRows } from "../scoring/scoreText.ts";
import type { NewRecording } from "./evidenceFiles.ts";

export interface Comparison {
  readonly recording: NewRecording;
  readonly scores: readonly CellScore[];
  readonly omitted: readonly string[];
}

const RULE =
  "Two results agree if they recover in the same way, both or neither lose writes, and their times are within 3 s or 25%.";

function listRemarks({ recording, scores, omitted }: Comparison): readonly string[] {
  const notes = recording.cells.flatMap((cell) =>
    cell.runs.flatMap(({ note }) => (note ? `${nameCell(cell)}: ${note}` : [])),
  );
  const { controlWaitSeconds } = recording;
  const faults = new Set(
    recording.cells.flatMap(({ runs }) =>
      runs.flatMap(({ faultSeconds }) => (faultSeconds ? `${faultSeconds} s` : [])),
    ),
  );
  return [
    ...(scores.length > 0 ? [`${formatTotal(scores)}.`, RULE] : []),
    ...(faults.size > 0 ? [`Faults were repaired after ${formatList([...faults], "or")}.`] : []),
    ...(controlWaitSeconds === undefined
      ? []
      : [
          `In the latest control run, without a fault, no write waited longer than ${Math.ceil(1_000 * controlWaitSeconds)} ms.`,
        ]),
    ...new Set(notes),
    ...omitted,
  ];
}

function describeServers({ servers, client, settings = {} }: NewRecording): readonly string[] {
  const versions = formatList(Object.entries(servers).map(([name, version]) => `${name} ${version}`));
  return [`Real servers: ${versions}, with the client ${client}.`, `Settings: ${formatAssignments(settings)}.`];
}

function formatText(comparison: Comparison): string {
  const { recording, scores } = comparison;
  const table = scores.length > 0 ? [alignRows(listScoreRows(scores)), ""] : [];
  return [
    removeControlCharacters(recording.about),
    ...describeServers(recording),
    "",
    ...table,
    ...listRemarks(comparison),
  ].join("\n");
}

function formatMarkdown(comparison: Comparison): string {
  const { recording, scores } = comparison;
  const [header = [], ...rows] = listScoreRows(scores);
  return [
    `## ${escapeMarkdown(removeControlCharacters(recording.about))}`,
    escapeMarkdown(describeServers(recording).join(" ")),
    formatTable(header, rows),
    listRemarks(comparison)
      .map((remark) => `- ${remark}`)
      .join("\n"),
  ].join("\n\n");
}

function toJson({ recording, scores, omitted }: Comparison): object {
  const { about, servers, client, setup, settings, controlWaitSeconds } = recording;
  const cells = scores.map(({ cell, predicted, ...verdict }) => ({ ...cell, simulated: predicted, ...verdict }));
  return { name: about, servers, client, setup, settings, controlWaitSeconds, cells, omitted };
}

export function formatComparisons(comparisons: readonly Comparison[], format: DrillRequest["format"]): string {
  if (format === "json") return JSON.stringify({ clusters: comparisons.map(toJson) }, undefined, 2);
  return comparisons.map(format === "text" ? formatText : formatMarkdown).join("\n\n");
}

/** The real results, for `--max-lost` and `--max-outage`. */
export function toCheckedCluster({ recording, scores }: Comparison): CheckedCluster {
  const failures = scores.map(({ cell, real }) => ({
    id: cell.failure,
    recovery: real.recovery,
    hasOutage: cell.runs.some(({ hasOutage }) => hasOutage),
    finished: true,
    lostWrites: { max: Math.max(...cell.runs.map(({ lostInTime, lostLate = 0 }) => lostInTime + lostLate)) },
    writeOutageSeconds: real.outageRange,
  }));
  return { name: recording.about, failures };
}
