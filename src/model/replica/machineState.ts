/** The state that a machine keeps for the replica that runs on it, and the interface of the replica's program. */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, ZERO } from "../../base/units.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import type { Effect, FaultConditions, IndexRebuild, ReplicaInput } from "../protocol/replication/step.ts";
import type { SearchCosts } from "../protocol/search/searchTime.ts";

/** Effects that happen later than their step: when the work is done, or when the disk has finished a sync. */
export interface DeferredEffects {
  readonly at: Micros;
  readonly effects: readonly Effect[];
  /** True if the oldest sync in progress ends together with these effects. */
  readonly endsSync: boolean;
}

/** The part of a replica's state that its machine needs: work, waiting inputs, and syncs of the disk. */
export interface MachineState {
  readonly id: ReplicaId;
  readonly config: SearchCosts &
    Pick<ClusterConfig, "processingCost" | "diskSync" | "queueTimeout" | "queueOrder" | "leaderless">;
  conditions: FaultConditions;
  /** When the last pause ended. */
  resumedAt?: Micros;
  /** Inputs that wait until the replica is free, in the sequence in which it will process them. */
  readonly inbox: { readonly at: Micros; readonly input: ReplicaInput }[];
  /** Time until which the replica is busy; no new work begins before it. */
  busyUntil: Micros;
  /** Time that the next input has to wait because the replica is busy. */
  queueDelay: Micros;
  /** Effects that wait for the disk or for the end of the work, in the order in which they are due. */
  deferred: DeferredEffects[];
  /** The syncs of the disk in progress, the oldest first. */
  readonly syncs: readonly unknown[];
  /** The rebuild of the search index in progress. `isReported` is true once the run has been told of its start. */
  indexRebuild: { progress: IndexRebuild; isReported: boolean; isCancelled?: true } | undefined;
}

/** True if a sync of the disk takes time on this replica. */
export function hasSlowSync({ config, conditions, syncs }: MachineState): boolean {
  return config.diskSync > 0 || conditions.extraDiskSync > 0 || syncs.length > 0;
}

/** Time at which the last sync in progress ends; 0 if there is none. */
export function lastSyncEnd({ deferred }: MachineState): Micros {
  return deferred.findLast(({ endsSync }) => endsSync)?.at ?? ZERO;
}

/** Time at which a new sync would end that begins at `from`. It ends no earlier than those in progress. */
export function nextSyncEnd(state: MachineState, from: Micros): Micros {
  const { config, conditions } = state;
  return maxTime(lastSyncEnd(state), addTime(from, micros(config.diskSync + conditions.extraDiskSync)));
}

/** Effects of a step whose writes take time to reach the disk. */
export interface SyncEffects {
  /** Effects that do not wait for the disk. */
  readonly effects: readonly Effect[];
  /** The end of the sync, and the effects that wait for it; undefined if the step wrote nothing. */
  readonly sync: { readonly endsAt: Micros; readonly effects: readonly Effect[] } | undefined;
}

/** The program of a replica: its reaction to an input, and which of its effects wait for the disk. */
export interface ReplicaProgram<State extends MachineState> {
  effectsOf(state: State, input: ReplicaInput, at: Micros): readonly Effect[];
  /** Called after a step if a sync takes no time: everything is on disk. */
  markAllSynced(state: State): void;
  /** Begins the sync of a step's writes, which the disk receives at time `doneAt`. */
  beginSync(state: State, effects: readonly Effect[], at: Micros, doneAt: Micros): SyncEffects;
  endSync(state: State): void;
}
