/** The messages on the stage: labels for a few of them, and shapes on a canvas for the rest. */

import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import { type Box, contains, type Point } from "../../../layout/geometry.ts";
import { isInFlight, locateMessage } from "../../../layout/network/messagePositions.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { Selection } from "../../../store/selection/selectionState.ts";
import { writeAttribute } from "./domUpdates.ts";
import type { FollowingFeature } from "./followingFeature.ts";
import { type DrawOptions, MessageCanvas } from "./messageCanvas.ts";
import { stageHues } from "./termHues.ts";

export interface MessageUiState {
  readonly selection: Selection | undefined;
  readonly inspected?: Selection | undefined;
  /** Id of the message under the pointer, in this or another picture. */
  readonly message: number | undefined;
  /** Defined while the stage shows a followed item. */
  readonly following?: FollowingFeature | undefined;
  /** True if messages may have a label even though they do not concern a followed item. */
  readonly labelsTraffic?: boolean;
  /** Loaded lazily, and defined only while a message may have a label. */
  readonly createLabelLayer?: ((svg: Element, nodes: Element, layout: StageLayout) => MessageLabelLayer) | undefined;
}

/** The labels in one layout. */
export interface MessageLabelLayer {
  /** Called in key frames only, because it measures elements. `selectedId` is the id of the selected message. */
  readonly prepare: (frame: Frame, uiState: MessageUiState, selectedId: number | undefined) => void;
  /** Returns the boxes of the labelled messages, by message id. */
  readonly draw: (frame: Frame, linkLabels: readonly Box[], isTooFast: boolean) => ReadonlyMap<number, Box>;
  readonly remove: () => void;
}

export class MessageFigure {
  readonly #parents: readonly [svg: Element, nodes: Element];
  readonly #element: HTMLCanvasElement;
  readonly #canvas: MessageCanvas;
  #layout: StageLayout | undefined;
  #layer: MessageLabelLayer | undefined;
  #labels: ReadonlyMap<number, Box> | undefined;
  /** Id of the message that has a ring. */
  #selectedId: number | undefined;

  constructor(svg: Element, nodes: Element, canvas: HTMLCanvasElement) {
    this.#parents = [svg, nodes];
    this.#element = canvas;
    this.#canvas = new MessageCanvas(canvas);
  }

  /** Call this in each key frame, before `draw`. */
  prepare(frame: Frame, layout: StageLayout, uiState: MessageUiState): void {
    const { selection, inspected, message, following, createLabelLayer } = uiState;
    if (layout !== this.#layout || createLabelLayer === undefined) {
      this.#layer?.remove();
      this.#layer = undefined;
    }
    this.#layout = layout;
    this.#layer ??= createLabelLayer?.(...this.#parents, layout);
    const target = inspected?.kind === "message" ? inspected : selection;
    const selectedId =
      target?.kind === "message"
        ? frame.flights.find(({ id, sentAt }) => id === target.messageId && sentAt === target.sentAt)?.id
        : undefined;
    this.#selectedId = message ?? selectedId;
    this.#layer?.prepare(frame, uiState, selectedId);
    writeAttribute(this.#element, "data-labelled", this.#layer && "");
    writeAttribute(this.#element, "data-dimmed", following && "");
  }

  draw(frame: Frame, linkLabels: readonly Box[], options: Omit<DrawOptions, "selectedId">): void {
    if (this.#layout === undefined) return;
    const labelledMessages = this.#layer?.draw(frame, linkLabels, options.isTooFast);
    this.#labels = labelledMessages;
    this.#canvas.draw(frame, this.#layout, {
      ...options,
      labelledMessages,
      hues: stageHues(frame),
      selectedId: this.#selectedId,
    });
  }

  /** The message whose label is at `point`, or else the nearest one within `radius` CSS pixels. */
  findMessageAt({ flights, virtualNow }: Frame, point: Point, radius: number): MessageFrame | undefined {
    let nearest: MessageFrame | undefined;
    let minDistance = radius;
    for (const flight of flights) {
      const path = isInFlight(flight, virtualNow) ? this.#layout?.pathBetween(flight.from, flight.to) : undefined;
      const label = this.#labels?.get(flight.id);
      if (label && contains(label, point)) return flight;
      if (path === undefined || label) continue;
      const position = locateMessage(path, flight, virtualNow);
      const distance = Math.hypot(position.x - point.x, position.y - point.y);
      if (distance <= minDistance) [nearest, minDistance] = [flight, distance];
    }
    return nearest;
  }
}
