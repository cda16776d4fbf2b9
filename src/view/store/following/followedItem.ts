/** Tells which item the page follows through the cluster. */
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import { isExploringLesson, selectLessonProgress } from "../lessons/lessonProgress.ts";
import { getShownShard, isShardOverview, type ShardSelection } from "../shards/shardSelection.ts";
import type { ViewState } from "../viewStore.ts";

/** The item that frames should describe. In a lesson the scene decides, because labels could give away an answer. */
export function selectFollowedId(state: ViewState): string | undefined {
  const progress = selectLessonProgress(state);
  if (progress === undefined && state.layout.isFollowing) return state.chosenItem;
  // A sandbox keeps the labels of the scene that it was opened from.
  const shownProgress = isExploringLesson(state) ? state.scenario?.suspendedLesson?.progress : progress;
  const scene = shownProgress?.lesson.scenes[shownProgress.sceneIndex];
  return scene?.picture === undefined ? scene?.item : undefined;
}

/** The followed item, if its replicas are the ones that are shown. */
export function selectShownItem(
  state: ShardSelection & { readonly followedItem?: FollowedItem | undefined },
): FollowedItem | undefined {
  return state.followedItem?.shard === getShownShard(state) && !isShardOverview(state) ? state.followedItem : undefined;
}

/** True while a product has nothing to step through, because the user has written nothing and waits for no read. */
export function awaitsFirstWrite(item: FollowedItem | undefined): boolean {
  return (
    item?.latest?.payload.kind === "product" &&
    item.operations.every(
      ({ isBackground, kind, outcome }) => isBackground || (kind === "read" && outcome !== "pending"),
    )
  );
}
