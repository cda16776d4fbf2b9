/** LeaseSafety: a leader has stopped acting by the time at which the controller replaces it automatically. */
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { type Micros, maxTime, timeBetween, toMillis } from "../../base/units.ts";
import type { ControllerEvent } from "../protocol/controller/controller.ts";
import type { Effect } from "../protocol/replication/step.ts";

interface Failover {
  readonly at: Micros;
  /** When the leader sent its last ping. A paused leader may not know of a lease that was set later. */
  readonly since: Micros;
  readonly successor: ReplicaId;
  readonly endedTerm: number;
}

export class LeaseSafety {
  /** By the replaced leader. A violation removes the entry, so each failover counts once. */
  private readonly failovers = new Map<ReplicaId, Failover>();

  recordAppointment(
    at: Micros,
    since: Micros,
    { cause, previous, leader, term }: Extract<ControllerEvent, { kind: "leaderAppointed" }>,
  ): void {
    if (cause === "down") this.failovers.set(previous, { at, since, successor: leader, endedTerm: term - 1 });
  }

  /** Returns a violation. It goes by the times inside messages, because a slow machine sends them late. */
  observe(id: ReplicaId, effects: readonly Effect[]): { readonly since: Micros; readonly message: string } | undefined {
    const failover = this.failovers.get(id);
    if (failover === undefined) return undefined;
    for (const effect of effects) {
      if (effect.kind !== "send" || effect.message.kind !== "appendEntries") continue;
      const { term, round, entries } = effect.message;
      const actedAt = maxTime(round, entries.at(-1)?.appendedAt ?? round);
      if (term !== failover.endedTerm || actedAt <= failover.at) continue;
      this.failovers.delete(id);
      const overlap = Math.ceil(toMillis(timeBetween(failover.at, actedAt)));
      const message = `${nameOf(id)} still acted as the leader ${overlap} ms after the controller had appointed ${nameOf(failover.successor)}.`;
      return { since: failover.since, message };
    }
    return undefined;
  }
}
