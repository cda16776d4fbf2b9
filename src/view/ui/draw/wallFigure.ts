/** The wall of a partition: a hatched band with two edges, or short pieces when the groups are interleaved. */
import { WALL_EDGES } from "../../layout/stageSizes.ts";
import type { Wall } from "../../layout/wall.ts";
import { append, show, writeAll, writeStyle } from "./svg.ts";

/** The number of walls so far. The hatching of each needs an id that is unique in the document. */
let walls = 0;

/** Adds the wall of a cut to `parent`, a faint one if the cut `isHealed`. */
export function wallFigure(parent: Element, isHealed = false) {
  walls += 1;
  const hatchId = `stage-hatch-${walls}`;
  const pattern = append(append(parent, "defs"), "pattern", "", {
    id: hatchId,
    patternUnits: "userSpaceOnUse",
    patternTransform: "rotate(45)",
    width: 6,
    height: 6,
  });
  append(pattern, "rect", "", { width: 2.2, height: 6 });
  const element = append(parent, "g", "stage-wall", { opacity: isHealed ? 0.3 : undefined });
  const solid = isHealed
    ? []
    : [append(element, "path", "stage-wall-edge"), append(element, "path", "stage-wall-ground")];
  const hatch = append(element, "path", "", { "stroke-opacity": 0.5 });
  writeStyle(hatch, "stroke", `url(#${hatchId})`);

  const draw = (wall: Wall | undefined) => {
    show(element, wall !== undefined);
    if (wall === undefined) return;
    const { lines, marks, width } = wall;
    const paths = [...lines, ...marks].map((line) =>
      line.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L"),
    );
    const d = paths.map((path) => `M${path}`).join("");
    for (const [at, part] of [...solid, hatch].entries())
      writeAll(part, { d, "stroke-width": at === 0 && !isHealed ? width + WALL_EDGES : width });
  };

  return { draw };
}
