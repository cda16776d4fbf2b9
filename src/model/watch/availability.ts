/**
 * The virtual time in which no write could be acknowledged, whether or not a client happens to write.
 *
 * With a leader, a write can be acknowledged while some leader is up, running, undamaged and not handing over; a client
 * is connected to it both ways; and as many replicas as the mode asks for, the leader included, are up, running, take
 * entries and are connected to it both ways. Of two leaders either is enough: writes that are lost later are counted
 * elsewhere. Without a leader, any replica takes writes, with W copies, and first with R answers if the cluster asks
 * before it writes.
 */

import type { Address, ReplicaId } from "../../base/ids.ts";
import { after, between, type Micros, ZERO } from "../../base/units.ts";
import { memberOf } from "../cluster/absorb.ts";
import { hasLog } from "../cluster/machines.ts";
import type { LocalCluster } from "../cluster/run.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Member } from "../cluster/world.ts";
import { hasReadQuorum, hasWriteQuorum, readersOf } from "../leaderless/members.ts";
import { linkKey } from "../network/network.ts";
import { kindOfCluster } from "../protocol/config.ts";
import type { ClusterEvent, ReplicaEvent } from "../protocol/events.ts";
import { asksBeforeWriting, requiredCopies } from "../protocol/inForce.ts";
import { electoratesOf } from "../protocol/members.ts";
import { configuredBy, membersInForce } from "../replica/configurations.ts";
import type { Observer } from "./observers.ts";

/** A replica that leads, as its facts tell it. After a restart it has another `incarnation`, and leads no more. */
interface Leadership {
  readonly incarnation: number;
  /** True while one copy is enough for a write, because another replica is silent. */
  readonly degraded: boolean;
  /** True while the leader hands over, and takes no writes. */
  readonly handsOver: boolean;
}

/** The leadership of a replica after a fact that it reports; the same object if the fact does not change it. */
function leadershipAfter(
  leading: Leadership | undefined,
  fact: ReplicaEvent,
  { incarnation }: Member,
): Leadership | undefined {
  if (fact.kind === "becameLeader") return { incarnation, degraded: false, handsOver: false };
  if (leading === undefined) return undefined;
  switch (fact.kind) {
    case "steppedDown":
      return undefined;
    case "degraded":
      return { ...leading, degraded: fact.on };
    case "transferStarted":
      return { ...leading, handsOver: true };
    case "transferFailed":
      return { ...leading, handsOver: false };
    default:
      return leading;
  }
}

/** Measures the virtual time in which a cluster could acknowledge no write, from its present instant on. */
export class Availability {
  readonly #state: ClusterState;
  readonly #leading = new Map<ReplicaId, Leadership>();
  #unavailable = ZERO;
  #since: Micros;
  #isOpen = false;
  /** True if a fact may have changed {@link canAcknowledge}. The next event finds all effects of the fact in place. */
  #hasChanged = true;

  constructor({ state, replicas }: LocalCluster) {
    this.#state = state;
    this.#since = state.now;
    for (const replica of replicas.values()) {
      if (!hasLog(replica) || replica.role !== "leader") continue;
      const { incarnation } = memberOf(state, replica.id);
      const { degraded, handover } = replica;
      this.#leading.set(replica.id, { incarnation, degraded, handsOver: handover !== undefined });
    }
  }

  readonly observer: Observer = {
    replica: () => this.#look(),
    client: () => this.#look(),
    fact: (event) => {
      // A command is reported before it takes effect.
      if (event.source === "world") this.#look();
      if (event.source !== "client" && this.#matters(event)) this.#change(event.at);
    },
  };

  /** True if a write that a client sends now could be acknowledged. */
  canAcknowledge(): boolean {
    const { members, config } = this.#state;
    const canServe = kindOfCluster(config.cluster) === "led" ? this.#canLead : this.#canCoordinate;
    return members.some((member) => this.#isRunning(member) && this.#hasClient(member) && canServe(member));
  }

  unavailable(): Micros {
    this.#look();
    this.#account(this.#state.now);
    return this.#unavailable;
  }

  /** Notes a fact, and returns false if it cannot change {@link canAcknowledge}. */
  #matters(event: Exclude<ClusterEvent, { source: "client" }>): boolean {
    if (event.source === "world") return event.fact.kind === "commandDone";
    const { replicaId, fact } = event;
    const before = this.#leading.get(replicaId);
    const next = leadershipAfter(before, fact, memberOf(this.#state, replicaId));
    if (next === undefined) this.#leading.delete(replicaId);
    else this.#leading.set(replicaId, next);
    return next !== before || fact.kind === "quarantineEnded";
  }

  #change(at: Micros): void {
    this.#account(at);
    this.#hasChanged = true;
  }

  #look(): void {
    if (!this.#hasChanged) return;
    this.#hasChanged = false;
    this.#isOpen = this.canAcknowledge();
  }

  #account(now: Micros): void {
    if (!this.#isOpen) this.#unavailable = after(this.#unavailable, between(this.#since, now));
    this.#since = now;
  }

  #isRunning({ alive, conditions, disk }: Member): boolean {
    return alive && !conditions.paused && disk.quarantinedUntil === undefined;
  }

  #areConnected(a: Address, b: Address): boolean {
    const { links } = this.#state.network;
    return links.get(linkKey(a, b))?.cut !== true && links.get(linkKey(b, a))?.cut !== true;
  }

  #hasClient({ id }: Member): boolean {
    return this.#state.clients.some((client) => this.#areConnected(client.id, id));
  }

  /** Replicas that run and hear `one`, which is among them. */
  #heardBy(one: Member): readonly Member[] {
    return this.#state.members.filter(
      (peer) => peer === one || (this.#isRunning(peer) && this.#areConnected(one.id, peer.id)),
    );
  }

  readonly #canLead = (leader: Member): boolean => {
    const leading = this.#leading.get(leader.id);
    if (leading?.incarnation !== leader.incarnation || leading.handsOver) return false;
    const copies = this.#heardBy(leader).filter((peer) => peer === leader || !peer.conditions.refusesWrites);
    if (leading.degraded) return true;
    const { config, group } = this.#state;
    if (group === undefined) return copies.length >= requiredCopies(config.cluster);
    return electoratesOf(membersInForce(configuredBy(config.cluster, leader.disk, 0))).every(
      (voters) =>
        copies.filter(({ id }) => voters.includes(id)).length >= requiredCopies(config.cluster, voters.length),
    );
  };

  /** True if the coordinator gets W copies, and first R answers if the cluster asks before it writes. */
  readonly #canCoordinate = (coordinator: Member): boolean => {
    const { cluster: config } = this.#state.config;
    const own = { id: coordinator.id, config };
    const heard = this.#heardBy(coordinator);
    const copies = heard.filter(({ conditions }) => !conditions.refusesWrites).map(({ id }) => id);
    const canAsk = () =>
      hasReadQuorum(
        own,
        readersOf(config),
        heard.map(({ id }) => id),
      );
    return hasWriteQuorum(own, copies) && (!asksBeforeWriting(config) || canAsk());
  };
}
