/**
 * Lays out the diagram of an HNSW search: one band per graph layer, showing the nodes that the search expanded. Nodes
 * more similar to the query are further right.
 */
import { extent, scaleLinear } from "d3";
import type { SearchPath } from "../../../model/protocol/search/indexReports.ts";

/** One node on the path of the search. */
export interface LayerMark {
  readonly layer: number;
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly score: number;
  /** `entry`: the search began here. `answer`: a result. `dead`: a deleted item, which only leads on to other nodes. */
  readonly kind: "entry" | "answer" | "visited" | "dead";
}

/** Sizes in CSS pixels: height of a layer, height of the lowest layer, and free space beside the marks. */
const LAYER_HEIGHT = 40;
const BASE_LAYER_HEIGHT = 72;
const MARGIN_PX = 10;
/** Number of rows in the lowest layer. Marks are distributed over them, so that they do not cover each other. */
const BASE_LAYER_ROWS = 4;

function kindOf(step: SearchPath["steps"][number], index: number, foundIds: ReadonlySet<string>): LayerMark["kind"] {
  if (index === 0) return "entry";
  if (step.isDead) return "dead";
  return step.layer === 0 && foundIds.has(step.id) ? "answer" : "visited";
}

/** The picture in CSS pixels: a band for each layer, the uppermost first, and a mark for each node on the path. */
export function layoutHnswDiagram({ layers, steps, foundIds }: SearchPath, width: number) {
  const [minScore = 0, maxScore = 1] = extent(steps, ({ score }) => score);
  const x = scaleLinear()
    .domain(minScore === maxScore ? [minScore - 1, maxScore] : [minScore, maxScore])
    .range([MARGIN_PX, width - MARGIN_PX]);
  const answers = new Set(foundIds);
  const topOf = (layer: number) => (layers.length - 1 - layer) * LAYER_HEIGHT;
  const marks = steps.map((step, index): LayerMark => {
    const top = topOf(step.layer);
    const row = (index % BASE_LAYER_ROWS) + 1;
    const y =
      step.layer === 0 ? top + 16 + (row * (BASE_LAYER_HEIGHT - 16)) / (BASE_LAYER_ROWS + 1) : top + LAYER_HEIGHT - 12;
    return {
      layer: step.layer,
      id: step.id,
      score: step.score,
      x: x(step.score),
      y,
      kind: kindOf(step, index, answers),
    };
  });
  const first = marks.findIndex(({ layer }) => layer === 0);
  const descent = marks.slice(0, first + 1).map((mark, index) => `${index === 0 ? "M" : "L"}${mark.x} ${mark.y}`);
  const bands = layers.map((nodes, layer) => ({
    layer,
    nodes,
    top: topOf(layer),
    height: layer === 0 ? BASE_LAYER_HEIGHT : LAYER_HEIGHT,
  }));
  return {
    width,
    height: topOf(0) + BASE_LAYER_HEIGHT,
    bands: bands.toReversed(),
    marks,
    /** SVG path from the entry point down to the base layer. Empty if the search started there. */
    descent: descent.length > 1 ? descent.join("") : "",
  };
}
