/** A labelled lane above the load chart that shows when one remedy was on, with a line down from each start. */
import type { RemedySpan } from "./loadSeries.ts";

export const LANE_HEIGHT_EM = 1.1;
/** The share of the plot's width that each letter of a label needs to fit before its bar. */
const CHARACTER_WIDTH_PERCENT = 2.7;

interface RemedyLaneProps {
  readonly spans: readonly RemedySpan[];
  /** Counts upwards from 0. */
  readonly lane: number;
  /** Converts seconds to a percentage of the plot. */
  readonly toPercent: (second: number) => number;
}

export function RemedyLane({ spans, lane, toPercent }: RemedyLaneProps) {
  const [first] = spans;
  if (first === undefined) return null;
  const top = `${-(lane + 1) * LANE_HEIGHT_EM}em`;
  const fitsBefore = toPercent(first.from) > CHARACTER_WIDTH_PERCENT * first.remedy.length;
  return (
    <g className="overload-remedy">
      {spans.map(({ from, to }) => (
        <g key={from}>
          <rect x={`${toPercent(from)}%`} y={top} width={`${toPercent(to) - toPercent(from)}%`} height="1em" />
          <line x1={`${toPercent(from)}%`} x2={`${toPercent(from)}%`} y1={top} y2="100%" />
        </g>
      ))}
      <text
        x={`${toPercent(first.from)}%`}
        y={top}
        dx={fitsBefore ? "-0.3em" : "0.3em"}
        dy="0.8em"
        textAnchor={fitsBefore ? "end" : "start"}
      >
        {first.remedy}
      </text>
    </g>
  );
}
