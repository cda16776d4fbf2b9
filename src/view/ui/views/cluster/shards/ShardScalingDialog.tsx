/**
 * Charts how write throughput and search latency scale with shards and machines, measured by short runs of the open
 * cluster.
 */

import { useEffect, useState } from "react";
import { plural } from "../../../../../base/formatText.ts";
import { formatDuration } from "../../../../../base/formatTime.ts";
import {
  type ClusterCapacity,
  type ShardedClusterSize,
  WORK_COSTS,
} from "../../../../../model/protocol/shards/shardingCapacity.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { describeShardingBenchmark } from "../../../../narration/shards/shardedSearchText.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { DialogFrame } from "../../../shared/controls/DialogFrame.tsx";
import { SegmentedControl } from "../../../shared/controls/SegmentedControl.tsx";
import { trackPointer } from "../../../shared/controls/trackPointer.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import "./scaling.css";

const SHARD_COUNTS = [1, 3, 6, 12] as const;

/** The machine counts to compare, starting at the replication factor. */
function listMachineCounts(replicaCount: number): readonly number[] {
  const maxMachines = Math.max(9, replicaCount + 3);
  return Array.from({ length: maxMachines - replicaCount + 1 }, (_, offset) => replicaCount + offset);
}

/** Chart size and margins, in SVG units. */
const CHART = { width: 600, height: 170, left: 44, right: 84, top: 10, bottom: 24 } as const;

type Measured = Readonly<Record<string, ClusterCapacity>>;

/** The cache key for a cluster size. A single shard cannot use more machines than it has replicas. */
function keyOf({ shards, machines }: ShardedClusterSize, replicaCount: number): string {
  return `${shards} ${shards === 1 ? replicaCount : machines}`;
}

/**
 * Orders the sizes so that the chart fills in quickly: the selected size, then every other machine count, then the
 * rest.
 */
function listSizesToMeasure(replicaCount: number, first: ShardedClusterSize): readonly ShardedClusterSize[] {
  const machines = listMachineCounts(replicaCount);
  const interleaved = [
    ...machines.filter((_, index) => index % 2 === 0),
    ...machines.filter((_, index) => index % 2 === 1),
  ];
  const sizes = interleaved.flatMap((count) => SHARD_COUNTS.map((shards) => ({ shards, machines: count })));
  const isFirst = ({ shards, machines: count }: ShardedClusterSize) =>
    shards === first.shards && count === first.machines;
  const otherSizes = sizes.filter((size) => !isFirst(size) && (size.shards > 1 || size.machines === replicaCount));
  return [first, ...otherSizes];
}

function useMeasurements(
  replicaCount: number,
  first: ShardedClusterSize,
): { readonly measured: Measured; readonly progress: number } {
  const services = useServices();
  const [measured, setMeasured] = useState<Measured>({});
  useEffect(() => {
    const { config } = services.store.getState();
    if (config === undefined) return;
    const stop = new AbortController();
    const sizes = listSizesToMeasure(replicaCount, first);
    const record = (capacity: ClusterCapacity) =>
      setMeasured((previous) => ({ ...previous, [keyOf(capacity, replicaCount)]: capacity }));
    void notifyOnError(services, async () => {
      try {
        await services.measureCapacities(config, sizes, record, stop.signal);
      } catch (error) {
        if (!stop.signal.aborted) throw error;
      }
    });
    return () => stop.abort();
  }, [services, replicaCount, first]);
  return { measured, progress: Object.keys(measured).length / listSizesToMeasure(replicaCount, first).length };
}

const LABEL_HEIGHT = 15;

/** Moves the vertical positions of names apart, so that no names overlap. */
function spreadLabels(ys: readonly number[]): readonly number[] {
  const spreadYs = [...ys];
  let minY = Number.NEGATIVE_INFINITY;
  for (const [index, y] of [...ys.entries()].sort((a, b) => a[1] - b[1])) {
    spreadYs[index] = Math.max(y, minY);
    minY = (spreadYs[index] ?? 0) + LABEL_HEIGHT;
  }
  return spreadYs;
}

interface ScalingChartProps {
  readonly name: string;
  readonly unit: string;
  readonly readValue: (capacity: ClusterCapacity) => number;
  readonly replicaCount: number;
  readonly measured: Measured;
  readonly shownSize: ShardedClusterSize;
  readonly onShow: (size: ShardedClusterSize) => void;
}

/** A chart with a line for each number of shards, over the number of machines. A press selects the nearest point. */
function ScalingChart({ name, unit, readValue, replicaCount, measured, shownSize, onShow }: ScalingChartProps) {
  const { width, height, left, right, top, bottom } = CHART;
  const highest = Math.max(1, ...Object.values(measured).map(readValue)) * 1.1;
  const counts = listMachineCounts(replicaCount);
  const xOf = (machines: number) => left + ((machines - replicaCount) / (counts.length - 1)) * (width - left - right);
  const yOf = (value: number) => top + (1 - value / highest) * (height - top - bottom);
  const lines = SHARD_COUNTS.map((shards) => ({
    shards,
    points: counts.flatMap((machines) => {
      const capacity = measured[keyOf({ shards, machines }, replicaCount)];
      return capacity === undefined ? [] : [{ machines, x: xOf(machines), y: yOf(readValue(capacity)) }];
    }),
  }));
  const labelYs = spreadLabels(lines.map(({ points }) => (points.at(-1)?.y ?? height) + 4));
  const pointerHandlers = trackPointer(CHART, ({ x, y }) => {
    const nearest = lines
      .flatMap(({ shards, points }) => points.map((point) => ({ shards, ...point })))
      .sort((a, b) => Math.hypot(a.x - x, a.y - y) - Math.hypot(b.x - x, b.y - y))[0];
    if (nearest !== undefined) onShow({ shards: nearest.shards, machines: nearest.machines });
  });
  const shownCapacity = measured[keyOf(shownSize, replicaCount)];
  return (
    <figure>
      <figcaption className="small muted">{name}</figcaption>
      <svg className="plot" viewBox={`0 0 ${width} ${height}`} aria-hidden="true" {...pointerHandlers}>
        {[0, 0.5, 1].map((fraction) => {
          const value = (highest / 1.1) * fraction;
          return (
            <g key={fraction}>
              <line x1={left} x2={width - right} y1={yOf(value)} y2={yOf(value)} />
              <text x={left - 6} y={yOf(value) + 4} textAnchor="end">
                {Math.round(value)}
              </text>
            </g>
          );
        })}
        {counts.map((machines) => (
          <text key={machines} x={xOf(machines)} y={height - 6} textAnchor="middle">
            {machines}
          </text>
        ))}
        {lines.map(({ shards, points }, line) => {
          const last = points.at(-1);
          return (
            <g key={shards} className="scaling-line" data-shown={shards === shownSize.shards ? "" : undefined}>
              <polyline points={points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" ")} />
              {last === undefined ? null : (
                <text x={last.x + 8} y={labelYs[line]}>
                  {plural(shards, "shard")}
                </text>
              )}
            </g>
          );
        })}
        {shownCapacity === undefined ? null : (
          <g
            className="scaling-shown"
            transform={`translate(${xOf(shownSize.machines)} ${yOf(readValue(shownCapacity))})`}
          >
            <circle r="6" />
            <text y="-12" textAnchor="middle">
              {Math.round(readValue(shownCapacity))} {unit}
            </text>
          </g>
        )}
      </svg>
    </figure>
  );
}

export default function ShardScalingDialog() {
  const replicaCount = useViewState((state) => state.config?.cluster.replicaCount ?? 3);
  const message = useViewState(({ config }) => config?.cluster.processingCost) || WORK_COSTS.message;
  const scan = useViewState(({ config }) => config?.cluster.scanTime) || WORK_COSTS.scan;
  const [first] = useState<ShardedClusterSize>({ shards: 6, machines: Math.max(replicaCount, 6) });
  const { measured, progress } = useMeasurements(replicaCount, first);
  const [shownSize, setShownSize] = useState(first);
  const openDialog = useViewState((state) => state.openDialog);
  const common = { replicaCount, measured, shownSize, onShow: setShownSize };
  const costs = `A machine takes ${formatDuration(message)} to process a message, and ${formatDuration(scan)} to scan all the data.`;
  return (
    <DialogFrame
      title="How does sharding scale?"
      description={`The current cluster, split into shards across several machines. ${costs}`}
      wide
    >
      <p className="scaling-summary large strong" role="status">
        {describeShardingBenchmark(shownSize, measured[keyOf(shownSize, replicaCount)])}
      </p>
      <div className="row wrap gap-4">
        <SegmentedControl
          label="Shards"
          value={String(shownSize.shards)}
          choices={SHARD_COUNTS.map((count) => ({ value: String(count), label: plural(count, "shard") }))}
          onChoose={(value) => setShownSize({ ...shownSize, shards: Number(value) })}
        />
        <label className="row grow">
          <span className="nowrap">{shownSize.machines} machines</span>
          <input
            type="range"
            className="grow"
            aria-label="Machines"
            min={replicaCount}
            max={listMachineCounts(replicaCount).at(-1)}
            value={shownSize.machines}
            onChange={(event) => setShownSize({ ...shownSize, machines: Number(event.target.value) })}
          />
        </label>
      </div>
      <ScalingChart
        {...common}
        name="Writes per second, by number of machines"
        unit="per second"
        readValue={(capacity) => capacity.writesPerSecond}
      />
      <ScalingChart
        {...common}
        name="Search latency in ms, by number of machines"
        unit="ms"
        readValue={(capacity) => capacity.searchTime}
      />
      <Button
        className="push-right"
        aria-haspopup="dialog"
        onClick={() => openDialog({ kind: "cluster", size: shownSize })}
      >
        Start a cluster of this size…
      </Button>
      {progress < 1 ? <progress className="full-width" aria-label="Cluster sizes measured" value={progress} /> : null}
    </DialogFrame>
  );
}
