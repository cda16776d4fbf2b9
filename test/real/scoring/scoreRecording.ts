// Applies the scoring rule to every cell of a recording.

import type { CellWarning, WarnedError } from "../../../src/data/databases/cellWarnings.ts";
import { DEFAULT_DRILL_SEEDS, planColumn } from "../../../src/drill/drillPlan.ts";
import { listWarnings } from "../../../src/drill/warnedResults.ts";
import { applyOverrides } from "./overrides.ts";
import { type CellPrediction, predictCell, runCellTrials } from "./predictCell.ts";
import type { RecordedCell, Recording } from "./recording.ts";
import {
  type FalsePromise,
  listFalsePromises,
  listFalseSearchPromises,
  listMisses,
  listSearchMisses,
  type Miss,
  type Side,
} from "./scoringRule.ts";
import { type PredictedSearchFigures, type RealSearchFigures, summarizeRealSearches } from "./searchFigures.ts";
import { summarizeReal, type WriteFigures } from "./writeFigures.ts";

interface SideScore<Name extends Side, Predicted, Real> {
  readonly side: Name;
  readonly cell: RecordedCell;
  readonly predicted: Predicted;
  readonly real: Real;
  readonly misses: readonly Miss[];
  readonly falsePromises: readonly FalsePromise[];
}

export type WriteScore = SideScore<"writes", WriteFigures, WriteFigures>;
export type SearchScore = SideScore<"searches", PredictedSearchFigures, RealSearchFigures>;
/** A cell's writes and its searches each have a score of their own. */
export type CellScore = WriteScore | SearchScore;

function scoreWrites(cell: RecordedCell, predicted: WriteFigures): WriteScore {
  const real = summarizeReal(cell.runs);
  const [misses, falsePromises] = [listMisses(predicted, real), listFalsePromises(predicted, real)];
  return { side: "writes", cell, predicted, real, misses, falsePromises };
}

function scoreSearches(cell: RecordedCell, predicted: PredictedSearchFigures): SearchScore {
  const real = summarizeRealSearches(cell.runs);
  const [misses, falsePromises] = [listSearchMisses(predicted, real), listFalseSearchPromises(predicted, real)];
  return { side: "searches", cell, predicted, real, misses, falsePromises };
}

export function scoreCell(
  cell: RecordedCell,
  { writes, searches }: CellPrediction,
): readonly [WriteScore, ...SearchScore[]] {
  return [scoreWrites(cell, writes), ...(searches ? [scoreSearches(cell, searches)] : [])];
}

type RecordedCells = Pick<Recording, "name" | "setup" | "overrides" | "cells">;

/** What today's simulator says of one recorded cell. */
export function simulateCell(
  { name, setup, overrides }: RecordedCells,
  cell: RecordedCell,
  seeds = DEFAULT_DRILL_SEEDS,
): CellPrediction {
  const hasSearches = cell.runs.some(({ searches }) => searches !== undefined);
  return predictCell(applyOverrides(planColumn({ name, setup }), overrides), cell, seeds, hasSearches);
}

/** Compares a recording with today's simulator. */
export function scoreRecording(recording: RecordedCells, seeds = DEFAULT_DRILL_SEEDS): readonly CellScore[] {
  return recording.cells.flatMap((cell) => scoreCell(cell, simulateCell(recording, cell, seeds)));
}

const EXCUSING_ERRORS: Readonly<Record<FalsePromise, WarnedError>> = {
  recovery: "recovery",
  noLoss: "loss",
  searchRecovery: "searches",
  rightAnswers: "answers",
  agreement: "agreement",
};

/** Only a warning in the same cell, of the same error and for the recorded version, excuses a false promise. */
export function listExcusingWarnings(
  { name, setup, servers }: Pick<Recording, "name" | "setup" | "servers">,
  { cell, falsePromises }: Pick<CellScore, "cell" | "falsePromises">,
  seeds = DEFAULT_DRILL_SEEDS,
): readonly CellWarning[] {
  if (falsePromises.length === 0) return [];
  const column = planColumn({ name, setup });
  // A user sees the warnings of the drill's own trials, which lack the recorded times.
  const needsTrials = column.cellWarnings.some(({ obstacle }) => obstacle !== undefined);
  const trials = needsTrials ? runCellTrials(column, { ...cell, runs: undefined }, seeds).flat() : [];
  const obstacles = trials.flatMap((trial) => trial.obstacles);
  const versions = Object.entries(servers).map((server) => server.join(" "));
  return listWarnings(column, cell.failure, obstacles)
    .filter(({ server }) => server === undefined || versions.includes(server))
    .filter(({ error }) => falsePromises.some((promise) => EXCUSING_ERRORS[promise] === error));
}

export function listUnwarnedPromises(
  recording: Pick<Recording, "name" | "setup" | "servers">,
  score: Pick<CellScore, "cell" | "falsePromises">,
  seeds = DEFAULT_DRILL_SEEDS,
): readonly FalsePromise[] {
  const warned = listExcusingWarnings(recording, score, seeds).map(({ error }) => error);
  return score.falsePromises.filter((promise) => !warned.includes(EXCUSING_ERRORS[promise]));
}

export function countAgreements(scores: readonly CellScore[]): number {
  return scores.filter(({ misses }) => misses.length === 0).length;
}

/** A miss in both directions counts as optimistic. */
export function countOptimistic(scores: readonly CellScore[]): number {
  return scores.filter(({ misses }) => misses.some(({ direction }) => direction === "optimistic")).length;
}
