/**
 * A follower that lags behind. It stores and confirms entries at once, but applies each only once the entry is
 * `applyDelay` old, like a PostgreSQL standby with `recovery_min_apply_delay`. Commits and elections use only the log.
 */
import { addTime, type Micros, NEVER, ZERO } from "../../base/units.ts";
import { LOG_CAPACITY } from "../protocol/replication/log.ts";
import { entryAt } from "./log.ts";
import type { ReplicaState } from "./state.ts";

/** Only applied entries can be compacted, so a longer backlog is applied early. */
const MAX_DELAYED_ENTRIES = LOG_CAPACITY / 2;

/** When the committed entry `index` is due. A leader does not lag, and nor does a replica that is being refilled. */
function findDueTime(state: ReplicaState, index: number): Micros {
  const { conditions, role, needsCatchUp, commitIndex, log } = state;
  if (conditions.applyDelay === undefined || role === "leader" || needsCatchUp) return ZERO;
  if (commitIndex - index >= MAX_DELAYED_ENTRIES) return ZERO;
  return addTime(entryAt(log, index)?.appendedAt ?? ZERO, conditions.applyDelay);
}

/** When the next committed entry is due; {@link NEVER} if all are applied. */
export function nextApplyAt(state: ReplicaState): Micros {
  return state.lastApplied < state.commitIndex ? findDueTime(state, state.lastApplied + 1) : NEVER;
}

/** The last committed entry that is due at `at`. */
export function findDueIndex(state: ReplicaState, at: Micros): number {
  if (state.conditions.applyDelay === undefined) return state.commitIndex;
  let index: number = state.lastApplied;
  while (index < state.commitIndex && findDueTime(state, index + 1) <= at) index += 1;
  return index;
}
