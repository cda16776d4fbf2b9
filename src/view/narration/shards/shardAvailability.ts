/** Determines which shards accept writes, both now and if certain machines were to fail. */

import { type ClientId, type ReplicaId, slotOf } from "../../../base/ids.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { clusterOfSize, minFollowersOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import type { MachineId } from "../../../model/protocol/shards/shards.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { filterVoters } from "../../store/membership/membershipView.ts";
import type { HypotheticalChange } from "../../store/selection/selectionState.ts";
import { supposeShardedController } from "../../store/shards/shardedController.ts";
import {
  findPartitionSides,
  getRunningMachinesInZone,
  getShardBlockedLinks,
  getShardReplicas,
  type MachineSummary,
  summarizeMachines,
} from "../../store/shards/shardedSelectors.ts";
import type { ViewState } from "../../store/viewStore.ts";
import {
  assessClusterHealth,
  type ClusterHealth,
  findReachableReplicas,
  findStoringReplicas,
  isReachableByClient,
  isResponsive,
} from "../clusterHealth.ts";
import { findCatchUpSources, findWritableReplicas, type TimeHorizon } from "../writes/writeAvailability.ts";

/** The view state that stories about a sharded cluster depend on. */
export type ShardedStoryState = Pick<
  ViewState,
  "sharded" | "config" | "clients" | "lanes" | "isPlaying" | "virtualNow"
> &
  Partial<Pick<ViewState, "previewedChange" | "playbackRate" | "randomFaults" | "modeResults" | "currentBranch">>;

export type ClientSummaries = ShardedStoryState["clients"];

export type ShardReplicaFrame = ShardedClusterFrame["shards"][number]["replicas"][number];

export interface ShardedStoryContext {
  readonly sharded: ShardedClusterFrame;
  readonly cluster: ClusterConfig;
  readonly state: ShardedStoryState;
  readonly machines: readonly MachineSummary[];
  readonly deadMachines: readonly MachineSummary[];
  readonly pausedMachines: readonly MachineSummary[];
  readonly isolatedMachines: readonly MachineId[];
  /** The shards that no client can currently write to. */
  readonly unwritableShards: readonly { readonly shard: number; readonly health: ClusterHealth }[];
}

/** Assesses one shard as if its replicas were a cluster of their own. */
export function assessShardHealth(
  sharded: ShardedClusterFrame,
  shard: number,
  cluster: ClusterConfig,
  clientSummaries: ClientSummaries,
): ClusterHealth {
  const replicas = getShardReplicas(sharded, shard);
  return assessClusterHealth(
    {
      replicas,
      clients: clientSummaries,
      disconnectedLinks: getShardBlockedLinks(sharded, shard),
      controller: sharded.shards[shard]?.controller,
      metadata: sharded.shards[shard]?.metadata,
    },
    clusterOfSize(cluster, filterVoters(replicas).length),
  );
}

/** True if some replica of the shard can complete a write now. */
export function isShardWritable(health: ClusterHealth): boolean {
  return findWritableReplicas(health, "now").length > 0;
}

export function canElectWritableLeader(health: ClusterHealth): boolean {
  return findWritableReplicas(health, "next").length > 0;
}

/** True if the appointed leader can complete writes once the in-sync set has adapted, so no failover is needed. */
export function keepsLeader(health: ClusterHealth): boolean {
  return findWritableReplicas(health, "next").some(
    ({ role, term }) => role === "leader" && term === health.inputs.controller?.assignment.term,
  );
}

/** True if some client can write to the shard, either now or after its next election. */
export function acceptsClientWrites(health: ClusterHealth, horizon: TimeHorizon): boolean {
  const { clients, disconnectedLinks, controller } = health.inputs;
  const isStuckToOtherReplica = (client: ClientId, replica: ReplicaId): boolean =>
    (controller?.heldClients ?? []).some(
      ({ clientId, replicaId, isReconnecting }) =>
        clientId === client && (isReconnecting ? horizon === "now" : replicaId !== replica),
    );
  return findWritableReplicas(health, horizon).some(({ replicaId }) =>
    clients.some(
      ({ clientId }) =>
        isConnected(disconnectedLinks, clientId, replicaId) && !isStuckToOtherReplica(clientId, replicaId),
    ),
  );
}

/** What keeps clients from writing to a shard that already has its new leader. */
export function findLeaderObstacle(
  health: ClusterHealth,
): "takeover" | "followers" | "reconnect" | "sticky" | undefined {
  const [leader] = health.leaders;
  const { controller } = health.inputs;
  if (leader === undefined || !isResponsive(leader) || leader.term < (controller?.assignment.term ?? 0))
    return undefined;
  if (leader.takeover !== undefined) return "takeover";
  if (leader.lacksFollowers) return "followers";
  const { heldClients = [] } = controller ?? {};
  if (heldClients.length === 0 || !isShardWritable(health)) return undefined;
  return heldClients.some(({ isReconnecting }) => isReconnecting) ? "reconnect" : "sticky";
}

/** True if a partition lets some of the clients write to the shard, but not all. */
export function isPartlyReachable(health: ClusterHealth): boolean {
  const { clients, disconnectedLinks } = health.inputs;
  const writable = findWritableReplicas(health, "now");
  const servedClients = clients.filter(({ clientId }) =>
    writable.some(({ replicaId }) => isConnected(disconnectedLinks, clientId, replicaId)),
  );
  return servedClients.length > 0 && servedClients.length < clients.length;
}

/**
 * True if the shard could complete writes, now or after an election, but no client can reach the replicas that would.
 */
export function isUnreachableByClients(health: ClusterHealth): boolean {
  const writableReplicas = [...findWritableReplicas(health, "now"), ...findWritableReplicas(health, "next")];
  return writableReplicas.length > 0 && !writableReplicas.some((replica) => isReachableByClient(health, replica));
}

/** True if a partition separates a replica on one of `machines` from a replica that it may need to catch up from. */
export function isCatchUpPartitioned(
  { sharded, cluster, state }: ShardedStoryContext,
  machines: readonly MachineId[],
): boolean {
  return sharded.shards.some(({ replicas }, shard) => {
    const health = assessShardHealth(sharded, shard, cluster, state.clients);
    const sources = findCatchUpSources(health);
    const hostedReplicas = health.liveReplicas.filter((replica) =>
      machines.some((id) => id === replicas[slotOf(replica.replicaId)]?.machine),
    );
    return sources.some((source) =>
      hostedReplicas.some((replica) => !findReachableReplicas(health, source).includes(replica)),
    );
  });
}

/** Derives the input to every sharded story: the unavailable machines and shards. */
export function createShardedStoryContext(
  state: ShardedStoryState,
  sharded: ShardedClusterFrame,
  cluster: ClusterConfig,
): ShardedStoryContext {
  const machines = summarizeMachines(sharded);
  return {
    sharded,
    cluster,
    state,
    machines,
    deadMachines: machines.filter(({ isUp }) => !isUp),
    pausedMachines: machines.filter(({ isUp, isPaused }) => isUp && isPaused),
    isolatedMachines: findPartitionSides(sharded).slice(1).flat(),
    unwritableShards: sharded.shards
      .map((_, shard) => ({ shard, health: assessShardHealth(sharded, shard, cluster, state.clients) }))
      .filter(({ health }) => !acceptsClientWrites(health, "now")),
  };
}

/**
 * The effect of a failure on a shard. "same": writes continue. "elects": they resume after an election. "stuck": they
 * stop. "silent": no replica is left. With a controller, they resume after it "appoints" a leader or "adapts" the
 * in-sync set. With metadata, a shard "pauses" until an election ends or its quorums shrink.
 */
export type ShardImpact = "same" | "elects" | "appoints" | "adapts" | "pauses" | "stuck" | "silent";

export function mapReplicasOnMachines(
  sharded: ShardedClusterFrame,
  ids: readonly MachineId[],
  change: (replica: ShardReplicaFrame) => ShardReplicaFrame,
): ShardedClusterFrame {
  const shards = sharded.shards.map((shard) => ({
    ...shard,
    replicas: shard.replicas.map((replica) => (ids.some((id) => id === replica.machine) ? change(replica) : replica)),
  }));
  return { ...sharded, shards };
}

/** False if every leader that takes writes now will lose its lease, or stop for lack of followers. */
function canSustainLeader(health: ClusterHealth): boolean {
  const { config, rules, inputs } = health;
  if (inputs.controller === undefined) return true;
  return findWritableReplicas(health, "now").some((leader) => {
    const storingIds = findStoringReplicas(health, leader);
    const keepsLease = config.controller?.lease === undefined || rules.canKeepLeading(storingIds, leader.replicaId);
    return keepsLease && storingIds.length > minFollowersOf(config);
  });
}

/** Predicts the effect on each shard if these machines fail, allowing for elections. */
function predictShardImpacts(
  sharded: ShardedClusterFrame,
  cluster: ClusterConfig,
  clientSummaries: ClientSummaries,
  failingMachines: readonly MachineId[],
  zone?: string,
): readonly ShardImpact[] {
  const frameAfter = mapReplicasOnMachines(
    supposeShardedController(sharded, { stopped: failingMachines, zone }),
    failingMachines,
    (replica) => ({
      ...replica,
      alive: false,
    }),
  );
  return frameAfter.shards.map((_, shard) => {
    const health = assessShardHealth(frameAfter, shard, cluster, clientSummaries);
    if (!health.liveReplicas.some(isResponsive)) return "silent";
    if (acceptsClientWrites(health, "now") && canSustainLeader(health)) return "same";
    if (!acceptsClientWrites(health, "next")) return "stuck";
    if (!hasController(cluster)) return health.inputs.metadata ? "pauses" : "elects";
    return keepsLeader(health) ? "adapts" : "appoints";
  });
}

/** The predicted effect of losing a zone, or of losing one machine and then a second. */
export interface OutageForecast {
  readonly machines: readonly MachineId[];
  /** The failing zone. Undefined for a single machine. */
  readonly zone: string | undefined;
  /** The effect on each shard, by the number of the shard. */
  readonly impacts: readonly ShardImpact[];
  /** Second failures: for each other running machine, the shards that would newly stop if it failed too. */
  readonly secondFailures: readonly { readonly machine: MachineId; readonly stoppedShards: readonly number[] }[];
  /** How many pairs of running machines there are, and how many would stop a shard by failing together. */
  readonly pairs: { readonly total: number; readonly fatal: number };
}

/** Returns the indexes of the shards that would no longer accept writes. */
export function listStoppedShards(impacts: readonly ShardImpact[]): readonly number[] {
  return impacts.flatMap((impact, shard) => (impact === "stuck" || impact === "silent" ? [shard] : []));
}

/**
 * Predicts the failure that the user is previewing. Undefined for a machine that is already down or hosts no replicas.
 */
export function predictOutage(
  sharded: ShardedClusterFrame,
  cluster: ClusterConfig,
  clientSummaries: ClientSummaries,
  previewedChange: HypotheticalChange | undefined,
): OutageForecast | undefined {
  if (previewedChange?.kind === "dark") {
    const { zone } = previewedChange;
    const machines = getRunningMachinesInZone(sharded, zone);
    const impacts = predictShardImpacts(sharded, cluster, clientSummaries, machines, zone);
    return machines.length === 0
      ? undefined
      : { machines, zone, impacts, secondFailures: [], pairs: { total: 0, fatal: 0 } };
  }
  const machine = previewedChange?.kind === "dies" ? previewedChange.machine : undefined;
  const runningIds = summarizeMachines(sharded)
    .filter(({ isUp, shards }) => isUp && shards.length > 0)
    .map(({ id }) => id);
  if (machine === undefined || !runningIds.includes(machine)) return undefined;
  const alreadyStopped = listStoppedShards(predictShardImpacts(sharded, cluster, clientSummaries, []));
  const shardsStoppedBy = (pair: readonly MachineId[]) =>
    listStoppedShards(predictShardImpacts(sharded, cluster, clientSummaries, pair)).filter(
      (shard) => !alreadyStopped.includes(shard),
    );
  const pairs = runningIds.flatMap((first, index) =>
    runningIds.slice(index + 1).map((second) => ({ pair: [first, second], stopped: shardsStoppedBy([first, second]) })),
  );
  return {
    machines: [machine],
    zone: undefined,
    impacts: predictShardImpacts(sharded, cluster, clientSummaries, [machine]),
    secondFailures: pairs.flatMap(({ pair, stopped }) => {
      const otherMachine = pair.find((id) => id !== machine);
      return pair.includes(machine) && otherMachine !== undefined
        ? [{ machine: otherMachine, stoppedShards: stopped }]
        : [];
    }),
    pairs: { total: pairs.length, fatal: pairs.filter(({ stopped }) => stopped.length > 0).length },
  };
}
