/**
 * Animates a change of layout. Replicas slide from their current positions, removed ones fade out, and links and
 * messages reappear afterwards. The new layout applies at once; only CSS transforms are animated.
 */

import { withDistances } from "../../../layout/network/replicaDistances.ts";
import { computeFullLayout } from "../../../layout/stage/fullLayout.ts";
import { findProjectorGrowth } from "../../../layout/stage/projectorGrowth.ts";
import { nonVotersKey, type StageInput } from "../../../layout/stage/stageInput.ts";
import { createControllerFigure } from "./controllerFigure.ts";
import { STAGE_INDEX_INDICATOR } from "./indexFigure.ts";
import { createLeaderlessFigure } from "./leaderlessFigure.ts";
import { buildLeaderlessContext, buildLeaderlessViewModel } from "./leaderlessViewModel.ts";
import { createPartitionFigure } from "./partitionFigure.ts";
import { createQuorumArcFigure } from "./quorumArcFigure.ts";
import { createRegionFigure } from "./regionFigure.ts";

const MOVE = { duration: 600, easing: "cubic-bezier(.3, 0, .1, 1)" };
const FADE = { duration: 1_200, easing: "ease-out" };

/** Moves the replicas of a stage when its members change, or their distances. */
class RingTransition {
  readonly #surface: HTMLElement;
  readonly #servers: HTMLElement;
  readonly #lines: readonly Element[];
  #members = "";
  /** The replicas with their places on the screen before the layout changed; undefined while nothing has to move. */
  #before: ReadonlyMap<HTMLElement, DOMRect> | undefined;

  /** `servers` has the elements of the replicas, and `lines` are the layers that cannot move with them. */
  constructor(surface: HTMLElement, servers: HTMLElement, lines: readonly Element[]) {
    this.#surface = surface;
    this.#servers = servers;
    this.#lines = lines;
  }

  /** Call before applying the new layout. Nothing is animated unless `glides` is set. */
  prepare(cast: StageInput, glides: boolean): void {
    const far = cast.far?.map(({ replicaId, step }) => `${replicaId}:${step}`);
    const members = `${cast.ring} ${nonVotersKey(cast)} ${cast.held === undefined ? far : "held"}`;
    const isChanged = members !== this.#members;
    this.#members = members;
    if (!isChanged) return;
    const replicas = [...this.#servers.querySelectorAll<HTMLElement>("[data-replica]")];
    const present = [...cast.ring, ...(cast.outside ?? []).map(({ replicaId }) => replicaId)].map(String);
    const focused = replicas.find((element) => element.matches(":focus"));
    // Keep the focus on the stage when the focused replica is removed.
    if (focused && !present.includes(focused.dataset.replica ?? "")) this.#surface.focus({ preventScroll: true });
    if (!glides || cast.held !== undefined || typeof this.#servers.animate !== "function") return;
    this.#before = new Map(replicas.map((element) => [element, element.getBoundingClientRect()]));
  }

  /** Call after applying the new layout. */
  start(): void {
    const before = this.#before;
    if (before === undefined) return;
    this.#before = undefined;
    const moved = [...before].map(([element, from]) =>
      element.isConnected ? this.#glide(element, from) : this.#fade(element, from),
    );
    if (!moved.includes(true)) return;
    for (const layer of this.#lines) layer.animate({ opacity: [0, 0, 1] }, MOVE.duration);
  }

  /** Returns the transform that puts an element back at `from`, or undefined if it has not moved. */
  #inverseTransform(element: HTMLElement, from: DOMRect): string | undefined {
    for (const animation of element.getAnimations()) animation.cancel();
    const to = element.getBoundingClientRect();
    const pixels = to.width / element.offsetWidth;
    const x = (from.x + from.width / 2 - to.x - to.width / 2) / pixels;
    const y = (from.y + from.height / 2 - to.y - to.height / 2) / pixels;
    return Math.hypot(x, y) > 1 ? `translate(${x}px, ${y}px) scale(${from.width / to.width})` : undefined;
  }

  #glide(element: HTMLElement, from: DOMRect): boolean {
    const back = this.#inverseTransform(element, from);
    if (back !== undefined) element.animate({ transform: [back, "none"] }, MOVE);
    return back !== undefined;
  }

  #fade(element: HTMLElement, from: DOMRect): false {
    element.inert = true;
    element.removeAttribute("data-replica");
    this.#servers.prepend(element);
    const back = this.#inverseTransform(element, from) ?? "none";
    element.animate({ opacity: [0.6, 0], transform: [back, back] }, FADE).onfinish = () => element.remove();
    return false;
  }
}

/**
 * Stage code for membership changes, distances, partitions, regions, indexes, the controller and leaderless clusters.
 * Loaded lazily, because the first frame does not need it.
 */
export const LAZY_STAGE_FEATURES = {
  wholeLayout: computeFullLayout,
  withDistances,
  findProjectorGrowth,
  RingMovement: RingTransition,
  createQuorumArcFigure,
  createControllerFigure,
  createPartitionFigure,
  createRegionFigure,
  indexIndicator: STAGE_INDEX_INDICATOR,
  leaderless: {
    createFigure: createLeaderlessFigure,
    buildContext: buildLeaderlessContext,
    buildViewModel: buildLeaderlessViewModel,
  },
};
