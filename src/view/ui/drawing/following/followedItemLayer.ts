/** Adds the followed item to the stage: every replica's version and the clients' captions. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { FollowedItem, ReplicaCopy } from "../../../../model/protocol/following/followedItem.ts";
import { listFollowingVariants } from "../../../layout/following/followingVariants.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { CopySpace } from "../../../layout/stage/stageSizes.ts";
import { describeClientOperation } from "../../../narration/following/clientText.ts";
import { describeCopy, listShownVersions } from "../../../narration/following/copyText.ts";
import { findStamp, listStampParts } from "../../../narration/following/stampText.ts";
import { describeMissedWrite } from "../figures/clientFigure.ts";
import { FigureSet } from "../figures/figureSet.ts";
import type { FollowingFeature, FollowingLayer } from "../figures/followingFeature.ts";
import { appendCopyLabel } from "./copyLabel.ts";
import "./following.css";

interface PlacedCopy {
  readonly copy: ReplicaCopy;
  readonly stampParts: readonly (readonly string[])[];
  readonly card: Element;
  readonly space: CopySpace;
}

function findCopy(item: FollowedItem | undefined, id: ReplicaId): ReplicaCopy | undefined {
  return item && [...item.copies, ...(item.standIns ?? [])].find(({ replicaId }) => replicaId === id);
}

function createLayer(nodes: Element, layout: StageLayout): FollowingLayer {
  const copyLabels = new FigureSet<PlacedCopy, HTMLElement>(
    ({ copy, stampParts }) => JSON.stringify([copy, stampParts]),
    ({ card, copy, space, stampParts }) => appendCopyLabel(card, copy, space, stampParts),
  );
  return {
    drawCopies: ({ followedItem }) => {
      const placedCopies = layout.replicas.flatMap(({ replicaId, offRingSizes }): readonly PlacedCopy[] => {
        const copy = findCopy(followedItem, replicaId);
        const card = nodes.querySelector(`[data-replica="${replicaId}"] > .stage-card`);
        const space = (offRingSizes ?? layout.sizes).copySpace;
        if (!copy || !card || !space) return [];
        const shown = listShownVersions(copy);
        const stampParts = shown.applied.map((version) =>
          listStampParts(followedItem, findStamp(followedItem, version, shown)),
        );
        return [{ copy, stampParts, card, space }];
      });
      copyLabels.placeAll(placedCopies, () => undefined);
    },
    remove: () => copyLabels.placeAll([], () => undefined),
  };
}

export const FOLLOWING_FEATURE: FollowingFeature = {
  listVariants: listFollowingVariants,
  createLayer,
  describeReplica: ({ followedItem }, replicaId) => {
    const copy = findCopy(followedItem, replicaId);
    return copy && describeCopy(copy, followedItem);
  },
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
