/**
 * Input handling for the timeline. Hovering inspects values and clicking seeks. Dragging the playhead or ruler scrubs,
 * dragging elsewhere pans, and the wheel or a pinch zooms. Every gesture has a keyboard equivalent.
 */
import { micros, seconds } from "../../../../base/units.ts";
import { seekBy, seekTo } from "../../../controllers/timeline/seek.ts";
import { cursorStep, type TimeWindow, timeToX, xToTime } from "../../../layout/timeline/timeWindow.ts";
import { actionById } from "../../shared/actions/actions.ts";
import type { ActionId } from "../../shared/actions/actionTypes.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import type { AxisStore, RowName } from "./axisStore.ts";

/** Times are in virtual microseconds, and the width is in CSS pixels. */
export interface AxisViewport {
  readonly window: TimeWindow;
  readonly width: number;
  /** The furthest time the run has reached, where the axis ends. */
  readonly now: number;
  /** The time currently displayed. */
  readonly playhead: number;
}

interface GestureParts {
  readonly store: AxisStore;
  readonly getViewport: () => AxisViewport;
  readonly rowAt: (y: number) => RowName;
  readonly services: AppServices;
}

/** Shortest distance in CSS pixels by which a pressed pointer has to move to count as a drag. */
const DRAG_THRESHOLD_PX = 4;

/** Distance in CSS pixels from the playhead within which a pointer can drag it. */
const GRAB_RADIUS_PX = { mouse: 9, touch: 20 };

/** Virtual time by which an arrow key moves the playhead while Shift is held. */
const SHIFT_SEEK_MICROS: number = seconds(1);

/** Strength of the zoom: the exponent for each pixel that a wheel scrolls, and the factor for one press of + or -. */
const WHEEL_RATE = 0.0016;
const KEY_FACTOR = 1.6;

/** Attaches the gestures of the timeline to `surface`. The returned function removes them. */
export function attachAxisGestures(surface: HTMLElement, parts: GestureParts): () => void {
  const lifetime = new AbortController();
  attachPointer(surface, parts, lifetime.signal);
  attachWheel(surface, parts, lifetime.signal);
  attachKeys(surface, parts, lifetime.signal);
  return () => lifetime.abort();
}

function seek({ services }: GestureParts, at: number): void {
  void seekTo(services, micros(Math.round(at)));
}

function localX(surface: HTMLElement, event: { readonly clientX: number }): number {
  return event.clientX - surface.getBoundingClientRect().left;
}

/** The pressed pointers by their ids, with their horizontal positions on the surface in CSS pixels. */
class HeldPointers {
  readonly #xByPointer = new Map<number, number>();
  /** True after one of the pointers has moved far enough to be a drag. */
  isDragging = false;

  get count(): number {
    return this.#xByPointer.size;
  }

  get centre(): number {
    return [...this.#xByPointer.values()].reduce((sum, x) => sum + x, 0) / Math.max(1, this.count);
  }

  get spread(): number {
    return this.count < 2 ? 0 : Math.max(...this.#xByPointer.values()) - Math.min(...this.#xByPointer.values());
  }

  set(id: number, x: number): void {
    this.#xByPointer.set(id, x);
  }

  /** True when the pointer `id` is pressed and has moved far enough to be a drag, now or earlier. */
  hasBecomeDrag(id: number, x: number): boolean {
    const startX = this.#xByPointer.get(id);
    if (startX === undefined) return false;
    this.isDragging = this.isDragging || Math.abs(x - startX) >= DRAG_THRESHOLD_PX;
    return this.isDragging;
  }

  /** Removes the pointer `id`. Returns true if it was pressed without a drag. */
  release(id: number): boolean {
    const wasTap = this.#xByPointer.delete(id) && !this.isDragging;
    if (this.count === 0) this.isDragging = false;
    return wasTap;
  }
}

function attachPointer(surface: HTMLElement, parts: GestureParts, signal: AbortSignal): void {
  const { store, getViewport, rowAt } = parts;
  const pointers = new HeldPointers();
  let isScrubbing = false;
  const scrubTo = (event: PointerEvent) => {
    const { window, width, now } = getViewport();
    store.getState().setCursor(undefined);
    seek(parts, Math.min(Math.max(0, xToTime(window, width, localX(surface, event))), now));
  };
  const isOnHandle = (event: PointerEvent) => {
    const { window, width, playhead } = getViewport();
    const { top } = surface.getBoundingClientRect();
    const grabRadius = event.pointerType === "touch" ? GRAB_RADIUS_PX.touch : GRAB_RADIUS_PX.mouse;
    const isOnPlayhead = Math.abs(localX(surface, event) - timeToX(window, width, playhead)) <= grabRadius;
    return isOnPlayhead || rowAt(event.clientY - top) === "ruler";
  };
  const inspectAtPointer = (event: PointerEvent) => {
    const { top } = surface.getBoundingClientRect();
    store.getState().setCursor({ kind: "pointer", x: localX(surface, event), row: rowAt(event.clientY - top) });
  };
  const onDrag = (event: PointerEvent) => {
    const x = localX(surface, event);
    if (!pointers.hasBecomeDrag(event.pointerId, x)) return;
    const { window, width, now } = getViewport();
    const { centre, spread } = pointers;
    pointers.set(event.pointerId, x);
    store.getState().panBy(((centre - pointers.centre) / width) * window.span, now);
    if (spread === 0) return;
    store.getState().zoomBy(spread / Math.max(1, pointers.spread), xToTime(window, width, pointers.centre), now);
  };
  const release = (event: PointerEvent) => {
    const wasTap = pointers.release(event.pointerId);
    if (event.type === "pointerup" && (wasTap || isScrubbing)) scrubTo(event);
    isScrubbing = false;
  };
  const press = (event: PointerEvent) => {
    if (event.button !== 0) return;
    surface.setPointerCapture(event.pointerId);
    pointers.set(event.pointerId, localX(surface, event));
    isScrubbing = pointers.count === 1 && isOnHandle(event);
  };
  const move = (event: PointerEvent) => {
    if (isScrubbing && pointers.hasBecomeDrag(event.pointerId, localX(surface, event))) {
      scrubTo(event);
      return;
    }
    onDrag(event);
    surface.classList.toggle("is-on-handle", pointers.count === 0 && isOnHandle(event));
    if (event.pointerType !== "touch") inspectAtPointer(event);
  };
  const leave = (event: PointerEvent) => {
    if (event.pointerType !== "touch") store.getState().setCursor(undefined);
  };
  surface.addEventListener("pointerdown", press, { signal });
  surface.addEventListener("pointermove", move, { signal });
  surface.addEventListener("pointerup", release, { signal });
  surface.addEventListener("pointercancel", release, { signal });
  surface.addEventListener("pointerleave", leave, { signal });
}

function attachWheel(surface: HTMLElement, { store, getViewport }: GestureParts, signal: AbortSignal): void {
  // In an iframe, leave the unmodified wheel to scroll the embedding page.
  const isFramed = globalThis.parent !== globalThis.self;
  const onWheel = (event: WheelEvent) => {
    const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    if (isFramed && !isSideways && !event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    const { window, width, now } = getViewport();
    const unit = event.deltaMode === 1 ? 16 : 1;
    if (isSideways) {
      const sideways = event.deltaX === 0 ? event.deltaY : event.deltaX;
      store.getState().panBy(((sideways * unit) / width) * window.span, now);
      return;
    }
    // Browsers report a pinch on a touchpad as a wheel event with the control key, in smaller steps.
    const rate = event.ctrlKey ? 6 * WHEEL_RATE : WHEEL_RATE;
    const anchor = xToTime(window, width, localX(surface, event));
    store.getState().zoomBy(Math.exp(event.deltaY * unit * rate), anchor, now);
  };
  // The listener is not passive, because it has to prevent scrolling of the page.
  surface.addEventListener("wheel", onWheel, { signal, passive: false });
}

function attachKeys(surface: HTMLElement, parts: GestureParts, signal: AbortSignal): void {
  const { store } = parts;
  const press = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { now } = parts.getViewport();
    const at = cursorTime(parts);
    const goal = cursorTimeForKey(event, parts, at);
    if (goal !== undefined) store.getState().readInstant(goal, now);
    else if (handleSeekKey(event, parts)) store.getState().setCursor(undefined);
    else if (event.key === "Enter") seek(parts, at);
    else if (event.key === "+" || event.key === "=") store.getState().zoomBy(1 / KEY_FACTOR, at, now);
    else if (event.key === "-") store.getState().zoomBy(KEY_FACTOR, at, now);
    else if (event.key === "Escape" && store.getState().cursor !== undefined) store.getState().setCursor(undefined);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  surface.addEventListener("keydown", press, { signal });
  surface.addEventListener("blur", () => store.getState().setCursor(undefined), { signal });
}

/** The time being inspected with the pointer or keyboard, or else the playhead's time. */
function cursorTime({ store, getViewport }: GestureParts): number {
  const { cursor } = store.getState();
  const { window, width, now, playhead } = getViewport();
  if (cursor === undefined) return playhead;
  return cursor.kind === "instant" ? cursor.at : Math.min(now, xToTime(window, width, cursor.x));
}

/** The ids of the page's actions that keys on the axis stand for. */
const KEY_ACTIONS: Readonly<Record<string, ActionId>> = {
  ArrowLeft: "stepBack",
  ArrowRight: "step",
  PageUp: "turnBefore",
  PageDown: "turnAfter",
  End: "backToNow",
};

/** Moves the playhead if the key stands for a movement. Returns true if it does. */
function handleSeekKey({ key, shiftKey }: KeyboardEvent, parts: GestureParts): boolean {
  const action = KEY_ACTIONS[key];
  if (shiftKey && key === "ArrowLeft") void seekBy(parts.services, -SHIFT_SEEK_MICROS);
  else if (shiftKey && key === "ArrowRight") void seekBy(parts.services, SHIFT_SEEK_MICROS);
  else if (key === "Home") seek(parts, 0);
  else if (action !== undefined) void performAction(actionById(action), parts.services);
  else return false;
  return true;
}

/** Where Arrow Up or Down moves the inspection cursor from `at`. Undefined for other keys. */
function cursorTimeForKey({ key, shiftKey }: KeyboardEvent, parts: GestureParts, at: number): number | undefined {
  const step = cursorStep(parts.getViewport().window) * (shiftKey ? 10 : 1);
  if (key === "ArrowDown") return Math.ceil(at / step - 1) * step;
  return key === "ArrowUp" ? Math.floor(at / step + 1) * step : undefined;
}

/** The inspection cursor's time and x position. Undefined if there is no cursor or it is out of view. */
export function cursorPosition(store: AxisStore, { window, width, now }: AxisViewport) {
  const { cursor } = store.getState();
  if (cursor === undefined) return undefined;
  const at = cursor.kind === "instant" ? cursor.at : xToTime(window, width, cursor.x);
  const x = timeToX(window, width, at);
  return at > now || at < 0 || x < 0 || x > width ? undefined : { at, x };
}
