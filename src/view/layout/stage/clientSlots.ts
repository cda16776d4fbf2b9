/** The slots of the clients: fixed places around their replicas or, on a crowded stage, two columns at its sides. */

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

export function measureClientLink({ linkLength }: StageSizes): number {
  return linkLength / 2;
}

/** The first of the replica's slots that covers no figure and no link. */
export function placeClient(
  clientId: ClientId,
  anchor: ReplicaLayout,
  { size, sizes, replicas, reservedBoxes }: Surroundings,
  otherClients: readonly ClientLayout[],
): ClientLayout | undefined {
  const middle = centreOf(boundsOf(replicas));
  const outward = { x: anchor.x > middle.x + 1 ? 1 : -1, y: anchor.y < middle.y - 1 ? -1 : 1 };
  const [linkLength, { width, height }] = [measureClientLink(sizes), sizes.clientSize];
  const takenBoxes = [...[...replicas, ...otherClients].map(({ box }) => box), ...reservedBoxes];
  const links = linesBetween([...replicas, ...reservedBoxes.slice(0, 1).map(centreOf)]);
  const box = SLOTS.map(([across, down]): Box => {
    const x = anchor.x + outward.x * across * ((sizes.width + width) / 2 + linkLength);
    const y = anchor.y + outward.y * down * ((sizes.height + height) / 2 + linkLength);
    const slot = boxCentredAt({ x, y }, sizes.clientSize);
    return {
      ...slot,
      x: Math.round(clampBetween(STAGE_MARGIN, slot.x, size.width - width - STAGE_MARGIN)),
      y: Math.round(clampBetween(STAGE_MARGIN, slot.y, size.height - height - STAGE_MARGIN)),
    };
  }).find(
    (slot) =>
      gapBetween(slot, anchor.box) >= 0.8 * linkLength &&
      takenBoxes.every((taken) => gapBetween(slot, taken) >= MIN_FIGURE_GAP) &&
      links.every((link) => !segmentIntersectsBox(link, inflateBox(slot, MIN_FIGURE_GAP / 2))),
  );
  return box && { clientId, anchorReplica: anchor.replicaId, box };
}

/** This many clients or more are always placed in columns. */
export const CLIENT_COLUMNS_THRESHOLD = 9;
/** Includes the margins on both sides of a client. */
export const CLIENT_COLUMN_WIDTH = 50;
const COLUMN_CLIENT = { width: 42, height: 26, maxRowHeight: 60, rowFill: 0.85 };

/** Sorts the clients by the places of their replicas, and splits them into two columns of the same length. */
export function placeInColumns(
  size: StageSize,
  clients: readonly { readonly clientId: ClientId; readonly anchor: ReplicaLayout }[],
): readonly ClientLayout[] {
  const leftCount = Math.ceil(clients.length / 2);
  const rowHeight = Math.min(COLUMN_CLIENT.maxRowHeight, size.height / (leftCount + 0.5));
  const clientSize = { ...COLUMN_CLIENT, height: Math.min(COLUMN_CLIENT.height, COLUMN_CLIENT.rowFill * rowHeight) };
  const byX = clients.toSorted((a, b) => a.anchor.x - b.anchor.x);
  return [byX.slice(0, leftCount), byX.slice(leftCount)]
    .flatMap((column, side) =>
      column
        .toSorted((a, b) => a.anchor.y - b.anchor.y)
        .map(({ clientId, anchor }, row): ClientLayout => {
          const x = CLIENT_COLUMN_WIDTH / 2 + side * (size.width - CLIENT_COLUMN_WIDTH);
          const y = size.height / 2 + rowHeight * (row + 0.5 - column.length / 2);
          return { clientId, anchorReplica: anchor.replicaId, box: boxCentredAt({ x, y }, clientSize) };
        }),
    )
    .sort((a, b) => a.clientId - b.clientId);
}
