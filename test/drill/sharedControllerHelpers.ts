import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { planSetups } from "../support/drills.ts";
import { runSharedFailureTrial } from "../support/sharedTrials.ts";

export const columnOf = (setup: ClusterSetup) => assertDefined(planSetups([setup]).columns[0], "a column");

export const tasksOf = (setup: ClusterSetup, id: FailureId, seed = 1) =>
  listCellTasks(columnOf(setup), { id, status: "pending" }, seed);

export const trialsOf = (setup: ClusterSetup, id: FailureId) => tasksOf(setup, id).map(runSharedFailureTrial);
