/** A labelled message: a pill with an arrow, and a line along its route. */
import type { MessageFrame } from "../../../../model/protocol/frame.ts";
import { findLabelTrack, placeOnTrack } from "../../../layout/following/messageLabelPlacement.ts";
import { type Box, boxCentredAt, direction, rayToEdge } from "../../../layout/geometry.ts";
import { flattenPath, type LinkPath } from "../../../layout/network/linkPaths.ts";
import { travelProgress } from "../../../layout/network/messagePositions.ts";
import type { Obstacles } from "../../../layout/stage/freeSpace.ts";
import { appendHtml, appendSvg, setVisible, writeAttribute, writeStyle } from "../figures/domUpdates.ts";

export interface LabelledMessage {
  readonly flight: MessageFrame;
  readonly path: LinkPath;
  readonly text: string;
  readonly hue: number;
  readonly isLost: boolean;
  readonly textSize: number;
  readonly obstacles: Obstacles;
}

export interface MessageLabel {
  /** Returns the label's box, or undefined if the label is hidden for lack of space. */
  readonly move: (now: number, otherLabels: readonly Box[], isChosen: boolean) => Box | undefined;
  readonly remove: () => void;
}

const ARROW_LENGTH = 14;

export function createMessageLabel(labels: Element, routes: Element, message: LabelledMessage): MessageLabel {
  const { flight, path, text, hue, isLost, textSize, obstacles } = message;
  const attributes = { "data-hue": hue, "data-lost": isLost ? "" : undefined };
  const element = appendHtml(labels, "span", "message-label", { ...attributes, "data-flight": flight.id });
  writeStyle(element, "font-size", `${textSize}px`);
  element.append(text);
  const size = { width: element.offsetWidth, height: element.offsetHeight };
  const heading = direction(path.a, path.b);
  const origin = { x: 0, y: 0 };
  const base = rayToEdge(origin, heading, boxCentredAt(origin, size));
  appendSvg(appendSvg(element, "svg"), "path", "", {
    d: `M2-5.5L${ARROW_LENGTH} 0L2 5.5L5 0Z`,
    transform: `matrix(${heading.x} ${heading.y} ${-heading.y} ${heading.x} ${base.x} ${base.y})`,
  });
  // A solid line would make a blocked link look healthy.
  const segments = flight.lostAt === undefined ? flattenPath(path) : [];
  const d = segments.map(({ a, b }) => `M${a.x} ${a.y}L${b.x} ${b.y}`).join("");
  const route = appendSvg(routes, "path", "message-route", { ...attributes, d });
  const arrow = { x: ARROW_LENGTH * heading.x, y: ARROW_LENGTH * heading.y };
  const outerSize = { width: size.width + Math.abs(arrow.x), height: size.height + Math.abs(arrow.y) };
  const partitionFraction = flight.lostAt === undefined ? undefined : path.partitionFraction;
  const track = findLabelTrack(path, outerSize, partitionFraction ?? 1, obstacles);

  const move: MessageLabel["move"] = (now, otherLabels, isChosen) => {
    // A blocked message reaches the partition line after half of its time.
    const progress = Math.min(1, travelProgress(flight, now) * (partitionFraction === undefined ? 1 : 2));
    const box = placeOnTrack(track, progress, otherLabels);
    setVisible(element, box !== undefined);
    if (box === undefined) return undefined;
    const [x, y] = [box.x - Math.min(0, arrow.x), box.y - Math.min(0, arrow.y)];
    writeStyle(element, "transform", `translate(${Math.round(x)}px, ${Math.round(y)}px)`);
    writeAttribute(element, "data-selected", isChosen ? "" : undefined);
    return box;
  };
  const remove = (): void => {
    element.remove();
    route.remove();
  };
  return { move, remove };
}
