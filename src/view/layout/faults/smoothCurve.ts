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
const ROUNDS = 2_000;
/** The largest stable step: the fourth difference amplifies a zigzag 16 times. */
const STEP = 1 / 16;

/** Minimises the squared second differences by projected gradient descent with Nesterov's momentum. */
export function smoothCurve(corridor: readonly CorridorPoint[]): readonly Point[] {
  const nodes = corridor.map((home) => ({ home, dx: 0, dy: 0, x: home.x, y: home.y, bendX: 0, bendY: 0 }));
  const chain = nodes.map((node, at) => ({ node, before: nodes[at - 1] ?? node, after: nodes[at + 1] ?? node }));
  const inner = chain.slice(1, -1);
  for (let round = 0; round < ROUNDS; round += 1) {
    const momentum = round / (round + 3);
    for (const { node, before, after } of inner) {
      node.bendX = before.x - 2 * node.x + after.x;
      node.bendY = before.y - 2 * node.y + after.y;
    }
    for (const { node, before, after } of chain) {
      const { x, y, slack, locksX, locksY } = node.home;
      const dx = locksX ? 0 : node.x - x - STEP * (before.bendX - 2 * node.bendX + after.bendX);
      const dy = locksY ? 0 : node.y - y - STEP * (before.bendY - 2 * node.bendY + after.bendY);
      const length = Math.sqrt(dx * dx + dy * dy);
      const share = length > slack ? slack / length : 1;
      node.x = x + share * dx + momentum * (share * dx - node.dx);
      node.y = y + share * dy + momentum * (share * dy - node.dy);
      node.dx = share * dx;
      node.dy = share * dy;
    }
  }
  return nodes.map(({ home, dx, dy }) => ({ x: home.x + dx, y: home.y + dy }));
}
