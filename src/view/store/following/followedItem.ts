/** Tells which item the page follows through the cluster. */
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import { getShownShard, isShardOverview, type ShardSelection } from "../shards/shardSelection.ts";
import type { ViewState } from "../viewStore.ts";

/** The item that frames should describe. */
export function selectFollowedId({ chosenItem, isFollowing }: ViewState): string | undefined {
  return isFollowing ? chosenItem : undefined;
}

/** The followed item, if its replicas are the ones that are shown. */
export function selectShownItem(
  state: ShardSelection & { readonly followed?: FollowedItem | undefined },
): FollowedItem | undefined {
  return state.followed?.shard === getShownShard(state) && !isShardOverview(state) ? state.followed : undefined;
}
