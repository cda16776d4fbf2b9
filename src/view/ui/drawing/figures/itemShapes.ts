/**
 * SVG paths for an item's state on a leaderless replica, shared by the stage and the legend. A deleted item is an arch,
 * and each problem has a distinct outline.
 */

/** An `ItemStatus`, or `taken` if the newest version has not reached its write quorum yet. */
export type ItemCellState = "everywhere" | "taken" | "newest" | "conflict" | "outdated" | "missing";

export interface ItemCell {
  readonly state: ItemCellState;
  /** Hue of the replica that coordinated the newest version. */
  readonly hue: number;
  readonly isDeleted: boolean;
  /** True when an acknowledged write of this item was undone by another write or by a forgotten delete. */
  readonly isOverwritten: boolean;
}

/** Smallest height in CSS pixels of a cell with a sign. */
const SIGN_HEIGHT = 12;

/**
 * The paths for the cell of an item, with a size in CSS pixels. `part` is filled when the rest of the cell is not, and
 * `rule` is the line below the cell. A path is empty if the cell does not have that part.
 */
export function itemCellPaths({ state, isDeleted, isOverwritten }: ItemCell, width: number, height: number) {
  const [left, right, top, bottom] = [1, width - 1, 0.5, height - 0.5];
  const radius = (right - left) / 2;
  const sideTop = isDeleted ? top + radius : top;
  const topEdge = isDeleted ? `A${radius} ${radius} 0 0 1 ${right} ${sideTop}` : `H${right}`;
  const parts: Partial<Record<ItemCellState, string>> = {
    outdated: `M${left} ${height / 2}H${right}V${bottom}H${left}Z`,
    conflict: `M${right} ${sideTop}V${bottom}H${left}Z`,
  };
  return {
    body: `M${left} ${bottom}V${sideTop}${topEdge}V${bottom}Z`,
    part: parts[state] ?? "",
    sign: height < SIGN_HEIGHT ? "" : isOverwritten ? cross(width, height) : isDeleted ? dash(width, height) : "",
    rule: isOverwritten ? `M0 ${height + 2}H${width}` : "",
  };
}

function cross(width: number, height: number): string {
  const arm = width * 0.24;
  const [x, y] = [width / 2, height / 2];
  return `M${x - arm} ${y - arm}L${x + arm} ${y + arm}M${x - arm} ${y + arm}L${x + arm} ${y - arm}`;
}

function dash(width: number, height: number): string {
  return `M${width * 0.3} ${height * 0.54}H${width * 0.7}`;
}
