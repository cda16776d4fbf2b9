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

/** Adds to `surface` the words that go with a drag, hidden at first. */
export function dragWords(surface: HTMLElement) {
  const nodes = appendNode(surface, "div", "stage-nodes", { "aria-hidden": "true" });
  const element = appendNode(nodes, "span", "stage-label stage-draft-words strong medium", { hidden: "" });
  const say = (text: string, at: Point, { width }: StageSize) => {
    writeText(element, text);
    writeBox(element, at);
    // The words move over their place from their beginning to their end, and so stay on the stage however long they are.
    writeStyle(element, "translate", `${-100 * within(0, at.x / width, 1)}% -50%`);
  };
  return { element, say };
}

/** Adds to `surface` the line with which a person draws a partition. Returns the function that draws it. */
export function draftFigure(surface: HTMLElement) {
  const element = append(surface, "svg", "stage-drawing stage-draft", { "aria-hidden": "true", display: "none" });
  const rest = append(element, "path", "faint", { "stroke-width": 3, "stroke-dasharray": "2 6" });
  const line = append(element, "path");
  const words = dragWords(surface);

  return (draft: LineDraft | undefined, size: StageSize) => {
    for (const part of [element, words.element]) show(part, draft !== undefined);
    if (draft === undefined) return;
    write(element, "viewBox", `0 0 ${size.width} ${size.height}`);
    const { a, b, cut } = draft;
    const stage = { x: 0, y: 0, ...size };
    const before = rayToEdge(a, direction(b, a), stage);
    const behind = rayToEdge(b, direction(a, b), stage);
    writeAll(line, { d: `M${a.x} ${a.y}L${b.x} ${b.y}`, "stroke-width": cut === undefined ? 3 : 5 });
    write(rest, "d", `M${before.x} ${before.y}L${a.x} ${a.y}M${b.x} ${b.y}L${behind.x} ${behind.y}`);
    const at = { x: within(0, b.x, size.width), y: b.y > 70 ? b.y - 30 : b.y + 34 };
    words.say(cut?.words ?? "draw across a link", at, size);
  };
}
