/** Chooses which replica of each shard receives a client's reads and searches. */

import { assertDefined } from "../../base/assert.ts";
import { type ClientId, clientSlotOf, type ReplicaId, replicaIds, slotOf } from "../../base/ids.ts";
import { type RngState, randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import { addTime, type Micros, timeBetween } from "../../base/units.ts";
import { type ClientState, READS_PER_HEDGE } from "../client/state.ts";
import { isKnownDead } from "../cluster/gossip.ts";
import type { ClusterState } from "../cluster/state.ts";
import { linkKey } from "../network/network.ts";
import type { WorkloadConfig } from "../protocol/config/config.ts";
import { machinesOfShard, type PlacementTable } from "../protocol/shards/placementTable.ts";
import type { MachineId } from "../protocol/shards/shards.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import type { ReportedLoad, RouterState } from "./scatterGather.ts";

interface LoadReport extends ReportedLoad {
  /** When the client received this report, and from which shard. */
  readonly at: Micros;
  readonly shard: number;
}

export interface RoutingState {
  readonly rng: RngState;
  /** The latest load report from each machine to each client, by link key. */
  readonly loadReports: Map<number, LoadReport>;
}

interface RoutingContext {
  readonly state: {
    readonly config: ShardedConfig;
    readonly now: Micros;
    readonly table: PlacementTable;
    readonly router: RouterState;
    readonly routing: RoutingState;
  };
  readonly clusters: readonly Pick<ClusterState, "clients" | "replicas">[];
}

export function createRouting(seed: number): RoutingState {
  return { rng: rngStream(seed, StreamKind.routing), loadReports: new Map() };
}

/** Records what an answer told `client` about `machine`. Answers of several shards may be recorded in any order. */
export function recordWork(
  { loadReports }: RoutingState,
  client: ClientId,
  machine: MachineId,
  report: LoadReport,
): void {
  const key = linkKey(client, machine);
  const last = loadReports.get(key);
  if (last === undefined || report.at > last.at || (report.at === last.at && report.shard >= last.shard))
    loadReports.set(key, report);
}

/**
 * The replicas that are not declared down, in backoff or overdue with a reply. A replica that has timed out gets one
 * read at a time until it replies, and only if the client can afford to hedge that read.
 */
function responsiveReplicas(
  { backoffs, openOperations, hedgeBudget }: ClientState,
  now: Micros,
  { askAgainAfter }: WorkloadConfig,
): readonly ReplicaId[] {
  return replicaIds(backoffs.length).filter((replica) => {
    const { until, silenceCount, isVoter, isDown } = assertDefined(
      backoffs[slotOf(replica)],
      "a copy that the client knows",
    );
    if (until > now || !isVoter || isDown) return false;
    const hasBeenSilent = silenceCount > 0;
    if (hasBeenSilent && askAgainAfter > 0 && hedgeBudget.credit < READS_PER_HEDGE) return false;
    return !openOperations.some(({ request, isAwaitingReply, target, sentAt }) => {
      if (request.kind === "write" || !isAwaitingReply || target !== replica) return false;
      return hasBeenSilent || (askAgainAfter > 0 && addTime(sentAt, askAgainAfter) <= now);
    });
  });
}

function countOpenByMachine({ state: { router, table } }: RoutingContext, client: ClientId): Map<MachineId, number> {
  const openByMachine = new Map<MachineId, number>();
  for (const question of router.openRequests) {
    if (question.client !== client) continue;
    for (const { shard, outcome, queriedReplicas } of question.parts) {
      const last = outcome === "open" ? queriedReplicas.at(-1) : undefined;
      const machine = last && machinesOfShard(table, shard)[slotOf(last.replica)];
      if (machine !== undefined) openByMachine.set(machine, (openByMachine.get(machine) ?? 0) + 1);
    }
  }
  return openByMachine;
}

/** Estimates a machine's queueing delay from the rest of its last reported delay and the client's open requests. */
function expectedWait(last: LoadReport | undefined, openCount: number, now: Micros): number {
  return last === undefined
    ? 0
    : Math.max(0, last.queueTime - timeBetween(last.at, now)) + openCount * last.serviceTime;
}

/** Chooses a replica in each of `shards` for the client's next read or search. */
export function chooseReplicas(sharded: RoutingContext, id: ClientId, shards: readonly number[]): void {
  const {
    config,
    now,
    table,
    routing: { rng, loadReports },
  } = sharded.state;
  const { routing } = config.shards;
  const openByMachine = routing === "leastBusy" ? countOpenByMachine(sharded, id) : new Map<MachineId, number>();
  for (const shard of shards) {
    const cluster = assertDefined(sharded.clusters[shard], "a shard");
    const client = cluster.clients[clientSlotOf(id)];
    // A command may name a client that does not exist. The shards refuse it, and say why.
    if (client === undefined) return;
    const { homeReplica, readReplica = homeReplica } = client;
    const prompt = routing === "next" ? [] : responsiveReplicas(client, now, config.workload);
    const replicas = prompt.filter(
      (replica) =>
        machinesOfShard(table, shard)[slotOf(replica)] !== undefined && !isKnownDead(cluster.replicas, replica, now),
    );
    if (routing === "nearest" && !replicas.includes(homeReplica)) {
      client.readReplica = replicas.find((replica) => replica > readReplica) ?? replicas[0];
    } else if (routing === "random") {
      client.readReplica = replicas[randomIntBelow(rng, replicas.length)];
    } else if (routing === "leastBusy") {
      const waits = replicas.map((replica) => {
        const machine = assertDefined(machinesOfShard(table, shard)[slotOf(replica)], "a copy's machine");
        const wait = expectedWait(loadReports.get(linkKey(id, machine)), openByMachine.get(machine) ?? 0, now);
        return { replica, machine, wait };
      });
      // Of machines that are equally busy, the nearest one is asked.
      const [fastest] = waits.sort(
        (a, b) => a.wait - b.wait || Number(b.replica === homeReplica) - Number(a.replica === homeReplica),
      );
      client.readReplica = fastest?.replica;
      if (fastest !== undefined) openByMachine.set(fastest.machine, (openByMachine.get(fastest.machine) ?? 0) + 1);
    } else client.readReplica = undefined;
  }
}
