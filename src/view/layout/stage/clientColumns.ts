/** Arranges clients in two columns at the sides of the stage when they do not fit next to their replicas. */
import { assertDefined } from "../../../base/assert.ts";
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

type ClientAssignments = readonly { readonly clientId: ClientId; readonly homeReplica: ReplicaPosition }[];

function columnX(size: StageSize, isLeft: boolean): number {
  return (isLeft ? 0 : size.width - CLIENT_COLUMN_WIDTH) + (CLIENT_COLUMN_WIDTH - CLIENT_WIDTH) / 2;
}

/** Gives each client the free row nearest its replica, so that most partition lines leave both on the same side. */
function placeNearReplicas(size: StageSize, assignments: ClientAssignments): readonly ClientPlacement[] {
  const step = size.height / SPARSE_ROW_COUNT;
  const height = ROW_FILL_RATIO * Math.min(MAX_ROW_HEIGHT, step);
  const freeSlots = [true, false].flatMap((isLeft) =>
    Array.from({ length: SPARSE_ROW_COUNT }, (_, row) => ({
      x: columnX(size, isLeft),
      y: (row + 0.5) * step - height / 2,
      width: CLIENT_WIDTH,
      height,
    })),
  );
  return assignments.map((assignment) => {
    freeSlots.sort((a, b) => distanceToBox(assignment.homeReplica, a) - distanceToBox(assignment.homeReplica, b));
    return { ...assignment, clientBox: assertDefined(freeSlots.shift(), "a place in a column"), label: undefined };
  });
}

/** Returns the client positions in the order of `assignments`. */
export function placeInColumns(size: StageSize, assignments: ClientAssignments): readonly ClientPlacement[] {
  if (assignments.length < CLIENT_COLUMNS_THRESHOLD) return placeNearReplicas(size, assignments);
  // Clients are sorted by the position of their replica and split in half, so that both columns are equally long.
  const sortedByX = assignments.toSorted((a, b) => a.homeReplica.x - b.homeReplica.x);
  const leftCount = Math.ceil(assignments.length / 2);
  const [left, right] = [sortedByX.slice(0, leftCount), sortedByX.slice(leftCount)].map((column) =>
    column.toSorted((a, b) => a.homeReplica.y - b.homeReplica.y),
  );
  const step = Math.min(MAX_ROW_HEIGHT, size.height / (leftCount + 0.5));
  return assignments.map((assignment) => {
    const isLeft = left?.includes(assignment) === true;
    const column = (isLeft ? left : right) ?? [];
    const x = columnX(size, isLeft);
    const y = size.height / 2 + step * (column.indexOf(assignment) - column.length / 2);
    return { ...assignment, clientBox: { x, y, width: CLIENT_WIDTH, height: ROW_FILL_RATIO * step }, label: undefined };
  });
}
