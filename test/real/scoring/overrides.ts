// Applies and describes the flags that change real runs but are no part of a cluster's setup.
import { seconds } from "../../../src/base/units.ts";
import type { DrillColumn } from "../../../src/drill/drillTypes.ts";
import type { Overrides } from "./recording.ts";

/** Qdrant's own default depends on the number of cores, and so would the results. */
export const USUAL_UPDATE_RATE_LIMIT = 64;

export function applyOverrides(column: DrillColumn, { faultSeconds }: Overrides = {}): DrillColumn {
  return faultSeconds === undefined ? column : { ...column, faultLength: seconds(faultSeconds) };
}

/** Such as "a fault of 70 s". */
export function describeOverrides({ faultSeconds, updateRateLimit: limit }: Overrides = {}): readonly string[] {
  return [
    ...(faultSeconds === undefined ? [] : [`a fault of ${faultSeconds} s`]),
    ...(limit === undefined
      ? []
      : [limit === "default" ? "the default update_rate_limit" : `update_rate_limit=${limit}`]),
  ];
}
