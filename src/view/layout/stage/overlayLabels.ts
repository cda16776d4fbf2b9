/** Helpers for the labels that are added to a finished stage layout. */

import { type Box, overlapArea } from "../geometry.ts";
import { labelBox } from "../network/linkLabels.ts";
import { addObstacles } from "./freeSpace.ts";
import type { StageLayout } from "./stageLayout.ts";

/** Marks `boxes` as taken, and hides the message rates that they would cover. */
export function withOverlayLabels(layout: StageLayout, boxes: readonly Box[]): StageLayout {
  const links = layout.links.map((link) =>
    boxes.some((box) => overlapArea(box, labelBox(link.labelCentre)) > 0) ? { ...link, hasRoomForRate: false } : link,
  );
  return { ...layout, links, obstacles: addObstacles(layout.obstacles, boxes) };
}

/** How many places for a link's label are under `box`. Such a label appears only if the link is slow, lossy or busy. */
export function countLinkLabelsUnder(box: Box, { links }: StageLayout): number {
  return links.filter(({ labelCentre }) => overlapArea(box, labelBox(labelCentre)) > 0).length;
}
