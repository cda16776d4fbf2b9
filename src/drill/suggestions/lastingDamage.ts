/** What a failure leaves behind after its repair, apart from lost data. */
import type { CellResult } from "../drillTypes.ts";

const MILDEST_FIRST = ["none", "neverAgrees", "staysWrong"] as const;
export type Damage = (typeof MILDEST_FIRST)[number];

export function findDamage(result: CellResult | undefined): Damage {
  if (result === undefined) return "none";
  const { wrongSeconds, agreementSeconds } = result.searches;
  if (!Number.isFinite(wrongSeconds.max)) return "staysWrong";
  return Number.isFinite(agreementSeconds.max) ? "none" : "neverAgrees";
}

/** Only for comparisons: higher is worse. */
export function rankDamage(result: CellResult | undefined): number {
  return MILDEST_FIRST.indexOf(findDamage(result));
}

/** True if the only lasting damage is a warning that real replicas may differ. */
export function isOnlyRealDamage(result: CellResult | undefined): boolean {
  return findDamage(result) === "neverAgrees" && result?.searches.onlyRealDiffer === true;
}
