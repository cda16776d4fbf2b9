/** The dialog on the worth of sharding: the writes per second that a store can take, and the time of a search. */
import { useEffect, useState } from "react";
import { type StoreSize, type StoreWorth, WORK_COSTS } from "../../../model/protocol/worth.ts";
import { attempt } from "../../page/attempt.ts";
import { duration, plural } from "../../store/format.ts";
import { worthSentence } from "../../words/storeSearch.ts";
import { useServices, useView } from "../appContext.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { followPointer } from "../controls/followPointer.ts";
import { Segmented } from "../controls/Segmented.tsx";
import "./worth.css";

const SHARDS = [1, 3, 6, 12] as const;

/** Numbers of machines that are compared. The smallest is the number of copies of each shard. */
function machinesFor(copies: number): readonly number[] {
  const most = Math.max(9, copies + 3);
  return Array.from({ length: most - copies + 1 }, (_, more) => copies + more);
}

/** Size of a chart, and the room for its numbers at the left and names at the right, in its own units. */
const PICTURE = { width: 600, height: 170, left: 44, right: 84, top: 10, bottom: 24 } as const;

type Measured = Readonly<Record<string, StoreWorth>>;

/** A text that identifies a measured size. A single shard cannot use more machines than it has copies. */
function keyOf({ shards, machines }: StoreSize, copies: number): string {
  return `${shards} ${shards === 1 ? copies : machines}`;
}

/** The sizes in the order of measurement: the one that is shown, every second number of machines, the others. */
function sizesOf(copies: number, first: StoreSize): readonly StoreSize[] {
  const machines = machinesFor(copies);
  const byHalves = [...machines.filter((_, at) => at % 2 === 0), ...machines.filter((_, at) => at % 2 === 1)];
  const all = byHalves.flatMap((count) => SHARDS.map((shards) => ({ shards, machines: count })));
  const isFirst = ({ shards, machines: count }: StoreSize) => shards === first.shards && count === first.machines;
  const others = all.filter((size) => !isFirst(size) && (size.shards > 1 || size.machines === copies));
  return [first, ...others];
}

function useWorth(copies: number, first: StoreSize): { readonly measured: Measured; readonly share: number } {
  const services = useServices();
  const [measured, setMeasured] = useState<Measured>({});
  useEffect(() => {
    const { config } = services.store.getState();
    if (config === undefined) return;
    const stop = new AbortController();
    const sizes = sizesOf(copies, first);
    const tell = (worth: StoreWorth) => setMeasured((known) => ({ ...known, [keyOf(worth, copies)]: worth }));
    void attempt(services, async () => {
      try {
        await services.measureStores(config, sizes, tell, stop.signal);
      } catch (error) {
        if (!stop.signal.aborted) throw error;
      }
    });
    return () => stop.abort();
  }, [services, copies, first]);
  return { measured, share: Object.keys(measured).length / sizesOf(copies, first).length };
}

const NAME = 15;

/** Moves the vertical positions of names apart, so that no names overlap. */
function apart(places: readonly number[]): readonly number[] {
  const moved = [...places];
  let free = Number.NEGATIVE_INFINITY;
  for (const [at, place] of [...places.entries()].sort((a, b) => a[1] - b[1])) {
    moved[at] = Math.max(place, free);
    free = (moved[at] ?? 0) + NAME;
  }
  return moved;
}

interface PictureProps {
  readonly name: string;
  readonly unit: string;
  readonly read: (worth: StoreWorth) => number;
  readonly copies: number;
  readonly measured: Measured;
  readonly shown: StoreSize;
  readonly onShow: (size: StoreSize) => void;
}

/** A chart with a line for each number of shards, over the number of machines. A press selects the nearest point. */
function Picture({ name, unit, read, copies, measured, shown, onShow }: PictureProps) {
  const { width, height, left, right, top, bottom } = PICTURE;
  const highest = Math.max(1, ...Object.values(measured).map(read)) * 1.1;
  const counts = machinesFor(copies);
  const across = (machines: number) => left + ((machines - copies) / (counts.length - 1)) * (width - left - right);
  const down = (value: number) => top + (1 - value / highest) * (height - top - bottom);
  const lines = SHARDS.map((shards) => ({
    shards,
    points: counts.flatMap((machines) => {
      const worth = measured[keyOf({ shards, machines }, copies)];
      return worth === undefined ? [] : [{ machines, x: across(machines), y: down(read(worth)) }];
    }),
  }));
  const namesAt = apart(lines.map(({ points }) => (points.at(-1)?.y ?? height) + 4));
  const following = followPointer(PICTURE, ({ x, y }) => {
    const near = lines
      .flatMap(({ shards, points }) => points.map((point) => ({ shards, ...point })))
      .sort((a, b) => Math.hypot(a.x - x, a.y - y) - Math.hypot(b.x - x, b.y - y))[0];
    if (near !== undefined) onShow({ shards: near.shards, machines: near.machines });
  });
  const present = measured[keyOf(shown, copies)];
  return (
    <figure>
      <figcaption className="small quiet">{name}</figcaption>
      <svg className="plot" viewBox={`0 0 ${width} ${height}`} aria-hidden="true" {...following}>
        {[0, 0.5, 1].map((share) => {
          const value = (highest / 1.1) * share;
          return (
            <g key={share}>
              <line x1={left} x2={width - right} y1={down(value)} y2={down(value)} />
              <text x={left - 6} y={down(value) + 4} textAnchor="end">
                {Math.round(value)}
              </text>
            </g>
          );
        })}
        {counts.map((machines) => (
          <text key={machines} x={across(machines)} y={height - 6} textAnchor="middle">
            {machines}
          </text>
        ))}
        {lines.map(({ shards, points }, line) => {
          const last = points.at(-1);
          return (
            <g key={shards} className="worth-line" data-shown={shards === shown.shards ? "" : undefined}>
              <polyline points={points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" ")} />
              {last === undefined ? null : (
                <text x={last.x + 8} y={namesAt[line]}>
                  {plural(shards, "shard")}
                </text>
              )}
            </g>
          );
        })}
        {present === undefined ? null : (
          <g className="worth-shown" transform={`translate(${across(shown.machines)} ${down(read(present))})`}>
            <circle r="6" />
            <text y="-12" textAnchor="middle">
              {Math.round(read(present))} {unit}
            </text>
          </g>
        )}
      </svg>
    </figure>
  );
}

export default function WorthDialog() {
  const copies = useView((state) => state.config?.cluster.replicaCount ?? 3);
  const message = useView(({ config }) => config?.cluster.processingCost) || WORK_COSTS.message;
  const scan = useView(({ config }) => config?.cluster.scanTime) || WORK_COSTS.scan;
  const [first] = useState<StoreSize>({ shards: 6, machines: Math.max(copies, 6) });
  const { measured, share } = useWorth(copies, first);
  const [shown, setShown] = useState(first);
  const common = { copies, measured, shown, onShow: setShown };
  const costs = `Each message costs a machine ${duration(message)} here, and a search of everything ${duration(scan)}.`;
  return (
    <DialogFrame
      title="What is sharding worth?"
      description={`The open cluster, cut into shards on several machines. ${costs}`}
      wide
    >
      <p className="worth-said large strong" role="status">
        {worthSentence(shown, measured[keyOf(shown, copies)])}
      </p>
      <div className="row wrap gap-4">
        <Segmented
          label="Shards"
          value={String(shown.shards)}
          choices={SHARDS.map((count) => ({ value: String(count), label: plural(count, "shard") }))}
          onChoose={(value) => setShown({ ...shown, shards: Number(value) })}
        />
        <label className="row grow">
          <span className="unbroken">{shown.machines} machines</span>
          <input
            type="range"
            className="grow"
            aria-label="Machines"
            min={copies}
            max={machinesFor(copies).at(-1)}
            value={shown.machines}
            onChange={(event) => setShown({ ...shown, machines: Number(event.target.value) })}
          />
        </label>
      </div>
      <Picture {...common} name="Saves a second, by machines" unit="a second" read={(worth) => worth.savesPerSecond} />
      <Picture {...common} name="Time of a search in ms, by machines" unit="ms" read={(worth) => worth.searchTime} />
      {share < 1 ? <progress className="wide" aria-label="Sizes measured" value={share} /> : null}
    </DialogFrame>
  );
}
