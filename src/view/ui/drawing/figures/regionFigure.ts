/** Regions as coloured areas behind everything else on the stage, with their names on the edges of the areas. */
import { nameOf } from "../../../../base/ids.ts";
import { centreOf } from "../../../layout/geometry.ts";
import type { RegionOutline } from "../../../layout/network/regionOutlines.ts";
import { appendHtml, appendSvg, writeBox, writeStyle } from "./domUpdates.ts";

/** Adds the areas of the regions to `parent`, and their names to `labels`. Screen readers get them from the areas. */
export function createRegionFigure(parent: Element, labels: Element) {
  const areas = appendSvg(parent, "g");
  const names = appendHtml(labels, "div", "strong quiet");
  const draw = (regions: readonly RegionOutline[]) => {
    areas.replaceChildren();
    names.replaceChildren();
    for (const { name, replicas, outline, label } of regions) {
      appendSvg(areas, "path", "stage-region", {
        role: "img",
        "aria-label": `Region ${name}: ${replicas.map(nameOf).join(", ")}`,
        d: `M${outline.map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`).join("L")}Z`,
      });
      if (label === undefined) continue;
      const shown = appendHtml(names, "span", "stage-label stage-region-name");
      shown.textContent = name;
      writeBox(shown, centreOf(label));
      writeStyle(shown, "max-width", `${label.width}px`);
    }
  };
  return { draw };
}
