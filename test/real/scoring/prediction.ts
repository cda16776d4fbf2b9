// Predictions that were committed before the real runs. Each has the name of the recording that tests it.
import { existsSync, readFileSync } from "node:fs";
import { z } from "zod";
import { present } from "../../../src/base/assert.ts";
import { cellKeySchema, nameCell, type Recording, setupSchema } from "./recording.ts";
import { type CellScore, scoreCell } from "./scoreRecording.ts";

export const PREDICTIONS_FOLDER = new URL("../predictions/", import.meta.url);
export const MIN_PREDICTED_RUNS = 3;

const figuresSchema = z.strictObject({
  recovery: z.enum(["alone", "afterRepair", "never"]),
  outageRange: z.strictObject({ min: z.number(), max: z.number() }),
  outageSeconds: z.number(),
  lostInTime: z.int(),
  lostLate: z.int(),
  failedSearches: z.int().optional(),
});

const predictionSchema = z.strictObject({
  seeds: z.int().positive(),
  setup: setupSchema,
  cells: z.array(cellKeySchema.extend({ predicted: figuresSchema })).min(1),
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
  return prediction.cells.map(({ predicted, ...key }) => {
    const recorded = cells.find((cell) => nameCell(cell) === nameCell(key));
    return scoreCell(present(recorded, `a recording of the predicted cell "${nameCell(key)}"`), predicted);
  });
}
