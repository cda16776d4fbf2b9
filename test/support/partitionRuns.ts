/** Lists replication settings and partitions, and finds out by a real run what each side of a partition can do. */
import { clientId, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { millis } from "../../src/base/units.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { ClusterConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_RULES, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { ClientEvent } from "../../src/model/protocol/events/events.ts";
import { DEFAULT_LEADERLESS } from "../../src/model/protocol/leaderless/leaderless.ts";
import { tinyDataset } from "./tinyDataset.ts";
import { withMonitor } from "./withMonitor.ts";

type Side = readonly ReplicaId[];
type Partition = readonly Side[];
export type Settings = Partial<ClusterConfig>;

export function buildCluster(replicaCount: number, settings: Settings): ClusterConfig {
  const majority = Math.floor(replicaCount / 2) + 1;
  const initialLeader = settings.mode === "leaderless" ? undefined : replicaId(1);
  return {
    ...defaultRun(1).cluster,
    replicaCount,
    writeQuorum: majority,
    readQuorum: majority,
    initialLeader,
    ...settings,
  };
}

/** Every setting that the quorum rules depend on, in named families. */
export function listSettings(replicaCount: number): Readonly<Record<string, readonly Settings[]>> {
  const ids = replicaIds(replicaCount);
  const modes: readonly Settings[] = [
    { mode: "asynchronous" },
    { mode: "synchronous" },
    { mode: "synchronous", synchronousDegrades: true },
    ...ids.map((writeQuorum): Settings => ({ mode: "quorum", writeQuorum })),
  ];
  const sizesUpTo = (max: number) =>
    replicaIds(max).flatMap((writeQuorum) => replicaIds(max).map((readQuorum) => ({ writeQuorum, readQuorum })));
  const variants = [
    { conflictRule: "lastWrite" },
    { conflictRule: "lastWrite", askBeforeWriting: true },
    { conflictRule: "siblings" },
    { conflictRule: "newestModel" },
    { conflictRule: "mean" },
  ] as const;
  const leaderless = (max: number, quorumOf: "all" | "region"): readonly Settings[] =>
    variants.flatMap((variant) =>
      sizesUpTo(max).map(
        (sizes): Settings => ({
          mode: "leaderless",
          ...sizes,
          leaderless: { ...DEFAULT_LEADERLESS, ...variant, quorumOf },
        }),
      ),
    );
  // With three replicas, r3 is in no region.
  const regions = [
    { name: "East", replicas: ids.slice(0, 2) },
    { name: "West", replicas: ids.slice(2) },
  ].filter(({ replicas }) => replicas.length > 1);
  return {
    "leader-based modes": modes,
    "check quorum": modes.map((mode) => ({ ...mode, rules: { ...DEFAULT_RULES, preVote: true, checkQuorum: true } })),
    "read policies": [
      ...(["session", "monotonic", "bounded", "leader", "linearizable"] as const).map((readPolicy) => ({ readPolicy })),
      { readPolicy: "linearizable", rules: { ...DEFAULT_RULES, readConfirmation: false } },
      ...ids.map((readQuorum): Settings => ({ readPolicy: "quorum", readQuorum })),
    ],
    leaderless: leaderless(replicaCount, "all"),
    "regional quorums": leaderless(2, "region").map((settings) => ({ ...settings, regions })),
  };
}

export function listPartitions([first, ...rest]: Side): readonly Partition[] {
  if (first === undefined) return [[]];
  return listPartitions(rest).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((side, at) => sides.with(at, [first, ...side])),
  ]);
}

/** One partition of each shape. Replicas are interchangeable unless one leads or they are in different regions. */
export function listDistinctPartitions({ replicaCount, initialLeader, regions }: ClusterConfig): readonly Partition[] {
  const label = (id: ReplicaId) =>
    id === initialLeader ? "leader" : regions.findIndex(({ replicas }) => replicas.includes(id));
  const shapeOf = (sides: Partition) =>
    sides
      .map((side) => side.map(label).sort().join())
      .sort()
      .join("|");
  return [...new Map(listPartitions(replicaIds(replicaCount)).map((sides) => [shapeOf(sides), sides])).values()];
}

/** The replicas that lead after a partition has settled, and those whose clients are then served. */
export interface PartitionOutcome {
  readonly leaders: Side;
  readonly reading: Side;
  readonly searching: Side;
  readonly writing: Side;
}

/** Each replica has one client on its side. The `refusing` replicas run, but their disks accept no writes. */
export function runPartition(cluster: ClusterConfig, sides: Partition, refusing: Side = []): PartitionOutcome {
  const ids = replicaIds(cluster.replicaCount);
  const defaults = defaultRun(1);
  const workload = {
    ...defaults.workload,
    clients: ids.length,
    writesPerSecond: 0,
    readsPerSecond: 0,
    searchesPerSecond: 0,
  };
  const run = withMonitor(new InlineRun({ ...defaults, cluster, workload }, tinyDataset));
  const listServed = (kind: ClientEvent["kind"], request: (to: ReplicaId) => void): Side => {
    monitorOf(run.state).outbox.events.length = 0;
    ids.forEach(request);
    // A leader degrades only after a refusing follower has ignored the write for an election timeout.
    run.runFor(millis(refusing.length === 0 ? 200 : 900));
    const { events } = monitorOf(run.state).outbox;
    return ids.filter((id) =>
      events.some((event) => event.source === "client" && event.clientId === clientId(id) && event.fact.kind === kind),
    );
  };
  run.runFor(millis(200));
  if (sides.length > 1)
    run.command({ kind: "partition", groups: sides.map((side) => [...side, ...side.map(clientId)]) });
  if (cluster.mode !== "leaderless") run.runFor(millis(2_000));
  const leaders = ids.filter((id) => run.replicas.get(id)?.role === "leader");
  for (const id of refusing) run.command({ kind: "refuseWrites", replicaId: id });
  const values = Float32Array.of(1, 0);
  const payload = { kind: "colour", name: "grey", hex: "#808080" } as const;
  return {
    leaders,
    reading: listServed("answered", (to) => run.command({ kind: "read", client: clientId(to), id: "grey", to })),
    searching: listServed("answered", (to) => run.command({ kind: "search", client: clientId(to), values, k: 1 })),
    writing: listServed("writeAcknowledged", (to) =>
      run.command({
        kind: "write",
        client: clientId(to),
        draft: { kind: "put", id: `grey-${to}`, values, payload },
        to,
      }),
    ),
  };
}
