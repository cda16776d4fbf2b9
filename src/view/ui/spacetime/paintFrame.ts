/** Draws everything around the space-time diagram: the ruler, the names of the lines, and the playhead. */
import type { Plan } from "../../layout/spacetimePlan.ts";
import { pointOf } from "../../layout/spacetimePlan.ts";
import { timeTicks } from "../../layout/timeTicks.ts";
import type { Palette } from "../draw/palette.ts";
import type { Label } from "./labels.ts";

/** The visible part of the diagram, and its places on the canvas in CSS pixels. */
export interface DiagramFrame {
  readonly plan: Plan;
  readonly plot: { readonly left: number; readonly top: number; readonly length: number; readonly breadth: number };
  readonly size: { readonly width: number; readonly height: number };
  readonly palette: Palette;
  readonly isEven: boolean;
}

interface FrameParts extends DiagramFrame {
  readonly now: number;
}

interface Tick {
  readonly along: number;
  readonly label: string;
}

/** Distance in CSS pixels between two ticks when events have equal distances. */
const EVEN_TICK = 130;

/**
 * The ticks of the ruler with their labels. When events have equal distances, round instants have no regular positions,
 * so each tick shows the exact instant at its position.
 */
export function ticksOf({ plan, plot, isEven }: DiagramFrame): readonly Tick[] {
  if (isEven) {
    return Array.from({ length: Math.floor(plot.length / EVEN_TICK) }, (_, at) => {
      const along = (at + 0.5) * EVEN_TICK;
      return { along, label: `${(plan.instantAt(along) / 1_000_000).toFixed(3)}` };
    });
  }
  const ticks = timeTicks({ start: plan.from, span: Math.max(1, plan.to - plan.from) }, plot.length);
  return ticks.flatMap(({ at, label }) => (label === undefined ? [] : [{ along: plan.along(at), label }]));
}

/** The names of replicas and clients beside the diagram, with their places on the canvas. */
export function placedNames(names: readonly Label[], { plan, plot }: DiagramFrame): readonly Label[] {
  const [left, top] = plan.direction === "right" ? [0, plot.top] : [plot.left, 0];
  return names.map((name) => ({ ...name, at: { x: left + name.at.x, y: top + name.at.y } }));
}

/** Draws the ruler, the names of the lines and the playhead. `inside` draws the diagram behind the playhead. */
export function paintFrame(
  context: CanvasRenderingContext2D,
  parts: FrameParts,
  names: readonly Label[],
  inside: () => void,
): void {
  const { plan, plot, size, palette, now } = parts;
  const { direction } = plan;
  paintTicks(context, parts, ticksOf(parts));
  context.save();
  context.beginPath();
  if (direction === "right") context.rect(plot.left, 0, plot.length, size.height - 26);
  else context.rect(plot.left, plot.top, plot.breadth, plot.length);
  context.clip();
  context.translate(plot.left, plot.top);
  inside();
  paintNow(context, parts, plan.along(now));
  context.restore();
  for (const { text, at, anchor, colour, isStrong } of placedNames(names, parts)) {
    context.textAlign = anchor === "middle" ? "center" : anchor;
    context.font = `${isStrong ? 700 : 450} 13px ${palette.font}`;
    context.fillStyle = colour;
    context.fillText(text, at.x, at.y);
  }
}

function paintTicks(context: CanvasRenderingContext2D, parts: FrameParts, ticks: readonly Tick[]): void {
  const { plan, plot, size, palette } = parts;
  context.strokeStyle = palette.lineStrong;
  context.globalAlpha = 0.35;
  context.lineWidth = 1;
  context.setLineDash([]);
  context.beginPath();
  for (const { along } of ticks) {
    const from = pointOf(plan.direction, along, 0);
    const to = pointOf(plan.direction, along, plot.breadth);
    context.moveTo(plot.left + from.x, plot.top + from.y);
    context.lineTo(plot.left + to.x, plot.top + to.y);
  }
  context.stroke();
  context.globalAlpha = 1;
  context.font = `450 13px ${palette.font}`;
  context.fillStyle = palette.ink2;
  for (const { along, label } of ticks) {
    if (plan.direction === "right") {
      context.textAlign = "center";
      if (along > 20) context.fillText(label, plot.left + along, size.height - 8);
    } else {
      context.textAlign = "end";
      if (along > 8) context.fillText(label, plot.left - 8, plot.top + along + 4);
    }
  }
}

/** Draws the playhead, and a transparent layer over the later part of the run, which was computed before. */
function paintNow(context: CanvasRenderingContext2D, { plan, plot, palette }: FrameParts, along: number): void {
  const begin = pointOf(plan.direction, along, -plot.top);
  const end = pointOf(plan.direction, along, plot.breadth + 40);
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
