/** Measures one run of a comparison, from the run's present time on. It changes nothing in the run. */

import { addTime, type Micros, micros, timeBetween, toSeconds, ZERO } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import type { WorldCounters } from "../cluster/world.ts";
import type { ComparedSpan, RunMeasures, SeriesPoint } from "../protocol/comparison.ts";
import { hasLeader } from "../protocol/config/clusterTraits.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { countStalledRequests } from "../protocol/requests/stalledRequests.ts";
import { countRecoveredWrites } from "./backups/discardedWrites.ts";
import { combineObservers, type Observer } from "./combineObservers.ts";
import { monitorOf } from "./monitor.ts";
import { summarizeLatencies } from "./quantiles.ts";
import { AvailabilityMeter } from "./requests/availability.ts";
import { RunLatencies } from "./requests/latencies.ts";
import { countWriteOutcomes, summarizeRequests } from "./requests/requestFigures.ts";
import { observeSpanRequests, type SpanRequests } from "./requests/spanRequests.ts";
import { ReadQuality } from "./search/readQuality.ts";
import { RecallProbe } from "./search/recallStatistics.ts";
import { SAMPLE_INTERVAL } from "./viewOutbox.ts";
import { computeLosses, missingWrites } from "./writes/lostWrites.ts";

/** Maximum number of points in one series: more than there are pixels between two labels. */
const MAX_SERIES_POINTS = 240;

/** Virtual time between two points, a multiple of {@link SAMPLE_INTERVAL}. */
export function pointSpacing({ from, to }: ComparedSpan): Micros {
  return micros(SAMPLE_INTERVAL * Math.max(1, Math.ceil(timeBetween(from, to) / SAMPLE_INTERVAL / MAX_SERIES_POINTS)));
}

/** The worst values since the last point of a series. */
interface WorstValues {
  lag: Micros;
  queueDepth: number;
  recall: number | null;
}

const INITIAL_WORST_VALUES: WorstValues = { lag: ZERO, queueDepth: 0, recall: null };

/** Request ids of the acknowledged writes that will be undone. */
function listDoomedRequests({ state }: Run): readonly RequestId[] {
  return [...computeLosses(state, monitorOf(state)).doomed].map(({ requestId }) => requestId);
}

function countLateLosses({ state }: Run): number {
  return computeLosses(state, monitorOf(state)).late;
}

export class RunMeter {
  readonly #run: Run;
  readonly #latencies: RunLatencies;
  readonly #readQuality: ReadQuality;
  readonly #availability: AvailabilityMeter;
  readonly #recall: RecallProbe;
  readonly #requests: SpanRequests;
  readonly #initialCounters: WorldCounters;
  /** Writes that were doomed before the span, and do not count as its losses. */
  readonly #initiallyDoomed: ReadonlySet<RequestId>;
  /** Writes that were found lost within the span. */
  readonly #lostRequestIds = new Set<RequestId>();
  readonly #discardedBefore: number;
  readonly #recoveredBefore: number;
  readonly #startedAt: Micros;
  readonly #lateLostBefore: number;
  readonly #spacing: Micros;
  readonly points: SeriesPoint[] = [];
  #worstValues: WorstValues = { ...INITIAL_WORST_VALUES };
  /** Number of acknowledged writes whose latencies are in earlier points. */
  #writesReported = 0;
  #nextPointAt: Micros;

  /**
   * Begins to measure `run`. `previousMeter`, a meter of this run or of its original, tells which requests are open.
   */
  constructor(run: Run, spacing: Micros, previousMeter?: RunMeter) {
    this.#run = run;
    this.#spacing = spacing;
    this.#latencies = previousMeter === undefined ? new RunLatencies() : previousMeter.#latencies.cloneForRunCopy();
    this.#readQuality =
      previousMeter === undefined ? new ReadQuality(run.state) : previousMeter.#readQuality.cloneForRunCopy(run.state);
    this.#availability = new AvailabilityMeter(run);
    this.#recall = new RecallProbe(run.state);
    this.#requests = observeSpanRequests(run.state);
    this.#discardedBefore = monitorOf(run.state).discarded.count;
    this.#recoveredBefore = countRecoveredWrites(monitorOf(run.state).discarded);
    this.#startedAt = run.state.now;
    this.#lateLostBefore = countLateLosses(run);
    this.#initialCounters = { ...run.state.counters };
    this.#initiallyDoomed = new Set(listDoomedRequests(run));
    this.#nextPointAt = run.state.now;
    const observers = [this.#latencies, this.#readQuality, this.#availability, this.#recall, this.#requests];
    run.state.observer = combineObservers([...observers.map(({ observer }) => observer), this.#lossObserver]);
  }

  readonly #lossObserver: Observer = {
    fact: ({ fact }) => {
      if (fact.kind === "writeLost") this.#lostRequestIds.add(fact.requestId);
    },
  };

  /** Notes lag, queue depth and recall. Call this at a sampling time, when all replicas have told their status. */
  sample(): void {
    const { state } = this.#run;
    const { lag, queueDepth } = monitorOf(state).lanesAt(state, state.now);
    const worstValues = this.#worstValues;
    worstValues.lag = micros(Math.max(worstValues.lag, ...lag));
    worstValues.queueDepth = Math.max(worstValues.queueDepth, ...queueDepth);
    const { latest } = this.#recall;
    if (latest !== null) worstValues.recall = Math.min(worstValues.recall ?? 1, latest);
    if (state.now >= this.#nextPointAt) this.#addPoint();
  }

  /** Adds a last point for the time since the previous one. Call this at the end of the run. */
  end(): void {
    const last = this.points.at(-1);
    if (last === undefined || last.at < this.#run.state.now) this.#addPoint();
  }

  #addPoint(): void {
    this.points.push(this.#point());
    this.#worstValues = { ...INITIAL_WORST_VALUES };
    this.#nextPointAt = addTime(this.#nextPointAt, this.#spacing);
  }

  #point(): SeriesPoint {
    const writes = this.#latencies.writesFromIndex(this.#writesReported);
    this.#writesReported += writes.length;
    return {
      at: this.#run.state.now,
      ...this.#worstValues,
      writeMs: writes.length === 0 ? null : writes.reduce((max, value) => Math.max(max, value), 0),
      acknowledged: countWriteOutcomes(this.#requests.account).acknowledged,
      lost: this.#losses(),
      stale: this.#readQuality.report().stale,
    };
  }

  #countSinceStart(counter: keyof WorldCounters): number {
    return this.#run.state.counters[counter] - this.#initialCounters[counter];
  }

  /** Number of acknowledged writes that were lost in this span, doomed ones included. */
  #losses(): number {
    const lostRequestIds = new Set([...this.#lostRequestIds, ...listDoomedRequests(this.#run)]);
    return [...lostRequestIds].filter((requestId) => !this.#initiallyDoomed.has(requestId)).length;
  }

  /** All measures up to the run's present time. */
  measures(): RunMeasures {
    const { state } = this.#run;
    const { served, stale } = this.#readQuality.report();
    const { mean, least } = this.#recall.summary();
    const { write, client } = this.#latencies.report();
    const answers = summarizeLatencies(this.#latencies.answersAtClient());
    const { account } = this.#requests;
    const { acknowledged, unknown, failed, skipped } = countWriteOutcomes(account);
    const clients = summarizeRequests(account, state.now);
    const recoveredCount = countRecoveredWrites(monitorOf(state).discarded) - this.#recoveredBefore;
    return {
      acknowledged,
      unknown,
      failed,
      skipped,
      lost: this.#losses(),
      lostAfterTimeout: Math.max(0, countLateLosses(this.#run) - this.#lateLostBefore),
      discarded: Math.max(0, monitorOf(state).discarded.count - this.#discardedBefore),
      recovered: Math.min(this.#losses(), Math.max(0, recoveredCount)),
      clients,
      ...countStalledRequests(clients, client, toSeconds(timeBetween(this.#startedAt, state.now))),
      missing: missingWrites(state, monitorOf(state), state.counters.writesAcknowledged),
      answers: served,
      stale,
      recall: mean,
      leastRecall: least,
      writeP50: write.p50,
      writeP99: write.p99,
      clientWriteP50: client.write.p50,
      clientWriteP99: client.write.p99,
      clientReadP50: answers.p50,
      clientReadP99: answers.p99,
      unavailableTime: this.#availability.unavailable(),
      leaderChanges: hasLeader(state.config.cluster) ? this.#countSinceStart("leaderChanges") : null,
    };
  }
}
