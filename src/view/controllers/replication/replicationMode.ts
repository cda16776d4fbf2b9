/**
 * Changes the replication mode. A running cluster cannot switch between leader-based and leaderless, so that change
 * replays the run.
 */

import { changesClusterType } from "../../../model/protocol/config/clusterTraits.ts";
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import type { ModeResult } from "../../../model/protocol/writes/modeCounts.ts";
import { MODE_TITLES } from "../../store/clusterKind.ts";
import { convertRunToMode, describeModeConversion } from "../../store/leaderless/modeConversion.ts";
import { hasHarmedWrites, listModeResults, sumModeCounts } from "../../store/writes/modeResults.ts";
import { dispatchCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";
import { describeRemovals } from "../replayDifferences.ts";
import { rewriteRun } from "../runLifecycle.ts";
import type { Turn } from "../services.ts";

/** Sets the replication mode, replaying the run if the mode needs the other kind of cluster. */
export const setReplicationMode = intention(async (turn, mode: ReplicationMode) => {
  const current = turn.store.getState().config?.cluster.mode;
  if (current === undefined || current === mode) return;
  if (changesClusterType(current, mode)) await replayInMode(turn, mode);
  else await dispatchCommand(turn, { kind: "setMode", mode });
});

/** Repeats the open run up to now in a cluster of the other kind. The former run is kept as a branch. */
async function replayInMode(turn: Turn, mode: ReplicationMode): Promise<void> {
  const { eventFeed, virtualNow: at, recordModeSwitch } = turn.store.getState();
  const earlier = captureModeResults(turn);
  const isOpen = await rewriteRun(turn, (inputs, now) => {
    const converted = convertRunToMode(mode, inputs, now, inputs.config.shards === undefined ? eventFeed : []);
    const removals = describeRemovals(turn, inputs, converted, now);
    return {
      inputs: converted,
      name: `${MODE_TITLES[mode]}, from the beginning`,
      isReplay: true,
      describe: (branch) => `${removals} ${describeModeConversion(mode, branch, inputs)}`.trim(),
    };
  });
  if (isOpen && earlier.some(hasHarmedWrites))
    recordModeSwitch({ at, to: mode, earlier, replayed: readModeResults(turn).at(-1) });
}

/** The results by mode of the run that a replay is about to replace. */
export function captureModeResults(turn: Turn): readonly ModeResult[] {
  const { currentBranch, virtualNow } = turn.store.getState();
  return listModeResults({ currentBranch, virtualNow, modeResults: readModeResults(turn) });
}

/** Unlike the store's results, these cover all shards while one shard is shown. */
function readModeResults({ frames: { realFrame: frame } }: Turn): readonly ModeResult[] {
  return frame === undefined ? [] : sumModeCounts(frame.sharded?.shards ?? [frame]);
}
