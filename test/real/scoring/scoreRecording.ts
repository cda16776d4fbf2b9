// Applies the scoring rule to every cell of a recording.

import { present } from "../../../src/base/assert.ts";
import type { WarnedError } from "../../../src/data/databases/cellWarnings.ts";
import { DEFAULT_DRILL_SEEDS, planColumn, planDrill } from "../../../src/data/drill/drillPlan.ts";
import { listCellWarnings } from "../../../src/data/drill/warnedResults.ts";
import { type CellFigures, summarizeReal } from "./cellFigures.ts";
import { predictCell } from "./predictCell.ts";
import type { RecordedCell, Recording } from "./recording.ts";
import { type FalsePromise, listFalsePromises, listMisses, type Miss } from "./scoringRule.ts";

export interface CellScore {
  readonly cell: RecordedCell;
  readonly predicted: CellFigures;
  readonly real: CellFigures;
  readonly misses: readonly Miss[];
  readonly falsePromises: readonly FalsePromise[];
}

export function scoreCell(cell: RecordedCell, predicted: CellFigures): CellScore {
  const real = summarizeReal(cell.runs);
  return {
    cell,
    predicted,
    real,
    misses: listMisses(predicted, real),
    falsePromises: listFalsePromises(predicted, real),
  };
}

/** Compares a recording with today's simulator. */
export function scoreRecording(
  { name, setup, cells }: Pick<Recording, "name" | "setup" | "cells">,
  seeds = DEFAULT_DRILL_SEEDS,
): readonly CellScore[] {
  const column = present(planDrill([{ name, setup }], seeds).columns[0], "the recording's column");
  return cells.map((cell) => scoreCell(cell, predictCell(column, cell, seeds)));
}

const EXCUSING_ERRORS: Readonly<Record<FalsePromise, WarnedError>> = { recovery: "recovery", noLoss: "loss" };

/** Only a warning in the same cell, of the same error and for the recorded version, excuses a false promise. */
export function listUnwarnedPromises(
  { name, setup, servers }: Pick<Recording, "name" | "setup" | "servers">,
  { cell, falsePromises }: Pick<CellScore, "cell" | "falsePromises">,
): readonly FalsePromise[] {
  const versions = Object.entries(servers).map((server) => server.join(" "));
  const warned = listCellWarnings(planColumn({ name, setup }), cell.failure)
    .filter(({ server }) => server === undefined || versions.includes(server))
    .map(({ error }) => error);
  return falsePromises.filter((promise) => !warned.includes(EXCUSING_ERRORS[promise]));
}

export function countAgreements(scores: readonly CellScore[]): number {
  return scores.filter(({ misses }) => misses.length === 0).length;
}

/** A miss in both directions counts as optimistic. */
export function countOptimistic(scores: readonly CellScore[]): number {
  return scores.filter(({ misses }) => misses.some(({ direction }) => direction === "optimistic")).length;
}
