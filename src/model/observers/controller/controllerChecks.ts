/**
 * Checks Liveness, LeaderStability and LeaseSafety in a cluster with a controller. The first two apply once no fault,
 * repair or setting has changed for a while. They judge by the real state of replicas and links, not by anyone's beliefs.
 */
import { assertDefined } from "../../../base/assert.ts";
import { formatList } from "../../../base/formatText.ts";
import { CONTROLLER, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { addTime, type Micros, maxTime, timeBetween, toSeconds, ZERO } from "../../../base/units.ts";
import { type HealthHistory, OVERLOAD_EXEMPTION, timeBefore } from "../../checkers/healthHistory.ts";
import { LeaseSafety } from "../../checkers/leaseSafety.ts";
import { PROGRESS_WINDOW_IN_TIMEOUTS } from "../../checkers/liveness.ts";
import { pingRoundDuration } from "../../cluster/controller.ts";
import { readControllerFacts } from "../../cluster/controllerFacts.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import { listRunningReplicas } from "../../cluster/quorumHealth.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { isDisconnected } from "../../network/network.ts";
import { minimumInSync } from "../../protocol/config/effectiveConfig.ts";
import type { ClusterEvent } from "../../protocol/events/events.ts";
import type { VerdictName } from "../../protocol/guarantees/verdict.ts";
import { findAppointmentDelay } from "../../protocol/replication/failoverTime.ts";
import type { ObservedState } from "../../protocol/replication/replicaWork.ts";
import type { Effect } from "../../protocol/replication/step.ts";
import { lastLogIndex } from "../../replica/log.ts";

export interface ControllerViolation {
  readonly name: VerdictName;
  readonly since: Micros;
  readonly message: string;
  /** Why the guarantee did not apply regardless of the settings; otherwise empty. */
  readonly exemption: string;
}

export class ControllerChecks {
  private readonly health: HealthHistory;
  private readonly leases = new LeaseSafety();
  /** The health history's change counter and the controller's links, as they have been since `undisturbedSince`. */
  private lastChangeCount = 0;
  private lastLinkKey = "";
  private undisturbedSince = ZERO;
  /** The last time at which the appointed leader committed or had nothing to commit, or progress was impossible. */
  private stalledSince = ZERO;
  /** Like `stalledSince`, but without the times at which progress was impossible. */
  private lastProgressAt = ZERO;
  private commitIndex = 0;
  private nextCheckAt = ZERO;

  constructor(health: HealthHistory) {
    this.health = health;
  }

  /** Call this after every command. */
  recordLinks({ controller, replicas, network, now }: ClusterView): void {
    const disconnections = replicas.map(({ id }) => [
      isDisconnected(network, id, CONTROLLER),
      isDisconnected(network, CONTROLLER, id),
    ]);
    const links = [controller?.status, ...disconnections].join();
    if (links !== this.lastLinkKey) this.undisturbedSince = now;
    this.lastLinkKey = links;
  }

  observeStep(
    cluster: ClusterView,
    { id, disk }: ReplicaRecord,
    effects: readonly Effect[],
    observed: ObservedState,
  ): ControllerViolation | undefined {
    const { now, controller } = cluster;
    this.trackHealthChange(now);
    if (observed.role === "leader" && observed.currentTerm === controller?.assignment.term) {
      if (observed.commitIndex > this.commitIndex || observed.commitIndex >= lastLogIndex(disk)) {
        this.stalledSince = now;
        this.lastProgressAt = now;
      }
      this.commitIndex = observed.commitIndex;
    }
    const overlap = this.leases.observe(id, effects);
    if (overlap !== undefined) return { name: "LeaseSafety", ...overlap, exemption: "" };
    return now < this.nextCheckAt ? undefined : this.checkProgress(cluster);
  }

  observeEvent(cluster: ClusterView, event: ClusterEvent): ControllerViolation | undefined {
    const { fact, at } = event;
    if (fact.kind === "leaderAppointed") {
      this.leases.recordAppointment(at, cluster.controller?.contacts.get(fact.previous)?.ping?.sentAt ?? ZERO, fact);
      return fact.cause === "down"
        ? this.checkStability(cluster, fact.previous, "the controller replaced it")
        : undefined;
    }
    if (event.source !== "replica" || fact.kind !== "steppedDown" || fact.reason !== "leaseExpired") return undefined;
    const isCurrentLeader = fact.term === cluster.controller?.assignment.term;
    return isCurrentLeader ? this.checkStability(cluster, event.replicaId, "its lease expired") : undefined;
  }

  /** True if no leader is committing now, whether or not the cluster has had the health and the time to recover. */
  isStalled(cluster: ClusterView): boolean {
    const { leader } = assertDefined(cluster.controller, "a controller").assignment;
    const longestPause = cluster.config.cluster.heartbeatInterval + this.health.longestTimeout;
    return !listRunningReplicas(cluster).includes(leader) || cluster.now - this.lastProgressAt > longestPause;
  }

  private trackHealthChange(now: Micros): void {
    if (this.lastChangeCount !== this.health.changes) this.undisturbedSince = now;
    this.lastChangeCount = this.health.changes;
  }

  /** The healthy replicas that reach both `id` and the controller; empty unless `id` is one of them. */
  private listReachableHealthy(cluster: ClusterView, id: ReplicaId): readonly ReplicaId[] {
    const { connected } = assertDefined(readControllerFacts(cluster), "a controller");
    return connected.includes(id)
      ? this.health.healthyPeersOf(id, cluster.now).filter((replica) => connected.includes(replica))
      : [];
  }

  private findOverloadExemption(replicas: readonly ReplicaId[], since: Micros): string {
    return replicas.every((id) => this.health.hasKeptUpSince(id, since)) ? "" : OVERLOAD_EXEMPTION;
  }

  private checkStability(cluster: ClusterView, id: ReplicaId, causeText: string): ControllerViolation | undefined {
    this.trackHealthChange(cluster.now);
    const { failoverAfter, lease = ZERO } = assertDefined(cluster.config.cluster.controller, "a controller");
    const since = timeBefore(cluster.now, maxTime(failoverAfter, lease));
    if (this.undisturbedSince > since || this.listReachableHealthy(cluster, id).length === 0) return undefined;
    const message = `The leader ${nameOf(id)} was healthy and connected to the controller when ${causeText}.`;
    return { name: "LeaderStability", since, message, exemption: this.findOverloadExemption([id], since) };
  }

  /**
   * The controller keeps a leader that it hears, and otherwise picks any eligible replica that it hears. Progress is
   * certain only if each of these is healthy and reaches enough healthy replicas.
   */
  private checkProgress(cluster: ClusterView): ControllerViolation | undefined {
    const { now, network, config } = cluster;
    const options = assertDefined(config.cluster.controller, "a controller");
    const { maxLag, demoteAfter, pingInterval, inSyncChanges, failsafe } = options;
    this.nextCheckAt = addTime(now, pingInterval);
    if (now - this.stalledSince < pingInterval) return undefined;
    const { leader, members } = assertDefined(cluster.controller, "a controller").assignment;
    const { eligible } = assertDefined(readControllerFacts(cluster), "a controller");
    const connectedReplicas = listRunningReplicas(cluster).filter((id) => !isDisconnected(network, id, CONTROLLER));
    const appointable = connectedReplicas.filter((id) => eligible.includes(id));
    const reachableSets = (appointable.includes(leader) ? [leader] : appointable).map((id) =>
      this.listReachableHealthy(cluster, id),
    );
    const [reachableReplicas] = reachableSets;
    // Followers keep a failsafe leader in office, although it cannot change its in-sync set.
    const isFailsafe =
      failsafe === true && !connectedReplicas.includes(leader) && listRunningReplicas(cluster).includes(leader);
    if (
      isFailsafe ||
      reachableReplicas === undefined ||
      reachableSets.some(({ length }) => length < minimumInSync(config.cluster, members.voters.length))
    ) {
      this.stalledSince = now;
      return undefined;
    }
    const mustWaitForInSyncShrink = connectedReplicas.some((id) => !reachableReplicas.includes(id));
    const inSyncUpdateDelay = inSyncChanges === undefined ? 0 : 2 * pingInterval;
    const detection = findAppointmentDelay(options) + pingRoundDuration(options);
    const failoverBudget = detection + demoteAfter + inSyncUpdateDelay + (mustWaitForInSyncShrink ? maxLag : 0);
    const since = maxTime(this.stalledSince, this.undisturbedSince);
    if (now - since < failoverBudget + PROGRESS_WINDOW_IN_TIMEOUTS * this.health.longestTimeout) return undefined;
    this.stalledSince = now;
    const names = formatList(["The controller", ...reachableReplicas.map(nameOf)]);
    const message = `${names} have been healthy and connected for ${toSeconds(timeBetween(since, now))} s without a leader that could commit.`;
    return { name: "Liveness", since, message, exemption: this.findOverloadExemption(reachableReplicas, since) };
  }
}
