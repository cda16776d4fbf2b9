/** Starts, cancels and suspends the drill's computations, and publishes their progress. */
import { errorMessage } from "../../../../base/formatText.ts";
import type { TrialRunner } from "../../../../drill/drillTypes.ts";
import type { CachedTrials } from "./cachedTrials.ts";
import type { Progress } from "./drillState.ts";

/** The shortest time between two renders of a computation's progress. */
const PROGRESS_INTERVAL_MS = 200;

export interface Computation<Value> {
  readonly initial: Value;
  /** Called again after a suspension, when the finished trials come from the cache. */
  readonly compute: (runner: TrialRunner, onProgress: (value: Value) => void) => Promise<Value>;
  readonly publish: (work: Progress<Value>) => void;
}

interface PendingComputation {
  /** Rejects the computation's trials, and ignores whatever it reports later. */
  readonly abort: () => void;
  readonly publish: (status: "running" | "cancelled") => void;
  readonly restart: () => void;
}

/** The pool takes turns among signals, so all tasks with one signal get the same combined signal. */
function bindRunner(trials: CachedTrials, cancelSignal: AbortSignal): TrialRunner {
  const linkedControllers = new Map<AbortSignal, AbortController>();
  const forwardAborts = (): void => {
    for (const [signal, linked] of linkedControllers)
      if (cancelSignal.aborted || signal.aborted) linked.abort(signal.reason);
  };
  cancelSignal.addEventListener("abort", forwardAborts);
  return {
    run: (task, signal = cancelSignal) => {
      const linked = linkedControllers.get(signal) ?? new AbortController();
      linkedControllers.set(signal, linked);
      signal.addEventListener("abort", forwardAborts);
      if (cancelSignal.aborted || signal.aborted) forwardAborts();
      return trials.run(task, linked.signal);
    },
  };
}

export class Computations {
  readonly #trials: CachedTrials;
  readonly #pending = new Map<string, PendingComputation>();
  #isSuspended = false;

  constructor(trials: CachedTrials) {
    this.#trials = trials;
  }

  /** Replaces the unfinished computation with the same id. While suspended, the computation waits for `resume`. */
  start<Value>(id: string, { initial, compute, publish }: Computation<Value>): void {
    const controller = new AbortController();
    let value = initial;
    let timer: ReturnType<typeof setTimeout> | undefined;
    this.#pending.get(id)?.abort();
    this.#pending.set(id, {
      abort: () => {
        clearTimeout(timer);
        controller.abort();
      },
      publish: (status) => publish({ status, value }),
      restart: () => this.start(id, { initial: value, compute, publish }),
    });
    publish({ status: "running", value });
    if (this.#isSuspended) return;
    const onProgress = (latest: Value): void => {
      if (controller.signal.aborted) return;
      value = latest;
      timer ??= setTimeout(() => {
        timer = undefined;
        publish({ status: "running", value });
      }, PROGRESS_INTERVAL_MS);
    };
    const finish = (work: Progress<Value>): void => {
      if (controller.signal.aborted) return;
      this.#remove(id);
      publish(work);
    };
    compute(bindRunner(this.#trials, controller.signal), onProgress).then(
      (result) => finish({ status: "complete", value: result }),
      (error: unknown) => finish({ status: "failed", value, error: errorMessage(error) }),
    );
  }

  /** Does nothing if the computation has ended. */
  cancel(id: string): void {
    this.#remove(id)?.publish("cancelled");
  }

  suspend(): void {
    this.#isSuspended = true;
    for (const { abort, publish } of [...this.#pending.values()]) {
      abort();
      publish("running");
    }
    this.#trials.endWorkers();
  }

  resume(): void {
    if (!this.#isSuspended) return;
    this.#isSuspended = false;
    for (const { restart } of [...this.#pending.values()]) restart();
  }

  #remove(id: string): PendingComputation | undefined {
    const removed = this.#pending.get(id);
    removed?.abort();
    this.#pending.delete(id);
    if (this.#pending.size === 0) this.#trials.endWorkers();
    return removed;
  }
}
