/** Adds the followed item to the stage: every replica's version, the clients' captions and the labelled messages. */
import type { ItemMessage, MessageRole, ReplicaCopy } from "../../../../model/protocol/following/followedItem.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { listFollowingVariants } from "../../../layout/following/followingVariants.ts";
import { type Box, inflateBox } from "../../../layout/geometry.ts";
import { linkPathLength } from "../../../layout/network/linkPaths.ts";
import { withBoxes } from "../../../layout/stage/freeSpace.ts";
import { type ClientLayout, STATUS_ICON_OVERHANG, type StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { CopySpace } from "../../../layout/stage/stageSizes.ts";
import { describeClientOperation } from "../../../narration/following/clientText.ts";
import { describeCopy } from "../../../narration/following/copyText.ts";
import { formatMessageLabel } from "../../../narration/following/versionText.ts";
import { describeMissedWrite } from "../figures/clientFigure.ts";
import { messageHue } from "../figures/coordinatorHues.ts";
import { appendHtml, appendSvg } from "../figures/domUpdates.ts";
import { FigureSet } from "../figures/figureSet.ts";
import type { FollowingFeature, FollowingLayer } from "../figures/followingFeature.ts";
import { stageHues } from "../figures/termHues.ts";
import { appendCopyLabel } from "./copyLabel.ts";
import { createMessageLabel, type LabelledMessage, type MessageLabel } from "./messageLabel.ts";
import "./following.css";

/** Further messages are dimmed, like the other traffic. */
const MAX_LABELLED_MESSAGES = 24;
const MIN_ROOMY_TEXT_SIZE = 15;

interface PlacedCopy {
  readonly copy: ReplicaCopy;
  readonly card: Element;
  readonly space: CopySpace;
}

/** On a crowded stage, the longest labels would not fit near their links. */
const SHORT_LABELS: Partial<Record<MessageRole, string>> = { acknowledged: "✓ ack", commit: "commit" };

function formatLabel(message: ItemMessage, isLost: boolean, isCompact: boolean): string {
  const text = (isCompact && SHORT_LABELS[message.role]) || formatMessageLabel(message);
  return isLost ? `× ${text.replace("✓ ", "")}${isCompact ? "" : " dropped"}` : text;
}

function locateStatusIcon({ pill, align }: ClientLayout): Box {
  const corner = { x: align === "end" ? pill.x : pill.x + pill.width, y: pill.y, width: 0, height: 0 };
  return inflateBox(corner, STATUS_ICON_OVERHANG / 2);
}

/** Messages on short links have the fewest places to choose from, so they come first. Lost messages come last. */
function listMessages(frame: Frame, layout: StageLayout, overlays: readonly Box[]): readonly LabelledMessage[] {
  const { followed, flights, virtualNow, config } = frame;
  const isCompact = layout.sizes.copy?.isCompact ?? true;
  const textSize = Math.max(layout.sizes.textSize, isCompact ? 0 : MIN_ROOMY_TEXT_SIZE);
  const taken = withBoxes({ ...layout.taken, walls: [] }, [...overlays, ...layout.clients.map(locateStatusIcon)]);
  const messages = (followed?.messages ?? []).flatMap((message): readonly LabelledMessage[] => {
    const flight = flights.find(({ id }) => id === message.flight);
    const path = layout.pathBetween(message.from, message.to);
    if (flight === undefined || path === undefined || flight.sentAt > virtualNow) return [];
    if (flight.lostAt === undefined && flight.deliverAt < virtualNow) return [];
    const isLost = flight.lostAt !== undefined && flight.lostAt <= virtualNow;
    const hue = messageHue(flight, config.cluster, stageHues(frame));
    return [{ flight, path, text: formatLabel(message, isLost, isCompact), hue, isLost, textSize, taken }];
  });
  return messages
    .sort((a, b) => Number(a.isLost) - Number(b.isLost) || linkPathLength(a.path) - linkPathLength(b.path))
    .slice(0, MAX_LABELLED_MESSAGES);
}

/** React places these badges after the layout, so they have to be measured. */
function measureBadges(svg: Element, { size }: StageLayout): readonly Box[] {
  return [...(svg.closest(".stage-plane")?.querySelectorAll(".answer-badge, .lesson-pin") ?? [])].map((badge) => {
    const [stage, { x, y, width, height }] = [svg.getBoundingClientRect(), badge.getBoundingClientRect()];
    const scale = size.width / Math.max(1, stage.width);
    return { x: (x - stage.x) * scale, y: (y - stage.y) * scale, width: width * scale, height: height * scale };
  });
}

function createLayer(svg: Element, nodes: Element, layout: StageLayout): FollowingLayer {
  const routes = appendSvg(svg, "g");
  // The headline tells a screen reader about each message.
  const labels = appendHtml(nodes, "div", "", { "aria-hidden": "true" });
  const copies = new FigureSet<PlacedCopy, HTMLElement>(
    ({ copy }) => JSON.stringify(copy),
    ({ card, copy, space }) => appendCopyLabel(card, copy, space),
  );
  const messages = new FigureSet<LabelledMessage, MessageLabel>(
    ({ flight, text, isLost, taken }) => [Object.values(flight), text, isLost, taken.boxes.length].join(),
    (message) => createMessageLabel(labels, routes, message),
  );
  let badges: readonly Box[] = [];
  return {
    drawCopies: ({ followed }) => {
      badges = followed?.messages.length ? measureBadges(svg, layout) : [];
      const placed = layout.replicas.flatMap(({ replicaId, own }): readonly PlacedCopy[] => {
        const copy = followed?.copies.find((one) => one.replicaId === replicaId);
        const card = nodes.querySelector(`[data-replica="${replicaId}"] > .stage-card`);
        const space = (own ?? layout.sizes).copy;
        return copy && card && space ? [{ copy, card, space }] : [];
      });
      copies.placeAll(placed, () => undefined);
    },
    drawMessages: (frame, linkLabels, chosen, tooQuick) => {
      const boxes = new Map<number, Box>();
      messages.placeAll(
        tooQuick ? [] : listMessages(frame, layout, [...linkLabels, ...badges]),
        (label, { flight }) => {
          const box = label.move(frame.virtualNow, [...boxes.values()], flight.id === chosen);
          if (box !== undefined) boxes.set(flight.id, box);
        },
      );
      return boxes;
    },
    remove: () => {
      copies.placeAll([], () => undefined);
      routes.remove();
      labels.remove();
    },
  };
}

export const FOLLOWING_FEATURE: FollowingFeature = {
  listVariants: listFollowingVariants,
  createLayer,
  describeReplica: ({ followed }, replicaId) => {
    const copy = followed?.copies.find((one) => one.replicaId === replicaId);
    return copy && describeCopy(copy);
  },
  summariseClient: ({ followed }, client) => {
    // A search is no operation on the item, but it can miss the client's own write too.
    const isSearch = client.last?.what === "search" && client.missed?.id === followed?.id;
    const missed = isSearch ? describeMissedWrite(client)?.brief : undefined;
    if (missed !== undefined) return { what: "its search", words: missed, sign: "warning" };
    const text = describeClientOperation(followed?.operations ?? [], client.clientId);
    return {
      what: text?.action ?? "",
      words: text?.warning ?? "",
      sign: text?.warning ? "warning" : text?.isWaiting ? "open" : "none",
    };
  },
};
