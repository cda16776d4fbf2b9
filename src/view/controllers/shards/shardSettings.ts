/**
 * Changes sharding settings. They are fixed for the length of a run, so each change replays the run up to the current
 * time.
 */

import { plural } from "../../../base/formatText.ts";
import type { Micros } from "../../../base/units.ts";
import { followPresetRouting } from "../../../data/scenarios/databases/presetConfig.ts";
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import { findOverloadOption } from "../../../model/protocol/overload/overload.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { Placement, ShardsConfig } from "../../../model/protocol/shards/shards.ts";
import { selectLessonProgress } from "../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../store/lessons/puzzle.ts";
import {
  convertToSharded,
  convertToUnsharded,
  getShardedReplayBlocker,
  getShardingBlocker,
  withOtherShardingStrategy,
  withPlacement,
  withRepairDelay,
} from "../../store/shards/shardConversion.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { intention } from "../intentions/intention.ts";
import { describeRemovals } from "../replayDifferences.ts";
import { setReplicationMode } from "../replication/replicationMode.ts";
import { rewriteRun } from "../runLifecycle.ts";
import type { AppServices } from "../services.ts";

/** Why the open lesson or puzzle keeps its sharding as it is; undefined in free play. */
export function whyShardingIsLocked(state: ViewState): string | undefined {
  if (isPuzzleOpen(state)) return "You cannot change sharding in a puzzle.";
  return selectLessonProgress(state) && "You cannot change sharding during a lesson. Leave the lesson first.";
}

/** Opens the run that `convert` derives from the open run. `convert` returns an error message if it cannot. */
const replayConverted = intention(
  async (
    turn,
    convert: (inputs: RunInputs, at: Micros) => RunInputs | string,
    nameOf: (shards: ShardsConfig | undefined) => string,
  ) => {
    const isOpen = await rewriteRun(turn, (before, now) => {
      const lockReason = whyShardingIsLocked(turn.store.getState());
      if (lockReason !== undefined) return lockReason;
      const inputs = convert(before, now);
      if (typeof inputs === "string") return inputs;
      const name = nameOf(inputs.config.shards);
      const blocker = before.config.shards === undefined ? getShardedReplayBlocker(before) : undefined;
      const outcome = blocker === undefined ? "the run was replayed." : `a new run has started. ${blocker}`;
      const removals = blocker === undefined ? describeRemovals(turn, before, inputs, now) : "";
      const dropped = findOverloadOption(before.config) ? " Retries and load balancing do not apply to shards." : "";
      return {
        inputs,
        name: `${name}, from the beginning`,
        isReplay: true,
        describe: (branch) =>
          `${removals} ${name}: ${outcome}${dropped} The earlier run is kept as “${branch}”.`.trim(),
      };
    });
    // The earlier modes' results describe another cluster.
    if (isOpen) turn.store.getState().recordModeSwitch(undefined);
  },
);

/** Replays an unsharded run with shards, or a sharded run without them. */
export async function toggleSharding(services: AppServices): Promise<void> {
  const followPreset = (inputs: RunInputs): RunInputs => ({ ...inputs, config: followPresetRouting(inputs.config) });
  await replayConverted(
    services,
    (inputs, at) =>
      inputs.config.shards === undefined
        ? (getShardingBlocker(inputs) ?? followPreset(convertToSharded(inputs, at)))
        : followPreset(convertToUnsharded(inputs, at)),
    (shards) =>
      shards === undefined
        ? "No sharding"
        : `${plural(shards.count, "shard")} on ${plural(shards.machines, "machine")}`,
  );
}

/** Replays a sharded run without shards, then sets the replication mode. */
export const disableSharding = intention(async (turn, mode: ReplicationMode) => {
  const isSharded = (): boolean => turn.store.getState().sharded !== undefined;
  if (isSharded()) await toggleSharding(turn);
  // The run is still sharded if a lesson is open or the user cancelled the replay.
  if (!isSharded()) await setReplicationMode(turn, mode);
});

/** Changes the rule that distributes items over shards: similar items together, or by a hash of their ids. */
export async function toggleShardingStrategy(services: AppServices): Promise<void> {
  await replayConverted(services, withOtherShardingStrategy, (shards) =>
    shards?.by === "nearness" ? "Sharding by similarity" : "Sharding by hash",
  );
}

export const PLACEMENT_NAMES: Readonly<Record<Placement, string>> = {
  emptiest: "Emptiest machine",
  ring: "Consistent hashing",
  modulo: "Modulo hashing",
};

export async function setPlacement(services: AppServices, placement: Placement): Promise<void> {
  await replayConverted(
    services,
    (inputs, at) => withPlacement(inputs, at, placement),
    () => PLACEMENT_NAMES[placement],
  );
}

/** Replays the run in a cluster that replaces lost replicas after `repairDelay`, or never if it is undefined. */
export async function setRepairDelay(services: AppServices, repairDelay: Micros | undefined): Promise<void> {
  await replayConverted(
    services,
    (inputs, at) => withRepairDelay(inputs, at, repairDelay),
    () => (repairDelay === undefined ? "Re-replication off" : "Re-replication on"),
  );
}
