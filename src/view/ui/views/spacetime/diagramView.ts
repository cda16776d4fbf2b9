/** Controls the space-time diagram's canvas, outside React. */
import { type D3ZoomEvent, select, type ZoomBehavior, zoom, zoomIdentity, zoomTransform } from "d3";
import { formatClock } from "../../../../base/formatTime.ts";
import { type Address, isReplica } from "../../../../base/ids.ts";
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import {
  buildLifelineIntervals,
  buildMessageArrows,
  type LifelineInterval,
  layoutLifelines,
  type MessageArrow,
  maxTravelTime,
  type RunSegment,
  type TimeScale,
  timeScale,
} from "../../../layout/events/spacetime.ts";
import {
  type DiagramHit,
  hitTestDiagram,
  layoutSpacetime,
  type SpacetimeLayout,
  type TimeDirection,
} from "../../../layout/events/spacetimeLayout.ts";
import { CanvasSurface, prepareCanvas } from "../../drawing/figures/canvasSurface.ts";
import { stableTermHues } from "../../drawing/figures/termHues.ts";
import { dismissOnEscape } from "../../shared/browser/dismissTooltips.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { buildDisplayList, type DiagramHighlights } from "./displayList.ts";
import { EventLoader } from "./eventLoader.ts";
import { type DiagramPicture, paintDiagram } from "./paintDiagram.ts";
import type { SpacetimeStore } from "./spacetimeStore.ts";

/** Free space around the diagram in CSS pixels, for both directions of time. */
const INSETS = { right: { left: 40, top: 8, after: 26 }, down: { left: 66, top: 28, after: 6 } } as const;
/** Leaves space for the controller's name, and for its decisions above its line. */
const CONTROLLER_INSETS = { ...INSETS, right: { ...INSETS.right, left: 76, top: 18 } } as const;
/** Size in CSS pixels of a diagram whose element has no size, as in tests. */
const FALLBACK_SIZE = { width: 800, height: 480 };
/** Position of the playhead in a visible part that follows it, from 0 to 1. */
const PLAYHEAD_FRACTION = 0.84;
/** Initial zoom: CSS pixels for a virtual millisecond, or for a quarter of the step between evenly spaced events. */
const INITIAL_ZOOM = 1.8;
/** In the same unit as {@link INITIAL_ZOOM}. */
const ZOOM_RANGE: [number, number] = [0.002, 80];
/** How much playback time stays visible behind the playhead, because events load with a delay. */
const MIN_VISIBLE_HISTORY_MS = 2_000;
/** Shortest real time in milliseconds between two updates of the list beside the diagram. */
const LIST_UPDATE_INTERVAL_MS = 250;

interface DiagramParts {
  readonly services: AppServices;
  readonly diagram: SpacetimeStore;
  readonly surface: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly onPoint: (pointed: DiagramHit | undefined) => void;
  readonly onChoose: (pointed: DiagramHit) => void;
}

/** A loaded part of the run with everything that is computed from it only once. */
interface Scene {
  readonly passage: RunSegment;
  readonly arrows: readonly MessageArrow[];
  readonly longestTravel: number;
  readonly intervals: readonly LifelineInterval[];
}

/**
 * Draws the space-time diagram after each frame or change. It also follows the playhead, handles moving and zooming
 * along the timeline, and finds what is under the pointer. React renders the containers, but not for each frame.
 */
export class DiagramView {
  readonly #parts: DiagramParts;
  readonly #feed: EventLoader;
  readonly #zoom: ZoomBehavior<HTMLElement, unknown>;
  readonly #ends: (() => void)[] = [];
  readonly #surface: CanvasSurface;
  #scene: Scene;
  #scale: TimeScale;
  #plan: SpacetimeLayout | undefined;
  #pointed: DiagramHit | undefined;
  #reportedAt = 0;
  /** The pending animation frame; undefined while the picture is up to date. */
  #handle: number | undefined;
  #isDestroyed = false;

  constructor(parts: DiagramParts) {
    this.#parts = parts;
    const { services, diagram, surface } = parts;
    this.#feed = new EventLoader(services, () => this.#take(this.#feed.passage));
    this.#scene = sceneOf(this.#feed.passage);
    this.#scale = timeScale(this.#feed.passage, diagram.getState().spacing);
    this.#surface = new CanvasSurface(surface, () => this.#refit(), { fallbackSize: FALLBACK_SIZE, maxPixelRatio: 2 });
    this.#zoom = zoom<HTMLElement, unknown>()
      .scaleExtent(ZOOM_RANGE)
      .on("zoom", (event: D3ZoomEvent<HTMLElement, unknown>) => this.#zoomed(event));
    select(surface).call(this.#zoom).on("dblclick.zoom", null).property("__zoom", zoomIdentity.scale(INITIAL_ZOOM));
    this.#listen();
    this.#refit();
    this.#update();
  }

  destroy(): void {
    for (const end of this.#ends) end();
    this.#feed.close();
    this.#isDestroyed = true;
    if (this.#handle !== undefined) cancelAnimationFrame(this.#handle);
    select(this.#parts.surface).on(".zoom", null);
    this.#parts.services.store.getState().hoverMessage(undefined);
  }

  /** The visible part of the diagram, as the canvas and files show it; undefined before it was first drawn. */
  picture(): DiagramPicture | undefined {
    return this.#plan && this.#pictureOf(this.#plan, this.#lines());
  }

  #pictureOf(plan: SpacetimeLayout, lines: DiagramPicture["lines"]): DiagramPicture {
    const { services, diagram } = this.#parts;
    const { palette, size } = this.#surface;
    const hues = stableTermHues(services.store.getState().lanes.leaderships);
    const drawing = buildDisplayList(plan, { ...palette, hues }, this.#emphasis());
    return { plan, drawing, lines, plot: this.#plot(), size, palette, isEven: diagram.getState().spacing === "even" };
  }

  /** Zooms by `factor` around the middle of the window. */
  zoomBy(factor: number): void {
    select(this.#parts.surface).call(this.#zoom.scaleBy, factor, this.#middle());
  }

  /** Moves the visible part by `share` of its length, back in time if negative. */
  panBy(share: number): void {
    const { length } = this.#plot();
    this.#parts.diagram.setState({ isFollowing: false });
    this.#setOffset(this.#zoomedNow.offset - share * length);
  }

  /** Centres the view on `at`, in virtual microseconds. */
  show(at: number): void {
    this.#parts.diagram.setState({ isFollowing: false });
    this.#setOffset(this.#plot().length / 2 - this.#scale.positionOf(at) * this.#zoomedNow.pixels);
  }

  get #direction(): TimeDirection {
    const { width, height } = this.#surface.size;
    return this.#parts.diagram.getState().direction ?? (width >= height * 0.9 ? "right" : "down");
  }

  get #zoomedNow() {
    const { k, x, y } = zoomTransform(this.#parts.surface);
    return { pixels: k, offset: this.#direction === "right" ? x : y };
  }

  #middle(): [number, number] {
    const { left, top, length, breadth } = this.#plot();
    return this.#direction === "right" ? [left + length / 2, top] : [left + breadth / 2, top + length / 2];
  }

  /** The area of the diagram on the canvas: its corner, its length along the timeline, and its breadth. */
  #plot() {
    const direction = this.#direction;
    const { left, top, after } = (this.#hasController ? CONTROLLER_INSETS : INSETS)[direction];
    const [width, height] = [this.#surface.size.width - left, this.#surface.size.height - top];
    return direction === "right"
      ? { left, top, length: width, breadth: height - after }
      : { left, top, length: height - after, breadth: width };
  }

  get #hasController(): boolean {
    return this.#parts.services.frames.latest?.controller !== undefined;
  }

  #lines(): ReadonlyMap<Address, number> {
    const { config, replicas = [] } = this.#parts.services.frames.latest ?? {};
    // Replicas that have left keep their lifelines, because the diagram shows the past.
    return layoutLifelines(replicas.length, config?.workload.clients ?? 0, this.#plot().breadth, this.#hasController);
  }

  #listen(): void {
    const { services, diagram, surface } = this.#parts;
    const redraw = () => this.#requestUpdate();
    const attached = new AbortController();
    const { signal } = attached;
    surface.addEventListener("pointermove", (event) => this.#point(event), { signal });
    surface.addEventListener("pointerleave", () => this.#pointAt(undefined), { signal });
    surface.addEventListener("click", (event) => this.#choose(event), { signal });
    this.#ends.push(
      () => attached.abort(),
      dismissOnEscape(() => {
        if (this.#pointed === undefined) return false;
        this.#pointAt(undefined);
        return true;
      }),
      () => this.#surface.destroy(),
      services.frames.subscribe(redraw),
      services.store.subscribe((now, before) => {
        const isMoved = now.hoveredReplica !== before.hoveredReplica || now.hoveredMessage !== before.hoveredMessage;
        if (isMoved || now.selection !== before.selection || now.spacetimeSelection !== before.spacetimeSelection)
          redraw();
      }),
      diagram.subscribe((now, before) => {
        if (now.spacing !== before.spacing) this.#respace();
        if (now.direction !== before.direction) this.#turn();
        if (now.window === before.window) redraw();
      }),
    );
  }

  #refit(): void {
    this.#requestUpdate();
    this.#parts.diagram.setState({ shown: this.#direction });
  }

  #take(passage: RunSegment): void {
    this.#scene = sceneOf(passage);
    this.#scale = timeScale(passage, this.#parts.diagram.getState().spacing);
    this.#parts.diagram.setState({ passage });
  }

  /** Applies a new event spacing, keeping the same time in the centre. */
  #respace(): void {
    const { passage, spacing, isFollowing } = this.#parts.diagram.getState();
    const { from, to } = this.#plan ?? { from: 0, to: 0 };
    this.#scale = timeScale(passage, spacing);
    if (!isFollowing) this.show((from + to) / 2);
  }

  /** Applies a new time direction, keeping the same start time. */
  #turn(): void {
    const { from } = this.#plan ?? { from: 0 };
    this.#parts.diagram.setState({ shown: this.#direction });
    this.#setOffset(-this.#scale.positionOf(from) * this.#zoomedNow.pixels);
  }

  #zoomed({ sourceEvent }: D3ZoomEvent<HTMLElement, unknown>): void {
    if (sourceEvent !== null && sourceEvent !== undefined) this.#parts.diagram.setState({ isFollowing: false });
    this.#requestUpdate();
  }

  #setOffset(offset: number): void {
    const { surface } = this.#parts;
    const { k } = zoomTransform(surface);
    const moved = this.#direction === "right" ? zoomIdentity.translate(offset, 0) : zoomIdentity.translate(0, offset);
    select(surface).call(this.#zoom.transform, moved.scale(k));
  }

  /** Zooms out while the run plays fast, so that the events loaded so far are visible. */
  #widen({ isPlaying, playbackRate }: Frame): void {
    const { surface, diagram } = this.#parts;
    if (!isPlaying || diagram.getState().spacing !== "true") return;
    const most = (this.#plot().length * PLAYHEAD_FRACTION) / (MIN_VISIBLE_HISTORY_MS * playbackRate);
    if (this.#zoomedNow.pixels > most) select(surface).call(this.#zoom.scaleTo, most);
  }

  #follow(now: number): void {
    const offset = this.#plot().length * PLAYHEAD_FRACTION - this.#scale.positionOf(now) * this.#zoomedNow.pixels;
    if (Math.abs(offset - this.#zoomedNow.offset) > 0.25) this.#setOffset(offset);
  }

  #requestUpdate(): void {
    if (this.#isDestroyed) return;
    this.#handle ??= requestAnimationFrame(() => {
      this.#handle = undefined;
      this.#update();
    });
  }

  #update(): void {
    const frame = this.#parts.services.frames.latest;
    if (frame === undefined) return;
    if (this.#parts.diagram.getState().isFollowing) {
      this.#widen(frame);
      this.#follow(frame.virtualNow);
    }
    this.#draw(frame.virtualNow);
  }

  #emphasis(): DiagramHighlights {
    const { answer } = this.#parts.diagram.getState();
    const {
      hoveredReplica: hovered,
      hoveredMessage,
      selection,
      spacetimeSelection: chosen,
    } = this.#parts.services.store.getState();
    const past =
      answer.kind !== "told"
        ? undefined
        : {
            events: new Set(answer.explanation.events.map(({ id }) => id)),
            messages: new Set(answer.explanation.messages.map(({ id }) => id)),
          };
    const chosenFlight = chosen?.kind === "message" ? chosen.flight : undefined;
    const onStage = selection?.kind === "message" ? selection.messageId : undefined;
    return {
      past,
      message:
        this.#pointed?.kind === "message"
          ? this.#pointed.arrow.message.id
          : (hoveredMessage ?? chosenFlight ?? onStage),
      event:
        this.#pointed?.kind === "event" ? this.#pointed.event.id : chosen?.kind === "event" ? chosen.event : undefined,
      replica: hovered ?? (selection?.kind === "replica" ? selection.replicaId : undefined),
    };
  }

  #draw(now: number): void {
    const { passage, ...scene } = this.#scene;
    const lines = this.#lines();
    const plan = layoutSpacetime({
      ...scene,
      events: passage.events,
      scale: this.#scale,
      zoom: this.#zoomedNow,
      direction: this.#direction,
      length: this.#plot().length,
      lines,
    });
    this.#plan = plan;
    const context = prepareCanvas(this.#parts.canvas, this.#surface);
    if (context !== null) paintDiagram(context, this.#pictureOf(plan, lines), now);
    this.#feed.want(plan.from, plan.to);
    this.#report(plan);
  }

  #report({ from, to }: SpacetimeLayout): void {
    if (performance.now() - this.#reportedAt < LIST_UPDATE_INTERVAL_MS) {
      const reported = this.#parts.diagram.getState().window;
      // No further frame may come, so try again until the list has the final range.
      if (reported.from !== from || reported.to !== to) this.#requestUpdate();
      return;
    }
    this.#reportedAt = performance.now();
    const { diagram, services, surface } = this.#parts;
    const { window } = diagram.getState();
    const end = services.frames.latest?.extent.end ?? 0;
    surface.setAttribute("aria-valuemax", String(end / 1_000_000));
    surface.setAttribute("aria-valuenow", String(Math.max(0, from) / 1_000_000));
    const words = [from, to].map((at) => formatClock(micros(Math.max(0, at))));
    surface.setAttribute("aria-valuetext", `from ${words[0]} to ${words[1]}`);
    if (window.from !== from || window.to !== to) diagram.setState({ window: { from, to } });
  }

  #pointedBy(event: PointerEvent | MouseEvent): DiagramHit | undefined {
    if (this.#plan === undefined) return undefined;
    const box = this.#parts.surface.getBoundingClientRect();
    const { left, top } = this.#plot();
    const point = { x: event.clientX - box.left - left, y: event.clientY - box.top - top };
    const isTouch = event instanceof PointerEvent && event.pointerType === "touch";
    return hitTestDiagram(this.#plan, point, isTouch ? 1.8 : 1);
  }

  #point(event: PointerEvent): void {
    if (event.pointerType !== "touch" && event.buttons === 0) this.#pointAt(this.#pointedBy(event));
  }

  #pointAt(pointed: DiagramHit | undefined): void {
    const { surface, services, onPoint } = this.#parts;
    this.#pointed = pointed;
    this.#requestUpdate();
    surface.toggleAttribute("data-on-something", pointed !== undefined);
    const who = pointed?.kind === "event" ? pointed.event.actor : pointed?.arrow.message.to;
    services.store.getState().hover(who !== undefined && isReplica(who) ? who : undefined);
    services.store.getState().hoverMessage(pointed?.kind === "message" ? pointed.arrow.message.id : undefined);
    onPoint(pointed);
  }

  #choose(event: MouseEvent): void {
    // The browser also reports a click at the end of dragging, which must not select anything.
    if (event.defaultPrevented) return;
    const pointed = this.#pointedBy(event);
    if (pointed !== undefined) this.#parts.onChoose(pointed);
  }
}

function sceneOf(passage: RunSegment): Scene {
  const arrows = buildMessageArrows(passage);
  return { passage, arrows, longestTravel: maxTravelTime(arrows), intervals: buildLifelineIntervals(passage) };
}
