/**
 * The one movement with which the ring makes room or closes. Replicas glide from the places where they are seen, those
 * that have left fade, and lines and messages come back once all have arrived. The layout is the new one from the start.
 */

import { withDistances } from "../../layout/distances.ts";
import { outsideKey, type StageCast } from "../../layout/stageCast.ts";
import { wholeLayout } from "../../layout/wholeLayout.ts";

const MOVE = { duration: 600, easing: "cubic-bezier(.3, 0, .1, 1)" };
const FADE = { duration: 1_200, easing: "ease-out" };

/** Moves the replicas of a stage when its members change, or their distances. */
class RingMovement {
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

  /** To be called before the replicas get their places for `cast`. Without `glides` they are there at once. */
  prepare(cast: StageCast, glides: boolean): void {
    const far = cast.far?.map(({ replicaId, step }) => `${replicaId}:${step}`);
    const members = `${cast.ring} ${outsideKey(cast)} ${cast.held === undefined ? far : "held"}`;
    const isChanged = members !== this.#members;
    this.#members = members;
    if (!isChanged) return;
    const replicas = [...this.#servers.querySelectorAll<HTMLElement>("[data-replica]")];
    const present = [...cast.ring, ...(cast.outside ?? []).map(({ replicaId }) => replicaId)].map(String);
    const focused = replicas.find((element) => element.matches(":focus"));
    // The focus would be lost with its replica.
    if (focused && !present.includes(focused.dataset.replica ?? "")) this.#surface.focus({ preventScroll: true });
    if (!glides || cast.held !== undefined || typeof this.#servers.animate !== "function") return;
    this.#before = new Map(replicas.map((element) => [element, element.getBoundingClientRect()]));
  }

  /** To be called once the replicas have their places. */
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

  /** The transformation that shows an element, which stands still, at the place `from`; undefined if it is there. */
  #wayBack(element: HTMLElement, from: DOMRect): string | undefined {
    for (const animation of element.getAnimations()) animation.cancel();
    const to = element.getBoundingClientRect();
    const pixels = to.width / element.offsetWidth;
    const x = (from.x + from.width / 2 - to.x - to.width / 2) / pixels;
    const y = (from.y + from.height / 2 - to.y - to.height / 2) / pixels;
    return Math.hypot(x, y) > 1 ? `translate(${x}px, ${y}px) scale(${from.width / to.width})` : undefined;
  }

  #glide(element: HTMLElement, from: DOMRect): boolean {
    const back = this.#wayBack(element, from);
    if (back !== undefined) element.animate({ transform: [back, "none"] }, MOVE);
    return back !== undefined;
  }

  #fade(element: HTMLElement, from: DOMRect): false {
    element.inert = true;
    element.removeAttribute("data-replica");
    this.#servers.prepend(element);
    const back = this.#wayBack(element, from) ?? "none";
    element.animate({ opacity: [0.6, 0], transform: [back, back] }, FADE).onfinish = () => element.remove();
    return false;
  }
}

/** The code that a stage needs once members change or the network is cut. The first picture has no such change, and loads without it. */
export const CHANGING_RING = { wholeLayout, withDistances, RingMovement };
