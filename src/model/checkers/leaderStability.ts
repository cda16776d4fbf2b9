/**
 * LeaderStability (Raft thesis sections 4.2.3 and 9.6): a healthy leader that has been connected to a healthy majority
 * for a maximum election timeout is not deposed, except by `promote`, `timeOut` or a leadership transfer.
 */
import { nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import { type Micros, micros, toSeconds } from "../../base/units.ts";
import { type HealthHistory, OVERLOAD_EXEMPTION, timeBefore } from "./healthHistory.ts";

export interface LeaderStabilityViolation {
  readonly name: "LeaderStability";
  /** Why the guarantee did not apply regardless of the settings; otherwise empty. */
  readonly exemption: string;
  /** Since when the leader should have been safe. The violation counts if stability was guaranteed at that time. */
  readonly since: Micros;
  readonly message: string;
}

interface Leadership {
  readonly term: Term;
  readonly since: Micros;
}

export class LeaderStability {
  readonly sentence = "A healthy leader that can reach a majority stays leader.";
  private readonly health: HealthHistory;
  /** The current leadership of each replica, by its id; undefined for replicas that do not lead. */
  private readonly leaderships: (Leadership | undefined)[] = [];
  private exemptTerm = 0;

  constructor(health: HealthHistory) {
    this.health = health;
  }

  /** True if `id` led at its last observation. Only such replicas, and leaders, must be passed to {@link observe}. */
  follows(id: ReplicaId): boolean {
    return this.leaderships[id] !== undefined;
  }

  /** Observes a replica after an event. Returns a violation if a healthy leader was deposed. */
  observe(at: Micros, id: ReplicaId, isLeader: boolean, term: Term): LeaderStabilityViolation | undefined {
    const leadership = this.leaderships[id];
    if (isLeader) {
      if (leadership?.term !== term) this.leaderships[id] = { term, since: at };
      return undefined;
    }
    if (leadership === undefined) return undefined;
    this.leaderships[id] = undefined;
    return this.checkStepDown(at, id, leadership, term);
  }

  /** Records a crash: the replica was not deposed. */
  recordStop(id: ReplicaId): void {
    this.leaderships[id] = undefined;
  }

  /** Allows `term` to depose the leaders of older terms without a violation. */
  allowDeposingBy(term: Term): void {
    if (term > this.exemptTerm) this.exemptTerm = term;
  }

  private checkStepDown(
    at: Micros,
    id: ReplicaId,
    leadership: Leadership,
    newTerm: Term,
  ): LeaderStabilityViolation | undefined {
    const { longestTimeout } = this.health;
    const since = timeBefore(at, longestTimeout);
    if (leadership.since > since || leadership.term < this.exemptTerm) return undefined;
    const reachableReplicas = this.health.healthyPeersOf(id, since);
    if (!this.health.isMajority(reachableReplicas)) return undefined;
    const onTime = reachableReplicas.filter((replica) => this.health.hasKeptUpSince(replica, since));
    const exemption = !this.health.isMajority(onTime) || onTime[0] !== id ? OVERLOAD_EXEMPTION : "";
    const peerNames = reachableReplicas.slice(1).map(nameOf).join(", ");
    const healthText = peerNames === "" ? "healthy and the only voter" : `healthy and connected to ${peerNames}`;
    const causeText = newTerm > leadership.term ? `term ${newTerm} deposed it` : "it stepped down";
    const duration = toSeconds(micros(at - leadership.since));
    const message = `${nameOf(id)} had led term ${leadership.term} for ${duration} s, ${healthText}, when ${causeText}.`;
    return { name: "LeaderStability", since, message, exemption };
  }
}
