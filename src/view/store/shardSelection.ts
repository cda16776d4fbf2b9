/** Tells whether the UI shows the overview of all shards or a single shard. */

import type { RunState } from "./runState.ts";
import type { UiState } from "./uiState.ts";

export type ShardSelection = Partial<Pick<RunState, "sharded"> & Pick<UiState, "shard">>;

/** Stays true after a shard is selected, until the first frame for that shard arrives. */
export function isShardOverview({ sharded, shard }: ShardSelection): boolean {
  return sharded !== undefined && sharded.shown !== shard;
}
