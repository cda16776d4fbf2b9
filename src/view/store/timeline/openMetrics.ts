/** Writes series in the text format OpenMetrics 1.0, which `promtool tsdb create-blocks-from openmetrics` reads. */
import { type Micros, toMillis } from "../../../base/units.ts";
import type { Metric, MetricSample } from "./metricsExport.ts";

/** Units with which a metric's name may end. The format requires an extra line for them. */
const UNITS = ["seconds", "ratio"] as const;

/** Ending of a counter's samples, which the name of the metric itself must not have. */
const COUNTER_SUFFIX = /_total$/;

function labelText(labels: MetricSample["labels"]): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}="${value}"`);
  return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}

/** Lines with increasing time stamps, as the format requires. Only the last of several values in one ms is written. */
function pointLines(name: string, values: readonly MetricSample[], zero: number): readonly string[] {
  const points = new Map<number, Map<string, number>>();
  for (const { at, labels, value } of values.toSorted((a, b) => a.at - b.at)) {
    const stamp = Math.round(zero + toMillis(at));
    const point = points.get(stamp) ?? new Map<string, number>();
    points.set(stamp, point.set(`${name}${labelText(labels)}`, value));
  }
  return [...points].flatMap(([stamp, point]) =>
    [...point].map(([series, value]) => `${series} ${value} ${(stamp / 1_000).toFixed(3)}`),
  );
}

/** Values by their labels: the format allows each group only once. The quantiles of a summary belong to one group. */
function groupByLabels({ values }: Metric): ReadonlyMap<string, readonly MetricSample[]> {
  const groups = new Map<string, MetricSample[]>();
  for (const value of values) {
    const { quantile: _, ...labels } = value.labels;
    const key = labelText(labels);
    const samples = groups.get(key);
    if (samples === undefined) groups.set(key, [value]);
    else samples.push(value);
  }
  return groups;
}

function familyLines(metric: Metric, zero: number): readonly string[] {
  const { name, kind, help } = metric;
  const family = kind === "counter" ? name.replace(COUNTER_SUFFIX, "") : name;
  const unit = UNITS.find((suffix) => family.endsWith(`_${suffix}`));
  return [
    `# TYPE ${family} ${kind}`,
    ...(unit === undefined ? [] : [`# UNIT ${family} ${unit}`]),
    `# HELP ${family} ${help}`,
    ...[...groupByLabels(metric).values()].flatMap((samples) => pointLines(name, samples, zero)),
  ];
}

/** Maps virtual time 0 to Unix milliseconds, so that a run of this `length` ends at `now`. */
export function computeStartTimestamp(now: number, length: Micros): number {
  return now - toMillis(length);
}

/** Serializes metrics. `zero` is the Unix time in milliseconds that corresponds to virtual time 0. */
export function formatOpenMetrics(metrics: readonly Metric[], zero: number): string {
  return `${[...metrics.flatMap((metric) => familyLines(metric, zero)), "# EOF"].join("\n")}\n`;
}
