/** Expands repeated (`every`) and temporary (`for`) actions into individual timed occurrences. */

import { MAX_REPLICAS } from "../../../base/ids.ts";
import { addTime, type Micros, ZERO } from "../../../base/units.ts";
import type { FaultIds, ZoneCondition } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { findFault } from "../../../model/protocol/faults/faultTable.ts";
import type { Decoded } from "../parsing/codecs.ts";
import { expandZones, listZoneCandidates, type ZoneCandidates } from "../shards/zoneActions.ts";
import { problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import {
  actionTimingCodec,
  type DecodedAction,
  type EncodedAction,
  type FaultAction,
  actionCodec as form,
} from "./actionSchema.ts";
import { isReversibleSetting, type TemporaryMark } from "./temporarySettings.ts";

/** One time that an action happens, or ends. `position` is the place of the action in the file's list, from 0. */
export interface Occurrence {
  readonly at: Micros;
  readonly action: DecodedAction;
  readonly encoded: EncodedAction;
  readonly position: number;
  /** The id of the fault that starts or ends here. */
  readonly faultIds: FaultIds;
  /** Only for a setting with `for`. */
  readonly temporary?: TemporaryMark;
  readonly ifInZone: readonly ZoneCondition[];
  /** Label for an action without one: no other action refers to it. */
  readonly label: number;
}

/** The end of a run. With `inclusive`, actions at `until` itself still happen. */
export interface RunEnd {
  readonly until: Micros;
  readonly inclusive: boolean;
  /** True to omit actions that no run could execute. Otherwise a file with such an action is refused. */
  readonly omitsImpossible: boolean;
  /** True if the run continues past `until`, so the ends of active faults are still scheduled. */
  readonly continuesPastEnd?: boolean | undefined;
}

/** Limit of actions in a run. Each repetition counts, and also each action that ends another. */
const MAX_ACTIONS = 200_000;

type Occasion = Decoded<typeof actionTimingCodec>;

function firstTimeOf({ at, every = ZERO }: Occasion): Micros {
  return at ?? every;
}

/** Estimated number of occurrences of an action, and of those that end it: a list of all might not fit into memory. */
function countOf(timing: Occasion, endTime: Micros): number {
  const { every, times = Number.POSITIVE_INFINITY } = timing;
  const firstTime = firstTimeOf(timing);
  if (firstTime > endTime) return 0;
  const count = every === undefined ? 1 : Math.min(times, (endTime - firstTime) / every);
  return timing.for === undefined ? count : 2 * count;
}

/** Reports the action at which the run exceeds `MAX_ACTIONS`. */
export function checkActionLimit(
  actions: readonly EncodedAction[],
  endTime: Micros,
  zones: ZoneCandidates,
): ScenarioProblem | undefined {
  let count = 0;
  const position = actions.findIndex((action) => {
    const links = "from" in action ? expandZones(action, zones).length : 1;
    count += links * countOf(actionTimingCodec.read(action), endTime);
    return count > MAX_ACTIONS;
  });
  if (position < 0) return undefined;
  const message = `exceeds the limit of ${MAX_ACTIONS.toLocaleString("en-US")} actions per run, counting repetitions. Repeat it less often or shorten the run.`;
  return problemAt(["actions", position], message);
}

/** An unlabelled action uses its index as its label, or an unused number if that label is taken. */
function defaultLabels(actions: readonly EncodedAction[]): (position: number) => number {
  const usedLabels = new Set(actions.map((action) => ("label" in action ? action.label : undefined)));
  let nextFreeLabel = actions.length;
  while (usedLabels.has(nextFreeLabel)) nextFreeLabel += 1;
  return (position) => (usedLabels.has(position) ? nextFreeLabel : position);
}

/** The action that ends a fault on the same target; undefined for any other action. */
function createRepair(action: DecodedAction): FaultAction | undefined {
  const repair = findFault(action.kind)?.repair;
  if (repair === undefined) return undefined;
  if (repair.kind === "heal") return { kind: "heal" };
  if (repair.kind === "restore") return action.kind === "cut" ? { ...action, kind: "restore" } : undefined;
  const target = Object.entries(action).filter(([key]) => key === "replica" || key === "machine" || key === "member");
  return { ...repair, ...Object.fromEntries(target) };
}

/** The action at the end of `file`'s time. A setting repeats itself, and `TemporarySettings` finds the value to restore. */
function findEndAction(file: EncodedAction) {
  if (file.for === undefined) return undefined;
  if (isReversibleSetting(file)) return { action: form.read(file), isFault: false };
  const repair = createRepair(form.read(file));
  return repair && { action: repair, isFault: true };
}

/** The machines that can be in each zone, given the machines that `actions` add and remove. */
export function findZoneCandidates(
  actions: readonly EncodedAction[],
  end: RunEnd,
  { shards, cluster }: RunConfig,
): ZoneCandidates {
  if (shards?.zones === undefined) return new Map();
  const joins = actions
    .filter((action) => action.do === "addMachine")
    .map((action) => ({ ...action, times: Math.min(action.times ?? MAX_REPLICAS, MAX_REPLICAS) }));
  const joinTimes = expandActionSchedule(joins, end, new Map()).map(({ at }) => at);
  return listZoneCandidates(
    shards,
    joinTimes,
    actions.some((action) => action.do === "removeMachine"),
    cluster.controller,
  );
}

/** All that happens before the end of the run, ordered by time and then by position in the file. */
export function expandActionSchedule(
  actions: readonly EncodedAction[],
  end: RunEnd,
  zones: ZoneCandidates,
): readonly Occurrence[] {
  const { until, inclusive, continuesPastEnd = false } = end;
  const isBefore = (at: Micros) => (inclusive ? at <= until : at < until);
  const labelOf = defaultLabels(actions);
  const occurrences: Occurrence[] = [];
  let lastFaultNumber = actions.reduce((highest, { starts = 0 }) => Math.max(highest, starts), 0);
  const expandedActions = actions.flatMap((action, position) =>
    expandZones(action, zones).map((expanded) => ({ ...expanded, position })),
  );
  for (const { position, file, conditions, since } of expandedActions) {
    const timing = actionTimingCodec.read(file);
    const { every, times = Number.POSITIVE_INFINITY, for: duration = ZERO, starts, ends } = timing;
    const sharedFields = { encoded: file, position, label: labelOf(position), ifInZone: timing.ifInZone ?? conditions };
    const action = form.read(file);
    const ending = findEndAction(file);
    const faultNumbers = { ...(starts === undefined ? {} : { starts }), ...(ends === undefined ? {} : { ends }) };
    let at = firstTimeOf(timing);
    for (let count = 0; isBefore(at) && count < times; count += 1) {
      if (ending?.isFault === true) lastFaultNumber += 1;
      const id = occurrences.length;
      const temporaryMark = (isEnd: boolean) => (ending?.isFault === false ? { temporary: { id, isEnd } } : {});
      if (at >= since)
        occurrences.push({
          ...sharedFields,
          ...temporaryMark(false),
          at,
          action,
          faultIds: ending?.isFault === true ? { starts: lastFaultNumber } : faultNumbers,
        });
      const endAt = addTime(at, duration);
      if (at >= since && ending !== undefined && (continuesPastEnd || isBefore(endAt))) {
        const faultIds = ending.isFault ? { ends: lastFaultNumber } : {};
        occurrences.push({ ...sharedFields, ...temporaryMark(true), at: endAt, action: ending.action, faultIds });
      }
      if (every === undefined) break;
      at = addTime(at, every);
    }
  }
  return occurrences.sort((a, b) => a.at - b.at);
}
