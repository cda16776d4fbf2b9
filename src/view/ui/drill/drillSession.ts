/** The page's drill: its table and searches, and the work on them. It outlives the view, so returning computes nothing. */
import { createStore } from "zustand/vanilla";
import { errorMessage } from "../../../base/formatText.ts";
import type { LinkedCluster } from "../../../data/drill/drillLink.ts";
import { planDrill } from "../../../data/drill/drillPlan.ts";
import type { DrillCluster, DrillColumn, DrillTable, LossSearch } from "../../../data/drill/drillTypes.ts";
import { findShortestLoss } from "../../../data/drill/lossSearch.ts";
import { runDrill } from "../../../data/drill/runDrill.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { type DrillState, searchKey, type Work } from "./drillState.ts";
import { trackShownDrill } from "./trackShownDrill.ts";
import { type TrialJob, TrialJobs } from "./trialJobs.ts";

/** The shortest time between two renders of a computation's progress. */
const PROGRESS_INTERVAL_MS = 200;

interface Computation<Value> {
  readonly initial: Value;
  readonly capacity?: number;
  readonly compute: (job: TrialJob, onProgress: (value: Value) => void) => Promise<Value>;
  readonly publish: (work: Work<Value>) => void;
}

/** Stops a computation unless it has ended. With the status "running", it only waits for `resume`. */
type Stop = (status: "cancelled" | "running") => void;

export class DrillSession {
  readonly store = createStore<DrillState>(() => ({ table: undefined, searches: new Map() }));
  /** The id of the button whose run the user is watching. It gets the focus when the table returns. */
  watchedId: string | undefined;
  readonly #jobs: TrialJobs;
  #stopTable: Stop | undefined;
  readonly #stopSearch = new Map<string, Stop>();

  constructor({ openTrialPool }: Pick<AppServices, "openTrialPool">) {
    this.#jobs = new TrialJobs(openTrialPool);
  }

  /** Replaces the columns. Clusters that stay keep their results and searches. */
  setClusters(clusters: readonly DrillCluster[]): void {
    const plan = planDrill(clusters.map(({ name, setup }) => ({ name, setup })));
    const keys = plan.columns.map(searchKey);
    for (const key of this.#stopSearch.keys()) if (!keys.includes(key)) this.#dropSearch(key);
    this.#runTable(plan, plan);
  }

  openLinked(clusters: readonly LinkedCluster[]): void {
    this.setClusters(clusters);
    for (const [index, column] of (this.store.getState().table?.value.columns ?? []).entries()) {
      const search = clusters[index]?.search;
      if (search !== undefined) this.search(column, search.includesDiskLoss);
    }
  }

  cancelTable(): void {
    this.#stopTable?.("cancelled");
  }

  continueTable(): void {
    const shown = this.store.getState().table?.value;
    if (shown !== undefined)
      this.#runTable(planDrill(shown.columns.map(({ name, setup }) => ({ name, setup }))), shown);
  }

  search(column: DrillColumn, includesDiskLoss: boolean): void {
    const key = searchKey(column);
    this.cancelSearch(column);
    const stop = this.#start<LossSearch>({
      initial: { status: "searching", sequences: 0, includesDiskLoss },
      compute: (job, onProgress) => findShortestLoss(column, includesDiskLoss, job, onProgress),
      publish: (work) => this.store.setState(({ searches }) => ({ searches: new Map(searches).set(key, work) })),
    });
    this.#stopSearch.set(key, stop);
  }

  cancelSearch(column: DrillColumn): void {
    this.#stopSearch.get(searchKey(column))?.("cancelled");
  }

  /** Ends the workers while the table is hidden, because they would take every core from the stage. */
  suspend(): void {
    for (const stop of [this.#stopTable, ...this.#stopSearch.values()]) stop?.("running");
  }

  /** Continues what `suspend` has stopped. The finished runs come from the cache. */
  resume(): void {
    const { table, searches } = this.store.getState();
    if (table?.status === "running") this.continueTable();
    for (const column of table?.value.columns ?? []) {
      const work = searches.get(searchKey(column));
      if (work?.status === "running") this.search(column, work.value.includesDiskLoss);
    }
  }

  #dropSearch(key: string): void {
    this.#stopSearch.get(key)?.("cancelled");
    this.#stopSearch.delete(key);
    this.store.setState(({ searches }) => ({ searches: new Map([...searches].filter(([other]) => other !== key)) }));
  }

  #runTable(plan: DrillTable, initial: DrillTable): void {
    this.cancelTable();
    this.#stopTable = this.#start({
      initial,
      // Cached runs must not wait behind the runs of a new column.
      capacity: plan.totalRuns,
      compute: (job, onProgress) => runDrill(plan, job, onProgress),
      publish: (table) => this.store.setState({ table }),
    });
  }

  #start<Value>({ initial, capacity, compute, publish }: Computation<Value>): Stop {
    let value = initial;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let job: TrialJob;
    try {
      job = this.#jobs.start(capacity);
    } catch (error) {
      publish({ status: "failed", value, error: errorMessage(error) });
      return () => undefined;
    }
    const finish = (work: Work<Value>): void => {
      if (job.isEnded) return;
      clearTimeout(timer);
      job.end();
      publish(work);
    };
    const onProgress = (latest: Value): void => {
      if (job.isEnded) return;
      value = latest;
      timer ??= setTimeout(() => {
        timer = undefined;
        publish({ status: "running", value });
      }, PROGRESS_INTERVAL_MS);
    };
    publish({ status: "running", value });
    compute(job, onProgress).then(
      (result) => finish({ status: "complete", value: result }),
      (error: unknown) => finish({ status: "failed", value, error: errorMessage(error) }),
    );
    return (status) => finish({ status, value });
  }
}

const sessions = new WeakMap<AppServices, DrillSession>();

/** Returns the page's single session, creating it on the first call. */
export function getDrillSession(services: AppServices): DrillSession {
  let session = sessions.get(services);
  if (session === undefined) {
    session = new DrillSession(services);
    sessions.set(services, session);
    trackShownDrill(services.store, session.store);
  }
  return session;
}
