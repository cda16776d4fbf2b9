/**
 * One link: a thin line that is darker at a leader or while it carries a message, with dots, dashes, bars and an arrow
 * for its faults. When messages are too quick to follow, the line is wider and has a number.
 */

import { line, pathRound } from "d3";
import { type Address, isClient } from "../../../../base/ids.ts";
import { micros } from "../../../../base/units.ts";
import { direction, movePoint, type Point } from "../../../layout/geometry.ts";
import type { LinkLayout } from "../../../layout/network/linkLabels.ts";
import { headingOnPath, type LinkPath, pointOnPath, reversePath } from "../../../layout/network/linkPaths.ts";
import {
  describeLinkState,
  type LinkState,
  linkDashes,
  linkLabel,
  linkStyle,
} from "../../../layout/network/linkState.ts";
import { trafficWidth } from "../../../layout/network/trafficEstimator.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatLatency } from "../../../store/format.ts";
import {
  appendHtml,
  appendSvg,
  MENU_BUTTON_ATTRIBUTES,
  setVisible,
  writeAttribute,
  writeAttributes,
  writeBox,
  writeStyle,
  writeText,
} from "./domUpdates.ts";

interface LinkView {
  readonly state: LinkState;
  /** Draws the link solid even if it is slow. */
  readonly isSolid: boolean;
  readonly hasTraffic: boolean;
  /** True between a leader and another running replica. */
  readonly isLeaderLink: boolean;
  /** Messages per virtual second; 0 when there are none, or while single messages are drawn. */
  readonly perSecond: number;
  /** Whether there is space to show the message rate. */
  readonly showsRate: boolean;
  readonly isSelected: boolean;
  readonly isFocusStop: boolean;
  /** Whether the partition line being drawn would block this link. */
  readonly isThreatened: boolean;
}

/** Offset of each direction from the centre line when only one direction is blocked. */
const LANE_OFFSET_PX = 5;
const CROSSBAR = { half: 8, apart: 4 };
const DOTS = "1.5 5";

/** Adds the link between two replicas, or between a client and a replica: its lines to `parent`, its label to `labels`. */
export function createLinkFigure(parent: Element, labels: Element, from: Address, to: Address) {
  const attributes = { "data-from": from, "data-to": to, "data-of-client": isClient(from) ? "" : undefined };
  const element = appendSvg(parent, "g", "stage-link", { ...MENU_BUTTON_ATTRIBUTES, ...attributes });
  const hit = appendSvg(element, "path", "stage-link-hit");
  const focus = appendSvg(element, "path", "stage-focus");
  const parts = {
    line: appendSvg(element, "path", "stage-link-line"),
    cutLine: appendSvg(element, "path", "stage-link-line", { "stroke-dasharray": DOTS }),
    bars: appendSvg(element, "path", "", { "stroke-width": 3.5 }),
    arrow: appendSvg(element, "path", "faint", { "stroke-width": 2 }),
  };
  const label = appendHtml(labels, "span", "stage-label stage-link-label muted strong", { hidden: "", ...attributes });
  const [fromName, toName] = [displayName(from), displayName(to)];
  let layout: LinkLayout | undefined;
  let distance = "";
  let drawnKey = "";

  const applyLayout = (next: LinkLayout, isTouch: boolean) => {
    layout = next;
    distance = next.regionRoundTrip === undefined ? "" : formatLatency(micros(next.regionRoundTrip / 2));
    drawnKey = "";
    writeAttributes(hit, { d: formatLinkPath(next.path), "stroke-width": isTouch ? 30 : 18 });
    writeAttribute(focus, "d", formatLinkPath(next.path));
    writeBox(label, next.labelCentre);
  };

  const draw = (view: LinkView) => {
    // Few links change per frame, and comparing a key is faster than reading DOM attributes.
    const key = keyOf(view);
    if (layout === undefined || key === drawnKey) return;
    drawnKey = key;
    const { state, perSecond } = view;
    const style = linkStyle(state);
    const latencyText = distance === "" ? "" : `${distance} one way, `;
    writeAttributes(element, {
      "data-style": style,
      "data-carries": view.hasTraffic ? "" : undefined,
      "data-of-leader": view.isLeaderLink ? "" : undefined,
      "data-selected": view.isSelected ? "" : undefined,
      "data-threatened": view.isThreatened ? "" : undefined,
      tabindex: view.isFocusStop ? 0 : -1,
      "aria-label": `link ${fromName} to ${toName}, ${latencyText}${describeLinkState(state, fromName, toName)}`,
    });
    drawLines(layout, style, view, parts);
    const faultText = layout.showsLatency === false && style !== "lossy" ? "" : linkLabel(state);
    // On a blocked link, a rate would suggest that messages are getting through.
    const isClosed = style === "walled" || style === "cutBoth";
    const rate = view.showsRate && !isClosed ? `${Math.round(perSecond)}/s` : "";
    // Only one label fits. Prefer the fault, then the distance, then the rate.
    const text = faultText || (layout.showsRegionRoundTrip === true ? distance : "") || rate;
    setVisible(label, text !== "");
    writeAttribute(label, "data-kind", faultText === "" ? "count" : "state");
    writeText(label, text);
  };

  return { element, applyLayout, draw, removeParts: () => label.remove() };
}

/** A key that changes whenever the link must be redrawn. */
function keyOf(view: LinkView): string {
  const { state, isSolid, hasTraffic, perSecond, showsRate, isSelected, isFocusStop, isThreatened } = view;
  const { forward, backward, isPartitioned } = state;
  const rate = perSecond > 0 ? `${Math.round(perSecond)} ${trafficWidth(perSecond).toFixed(1)}` : "";
  const flags = [
    isPartitioned,
    isSolid,
    hasTraffic,
    showsRate,
    isSelected,
    isFocusStop,
    isThreatened,
    forward.isDisconnected,
    backward.isDisconnected,
  ]
    .map(Number)
    .join("");
  return `${flags} ${view.isLeaderLink} ${rate} ${forward.slowness} ${forward.lossRate} ${backward.slowness} ${backward.lossRate}`;
}

type LineParts = Readonly<Record<"line" | "cutLine" | "bars" | "arrow", SVGPathElement>>;

function drawLines({ path }: LinkLayout, style: ReturnType<typeof linkStyle>, view: LinkView, parts: LineParts): void {
  const { line: openLine, cutLine, bars, arrow } = parts;
  const isOneWay = style === "cutForth" || style === "cutBack";
  const isClosed = style === "walled" || style === "cutBoth";
  // The direction that still works is on its own side of the link, like the messages.
  const openPath = offsetPath(style === "cutForth" ? reversePath(path) : path, isOneWay ? LANE_OFFSET_PX : 0);
  writeAttribute(openLine, "d", formatLinkPath(openPath));
  const dashes = style === "slow" && view.isSolid ? "" : linkDashes(view.state);
  writeAttribute(openLine, "stroke-dasharray", isClosed ? DOTS : dashes || undefined);
  writeStyle(openLine, "stroke-width", view.perSecond > 0 ? `${trafficWidth(view.perSecond).toFixed(1)}px` : "");
  setVisible(cutLine, isOneWay);
  setVisible(arrow, isOneWay);
  setVisible(bars, isOneWay || style === "cutBoth");
  if (style === "cutBoth") writeAttribute(bars, "d", barsAt(path, [-CROSSBAR.apart, CROSSBAR.apart]));
  if (!isOneWay) return;
  const blockedPath = offsetPath(reversePath(openPath), 2 * LANE_OFFSET_PX);
  writeAttribute(cutLine, "d", formatLinkPath(blockedPath));
  writeAttribute(bars, "d", barsAt(blockedPath, [0]));
  writeAttribute(arrow, "d", arrowAt(openPath.b, headingOnPath(openPath, 1)));
}

function perpendicular({ x, y }: Point): Point {
  return { x: -y, y: x };
}

const POLYLINE = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);

export function formatPolyline(points: readonly Point[]): string {
  return POLYLINE(points) ?? "";
}

/** Short lines across a path, at these distances in CSS pixels from its middle. */
function barsAt(path: LinkPath, offsets: readonly number[]): string {
  const heading = headingOnPath(path, 0.5);
  const normal = perpendicular(heading);
  const bars = offsets.map((offset) => {
    const point = movePoint(pointOnPath(path, 0.5), heading, offset);
    return formatPolyline([movePoint(point, normal, CROSSBAR.half), movePoint(point, normal, -CROSSBAR.half)]);
  });
  return bars.join("");
}

function arrowAt(tip: Point, heading: Point): string {
  const normal = perpendicular(heading);
  const base = movePoint(tip, heading, -9);
  return formatPolyline([movePoint(base, normal, 6), tip, movePoint(base, normal, -6)]);
}

function offsetPath(path: LinkPath, offset: number): LinkPath {
  const normal = perpendicular(direction(path.a, path.b));
  const { a, b, controlPoint } = path;
  return {
    ...path,
    a: movePoint(a, normal, offset),
    b: movePoint(b, normal, offset),
    controlPoint: controlPoint === undefined ? undefined : movePoint(controlPoint, normal, offset),
  };
}

export function formatLinkPath({ a, b, controlPoint }: LinkPath): string {
  if (controlPoint === undefined) return formatPolyline([a, b]);
  const path = pathRound(1);
  path.moveTo(a.x, a.y);
  path.quadraticCurveTo(controlPoint.x, controlPoint.y, b.x, b.y);
  return path.toString();
}
