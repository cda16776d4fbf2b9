/** Places a labelled bar for each running timeout, beside the controller if possible. */

import type { Countdown } from "../../../model/protocol/controller/controller.ts";
import { type Box, centreOf, clampBetween, distance, inflateBox } from "../geometry.ts";
import { addObstacles, countLinksUnder, isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import { withOverlayLabels } from "../stage/overlayLabels.ts";
import type { StageLayout } from "../stage/stageLayout.ts";
import type { StageSize } from "../stage/stageSizes.ts";
import type { CountdownBox, CountdownGroup } from "./controllerOverlays.ts";

const LARGE_BAR = { width: 216, height: 34, isLarge: true };
const SMALL_BAR = { width: 104, height: 37, isLarge: false };

const GRID_STEP = 8;
const EDGE_MARGIN_PX = 3;
/** The gap between the controller and a bar, where the stage is wide enough. */
const CONTROLLER_GAP_PX = 20;
/** The distance from a link at which messages do not touch a bar. */
const LINK_CLEARANCE = 6;

/** Positions from one edge to the other, for a box that leaves `spareSpace` units free. */
function listOffsets(spareSpace: number): readonly number[] {
  const steps = Math.max(1, Math.round((spareSpace - 2 * EDGE_MARGIN_PX) / GRID_STEP));
  return Array.from({ length: steps + 1 }, (_, step) =>
    Math.round(EDGE_MARGIN_PX + (step * (spareSpace - 2 * EDGE_MARGIN_PX)) / steps),
  );
}

/** Every position on the stage, nearest to the controller first. */
function listGrid(stage: StageSize, controller: Box, { width, height }: StageSize): readonly Box[] {
  const controllerCentre = centreOf(controller);
  return listOffsets(stage.height - height)
    .flatMap((y) => listOffsets(stage.width - width).map((x) => ({ x, y, width, height })))
    .map((box) => ({ box, away: distance(centreOf(box), controllerCentre) }))
    .sort((a, b) => a.away - b.away)
    .map(({ box }) => box);
}

/** Two rows on each side of the controller: next to it, or at the stage's edge. The preferred side comes first. */
function listSlots(
  stage: StageSize,
  controller: Box,
  { width, height }: StageSize,
  prefersLeft: boolean,
): readonly Box[] {
  const step = Math.max(height + 2, controller.height / 2 - EDGE_MARGIN_PX);
  const nearX =
    controller.x - width - clampBetween(EDGE_MARGIN_PX, controller.x - width - EDGE_MARGIN_PX, CONTROLLER_GAP_PX);
  return [nearX, EDGE_MARGIN_PX].flatMap((x) =>
    [prefersLeft, !prefersLeft].flatMap((isLeft) =>
      [0, step].map((offsetY) => ({
        x: isLeft ? x : stage.width - x - width,
        y: controller.y + offsetY,
        width,
        height,
      })),
    ),
  );
}

/** Tests for a bar's box: it covers nothing, at most a partition line, or at most that line and links. */
const isClear = (box: Box, obstacles: Obstacles) =>
  isBoxFree(box, obstacles) && countLinksUnder(inflateBox(box, LINK_CLEARANCE), obstacles) === 0;
const avoidsLinks = (box: Box, obstacles: Obstacles) => isClear(box, { ...obstacles, partitionLines: [] });
const avoidsFigures = (box: Box, obstacles: Obstacles) => isBoxFree(box, { ...obstacles, partitionLines: [] });

interface Attempt {
  readonly groups: readonly CountdownGroup[];
  readonly size: typeof LARGE_BAR;
  /** Each test is tried only if no box passes the previous one. */
  readonly tests: readonly (typeof isClear)[];
  readonly isAnywhere?: boolean;
}

/** Omits the groups that do not fit. */
function placeGroups(
  layout: StageLayout,
  controller: Box,
  { groups, size, tests, isAnywhere }: Attempt,
): readonly CountdownBox[] {
  const boxes: CountdownBox[] = [];
  const grid = isAnywhere ? listGrid(layout.size, controller, size) : [];
  for (const group of groups) {
    const isLeft = layout.replicas.some(
      ({ replicaId, x }) => replicaId === group.replicas[0] && x < centreOf(controller).x - 1,
    );
    const candidates = [...listSlots(layout.size, controller, size, isLeft), ...grid];
    const obstacles = addObstacles(layout.obstacles, boxes);
    let box: Box | undefined;
    for (const test of tests) box ??= candidates.find((candidate) => test(candidate, obstacles));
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
    replicas: running.flatMap((countdown) => (countdown.kind === kind ? countdown.replicaId : [])),
  }));
  const attempts: readonly Attempt[] = [
    { groups: single, size: LARGE_BAR, tests: [isClear] },
    { groups: single, size: SMALL_BAR, tests: [isClear, avoidsLinks] },
    { groups: single, size: SMALL_BAR, tests: [isClear, avoidsLinks], isAnywhere: true },
    { groups: merged, size: SMALL_BAR, tests: [isClear, avoidsLinks, avoidsFigures], isAnywhere: true },
  ];
  let countdowns: readonly CountdownBox[] = [];
  for (const attempt of attempts) {
    countdowns = placeGroups(layout, controller, attempt);
    if (countdowns.length === attempt.groups.length) break;
  }
  return { ...withOverlayLabels(layout, countdowns), countdowns };
}
