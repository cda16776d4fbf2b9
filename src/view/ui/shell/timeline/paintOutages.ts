/** Draws write outages as amber bars. A label inside, or else hatching, tells them from lag and from the colours of terms. */
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { describeOmittedOutages, listOutageLabels, type OutageBar } from "../../drawing/timeAxis/outageBars.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { textWidth } from "./textWidths.ts";

/** All in CSS pixels. */
const MIN_BAR_WIDTH = 3;
const MIN_LABELLED_HEIGHT = 13;
const MIN_HATCHED_HEIGHT = 4;
const HATCH_SPACING = 7;
const TEXT_MARGIN = 6;

const HATCH_OPACITY = 0.45;

interface PlacedBar {
  readonly bar: OutageBar;
  readonly left: number;
  readonly right: number;
}

function placeBars({ outages, now, width, xOf }: AxisPaintData, bars: readonly OutageBar[]): readonly PlacedBar[] {
  return bars.flatMap((bar) => {
    const left = xOf(bar.from);
    const right = Math.max(left + MIN_BAR_WIDTH, xOf(bar.to ?? outages.knownUntil ?? now));
    return right < 0 || left > width ? [] : { bar, left: Math.max(-1, left), right: Math.min(width + 1, right) };
  });
}

/** Writes that were merely slow get only an outline. */
function paintBar(
  context: CanvasRenderingContext2D,
  { palette }: AxisPaintData,
  { bar, left, right }: PlacedBar,
  { top, height }: AxisRow,
): void {
  context.fillStyle = bar.isSlow && height >= MIN_HATCHED_HEIGHT ? palette.panel : palette.amber;
  context.fillRect(left, top, right - left, height);
  if (height < MIN_HATCHED_HEIGHT) return;
  context.beginPath();
  for (let x = left - height; !bar.isSlow && x < right; x += HATCH_SPACING) {
    const [start, end] = [Math.max(left, x), Math.min(right, x + height)];
    context.moveTo(start, top + height - (start - x));
    context.lineTo(end, top + height - (end - x));
  }
  context.lineWidth = 1;
  context.strokeStyle = palette.onAmber;
  context.globalAlpha = HATCH_OPACITY;
  context.stroke();
  context.globalAlpha = 1;
  context.strokeStyle = palette.amberText;
  context.strokeRect(left + 0.5, top + 0.5, right - left - 1, height - 1);
}

/** Writes the longest label that fits inside the bar, or else in the free space before it, from `minX` on. */
function paintLabel(
  context: CanvasRenderingContext2D,
  { palette, outages, now }: AxisPaintData,
  { bar, left, right }: PlacedBar,
  { top, height }: AxisRow,
  minX: number,
): void {
  for (const label of listOutageLabels(bar, outages.knownUntil ?? now)) {
    const width = textWidth(context, palette, "strong", label) + 2 * TEXT_MARGIN;
    const isInside = width + 2 <= right - left;
    // The extra margin keeps a label nearer to its own bar than to the previous bar.
    if (!isInside && width + 2 * TEXT_MARGIN > left - minX) continue;
    // The label's background covers the hatching, or the lag that rises behind the row.
    const isOnAmber = isInside && !bar.isSlow;
    context.fillStyle = isOnAmber ? palette.amber : palette.panel;
    if (isInside) context.fillRect(left + 1, top + 1, right - left - 2, height - 2);
    else context.fillRect(left - width, top, width, height);
    context.font = palette.strong;
    context.fillStyle = isOnAmber ? palette.onAmber : palette.amberText;
    context.fillText(label, (isInside ? left + 1 : left - width) + TEXT_MARGIN, top + (height + 1) / 2);
    return;
  }
}

/** Draws the row of outages below the leaders. */
export function paintOutageRow(context: CanvasRenderingContext2D, data: AxisPaintData): void {
  const { outages, rows, palette } = data;
  const row = { top: rows.outages.top + 1, height: rows.outages.height - 1 };
  let minX = 0;
  for (const bar of placeBars(data, outages.overall)) {
    paintBar(context, data, bar, row);
    if (row.height < MIN_LABELLED_HEIGHT) continue;
    const followsOmitted = outages.omittedCount > 0 && bar.bar === outages.overall[0];
    paintLabel(context, data, bar, row, followsOmitted ? bar.left : minX);
    minX = bar.right;
  }
  const [oldest] = outages.overall;
  if (outages.omittedCount === 0 || oldest === undefined || row.height < MIN_LABELLED_HEIGHT) return;
  const note = describeOmittedOutages(outages.omittedCount);
  if (textWidth(context, palette, "label", note) + TEXT_MARGIN > data.xOf(oldest.from)) return;
  context.font = palette.label;
  context.fillStyle = palette.ink2;
  context.fillText(note, 0, row.top + row.height / 2);
}

/** Draws a shard's outages over its row of leaders, which is too thin for labels. A brief axis leaves gaps. */
export function paintShardOutages(
  context: CanvasRenderingContext2D,
  data: AxisPaintData,
  shard: number,
  row: AxisRow,
): void {
  // Whole pixels include the row's antialiased edges.
  const [top, bottom] = [Math.floor(row.top), Math.ceil(row.top + row.height)];
  for (const bar of placeBars(data, data.outages.byShard[shard] ?? [])) {
    if (data.rows.isBrief) context.clearRect(bar.left, top, bar.right - bar.left, bottom - top);
    else paintBar(context, data, bar, row);
  }
}
