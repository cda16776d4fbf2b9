/**
 * LeaderStability (Raft thesis sections 4.2.3 and 9.6): a healthy leader that has been connected to a healthy majority
 * for a maximum election timeout is not deposed, except by `promote`, `timeOut` or a leadership transfer.
 */
import { nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import { type Micros, micros, toSeconds } from "../../base/units.ts";
import { type HealthHistory, TOO_BUSY, timeBefore } from "./healthHistory.ts";

export interface LeaderStabilityViolation {
  readonly name: "LeaderStability";
  /** Why the guarantee did not apply regardless of the settings; otherwise empty. */
  readonly excuse: string;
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
  private readonly circumstances: HealthHistory;
  /** The current leadership of each replica, by its id; undefined for replicas that do not lead. */
  private readonly leaderships: (Leadership | undefined)[] = [];
  private excusedTerm = 0;

  constructor(circumstances: HealthHistory) {
    this.circumstances = circumstances;
  }

  /** True if `id` led at its last observation. Only such replicas, and leaders, must be passed to {@link observe}. */
  follows(id: ReplicaId): boolean {
    return this.leaderships[id] !== undefined;
  }

  /** Observes a replica after an event. Returns a violation if a healthy leader was deposed. */
  observe(at: Micros, id: ReplicaId, leads: boolean, term: Term): LeaderStabilityViolation | undefined {
    const known = this.leaderships[id];
    if (leads) {
      if (known?.term !== term) this.leaderships[id] = { term, since: at };
      return undefined;
    }
    if (known === undefined) return undefined;
    this.leaderships[id] = undefined;
    return this.judge(at, id, known, term);
  }

  /** Records a crash: the replica was not deposed. */
  stopped(id: ReplicaId): void {
    this.leaderships[id] = undefined;
  }

  /** Allows `term` to depose the leaders of older terms without a violation. */
  excuse(term: Term): void {
    if (term > this.excusedTerm) this.excusedTerm = term;
  }

  private judge(at: Micros, id: ReplicaId, led: Leadership, newTerm: Term): LeaderStabilityViolation | undefined {
    const { longestTimeout } = this.circumstances;
    const since = timeBefore(at, longestTimeout);
    if (led.since > since || led.term < this.excusedTerm) return undefined;
    const company = this.circumstances.companyOf(id, since);
    if (!this.circumstances.isMajority(company)) return undefined;
    const onTime = company.filter((one) => this.circumstances.isOnTime(one, since));
    const excuse = !this.circumstances.isMajority(onTime) || onTime[0] !== id ? TOO_BUSY : "";
    const others = company.slice(1).map(nameOf).join(", ");
    const support = others === "" ? "healthy and the only voter" : `healthy and connected to ${others}`;
    const because = newTerm > led.term ? `term ${newTerm} deposed it` : "it stepped down";
    const duration = toSeconds(micros(at - led.since));
    const message = `${nameOf(id)} had led term ${led.term} for ${duration} s, ${support}, when ${because}.`;
    return { name: "LeaderStability", since, message, excuse };
  }
}
