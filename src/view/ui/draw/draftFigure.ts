/**
 * The line of a partition while a person draws it: solid where it was drawn, dashed up to the edges, with its groups as
 * text.
 */
import { direction, type Point, rayToEdge, within } from "../../layout/geometry.ts";
import type { LineCut } from "../../layout/partitionLine.ts";
import type { StageSize } from "../../layout/stageSizes.ts";
import { append, appendNode, show, write, writeAll, writeBox, writeStyle, writeText } from "./svg.ts";

/** A line from `a` to `b` that a person is drawing. */
export interface LineDraft {
  readonly a: Point;
  readonly b: Point;
  /** The groups that the line would separate; undefined while all replicas and clients are on one side. */
  readonly cut: LineCut | undefined;
}

/** Adds to `surface` the line with which a person draws a partition. */
export function draftFigure(surface: HTMLElement) {
  const element = append(surface, "svg", "stage-drawing stage-draft", { "aria-hidden": "true", display: "none" });
  const rest = append(element, "path", "faint", { "stroke-width": 3, "stroke-dasharray": "2 6" });
  const line = append(element, "path");
  const nodes = appendNode(surface, "div", "stage-nodes", { "aria-hidden": "true" });
  const words = appendNode(nodes, "span", "stage-label stage-draft-words strong medium", { hidden: "" });

  const draw = (draft: LineDraft | undefined, size: StageSize) => {
    for (const part of [element, words]) show(part, draft !== undefined);
    if (draft === undefined) return;
    write(element, "viewBox", `0 0 ${size.width} ${size.height}`);
    const { a, b, cut } = draft;
    const stage = { x: 0, y: 0, ...size };
    const before = rayToEdge(a, direction(b, a), stage);
    const behind = rayToEdge(b, direction(a, b), stage);
    writeAll(line, { d: `M${a.x} ${a.y}L${b.x} ${b.y}`, "stroke-width": cut === undefined ? 3 : 5 });
    write(rest, "d", `M${before.x} ${before.y}L${a.x} ${a.y}M${b.x} ${b.y}L${behind.x} ${behind.y}`);
    writeText(words, cut?.words ?? "draw across a link");
    // The words move over the pointer from their beginning to their end, and so stay on the stage however long they are.
    const x = within(0, b.x, size.width);
    writeBox(words, { x, y: b.y > 70 ? b.y - 30 : b.y + 34 });
    writeStyle(words, "translate", `${(-100 * x) / size.width}% -50%`);
  };

  const remove = () => {
    element.remove();
    nodes.remove();
  };

  return { draw, remove };
}
