/** Draws one replica's search on a target: its items, its path, the links that it checked, and its results. */

import { line, pairs } from "d3";
import { type ReactNode, useMemo } from "react";
import type { PathNode } from "../../../../model/protocol/search/indexReports.ts";
import { type Box, boxCentredAt, centreOf, distance, type Point } from "../../../layout/geometry.ts";
import {
  placeLabelBeside,
  type SearchRoute,
  type Target,
  toPixels,
  traceSpiral,
} from "../../../layout/search/searchTarget.ts";
import { formatSimilarity } from "../../../narration/search/similarityText.ts";
import type { MarkedItem } from "../../../store/search/searchPair.ts";
import { type BoxSize, useBoxSize } from "../../shared/hooks/useBoxSize.ts";
import { describeItemMark, getItemShape, Mark } from "./TargetMarks.tsx";
import type { Playback } from "./useHops.ts";

/** The mean width of a bold letter, in em. */
const CHARACTER_WIDTH = 0.55;

/** A smaller target needs its space for the labels of the path. */
const MIN_EMS_FOR_SCALE = 15;
const FAINT_ABOVE_LINKS = 80;
const SMALL_ABOVE_POINTS = 600;

const drawCurve = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);

interface HopProps {
  readonly curve: readonly Point[];
  readonly size: number;
  readonly durationMs: number;
}

/** One hop of the path. Its arrowhead is in the middle, where no mark hides it. */
function PathHop({ curve, size, durationMs }: HopProps): ReactNode {
  const middle = Math.floor(curve.length / 2);
  const [first, beforeMiddle, midpoint] = [curve[0], curve[middle - 1], curve[middle]];
  if (first === undefined || beforeMiddle === undefined || midpoint === undefined) return null;
  const degrees = (Math.atan2(midpoint.y - beforeMiddle.y, midpoint.x - beforeMiddle.x) * 180) / Math.PI;
  return (
    <g className="target-hop" style={{ animationDuration: `${durationMs}ms` }}>
      <path className="target-route" d={drawCurve(curve) ?? ""} pathLength={1} strokeWidth={size * 0.5} />
      {distance(first, midpoint) < 3 * size ? null : (
        <path
          className="target-arrow"
          d="M-1-.9L1.2 0L-1 .9Z"
          transform={`translate(${midpoint.x} ${midpoint.y}) rotate(${degrees}) scale(${size})`}
        />
      )}
    </g>
  );
}

interface Label {
  readonly point: Point;
  readonly text: string;
}

interface LabelsProps {
  readonly labels: readonly Label[];
  readonly occupiedBoxes: readonly Box[];
  readonly size: BoxSize;
}

function Labels({ labels, occupiedBoxes, size: { width, height, em } }: LabelsProps): ReactNode {
  const placedBoxes: Box[] = [];
  return labels.map(({ point, text }) => {
    const size = { width: text.length * CHARACTER_WIDTH * em, height: em };
    const box = placeLabelBeside(point, size, 0.5 * em, { x: 0, y: 0, width, height }, [
      ...occupiedBoxes,
      ...placedBoxes,
    ]);
    placedBoxes.push(box);
    return (
      <text key={text} className="bold" {...centreOf(box)}>
        {text}
      </text>
    );
  });
}

export interface GraphLink {
  readonly from: PathNode;
  readonly to: PathNode;
}

interface TargetFigureProps {
  readonly label: string;
  readonly target: Target;
  /** The items that the replica stores. */
  readonly points: readonly PathNode[];
  /** The links of the whole index, which are drawn until a lesson reveals the search. */
  readonly graph: readonly GraphLink[] | undefined;
  readonly route: SearchRoute | undefined;
  readonly items: readonly MarkedItem[];
  readonly playback: Playback;
  readonly isDeadEnd: boolean;
}

export function TargetFigure({
  label,
  target,
  points,
  graph,
  route,
  items,
  playback,
  isDeadEnd,
}: TargetFigureProps): ReactNode {
  const [size, observe] = useBoxSize();
  const { width, height, em } = size;
  const diameter = Math.min(width, height);
  const markSize = Math.max(3.5, Math.min(0.42 * em, diameter / 48));
  const scale = diameter / 2 - 1.6 * markSize;
  const centre = { x: width / 2, y: height / 2 };
  const { locate, trace } = useMemo(() => {
    const shift = ({ x, y }: Point): Point => ({ x: x + width / 2, y: y + height / 2 });
    return {
      locate: (node: PathNode): Point => shift(toPixels(target.positionOf(node), scale)),
      trace: (from: PathNode, to: PathNode): readonly Point[] =>
        traceSpiral(target.positionOf(from), target.positionOf(to)).map((point) => shift(toPixels(point, scale))),
    };
  }, [target, scale, width, height]);
  const dots = useMemo(
    () =>
      points
        .map(locate)
        .map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`)
        .join(""),
    [points, locate],
  );
  const web = useMemo(() => graph?.map(({ from, to }) => drawCurve([from, to].map(locate))).join(""), [graph, locate]);

  const { hops, hopMs } = playback;
  const isFinished = hops === Number.POSITIVE_INFINITY;
  const stops = route?.stops.slice(0, hops + 1) ?? [];
  const curves = pairs(stops, trace);
  const links = route?.links.filter(({ hop }) => hop < hops) ?? [];
  const markedItems = isFinished ? items : [];
  const [start, end] = [stops[0], isFinished && isDeadEnd ? stops.at(-1) : undefined];
  const bestMissedItem = markedItems.find(({ mark }) => mark === "skipped");
  const labels = [
    ...(start ? [{ point: locate(start), text: "start" }] : []),
    ...(end ? [{ point: locate(end), text: "dead end" }] : []),
    ...(end && bestMissedItem ? [{ point: locate(bestMissedItem), text: "missed" }] : []),
    ...(hops === 0 ? [{ point: centre, text: "query" }] : []),
  ];
  const ringLabels: Label[] = [];
  for (const { score, radius } of diameter < MIN_EMS_FOR_SCALE * em ? [] : target.rings) {
    const point = { x: centre.x, y: centre.y - radius * scale };
    // On a small target, the labels of neighbouring rings would overlap.
    const fitsLabel = point.y > 0.6 * em && (ringLabels.at(-1)?.point.y ?? centre.y) - point.y > 1.2 * em;
    if (fitsLabel) ringLabels.push({ point, text: String(score).replace("-", "−") });
  }
  const outermost = ringLabels.pop();
  if (outermost !== undefined) ringLabels.push({ ...outermost, text: `similarity ${outermost.text}` });
  const occupiedBoxes = [
    boxCentredAt(centre, { width: 2 * em, height: end ? 4 * em : em }),
    ...curves.flat().map((point) => boxCentredAt(point, { width: markSize, height: markSize })),
    ...ringLabels.map(({ point, text }) =>
      boxCentredAt(point, { width: text.length * CHARACTER_WIDTH * em, height: em }),
    ),
    ...[...markedItems, ...stops].map((node) =>
      boxCentredAt(locate(node), { width: 3 * markSize, height: 3 * markSize }),
    ),
  ];
  return (
    <div className="target-figure" ref={observe}>
      <svg
        className="fill-parent"
        width={width}
        height={height}
        role="img"
        aria-label={label}
        strokeWidth={markSize / 3.2}
      >
        <circle className="target-disc" cx={centre.x} cy={centre.y} r={scale + markSize} />
        {target.rings.map(({ score, radius }) => (
          <circle key={score} className="target-ring" cx={centre.x} cy={centre.y} r={radius * scale} />
        ))}
        {web ? <path className="target-graph" d={web} /> : null}
        <path
          className="target-link"
          opacity={links.length > FAINT_ABOVE_LINKS ? 0.35 : 0.8}
          d={links.map(({ from, to }) => drawCurve(trace(from, to))).join("")}
        />
        <path
          className="target-points"
          d={dots}
          strokeWidth={markSize * (points.length > SMALL_ABOVE_POINTS ? 0.4 : 0.7)}
        />
        {ringLabels.map(({ text, point }) => (
          <text key={text} className="target-scale" {...point}>
            {text}
          </text>
        ))}
        <Mark shape="query" {...centre} size={markSize} />
        {curves.map((curve, hop) => (
          <PathHop key={hop} curve={curve} size={markSize} durationMs={isFinished ? 0 : hopMs} />
        ))}
        <Labels labels={labels} occupiedBoxes={occupiedBoxes} size={size} />
        {stops.map((stop, hop) => (
          <Mark
            key={hop}
            shape={hop === 0 ? "start" : stop.isDead ? "deleted" : "stop"}
            item={stop.id}
            {...locate(stop)}
            size={markSize}
          />
        ))}
        {markedItems.map((item) => (
          <Mark
            key={item.id}
            shape={getItemShape(item)}
            item={item.id}
            title={`${item.name}: ${describeItemMark(item)}, similarity ${formatSimilarity(item.score, target.decimals)}`}
            {...locate(item)}
            size={markSize}
          />
        ))}
      </svg>
    </div>
  );
}
