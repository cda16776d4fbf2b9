/** Arranges clients in two columns at the sides of the stage when they do not fit next to their replicas. */
import { present } from "../../../base/assert.ts";
import type { ClientId } from "../../../base/ids.ts";
import { distanceToBox } from "../geometry.ts";
import type { ClientPlacement, ReplicaPosition } from "./labelPlacement.ts";
import type { StageSize } from "./stageSizes.ts";

/** This many clients or more are always placed in columns. */
export const CLIENT_COLUMNS_THRESHOLD = 9;

/** Includes the margins on both sides of a client. */
export const CLIENT_COLUMN_WIDTH = 50;
const CLIENT_WIDTH = 42;
/** Maximum vertical distance between neighbouring clients. */
const MAX_ROW_HEIGHT = 30;
const ROW_FILL_RATIO = 0.85;

/** Rows per column when there are few clients. A partition line fits between two rows. */
const SPARSE_ROW_COUNT = (CLIENT_COLUMNS_THRESHOLD - 1) / 2;

type ClientAssignments = readonly { readonly clientId: ClientId; readonly owner: ReplicaPosition }[];

function columnAt(size: StageSize, isLeft: boolean): number {
  return (isLeft ? 0 : size.width - CLIENT_COLUMN_WIDTH) + (CLIENT_COLUMN_WIDTH - CLIENT_WIDTH) / 2;
}

/** Gives each client the free row nearest its replica, so that most partition lines leave both on the same side. */
function placeNearReplicas(size: StageSize, seats: ClientAssignments): readonly ClientPlacement[] {
  const step = size.height / SPARSE_ROW_COUNT;
  const height = ROW_FILL_RATIO * Math.min(MAX_ROW_HEIGHT, step);
  const free = [true, false].flatMap((isLeft) =>
    Array.from({ length: SPARSE_ROW_COUNT }, (_, row) => ({
      x: columnAt(size, isLeft),
      y: (row + 0.5) * step - height / 2,
      width: CLIENT_WIDTH,
      height,
    })),
  );
  return seats.map((seat) => {
    free.sort((a, b) => distanceToBox(seat.owner, a) - distanceToBox(seat.owner, b));
    return { ...seat, pill: present(free.shift(), "a place in a column"), label: undefined };
  });
}

/** Returns the client positions in the order of `seats`. */
export function placeInColumns(size: StageSize, seats: ClientAssignments): readonly ClientPlacement[] {
  if (seats.length < CLIENT_COLUMNS_THRESHOLD) return placeNearReplicas(size, seats);
  // Clients are sorted by the position of their replica and split in half, so that both columns are equally long.
  const across = seats.toSorted((a, b) => a.owner.x - b.owner.x);
  const half = Math.ceil(seats.length / 2);
  const [left, right] = [across.slice(0, half), across.slice(half)].map((column) =>
    column.toSorted((a, b) => a.owner.y - b.owner.y),
  );
  const step = Math.min(MAX_ROW_HEIGHT, size.height / (half + 0.5));
  return seats.map((seat) => {
    const isLeft = left?.includes(seat) === true;
    const column = (isLeft ? left : right) ?? [];
    const x = columnAt(size, isLeft);
    const y = size.height / 2 + step * (column.indexOf(seat) - column.length / 2);
    return { ...seat, pill: { x, y, width: CLIENT_WIDTH, height: ROW_FILL_RATIO * step }, label: undefined };
  });
}
