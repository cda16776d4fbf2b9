/** Draws the index indicator: a bar, and a line that compares what a replica stores with what its searches see. */
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ReplicaFrame } from "../../../../model/protocol/replication/replicaFrame.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import {
  describeIndexState,
  formatIndexState,
  type HiddenSpoiler,
  type IndexState,
} from "../../../store/search/indexState.ts";
import { appendHtml, appendSvg, setVisible, writeAttribute, writeStyle, writeText } from "./domUpdates.ts";
import { HOURGLASS_PATH } from "./indexShapes.ts";
import { repeatPath } from "./textLine.ts";
import "./indexFigure.css";

/** The hatching is a path instead of a CSS gradient, so that exported images have it. It is longer than any bar. */
const HATCHING_PATH = repeatPath((x) => `M${x} 8l8-8`, 6, -1, 60);

export function createIndexFigure(parent: Element) {
  const element = appendHtml(parent, "span", "index-figure tabular-nums");
  const fill = appendHtml(appendHtml(element, "span", "index-bar"), "span", "index-fill");
  appendSvg(appendSvg(fill, "svg", "", { width: 352, height: 8, "aria-hidden": "true" }), "path", "", {
    d: HATCHING_PATH,
  });
  const label = appendHtml(element, "span", "index-words");
  const stored = appendHtml(label, "span", "index-stored");
  label.append(" ");
  const rest = appendHtml(label, "span", "index-rest");
  appendSvg(appendSvg(rest, "svg", "", { viewBox: "-5 -7 10 14", "aria-hidden": "true" }), "path", "", {
    d: HOURGLASS_PATH,
  });
  const searchable = appendHtml(rest, "span", "index-searchable");
  const brief = appendHtml(rest, "span", "index-brief", { "aria-hidden": "true" });

  const draw = (state: IndexState | undefined, isNarrow = false): void => {
    setVisible(element, state !== undefined);
    if (state === undefined) return;
    writeAttribute(element, "data-state", state.kind);
    writeAttribute(element, "data-withheld", state.progress === undefined ? "" : undefined);
    writeStyle(fill, "width", `${Math.round(200 * (state.progress ?? 1)) / 2}%`);
    writeText(stored, `${state.storedText},`);
    writeText(searchable, state.searchableText);
    writeText(brief, isNarrow ? state.shortestText : state.shortText);
  };

  return { draw, remove: () => element.remove() };
}

const figures = new WeakMap<Element, ReturnType<typeof createIndexFigure>>();

/** Draws the indicator into its row of a replica's box. Returns its words for the accessible name. */
export function drawIndexRow(
  row: Element,
  replica: ReplicaFrame,
  frame: Frame,
  { rows, isTerse }: StageSizes,
  withheld: HiddenSpoiler,
): string | undefined {
  const state = describeIndexState(replica, frame, withheld);
  const figure = figures.get(row) ?? (state && createIndexFigure(row));
  if (figure !== undefined) figures.set(row, figure);
  figure?.draw(rows.index > 0 ? state : undefined, isTerse);
  return state && formatIndexState(state);
}
