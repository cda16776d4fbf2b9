/** Renders the timeline's event markers as focusable SVG elements. */

import { type Selection as D3Selection, select } from "d3";
import { formatList } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import { clusterMarks, type MarkCluster } from "../../../layout/timeline/markerClusters.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { type TimeWindow, timeToX } from "../../../layout/timeline/timeWindow.ts";
import { withShownNames } from "../../../names/shownNames.ts";
import { SHORT_MODE_TITLES } from "../../../store/clusterKind.ts";
import type { LaneMark } from "../../../store/viewStore.ts";
import { setVisible } from "../../drawing/figures/domUpdates.ts";
import { MARKER_LABELS, MARKER_SHAPES } from "./markerShapes.ts";

/** Shortest distance between two marks in CSS pixels: their width and a gap. Marks that are closer form a group. */
const MIN_SPACING_PX = 15;

/** Lost or at-risk writes that follow each other within this many CSS pixels share one mark. */
const MAX_SERIES_GAP_PX = 90;

/** Largest distance in CSS pixels from the centre of a mark at which it can be pressed. */
const HIT_RADIUS_PX = 22;

/** Estimated width of the widest letter in a label, as a share of the row's height, which grows with the text. */
const CHARACTER_WIDTH_SHARE = 0.5;

/** Distance in CSS pixels between the centre of a mark and its word. */
const LABEL_OFFSET_PX = 9;

/** A group's tooltip describes this many events and counts the rest. */
const MAX_TOOLTIP_EVENTS = 4;

interface MarksCallbacks {
  /** Called with the texts and position of the mark that has the focus or pointer; with undefined if no mark has. */
  readonly label: (lines: readonly string[] | undefined, x: number) => void;
  /** Called when a marker is focused, to show the values at its time. */
  readonly read: (mark: LaneMark) => void;
  /** Called when a marker is activated, to seek to it. */
  readonly choose: (mark: LaneMark) => void;
  /** Called when no mark has the focus any more. */
  readonly leave: () => void;
  readonly words: (mark: LaneMark) => string;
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
  readonly fact: number;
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
  #joined: { key: string; marks: readonly LaneMark[]; start: number } | undefined;
  #clusters: readonly Cluster[] = [];
  #words: MarkerLabel[] = [];
  #picture: MarksPicture | undefined;

  constructor(group: SVGSVGElement, callbacks: MarksCallbacks) {
    this.#svg = select(group);
    this.#callbacks = callbacks;
    group.addEventListener("keydown", this.#onKey);
    group.addEventListener("focusout", this.#onFocusOut);
  }

  /** Draws the marks of `picture`. If only the visible part has moved, the marks are moved, not drawn again. */
  draw(picture: MarksPicture): void {
    this.#picture = picture;
    const { window, width } = picture;
    const key = `${window.span} ${width} ${picture.target} ${picture.fact}`;
    const moved = this.#joined === undefined ? Number.POSITIVE_INFINITY : Math.abs(window.start - this.#joined.start);
    if (this.#joined?.key !== key || this.#joined.marks !== picture.marks || moved > window.span) {
      this.#joined = { key, marks: picture.marks, start: window.start };
      this.#join(picture);
    }
    if (this.#clusters.length === 0) return;
    const shift = ((this.#joined.start - window.start) / window.span) * width;
    this.#svg.style("transform", `translateX(${shift.toFixed(2)}px)`);
    // Hide labels that an end of the axis would clip.
    for (const { element, left, right } of this.#words) {
      if (element !== null) setVisible(element, left + shift >= 0 && right + shift <= width);
    }
  }

  destroy(): void {
    const group = this.#svg.node();
    group?.removeEventListener("keydown", this.#onKey);
    group?.removeEventListener("focusout", this.#onFocusOut);
    this.#svg.selectAll("*").remove();
  }

  #join(picture: MarksPicture): void {
    const { window, width, row, target } = picture;
    const near = picture.marks.filter(
      (mark) => mark.at > window.start - window.span && mark.at < window.start + 2 * window.span,
    );
    this.#clusters = clusterMarks(
      near,
      (MIN_SPACING_PX / width) * window.span,
      (mark) => MARKER_SHAPES[mark.kind].rank,
      ({ kind, at }, { chief, marks }) =>
        (kind === "lost" || kind === "atRisk") &&
        kind === chief.kind &&
        // A long series keeps a mark in the window after its first mark has scrolled away.
        at - chief.at < window.span / 2 &&
        at - (marks.at(-1) ?? chief).at < (MAX_SERIES_GAP_PX / width) * window.span,
    );
    const places = this.#clusters.map((cluster) => timeToX(window, width, cluster.chief.at));
    this.#words = [];
    const focused = this.#svg.selectAll<SVGGElement, Cluster>("g").filter(isFocused).data()[0];
    this.#svg
      .selectAll<SVGGElement, Cluster>("g")
      .data(this.#clusters, (cluster) => cluster.marks[0]?.event.sequence ?? -1)
      .join((enter) => this.#enter(enter.append("g")))
      .order()
      .attr("class", ({ chief }) => `time-mark time-mark-${chief.kind}`)
      .classed("is-later", ({ chief }) => chief.event.sequence > picture.fact)
      .attr("transform", (_, at) => `translate(${places[at] ?? 0},${row.top + row.height / 2})`)
      .attr("aria-label", (cluster) => this.#lines(cluster).join(". "))
      .attr("tabindex", (cluster, at) => (cluster === focused || at === this.#clusters.length - 1 ? 0 : -1))
      .each((cluster, at, elements) => {
        const element = elements[at];
        if (element === undefined) return;
        const x = places[at] ?? 0;
        const before = x - (places[at - 1] ?? Number.NEGATIVE_INFINITY);
        const after = (places[at + 1] ?? Number.POSITIVE_INFINITY) - x;
        const characterWidth = CHARACTER_WIDTH_SHARE * row.height;
        const free = Math.min(before, x - (this.#words.at(-1)?.right ?? 0));
        this.#words.push(drawMarker(select(element), cluster, { x, before: free, after, width, characterWidth }));
        const [left, right] = [Math.min(before / 2, HIT_RADIUS_PX), Math.min(after / 2, HIT_RADIUS_PX)];
        const hit = select(element).select(".time-mark-hit");
        hit.attr("x", -left).attr("width", left + right);
        hit.attr("y", -row.height / 2).attr("height", target);
      });
  }

  #enter(entered: D3Selection<SVGGElement, Cluster, SVGSVGElement, unknown>) {
    entered.attr("role", "button").append("rect").attr("class", "time-mark-hit");
    entered.append("path").attr("class", "time-mark-shape");
    entered.append("path").attr("class", "time-mark-cross");
    entered.append("text").attr("class", "time-mark-text fine strong").attr("dy", "0.35em");
    return entered
      .on("pointerenter focus", (_, cluster) => this.#show(cluster))
      .on("pointerleave", this.#onLeave)
      .on("click", (_, { chief }) => this.#callbacks.choose(chief));
  }

  #lines({ marks }: Cluster): readonly string[] {
    const spelled = marks
      .slice(0, MAX_TOOLTIP_EVENTS)
      .map((mark) => `${formatClock(mark.at)}: ${this.#callbacks.words(mark)}`);
    return marks.length > MAX_TOOLTIP_EVENTS ? [...spelled, `and ${marks.length - MAX_TOOLTIP_EVENTS} more`] : spelled;
  }

  #show(cluster: Cluster): void {
    if (this.#picture === undefined) return;
    const { window, width } = this.#picture;
    this.#callbacks.label(this.#lines(cluster), timeToX(window, width, cluster.chief.at));
  }

  readonly #onFocusOut = (event: FocusEvent): void => {
    const { relatedTarget } = event;
    this.#onLeave();
    if (!(relatedTarget instanceof Node && this.#svg.node()?.contains(relatedTarget))) this.#callbacks.leave();
  };

  readonly #onLeave = (): void => {
    this.#callbacks.label(undefined, 0);
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    const elements = this.#svg.selectAll<SVGGElement, Cluster>("g").nodes();
    const at = elements.findIndex(hasFocus);
    const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: elements.length - 1 }[event.key];
    const cluster = this.#clusters[at];
    if (next !== undefined) this.#focus(elements, next);
    else if ((event.key === "Enter" || event.key === " ") && cluster !== undefined)
      this.#callbacks.choose(cluster.chief);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  #focus(elements: readonly SVGGElement[], at: number): void {
    const chosen = elements[at];
    const cluster = this.#clusters[at];
    if (chosen === undefined || cluster === undefined) return;
    for (const element of elements) element.setAttribute("tabindex", element === chosen ? "0" : "-1");
    chosen.focus();
    this.#callbacks.read(cluster.chief);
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
  readonly before: number;
  readonly after: number;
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
  const names = marks.flatMap(({ ofStore, event: { fact } }) =>
    ofStore?.isAimed === false &&
    ofStore.shard === undefined &&
    fact.kind === "commandDone" &&
    fact.command.kind === "crash"
      ? machineName(fact.command.replicaId)
      : [],
  );
  return new Set(names).size === marks.length ? `${formatList(names)} killed` : undefined;
}

/** Draws the sign and the word of a mark. */
function drawMarker(
  element: D3Selection<SVGGElement, Cluster, null, undefined>,
  { chief, marks }: Cluster,
  { x, before, after, width, characterWidth }: MarkerSpace,
): MarkerLabel {
  const { filled, stroked, cross } = MARKER_SHAPES[chief.kind];
  const labels = marks.filter((mark) => mark.kind === chief.kind).map((mark) => mark.label);
  const alike = labels.length;
  // "€10 ×2" would be wrong for the two sides of a conflict.
  const sides = chief.kind === "text" && new Set(labels).size > 1 ? labels.join(", ") : undefined;
  const count = alike > 1 && after > 34 && sides === undefined ? `×${alike}` : "";
  const label = chief.kind === "members" && chief.label !== undefined ? withShownNames(chief.label) : chief.label;
  // The label of one membership change or mode switch would be wrong for a group of several.
  const word =
    alike > 1 && (chief.kind === "members" || chief.kind === "mode")
      ? MARKER_LABELS[chief.kind]
      : (sides ?? label ?? nameMark(chief));
  const measure = (characters: number): number => 12 + characterWidth * (characters + 1);
  const spaceRight = Math.min(after, width - x);
  const killed = nameKilledMachines(marks);
  const namesKilled = killed !== undefined && spaceRight > measure(killed.length);
  const needed = measure(word.length + count.length);
  const fitsRight = spaceRight > needed;
  // A word on the left keeps its distance from the previous mark, to which it would otherwise seem to belong.
  const isLeft = !fitsRight && before > needed + MIN_SPACING_PX;
  const hasRoom = fitsRight || isLeft;
  element
    .select(".time-mark-shape")
    .attr("d", filled ?? stroked ?? "")
    .classed("is-stroked", stroked !== undefined);
  element.select(".time-mark-cross").attr("d", cross ?? "");
  const counted = hasRoom ? `${word}${count === "" ? "" : ` ${count}`}` : count;
  // The band of terms below the marks already shows elections and names their winners.
  const isInBand = label === undefined && (chief.kind === "leader" || chief.kind === "election");
  const words = isInBand ? "" : namesKilled ? killed : counted;
  const text = element
    .select<SVGTextElement>(".time-mark-text")
    .attr("x", isLeft ? -LABEL_OFFSET_PX : LABEL_OFFSET_PX)
    .attr("text-anchor", isLeft ? "end" : "start")
    .text(words);
  const length = characterWidth * (words.length + 1);
  const left = isLeft ? x - LABEL_OFFSET_PX - length : x + LABEL_OFFSET_PX;
  return { element: text.node(), left, right: left + length };
}
