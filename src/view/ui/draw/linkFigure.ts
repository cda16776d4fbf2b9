/**
 * One link: a thin line that becomes darker while it carries a message, with dots, dashes, bars and an arrow for its
 * faults. When messages are too quick to follow, the line is wider and has a number.
 */
import { type Address, isClient, nameOf } from "../../../base/ids.ts";
import { micros } from "../../../base/units.ts";
import { direction, moved, type Point } from "../../layout/geometry.ts";
import type { LinkPlace } from "../../layout/linkLabels.ts";
import { headingOn, type LinkPath, pointOn, reversed } from "../../layout/linkPaths.ts";
import { type LinkState, linkDashes, linkLabel, linkStyle, linkWords } from "../../layout/linkQuality.ts";
import { trafficWidth } from "../../layout/traffic.ts";
import { distanceWords } from "../../store/format.ts";
import { MENU_BUTTON } from "./figureSet.ts";
import { append, appendNode, show, write, writeAll, writeBox, writeStyle, writeText } from "./svg.ts";

/** The displayed state of a link. */
interface LinkView {
  readonly state: LinkState;
  /** True when the link gets no dots for being slow. */
  readonly isWhole: boolean;
  readonly carries: boolean;
  /** Messages per virtual second; 0 when there are none, or while single messages are drawn. */
  readonly perSecond: number;
  /** True when the number of messages has room of its own. */
  readonly tellsRate: boolean;
  readonly isSelected: boolean;
  readonly isFocusStop: boolean;
  /** True when the link would be cut by the line that a person is drawing. */
  readonly isThreatened: boolean;
}

/** Distance in CSS pixels of each direction from the middle of a link of which only one direction is cut. */
const LANE = 5;
const BAR = { half: 8, apart: 4 };
const DOTS = "1.5 5";

/** Adds the link between two replicas, or between a client and a replica: its lines to `parent`, its label to `labels`. */
export function linkFigure(parent: Element, labels: Element, from: Address, to: Address) {
  const ends = { "data-from": from, "data-to": to, "data-of-client": isClient(from) ? "" : undefined };
  const element = append(parent, "g", "stage-link", { ...MENU_BUTTON, ...ends });
  const hit = append(element, "path", "stage-link-hit");
  const focus = append(element, "path", "stage-focus");
  const parts = {
    line: append(element, "path", "stage-link-line"),
    cutLine: append(element, "path", "stage-link-line", { "stroke-dasharray": DOTS }),
    bars: append(element, "path", "", { "stroke-width": 3.5 }),
    arrow: append(element, "path", "faint", { "stroke-width": 2 }),
  };
  const label = appendNode(labels, "span", "stage-label stage-link-label quiet strong", { hidden: "", ...ends });
  const [one, other] = [nameOf(from), nameOf(to)];
  let at: LinkPlace | undefined;
  let distance = "";
  let drawn = "";

  const place = (next: LinkPlace, isTouch: boolean) => {
    at = next;
    distance = next.gap === undefined ? "" : distanceWords(micros(next.gap / 2));
    drawn = "";
    writeAll(hit, { d: pathData(next.path), "stroke-width": isTouch ? 30 : 18 });
    write(focus, "d", pathData(next.path));
    writeBox(label, next.labelAt);
  };

  const draw = (view: LinkView) => {
    // In each frame only a few links change. Comparing a text is faster than reading the attributes of elements.
    const key = keyOf(view);
    if (at === undefined || key === drawn) return;
    drawn = key;
    const { state, perSecond } = view;
    const style = linkStyle(state);
    const far = distance === "" ? "" : `${distance} one way, `;
    writeAll(element, {
      "data-style": style,
      "data-carries": view.carries ? "" : undefined,
      "data-selected": view.isSelected ? "" : undefined,
      "data-threatened": view.isThreatened ? "" : undefined,
      tabindex: view.isFocusStop ? 0 : -1,
      "aria-label": `link ${one} to ${other}, ${far}${linkWords(state, one, other)}`,
    });
    drawLines(at, style, view, parts);
    const wrong = at.tellsFar === false && style !== "lossy" ? "" : linkLabel(state);
    // On a cut link, a number would be understood as messages that arrive.
    const isClosed = style === "walled" || style === "cutBoth";
    const rate = view.tellsRate && !isClosed ? `${Math.round(perSecond)}/s` : "";
    // The label has room for one text: a fault, or else the distance, or else the number of messages.
    const text = wrong || (at.tellsGap === true ? distance : "") || rate;
    show(label, text !== "");
    write(label, "data-kind", wrong === "" ? "count" : "state");
    writeText(label, text);
  };

  const remove = () => {
    element.remove();
    label.remove();
  };

  return { place, draw, remove };
}

/** A text that is the same for equal pictures of a link. */
function keyOf(view: LinkView): string {
  const { state, isWhole, carries, perSecond, tellsRate, isSelected, isFocusStop, isThreatened } = view;
  const { forth, back, walled } = state;
  const rate = perSecond > 0 ? `${Math.round(perSecond)} ${trafficWidth(perSecond).toFixed(1)}` : "";
  const flags = [walled, isWhole, carries, tellsRate, isSelected, isFocusStop, isThreatened, forth.cut, back.cut]
    .map(Number)
    .join("");
  return `${flags} ${rate} ${forth.slowness} ${forth.loss} ${back.slowness} ${back.loss}`;
}

type LineParts = Readonly<Record<"line" | "cutLine" | "bars" | "arrow", SVGPathElement>>;

function drawLines({ path }: LinkPlace, style: ReturnType<typeof linkStyle>, view: LinkView, parts: LineParts): void {
  const { line, cutLine, bars, arrow } = parts;
  const oneWay = style === "cutForth" || style === "cutBack";
  const isClosed = style === "walled" || style === "cutBoth";
  // The direction that still works is on its own side of the link, like the messages.
  const flowing = shifted(style === "cutForth" ? reversed(path) : path, oneWay ? LANE : 0);
  write(line, "d", pathData(flowing));
  const dashes = style === "slow" && view.isWhole ? "" : linkDashes(view.state);
  write(line, "stroke-dasharray", isClosed ? DOTS : dashes || undefined);
  writeStyle(line, "stroke-width", view.perSecond > 0 ? `${trafficWidth(view.perSecond).toFixed(1)}px` : "");
  show(cutLine, oneWay);
  show(arrow, oneWay);
  show(bars, oneWay || style === "cutBoth");
  if (style === "cutBoth") write(bars, "d", barsAt(path, [-BAR.apart, BAR.apart]));
  if (!oneWay) return;
  const stopped = shifted(reversed(flowing), 2 * LANE);
  write(cutLine, "d", pathData(stopped));
  write(bars, "d", barsAt(stopped, [0]));
  write(arrow, "d", arrowAt(flowing.b, headingOn(flowing, 1)));
}

function acrossOf({ x, y }: Point): Point {
  return { x: -y, y: x };
}

function lineThrough(...points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${n(x)} ${n(y)}`).join("L")}`;
}

/** Short lines across a path, at these distances in CSS pixels from its middle. */
function barsAt(path: LinkPath, offsets: readonly number[]): string {
  const heading = headingOn(path, 0.5);
  const across = acrossOf(heading);
  const bars = offsets.map((offset) => {
    const at = moved(pointOn(path, 0.5), heading, offset);
    return lineThrough(moved(at, across, BAR.half), moved(at, across, -BAR.half));
  });
  return bars.join("");
}

function arrowAt(tip: Point, heading: Point): string {
  const across = acrossOf(heading);
  const back = moved(tip, heading, -9);
  return lineThrough(moved(back, across, 6), tip, moved(back, across, -6));
}

function shifted(path: LinkPath, by: number): LinkPath {
  const across = acrossOf(direction(path.a, path.b));
  const { a, b, control } = path;
  return {
    ...path,
    a: moved(a, across, by),
    b: moved(b, across, by),
    control: control === undefined ? undefined : moved(control, across, by),
  };
}

/** A path as SVG path data. */
function pathData({ a, b, control }: LinkPath): string {
  const middle = control === undefined ? "L" : `Q${n(control.x)} ${n(control.y)} `;
  return `M${n(a.x)} ${n(a.y)}${middle}${n(b.x)} ${n(b.y)}`;
}

function n(value: number): number {
  return Math.round(value * 10) / 10;
}
