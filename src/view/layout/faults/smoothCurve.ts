/** Finds the curve that bends least within a corridor, like a flexible ruler held between pegs. */
import type { Point } from "../geometry.ts";

/** A point of the curve, and the ways in which it may move. */
export interface CorridorPoint extends Point {
  /** The greatest distance by which the point may move. */
  readonly slack: number;
  readonly locksX: boolean;
  readonly locksY: boolean;
}

/** Enough to even out bends that are as long as the stage. */
const PASSES = 2_000;
/** The largest stable step: the fourth difference amplifies a zigzag 16 times. */
const RELAXATION_STEP = 1 / 16;

/** Minimises the squared second differences by projected gradient descent with Nesterov's momentum. */
export function smoothCurve(corridor: readonly CorridorPoint[]): readonly Point[] {
  const nodes = corridor.map((origin) => ({
    origin,
    dx: 0,
    dy: 0,
    x: origin.x,
    y: origin.y,
    bendX: 0,
    bendY: 0,
  }));
  const chain = nodes.map((node, index) => ({
    node,
    previous: nodes[index - 1] ?? node,
    next: nodes[index + 1] ?? node,
  }));
  const innerNodes = chain.slice(1, -1);
  for (let round = 0; round < PASSES; round += 1) {
    const momentum = round / (round + 3);
    for (const { node, previous, next } of innerNodes) {
      node.bendX = previous.x - 2 * node.x + next.x;
      node.bendY = previous.y - 2 * node.y + next.y;
    }
    for (const { node, previous, next } of chain) {
      const { x, y, slack, locksX, locksY } = node.origin;
      const dx = locksX ? 0 : node.x - x - RELAXATION_STEP * (previous.bendX - 2 * node.bendX + next.bendX);
      const dy = locksY ? 0 : node.y - y - RELAXATION_STEP * (previous.bendY - 2 * node.bendY + next.bendY);
      const length = Math.sqrt(dx * dx + dy * dy);
      const clampFactor = length > slack ? slack / length : 1;
      node.x = x + clampFactor * dx + momentum * (clampFactor * dx - node.dx);
      node.y = y + clampFactor * dy + momentum * (clampFactor * dy - node.dy);
      node.dx = clampFactor * dx;
      node.dy = clampFactor * dy;
    }
  }
  return nodes.map(({ origin, dx, dy }) => ({ x: origin.x + dx, y: origin.y + dy }));
}
