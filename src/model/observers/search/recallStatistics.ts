/** Results of the continuous probe: the quality of searches on every replica, for each virtual second. */

import { InvariantError } from "../../../base/assert.ts";
import { nameOf, replicaId } from "../../../base/ids.ts";
import { toSeconds } from "../../../base/units.ts";
import { membershipOf } from "../../cluster/membership.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { Observer } from "../combineObservers.ts";
import { monitorOf } from "../monitor.ts";
import { probeQueries, recallNow, replicasThatDiffer } from "./recallProbe.ts";

/** Mean and minimum of samples from 0 to 1; null if there are no samples. */
interface RecallSummary {
  readonly mean: number | null;
  readonly least: number | null;
}

/** Recall over every virtual second and every replica that was live then. */
interface RecallReport extends RecallSummary {
  /** Number of items that each query asks for. */
  readonly k: number;
  /** Number of queries that each replica gets once per virtual second. */
  readonly queries: number;
  /** Only with a refresh interval: the recall if every applied write were searchable. */
  readonly ifRefreshed?: RecallSummary;
  readonly replicas: Readonly<Record<string, RecallSummary>>;
}

class Tally {
  #count = 0;
  #sum = 0;
  #minimum = Number.POSITIVE_INFINITY;

  record(recall: number): void {
    this.#count += 1;
    this.#sum += recall;
    this.#minimum = Math.min(this.#minimum, recall);
  }

  summary(): RecallSummary {
    if (this.#count === 0) return { mean: null, least: null };
    return { mean: this.#sum / this.#count, least: this.#minimum };
  }
}

/** Observes a run from now on. Throws if a replica's store differs from its log, since its recall is then unknown. */
export class RecallProbe {
  readonly #state: ClusterState;
  readonly #overall = new Tally();
  readonly #ifRefreshed: Tally | undefined;
  readonly #replicas: Tally[] = [];
  /** Lowest recall of the last virtual second; null before the first second, and while no replica is live. */
  latest: number | null = null;

  constructor(state: ClusterState) {
    this.#state = state;
    this.#ifRefreshed = state.config.cluster.refreshInterval ? new Tally() : undefined;
  }

  readonly observer: Observer = {
    onSecond: (at) => {
      this.latest = null;
      const { truth } = monitorOf(this.#state);
      const sample = recallNow(this.#state, truth);
      const refreshedSample = this.#ifRefreshed === undefined ? sample : recallNow(this.#state, truth, "applied");
      for (const { id } of [sample, refreshedSample].flatMap((recalls) => replicasThatDiffer(this.#state, recalls))) {
        const whenText = `at ${toSeconds(at)} s, seed ${this.#state.config.seed}`;
        throw new InvariantError(`the data on ${nameOf(id)} differs from its log (${whenText}): its recall is unknown`);
      }
      for (const [slot, recall] of sample.entries()) {
        // Only voters answer searches.
        if (Number.isNaN(recall) || membershipOf(this.#state, replicaId(slot + 1)) !== "voter") continue;
        this.latest = Math.min(this.latest ?? 1, recall);
        this.#overall.record(recall);
        this.#ifRefreshed?.record(refreshedSample[slot] ?? recall);
        this.#replicas[slot] ??= new Tally();
        this.#replicas[slot].record(recall);
      }
    },
  };

  summary(): RecallSummary {
    return this.#overall.summary();
  }

  report(): RecallReport {
    const { replicas, config } = this.#state;
    return {
      k: config.workload.k,
      queries: probeQueries(this.#state),
      ...this.#overall.summary(),
      ...(this.#ifRefreshed && { ifRefreshed: this.#ifRefreshed.summary() }),
      replicas: Object.fromEntries(
        replicas.map(({ id }, slot) => [nameOf(id), this.#replicas[slot]?.summary() ?? { mean: null, least: null }]),
      ),
    };
  }
}
