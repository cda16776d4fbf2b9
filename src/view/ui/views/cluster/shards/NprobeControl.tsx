/** Lets the user choose how many shards a search queries (nprobe), and plots the trade-off with recall. */

import { useMemo } from "react";
import { probeResults } from "../../../../../model/protocol/shards/shards.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { toggleShardingStrategy } from "../../../../controllers/shards/shardSettings.ts";
import { describeProbeTradeoff } from "../../../../narration/shards/shardedSearchText.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { SegmentedControl } from "../../../shared/controls/SegmentedControl.tsx";
import { trackPointer } from "../../../shared/controls/trackPointer.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../../shared/hooks/useLatestChoice.ts";

const CURVE = { width: 280, height: 130, left: 34, right: 10, top: 10, bottom: 22 } as const;

interface CurveProps {
  readonly probes: ReturnType<typeof probeResults>;
  readonly nprobe: number;
  readonly onAsk: (count: number) => void;
}

/** Plots recall (y) against the fraction of the data scanned (x). */
function RecallCurve({ probes, nprobe, onAsk }: CurveProps) {
  const { width, height, left, right, top, bottom } = CURVE;
  const points = probes.map(({ fractionRead, recall }, index) => ({
    count: index + 1,
    x: left + fractionRead * (width - left - right),
    y: top + (1 - recall) * (height - top - bottom),
  }));
  const handlers = trackPointer(CURVE, ({ x }) => {
    const [nearest] = points.toSorted((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x));
    if (nearest !== undefined && nearest.count !== nprobe) onAsk(nearest.count);
  });
  return (
    <svg className="plot" style={{ fontSize: 11 }} viewBox={`0 0 ${width} ${height}`} aria-hidden="true" {...handlers}>
      {[0, 0.5, 1].map((fraction) => {
        const y = top + (1 - fraction) * (height - top - bottom);
        return (
          <g key={fraction}>
            <line x1={left} x2={width - right} y1={y} y2={y} />
            <text x={left - 4} y={y + 4} textAnchor="end">
              {fraction * 100}
            </text>
          </g>
        );
      })}
      <text x={left} y={height - 4}>
        % found vs. % scanned
      </text>
      <polyline points={points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" ")} />
      {points.map(({ count, x, y }) => (
        <circle key={count} cx={x} cy={y} r={count === nprobe ? 7 : 4} data-other={count === nprobe ? undefined : ""} />
      ))}
    </svg>
  );
}

const chooseNprobe = intention(async (turn, count: number) => {
  const shards = turn.store.getState().sharded?.config;
  if (count === (shards?.nprobe ?? shards?.count)) return;
  await dispatchCommand(turn, { kind: "setNprobe", nprobe: count === shards?.count ? undefined : count });
});

/** nprobe applies only when items are sharded by similarity. Otherwise this offers to switch to that scheme. */
export function NprobeControl() {
  const services = useServices();
  const shards = useViewState(({ sharded }) => sharded?.config);
  const answers = useViewState(({ sharded }) => sharded?.answers);
  const isOnMap = useViewState(({ view }) => view === "map");
  const probes = useMemo(() => probeResults(answers ?? []), [answers]);
  const [nprobe, setNprobe] = useLatestChoice(shards?.nprobe ?? shards?.count ?? 1, (count) =>
    chooseNprobe(services, count),
  );
  if (shards === undefined || shards.count === 1) return null;
  const isBySimilarity = shards.by === "nearness";
  const choices = [1, 2, 3, Math.ceil(shards.count / 2), shards.count].filter((count) => count <= shards.count);
  const counts = new Set(choices.sort((a, b) => a - b).map(String));
  const probe = probes[nprobe - 1];
  return (
    <div className="stack justify-start pad-y-3">
      {isBySimilarity ? (
        <>
          <div className="row gap-3">
            <span aria-hidden="true">Shards queried</span>
            <SegmentedControl
              label="Shards queried"
              value={String(nprobe)}
              choices={[...counts].map((value) => ({ value, label: value }))}
              onChoose={(value) => setNprobe(Number(value))}
            />
          </div>
          {probe === undefined ? null : (
            <>
              <RecallCurve probes={probes} nprobe={nprobe} onAsk={setNprobe} />
              <p className="note">{describeProbeTradeoff(nprobe, probe)}</p>
            </>
          )}
        </>
      ) : null}
      {isOnMap ? null : (
        <LinkButton onPress={() => services.store.getState().openView("map")}>Show all items on a map</LinkButton>
      )}
      <LinkButton onPress={() => toggleShardingStrategy(services)}>
        {isBySimilarity ? "Shard by hash again" : "Shard by similarity"}
      </LinkButton>
    </div>
  );
}
