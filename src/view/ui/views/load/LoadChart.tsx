/** Attempts, capacity and goodput for each second of the run, with outages and remedies marked. */
import { scaleLinear } from "d3";
import { toSeconds } from "../../../../base/units.ts";
import type { LoadSample } from "../../../../model/protocol/overload/overload.ts";
import { formatCount } from "../../../store/format.ts";
import { describeLoadChart, findOutages, findRemedySpans } from "./loadSeries.ts";
import { LANE_HEIGHT_EM, RemedyLane } from "./RemedyLane.tsx";

/** The time axis grows in steps, so that the curves stand still in between. */
const AXIS_STEP_SECONDS = 10;
const MIN_AXIS_SECONDS = 30;
/** A capacity above this multiple of the load is left off the chart, because it would flatten the other curves. */
const MAX_CAPACITY_RATIO = 5;
/** Leaves space for an outage's label above the curves. */
const HEADROOM_FACTOR = 1.25;

const SERIES = [
  { field: "attempts", name: "attempts", note: "including retries" },
  { field: "capacity", name: "capacity", note: "of live replicas" },
  { field: "answered", name: "goodput", note: "answered in time" },
] as const;

function LatestValues({ sample }: { readonly sample: LoadSample | undefined }) {
  return (
    <ul className="overload-values">
      {SERIES.map(({ field, name, note }) => {
        const value = sample?.[field];
        return (
          <li key={field} className="column" data-series={field}>
            <b className="bold">
              {value === undefined ? "–" : formatCount(Math.round(value))} {name}
            </b>{" "}
            <span className="muted">{note}</span>
          </li>
        );
      })}
    </ul>
  );
}

/** Both scales give percentages of the plot. */
function createScales(samples: readonly LoadSample[]) {
  const start = samples[0] === undefined ? 0 : toSeconds(samples[0].at) - 1;
  const span = Math.max(MIN_AXIS_SECONDS, Math.ceil(samples.length / AXIS_STEP_SECONDS) * AXIS_STEP_SECONDS);
  const peak = Math.max(2, ...samples.flatMap(({ attempts, answered }) => [attempts, answered]));
  const capacities = samples.map(({ capacity = 0 }) => capacity).filter((value) => value <= peak * MAX_CAPACITY_RATIO);
  return {
    x: scaleLinear([start, start + span], [0, 100]),
    y: scaleLinear([0, Math.max(peak, ...capacities) * HEADROOM_FACTOR], [98, 0]),
  };
}

export function LoadChart({ samples }: { readonly samples: readonly LoadSample[] }) {
  const { x, y } = createScales(samples);
  const outages = findOutages(samples);
  const latest = outages.at(-1);
  const spans = findRemedySpans(samples);
  const remedies = [...new Set(spans.map(({ remedy }) => remedy))];
  const trace = (field: "attempts" | "answered") =>
    samples.map((sample) => `${x(toSeconds(sample.at))},${y(sample[field])}`);
  const baseline = samples.map(({ at }) => `${x(toSeconds(at))},${y(0)}`).reverse();
  const capacitySteps = samples.flatMap(({ at, capacity }) =>
    capacity === undefined ? [] : [-1, 0].map((offset) => `${x(toSeconds(at) + offset)},${y(capacity)}`),
  );
  return (
    <div className="overload-chart grow">
      <div
        className="overload-plot relative"
        style={{ marginTop: `${Math.max(0.3, remedies.length * LANE_HEIGHT_EM)}em` }}
      >
        <svg className="fill-parent full-width full-height" role="img" aria-label={describeLoadChart(samples)}>
          {outages.map(({ from, to }) => (
            <rect key={from} x={`${x(from)}%`} width={`${x(to) - x(from)}%`} height={`${y(0)}%`} />
          ))}
          {y.ticks(3).map((value) => (
            <g key={value}>
              <line x2="100%" y1={`${y(value)}%`} y2={`${y(value)}%`} />
              <text dx="-0.4em" y={`${y(value)}%`} dy="0.35em" textAnchor="end">
                {formatCount(value)}
              </text>
            </g>
          ))}
          {x.ticks(4).map((second) => (
            <text key={second} x={`${x(second)}%`} y="100%" dy="1.1em" textAnchor="middle">
              {second} s
            </text>
          ))}
          {latest === undefined ? null : (
            <text
              x={`${x(x(latest.from) > 50 ? latest.to : latest.from)}%`}
              dx="0.2em"
              dy="1em"
              textAnchor={x(latest.from) > 50 ? "end" : "start"}
            >
              {latest.label}
            </text>
          )}
          {remedies.map((remedy, lane) => (
            <RemedyLane key={remedy} spans={spans.filter((span) => span.remedy === remedy)} lane={lane} toPercent={x} />
          ))}
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <polygon points={[...trace("answered"), ...baseline].join(" ")} />
            <polyline data-series="capacity" points={capacitySteps.join(" ")} />
            <polyline data-series="answered" points={trace("answered").join(" ")} />
            <polyline data-series="attempts" points={trace("attempts").join(" ")} />
          </svg>
        </svg>
      </div>
      <LatestValues sample={samples.at(-1)} />
    </div>
  );
}
