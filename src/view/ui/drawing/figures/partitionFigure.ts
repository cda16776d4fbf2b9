/** Draws a partition as a hatched band, or as short marks if the groups are interleaved. */

import type { PartitionBoundary } from "../../../layout/faults/partitionBoundary.ts";
import { PARTITION_EDGE_WIDTH } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, setVisible, writeAttributes, writeStyle } from "./domUpdates.ts";
import { formatPolyline } from "./linkFigure.ts";

/** Gives each hatch pattern a unique id. */
let patternCount = 0;

/** A planned partition has only the hatching, without an edge. */
export function createPartitionFigure(parent: Element, isFaint = false) {
  patternCount += 1;
  const hatchId = `stage-hatch-${patternCount}`;
  const pattern = appendSvg(appendSvg(parent, "defs"), "pattern", "", {
    id: hatchId,
    patternUnits: "userSpaceOnUse",
    patternTransform: "rotate(45)",
    width: 6,
    height: 6,
  });
  appendSvg(pattern, "rect", "", { width: 2.2, height: 6 });
  const element = appendSvg(parent, "g", "stage-partition");
  const solidParts = isFaint
    ? []
    : [appendSvg(element, "path", "stage-partition-edge"), appendSvg(element, "path", "stage-partition-ground")];
  const hatch = appendSvg(element, "path", "", { "stroke-opacity": 0.5 });
  writeStyle(hatch, "stroke", `url(#${hatchId})`);

  const draw = (boundary: PartitionBoundary | undefined) => {
    setVisible(element, boundary !== undefined);
    if (boundary === undefined) return;
    const { lines, marks, width } = boundary;
    const d = [...lines, ...marks].map(formatPolyline).join("");
    for (const [index, part] of [...solidParts, hatch].entries())
      writeAttributes(part, { d, "stroke-width": index === 0 && !isFaint ? width + PARTITION_EDGE_WIDTH : width });
  };

  return { draw };
}
