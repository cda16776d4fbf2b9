/** Paints the complete space-time diagram, adding the ruler, lifeline names and playhead to its display list. */

import { type Address, isClient } from "../../../../base/ids.ts";
import { orientPoint, type SpacetimeLayout } from "../../../layout/events/spacetimeLayout.ts";
import { timeTicks } from "../../../layout/timeline/timeTicks.ts";
import { displayName, withNamesAsOf } from "../../../names/shownNames.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import type { DisplayList } from "./displayList.ts";
import type { DiagramLabel } from "./labelOverlap.ts";
import { paintDisplayList } from "./paintCanvas.ts";

/** The visible part of the diagram, for the canvas and for files. Places are in CSS pixels. */
export interface DiagramPicture {
  readonly plan: SpacetimeLayout;
  readonly drawing: DisplayList;
  /** The position of each line across the timeline. */
  readonly lines: ReadonlyMap<Address, number>;
  readonly plot: { readonly left: number; readonly top: number; readonly length: number; readonly breadth: number };
  readonly size: { readonly width: number; readonly height: number };
  readonly palette: Palette;
  readonly isEven: boolean;
}

/** Distance in CSS pixels between two ticks when events have equal distances. */
const EVEN_TICK = 130;

/**
 * With even event spacing, round times fall at irregular positions, so ticks are spaced evenly and show exact times.
 */
function ticksOf({
  plan,
  plot,
  isEven,
}: DiagramPicture): readonly { readonly along: number; readonly label: string }[] {
  if (isEven) {
    return Array.from({ length: Math.floor(plot.length / EVEN_TICK) }, (_, at) => {
      const along = (at + 0.5) * EVEN_TICK;
      return { along, label: `${(plan.instantAt(along) / 1_000_000).toFixed(3)}` };
    });
  }
  const ticks = timeTicks({ start: plan.from, span: Math.max(1, plan.to - plan.from) }, plot.length);
  return ticks.flatMap(({ at, label }) => (label === undefined ? [] : [{ along: plan.timeOffsetOf(at), label }]));
}

/** The ruler with its places on the canvas: for each tick a line across the diagram, and a label. */
export function layoutRuler(picture: DiagramPicture) {
  const { plan, plot, size, palette } = picture;
  const isRight = plan.direction === "right";
  const placed = (along: number, across: number) => {
    const { x, y } = orientPoint(plan.direction, along, across);
    return { x: plot.left + x, y: plot.top + y };
  };
  return ticksOf(picture).map(({ along, label: text }) => {
    const at = isRight ? { x: plot.left + along, y: size.height - 8 } : { x: plot.left - 8, y: plot.top + along + 4 };
    const label: DiagramLabel = { text, at, anchor: isRight ? "middle" : "end", colour: palette.ink2, isStrong: false };
    return { along, from: placed(along, 0), to: placed(along, plot.breadth), label };
  });
}

/** The names of the participants at the beginning of their lines, with their places on the canvas. */
export function lifelineLabels({ lines, plan, plot, palette }: DiagramPicture): readonly DiagramLabel[] {
  const isRight = plan.direction === "right";
  return [...lines].map(([who, across]) => ({
    text: withNamesAsOf((plan.from + plan.to) / 2, () => displayName(who)),
    at: isRight ? { x: 8, y: plot.top + across + 5 } : { x: plot.left + across, y: 18 },
    anchor: isRight ? "start" : "middle",
    colour: palette.ink,
    isStrong: !isClient(who),
  }));
}

/** `now` is the playhead's virtual time. */
export function paintDiagram(context: CanvasRenderingContext2D, picture: DiagramPicture, now: number): void {
  const { plan, drawing, plot, size, palette } = picture;
  paintRuler(context, picture);
  context.save();
  context.beginPath();
  if (plan.direction === "right") context.rect(plot.left, 0, plot.length, size.height - 26);
  else context.rect(plot.left, plot.top, plot.breadth, plot.length);
  context.clip();
  context.translate(plot.left, plot.top);
  paintDisplayList(context, drawing, palette);
  paintPlayhead(context, picture, plan.timeOffsetOf(now));
  context.restore();
  for (const name of lifelineLabels(picture)) paintText(context, name, palette);
}

function paintText(context: CanvasRenderingContext2D, label: DiagramLabel, { font }: Palette): void {
  const { text, at, anchor, colour, isStrong } = label;
  context.textAlign = anchor === "middle" ? "center" : anchor;
  context.font = `${isStrong ? 700 : 450} 13px ${font}`;
  context.fillStyle = colour;
  context.fillText(text, at.x, at.y);
}

function paintRuler(context: CanvasRenderingContext2D, picture: DiagramPicture): void {
  const { plan, palette } = picture;
  const ticks = layoutRuler(picture);
  context.strokeStyle = palette.lineStrong;
  context.globalAlpha = 0.35;
  context.lineWidth = 1;
  context.setLineDash([]);
  context.beginPath();
  for (const { from, to } of ticks) {
    context.moveTo(from.x, from.y);
    context.lineTo(to.x, to.y);
  }
  context.stroke();
  context.globalAlpha = 1;
  const first = plan.direction === "right" ? 20 : 8;
  for (const { along, label } of ticks) if (along > first) paintText(context, label, palette);
}

/** Paints the playhead, and dims the part of the run after it. */
function paintPlayhead(
  context: CanvasRenderingContext2D,
  { plan, plot, palette }: DiagramPicture,
  along: number,
): void {
  const begin = orientPoint(plan.direction, along, -plot.top);
  const end = orientPoint(plan.direction, along, plot.breadth + 40);
  if (along < plot.length) {
    context.globalAlpha = 0.6;
    context.fillStyle = palette.surface;
    const from = Math.max(0, along);
    if (plan.direction === "right") context.fillRect(from, -plot.top, plot.length - from, plot.breadth + plot.top + 40);
    else context.fillRect(0, from, plot.breadth, plot.length - from);
    context.globalAlpha = 1;
  }
  context.setLineDash([]);
  context.strokeStyle = palette.ink;
  context.lineWidth = 1.6;
  context.beginPath();
  context.moveTo(begin.x, begin.y);
  context.lineTo(end.x, end.y);
  context.stroke();
}
