// Searches every server for the whole collection once a second, until the outcome of the fault is known.
import { errorMessage } from "../../../src/base/formatText.ts";
import { addTime, type Micros, maxTime, seconds, toMillis } from "../../../src/base/units.ts";
import type { Adapter, Collection } from "../adapters/adapter.ts";
import type { ItemSupply } from "./itemSupply.ts";
import type { Host, RunPlan } from "./layout.ts";
import { type ObservedSearches, REAL_PROBE_INTERVAL, type RealProbe, type ServerAnswer } from "./observedSearches.ts";
import type { RealCluster } from "./realCluster.ts";
import { haveSearchesSettled } from "./realSearches.ts";
import type { RequestMeter } from "./requestMeter.ts";
import { limitTime, sleep } from "./waiting.ts";
import { MAX_RUN_SECONDS } from "./workload.ts";

/** The longest wait after the repair. It is shorter than the drill's, because it passes in real time. */
export const MAX_WATCH = seconds(120);
/** An item counts as unsearchable only if a slow index has had this long after the repair. */
const INDEXING_TIME = seconds(60);
const CHECK_INTERVAL_MS = 2_000;

export interface WatchedRun {
  readonly plan: RunPlan;
  readonly adapter: Pick<Adapter, "collection" | "readItems">;
  readonly cluster: Pick<RealCluster, "explainSilence">;
  readonly searchAll: Collection["searchAll"];
  readonly items: Pick<ItemSupply, "initialKeys">;
  readonly meter: Pick<RequestMeter, "requests">;
  readonly now: () => Micros;
}

export class SearchWatch {
  readonly #run: WatchedRun;
  readonly #probes: RealProbe[] = [];
  /** For each server, the keys that it stored but did not find in its last two checks. */
  readonly #unfound = new Map<Host, readonly [latest: readonly string[], previous: readonly string[]]>();

  constructor(run: WatchedRun) {
    this.#run = run;
  }

  get observed(): ObservedSearches {
    // A repair stores an item a moment before it indexes it, so one check is not enough.
    const unfound = [...this.#unfound.values()].flatMap(([latest, previous]) =>
      latest.filter((key) => previous.includes(key)),
    );
    return {
      initialKeys: this.#run.items.initialKeys,
      requests: this.#run.meter.requests,
      probes: this.#probes.toSorted((a, b) => a.sentAt - b.sentAt),
      unsearchable: [...new Set(unfound)],
    };
  }

  async #ask(host: Host): Promise<ServerAnswer> {
    const { plan, cluster, searchAll, now } = this.#run;
    const silent = { member: host.name, state: cluster.explainSilence(host) };
    // A frozen server would answer when it wakes, and the answer would count for a time in which it gave none.
    if (silent.state !== "notAnswering") return { ...silent, endedAt: now() };
    try {
      const items = await limitTime(searchAll(host), toMillis(plan.layout.workload.clientTimeout));
      return { ...silent, ...(items && { state: "answered", items }), endedAt: now() };
    } catch (error) {
      return { ...silent, endedAt: now(), problem: errorMessage(error) };
    }
  }

  async probe(): Promise<void> {
    const sentAt = this.#run.now();
    const answers = await Promise.all(this.#run.plan.layout.replicas.map((host) => this.#ask(host)));
    this.#probes.push({ sentAt, answers });
  }

  /** The probes fall between the steps of the fault. Resolves once it has been stopped, and all probes have ended. */
  async probeEvenly(stop: AbortSignal): Promise<void> {
    const { plan, now } = this.#run;
    const interval = toMillis(REAL_PROBE_INTERVAL);
    const first = (toMillis(plan.steps[0]?.at ?? plan.settlingTime) + interval / 2) % interval;
    const probes: Promise<void>[] = [];
    for (let at = first; at < 1_000 * MAX_RUN_SECONDS; at += interval) {
      await sleep(Math.max(0, at - toMillis(now())));
      if (stop.aborted) break;
      probes.push(this.probe());
    }
    await Promise.all(probes);
  }

  /** A server that does not answer keeps its earlier result, and the probes record its silence. */
  async checkIndexes(): Promise<void> {
    const { plan, adapter, searchAll } = this.#run;
    if (!adapter.collection?.hasSeparateIndex) return;
    const check = async (host: Host): Promise<void> => {
      const [stored, found] = [await adapter.readItems(host), await searchAll(host)];
      const unfound = Object.keys(stored).filter((key) => found !== null && found[key] === undefined);
      this.#unfound.set(host, [unfound, this.#unfound.get(host)?.[0] ?? []]);
    };
    await Promise.allSettled(plan.layout.replicas.map(check));
  }

  /** Call this when the writes have stopped. */
  async awaitOutcome(repairAt: Micros): Promise<void> {
    const { plan, now } = this.#run;
    const allDueAt = addTime(now(), plan.grace);
    const end = maxTime(addTime(repairAt, MAX_WATCH), addTime(allDueAt, REAL_PROBE_INTERVAL));
    const mayBeIndexing = (): boolean => this.observed.unsearchable.length > 0 && now() < repairAt + INDEXING_TIME;
    while (now() < end && (mayBeIndexing() || !haveSearchesSettled(this.observed, plan, allDueAt)))
      await Promise.all([this.checkIndexes(), sleep(Math.min(CHECK_INTERVAL_MS, toMillis(end) - toMillis(now())))]);
  }
}
