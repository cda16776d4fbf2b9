// Prints the simulated and the real results side by side.

import { formatList } from "../../../src/base/formatText.ts";
import { groupBy } from "../../../src/base/groupBy.ts";
import type { CheckedCluster, CheckedSearches } from "../../../src/cli/drill/drillLimits.ts";
import type { DrillRequest } from "../../../src/cli/drill/drillOptions.ts";
import { formatAssignments } from "../../../src/data/databases/settings/settingTable.ts";
import { removeControlCharacters } from "../../../src/data/formats/controlCharacters.ts";
import { escapeMarkdown, formatMarkdownTable as formatTable } from "../../../src/data/formats/markdown.ts";
import type { Harm } from "../scoring/harm.ts";
import { nameCell } from "../scoring/recording.ts";
import { type CellScore, listExcusingWarnings, type SearchScore } from "../scoring/scoreRecording.ts";
import { alignRows, listScoreRows, listTotals } from "../scoring/scoreText.ts";
import type { NewRecording } from "./evidenceFiles.ts";

export interface Comparison {
  readonly recording: NewRecording;
  readonly scores: readonly CellScore[];
  readonly omitted: readonly string[];
}

const RULE =
  "Writes agree if they recover in the same way, both or neither lose writes, and their times are within 3 s or 25%.";

const SEARCH_REMARKS = [
  "Searches agree if their outage, wrong answers and disagreement end in the same way and within the same tolerance, and both or neither lack most items. Less than 2 s counts as none.",
  "The watched time counts from the repair, and nothing later is known. The time to agreement leaves out a server's start.",
];

function explainRateLimit({ settings }: NewRecording): readonly string[] {
  const limit = settings?.update_rate_limit;
  if (limit === undefined) return [];
  return [
    limit === "default"
      ? "Qdrant chose its own update_rate_limit, so the results depend on this machine's number of cores."
      : `The rig set update_rate_limit to ${limit}, because Qdrant's default depends on the number of cores. Use --update-rate-limit default to keep that default.`,
  ];
}

/** A verdict judges only the figures, so this adds what the drill says beside them. */
function quoteWarnings(recording: NewRecording, scores: readonly CellScore[]): readonly string[] {
  const warnings = scores.flatMap((score) =>
    listExcusingWarnings({ ...recording, name: recording.about }, score, 1).map(({ text }) => ({
      text,
      failure: score.cell.failure,
    })),
  );
  return groupBy(warnings, ({ text }) => text).map(
    (same) => `For ${formatList([...new Set(same.map(({ failure }) => failure))])}, the drill warns: ${same[0].text}`,
  );
}

function listRemarks({ recording, scores, omitted }: Comparison): readonly string[] {
  const notes = recording.cells.flatMap((cell) =>
    cell.runs.flatMap(({ note }) => (note ? `${nameCell(cell)}: ${note}` : [])),
  );
  const { controlWaitSeconds } = recording;
  const searches = scores.filter((score) => score.side === "searches");
  const faults = new Set(
    recording.cells.flatMap(({ runs }) =>
      runs.flatMap(({ faultSeconds }) => (faultSeconds ? `${faultSeconds} s` : [])),
    ),
  );
  return [
    ...(scores.length > 0 ? [...listTotals(scores), RULE] : []),
    ...(searches.length > 0 ? SEARCH_REMARKS : []),
    ...(searches.some(({ real }) => real.unsearchableItems > 0)
      ? ["An unsearchable item is one that a server stored but did not find. It counts in no other figure."]
      : []),
    ...quoteWarnings(recording, scores),
    ...explainRateLimit(recording),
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
  const [header = [], ...rows] = listScoreRows(scores, ", ");
  return [
    `## ${escapeMarkdown(removeControlCharacters(recording.about))}`,
    escapeMarkdown(describeServers(recording).join(" ")),
    formatTable(header, rows),
    listRemarks(comparison)
      .map((remark) => `- ${remark}`)
      .join("\n"),
  ].join("\n\n");
}

function findSearchScore(scores: readonly CellScore[], { cell }: CellScore): SearchScore | undefined {
  return scores.filter((score) => score.side === "searches").find((score) => score.cell === cell);
}

function reportScore({ predicted, real, misses, falsePromises }: CellScore): object {
  return { simulated: predicted, real, misses, falsePromises };
}

function toJson({ recording, scores, omitted }: Comparison): object {
  const { about, servers, client, setup, overrides, settings, controlWaitSeconds } = recording;
  const cells = scores
    .filter(({ side }) => side === "writes")
    .map((writes) => {
      const searches = findSearchScore(scores, writes);
      return { ...writes.cell, ...reportScore(writes), searches: searches && reportScore(searches) };
    });
  return { name: about, servers, client, setup, overrides, settings, controlWaitSeconds, cells, omitted };
}

export function formatComparisons(comparisons: readonly Comparison[], format: DrillRequest["format"]): string {
  if (format === "json") return JSON.stringify({ clusters: comparisons.map(toJson) }, undefined, 2);
  return comparisons.map(format === "text" ? formatText : formatMarkdown).join("\n\n");
}

function toCheckedSearches({ real }: SearchScore): CheckedSearches {
  const toLongest = ({ recovery, range }: Harm): CheckedSearches["wrongSeconds"] => ({
    max: recovery === "never" ? null : Number(range.max.toFixed(1)),
  });
  // An item that a server cannot find makes its answers wrong for good.
  const hasUnsearchable = real.unsearchableItems > 0;
  return {
    recovery: real.outage.recovery,
    outageSeconds: toLongest(real.outage),
    wrongSeconds: hasUnsearchable ? { max: null } : toLongest(real.wrong),
    agreementSeconds: toLongest(real.disagreement),
    onlyIsolated: real.onlyIsolated,
  };
}

/** The real results, for limits such as `--max-lost`. */
export function toCheckedCluster({ recording, scores }: Comparison): CheckedCluster {
  const failures = scores
    .filter((score) => score.side === "writes")
    .map((writes) => {
      const { cell, real } = writes;
      const searches = findSearchScore(scores, writes);
      return {
        id: cell.failure,
        recovery: real.recovery,
        hasOutage: cell.runs.some(({ hasOutage }) => hasOutage),
        finished: true,
        lostWrites: { max: Math.max(...cell.runs.map(({ lostInTime, lostLate = 0 }) => lostInTime + lostLate)) },
        writeOutageSeconds: real.outageRange,
        ...(searches && { searches: toCheckedSearches(searches) }),
      };
    });
  return { name: recording.about, failures };
}
