/**
 * Polls the session for items and lays them out. Built-in products have precomputed positions. Other vectors are shown
 * in a PCA projection until a worker finds a layout that preserves neighbours better.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import type { DatasetName } from "../../../../model/protocol/dataset.ts";
import type { Holdings, ShardedItems } from "../../../../model/protocol/replication/replicaContents.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import { applyLayout, arrangeProducts, shareLayout } from "../../drawing/vectors/itemLayouts.ts";
import { MapModel } from "../../drawing/vectors/mapModel.ts";
import { runPca } from "../../drawing/vectors/runPca.ts";
import { runWorkerTask } from "../../drawing/vectors/workerTask.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { reportOutdated } from "../../shared/hooks/diagramLag.ts";
import { pollOnRunChange } from "../../shared/hooks/pollOnRunChange.ts";
import type { ArrangementResult } from "./arrangementWorker.ts";
import type { ArrangementStatus, MapStore } from "./mapStore.ts";

/** Numbers of items for which an arrangement is computed. Fewer items do not need it; more would take minutes. */
const ARRANGEMENT_ITEM_RANGE = { fewest: 24, most: 10_000 } as const;

const POLL_INTERVAL_MS = 250;
/** Slows polling for a large sharded cluster, because 50,000 items take a long time to draw. */
const DELAY_PER_ITEM_MS = 0.04;

export class MapLoader {
  readonly #services: AppServices;
  readonly #store: MapStore;
  readonly #onChange: (model: MapModel) => void;
  readonly #stopPolling: () => void;
  #model: MapModel;
  #isLayingOut = false;
  /** No items are requested until this real time in milliseconds, as long as the same run is open. */
  #cooldown = { until: 0, runId: -1 };
  readonly #end = new AbortController();
  #arrangeAbort: AbortController | undefined;

  constructor(services: AppServices, store: MapStore, onChange: (model: MapModel) => void) {
    this.#services = services;
    this.#store = store;
    this.#onChange = onChange;
    this.#model = this.#newModel();
    this.#stopPolling = pollOnRunChange(services, {
      interval: POLL_INTERVAL_MS,
      runQuery: () => (this.#canAsk() ? this.#fetchItems() : undefined),
      onAnswer: (holdings) => void this.#applyItems(holdings),
      onProblem: (error) => this.#fail(error),
      onOutdated: reportOutdated,
    });
  }

  get model(): MapModel {
    return this.#model;
  }

  close(): void {
    this.#end.abort();
    this.#arrangeAbort?.abort();
    this.#stopPolling();
  }

  cancelArranging(): void {
    this.#arrangeAbort?.abort();
  }

  get #isClosed(): boolean {
    return this.#end.signal.aborted;
  }

  #newModel(): MapModel {
    return new MapModel(this.#services.store.getState().config?.workload.dataset === "colours");
  }

  #canAsk(): boolean {
    const { runId, config, runError } = this.#services.store.getState();
    const isResting = runId === this.#cooldown.runId && performance.now() < this.#cooldown.until;
    return !isResting && !this.#isLayingOut && config !== undefined && runError === undefined;
  }

  #fetchItems(): Promise<Holdings | ShardedItems> {
    const { session, store } = this.#services;
    const state = store.getState();
    if (this.#model.isColourMap !== (state.config?.workload.dataset === "colours")) this.#model = this.#newModel();
    const { cursor } = this.#model;
    return isShardOverview(state) ? session.query("storeItems", cursor) : session.query("holdings", cursor);
  }

  async #applyItems(holdings: Holdings | ShardedItems): Promise<void> {
    const { runId } = this.#services.store.getState();
    if ("shards" in holdings) this.#cooldown = { until: performance.now() + DELAY_PER_ITEM_MS * holdings.size, runId };
    this.#isLayingOut = true;
    try {
      this.#model.update(holdings);
      await this.#layOut();
      this.#publish();
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#isLayingOut = false;
    }
  }

  #fail(error: unknown): void {
    // The error of an aborted computation also ends here, after the map was closed.
    if (!this.#isClosed) this.#store.setState({ loadStatus: { kind: "failed", problem: errorMessage(error) } });
  }

  /** Computes positions for a new run. If that fails, the next answer of the session tries again. */
  async #layOut(): Promise<void> {
    const model = this.#model;
    if (model.isLaidOut || model.size === 0) return;
    this.#arrangeAbort?.abort();
    // The result of an arrangement for the former run is no longer needed.
    this.#arrangeAbort = undefined;
    this.#store.setState({ arrangement: { kind: "none" } });
    const workload = this.#services.store.getState().config?.workload;
    const keptFraction = arrangeProducts(model, workload?.embedding);
    if (keptFraction !== undefined) {
      this.#store.setState({ arrangement: { kind: "arranged", keptFraction } });
      return;
    }
    const report = (progress: number) => {
      if (!this.#isClosed) this.#store.setState({ loadStatus: { kind: "layingOut", progress, itemCount: model.size } });
    };
    report(0);
    const plane = await runPca(model.rows, model.dimension, report, this.#end.signal);
    model.layOut(plane);
    shareLayout(workload?.dataset, { plane });
    if (model.size >= ARRANGEMENT_ITEM_RANGE.fewest && model.size <= ARRANGEMENT_ITEM_RANGE.most)
      void this.#arrange(model, workload?.dataset);
  }

  /** Computes an arrangement in which similar items are near each other, while the map shows the first positions. */
  async #arrange(model: MapModel, dataset: DatasetName | undefined): Promise<void> {
    const control = new AbortController();
    this.#arrangeAbort = control;
    const ids = [...model.ids];
    const { signal } = control;
    const report = (arrangement: ArrangementStatus) => {
      if (!this.#isClosed && this.#arrangeAbort === control) this.#store.setState({ arrangement });
    };
    report({ kind: "working", progress: 0 });
    try {
      const onProgress = (progress: number) => report({ kind: "working", progress });
      const worker = new Worker(new URL("./arrangementWorker.ts", import.meta.url), { type: "module", name: "places" });
      const request = { rows: model.rows.slice(), dimension: model.dimension };
      const { coordinates, keptFraction } = await runWorkerTask<ArrangementResult>(worker, request, onProgress, signal);
      applyLayout(model, { ids, coordinates });
      shareLayout(dataset, { ids, coordinates });
      report({ kind: "arranged", keptFraction });
      if (this.#model === model) this.#publish();
    } catch (error) {
      report(signal.aborted ? { kind: "cancelled" } : { kind: "failed", problem: errorMessage(error) });
    }
  }

  #publish(): void {
    if (this.#isClosed) return;
    this.#store.setState({ loadStatus: { kind: "shown" }, version: this.#model.version });
    this.#onChange(this.#model);
  }
}
