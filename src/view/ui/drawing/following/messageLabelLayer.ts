/** Labels the messages of the followed item and, while the run is paused, a few others. */
import type { FollowedItem, ItemMessage, MessageRole } from "../../../../model/protocol/following/followedItem.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { Box } from "../../../layout/geometry.ts";
import { linkPathLength } from "../../../layout/network/linkPaths.ts";
import { addObstacles } from "../../../layout/stage/freeSpace.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { formatMessageLabel } from "../../../narration/following/versionText.ts";
import { chooseLabelled, sortByInterest } from "../../../narration/inspection/messagePriority.ts";
import { labelMessage } from "../../../narration/inspection/messageText.ts";
import { messageHue } from "../figures/coordinatorHues.ts";
import { appendHtml, appendSvg } from "../figures/domUpdates.ts";
import { createKeyedJoin } from "../figures/keyedJoin.ts";
import type { MessageLabelLayer } from "../figures/messageFigure.ts";
import { stageHues } from "../figures/termHues.ts";
import { createMessageLabel, type LabelledMessage, type MessageLabel } from "./messageLabel.ts";
import "./messageLabel.css";

/** Further messages are dimmed, like the other traffic. */
const MAX_LABELLED_MESSAGES = 24;
/** Shorter links have room only for short labels without timestamps. */
const MIN_LINK_FOR_LONG_LABELS = 90;
/** A write goes to all replicas at once, so a larger cluster has room only for short labels without timestamps. */
const MAX_REPLICAS_FOR_LONG_LABELS = 5;

/** On a crowded stage, the longest labels would not fit near their links. */
const SHORT_LABELS: Partial<Record<MessageRole, string>> = { acknowledged: "✓ ack", commit: "commit" };

function formatLabel(
  message: ItemMessage,
  item: FollowedItem | undefined,
  isLost: boolean,
  isCompact: boolean,
): string {
  const text =
    (isCompact && SHORT_LABELS[message.role]) ||
    formatMessageLabel(message, isLost || message.role !== "copy" ? undefined : item);
  return isLost ? `× ${text.replace("✓ ", "")}${isCompact ? "" : " dropped"}` : text;
}

interface LabelChoice {
  readonly isFollowing: boolean;
  /** The labels of other traffic, by message id. */
  readonly traffic: ReadonlyMap<number, string>;
}

function labelTraffic(
  frame: Frame,
  layout: StageLayout,
  isFollowing: boolean,
  chosenId: number | undefined,
): LabelChoice["traffic"] {
  const visible = sortByInterest(frame).filter(({ from, to }) => layout.pathBetween(from, to) !== undefined);
  const flights = [...chooseLabelled(visible, isFollowing), ...visible.filter(({ id }) => id === chosenId)];
  return new Map(flights.flatMap(({ id, summary }) => (summary ? [[id, labelMessage(summary)]] : [])));
}

/** Messages on short links have the fewest places to choose from, so they come first. Lost messages come last. */
function listMessages(
  frame: Frame,
  layout: StageLayout,
  overlays: readonly Box[],
  { isFollowing, traffic }: LabelChoice,
): readonly LabelledMessage[] {
  const { followedItem, flights, virtualNow, config } = frame;
  const { textSize, linkLength } = layout.sizes;
  const obstacles = addObstacles(layout.obstacles, overlays);
  const isCompact = config.cluster.replicaCount > MAX_REPLICAS_FOR_LONG_LABELS || linkLength < MIN_LINK_FOR_LONG_LABELS;
  const stampedItem = isCompact ? undefined : followedItem;
  const ofItem = new Map(isFollowing ? followedItem?.messages.map((message) => [message.messageId, message]) : []);
  const messages = [...new Set([...ofItem.keys(), ...traffic.keys()])].flatMap((id): readonly LabelledMessage[] => {
    const flight = flights.find((candidate) => candidate.id === id);
    const path = flight && layout.pathBetween(flight.from, flight.to);
    if (flight === undefined || path === undefined || flight.sentAt > virtualNow) return [];
    if (flight.lostAt === undefined && flight.deliverAt < virtualNow) return [];
    const isLost = flight.lostAt !== undefined && flight.lostAt <= virtualNow;
    const hue = messageHue(flight, config.cluster, stageHues(frame));
    const message = ofItem.get(id);
    const text = message ? formatLabel(message, stampedItem, isLost, isCompact) : (traffic.get(id) ?? "");
    return [{ flight, path, text, hue, isLost, textSize, layout, obstacles }];
  });
  return messages
    .sort((a, b) => Number(a.isLost) - Number(b.isLost) || linkPathLength(a.path) - linkPathLength(b.path))
    .slice(0, MAX_LABELLED_MESSAGES);
}

/** React places these badges after the layout, so they have to be measured. */
function measureBadges(svg: Element, { size }: StageLayout): readonly Box[] {
  return [...(svg.closest(".stage-plane")?.querySelectorAll(".lesson-pin, .conflict-tag") ?? [])].map((badge) => {
    const [stage, { x, y, width, height }] = [svg.getBoundingClientRect(), badge.getBoundingClientRect()];
    const scale = size.width / Math.max(1, stage.width);
    return { x: (x - stage.x) * scale, y: (y - stage.y) * scale, width: width * scale, height: height * scale };
  });
}

export function createMessageLabelLayer(svg: Element, nodes: Element, layout: StageLayout): MessageLabelLayer {
  const routes = appendSvg(svg, "g");
  // The headline and the inspector tell a screen reader about the messages.
  const labels = appendHtml(nodes, "div", "", { "aria-hidden": "true" });
  const messages = createKeyedJoin<LabelledMessage, MessageLabel>(
    labels,
    ({ flight: { summary: _, ...flight }, text, isLost, obstacles }) =>
      [Object.values(flight), text, isLost, obstacles.boxes.length].join(),
    (message) => createMessageLabel(labels, routes, message),
  );
  let badges: readonly Box[] = [];
  let choice: LabelChoice = { isFollowing: false, traffic: new Map() };
  let outlinedIds: readonly (number | undefined)[] = [];
  return {
    prepare: (frame, { following, labelsTraffic, message }, chosenId) => {
      const isFollowing = following !== undefined;
      choice = { isFollowing, traffic: labelsTraffic ? labelTraffic(frame, layout, isFollowing, chosenId) : new Map() };
      outlinedIds = [chosenId, message];
      badges = choice.traffic.size || frame.followedItem?.messages.length ? measureBadges(svg, layout) : [];
    },
    draw: (frame, linkLabels, isTooFast) => {
      const boxes = new Map<number, Box>();
      const labelled = isTooFast ? [] : listMessages(frame, layout, [...linkLabels, ...badges], choice);
      messages.update(labelled).each((label, { flight }) => {
        const box = label.move(frame.virtualNow, [...boxes.values()], outlinedIds.includes(flight.id));
        if (box !== undefined) boxes.set(flight.id, box);
      });
      return boxes;
    },
    remove: () => {
      routes.remove();
      labels.remove();
    },
  };
}
