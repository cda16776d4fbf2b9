import { useEffect } from "react";
import type { FollowedItem } from "../../../../../model/protocol/following/followedItem.ts";
import { chooseDefaultItem } from "../../../../controllers/following/itemRequests.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

/** Makes sure that an item is chosen and that its shard is open. Returns the item once a frame describes it. */
export function useChosenItem(): FollowedItem | undefined {
  const services = useServices();
  const item = useViewState(({ followedItem, chosenItem }) =>
    followedItem?.id === chosenItem ? followedItem : undefined,
  );
  const runWithoutItem = useViewState(({ layout, chosenItem, sharded, shard, runId, config }) =>
    config && layout.isFollowing && chosenItem === undefined && sharded?.selectedShard === shard ? runId : undefined,
  );
  useEffect(() => {
    if (runWithoutItem !== undefined) void chooseDefaultItem(services);
  }, [services, runWithoutItem]);
  useEffect(() => {
    const { shard, followItemToShard, chosenItem } = services.store.getState();
    // An item that has never been written may not have its final shard yet.
    if (item?.latest === undefined || item.id !== chosenItem || shard === undefined || shard === item.shard) return;
    followItemToShard(item.shard);
  }, [services, item]);
  return item;
}
