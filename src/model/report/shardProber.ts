/** Probes the replicas of one shard, and keeps only the items whose answers could be wrong or could differ. */

import { assertDefined } from "../../base/assert.ts";
import { deepEqual } from "../../base/equality.ts";
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { remainingReplicas } from "../cluster/membership.ts";
import { type ProbeAnswer, probeAnswer } from "../cluster/probeAnswer.ts";
import { filterReachable, listRunningReplicas } from "../cluster/quorumHealth.ts";
import type { AnyReplica } from "../cluster/replicaRuntime.ts";
import type { LocalCluster } from "../cluster/run.ts";
import { isDisconnected } from "../network/network.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { ReplicaProbe, ShardProbe } from "../protocol/search/searchRecords.ts";
import type { ItemStore } from "../replica/itemStore.ts";
import { ItemLedger, type LedgerItem, nameVersion } from "./itemLedger.ts";

/** Unlike a real server, a simulated replica reveals why it may be behind. */
export interface SimulatedProbe extends ReplicaProbe {
  readonly leadership: "awaitsLeader" | "formerLeader" | undefined;
}

const EMPTY_LIST: readonly never[] = [];

function isSameVersion(a: Version | undefined, b: Version | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && compareVersions(a, b) === 0);
}

function listVersions(answer: ProbeAnswer, items: readonly LedgerItem[]): ReplicaProbe["versions"] {
  return items.map(({ id }) => {
    const version = answer.findVersion(id);
    return version === undefined ? null : nameVersion(version);
  });
}

export class ShardProber {
  readonly ledger: ItemLedger;
  readonly #cluster: LocalCluster;
  readonly #keepsAllItems: boolean;
  /** The stores that have every item that nobody wrote. Such an item cannot change for as long as its store lasts. */
  readonly #completeStores = new WeakSet<ItemStore>();
  #latest: ShardProbe<SimulatedProbe> | undefined;

  constructor(cluster: LocalCluster, keepsAllItems: boolean) {
    this.ledger = new ItemLedger(cluster.state);
    this.#cluster = cluster;
    this.#keepsAllItems = keepsAllItems;
  }

  probe(at: Micros, nameMember: (id: ReplicaId) => string): ShardProbe<SimulatedProbe> {
    const { state, replicas } = this.#cluster;
    const running = listRunningReplicas(state);
    const getReplica = (id: ReplicaId): AnyReplica => assertDefined(replicas.get(id), "a running replica");
    const probedReplicas = remainingReplicas(state).map(({ id, alive }) => {
      const reachableReplicas = running.includes(id) ? filterReachable(state, id, running).map(getReplica) : undefined;
      return {
        id,
        alive,
        reached: reachableReplicas,
        answer: reachableReplicas && probeAnswer(getReplica(id), reachableReplicas, at),
      };
    });
    const items = this.#listSuspects(
      probedReplicas.map(({ answer }) => answer).filter((answer) => answer !== undefined),
    );
    const probe: ShardProbe<SimulatedProbe> = {
      items: items.length === 0 ? EMPTY_LIST : items.map(({ position }) => position),
      replicas: probedReplicas.map(({ id, alive, reached, answer }) => ({
        replica: nameOf(id),
        member: nameMember(id),
        state: answer ? "answered" : reached ? "notAnswering" : alive ? "frozen" : "down",
        cutOffFrom: this.#listDisconnectedClients(id),
        versions: answer && items.length > 0 ? listVersions(answer, items) : EMPTY_LIST,
        leadership: reached && this.#findLeadership(getReplica(id), reached),
      })),
    };
    // Most probes repeat the previous one, and sharing them saves a large cluster much memory.
    if (this.#latest === undefined || !deepEqual(this.#latest, probe)) this.#latest = probe;
    return this.#latest;
  }

  #listDisconnectedClients(replica: ReplicaId): readonly string[] {
    const { clients, network } = this.#cluster.state;
    const disconnectedClients = clients.filter(({ id }) => isDisconnected(network, id, replica));
    return disconnectedClients.length === 0 ? EMPTY_LIST : disconnectedClients.map(({ id }) => nameOf(id));
  }

  #findLeadership(replica: AnyReplica, reachableReplicas: readonly AnyReplica[]): SimulatedProbe["leadership"] {
    if (replica.role === "peer") return undefined;
    if (replica.role !== "leader")
      return reachableReplicas.some(({ role }) => role === "leader") ? undefined : "awaitsLeader";
    const { replicas } = this.#cluster.state;
    const isReplaced = replicas.some(
      ({ status }) => status.role === "leader" && status.currentTerm > replica.currentTerm,
    );
    return isReplaced ? "formerLeader" : undefined;
  }

  #isComplete(store: ItemStore): boolean {
    if (this.#completeStores.has(store)) return true;
    const isComplete = this.ledger.items.every(({ id, writes }) => writes.length > 0 || store.items.has(id));
    if (isComplete) this.#completeStores.add(store);
    return isComplete;
  }

  #listSuspects(answers: readonly ProbeAnswer[]): readonly LedgerItem[] {
    const { items, writtenItems } = this.ledger;
    if (this.#keepsAllItems) return items;
    const areComplete = answers.every(({ stores }) => stores.every((store) => this.#isComplete(store)));
    return (areComplete ? writtenItems : items)
      .filter(({ id, newest }) => answers.some((answer) => !isSameVersion(answer.findVersion(id), newest)))
      .sort((a, b) => a.position - b.position);
  }
}
