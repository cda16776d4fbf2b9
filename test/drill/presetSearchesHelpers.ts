import { assertDefined } from "../../src/base/assert.ts";
import type { ClusterSetup, DrillColumn } from "../../src/drill/drillTypes.ts";
import { planSetups } from "../support/drills.ts";

export function plan(setup: ClusterSetup): DrillColumn {
  return assertDefined(planSetups([setup]).columns[0], "a column");
}
