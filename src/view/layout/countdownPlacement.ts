/** Places a labelled bar for each running timeout, in the free space beside its replica's link to the controller. */
import type { ReplicaId } from "../../base/ids.ts";
import type { Countdown } from "../../model/protocol/controller.ts";
import { countLinksUnder, isBoxFree, type Obstacles, withBoxes } from "./freeSpace.ts";
import { type Box, centreOf, distance, inflateBox, midpoint, type Point } from "./geometry.ts";
import { countLinkLabelsUnder, withOverlayLabels } from "./overlayLabels.ts";
import type { StageLayout } from "./stageLayout.ts";
import type { StageSize } from "./stageSizes.ts";

/** One timeout or, on a stage without space for a bar each, all timeouts of one kind. */
interface CountdownGroup {
  readonly kind: Countdown["kind"];
  readonly replicas: readonly ReplicaId[];
}

export interface CountdownBox extends Box, CountdownGroup {
  /** True for one line of large text, and false for two lines of small text. */
  readonly isLarge: boolean;
}

const LARGE = { width: 232, height: 34, isLarge: true };
const SMALL = { width: 104, height: 37, isLarge: false };

const GRID_STEP = 8;
const EDGE = 3;
/** The preferred gap to other elements, which leaves space for the in-sync set's outline. */
const CLEARANCE = 14;
/** Each cost is the distance that a bar moves to avoid the problem. */
const COST = { link: 400, linkLabel: 40, crowded: 90, partition: 700 };

/** Positions from one edge to the other, for a box that leaves `spare` units free. */
function listOffsets(spare: number): readonly number[] {
  const steps = Math.max(1, Math.round((spare - 2 * EDGE) / GRID_STEP));
  return Array.from({ length: steps + 1 }, (_, step) => Math.round(EDGE + (step * (spare - 2 * EDGE)) / steps));
}

function findBoxNear(target: Point, size: StageSize, layout: StageLayout, taken: Obstacles): Box | undefined {
  const { width, height } = size;
  const solid = { ...taken, walls: [] };
  const rows = listOffsets(taken.size.height - height);
  let best: Box | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const y of rows) {
    for (const x of listOffsets(taken.size.width - width)) {
      const box = { x, y, width, height };
      let cost = distance(centreOf(box), target);
      if (cost >= least || !isBoxFree(box, solid)) continue;
      const wide = inflateBox(box, CLEARANCE);
      cost +=
        COST.link * countLinksUnder(inflateBox(box, EDGE), taken) + COST.linkLabel * countLinkLabelsUnder(box, layout);
      if (!isBoxFree(wide, solid)) cost += COST.crowded;
      if (cost < least && !isBoxFree(box, taken)) cost += COST.partition;
      if (cost < least) [best, least] = [box, cost];
    }
  }
  return best;
}

/** Omits the groups that do not fit. */
function placeGroups(
  layout: StageLayout,
  controller: Box,
  groups: readonly CountdownGroup[],
  size: typeof LARGE,
): readonly CountdownBox[] {
  const boxes: CountdownBox[] = [];
  const hub = centreOf(controller);
  for (const group of groups) {
    const replica = layout.replicas.find(({ replicaId }) => group.replicas.includes(replicaId));
    const box = findBoxNear(midpoint(hub, replica ?? hub), size, layout, withBoxes(layout.taken, boxes));
    if (box !== undefined) boxes.push({ ...size, ...box, ...group });
  }
  return boxes;
}

export function withCountdowns(
  layout: StageLayout,
  running: readonly Pick<Countdown, "kind" | "replicaId">[],
): StageLayout {
  const { controller } = layout;
  if (controller === undefined || running.length === 0) return layout;
  const single = running.map(({ kind, replicaId }) => ({ kind, replicas: [replicaId] }));
  const merged = [...new Set(running.map(({ kind }) => kind))].map((kind) => ({
    kind,
    replicas: running.flatMap((one) => (one.kind === kind ? one.replicaId : [])),
  }));
  const finish = (countdowns: readonly CountdownBox[]) => ({ ...withOverlayLabels(layout, countdowns), countdowns });
  if (controller.isLarge) {
    const large = placeGroups(layout, controller, single, LARGE);
    const isClear = (box: Box) => isBoxFree(box, layout.taken) && countLinksUnder(box, layout.taken) === 0;
    if (large.length === single.length && large.every(isClear)) return finish(large);
  }
  const small = placeGroups(layout, controller, single, SMALL);
  return finish(small.length === single.length ? small : placeGroups(layout, controller, merged, SMALL));
}
