/** Renders the timeline's event markers as focusable SVG elements. */

import { type Selection as D3Selection, select } from "d3";
import { formatList, plural } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { ZERO } from "../../../../base/units.ts";
import type { WriteLoss } from "../../../../model/protocol/requests/outcomes.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import { clusterMarks, type MarkCluster } from "../../../layout/timeline/markerClusters.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { type TimeWindow, timeToX } from "../../../layout/timeline/timeWindow.ts";
import { withShownNames } from "../../../names/shownNames.ts";
import { SHORT_MODE_TITLES } from "../../../store/clusterKind.ts";
import { formatCount } from "../../../store/format.ts";
import type { LaneMark } from "../../../store/runState.ts";
import { setVisible } from "../../drawing/figures/domUpdates.ts";
import { MARKER_LABELS, MARKER_SHAPES } from "./markerShapes.ts";

/** Shortest distance between two marks in CSS pixels: their width and a gap. Marks that are closer form a group. */
const MIN_SPACING_PX = 15;

/** Lost or at-risk writes that follow each other within this many CSS pixels share one mark. */
const MAX_SERIES_GAP_PX = 90;

/** Largest distance in CSS pixels from the centre of a mark at which it can be pressed. */
const HIT_RADIUS_PX = 22;

/** Estimated width of the widest letter in a label, as a share of the row's height, which grows with the text. */
const CHARACTER_WIDTH_RATIO = 0.5;

/** Distance in CSS pixels between the centre of a mark and its word. */
const LABEL_OFFSET_PX = 9;

/** A group's tooltip describes this many events and counts the rest. */
const MAX_TOOLTIP_EVENTS = 4;

interface MarksCallbacks {
  /** Called with the texts and position of the mark that has the focus or pointer; with undefined if no mark has. */
  readonly label: (lines: readonly string[] | undefined, x: number) => void;
  /** Called when a marker is focused, to show the values at its time. */
  readonly onInspect: (mark: LaneMark) => void;
  /** Called when a marker is activated, to seek to it. */
  readonly onActivate: (mark: LaneMark) => void;
  /** Called when no mark has the focus any more. */
  readonly onLeave: () => void;
  readonly describe: (mark: LaneMark) => string;
}

interface MarksPicture {
  /** Compared by identity: the array is replaced whenever a marker is added or another run opens. */
  readonly marks: readonly LaneMark[];
  readonly window: TimeWindow;
  readonly width: number;
  readonly row: AxisRow;
  /** Height of the area in which a mark can be touched, in CSS pixels from the top of the row. */
  readonly target: number;
  /** Sequence number of the last event up to the playhead. Later markers are dimmed. */
  readonly lastEventSequence: number;
  /** The counters at the playhead. They include writes whose loss has no marker of its own. */
  readonly losses: Readonly<Record<WriteLoss, number>>;
}

type Cluster = MarkCluster<LaneMark>;

/** The word of a mark, with its ends in CSS pixels along the axis at the time when the marks were grouped. */
interface MarkerLabel {
  readonly element: SVGTextElement | null;
  readonly left: number;
  readonly right: number;
}

/**
 * Regroups markers when they or the zoom change, and pans by moving the whole layer. The layer is one tab stop, with
 * arrow keys to move between markers.
 */
export class MarkerLayer {
  readonly #svg: D3Selection<SVGSVGElement, unknown, null, undefined>;
  readonly #callbacks: MarksCallbacks;
  #lastClustering: { key: string; marks: readonly LaneMark[]; start: number } | undefined;
  #clusters: readonly Cluster[] = [];
  #labels: MarkerLabel[] = [];
  #data: MarksPicture | undefined;

  constructor(group: SVGSVGElement, callbacks: MarksCallbacks) {
    this.#svg = select(group);
    this.#callbacks = callbacks;
    group.addEventListener("keydown", this.#onKey);
    group.addEventListener("focusout", this.#onFocusOut);
  }

  /** Draws the marks of `data`. If only the visible part has moved, the marks are moved, not drawn again. */
  draw(data: MarksPicture): void {
    this.#data = data;
    const { window, width } = data;
    const key = `${window.span} ${width} ${data.target} ${data.lastEventSequence} ${data.losses.lost} ${data.losses.atRisk}`;
    const panDistance =
      this.#lastClustering === undefined
        ? Number.POSITIVE_INFINITY
        : Math.abs(window.start - this.#lastClustering.start);
    if (this.#lastClustering?.key !== key || this.#lastClustering.marks !== data.marks || panDistance > window.span) {
      this.#lastClustering = { key, marks: data.marks, start: window.start };
      this.#join(data);
    }
    if (this.#clusters.length === 0) return;
    const shift = ((this.#lastClustering.start - window.start) / window.span) * width;
    this.#svg.style("transform", `translateX(${shift.toFixed(2)}px)`);
    // Hide labels that an end of the axis would clip.
    for (const { element, left, right } of this.#labels) {
      if (element !== null) setVisible(element, left + shift >= 0 && right + shift <= width);
    }
  }

  destroy(): void {
    const group = this.#svg.node();
    group?.removeEventListener("keydown", this.#onKey);
    group?.removeEventListener("focusout", this.#onFocusOut);
    this.#svg.selectAll("*").remove();
  }

  #join(data: MarksPicture): void {
    const { window, width, row, target } = data;
    const nearbyMarks = data.marks.filter(
      (mark) => mark.at > window.start - window.span && mark.at < window.start + 2 * window.span,
    );
    this.#clusters = clusterMarks(
      nearbyMarks,
      (MIN_SPACING_PX / width) * window.span,
      (mark) => MARKER_SHAPES[mark.kind].rank,
      ({ kind, at }, { mainMark, marks }) =>
        (kind === "lost" || kind === "atRisk") &&
        kind === mainMark.kind &&
        // A long series keeps a mark in the window after its first mark has scrolled away.
        at - mainMark.at < window.span / 2 &&
        at - (marks.at(-1) ?? mainMark).at < (MAX_SERIES_GAP_PX / width) * window.span,
    );
    // The axis never shows a time before zero, so it would always clip a mark of the first moments.
    const firstX = timeToX(window, width, ZERO) + MIN_SPACING_PX / 2;
    const xs = this.#clusters.map((cluster) => Math.max(firstX, timeToX(window, width, cluster.mainMark.at)));
    this.#labels = [];
    const focusedCluster = this.#svg.selectAll<SVGGElement, Cluster>("g").filter(isFocused).data()[0];
    this.#svg
      .selectAll<SVGGElement, Cluster>("g")
      .data(this.#clusters, (cluster) => cluster.marks[0]?.event.sequence ?? -1)
      .join((enter) => this.#enter(enter.append("g")))
      .order()
      .attr("class", ({ mainMark }) => `time-mark time-mark-${mainMark.kind}`)
      .classed("is-later", ({ mainMark }) => mainMark.event.sequence > data.lastEventSequence)
      .attr("transform", (_, index) => `translate(${xs[index] ?? 0},${row.top + row.height / 2})`)
      .attr("aria-label", (cluster) => this.#lines(cluster).join(". "))
      .attr("tabindex", (cluster, index) =>
        cluster === focusedCluster || index === this.#clusters.length - 1 ? 0 : -1,
      )
      .each((cluster, index, elements) => {
        const element = elements[index];
        if (element === undefined) return;
        const x = xs[index] ?? 0;
        const gapBefore = x - (xs[index - 1] ?? Number.NEGATIVE_INFINITY);
        const gapAfter = (xs[index + 1] ?? Number.POSITIVE_INFINITY) - x;
        const characterWidth = CHARACTER_WIDTH_RATIO * row.height;
        const freeSpace = Math.min(gapBefore, x - (this.#labels.at(-1)?.right ?? 0));
        this.#labels.push(
          drawMarker(select(element), cluster, countMarked(cluster, data), {
            x,
            gapBefore: freeSpace,
            gapAfter,
            width,
            characterWidth,
          }),
        );
        const [left, right] = [Math.min(gapBefore / 2, HIT_RADIUS_PX), Math.min(gapAfter / 2, HIT_RADIUS_PX)];
        const hit = select(element).select(".time-mark-hit");
        hit.attr("x", -left).attr("width", left + right);
        hit.attr("y", -row.height / 2).attr("height", target);
      });
  }

  #enter(selection: D3Selection<SVGGElement, Cluster, SVGSVGElement, unknown>) {
    selection.attr("role", "button").append("rect").attr("class", "time-mark-hit");
    selection.append("path").attr("class", "time-mark-shape");
    selection.append("path").attr("class", "time-mark-cross");
    selection.append("text").attr("class", "time-mark-text small-font strong").attr("dy", "0.35em");
    return selection
      .on("pointerenter focus", (_, cluster) => this.#showCluster(cluster))
      .on("pointerleave", this.#onLeave)
      .on("click", (_, { mainMark }) => this.#callbacks.onActivate(mainMark));
  }

  #lines({ marks }: Cluster): readonly string[] {
    const descriptions = marks
      .slice(0, MAX_TOOLTIP_EVENTS)
      .map((mark) => `${formatClock(mark.at)}: ${this.#callbacks.describe(mark)}`);
    return marks.length > MAX_TOOLTIP_EVENTS
      ? [...descriptions, `and ${plural(marks.length - MAX_TOOLTIP_EVENTS, "more event")}`]
      : descriptions;
  }

  #showCluster(cluster: Cluster): void {
    if (this.#data === undefined) return;
    const { window, width } = this.#data;
    this.#callbacks.label(this.#lines(cluster), timeToX(window, width, cluster.mainMark.at));
  }

  readonly #onFocusOut = (event: FocusEvent): void => {
    const { relatedTarget } = event;
    this.#onLeave();
    if (!(relatedTarget instanceof Node && this.#svg.node()?.contains(relatedTarget))) this.#callbacks.onLeave();
  };

  readonly #onLeave = (): void => {
    this.#callbacks.label(undefined, 0);
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    const elements = this.#svg.selectAll<SVGGElement, Cluster>("g").nodes();
    const index = elements.findIndex(hasFocus);
    const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: elements.length - 1 }[event.key];
    const cluster = this.#clusters[index];
    if (next !== undefined) this.#focus(elements, next);
    else if ((event.key === "Enter" || event.key === " ") && cluster !== undefined)
      this.#callbacks.onActivate(cluster.mainMark);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  #focus(elements: readonly SVGGElement[], index: number): void {
    const target = elements[index];
    const cluster = this.#clusters[index];
    if (target === undefined || cluster === undefined) return;
    for (const element of elements) element.setAttribute("tabindex", element === target ? "0" : "-1");
    target.focus();
    this.#callbacks.onInspect(cluster.mainMark);
  }
}

function isFocused(this: SVGGElement): boolean {
  return hasFocus(this);
}

function hasFocus(element: Element): boolean {
  return element === document.activeElement;
}

/** The place of a mark, the free space on each side and the width of the axis, in CSS pixels. */
interface MarkerSpace {
  readonly x: number;
  readonly gapBefore: number;
  readonly gapAfter: number;
  readonly width: number;
  readonly characterWidth: number;
}

function nameMark({ kind, event: { fact } }: LaneMark): string {
  return fact.kind === "commandDone" && fact.command.kind === "setMode"
    ? SHORT_MODE_TITLES[fact.command.mode]
    : MARKER_LABELS[kind];
}

/** Returns "m1 and m2 killed", or undefined unless every mark is the crash of a known machine. */
function nameKilledMachines(marks: readonly LaneMark[]): string | undefined {
  const names = marks.flatMap(({ clusterWide, event: { fact } }) =>
    clusterWide?.isAimed === false &&
    clusterWide.shard === undefined &&
    fact.kind === "commandDone" &&
    fact.command.kind === "crash"
      ? machineName(fact.command.replicaId)
      : [],
  );
  return new Set(names).size === marks.length ? `${formatList(names)} killed` : undefined;
}

/** The number beside a marker. Losses show their counter, and only if one marker stands for all of them. */
function countMarked({ mainMark: { kind }, marks }: Cluster, data: MarksPicture): number {
  const sameMarks = marks.filter((mark) => mark.kind === kind);
  if (kind !== "lost" && kind !== "atRisk") return sameMarks.length;
  const pastMarks = data.marks.filter((mark) => mark.kind === kind && mark.event.sequence <= data.lastEventSequence);
  return pastMarks[0] === sameMarks[0] && pastMarks.at(-1) === sameMarks.at(-1) ? data.losses[kind] : 0;
}

/** Draws the sign and the word of a mark. */
function drawMarker(
  element: D3Selection<SVGGElement, Cluster, null, undefined>,
  { mainMark, marks }: Cluster,
  markedCount: number,
  { x, gapBefore, gapAfter, width, characterWidth }: MarkerSpace,
): MarkerLabel {
  const { filled, stroked, cross } = MARKER_SHAPES[mainMark.kind];
  const labels = marks.filter((mark) => mark.kind === mainMark.kind).map((mark) => mark.label);
  const labelCount = labels.length;
  // "€10 ×2" would be wrong for the two sides of a conflict.
  const sides = mainMark.kind === "text" && new Set(labels).size > 1 ? labels.join(", ") : undefined;
  const count = markedCount > 1 && gapAfter > 34 && sides === undefined ? `×${formatCount(markedCount)}` : "";
  const label =
    mainMark.kind === "members" && mainMark.label !== undefined ? withShownNames(mainMark.label) : mainMark.label;
  // The label of one membership change or mode switch would be wrong for a group of several.
  const labelText =
    labelCount > 1 && (mainMark.kind === "members" || mainMark.kind === "mode")
      ? MARKER_LABELS[mainMark.kind]
      : (sides ?? label ?? nameMark(mainMark));
  const measure = (characters: number): number => 12 + characterWidth * (characters + 1);
  const spaceRight = Math.min(gapAfter, width - x);
  const killedNames = nameKilledMachines(marks);
  const showsKilledNames = killedNames !== undefined && spaceRight > measure(killedNames.length);
  const neededWidth = measure(labelText.length + count.length);
  const fitsRight = spaceRight > neededWidth;
  // A word on the left keeps its distance from the previous mark, to which it would otherwise seem to belong.
  const isLeft = !fitsRight && gapBefore > neededWidth + MIN_SPACING_PX;
  const hasRoom = fitsRight || isLeft;
  element
    .select(".time-mark-shape")
    .attr("d", filled ?? stroked ?? "")
    .classed("is-stroked", stroked !== undefined);
  element.select(".time-mark-cross").attr("d", cross ?? "");
  const countedLabel = hasRoom ? `${labelText}${count === "" ? "" : ` ${count}`}` : count;
  // The band of terms below the marks already shows elections and names their winners.
  const isInBand = label === undefined && (mainMark.kind === "leader" || mainMark.kind === "election");
  const shownText = isInBand ? "" : showsKilledNames ? killedNames : countedLabel;
  const text = element
    .select<SVGTextElement>(".time-mark-text")
    .attr("x", isLeft ? -LABEL_OFFSET_PX : LABEL_OFFSET_PX)
    .attr("text-anchor", isLeft ? "end" : "start")
    .text(shownText);
  const length = characterWidth * (shownText.length + 1);
  const left = isLeft ? x - LABEL_OFFSET_PX - length : x + LABEL_OFFSET_PX;
  return { element: text.node(), left, right: left + length };
}
