/** State shared by the main map and the minimaps. Batches changes into one repaint per animation frame. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { MapLoader } from "./mapLoader.ts";
import type { MapStore } from "./mapStore.ts";

/** Draws a map. Returns true when it has to be drawn again soon. */
export type MapPainter = (model: MapModel) => boolean;

/** The parts of the page's state that the maps draw. */
const OBSERVED_STATE_KEYS = ["pointedItem", "mapMark", "query", "comparison", "lessonProgress"] as const;

export class MapScene {
  readonly services: AppServices;
  readonly store: MapStore;
  readonly #feed: MapLoader;
  readonly #painters = new Set<MapPainter>();
  readonly #stops: (() => void)[] = [];
  #request = 0;

  constructor(services: AppServices, store: MapStore) {
    this.services = services;
    this.store = store;
    this.#showChosenReplica();
    this.#feed = new MapLoader(services, store, () => this.repaint());
    this.#stops.push(
      services.store.subscribe((next, before) => {
        if (OBSERVED_STATE_KEYS.some((key) => next[key] !== before[key])) this.repaint();
        if (next.replicas !== before.replicas || next.mapReplica !== before.mapReplica) this.#showChosenReplica();
      }),
      store.subscribe((next, before) => {
        if (
          next.shownReplica !== before.shownReplica ||
          next.listKind !== before.listKind ||
          next.droppedMarker !== before.droppedMarker
        )
          this.repaint();
      }),
    );
  }

  get model(): MapModel {
    return this.#feed.model;
  }

  /** Shows one replica on the main map. Choosing it again shows all replicas. */
  choose(replicaId: ReplicaId): void {
    this.services.store.getState().toggleMapReplica(replicaId);
  }

  readonly cancelArranging = (): void => this.#feed.cancelArranging();

  /** Calls `painter` on the animation frame after each change. Returns an unsubscribe function. */
  listen(painter: MapPainter): () => void {
    this.#painters.add(painter);
    this.repaint();
    return () => this.#painters.delete(painter);
  }

  repaint(): void {
    if (this.#request !== 0) return;
    this.#request = requestAnimationFrame(() => {
      this.#request = 0;
      const { model } = this;
      let isUnfinished = false;
      for (const painter of this.#painters) if (painter(model)) isUnfinished = true;
      if (isUnfinished) this.repaint();
    });
  }

  /** When a run has fewer replicas, the large map must not show one that no longer exists. */
  #showChosenReplica(): void {
    const { replicas, mapReplica } = this.services.store.getState();
    const shownReplica = replicas.find(({ replicaId }) => replicaId === mapReplica)?.replicaId ?? "all";
    if (shownReplica !== this.store.getState().shownReplica) this.store.setState({ shownReplica });
  }

  close(): void {
    this.#feed.close();
    for (const stop of this.#stops) stop();
    cancelAnimationFrame(this.#request);
    this.services.store.getState().pointAtItem(undefined);
  }
}
