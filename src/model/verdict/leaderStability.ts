/**
 * LeaderStability (Raft thesis sections 4.2.3 and 9.6): a leader that has been fit and connected with a fit majority
 * for the largest election timeout is not deposed, except by `promote` or when it was asked to hand over.
 */
import { nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import { type Micros, micros, toSeconds } from "../../base/units.ts";
import { before, type Circumstances, TOO_BUSY } from "./circumstances.ts";

export interface LeaderStabilityBreak {
  readonly name: "LeaderStability";
  /** The reason why nothing was promised whatever the settings say; empty without one. */
  readonly excuse: string;
  /** Instant from which the leader should have been safe. The break counts if stability was promised then. */
  readonly since: Micros;
  readonly message: string;
}

interface Leadership {
  readonly term: Term;
  readonly since: Micros;
}

export class LeaderStability {
  readonly sentence = "A leader that is well and connected with a majority stays leader.";
  private readonly circumstances: Circumstances;
  /** The present leadership of each replica, by its id; undefined for replicas that do not lead. */
  private readonly leaderships: (Leadership | undefined)[] = [];
  private excusedTerm = 0;

  constructor(circumstances: Circumstances) {
    this.circumstances = circumstances;
  }

  /** True if `id` led at its last observation. Only such replicas, and leaders, must be passed to {@link observe}. */
  follows(id: ReplicaId): boolean {
    return this.leaderships[id] !== undefined;
  }

  /** Observes a replica after an event. Returns a break if the replica was deposed although it worked. */
  observe(at: Micros, id: ReplicaId, leads: boolean, term: Term): LeaderStabilityBreak | undefined {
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

  /** Records that `term` may depose the leaders of older terms without breaking this promise. */
  excuse(term: Term): void {
    if (term > this.excusedTerm) this.excusedTerm = term;
  }

  private judge(at: Micros, id: ReplicaId, led: Leadership, newTerm: Term): LeaderStabilityBreak | undefined {
    const { longestTimeout } = this.circumstances;
    const since = before(at, longestTimeout);
    if (led.since > since || led.term < this.excusedTerm) return undefined;
    const company = this.circumstances.companyOf(id, since);
    if (!this.circumstances.isMajority(company)) return undefined;
    const onTime = company.filter((one) => this.circumstances.isOnTime(one, since));
    const excuse = !this.circumstances.isMajority(onTime) || onTime[0] !== id ? TOO_BUSY : "";
    const others = company.slice(1).map(nameOf).join(", ");
    const because = newTerm > led.term ? `term ${newTerm} deposed it` : "it gave up";
    const duration = toSeconds(micros(at - led.since));
    const message = `${nameOf(id)} had led term ${led.term} for ${duration} s, well and connected with ${others}, when ${because}.`;
    return { name: "LeaderStability", since, message, excuse };
  }
}
