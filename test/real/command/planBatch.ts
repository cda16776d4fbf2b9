// Lists the real runs for one column of the drill. Run N repeats the simulated trial with seed N.

import { assertDefined } from "../../../src/base/assert.ts";
import { maxTime, micros, toSeconds, ZERO } from "../../../src/base/units.ts";
import { InputError } from "../../../src/cli/exit.ts";
import type { SettingValues } from "../../../src/data/databases/settings/settingTable.ts";
import { findAppliedPreset } from "../../../src/data/scenarios/databases/presetOptions.ts";
import { configOfSetup, withRestartTime } from "../../../src/drill/clusterSetup.ts";
import { listCellTasks, planColumn } from "../../../src/drill/drillPlan.ts";
import { chooseExtendedLength } from "../../../src/drill/drillTiming.ts";
import type { DrillCell, DrillColumn, FailureTask, FailureTrial } from "../../../src/drill/drillTypes.ts";
import { restartTimeOf } from "../../../src/model/protocol/config/effectiveConfig.ts";
import { LIMITS } from "../../../src/model/protocol/config/limits.ts";
import { listMemberMachines } from "../../../src/model/protocol/controller/controllerMembers.ts";
import { runSharedFailureTrial } from "../../support/sharedTrials.ts";
import type { RealDatabase } from "../adapters/realDatabases.ts";
import type { RunPlan } from "../rig/layout.ts";
import { MAX_WATCH } from "../rig/searchWatch.ts";
import { applyOverrides, USUAL_UPDATE_RATE_LIMIT } from "../scoring/overrides.ts";
import type { CellKey, Overrides } from "../scoring/recording.ts";
import { checkReproducible, namePresetsThat } from "./checkReproducible.ts";
import { planRun } from "./planRun.ts";
import { MAX_FAULT_SECONDS, type RealRequest } from "./realOptions.ts";

/** The time for the last probes, and for the searches that are still open. */
const FINAL_PROBES_SECONDS = 10;

type BatchRequest = Pick<
  RealRequest,
  "failures" | "runs" | "overrides" | "maxSearchOutage" | "maxWrongAnswers" | "maxDisagreement"
>;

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
  /** Absent if every flag has its default. */
  readonly overrides?: Overrides;
  /** The run without a fault. */
  readonly control: PlannedRun;
  readonly runs: readonly PlannedRun[];
  /** The failures that the drill simulates but that real servers cannot have, each with the reason. */
  readonly omitted: readonly string[];
}

/** The restart time includes a server's own start, so the rig waits only for the rest before it launches one. */
function withoutOwnStart({ name, setup, testedSetup }: DrillColumn): DrillColumn {
  const ownStart = findAppliedPreset(setup)?.measuredRestartTime ?? ZERO;
  const pause = maxTime(LIMITS.restartTime.min, micros(restartTimeOf(configOfSetup(testedSetup).cluster) - ownStart));
  return planColumn({ name, setup: withRestartTime(setup, pause) });
}

function estimateSecondsAfterRepair({ searches }: FailureTrial, plan: RunPlan, { canSearch }: RealDatabase): number {
  const [settling, limit] = [toSeconds(plan.settlingTime), toSeconds(MAX_WATCH)];
  if (!canSearch) return settling;
  const watched = searches.recovery === "never" ? limit : Math.min(limit, searches.agreementSeconds ?? limit);
  return Math.max(settling, watched) + FINAL_PROBES_SECONDS;
}

function planTask(task: FailureTask, database: RealDatabase, extraSettings: SettingValues): PlannedRun {
  const { failure, leadsController, absence, seed } = task;
  const trial = runSharedFailureTrial(task);
  const plan = planRun(trial, database, extraSettings);
  const extended = chooseExtendedLength(configOfSetup(task.setup), task.faultLength);
  const isExtendable = plan.repairAt !== undefined && extended > trial.faultLength;
  const longer = isExtendable
    ? planRun(runSharedFailureTrial({ ...task, faultLength: extended }), database, extraSettings)
    : undefined;
  const lastStep = toSeconds((longer ?? plan).steps.at(-1)?.at ?? ZERO);
  if (lastStep > MAX_FAULT_SECONDS)
    throw new InputError(
      `${failure}: would take ${Math.round(lastStep)} s in real time, but the rig's limit is ${MAX_FAULT_SECONDS} s. Use shorter timeouts or a shorter --fault-length.`,
    );
  const starts = failure === "rolling-restart" ? 1 + plan.layout.replicas.length : 1;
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
      starts * database.startSeconds +
      toSeconds(plan.steps.at(-1)?.at ?? ZERO) +
      estimateSecondsAfterRepair(trial, plan, database),
  };
}

function explainImpossible(
  { id }: DrillCell,
  { testedSetup }: DrillColumn,
  database: RealDatabase,
): string | undefined {
  if (id === "zone-outage") return "the rig has no zones";
  if (database.impossibleFailures?.[id] !== undefined) return database.impossibleFailures[id];
  const isShared = database.isControllerBuiltIn && listMemberMachines(configOfSetup(testedSetup)).length > 0;
  return id === "controller-down" && isShared ? "the controller is part of the data servers’ processes" : undefined;
}

/** The servers' settings that the simulator lacks. */
function chooseExtraSettings(
  { name }: DrillColumn,
  { presets }: RealDatabase,
  { updateRateLimit }: Overrides,
): SettingValues {
  if (presets.includes("qdrant")) return { update_rate_limit: updateRateLimit ?? USUAL_UPDATE_RATE_LIMIT };
  if (updateRateLimit === undefined) return {};
  throw new InputError(`--update-rate-limit: ${name} has no such setting. Use it with --preset qdrant.`);
}

function checkSearchLimits({ name }: DrillColumn, { canSearch }: RealDatabase, request: BatchRequest): void {
  const limits = {
    "max-search-outage": request.maxSearchOutage,
    "max-wrong-answers": request.maxWrongAnswers,
    "max-disagreement": request.maxDisagreement,
  };
  for (const [flag, limit] of Object.entries(limits))
    if (limit !== undefined && !canSearch)
      throw new InputError(
        `--${flag}: the rig does not search ${name}. Use it with --preset ${namePresetsThat("canSearch")}.`,
      );
}

function dropDefaults({ faultSeconds, updateRateLimit }: Overrides, { faultLength }: DrillColumn): Overrides {
  return {
    ...(faultSeconds !== undefined && faultSeconds !== toSeconds(faultLength) && { faultSeconds }),
    ...(updateRateLimit !== undefined && updateRateLimit !== USUAL_UPDATE_RATE_LIMIT && { updateRateLimit }),
  };
}

/** Throws an {@link InputError} for what real servers cannot reproduce. */
export function planBatch(column: DrillColumn, request: BatchRequest): Batch {
  const { failures, runs } = request;
  const database = checkReproducible(column);
  checkSearchLimits(column, database, request);
  const extraSettings = chooseExtraSettings(column, database, request.overrides);
  const overrides = dropDefaults(request.overrides, column);
  const planCell = (cell: DrillCell, seed: number): readonly PlannedRun[] => {
    const timed = applyOverrides(withoutOwnStart(column), cell.id === "none" ? {} : overrides);
    return listCellTasks(timed, cell, seed).map((task) => planTask(task, database, extraSettings));
  };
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
    column: applyOverrides(column, overrides),
    database,
    ...(Object.keys(overrides).length > 0 && { overrides }),
    control: assertDefined(planCell({ id: "none", status: "pending" }, 1)[0], "the run without a fault"),
    runs: cells.flatMap((cell) => Array.from({ length: runs }, (_, at) => planCell(cell, at + 1)).flat()),
    omitted,
  };
}
