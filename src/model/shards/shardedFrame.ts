/**
 * The parts of a frame that are about the whole sharded cluster. The rest of the frame is about the one shard that is
 * shown.
 */

import { assertDefined } from "../../base/assert.ts";
import { type Address, CONTROLLER, isReplica, type ReplicaId, replicaId } from "../../base/ids.ts";
import { type Micros, maxTime, NEVER, seconds, timeBetween } from "../../base/units.ts";
import { listExitedServers } from "../cluster/emptiedServers.ts";
import { membershipOf } from "../cluster/membership.ts";
import { measureQuorumHealth } from "../cluster/quorumHealth.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader } from "../cluster/world.ts";
import { isDisconnected } from "../network/network.ts";
import { buildCounts, listVisibleMessages, randomFaultsFrame } from "../observers/buildFrame.ts";
import { buildControllerPart } from "../observers/controller/controllerFrame.ts";
import { measureDivergence } from "../observers/leaderless/leaderlessDivergence.ts";
import { monitorOf } from "../observers/monitor.ts";
import { buildRequestsFrame } from "../observers/requests/requestFigures.ts";
import { computeLosses } from "../observers/writes/lostWrites.ts";
import type { TimedCommand } from "../protocol/commands.ts";
import { hasController } from "../protocol/config/clusterTraits.ts";
import type { DisconnectedLink, Frame, MessageFrame, ShardedClusterFrame, ShardFrame } from "../protocol/frame.ts";
import type { Verdict } from "../protocol/guarantees/verdict.ts";
import { HINT_AFTER } from "../protocol/leaderless/leaderless.ts";
import type { MissingReplica } from "../protocol/shards/healing.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import { machineName, nameReplicaAt, renameReplicas, withoutAddedMachines } from "../protocol/shards/shards.ts";
import { worstVerdict } from "./combinedVerdicts.ts";
import { listMachineGroups, withControllerLinks } from "./controllerMachines.ts";
import { findMissingReplicas } from "./failureDetection.ts";
import { getRecentUtilization, loadTotalsAt, queueLengthAt } from "./machineLoad.ts";
import { isPaused } from "./machines.ts";
import { listOmittingClients } from "./omittedShards.ts";
import { listPendingMoves } from "./rebalancing.ts";
import { summarizeLastRestart } from "./restartOutcome.ts";
import type { ShardedCluster } from "./shardedCluster.ts";
import { collectRequestStreams } from "./shardedRequests.ts";

/** Number of answers to searches in a frame: the newest ones. */
const MAX_ANSWERS_PER_FRAME = 8;

/** Commands for a single write, read, search or message. They get no mark on the timeline. */
const COMMANDS_WITHOUT_MARKER: ReadonlySet<TimedCommand["command"]["kind"]> = new Set([
  "write",
  "read",
  "search",
  "retry",
  "message",
  "nextMessage",
]);

/** Only the `inputs` of the run say which commands are the script's. */
function listMarkedCommands(
  { state }: ShardedCluster,
  inputs: readonly TimedCommand[],
): ShardedClusterFrame["commands"] {
  const markedCommands = state.commands.flatMap((timedCommand, index) =>
    COMMANDS_WITHOUT_MARKER.has(timedCommand.command.kind) || state.skippedCommands.has(index)
      ? []
      : [inputs[index] ?? timedCommand],
  );
  const { recent } = state.randomFaults;
  return recent.length === 0 ? markedCommands : [...markedCommands, ...recent].sort((a, b) => a.at - b.at);
}

/** A machine can get a new replica of a shard after it has lost one. The lost replica is then called "old m2". */
export function listReplicaNames({ table, repair }: ShardedCluster["state"], shard: number): readonly string[] {
  const lastHosts = machinesOfShard(table, shard).map((machine, slot) => {
    const id = replicaId(slot + 1);
    const last = repair.rebuilt.findLast(
      (event) => event.shard === shard && (event.lostReplica === id || event.replica === id),
    );
    return machine ?? (last?.lostReplica === id ? last.from : last?.to);
  });
  return lastHosts.map((host, slot) => {
    if (host === undefined) return "a former replica";
    const isReplaced =
      machinesOfShard(table, shard)[slot] === undefined && machinesOfShard(table, shard).includes(host);
    return isReplaced ? `old ${machineName(host)}` : machineName(host);
  });
}

function findUnrepaired(cluster: ClusterState): Pick<ShardFrame, "unrepaired"> {
  const { divergence } = monitorOf(cluster);
  const { antiEntropy, repairDelay, hintInterval } = cluster.config.cluster.leaderless ?? {};
  const delaysRepair = antiEntropy && repairDelay;
  if (divergence === undefined || !(delaysRepair || hintInterval)) return {};
  const running = cluster.replicas.filter(({ alive }) => alive);
  const laggingIds = running
    .filter((replica) => measureDivergence(divergence, replica, cluster.now).lag >= HINT_AFTER)
    .map(({ id }) => id);
  const hasHints = (id: ReplicaId): boolean =>
    running.some(({ disk }) => disk.leaderlessDisk?.hints.some(({ to }) => to === id));
  return { unrepaired: delaysRepair ? laggingIds : laggingIds.filter(hasHints) };
}

/** The frame's part about one shard, and all verdicts on it. */
function shardFrame(
  { clusters, state }: ShardedCluster,
  shard: number,
): { readonly frame: ShardFrame; readonly verdicts: readonly Verdict[] } {
  const cluster = assertDefined(clusters[shard], "a shard");
  const machines = machinesOfShard(state.table, shard);
  const monitor = monitorOf(cluster);
  const losses = computeLosses(cluster, monitor);
  const names = listReplicaNames(state, shard);
  const moves = state.completedMoves.filter((move) => move.shard === shard);
  const rename = (text: string, at: Micros = NEVER): string =>
    text && renameReplicas(text, (id) => nameReplicaAt({ names, moves }, id, at));
  const verdicts = monitor.listVerdicts(cluster, losses).map((verdict) => ({
    ...verdict,
    shard,
    message: rename(verdict.message, verdict.at),
    withdrawnBy: rename(verdict.withdrawnBy),
  }));
  const frame = {
    replicas: cluster.replicas.map(({ id, alive, status, conditions }, slot) => ({
      machine: machines[slot],
      membership: membershipOf(cluster, id),
      alive,
      status: { ...status, conditions },
    })),
    names,
    ...buildControllerPart(cluster),
    ...(cluster.metadata && { metadata: cluster.metadata }),
    ...(cluster.controller && {
      reassignedAt: cluster.controller.reassignedAt,
      wasSuccessorInSync: cluster.controller.wasSuccessorInSync,
    }),
    ...findUnrepaired(cluster),
    quorumHealth: measureQuorumHealth(cluster),
    leader: liveLeader(cluster)?.id,
    leaderships: monitor.leaderships.slice(),
    ...buildCounts(cluster, losses),
    recentWriteCount: assertDefined(state.savedAt[shard], "the saves of a shard").filter(
      (at) => timeBetween(at, state.now) <= seconds(1),
    ).length,
    doomedWrites: losses.doomed.size,
    pendingLosses: losses.pending.length,
    violatedVerdicts: verdicts.filter(({ count }) => count > 0),
  };
  return { frame, verdicts };
}

/** A rebuild needs a leader, so it cannot start while the controller is still waiting for the old one. */
function postponeUntilFailover(
  missing: MissingReplica,
  { controller }: Pick<ShardFrame, "controller"> = {},
): MissingReplica {
  const failover = controller?.countdowns.find(
    ({ kind, replicaId }) => kind === "silence" && replicaId === controller.assignment.leader,
  );
  return failover === undefined ? missing : { ...missing, givenUpAt: maxTime(missing.givenUpAt, failover.endsAt) };
}

function verdictsOfAll(ofShards: readonly (readonly Verdict[])[]): readonly Verdict[] {
  const names = (ofShards[0] ?? []).map(({ name }) => name);
  return names.flatMap((name) => worstVerdict(ofShards.flat().filter((verdict) => verdict.name === name)) ?? []);
}

/** The disconnected links of all machines, whether or not a shard uses them. */
function listDisconnectedLinks({ clusters, state }: ShardedCluster): readonly DisconnectedLink[] {
  const { network, machines, config, controllerView } = state;
  const effectiveNetwork = withControllerLinks(state);
  if (network.groups.length === 0 && network.linkFaults.length === 0) return [];
  const clients = (clusters[0]?.clients ?? []).map(({ id }) => id);
  const addresses: readonly Address[] = [
    ...machines.map(({ id }) => id),
    ...clients,
    // While no member runs the controller, its links carry nothing, but no fault has cut them.
    ...(hasController(config.cluster) && (!controllerView || controllerView.leader) ? [CONTROLLER] : []),
  ];
  return addresses.flatMap((from) =>
    addresses
      .filter((to) => from !== to && (isReplica(from) || isReplica(to)) && isDisconnected(effectiveNetwork, from, to))
      .map((to) => ({ from, to })),
  );
}

/**
 * The messages in flight between one shard's replicas. Client messages and pings are not drawn in a shard's row, and
 * queued messages are drawn at their machine.
 */
function listShardMessages(cluster: ClusterState, playbackRate: number): readonly MessageFrame[] {
  const waitingIds = new Set(
    cluster.queue
      .unordered()
      .flatMap((input) => (input.kind === "message" && (input.arrivedAt ?? NEVER) < cluster.now ? [input.id] : [])),
  );
  return listVisibleMessages(cluster, monitorOf(cluster), playbackRate).filter(
    ({ id, from, to }) => isReplica(from) && isReplica(to) && !waitingIds.has(id),
  );
}

/**
 * The parts of a frame about the whole sharded cluster. `selectedShard` is the number of the shard that the rest of it
 * is about.
 */
export function buildShardedFrame(
  sharded: ShardedCluster,
  selectedShard: number,
  playbackRate: number,
  inputs: readonly TimedCommand[] = [],
): Pick<Frame, "virtualNow" | "runHash" | "config" | "verdicts" | "randomFaults" | "shardFlights" | "sharded"> {
  const { config, now, machines, lastMachine, completedMoves, answers, searchCounts, table, restarts } = sharded.state;
  const shards = table.map((_, shard) => shardFrame(sharded, shard));
  return {
    virtualNow: now,
    runHash: sharded.hash(),
    // The frame shows the seed and the cluster of the run; each shard has its own, derived from them.
    config: {
      ...assertDefined(sharded.clusters[selectedShard], "the shard that is shown").config,
      seed: config.seed,
      cluster: config.cluster,
    },
    verdicts: assertDefined(shards[selectedShard], "the shard that is shown").verdicts,
    randomFaults: randomFaultsFrame(sharded.state.randomFaults),
    shardFlights: sharded.clusters.map((cluster) => listShardMessages(cluster, playbackRate)),
    sharded: {
      config: config.shards,
      runConfig: { ...config, shards: withoutAddedMachines(config.shards) },
      selectedShard,
      machines: machines.map((machine) => {
        const { id, processor, isUp, isLeaving, conditions } = machine;
        const utilization = getRecentUtilization(loadTotalsAt(processor, now, isUp));
        const { slowFactor } = conditions;
        const queueLength = queueLengthAt(processor, now);
        return {
          id,
          utilization,
          queueLength,
          isUp,
          isLeaving,
          isPaused: isPaused(machine, now),
          slowFactor,
        };
      }),
      lastMachine,
      moves: listPendingMoves(sharded.state),
      completedMoves: completedMoves.slice(),
      missing: findMissingReplicas(sharded).map((replica) =>
        postponeUntilFailover(replica, assertDefined(shards[replica.shard], "a shard").frame),
      ),
      rebuilds: sharded.state.repair.rebuilds,
      rebuilt: sharded.state.repair.rebuilt.slice(),
      ...(restarts && {
        restarts: { pendingMachines: restarts.pendingMachines, batch: restarts.batch, phase: restarts.phase },
      }),
      ...summarizeLastRestart(sharded),
      shards: shards.map(({ frame }) => frame),
      verdicts: verdictsOfAll(shards.map(({ verdicts }) => verdicts)),
      disconnectedLinks: listDisconnectedLinks(sharded),
      groups: listMachineGroups(sharded.state),
      commands: listMarkedCommands(sharded, inputs),
      answers: answers.slice(-MAX_ANSWERS_PER_FRAME),
      ...(sharded.state.absences && { omittedFor: listOmittingClients(sharded.state) }),
      ...(sharded.state.emptied && { exitedMachines: listExitedServers(sharded.state) }),
      lastIncompleteSearch: sharded.state.lastIncompleteSearch,
      lastUserSearch: sharded.state.lastUserSearch,
      searchCounts,
      requests: buildRequestsFrame(
        collectRequestStreams(sharded),
        sharded.clusters.map((cluster) => monitorOf(cluster).requests),
        now,
        shards.reduce((sum, { frame }) => sum + frame.requests.lostAfterTimeout, 0),
      ),
    },
  };
}
