/** A labelled message: a pill with an arrow, and a line along its route. */
import type { MessageFrame } from "../../../../model/protocol/frame.ts";
import { ARROW_LENGTH, findLabelTrack, placeOnTrack } from "../../../layout/following/messageLabelPlacement.ts";
import type { Box, Segment } from "../../../layout/geometry.ts";
import { flattenPath, type LinkPath } from "../../../layout/network/linkPaths.ts";
import { travelProgress } from "../../../layout/network/messagePositions.ts";
import type { Obstacles } from "../../../layout/stage/freeSpace.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { appendHtml, appendSvg, setVisible, writeAttribute, writeStyle } from "../figures/domUpdates.ts";

export interface LabelledMessage {
  readonly flight: MessageFrame;
  readonly path: LinkPath;
  readonly text: string;
  readonly hue: number;
  readonly isLost: boolean;
  readonly textSize: number;
  readonly layout: StageLayout;
  readonly obstacles: Obstacles;
}

export interface MessageLabel {
  readonly element: Element;
  /** Returns the label's box, or undefined if the label is hidden for lack of space. */
  readonly move: (now: number, otherLabels: readonly Box[], isChosen: boolean) => Box | undefined;
  readonly removeParts: () => void;
}

function formatLine({ a, b }: Segment): string {
  return `M${a.x} ${a.y}L${b.x} ${b.y}`;
}

export function createMessageLabel(labels: Element, routes: Element, message: LabelledMessage): MessageLabel {
  const { flight, path, text, hue, isLost, textSize, layout, obstacles } = message;
  const attributes = { "data-hue": hue, "data-lost": isLost ? "" : undefined };
  const element = appendHtml(labels, "span", "message-label", { ...attributes, "data-flight": flight.id });
  writeStyle(element, "font-size", `${textSize}px`);
  element.append(text);
  const size = { width: element.offsetWidth, height: element.offsetHeight };
  const arrow = appendSvg(appendSvg(element, "svg"), "path", "", { d: `M2-5.5L${ARROW_LENGTH} 0L2 5.5L5 0Z` });
  // A solid line would make a blocked link look healthy.
  const segments = flight.lostAt === undefined ? flattenPath(path) : [];
  const d = segments.map(formatLine).join("");
  const route = appendSvg(routes, "path", "message-route", { ...attributes, d });
  const tether = appendSvg(routes, "path", "message-route message-tether", attributes);
  const partitionFraction = flight.lostAt === undefined ? undefined : path.partitionFraction;
  const track = findLabelTrack(layout, path, size, partitionFraction ?? 1, obstacles);

  const move: MessageLabel["move"] = (now, otherLabels, isChosen) => {
    // A blocked message reaches the partition line after half of its time.
    const progress = Math.min(1, travelProgress(flight, now) * (partitionFraction === undefined ? 1 : 2));
    const box = placeOnTrack(track, progress, otherLabels);
    setVisible(element, box !== undefined);
    writeAttribute(tether, "d", box?.tether && formatLine(box.tether));
    if (box === undefined) return undefined;
    const { centre, arrowBase, heading } = box;
    const [x, y] = [centre.x - size.width / 2, centre.y - size.height / 2];
    const matrix = [heading.x, heading.y, -heading.y, heading.x, arrowBase.x - centre.x, arrowBase.y - centre.y];
    writeAttribute(arrow, "transform", `matrix(${matrix.map((value) => value.toFixed(2)).join(" ")})`);
    writeStyle(element, "transform", `translate(${Math.round(x)}px, ${Math.round(y)}px)`);
    writeAttribute(element, "data-selected", isChosen ? "" : undefined);
    return box;
  };
  const removeParts = (): void => {
    route.remove();
    tether.remove();
  };
  return { element, move, removeParts };
}
