/**
 * The lane of lag in the small time panel. There is no column of names, so the lane itself contains the name of the
 * replica that is behind.
 */
import { nameOf, replicaId } from "../../../base/ids.ts";
import { seconds } from "../../../base/units.ts";
import { lagTop, peakOf } from "../../layout/timeLanes.ts";
import type { AxisRow } from "../../layout/timeRows.ts";
import { formatDuration } from "../../layout/timeWords.ts";
import type { AxisPicture } from "./axisPicture.ts";
import { laneOf } from "./paintLane.ts";
import { type StandingLane, sourceOf } from "./standingLane.ts";
import { textWidth } from "./textWidths.ts";

/** Shortest lag in microseconds for which the lane names the replica. */
const TOLD_LAG: number = seconds(1);
/** Distance in CSS pixels between the replica's name and the start of its lag. */
const GAP = 4;

/** The lane of lag for the small time panel, with the name of the replica that is furthest behind. */
export function briefLagLane(picture: AxisPicture, row: AxisRow): StandingLane {
  const { amber: area } = picture.ink;
  const lane = laneOf(picture, row, {
    area,
    areaAlpha: 1,
    line: undefined,
    hasSteps: false,
    topText: formatDuration,
    topOf: (highest) => Math.max(TOLD_LAG, lagTop(highest)),
    rowOf: ({ lag }) => lag,
  });
  return { ...lane, paintFrame: (context) => paintName(context, picture, row) };
}

/**
 * The longest visible lag in words, and the instant in virtual microseconds at which it `began`. Undefined if no lag
 * reaches a second.
 */
export function longestLag(
  picture: Pick<AxisPicture, "lanes" | "window" | "width" | "now">,
): { readonly words: string; readonly began: number } | undefined {
  const { samples } = picture.lanes;
  const { from, to } = sourceOf(samples, picture, Math.min(picture.now, picture.window.start + picture.window.span));
  let longest: { readonly value: number; readonly slot: number; readonly at: number } | undefined;
  for (const { at, lag } of samples.slice(from, to)) {
    const peak = peakOf(lag);
    if (peak !== undefined && peak.value >= TOLD_LAG && peak.value > (longest?.value ?? 0)) longest = { ...peak, at };
  }
  if (longest === undefined) return undefined;
  const { value, slot, at } = longest;
  return { words: `${nameOf(replicaId(slot + 1))}’s lag ${formatDuration(value)}`, began: at - value };
}

function paintName(context: CanvasRenderingContext2D, picture: AxisPicture, row: AxisRow): void {
  const longest = longestLag(picture);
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
