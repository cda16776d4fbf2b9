/** Draws each region as a box behind everything else on the stage. Its title is a button that opens its menu. */
import { nameOf } from "../../../../base/ids.ts";
import type { RegionBox } from "../../../layout/network/regionBoxes.ts";
import { appendHtml, appendSvg, MENU_BUTTON_ATTRIBUTES, writeAttribute, writeBox, writeStyle } from "./domUpdates.ts";
import { createKeyedJoin } from "./keyedJoin.ts";

function createTitledBox(areas: Element, titles: Element, name: string) {
  const area = appendSvg(areas, "rect", "stage-region", { rx: 8 });
  const title = appendHtml(titles, "div", "stage-region-title strong", {
    ...MENU_BUTTON_ATTRIBUTES,
    tabindex: 0,
    "data-region": name,
  });
  appendHtml(title, "span", "").textContent = name;
  appendSvg(appendSvg(title, "svg", "", { width: 8, height: 4, "aria-hidden": "true" }), "path", "", {
    d: "M0 0l4 4 4-4",
  });
  return {
    element: title,
    applyLayout: ({ box, label, replicas }: RegionBox): void => {
      for (const [attribute, value] of Object.entries(box)) writeAttribute(area, attribute, String(value));
      writeBox(title, { ...label, width: undefined });
      writeStyle(title, "max-width", `${label.width}px`);
      writeAttribute(title, "aria-label", `Region ${name}: ${replicas.map(nameOf).join(", ")}`);
    },
    removeParts: (): void => area.remove(),
  };
}

/** A title outlives changes of the layout, so that it keeps the focus. */
export function createRegionFigure(svg: Element, nodes: Element) {
  const areas = appendSvg(svg, "g");
  const titles = appendHtml(nodes, "div", "");
  const figures = createKeyedJoin(
    titles,
    ({ name }: RegionBox) => name,
    ({ name }) => createTitledBox(areas, titles, name),
  );
  return {
    draw: (regions: readonly RegionBox[]) =>
      figures.update(regions).each((figure, region) => figure.applyLayout(region)),
  };
}
