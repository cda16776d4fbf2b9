/** The compact timeline's lag lane. With no label column, it names the most lagging replica inline. */

import { replicaId } from "../../../../base/ids.ts";
import { seconds } from "../../../../base/units.ts";
import { highestReplicaValue, lagAxisMax } from "../../../layout/laneScales.ts";
import { formatDuration } from "../../../layout/timeFormat.ts";
import type { AxisRow } from "../../../layout/timelineRows.ts";
import { shownName } from "../../../names/shownNames.ts";
import { createAreaLane } from "./areaLanes.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { type CachedLane, visibleSamples } from "./cachedLane.ts";
import { textWidth } from "./textWidths.ts";

const MIN_LABELLED_LAG_MICROS: number = seconds(1);
/** Distance in CSS pixels between the replica's name and the start of its lag. */
const GAP = 4;

export function compactLagLane(picture: AxisPaintData, row: AxisRow): CachedLane {
  const { amber: area } = picture.ink;
  const lane = createAreaLane(picture, row, {
    area,
    areaAlpha: 1,
    line: undefined,
    hasSteps: false,
    format: formatDuration,
    topOf: (highest) => Math.max(MIN_LABELLED_LAG_MICROS, lagAxisMax(highest)),
    rowOf: ({ lag }) => lag,
  });
  return { ...lane, paintFrame: (context) => paintName(context, picture, row) };
}

/** Returns a label for the longest visible lag, and the time it began. Undefined if no lag reaches a second. */
export function describeLongestLag(
  picture: Pick<AxisPaintData, "lanes" | "window" | "width" | "now">,
): { readonly words: string; readonly began: number } | undefined {
  const { samples } = picture.lanes;
  const { from, to } = visibleSamples(
    samples,
    picture,
    Math.min(picture.now, picture.window.start + picture.window.span),
  );
  let longest: { readonly value: number; readonly slot: number; readonly at: number } | undefined;
  for (const { at, lag, queueDepth } of samples.slice(from, to)) {
    const peak = highestReplicaValue(lag);
    if (peak === undefined || peak.value < MIN_LABELLED_LAG_MICROS || peak.value <= (longest?.value ?? 0)) continue;
    // While nothing commits, all replicas lag equally. The replica with the longest queue holds up the others.
    const slowest = highestReplicaValue(queueDepth.map((depth, slot) => (lag[slot] === peak.value ? depth + 1 : 0)));
    longest = { value: peak.value, slot: (slowest ?? peak).slot, at };
  }
  if (longest === undefined) return undefined;
  const { value, slot, at } = longest;
  return { words: `${shownName(replicaId(slot + 1))}’s lag ${formatDuration(value)}`, began: at - value };
}

function paintName(context: CanvasRenderingContext2D, picture: AxisPaintData, row: AxisRow): void {
  const longest = describeLongestLag(picture);
  if (longest === undefined) return;
  const { ink } = picture;
  const { words, began } = longest;
  const x = Math.max(0, picture.xOf(began) - textWidth(context, ink, "label", words) - GAP);
  const middle = row.top + row.height / 2;
  context.font = ink.label;
  context.lineWidth = 3;
  context.lineJoin = "round";
  context.strokeStyle = ink.panel;
  context.strokeText(words, x, middle);
  context.fillStyle = ink.amberText;
  context.fillText(words, x, middle);
}
