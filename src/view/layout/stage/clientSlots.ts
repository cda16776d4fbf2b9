/** The slots of the clients: fixed places around their replicas or, on a crowded stage, a row or two columns at its edges. */

import { polygonContains, polygonHull } from "d3";
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import {
  type Box,
  boundsOf,
  boxCentredAt,
  centreOf,
  clampBetween,
  gapBetween,
  inflateBox,
  linesBetween,
  type Point,
  segmentIntersectsBox,
} from "../geometry.ts";
import type { StageSize, StageSizes } from "./stageSizes.ts";

/** `x` and `y` are the centre of the replica's box. */
export interface ReplicaLayout extends Point {
  readonly replicaId: ReplicaId;
  readonly box: Box;
}

export interface ClientLayout {
  readonly clientId: ClientId;
  /** The replica beside which the client stands: its home, or one on its own side of a partition. */
  readonly anchorReplica: ReplicaId;
  readonly box: Box;
}

/** What a client's slot must stay clear of, besides the other clients. */
export interface Surroundings {
  readonly size: StageSize;
  readonly sizes: StageSizes;
  readonly replicas: readonly ReplicaLayout[];
  /** The controller and the places of its countdowns. */
  readonly reservedBoxes: readonly Box[];
}

/** Leaves space for a box's outline, the focus ring and a client's status icon. */
export const STAGE_MARGIN = 8;
/** A partition line can pass between two figures that are this far apart. */
export const MIN_FIGURE_GAP = 14;

/** The slots around a replica, best first. Positive is away from the middle of the ring. */
const SLOTS = [
  [1, 0],
  [1, 0.7],
  [0, 1],
  [0.7, 1],
  [0.7, -1],
  [1, -0.7],
  [0, -1],
  [-1, 0],
  [-1, 0.7],
  [-0.7, 1],
  [-0.7, -1],
  [-1, -0.7],
] as const;

/** The length of a link that fits a message's label and its arrow. */
const LABELLED_LINK_LENGTH = 70;

/** A slot with space for a caption has space for the label of a followed write too. */
export function measureClientLink({ linkLength, clientSlotSize }: StageSizes): number {
  return clientSlotSize.height > EDGE_CLIENT.height ? LABELLED_LINK_LENGTH : linkLength / 2;
}

export function slotOf({ box }: ClientLayout, { clientSlotSize }: StageSizes): Box {
  return boxCentredAt(centreOf(box), clientSlotSize);
}

/**
 * The first of the replica's slots that is outside the ring, and covers no figure and no link. With `otherSides`, the
 * slot has to stay clear only of the replicas on each other side of a partition, and of the links between them.
 */
export function placeClient(
  clientId: ClientId,
  anchor: ReplicaLayout,
  { size, sizes, replicas, reservedBoxes }: Surroundings,
  otherClients: readonly ClientLayout[],
  otherSides?: readonly (readonly Point[])[],
): ClientLayout | undefined {
  const middle = centreOf(boundsOf(replicas));
  const outward = { x: anchor.x > middle.x + 1 ? 1 : -1, y: anchor.y < middle.y - 1 ? -1 : 1 };
  const [linkLength, { width, height }] = [measureClientLink(sizes), sizes.clientSlotSize];
  const takenBoxes = [
    ...replicas.map(({ box }) => box),
    ...otherClients.map((client) => slotOf(client, sizes)),
    ...reservedBoxes,
  ];
  const shapes = otherSides ?? [[...replicas, ...reservedBoxes.slice(0, 1).map(centreOf)]];
  const links = shapes.flatMap(linesBetween);
  const hulls = shapes.map((corners) => polygonHull(corners.map(({ x, y }) => [x, y])));
  const freeSlot = SLOTS.map(([across, down]): Box => {
    const x = anchor.x + outward.x * across * ((sizes.width + width) / 2 + linkLength);
    const y = anchor.y + outward.y * down * ((sizes.height + height) / 2 + linkLength);
    const slot = boxCentredAt({ x, y }, sizes.clientSlotSize);
    return {
      ...slot,
      x: Math.round(clampBetween(STAGE_MARGIN, slot.x, size.width - width - STAGE_MARGIN)),
      y: Math.round(clampBetween(STAGE_MARGIN, slot.y, size.height - height - STAGE_MARGIN)),
    };
  }).find(
    (slot) =>
      gapBetween(slot, anchor.box) >= linkLength - 1 &&
      !hulls.some((hull) => hull && polygonContains(hull, [slot.x, slot.y])) &&
      takenBoxes.every((taken) => gapBetween(slot, taken) >= MIN_FIGURE_GAP) &&
      links.every((link) => !segmentIntersectsBox(link, inflateBox(slot, MIN_FIGURE_GAP / 2))),
  );
  return (
    freeSlot && { clientId, anchorReplica: anchor.replicaId, box: boxCentredAt(centreOf(freeSlot), sizes.clientSize) }
  );
}

/** This many clients or more never stand beside their replicas. */
export const CROWD_THRESHOLD = 9;
/** The space that a column of clients takes from the stage, including its margins. */
export const CLIENT_COLUMN_WIDTH = 50;
const EDGE_CLIENT = { width: 42, height: 26 };
const CAPTIONED_ROW_HEIGHT = 50;
const ROW_MARGIN = 6;
const MAX_ROW_STEP = 130;
const COLUMN_STEP = { max: 60, fill: 0.85 };

/** The space that a row of clients takes from the stage, including its margins. */
export function measureClientRow({ hasClientCaption }: StageSizes): number {
  return (hasClientCaption ? CAPTIONED_ROW_HEIGHT : EDGE_CLIENT.height) + 2 * ROW_MARGIN;
}

/** Sorts the clients by the places of their replicas, into a row at the bottom or two columns. */
export function placeAtEdges(
  { size, sizes, reservedBoxes }: Surroundings,
  clients: readonly { readonly clientId: ClientId; readonly anchor: ReplicaLayout }[],
  places: "row" | "columns",
): readonly ClientLayout[] {
  const byX = clients.toSorted((a, b) => a.anchor.x - b.anchor.x);
  const leftCount =
    clients.length < CROWD_THRESHOLD
      ? clients.filter(({ anchor }) => anchor.x <= size.width / 2).length
      : Math.ceil(clients.length / 2);
  const rowStep = Math.min(MAX_ROW_STEP, size.width / clients.length);
  const rowHeight = measureClientRow(sizes);
  const rowClient = {
    width: sizes.hasClientCaption ? rowStep - 2 * ROW_MARGIN : EDGE_CLIENT.width,
    height: rowHeight - 2 * ROW_MARGIN,
  };
  const top = Math.max(0, ...reservedBoxes.flatMap(({ x, y, height }) => (x < CLIENT_COLUMN_WIDTH ? y + height : [])));
  const columnStep = Math.min(
    COLUMN_STEP.max,
    (size.height - top) / (Math.max(leftCount, clients.length - leftCount) + 0.5),
  );
  const columnClient = { ...EDGE_CLIENT, height: Math.min(EDGE_CLIENT.height, COLUMN_STEP.fill * columnStep) };
  const lines = places === "row" ? [byX] : [byX.slice(0, leftCount), byX.slice(leftCount)];
  const edgeSlotOf = (side: number, offset: number): Box => {
    if (places === "row")
      return boxCentredAt({ x: size.width / 2 + rowStep * offset, y: size.height - rowHeight / 2 }, rowClient);
    const x = CLIENT_COLUMN_WIDTH / 2 + side * (size.width - CLIENT_COLUMN_WIDTH);
    return boxCentredAt({ x, y: (top + size.height) / 2 + columnStep * offset }, columnClient);
  };
  return lines
    .flatMap((line, side) =>
      (places === "row" ? line : line.toSorted((a, b) => a.anchor.y - b.anchor.y)).map(
        ({ clientId, anchor }, index) => ({
          clientId,
          anchorReplica: anchor.replicaId,
          box: edgeSlotOf(side, index + 0.5 - line.length / 2),
        }),
      ),
    )
    .sort((a, b) => a.clientId - b.clientId);
}
