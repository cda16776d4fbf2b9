/** Previews a partition during the drag: a solid line, dashed extensions to the edges, and the resulting groups. */

import type { DrawnPartition } from "../../../layout/faults/partitionFromLine.ts";
import { clampBetween, direction, type Point, rayToEdge } from "../../../layout/geometry.ts";
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import {
  appendHtml,
  appendSvg,
  setVisible,
  writeAttribute,
  writeAttributes,
  writeBox,
  writeStyle,
  writeText,
} from "./domUpdates.ts";

/** The line that the user is drawing. */
export interface LineDraft {
  readonly a: Point;
  readonly b: Point;
  /** The groups that the line would separate; undefined while all replicas and clients are on one side. */
  readonly partition: DrawnPartition | undefined;
}

/** Appends a label that follows a drag. It starts hidden. */
export function createDragLabel(surface: HTMLElement) {
  const nodes = appendHtml(surface, "div", "stage-nodes", { "aria-hidden": "true" });
  const element = appendHtml(nodes, "span", "stage-label stage-draft-words strong medium", { hidden: "" });
  const setText = (text: string, point: Point, { width }: StageSize) => {
    writeText(element, text);
    writeBox(element, point);
    // Shift the label in proportion to its position, which keeps it on the stage without measuring the text.
    writeStyle(element, "translate", `${-100 * clampBetween(0, point.x / width, 1)}% -50%`);
  };
  return { element, setText };
}

/** Appends the preview and returns a function that updates it. */
export function createPartitionPreview(surface: HTMLElement) {
  const element = appendSvg(surface, "svg", "stage-drawing stage-draft", { "aria-hidden": "true", display: "none" });
  const rest = appendSvg(element, "path", "faint", { "stroke-width": 3, "stroke-dasharray": "2 6" });
  const line = appendSvg(element, "path");
  const label = createDragLabel(surface);

  return (draft: LineDraft | undefined, size: StageSize) => {
    for (const part of [element, label.element]) setVisible(part, draft !== undefined);
    if (draft === undefined) return;
    writeAttribute(element, "viewBox", `0 0 ${size.width} ${size.height}`);
    const { a, b, partition } = draft;
    const stage = { x: 0, y: 0, ...size };
    const lineStart = rayToEdge(a, direction(b, a), stage);
    const lineEnd = rayToEdge(b, direction(a, b), stage);
    writeAttributes(line, { d: `M${a.x} ${a.y}L${b.x} ${b.y}`, "stroke-width": partition === undefined ? 3 : 5 });
    writeAttribute(rest, "d", `M${lineStart.x} ${lineStart.y}L${a.x} ${a.y}M${b.x} ${b.y}L${lineEnd.x} ${lineEnd.y}`);
    const point = { x: clampBetween(0, b.x, size.width), y: b.y > 70 ? b.y - 30 : b.y + 34 };
    label.setText(partition?.groupsText ?? "drag across a link", point, size);
  };
}
