/**
 * Asks the session for the items, about four times per second while the run plays. Products have places that were
 * computed ahead. Others are placed on a plane, until a better arrangement is found.
 */

import { errorWords } from "../../../base/wording.ts";
import { shopPlaces } from "../../../data/places/shopPlaces.ts";
import { showsShards } from "../../store/shownShard.ts";
import type { AppServices } from "../appContext.ts";
import { findPlane } from "./findPlane.ts";
import { workerResult } from "./longWork.ts";
import { MapModel, type Spots } from "./mapModel.ts";
import type { Arrangement, MapStore } from "./mapStore.ts";
import type { FoundPlaces } from "./placesWorker.ts";

/** Numbers of items for which an arrangement is computed. Fewer items do not need it; more would take minutes. */
const ARRANGED = { fewest: 24, most: 10_000 } as const;

const INTERVAL = 250;
/** Pause between two requests, in real milliseconds for each item of a store: 50,000 items take long to draw. */
const REST_PER_ITEM = 0.04;

export class MapFeed {
  readonly #services: AppServices;
  readonly #store: MapStore;
  readonly #onChange: (model: MapModel) => void;
  readonly #timer: ReturnType<typeof setInterval>;
  #model: MapModel;
  #askedAt = "";
  #isAsking = false;
  /** No items are requested until this real time in milliseconds, as long as the same run is open. */
  #rest = { until: 0, runId: -1 };
  readonly #end = new AbortController();
  #arranging: AbortController | undefined;

  constructor(services: AppServices, store: MapStore, onChange: (model: MapModel) => void) {
    this.#services = services;
    this.#store = store;
    this.#onChange = onChange;
    this.#model = this.#newModel();
    this.#timer = setInterval(() => void this.#ask(), INTERVAL);
    void this.#ask();
  }

  get model(): MapModel {
    return this.#model;
  }

  close(): void {
    this.#end.abort();
    this.#arranging?.abort();
    clearInterval(this.#timer);
  }

  cancelArranging(): void {
    this.#arranging?.abort();
  }

  get #isClosed(): boolean {
    return this.#end.signal.aborted;
  }

  #newModel(): MapModel {
    return new MapModel(this.#services.store.getState().config?.workload.dataset === "colours");
  }

  async #ask(): Promise<void> {
    const { runId, virtualNow, runHash, config, failure } = this.#services.store.getState();
    const place = `${runId} ${virtualNow} ${runHash}`;
    if (runId === this.#rest.runId && performance.now() < this.#rest.until) return;
    if (this.#isAsking || this.#isClosed || place === this.#askedAt || config === undefined || failure !== undefined)
      return;
    this.#isAsking = true;
    try {
      if (this.#model.isOfColours !== (config.workload.dataset === "colours")) this.#model = this.#newModel();
      const { session, store } = this.#services;
      const { known } = this.#model;
      const holdings = showsShards(store.getState())
        ? await session.ask("storeItems", known)
        : await session.ask("holdings", known);
      this.#askedAt = place;
      if (this.#isClosed) return;
      this.#model.take(holdings);
      if ("shards" in holdings) this.#rest = { until: performance.now() + REST_PER_ITEM * holdings.size, runId };
      await this.#layOut();
      this.#show();
    } catch (error) {
      // The error of an aborted computation also ends here, after the map was closed.
      if (this.#isClosed) return;
      this.#store.setState({ stage: { kind: "failed", problem: errorWords(error) } });
    } finally {
      this.#isAsking = false;
    }
  }

  /** Computes positions for a new run. If that fails, the next answer of the session tries again. */
  async #layOut(): Promise<void> {
    const model = this.#model;
    if (model.isLaidOut || model.size === 0) return;
    this.#arranging?.abort();
    // The result of an arrangement for the former run is no longer needed.
    this.#arranging = undefined;
    this.#store.setState({ arrangement: { kind: "none" } });
    const embedding = this.#services.store.getState().config?.workload.embedding;
    const { placeOf, kept, all } = shopPlaces(embedding === "meaning" ? "meaning" : "letters");
    const ofShop: Spots = (_, { name }) => placeOf(name);
    if (2 * model.knownIn(ofShop) > model.size) {
      model.arrange(ofShop, all);
      this.#store.setState({ arrangement: { kind: "there", kept } });
      return;
    }
    const tell = (share: number) => {
      if (!this.#isClosed) this.#store.setState({ stage: { kind: "laying", share, items: model.size } });
    };
    tell(0);
    const plane = await findPlane(model.rows, model.dimension, tell, this.#end.signal);
    model.layOut(plane);
    if (model.size >= ARRANGED.fewest && model.size <= ARRANGED.most) void this.#arrange(model);
  }

  /** Computes an arrangement in which similar items are near each other, while the map shows the first positions. */
  async #arrange(model: MapModel): Promise<void> {
    const control = new AbortController();
    this.#arranging = control;
    const ids = [...model.ids];
    const { signal } = control;
    const tell = (arrangement: Arrangement) => {
      if (!this.#isClosed && this.#arranging === control) this.#store.setState({ arrangement });
    };
    tell({ kind: "working", share: 0 });
    try {
      const onProgress = (share: number) => tell({ kind: "working", share });
      const worker = new Worker(new URL("./placesWorker.ts", import.meta.url), { type: "module", name: "places" });
      const order = { rows: model.rows.slice(), dimension: model.dimension };
      const { places, kept } = await workerResult<FoundPlaces>(worker, order, onProgress, signal);
      const at = new Map(ids.map((id, position) => [id, position]));
      model.arrange((id) => {
        const position = at.get(id);
        return position === undefined ? undefined : [places[2 * position] ?? 0, places[2 * position + 1] ?? 0];
      }, places);
      tell({ kind: "there", kept });
      if (this.#model === model) this.#show();
    } catch (error) {
      tell(signal.aborted ? { kind: "cancelled" } : { kind: "failed", problem: errorWords(error) });
    }
  }

  #show(): void {
    if (this.#isClosed) return;
    this.#store.setState({ stage: { kind: "shown" }, version: this.#model.version });
    this.#onChange(this.#model);
  }
}
