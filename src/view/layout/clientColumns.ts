/** Many clients in two columns at the sides of the stage: near their replicas, their lines would be a tangle. */
import { present } from "../../base/assert.ts";
import type { ClientId } from "../../base/ids.ts";
import type { ShopPlace, Stand } from "./belongings.ts";
import { distanceToBox } from "./geometry.ts";
import type { StageSize } from "./stageSizes.ts";

/** Number of clients from which they always stand in columns. */
export const CROWD = 9;

/** Width that a column takes of the stage, and that of the clients in it. */
export const COLUMN = 50;
const WIDTH = 42;
/** Largest distance from one client to the next, and the share of it that a client covers. */
const STEP = 30;
const COVERED = 0.85;

/** Places in each column for clients that are no crowd. A wall has room between two of them. */
const FEW_ROWS = (CROWD - 1) / 2;

type Seats = readonly { readonly clientId: ClientId; readonly owner: Stand }[];

function columnAt(size: StageSize, isLeft: boolean): number {
  return (isLeft ? 0 : size.width - COLUMN) + (COLUMN - WIDTH) / 2;
}

/** Each of a few clients takes the free place that is nearest to its replica, and so is on the same side of most walls. */
function placeNear(size: StageSize, seats: Seats): readonly ShopPlace[] {
  const step = size.height / FEW_ROWS;
  const height = COVERED * Math.min(STEP, step);
  const free = [true, false].flatMap((isLeft) =>
    Array.from({ length: FEW_ROWS }, (_, row) => ({
      x: columnAt(size, isLeft),
      y: (row + 0.5) * step - height / 2,
      width: WIDTH,
      height,
    })),
  );
  return seats.map((seat) => {
    free.sort((a, b) => distanceToBox(seat.owner, a) - distanceToBox(seat.owner, b));
    return { ...seat, pill: present(free.shift(), "a place in a column"), label: undefined };
  });
}

/** The places of clients in their columns, in the order of `seats`. */
export function placeInColumns(size: StageSize, seats: Seats): readonly ShopPlace[] {
  if (seats.length < CROWD) return placeNear(size, seats);
  // Clients are sorted by the position of their replica and split in half, so that both columns are equally long.
  const across = seats.toSorted((a, b) => a.owner.x - b.owner.x);
  const half = Math.ceil(seats.length / 2);
  const [left, right] = [across.slice(0, half), across.slice(half)].map((column) =>
    column.toSorted((a, b) => a.owner.y - b.owner.y),
  );
  const step = Math.min(STEP, size.height / (half + 0.5));
  return seats.map((seat) => {
    const isLeft = left?.includes(seat) === true;
    const column = (isLeft ? left : right) ?? [];
    const x = columnAt(size, isLeft);
    const y = size.height / 2 + step * (column.indexOf(seat) - column.length / 2);
    return { ...seat, pill: { x, y, width: WIDTH, height: COVERED * step }, label: undefined };
  });
}
