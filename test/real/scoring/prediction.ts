// Predictions that were committed before the real runs. Each has the name of the recording that tests it.
import { existsSync, readFileSync } from "node:fs";
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { cellKeySchema, nameCell, overridesSchema, type Recording, recoverySchema, setupSchema } from "./recording.ts";
import { type CellScore, scoreCell } from "./scoreRecording.ts";

export const PREDICTIONS_FOLDER = new URL("../predictions/", import.meta.url);
export const MIN_PREDICTED_RUNS = 3;

const rangeSchema = z.strictObject({ min: z.number(), max: z.number() });

const writesSchema = z.strictObject({
  recovery: recoverySchema,
  outageRange: rangeSchema,
  outageSeconds: z.number(),
  lostInTime: z.int(),
  lostLate: z.int(),
  failedSearches: z.int().optional(),
});

const harmSchema = z.strictObject({
  recovery: recoverySchema,
  seconds: z.number(),
  range: rangeSchema,
  untilSeconds: z.number().optional(),
});

const searchesSchema = z.strictObject({
  outage: harmSchema,
  wrong: harmSchema,
  disagreement: harmSchema,
  missingShare: z.number(),
  onlyIsolated: z.boolean(),
  isAgreementWithdrawn: z.boolean(),
  isTimerDriven: z.boolean(),
});

export const predictionSchema = z.strictObject({
  /** The model version that made the prediction. The files of models 9 and 10 lack it. */
  model: z.int().positive().optional(),
  seeds: z.int().positive(),
  setup: setupSchema,
  overrides: overridesSchema.optional(),
  /** `predicted` has the writes. A cell without `searches` counts for writes only. */
  cells: z.array(cellKeySchema.extend({ predicted: writesSchema, searches: searchesSchema.optional() })).min(1),
});

export type Prediction = z.infer<typeof predictionSchema>;

export function readPrediction(name: string): Prediction | undefined {
  const file = new URL(`${name}.json`, PREDICTIONS_FOLDER);
  if (!existsSync(file)) return undefined;
  const parsed = predictionSchema.safeParse(JSON.parse(readFileSync(file, "utf8")));
  if (!parsed.success) throw new Error(`The prediction ${name} is invalid.\n${z.prettifyError(parsed.error)}`);
  return parsed.data;
}

/** Every predicted cell counts, so a recording cannot leave out one that went badly. */
export function scorePrediction(prediction: Prediction, { cells }: Pick<Recording, "cells">): readonly CellScore[] {
  return prediction.cells.flatMap(({ predicted, searches, ...key }) => {
    const recorded = cells.find((cell) => nameCell(cell) === nameCell(key));
    return scoreCell(assertDefined(recorded, `a recording of the predicted cell "${nameCell(key)}"`), {
      writes: predicted,
      searches,
    });
  });
}
