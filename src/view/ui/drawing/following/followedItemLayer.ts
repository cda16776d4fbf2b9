/** Adds the followed item to the stage: every replica's version and the clients' captions. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { FollowedItem, ReplicaCopy } from "../../../../model/protocol/following/followedItem.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { describeClientOperation } from "../../../narration/following/clientText.ts";
import { describeCopy, listShownVersions } from "../../../narration/following/copyText.ts";
import { findStamp, listStampParts } from "../../../narration/following/stampText.ts";
import { describeMissedWrite } from "../figures/clientFigure.ts";
import type { FollowingFeature } from "../figures/followingFeature.ts";
import { drawCopyLabel } from "./copyLabel.ts";
import "./following.css";

function findCopy(item: FollowedItem | undefined, id: ReplicaId): ReplicaCopy | undefined {
  return item && [...item.copies, ...(item.standIns ?? [])].find(({ replicaId }) => replicaId === id);
}

/** What each label shows. Fitting a label measures it, so it is built again only after a change. */
const labelKeys = new WeakMap<Element, string>();

function drawCopy(row: Element, { followedItem }: Frame, id: ReplicaId, sizes: StageSizes): string | undefined {
  const copy = findCopy(followedItem, id);
  if (copy === undefined || sizes.rows.copy === 0) row.replaceChildren();
  else {
    const shown = listShownVersions(copy);
    const stampParts = shown.applied.map((version) =>
      listStampParts(followedItem, findStamp(followedItem, version, shown)),
    );
    const key = JSON.stringify([copy, stampParts]);
    if (row.firstElementChild === null || labelKeys.get(row) !== key) drawCopyLabel(row, copy, sizes, stampParts);
    labelKeys.set(row, key);
  }
  return copy && describeCopy(copy, followedItem);
}

export const FOLLOWING_FEATURE: FollowingFeature = {
  drawCopy,
  summariseClient: ({ followedItem }, client) => {
    // A search is no operation on the item, but it can miss the client's own write too.
    const isSearch = client.last?.operation === "search" && client.missedWrite?.id === followedItem?.id;
    const missedWrite = isSearch ? describeMissedWrite(client)?.briefText : undefined;
    if (missedWrite !== undefined) return { operation: "its search", text: missedWrite, icon: "warning" };
    const text = describeClientOperation(followedItem?.operations ?? [], client.clientId);
    return {
      operation: text?.action ?? "",
      text: text?.warning ?? "",
      icon: text?.warning ? "warning" : text?.isWaiting ? "open" : "none",
    };
  },
};
