// Formats scores as lines of a table.

import { capitalize, plural } from "../../../src/base/formatText.ts";
import { groupBy } from "../../../src/base/groupBy.ts";
import type { Harm } from "./harm.ts";
import { nameCell } from "./recording.ts";
import { type CellScore, countAgreements, countOptimistic } from "./scoreRecording.ts";
import { type FalsePromise, findOutcome, lacksMostItems, type Miss, type Outcome } from "./scoringRule.ts";
import type { PredictedSearchFigures, RealSearchFigures } from "./searchFigures.ts";
import { toWriteOutage, type WriteFigures } from "./writeFigures.ts";

const OUTCOME_TEXT: Readonly<Record<Outcome, string>> = {
  none: "no outage",
  temporary: "pause",
  afterRepair: "until repair",
  never: "never",
};

const PROMISE_TEXT: Readonly<Record<FalsePromise, string>> = {
  recovery: "false promise of recovery",
  noLoss: "false promise of no loss",
  searchRecovery: "false promise of recovery",
  rightAnswers: "false promise of right answers",
  agreement: "false promise of agreement",
};

const ASPECT_TEXT: Readonly<Record<Miss["aspect"], string>> = {
  recovery: "recovery",
  loss: "loss",
  time: "time",
  answers: "answers",
  wrongTime: "time of wrong answers",
  missingItems: "share of missing items",
  agreement: "agreement",
  agreementTime: "time to agreement",
};

function formatLength({ seconds, range }: Harm): string {
  const [min, max] = [range.min.toFixed(1), range.max.toFixed(1)];
  return `${seconds.toFixed(1)} s${min === max ? "" : ` (${min}–${max})`}`;
}

/** Such as "pause, 11.0 s (10.2–11.8), 3 lost". */
export function formatWrites(figures: WriteFigures, { showsNoLoss = false } = {}): string {
  const { lostInTime, lostLate } = figures;
  const outage = toWriteOutage(figures);
  const outcome = findOutcome(outage, "writes");
  return [
    outcome === "never" ? OUTCOME_TEXT.never : `${OUTCOME_TEXT[outcome]}, ${formatLength(outage)}`,
    ...(lostInTime > 0 ? [`${lostInTime} lost`] : []),
    ...(lostLate > 0 ? [`${lostLate} lost after the timeout`] : []),
    ...(showsNoLoss && lostInTime + lostLate === 0 ? ["none lost"] : []),
  ].join(", ");
}

function describeHarm(harm: Harm, verb: string, endless: string): readonly string[] {
  if (harm.recovery === "never") return [endless];
  if (harm.recovery === "afterRepair") return [`${verb} until repair, ${formatLength(harm)}`];
  return harm.range.max === 0 ? [] : [`${verb} ${formatLength(harm)}`];
}

/** Such as ["fail 3.0 s", "still wrong", "watched 120 s"]. A real run cannot show that something never ends. */
export function listSearchPhrases(figures: PredictedSearchFigures | RealSearchFigures): readonly string[] {
  const isReal = "watchedSeconds" in figures;
  const neverAgree = isReal ? "no agreement" : figures.isAgreementWithdrawn ? "may never agree" : "never agree";
  const harms = [
    ...describeHarm(figures.outage, "fail", isReal ? "still fail" : "never resume"),
    ...describeHarm(figures.wrong, "wrong", isReal ? "still wrong" : "stay wrong"),
    ...(figures.onlyIsolated ? ["for isolated clients only"] : []),
    ...(lacksMostItems(figures) ? [`${Math.floor(100 * figures.missingShare)}% missing`] : []),
    ...describeHarm(figures.disagreement, "agree after", neverAgree),
    ...(isReal && figures.unsearchableItems > 0 ? [plural(figures.unsearchableItems, "unsearchable item")] : []),
  ];
  return [
    ...(harms.length > 0 ? harms : ["correct"]),
    ...(isReal ? [`watched ${Math.round(figures.watchedSeconds)} s`] : []),
  ];
}

function listVerdicts({ misses, falsePromises }: CellScore): readonly string[] {
  return [
    ...(misses.length === 0
      ? [falsePromises.length > 0 ? "figures agree" : "agrees"]
      : misses.map(({ aspect, direction }) => `${direction} ${ASPECT_TEXT[aspect]}`)),
    ...falsePromises.map((promise) => PROMISE_TEXT[promise]),
  ];
}

/** The simulated result, the real result and the verdict. `separator` divides the many findings on searches. */
export function formatScore(
  score: CellScore,
  { showsNoLoss = false, separator = ", " } = {},
): readonly [string, string, string] {
  const format = (which: "predicted" | "real"): string =>
    score.side === "writes"
      ? formatWrites(score[which], { showsNoLoss })
      : listSearchPhrases(score[which]).join(separator);
  return [format("predicted"), format("real"), listVerdicts(score).join(score.side === "writes" ? ", " : separator)];
}

/** The first row is the header. */
export function listScoreRows(scores: readonly CellScore[], separator = "\n"): readonly (readonly string[])[] {
  const hasSearches = scores.some(({ side }) => side === "searches");
  const rows = scores.map((score) => [
    score.side === "writes" ? nameCell(score.cell) : "",
    ...(hasSearches ? [score.side] : []),
    ...formatScore(score, { showsNoLoss: true, separator }),
  ]);
  return [["Failure", ...(hasSearches ? ["Requests"] : []), "Simulated", "Real", "Verdict"], ...rows];
}

function splitLines(row: readonly string[]): readonly (readonly string[])[] {
  const cells = row.map((text) => text.split("\n"));
  const length = Math.max(...cells.map((lines) => lines.length));
  return Array.from({ length }, (_, at) => cells.map((lines) => lines[at] ?? ""));
}

export function alignRows(table: readonly (readonly string[])[]): string {
  const rows = table.flatMap(splitLines);
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) => `  ${row.map((text, at) => text.padEnd(widthOf(at))).join("   ")}`.trimEnd()).join("\n");
}

function formatTotal(scores: readonly CellScore[]): string {
  const agreements = countAgreements(scores);
  const optimistic = countOptimistic(scores);
  const pessimistic = scores.length - agreements - optimistic;
  const promises = scores.filter(({ falsePromises }) => falsePromises.length > 0).length;
  return `${agreements} of ${scores.length} agree (optimistic: ${optimistic}, pessimistic: ${pessimistic}, false promises: ${promises})`;
}

/** One sentence for each side that has scores. */
export function listTotals(scores: readonly CellScore[]): readonly string[] {
  return groupBy(scores, ({ side }) => side).map((same) => `${capitalize(same[0].side)}: ${formatTotal(same)}.`);
}
