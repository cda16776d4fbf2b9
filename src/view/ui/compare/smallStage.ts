/** The small stage of a compared run. It is drawn like the large one, but does not react to the pointer. */
import { nameOf } from "../../../base/ids.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { StageSize } from "../../layout/stageSizes.ts";
import { list, plural } from "../../store/format.ts";
import { frameNow } from "../../store/roster.ts";
import { ClusterFigure, type StageInterest } from "../draw/clusterFigure.ts";
import { CHANGING_RING } from "../draw/ringMovement.ts";
import { Surface } from "../draw/surface.ts";

/** A state without selection and focus, because a small stage has only one name for screen readers. */
const NOBODY: StageInterest = {
  selection: undefined,
  hovered: undefined,
  message: undefined,
  scope: "plain",
  focusStops: { replica: 0, link: "", client: 0 },
  threatened: new Set(),
  readsLogs: false,
};

/** Size in CSS pixels of a stage whose element has no size, as in tests. */
const USUAL_SIZE: StageSize = { width: 420, height: 300 };

/**
 * Width in CSS pixels below which there is no room for clients and texts, as on a phone that shows all runs at once.
 */
const TINY = 200;

/** Shortest real time in milliseconds between two changes of the name for screen readers. */
const NAME_INTERVAL = 500;

/** The state of all replicas in words, such as "r1 leads term 2, r2 follows and r3 is down". */
function pictureWords(frame: Frame): string {
  const words = frameNow(frame).replicas.map(({ replicaId, alive, status, peer, membership }) => {
    const who = nameOf(replicaId);
    if (membership === "removed") return `${who} is removed`;
    if (!alive) return `${who} is down`;
    if (peer !== undefined) return `${who} lacks ${peer.lacks === 0 ? "nothing" : plural(peer.lacks, "item")}`;
    if (status.role === "leader") return `${who} leads term ${status.currentTerm}`;
    return status.role === "follower" ? `${who} follows` : `${who} stands for election`;
  });
  return list(words);
}

/**
 * The frame without the number of lost changes at each replica. The comparison says how many a run lost in all, and two
 * numbers for one word would seem to contradict each other. The log still shows the lost changes crossed out.
 */
function withoutLossCounts(frame: Frame): Frame {
  return { ...frame, replicas: frame.replicas.map((replica) => ({ ...replica, doomedCount: 0 })) };
}

/** Draws a compared run in a place of the page, until it is destroyed. */
export class SmallStage {
  readonly #place: HTMLElement;
  readonly #title: string;
  readonly #figure: ClusterFigure;
  readonly #stage: HTMLElement;
  readonly #surface: Surface;
  #frame: Frame | undefined;
  #namedAt = Number.NEGATIVE_INFINITY;

  constructor(place: HTMLElement, title: string) {
    this.#place = place;
    this.#title = title;
    const stage = document.createElement("div");
    stage.className = "stage";
    // On the large stage, the figures are buttons. Here they do nothing, and the name of the place describes all of
    // them.
    stage.toggleAttribute("inert");
    stage.setAttribute("aria-hidden", "true");
    const canvas = document.createElement("canvas");
    canvas.className = "stage-flights";
    const surface = document.createElement("div");
    surface.className = "stage-figure";
    stage.append(surface, canvas);
    place.replaceChildren(stage);
    this.#figure = new ClusterFigure(surface, canvas, CHANGING_RING);
    this.#stage = stage;
    this.#surface = new Surface(stage, () => this.#draw(), { usual: USUAL_SIZE, mostResolution: 2 });
  }

  /** Draws a frame, and updates the name for screen readers. */
  show(frame: Frame): void {
    this.#frame = withoutLossCounts(frame);
    this.#draw();
    const now = performance.now();
    if (frame.playing && now - this.#namedAt < NAME_INTERVAL) return;
    this.#namedAt = now;
    this.#place.setAttribute("aria-label", `${this.#title}: ${pictureWords(frame)}`);
  }

  destroy(): void {
    this.#surface.destroy();
    this.#place.replaceChildren();
  }

  #draw(): void {
    if (this.#frame === undefined) return;
    const { size, palette, resolution, isStill } = this.#surface;
    const isTiny = size.width < TINY;
    this.#stage.toggleAttribute("data-tiny", isTiny);
    const view = { size, palette, resolution, isStill, isTouch: false, realNow: performance.now() };
    this.#figure.draw(isTiny ? { ...this.#frame, clients: [] } : this.#frame, view, NOBODY);
  }
}
