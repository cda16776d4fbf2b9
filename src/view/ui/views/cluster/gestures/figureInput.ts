/**
 * Keyboard and pointer input for the stage. Replicas, links, clients and the controller are one tab stop each, and
 * arrow keys move within a group. Enter, Space, a click or a right-click opens the action menu. A click on a message
 * inspects it.
 */

import { assertDefined } from "../../../../../base/assert.ts";
import {
  type Address,
  CONTROLLER,
  clientId,
  FIRST_CLIENT,
  isClient,
  type ReplicaId,
  replicaId,
} from "../../../../../base/ids.ts";
import type { InspectionTarget } from "../../../../../model/protocol/inspection/inspection.ts";
import type { Selection } from "../../../../store/selection/selectionState.ts";

/** Replicas and clients are HTML. Links are SVG. */
type FigureElement = HTMLElement | SVGElement;

export type FigureSelection = Exclude<Selection, { kind: "message" }>;

/** The element whose menu the user opened. */
export interface FigureTarget {
  readonly selection: FigureSelection;
  readonly element: FigureElement;
  /** Position of the pointer on the page, in CSS pixels; undefined when the keyboard was used. */
  readonly point: { readonly x: number; readonly y: number } | undefined;
}

interface FigureInputOptions {
  readonly onOpen: (target: FigureTarget) => void;
  readonly onInspect: (message: InspectionTarget) => void;
  /** Called with the figure that has got the focus, and with undefined when no figure has it any more. */
  readonly onFocus: (selection: Selection | undefined) => void;
  readonly onHover: (replica: ReplicaId | undefined) => void;
  /** Returns the message at a position on the page, in CSS pixels. */
  readonly messageAt: (x: number, y: number) => InspectionTarget | undefined;
  readonly signal: AbortSignal;
}

/** The figures that cover an area, unlike links. */
export const AREA_FIGURE_SELECTOR = ".stage-replica, .stage-client, .stage-controller, .stage-region-title";
const FIGURES = `${AREA_FIGURE_SELECTOR}, .stage-link`;

/** Handles keyboard and pointer for the figures on `surface`, until `signal` aborts. */
export function attachFigureInput(
  surface: HTMLElement,
  { onOpen, onInspect, onFocus, onHover, messageAt, signal }: FigureInputOptions,
): void {
  /** The message under the pointer. Messages are above links and the empty stage, but below replicas and clients. */
  const messageOf = (event: MouseEvent) =>
    figureOf(event)?.matches(AREA_FIGURE_SELECTOR) === true ? undefined : messageAt(event.clientX, event.clientY);
  const openMenu = (event: MouseEvent) => {
    const element = figureOf(event);
    const message = messageOf(event);
    if (element === undefined && message === undefined) return;
    event.preventDefault();
    element?.focus({ preventScroll: true });
    const point = { x: event.clientX, y: event.clientY };
    if (message !== undefined) onInspect(message);
    else if (element !== undefined) onOpen({ selection: selectionOf(element), element, point });
  };
  const press = (event: KeyboardEvent) => {
    const element = figureOf(event);
    if (element === undefined) return;
    if (event.key === "Enter" || event.key === " ")
      onOpen({ selection: selectionOf(element), element, point: undefined });
    else if (!moveFocus(element, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const focusIn = (event: FocusEvent) => {
    const element = figureOf(event);
    if (element !== undefined) onFocus(selectionOf(element));
  };
  const focusOut = () => onFocus(undefined);
  const onPointerOver = (event: PointerEvent) => onHover(replicaOf(figureOf(event)));
  const leave = () => onHover(undefined);
  const move = (event: PointerEvent) => surface.toggleAttribute("data-on-message", messageOf(event) !== undefined);

  surface.addEventListener("click", openMenu, { signal });
  surface.addEventListener("contextmenu", openMenu, { signal });
  surface.addEventListener("keydown", press, { signal });
  surface.addEventListener("focusin", focusIn, { signal });
  surface.addEventListener("focusout", focusOut, { signal });
  surface.addEventListener("pointerover", onPointerOver, { signal });
  surface.addEventListener("pointerleave", leave, { signal });
  surface.addEventListener("pointermove", move, { signal });
}

function figureOf({ target }: Event): FigureElement | undefined {
  if (!(target instanceof Element)) return undefined;
  const label = target.closest<HTMLElement>(".stage-link-label");
  if (label === null) return target.closest<FigureElement>(FIGURES) ?? undefined;
  // A label is not inside its link's SVG element, so find the link by its endpoints.
  const link = `.stage-link[data-from="${label.dataset.from}"][data-to="${label.dataset.to}"]`;
  return label.closest(".stage-figure")?.querySelector<FigureElement>(link) ?? undefined;
}

function replicaOf(element: FigureElement | undefined): ReplicaId | undefined {
  const id = element?.getAttribute("data-replica");
  return id === null || id === undefined ? undefined : replicaId(Number(id));
}

/** The replica, link, client, region or controller that belongs to an element of the stage. */
function selectionOf(element: FigureElement): FigureSelection {
  if (element.matches(".stage-controller")) return { kind: "controller" };
  if (element.dataset.region !== undefined) return { kind: "region", name: element.dataset.region };
  const replica = replicaOf(element);
  if (replica !== undefined) return { kind: "replica", replicaId: replica };
  const client = element.getAttribute("data-client");
  if (client !== null) {
    const address = addressOf(client);
    if (isClient(address)) return { kind: "client", clientId: address };
  }
  const from = addressOf(assertDefined(element.getAttribute("data-from"), "a link's first end"));
  const to = addressOf(assertDefined(element.getAttribute("data-to"), "a link's second end"));
  return { kind: "link", from, to };
}

/** The address whose number is in an attribute. Replicas have lower numbers than clients. */
function addressOf(text: string): Address {
  const value = Number(text);
  if (value === CONTROLLER) return CONTROLLER;
  return value < FIRST_CLIENT ? replicaId(value) : clientId(value - FIRST_CLIENT + 1);
}

/** Moves the focus to another figure of the same kind. Returns false for a key without this effect. */
function moveFocus(element: FigureElement, key: string): boolean {
  const siblings = [...(element.parentElement?.querySelectorAll<FigureElement>(":scope > [role=button]") ?? [])];
  const index = siblings.indexOf(element);
  const goal = {
    ArrowRight: index + 1,
    ArrowDown: index + 1,
    ArrowLeft: index - 1,
    ArrowUp: index - 1,
    Home: 0,
    End: -1,
  }[key];
  const next = goal === undefined ? undefined : siblings.at(goal % siblings.length);
  next?.focus({ preventScroll: true });
  return next !== undefined;
}
