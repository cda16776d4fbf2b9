/**
 * Animates a change of layout. Replicas slide from their current positions, removed ones fade out, and links and
 * messages reappear afterwards. The new layout applies at once; only CSS transforms are animated.
 */

import type { StageInput } from "../../../layout/stage/stageInput.ts";

const MOVE_ANIMATION = { duration: 600, easing: "cubic-bezier(.3, 0, .1, 1)" };
const FADE_ANIMATION = { duration: 1_200, easing: "ease-out" };

/** Moves the replicas of a stage when its members change, or their distances. */
export class RingTransition {
  readonly #surface: HTMLElement;
  readonly #replicaLayer: HTMLElement;
  readonly #lines: readonly Element[];
  #members = "";
  /** The replicas with their places on the screen before the layout changed; undefined while nothing has to move. */
  #previousRects: ReadonlyMap<HTMLElement, DOMRect> | undefined;

  /** `replicaLayer` has the elements of the replicas, and `lines` are the layers that cannot move with them. */
  constructor(surface: HTMLElement, replicaLayer: HTMLElement, lines: readonly Element[]) {
    this.#surface = surface;
    this.#replicaLayer = replicaLayer;
    this.#lines = lines;
  }

  /** Call before applying the new layout. Nothing is animated unless `isAnimated` is set. */
  prepare(input: StageInput, isAnimated: boolean): void {
    const distanceKeys = input.distantReplicas?.map(({ replicaId, latencyStep }) => `${replicaId}:${latencyStep}`);
    const members = `${input.ring} ${input.absentIds} ${input.dragged === undefined ? distanceKeys : "held"}`;
    const isChanged = members !== this.#members;
    this.#members = members;
    if (!isChanged) return;
    const replicas = [...this.#replicaLayer.querySelectorAll<HTMLElement>("[data-replica]")];
    const presentIds = input.ring.filter((id) => !input.absentIds?.includes(id)).map(String);
    const focusedReplica = replicas.find((element) => element.matches(":focus"));
    // Keep the focus on the stage when the focused replica is removed.
    if (focusedReplica && !presentIds.includes(focusedReplica.dataset.replica ?? ""))
      this.#surface.focus({ preventScroll: true });
    if (!isAnimated || input.dragged !== undefined || typeof this.#replicaLayer.animate !== "function") return;
    this.#previousRects = new Map(replicas.map((element) => [element, element.getBoundingClientRect()]));
  }

  /** Call after applying the new layout. */
  start(): void {
    const previousRects = this.#previousRects;
    if (previousRects === undefined) return;
    this.#previousRects = undefined;
    const didMove = [...previousRects].map(([element, from]) =>
      element.isConnected ? this.#glide(element, from) : this.#fade(element, from),
    );
    if (!didMove.includes(true)) return;
    for (const layer of this.#lines) layer.animate({ opacity: [0, 0, 1] }, MOVE_ANIMATION.duration);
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
    const inverse = this.#inverseTransform(element, from);
    if (inverse !== undefined) element.animate({ transform: [inverse, "none"] }, MOVE_ANIMATION);
    return inverse !== undefined;
  }

  #fade(element: HTMLElement, from: DOMRect): false {
    element.inert = true;
    element.removeAttribute("data-replica");
    this.#replicaLayer.prepend(element);
    const inverse = this.#inverseTransform(element, from) ?? "none";
    element.animate({ opacity: [0.6, 0], transform: [inverse, inverse] }, FADE_ANIMATION).onfinish = () =>
      element.remove();
    return false;
  }
}
