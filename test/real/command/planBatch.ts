// Lists the real runs for one column of the drill. Run N repeats the simulated trial with seed N.

import { present } from "../../../src/base/assert.ts";
import { later, micros, toSeconds, ZERO } from "../../../src/base/units.ts";
import { InputError } from "../../../src/cli/exit.ts";
import { configOfSetup, withRestartTime } from "../../../src/data/drill/clusterSetup.ts";
import { listCellTasks, planColumn } from "../../../src/data/drill/drillPlan.ts";
import { chooseExtendedLength } from "../../../src/data/drill/drillTiming.ts";
import type { DrillCell, DrillColumn, FailureTask } from "../../../src/data/drill/drillTypes.ts";
import type { FailureId } from "../../../src/data/drill/failures.ts";
import { runFailureTrial } from "../../../src/data/drill/failureTrial.ts";
import { findAppliedPreset } from "../../../src/data/scenarios/presetOptions.ts";
import { listMemberMachines } from "../../../src/model/protocol/controllerMembers.ts";
import { restartTimeOf } from "../../../src/model/protocol/effectiveConfig.ts";
import { LIMITS } from "../../../src/model/protocol/limits.ts";
import type { RealDatabase } from "../adapters/realDatabases.ts";
import type { RunPlan } from "../rig/layout.ts";
import type { CellKey } from "../scoring/recording.ts";
import { checkReproducible } from "./checkReproducible.ts";
import { planRun } from "./planRun.ts";

/** This leaves a run enough of its own time limit for a slow recovery. */
const MAX_FAULT_SECONDS = 300;

export interface PlannedRun {
  readonly cell: CellKey;
  readonly seed: number;
  readonly plan: RunPlan;
  /** As in the drill, a longer fault checks a run in which writes resumed only with the repair. */
  readonly longer?: RunPlan;
  readonly expectedSeconds: number;
}

export interface Batch {
  readonly column: DrillColumn;
  readonly database: RealDatabase;
  /** The run without a fault. */
  readonly control: PlannedRun;
  readonly runs: readonly PlannedRun[];
  /** The failures that the drill simulates but that real servers cannot have, each with the reason. */
  readonly omitted: readonly string[];
}

/** The restart time includes a server's own start, so the rig waits only for the rest before it launches one. */
function withoutOwnStart({ name, setup, tested }: DrillColumn): DrillColumn {
  const ownStart = findAppliedPreset(setup)?.measuredRestartTime ?? ZERO;
  const pause = later(LIMITS.restartTime.min, micros(restartTimeOf(configOfSetup(tested).cluster) - ownStart));
  return planColumn({ name, setup: withRestartTime(setup, pause) });
}

function planTask(task: FailureTask, database: RealDatabase): PlannedRun {
  const { failure, leadsController, absence, seed } = task;
  const trial = runFailureTrial(task);
  const plan = planRun(trial, database);
  const extended = chooseExtendedLength(configOfSetup(task.setup), task.faultLength);
  const isExtendable = plan.repairAt !== undefined && extended > trial.faultLength;
  const longer = isExtendable ? planRun(runFailureTrial({ ...task, faultLength: extended }), database) : undefined;
  const lastStep = toSeconds((longer ?? plan).steps.at(-1)?.at ?? ZERO);
  if (lastStep > MAX_FAULT_SECONDS)
    throw new InputError(
      `${failure}: would take ${Math.round(lastStep)} s in real time, but the rig's limit is ${MAX_FAULT_SECONDS} s. Use shorter timeouts.`,
    );
  const starts = failure === "rolling-restart" ? 1 + plan.layout.members.length : 1;
  return {
    cell: {
      failure,
      ledController: leadsController === undefined ? "either" : leadsController ? "yes" : "no",
      ...(absence !== undefined && { absenceSeconds: toSeconds(absence) }),
    },
    seed,
    plan,
    ...(longer && { longer }),
    expectedSeconds:
      starts * database.startSeconds + toSeconds(plan.steps.at(-1)?.at ?? ZERO) + toSeconds(plan.settlingTime),
  };
}

function explainImpossible({ id }: DrillCell, { tested }: DrillColumn, database: RealDatabase): string | undefined {
  if (id === "zone-outage") return "the rig has no zones";
  const isShared = database.isControllerBuiltIn && listMemberMachines(configOfSetup(tested)).length > 0;
  return id === "controller-down" && isShared ? "the controller is part of the data servers’ processes" : undefined;
}

/** `failures` is empty for all that apply. Throws an {@link InputError} for what real servers cannot reproduce. */
export function planBatch(column: DrillColumn, failures: readonly FailureId[], runs: number): Batch {
  const database = checkReproducible(column);
  const planCell = (cell: DrillCell, seed: number): readonly PlannedRun[] =>
    listCellTasks(withoutOwnStart(column), cell, seed).map((task) => planTask(task, database));
  const omitted: string[] = [];
  const cells = column.cells.filter((cell) => {
    if (cell.id === "none" || (failures.length > 0 && !failures.includes(cell.id))) return false;
    const reason =
      explainImpossible(cell, column, database) ?? (cell.status === "notApplicable" ? cell.reason : undefined);
    if (reason !== undefined && failures.length > 0)
      throw new InputError(`--failure ${cell.id}: does not apply to ${column.name} (${reason}). Leave it out.`);
    if (reason !== undefined && cell.status !== "notApplicable") omitted.push(`${cell.id} was not run: ${reason}.`);
    return reason === undefined;
  });
  return {
    column,
    database,
    control: present(planCell({ id: "none", status: "pending" }, 1)[0], "the run without a fault"),
    runs: cells.flatMap((cell) => Array.from({ length: runs }, (_, at) => planCell(cell, at + 1)).flat()),
    omitted,
  };
}
