/**
 * Draws the band of leaders on the timeline. Each term has a colour and its number. A simultaneous leader gets a second
 * row, and a dashed outline is a time without a leader.
 */

import type { Leadership } from "../../../../model/protocol/frame.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import {
  assignLeaderRows,
  type LeaderInterval,
  leaderIntervalsBetween,
} from "../../../layout/timeline/leaderIntervals.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { nameAsOf, shownName } from "../../../names/shownNames.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import { GREY_HUE, stableTermHues, type TermHues } from "../../drawing/figures/termHues.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { paintShardOutages } from "./paintOutages.ts";
import { textWidth } from "./textWidths.ts";

/** Distance in CSS pixels between a text and the left end of its part of the band. */
const TEXT_MARGIN = 8;

export function paintLeaderBand(context: CanvasRenderingContext2D, picture: AxisPaintData, row: AxisRow): void {
  const { window, now, ink } = picture;
  const until = Math.min(now, window.start + window.span);
  const stable = stableTermHues(picture.lanes.leaderships);
  const hues: TermHues = (term) => (picture.greyTerms?.includes(term) ? GREY_HUE : stable(term));
  const named = new Set<number>();
  const termRows = assignLeaderRows(picture.pieces);
  const rowCount = row.height >= 2 * picture.rows.labelHeight ? 2 : 1;
  for (const piece of leaderIntervalsBetween(picture.pieces, window.start, until)) {
    const left = Math.max(-2, picture.xOf(piece.from));
    const right = Math.min(picture.xOf(until), picture.xOf(piece.to), picture.width + 2);
    const box = { left, right, top: row.top, height: row.height };
    const { leaderships } = piece;
    const height = row.height / Math.max(rowCount, leaderships.length);
    const keepsRows = leaderships.every(({ term }) => (termRows.get(term) ?? 0) < rowCount);
    const isCrowded = leaderships.length > rowCount;
    if (leaderships.length === 0) paintGap(context, ink, { ...box, height });
    for (const [place, one] of leaderships.entries()) {
      const bar = { ...box, top: row.top + height * (keepsRows ? (termRows.get(one.term) ?? 0) : place), height };
      paintTermBar(context, ink, hues(one.term), bar);
      if (!isCrowded && !named.has(one.term) && paintName(context, ink, one, hues(one.term), bar)) named.add(one.term);
    }
    if (isCrowded) paintNumbers(context, ink, leaderships, box);
  }
}

/** Smallest height in CSS pixels of a shard's row that gets the shard's name. */
const MIN_LABELLED_HEIGHT_PX = 11;

const shardHues = new WeakMap<readonly LeaderInterval[], TermHues>();

/** Draws the leaders and write outages of each shard as a thin row, with the shard's name if there is space. */
export function paintShardLeaders(
  context: CanvasRenderingContext2D,
  picture: AxisPaintData,
  shards: readonly (readonly LeaderInterval[])[],
): void {
  const { window, now, ink, xOf } = picture;
  const { band } = picture.rows;
  const until = Math.min(now, window.start + window.span);
  const height = band.height / shards.length;
  for (const [shard, pieces] of shards.entries()) {
    const hues = shardHues.get(pieces) ?? stableTermHues(pieces.flatMap(({ leaderships }) => leaderships));
    shardHues.set(pieces, hues);
    const row = { top: band.top + shard * height, height: Math.max(1, height - 1.5) };
    for (const { from, to, leaderships } of leaderIntervalsBetween(pieces, window.start, until)) {
      const [newest] = leaderships;
      if (newest === undefined) continue;
      const left = Math.max(-2, xOf(from));
      const right = Math.min(xOf(until), xOf(to));
      context.fillStyle = ink.edge[hues(newest.term)] ?? ink.ink;
      context.fillRect(left, row.top, Math.max(1, right - left), row.height);
    }
    paintShardOutages(context, picture, shard, row);
    if (height >= MIN_LABELLED_HEIGHT_PX) paintShardName(context, ink, shardName(shard), row.top, height);
  }
}

function paintShardName(
  context: CanvasRenderingContext2D,
  ink: Palette,
  name: string,
  top: number,
  height: number,
): void {
  context.font = ink.strong;
  context.fillStyle = ink.panel;
  context.fillRect(0, top, textWidth(context, ink, "strong", name) + 10, height);
  context.fillStyle = ink.ink;
  context.fillText(name, 4, top + height / 2);
}

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly height: number;
}

function paintGap(context: CanvasRenderingContext2D, ink: Palette, { left, right, top, height }: Box): void {
  context.strokeStyle = ink.lineStrong;
  context.lineWidth = 1;
  context.setLineDash([2, 3]);
  context.beginPath();
  for (const y of [top + 0.5, top + height - 0.5]) {
    context.moveTo(left, y);
    context.lineTo(right, y);
  }
  context.stroke();
  context.setLineDash([]);
}

function paintTermBar(
  context: CanvasRenderingContext2D,
  ink: Palette,
  hue: number,
  { left, right, top, height }: Box,
): void {
  // Whole pixels leave no seam between two intervals of one term.
  const x = Math.round(left);
  const width = Math.max(1, Math.round(right) - x);
  context.fillStyle = ink.edge[hue] ?? ink.ink;
  context.fillRect(x, top, width, height);
  context.fillStyle = ink.hue[hue] ?? ink.ink;
  context.fillRect(x, top + 1, width, height - 2);
}

/** Writes term and leader in the longest form that fits. Returns true if that form names the leader. */
function paintName(
  context: CanvasRenderingContext2D,
  ink: Palette,
  leadership: Leadership,
  hue: number,
  box: Box,
): boolean {
  const left = Math.max(0, box.left);
  const room = box.right - left;
  const leader = nameLeader(leadership);
  context.font = ink.strong;
  const text = [
    `term ${leadership.term}, leader ${leader}`,
    `term ${leadership.term}, ${leader}`,
    `term ${leadership.term}`,
    `${leadership.term}`,
  ].find((one) => textWidth(context, ink, "strong", one) + (one.length > 4 ? 2 * TEXT_MARGIN : 4) <= room);
  if (text === undefined) return false;
  const margin = Math.min(TEXT_MARGIN, (room - textWidth(context, ink, "strong", text)) / 2);
  context.fillStyle = ink.on[hue] ?? ink.ink;
  context.fillText(text, left + margin, box.top + box.height / 2 + 1);
  return text.endsWith(leader);
}

/** Labels concurrent leaders whose stripes are too thin for text. The names share one box, top stripe first. */
function paintNumbers(
  context: CanvasRenderingContext2D,
  ink: Palette,
  leaderships: readonly Leadership[],
  box: Box,
): void {
  const left = Math.max(0, box.left) + 5;
  const names = leaderships.map(nameLeader);
  const full = leaderships.map((span) => `${nameLeader(span)} in term ${span.term}`).join(", ");
  context.font = ink.strong;
  const labels = [`leaders: ${full}`, `leaders ${names.join(" and ")}`, names.join(", ")];
  const shown = labels.find((one) => textWidth(context, ink, "strong", one) + 18 <= box.right - left);
  if (shown === undefined) return;
  context.fillStyle = ink.panel;
  context.beginPath();
  context.roundRect(left, box.top + 2, textWidth(context, ink, "strong", shown) + 10, box.height - 4, 3);
  context.fill();
  context.fillStyle = ink.ink;
  context.fillText(shown, left + 5, box.top + box.height / 2 + 1);
}

function nameLeader({ from, replicaId }: Leadership): string {
  return nameAsOf(from, () => shownName(replicaId));
}
