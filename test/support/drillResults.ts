import { seconds } from "../../src/base/units.ts";
import type { DrillResult } from "../../src/view/store/drillResult.ts";

/** Marks a run as one from the drill, for tests that do not look at its figures. */
export const aDrillResult: DrillResult = {
  summary: "",
  cause: undefined,
  headline: "",
  outage: undefined,
  isolatedClients: [],
  moments: [],
  endsAt: seconds(1),
};
