/** Time-series charts that plot all compared runs on shared axes, with their values at the playhead. */
import { type PointerEvent, useEffect, useMemo, useRef, useSyncExternalStore } from "react";
import { formatDuration } from "../../../../base/formatTime.ts";
import { micros } from "../../../../base/units.ts";
import type { ComparedSpan, SeriesPoint } from "../../../../model/protocol/comparison.ts";
import {
  type PointAccessor,
  type Scale,
  seriesPath,
  sharedAxisMax,
  timeFraction,
} from "../../../layout/comparisonCharts.ts";
import { lastSampleAt, SMALLEST_LAG_AXIS, SMALLEST_QUEUE_AXIS } from "../../../layout/timeline/laneScales.ts";
import { timeTicks } from "../../../layout/timeline/timeTicks.ts";
import { formatCount, formatPercent } from "../../../store/format.ts";
import { LineSample, RunLine } from "./LineSample.tsx";
import type { Playhead } from "./playhead.ts";
import type { NamedColumn } from "./runNames.ts";

/** A chart: the value that it shows of each run, and its scale. */
interface ChartSpec {
  readonly name: string;
  readonly readValue: PointAccessor;
  readonly format: (value: number) => string;
  readonly scale: Scale;
  /** Smallest upper end of the scale, so that the small variations of a healthy cluster look small. */
  readonly minTop: number;
}

const milliseconds = (value: number) => formatDuration(micros(value * 1_000));

const formatFraction = (value: number) => formatPercent(Math.round(value * 1_000) / 1_000);
/** The fraction of true nearest neighbours that the worst replica misses (1 - recall). */
const recallLoss: PointAccessor = ({ recall }) => (recall === null ? null : 1 - recall);

const CHARTS: readonly ChartSpec[] = [
  {
    name: "Maximum lag",
    readValue: ({ lag }) => lag,
    format: formatDuration,
    scale: "even",
    minTop: SMALLEST_LAG_AXIS,
  },
  {
    name: "Longest queue",
    readValue: ({ queueDepth }) => queueDepth,
    format: formatCount,
    scale: "even",
    minTop: SMALLEST_QUEUE_AXIS,
  },
  { name: "Slowest write", readValue: ({ writeMs }) => writeMs, format: milliseconds, scale: "log", minTop: 50 },
  {
    name: "Acknowledged",
    readValue: ({ acknowledged }) => acknowledged,
    format: formatCount,
    scale: "even",
    minTop: 10,
  },
  { name: "Lost", readValue: ({ lost }) => lost, format: formatCount, scale: "even", minTop: 5 },
  { name: "Stale reads", readValue: ({ stale }) => stale, format: formatCount, scale: "even", minTop: 5 },
  { name: "Missed in searches", readValue: recallLoss, format: formatFraction, scale: "even", minTop: 0.1 },
];

/** Width of each chart's viewBox, which is stretched to fill the available space. */
const CHART_WIDTH = 440;
const CHART_HEIGHT = 72;

function pointsOf({ run }: NamedColumn): readonly SeriesPoint[] {
  return run?.points ?? [];
}

interface ChartProps {
  readonly axis: ChartSpec;
  readonly columns: readonly NamedColumn[];
  readonly playhead: Playhead;
}

function ValuesAtPlayhead({ axis, columns, playhead }: ChartProps) {
  const at = useSyncExternalStore(playhead.onPanel, playhead.panelAt);
  return (
    <dl className="small flex gap-0">
      {columns.map((column, position) => {
        const { title, run } = column;
        const point = lastSampleAt(pointsOf(column), at);
        const value = point === undefined ? null : axis.readValue(point);
        return (
          <div key={title} className="row grow">
            <dt>
              <LineSample position={position} />
              <span className="sr-only">{title}</span>
            </dt>
            <dd className={axis.name === "Lost" && (value ?? 0) > 0 ? "lost strong" : undefined}>
              {value === null ? (run === undefined ? "…" : "none") : axis.format(value)}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

/** Distance from the edge, as a share of the width, within which a centred label would not fit. */
const LABEL_MARGIN_FRACTION = 0.05;

function Ruler({ span }: { readonly span: ComparedSpan }) {
  const ticks = timeTicks({ start: span.from, span: span.to - span.from }, CHART_WIDTH);
  return (
    <div className="compare-ruler small faint relative" aria-hidden="true">
      {ticks.map(({ at, label }) => {
        const fraction = timeFraction(at, span);
        if (label === undefined || fraction < LABEL_MARGIN_FRACTION || fraction > 1 - LABEL_MARGIN_FRACTION)
          return null;
        return (
          <span key={at} className="nowrap" style={{ left: `${fraction * 100}%` }}>
            {label}
          </span>
        );
      })}
    </div>
  );
}

function Cursor({ playhead }: { readonly playhead: Playhead }) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const moveLine = () => {
      line.current?.style.setProperty("left", `${timeFraction(playhead.panelAt(), playhead.span) * 100}%`);
    };
    moveLine();
    return playhead.onPanel(moveLine);
  }, [playhead]);
  return <div className="compare-cursor fill-parent" ref={line} />;
}

function Chart({ axis, columns, playhead }: ChartProps) {
  const { span } = playhead;
  const top = useMemo(() => sharedAxisMax(columns.map(pointsOf), axis.readValue, axis.minTop), [columns, axis]);
  const paths = useMemo(() => {
    const chartArea = { width: CHART_WIDTH, height: CHART_HEIGHT, top, scale: axis.scale };
    return columns.map((column) => seriesPath(pointsOf(column), axis.readValue, span, chartArea));
  }, [columns, axis, span, top]);
  const seek = ({ currentTarget, clientX, buttons, type }: PointerEvent<HTMLElement>) => {
    if (type === "pointermove" && buttons === 0) return;
    const { left, width } = currentTarget.getBoundingClientRect();
    playhead.seek(span.from + ((clientX - left) / Math.max(1, width)) * (span.to - span.from));
  };
  return (
    <figure aria-label={axis.name}>
      <figcaption className="flex small justify-between items-baseline">
        <span className="strong">{axis.name}</span>
        <span className="faint">
          up to {axis.format(top)}
          {axis.scale === "log" ? ", log scale" : ""}
        </span>
      </figcaption>
      {/* With the keyboard, the playhead is moved by the slider above. */}
      <div className="compare-plane relative border-above border-below" onPointerDown={seek} onPointerMove={seek}>
        <svg
          className="block full-width full-height"
          overflow="visible"
          viewBox={`0 0 ${CHART_WIDTH} ${CHART_HEIGHT}`}
          preserveAspectRatio="none"
          aria-hidden="true"
        >
          {paths.map((path, position) => (
            <RunLine key={columns[position]?.title} position={position} path={path} />
          ))}
        </svg>
        <Cursor playhead={playhead} />
      </div>
      <Ruler span={span} />
      <ValuesAtPlayhead axis={axis} columns={columns} playhead={playhead} />
    </figure>
  );
}

export function CompareCharts({ columns, playhead }: Omit<ChartProps, "axis">) {
  return (
    <section className="compare-charts stack gap-3" aria-label="Shared axes, with the values at the playhead">
      {CHARTS.map((axis) => (
        <Chart key={axis.name} axis={axis} columns={columns} playhead={playhead} />
      ))}
    </section>
  );
}
