/** Measures the virtual time in which at least two live replicas act as leader. */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, timeBetween, ZERO } from "../../base/units.ts";
import { replicaRecordOf } from "../cluster/applyEffects.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Observer } from "../observers/combineObservers.ts";

export class SplitBrainTimer {
  readonly #state: ClusterState;
  /** The incarnation in which each replica leads. After a restart it has another one, and leads no more. */
  readonly #leaderIncarnations = new Map<ReplicaId, number>();
  #completedDuration = ZERO;
  /** The time since which there are two leaders; undefined while there are fewer. */
  #splitSince: Micros | undefined;
  /**
   * The time of an event that may have changed the leaders. It is evaluated at the next event, once it has taken
   * effect.
   */
  #changedAt: Micros | undefined;

  constructor(state: ClusterState) {
    this.#state = state;
    for (const { id, status, incarnation } of state.replicas) {
      if (status.role === "leader") this.#leaderIncarnations.set(id, incarnation);
    }
  }

  readonly observer: Observer = {
    replica: () => this.#update(),
    client: () => this.#update(),
    fact: (event) => {
      const { kind } = event.fact;
      if (event.source !== "world" && kind !== "becameLeader" && kind !== "steppedDown") return;
      this.#update();
      this.#changedAt = event.at;
      if (event.source !== "replica") return;
      const { id, incarnation } = replicaRecordOf(this.#state, event.replicaId);
      if (kind === "becameLeader") this.#leaderIncarnations.set(id, incarnation);
      else this.#leaderIncarnations.delete(id);
    },
  };

  time(): Micros {
    this.#update();
    return this.#timeUntil(this.#state.now);
  }

  #timeUntil(at: Micros): Micros {
    return addTime(this.#completedDuration, timeBetween(this.#splitSince ?? at, at));
  }

  #update(): void {
    const at = this.#changedAt;
    if (at === undefined) return;
    this.#changedAt = undefined;
    this.#completedDuration = this.#timeUntil(at);
    const leaders = this.#state.replicas.filter(
      (replica) => replica.alive && this.#leaderIncarnations.get(replica.id) === replica.incarnation,
    );
    this.#splitSince = leaders.length > 1 ? at : undefined;
  }
}
