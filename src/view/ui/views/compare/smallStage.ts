/** A small, non-interactive cluster diagram for one compared run. It shares its drawing code with the main stage. */

import { plural } from "../../../../base/formatText.ts";
import { nameOf } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { QueryPoints } from "../../../../model/protocol/replication/itemPoints.ts";
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import { formatList } from "../../../store/format.ts";
import { withCurrentMembers } from "../../../store/membership/membershipView.ts";
import { CanvasSurface } from "../../drawing/figures/canvasSurface.ts";
import { ClusterFigure, type StageUiState } from "../../drawing/figures/clusterFigure.ts";
import { describeController } from "../../drawing/figures/controllerText.ts";
import { LAZY_STAGE_FEATURES } from "../../drawing/figures/lazyStageFeatures.ts";
import { StageVectors } from "../../drawing/vectors/vectorLayer.ts";

/** A state without selection and focus, because a small stage has only one name for screen readers. */
const NO_SELECTION: StageUiState = {
  selection: undefined,
  message: undefined,
  scope: "plain",
  focusStops: { replica: 0, link: "", client: 0 },
  linksToSever: new Set(),
  showsLogTerms: false,
};

/** Size in CSS pixels of a stage whose element has no size, as in tests. */
const FALLBACK_SIZE: StageSize = { width: 420, height: 300 };

/**
 * Width in CSS pixels below which there is no space for clients, as on a phone that shows all runs at once.
 */
const TINY_WIDTH_PX = 200;

/** Shortest real time in milliseconds between two changes of the name for screen readers. */
const ARIA_LABEL_INTERVAL_MS = 500;

/** The state of all replicas in words, such as "r1 leads term 2, r2 follows and r3 is down". */
function describeReplicas(frame: Frame): string {
  const descriptions = withCurrentMembers(frame).replicas.map(
    ({ replicaId, alive, status, leaderless, membership }) => {
      const name = nameOf(replicaId);
      if (membership === "removed") return `${name} was removed`;
      if (!alive) return `${name} is down`;
      if (leaderless !== undefined)
        return `${name} is missing ${leaderless.staleItemCount === 0 ? "nothing" : plural(leaderless.staleItemCount, "item")}`;
      if (status.role === "leader") return `${name} is leader in term ${status.currentTerm}`;
      return status.role === "follower" ? `${name} is a follower` : `${name} is a candidate`;
    },
  );
  return frame.controller
    ? `${formatList(descriptions)}; ${describeController(frame.controller)}`
    : formatList(descriptions);
}

/**
 * Removes the per-replica counts of lost writes, which would seem to contradict the total that the comparison shows.
 * Lost entries are still crossed out in the logs.
 */
function withoutLossCounts(frame: Frame): Frame {
  return { ...frame, replicas: frame.replicas.map((replica) => ({ ...replica, doomedCount: 0 })) };
}

/** Draws a compared run into a container element. */
export class SmallStage {
  readonly #container: HTMLElement;
  readonly #title: string;
  readonly #figure: ClusterFigure;
  readonly #surface: CanvasSurface;
  /** Covers the empty stage until its first frame is drawn. */
  readonly #placeholder = document.createElement("p");
  readonly #lifetime = new AbortController();
  readonly #uiState: StageUiState;
  #frame: Frame | undefined;
  #nameUpdatedAt = Number.NEGATIVE_INFINITY;

  constructor(container: HTMLElement, title: string, queryPoints: QueryPoints) {
    this.#uiState = { ...NO_SELECTION, vectors: new StageVectors(queryPoints, this.#lifetime.signal) };
    this.#container = container;
    this.#title = title;
    const stage = document.createElement("div");
    stage.className = "stage";
    // Disable the buttons inherited from the main stage. The container's label describes the whole diagram.
    stage.toggleAttribute("inert");
    stage.setAttribute("aria-hidden", "true");
    const canvas = document.createElement("canvas");
    canvas.className = "stage-flights";
    const surface = document.createElement("div");
    surface.className = "stage-figure";
    stage.append(surface, canvas);
    this.#placeholder.className = "compare-placeholder fill-parent note";
    this.#placeholder.textContent = "Computing this run…";
    container.replaceChildren(stage, this.#placeholder);
    this.#figure = new ClusterFigure(surface, canvas, LAZY_STAGE_FEATURES);
    this.#surface = new CanvasSurface(stage, () => this.#draw(), { fallbackSize: FALLBACK_SIZE, maxPixelRatio: 2 });
  }

  /** Draws a frame, and updates the name for screen readers. */
  show(frame: Frame): void {
    this.#frame = withoutLossCounts(frame);
    this.#draw();
    this.#placeholder.remove();
    const now = performance.now();
    if (frame.isPlaying && now - this.#nameUpdatedAt < ARIA_LABEL_INTERVAL_MS) return;
    this.#nameUpdatedAt = now;
    this.#container.setAttribute("aria-label", `${this.#title}: ${describeReplicas(frame)}`);
  }

  destroy(): void {
    this.#lifetime.abort();
    this.#surface.destroy();
    this.#container.replaceChildren();
  }

  #draw(): void {
    if (this.#frame === undefined) return;
    const { size, palette, resolution, reducesMotion } = this.#surface;
    const isTiny = size.width < TINY_WIDTH_PX;
    const view = { size, palette, resolution, reducesMotion, isTouch: false, realNow: performance.now() };
    this.#figure.draw(isTiny ? { ...this.#frame, clients: [] } : this.#frame, view, this.#uiState);
  }
}
