/** Adds the followed item to the stage: every replica's version and the clients' captions. */
import type { ReplicaCopy } from "../../../../model/protocol/following/followedItem.ts";
import { listFollowingVariants } from "../../../layout/following/followingVariants.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { CopySpace } from "../../../layout/stage/stageSizes.ts";
import { describeClientOperation } from "../../../narration/following/clientText.ts";
import { describeCopy } from "../../../narration/following/copyText.ts";
import { describeMissedWrite } from "../figures/clientFigure.ts";
import { FigureSet } from "../figures/figureSet.ts";
import type { FollowingFeature, FollowingLayer } from "../figures/followingFeature.ts";
import { appendCopyLabel } from "./copyLabel.ts";
import "./following.css";

interface PlacedCopy {
  readonly copy: ReplicaCopy;
  readonly card: Element;
  readonly space: CopySpace;
}

function createLayer(nodes: Element, layout: StageLayout): FollowingLayer {
  const copyLabels = new FigureSet<PlacedCopy, HTMLElement>(
    ({ copy }) => JSON.stringify(copy),
    ({ card, copy, space }) => appendCopyLabel(card, copy, space),
  );
  return {
    drawCopies: ({ followed }) => {
      const placedCopies = layout.replicas.flatMap(({ replicaId, own }): readonly PlacedCopy[] => {
        const copy = followed?.copies.find((candidate) => candidate.replicaId === replicaId);
        const card = nodes.querySelector(`[data-replica="${replicaId}"] > .stage-card`);
        const space = (own ?? layout.sizes).copy;
        return copy && card && space ? [{ copy, card, space }] : [];
      });
      copyLabels.placeAll(placedCopies, () => undefined);
    },
    remove: () => copyLabels.placeAll([], () => undefined),
  };
}

export const FOLLOWING_FEATURE: FollowingFeature = {
  listVariants: listFollowingVariants,
  createLayer,
  describeReplica: ({ followed }, replicaId) => {
    const copy = followed?.copies.find((candidate) => candidate.replicaId === replicaId);
    return copy && describeCopy(copy);
  },
  summariseClient: ({ followed }, client) => {
    // A search is no operation on the item, but it can miss the client's own write too.
    const isSearch = client.last?.what === "search" && client.missed?.id === followed?.id;
    const missedWrite = isSearch ? describeMissedWrite(client)?.brief : undefined;
    if (missedWrite !== undefined) return { what: "its search", words: missedWrite, sign: "warning" };
    const text = describeClientOperation(followed?.operations ?? [], client.clientId);
    return {
      what: text?.action ?? "",
      words: text?.warning ?? "",
      sign: text?.warning ? "warning" : text?.isWaiting ? "open" : "none",
    };
  },
};
