// Formats scores as lines of a table.
import { plural } from "../../../src/base/formatText.ts";
import type { CellFigures } from "./cellFigures.ts";
import { nameCell } from "./recording.ts";
import { type CellScore, countAgreements, countOptimistic } from "./scoreRecording.ts";
import { type FalsePromise, findOutcome, type Outcome } from "./scoringRule.ts";

const OUTCOME_TEXT: Readonly<Record<Outcome, string>> = {
  noOutage: "no outage",
  pause: "pause",
  afterRepair: "until repair",
  never: "never",
};

const PROMISE_TEXT: Readonly<Record<FalsePromise, string>> = {
  recovery: "false promise of recovery",
  noLoss: "false promise of no loss",
};

/** Such as "pause, 11.0 s (10.2–11.8), 3 lost". */
export function formatFigures(figures: CellFigures, { showsNoLoss = false, showsSearches = false } = {}): string {
  const { outageSeconds, outageRange, lostInTime, lostLate, failedSearches = 0 } = figures;
  const outcome = findOutcome(figures);
  const [min, max] = [outageRange.min.toFixed(1), outageRange.max.toFixed(1)];
  const length = `${outageSeconds.toFixed(1)} s${min === max ? "" : ` (${min}–${max})`}`;
  return [
    outcome === "never" ? OUTCOME_TEXT.never : `${OUTCOME_TEXT[outcome]}, ${length}`,
    ...(lostInTime > 0 ? [`${lostInTime} lost`] : []),
    ...(lostLate > 0 ? [`${lostLate} lost after the timeout`] : []),
    ...(showsNoLoss && lostInTime + lostLate === 0 ? ["none lost"] : []),
    ...(showsSearches ? [plural(failedSearches, "failed search", "failed searches")] : []),
  ].join(", ");
}

export function formatVerdict({ misses, falsePromises }: CellScore): string {
  const problems = [
    ...misses.map(({ aspect, direction }) => `${direction} ${aspect}`),
    ...falsePromises.map((promise) => PROMISE_TEXT[promise]),
  ];
  return problems.join(", ") || "agrees";
}

/** The first row is the header. */
export function listScoreRows(scores: readonly CellScore[]): readonly (readonly string[])[] {
  const rows = scores.map((score) => {
    const figures = [score.predicted, score.real].map((one) =>
      formatFigures(one, { showsNoLoss: true, showsSearches: score.real.failedSearches !== undefined }),
    );
    return [nameCell(score.cell), ...figures, formatVerdict(score)];
  });
  return [["Failure", "Simulated", "Real", "Verdict"], ...rows];
}

export function alignRows(rows: readonly (readonly string[])[]): string {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) => `  ${row.map((text, at) => text.padEnd(widthOf(at))).join("   ")}`.trimEnd()).join("\n");
}

export function formatTotal(scores: readonly CellScore[]): string {
  const agreements = countAgreements(scores);
  const optimistic = countOptimistic(scores);
  const pessimistic = scores.length - agreements - optimistic;
  const promises = scores.filter(({ falsePromises }) => falsePromises.length > 0).length;
  return `${agreements} of ${scores.length} agree (optimistic: ${optimistic}, pessimistic: ${pessimistic}, false promises: ${promises})`;
}
