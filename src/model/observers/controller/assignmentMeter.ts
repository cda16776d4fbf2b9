/** Measures the risks that a controller takes: unclean elections, and time in which one disk alone is in sync. */
import { addTime, type Micros, maxTime, minTime, NEVER, timeBetween, ZERO } from "../../../base/units.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { Observer } from "../combineObservers.ts";
import type { GaugeSpan } from "../lessons/gauge.ts";

export interface AssignmentMeter {
  readonly observer: Observer;
  countUncleanElections(): number;
  /** Includes time with an empty in-sync set, which follows the loss of its last disk. */
  timeWithOneInSync(): Micros;
}

export function createAssignmentMeter(
  state: ClusterState,
  { from, to }: GaugeSpan = { from: ZERO, to: NEVER },
): AssignmentMeter {
  let uncleanElections = 0;
  let size = state.controller?.assignment.inSync.length;
  let resizedAt = from;
  let timeBefore = ZERO;
  const clamp = (at: Micros): Micros => minTime(maxTime(at, from), to);
  const timeUntil = (at: Micros): Micros =>
    size !== undefined && size <= 1 ? addTime(timeBefore, timeBetween(resizedAt, clamp(at))) : timeBefore;
  const resize = (newSize: number | undefined, at: Micros): void => {
    timeBefore = timeUntil(at);
    resizedAt = clamp(at);
    size = newSize;
  };
  const observer: Observer = {
    fact: ({ at, fact }) => {
      if (fact.kind === "leaderAppointed" && fact.isUnclean && at >= from && at < to) uncleanElections += 1;
      if (fact.kind === "leaderAppointed" || fact.kind === "inSyncChanged") resize(fact.inSync.length, at);
    },
    // A full restore makes all disks equal.
    onRestore: (_, at) => resize(state.controller?.assignment.members.voters.length, at),
  };
  return {
    observer: state.controller === undefined ? {} : observer,
    countUncleanElections: () => uncleanElections,
    timeWithOneInSync: () => timeUntil(state.now),
  };
}
