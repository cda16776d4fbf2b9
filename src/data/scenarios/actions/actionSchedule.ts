/** Expands repeated (`every`) and temporary (`for`) actions into individual timed occurrences. */

import { MAX_REPLICAS } from "../../../base/ids.ts";
import { after, type Micros, ZERO } from "../../../base/units.ts";
import type { FaultIds, ZoneCondition } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { findFault } from "../../../model/protocol/faults/faultTable.ts";
import type { Decoded } from "../parsing/codecs.ts";
import { expandZones, listZoneCandidates, type ZoneCandidates } from "../shards/zoneActions.ts";
import { problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import {
  type ActionFile,
  actionTimingCodec,
  type DecodedAction,
  type FaultAction,
  actionCodec as form,
} from "./actionSchema.ts";
import { isReversibleSetting, type TemporaryMark } from "./temporarySettings.ts";

/** One time that an action happens, or ends. `position` is the place of the action in the file's list, from 0. */
export interface Occurrence {
  readonly at: Micros;
  readonly action: DecodedAction;
  readonly file: ActionFile;
  readonly position: number;
  /** The id of the fault that starts or ends here. */
  readonly numbers: FaultIds;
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
  readonly leavesOut: boolean;
  /** True if the run continues past `until`, so the ends of active faults are still scheduled. */
  readonly goesOn?: boolean | undefined;
}

/** Limit of actions in a run. Each repetition counts, and also each action that ends another. */
const MAX_ACTIONS = 200_000;

type Occasion = Decoded<typeof actionTimingCodec>;

function firstOf({ at, every = ZERO }: Occasion): Micros {
  return at ?? every;
}

/** Estimated number of occurrences of an action, and of those that end it: a list of all might not fit into memory. */
function countOf(when: Occasion, until: Micros): number {
  const { every, times = Number.POSITIVE_INFINITY } = when;
  const first = firstOf(when);
  if (first > until) return 0;
  const count = every === undefined ? 1 : Math.min(times, (until - first) / every);
  return when.for === undefined ? count : 2 * count;
}

/** Reports the action at which the run exceeds `MAX_ACTIONS`. */
export function checkActionLimit(
  actions: readonly ActionFile[],
  until: Micros,
  zones: ZoneCandidates,
): ScenarioProblem | undefined {
  let count = 0;
  const position = actions.findIndex((action) => {
    const links = "from" in action ? expandZones(action, zones).length : 1;
    count += links * countOf(actionTimingCodec.read(action), until);
    return count > MAX_ACTIONS;
  });
  if (position < 0) return undefined;
  const message = `exceeds the limit of ${MAX_ACTIONS.toLocaleString("en-US")} actions per run, counting repetitions. Repeat it less often or shorten the run.`;
  return problemAt(["actions", position], message);
}

/** An unlabelled action uses its index as its label, or an unused number if that label is taken. */
function defaultLabels(actions: readonly ActionFile[]): (position: number) => number {
  const taken = new Set(actions.map((action) => ("label" in action ? action.label : undefined)));
  let free = actions.length;
  while (taken.has(free)) free += 1;
  return (position) => (taken.has(position) ? free : position);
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
function endOf(file: ActionFile) {
  if (file.for === undefined) return undefined;
  if (isReversibleSetting(file)) return { action: form.read(file), isFault: false };
  const repair = createRepair(form.read(file));
  return repair && { action: repair, isFault: true };
}

/** The machines that can be in each zone, given the machines that `actions` add and remove. */
export function findZoneCandidates(
  actions: readonly ActionFile[],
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
  actions: readonly ActionFile[],
  end: RunEnd,
  zones: ZoneCandidates,
): readonly Occurrence[] {
  const { until, inclusive, goesOn = false } = end;
  const isBefore = (at: Micros) => (inclusive ? at <= until : at < until);
  const labelOf = defaultLabels(actions);
  const found: Occurrence[] = [];
  let last = actions.reduce((most, { starts = 0 }) => Math.max(most, starts), 0);
  const all = actions.flatMap((action, position) => expandZones(action, zones).map((one) => ({ ...one, position })));
  for (const { position, file, conditions, since } of all) {
    const when = actionTimingCodec.read(file);
    const { every, times = Number.POSITIVE_INFINITY, for: lasts = ZERO, starts, ends } = when;
    const beside = { file, position, label: labelOf(position), ifInZone: when.ifInZone ?? conditions };
    const action = form.read(file);
    const over = endOf(file);
    const given = { ...(starts === undefined ? {} : { starts }), ...(ends === undefined ? {} : { ends }) };
    let at = firstOf(when);
    for (let count = 0; isBefore(at) && count < times; count += 1) {
      if (over?.isFault === true) last += 1;
      const id = found.length;
      const mark = (isEnd: boolean) => (over?.isFault === false ? { temporary: { id, isEnd } } : {});
      if (at >= since)
        found.push({
          ...beside,
          ...mark(false),
          at,
          action,
          numbers: over?.isFault === true ? { starts: last } : given,
        });
      const endAt = after(at, lasts);
      if (at >= since && over !== undefined && (goesOn || isBefore(endAt))) {
        const numbers = over.isFault ? { ends: last } : {};
        found.push({ ...beside, ...mark(true), at: endAt, action: over.action, numbers });
      }
      if (every === undefined) break;
      at = after(at, every);
    }
  }
  return found.sort((a, b) => a.at - b.at);
}
