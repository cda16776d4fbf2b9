/**
 * Measures the virtual time in which no client could get a write acknowledged, whether or not one is writing. Regional
 * quorums are separate, so the time also counts while any region to which a client writes has none.
 */

import { groupBy } from "../../../base/groupBy.ts";
import { addTime, type Micros, timeBetween, ZERO } from "../../../base/units.ts";
import type { LocalCluster } from "../../cluster/run.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { usesRegionalQuorums } from "../../protocol/config/effectiveConfig.ts";
import { filterCoordinators } from "../../protocol/leaderless/clientCoordinators.ts";
import { findQuorumRegion } from "../../protocol/replication/quorumRules.ts";
import type { Observer } from "../combineObservers.ts";
import { WriteAccess } from "../writes/writeAccess.ts";

/** Measures a cluster from its current time on. */
export class AvailabilityMeter {
  readonly observer: Observer;
  readonly #state: ClusterState;
  readonly #access: WriteAccess;
  #unavailable = ZERO;
  #since: Micros;
  #isAvailable = false;
  #isServing = false;
  #servedUntil = ZERO;

  constructor(cluster: LocalCluster) {
    this.#state = cluster.state;
    this.#since = cluster.state.now;
    this.#access = new WriteAccess(cluster, (at) => {
      this.#accumulate(at);
      this.#isAvailable = this.canAcknowledge() && !this.#lacksRegionalQuorum();
      this.#isServing = this.#isAvailable || this.canServe();
    });
    this.observer = this.#access.observer;
  }

  /** True if a write that a client sends now could be acknowledged. */
  canAcknowledge(): boolean {
    const { replicas, clients } = this.#state;
    return replicas.some(
      (replica) =>
        this.#access.canServe(replica) && clients.some(({ id }) => this.#access.areConnected(id, replica.id)),
    );
  }

  #lacksRegionalQuorum(): boolean {
    const [{ replicas, clients, config }, access] = [this.#state, this.#access];
    if (!usesRegionalQuorums(config.cluster)) return false;
    const coordinators = clients.flatMap((client) => {
      const available = replicas.filter(
        (replica) => access.isRunning(replica) && access.areConnected(client.id, replica.id),
      );
      return filterCoordinators(config.cluster, client, available, ({ id }) => id);
    });
    const byRegion = groupBy(coordinators, ({ id }) => findQuorumRegion(config.cluster, id)?.name ?? "");
    return byRegion.some((local) => !local.some((replica) => access.canServe(replica)));
  }

  /** True if a replica could acknowledge a write now, whether or not a client reaches it. */
  canServe(): boolean {
    return this.#state.replicas.some((replica) => this.#access.canServe(replica));
  }

  /** True if `canServe` has held at some time after `at`. */
  hasServedSince(at: Micros): boolean {
    this.#access.flush();
    return this.canServe() || this.#servedUntil > at;
  }

  unavailable(): Micros {
    this.#access.flush();
    this.#accumulate(this.#state.now);
    return this.#unavailable;
  }

  #accumulate(now: Micros): void {
    if (!this.#isAvailable) this.#unavailable = addTime(this.#unavailable, timeBetween(this.#since, now));
    if (this.#isServing) this.#servedUntil = now;
    this.#since = now;
  }
}
