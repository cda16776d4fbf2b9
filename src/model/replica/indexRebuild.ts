/**
 * The virtual time that a replica needs to rebuild its search index. The rebuild runs in the background: it delays no
 * other work, and no other work delays it. The graph itself is still made on demand, as `searchIndex.ts` describes.
 */
import { addTime, type Micros, micros, timeBetween, ZERO } from "../../base/units.ts";
import { indexSettingsOf } from "../protocol/config/effectiveConfig.ts";
import type { Effect, IndexRebuild } from "../protocol/replication/step.ts";
import type { MachineState } from "./machineState.ts";

function rebuildTime({ config, id }: MachineState, items: number): Micros {
  return micros(items * (indexSettingsOf(config, id)?.insertTime ?? ZERO));
}

/** Starts to index `itemCount` items from the beginning. This replaces a rebuild in progress. */
export function startIndexRebuild(state: MachineState, itemCount: number, at: Micros): void {
  const time = rebuildTime(state, itemCount);
  if (time === 0 && state.indexRebuild === undefined) return;
  const isReported = state.indexRebuild?.isReported ?? false;
  state.indexRebuild = { progress: { startedAt: at, readyAt: addTime(at, time), itemCount }, isReported };
}

/** Adds one item to the rebuild in progress, or starts a rebuild with that item. */
export function extendIndexRebuild(state: MachineState, at: Micros): void {
  if (state.indexRebuild === undefined) {
    startIndexRebuild(state, 1, at);
    return;
  }
  const { startedAt, readyAt, itemCount } = state.indexRebuild.progress;
  state.indexRebuild.progress = {
    startedAt,
    readyAt: addTime(readyAt, rebuildTime(state, 1)),
    itemCount: itemCount + 1,
  };
}

/** Called after a change of settings. The rebuild ends at once if the replica no longer has an index. */
export function cancelUnneededRebuild({ indexRebuild, config, id }: MachineState, at: Micros): void {
  if (indexRebuild === undefined || indexSettingsOf(config, id) !== undefined) return;
  indexRebuild.progress = { ...indexRebuild.progress, readyAt: at };
  indexRebuild.isCancelled = true;
}

/** The rebuild after the replica's faults have changed at time `at`. It stands still during a pause. */
export function applyPause(progress: IndexRebuild, isPaused: boolean, at: Micros): IndexRebuild {
  const { startedAt, readyAt, itemCount, pausedAt = at } = progress;
  if (isPaused) return { startedAt, readyAt, itemCount, pausedAt };
  const pause = timeBetween(pausedAt, at);
  return { startedAt: addTime(startedAt, pause), readyAt: addTime(readyAt, pause), itemCount };
}

/** The timer fires twice: to report the start of the rebuild, and to end it. */
export function indexTimerAt({ progress, isReported }: NonNullable<MachineState["indexRebuild"]>): Micros {
  return isReported ? progress.readyAt : progress.startedAt;
}

export function handleIndexTimer(state: MachineState): readonly Effect[] {
  const { indexRebuild } = state;
  if (indexRebuild === undefined) return [];
  if (!indexRebuild.isReported) {
    indexRebuild.isReported = true;
    return [{ kind: "report", event: { kind: "indexRebuildStarted" } }];
  }
  state.indexRebuild = undefined;
  const isComplete = indexRebuild.isCancelled !== true;
  return [{ kind: "report", event: { kind: "indexRebuildEnded", items: indexRebuild.progress.itemCount, isComplete } }];
}
