/** Every time that the actions of a scenario happen, and every time that one of them ends. */
import { after, type Micros, ZERO } from "../../base/units.ts";
import type { FaultNumbers } from "../../model/protocol/commands.ts";
import { machineName, type StoreZone } from "../../model/protocol/shards.ts";
import { type ActionFields, type ActionFile, action as form, occasion } from "./actionSchema.ts";
import type { ModelOf } from "./forms.ts";
import { inverseOf } from "./inverse.ts";
import { problemAt, type ScenarioProblem } from "./problem.ts";

/** One time that an action happens, or ends. `position` is the place of the action in the file's list, from 0. */
export interface Occurrence {
  readonly at: Micros;
  readonly action: ActionFields;
  readonly file: ActionFile;
  readonly position: number;
  /** Number of the fault or cut that begins or ends now. */
  readonly numbers: FaultNumbers;
  /** Label for an action without one: no other action refers to it. */
  readonly label: number;
}

/** The end of a run. With `inclusive`, actions at `until` itself still happen. */
export interface RunEnd {
  readonly until: Micros;
  readonly inclusive: boolean;
  /** True to leave out actions that no run could carry out. Otherwise a file with such an action is refused. */
  readonly leavesOut: boolean;
  /** True for a run that goes on after `until`: faults that last until then end in their time. */
  readonly goesOn?: boolean | undefined;
}

/** Limit of actions in a run. Each repetition counts, and also each action that ends another. */
const ACTIONS_LIMIT = 200_000;

type Occasion = ModelOf<typeof occasion>;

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

/** The first action that is too much for a run. */
export function surplusOf(actions: readonly ActionFile[], until: Micros): ScenarioProblem | undefined {
  let count = 0;
  const position = actions.findIndex((action) => {
    count += countOf(occasion.read(action), until);
    return count > ACTIONS_LIMIT;
  });
  if (position < 0) return undefined;
  const message = `is one too many: at most ${ACTIONS_LIMIT} actions can happen in a run, each counted as often as it does`;
  return problemAt(["actions", position], message);
}

/** The label for each action that has none, by its position: the position, or a free one if another action has that. */
function sparedLabels(actions: readonly ActionFile[]): (position: number) => number {
  const taken = new Set(actions.map((action) => ("label" in action ? action.label : undefined)));
  let free = actions.length;
  while (taken.has(free)) free += 1;
  return (position) => (taken.has(position) ? free : position);
}

/** The action that ends `file`; its numbers say which fault or cut. Settings need none: a later one replaces them. */
function endOf(file: ActionFile) {
  const inverse = file.for === undefined ? undefined : inverseOf(file);
  const action = inverse && form.read(inverse);
  return action && { action, isFault: !action.kind.startsWith("set") };
}

/** The action `file` for each machine of its zone. A zone that is cut off stays together. Other actions stay as they are. */
function byMachine(file: ActionFile, zones: readonly StoreZone[]): readonly ActionFile[] {
  if (!("zone" in file) || file.zone === undefined) return [file];
  const { zone, ...action } = file;
  const machines = zones.find(({ name }) => name === zone)?.machines.map(machineName) ?? [];
  if (action.do !== "isolate") return machines.map((machine) => ({ ...action, machine }));
  return [{ ...occasion.write(occasion.read(file)), do: "partition", groups: [machines], alone: true }];
}

/** All that happens before the end of the run, ordered by time and then by position in the file. */
export function occurrencesOf(
  actions: readonly ActionFile[],
  end: RunEnd,
  zones: readonly StoreZone[] = [],
): readonly Occurrence[] {
  const { until, inclusive, goesOn = false } = end;
  const isBefore = (at: Micros) => (inclusive ? at <= until : at < until);
  const labelOf = sparedLabels(actions);
  const found: Occurrence[] = [];
  let last = actions.reduce((most, { starts = 0 }) => Math.max(most, starts), 0);
  const all = actions.flatMap((action, position) => byMachine(action, zones).map((file) => ({ file, position })));
  for (const { position, file } of all) {
    const when = occasion.read(file);
    const { every, times = Number.POSITIVE_INFINITY, for: lasts = ZERO, starts, ends } = when;
    const beside = { file, position, label: labelOf(position) };
    const action = form.read(file);
    const over = endOf(file);
    const given = { ...(starts === undefined ? {} : { starts }), ...(ends === undefined ? {} : { ends }) };
    let at = firstOf(when);
    for (let count = 0; isBefore(at) && count < times; count += 1) {
      if (over?.isFault === true) last += 1;
      found.push({ ...beside, at, action, numbers: over?.isFault === true ? { starts: last } : given });
      const endAt = after(at, lasts);
      if (over !== undefined && (goesOn || isBefore(endAt))) {
        found.push({ ...beside, at: endAt, action: over.action, numbers: over.isFault ? { ends: last } : {} });
      }
      if (every === undefined) break;
      at = after(at, every);
    }
  }
  return found.sort((a, b) => a.at - b.at);
}
