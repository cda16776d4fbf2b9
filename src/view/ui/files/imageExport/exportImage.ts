/** Exports the open view as an SVG or PNG image, with a caption that identifies the run. */
import { assertCanvasReadable } from "../../drawing/figures/canvasNoise.ts";
import { sanitiseXmlText } from "../../drawing/figures/xmlText.ts";
import { type Caption, EXPORT_MARGIN_PX, layoutCaption } from "./caption.ts";
import { domToSvg } from "./domToSvg.ts";
import { svgElement } from "./svgElement.ts";
import { svgToPng } from "./svgToPng.ts";
import { TABULAR_NUMBERS_RULE } from "./textShapes.ts";

/** The areas of the grid in `aroundStage.css` that hold a view. The other areas hold text about the view. */
const VIEW_AREAS = ["stage", "diagram"];

/** Controls are of no use in an image, unless they show a choice. */
const OMITTED_SELECTOR =
  '.button:not([aria-pressed="true"], [role]), .button[data-kind="icon"], .stage-tag-action, [type="range"]';

function findViewParts(): readonly Element[] {
  return [...document.querySelectorAll(".app-stage > *")].filter(
    (part) => VIEW_AREAS.includes(getComputedStyle(part).gridRowStart) && part.clientWidth > 1 && part.clientHeight > 1,
  );
}

function measureBounds(parts: readonly Element[]): DOMRect {
  const boxes = parts.map((part) => part.getBoundingClientRect());
  const [x, y] = [Math.min(...boxes.map(({ left }) => left)), Math.min(...boxes.map(({ top }) => top))];
  const [endX, endY] = [Math.max(...boxes.map(({ right }) => right)), Math.max(...boxes.map(({ bottom }) => bottom))];
  return new DOMRect(
    ...[
      x - EXPORT_MARGIN_PX,
      y - EXPORT_MARGIN_PX,
      endX - x + 2 * EXPORT_MARGIN_PX,
      endY - y + 1.5 * EXPORT_MARGIN_PX,
    ].map(Math.round),
  );
}

export async function exportImage(format: "svg" | "png", caption: Caption): Promise<Blob> {
  const { FONT_FACE_RULE } = await import("./embeddedFont.ts");
  const parts = findViewParts();
  if (parts.length === 0) throw new Error("The view has not loaded yet. Try again in a moment.");
  const { x, y, width, height } = measureBounds(parts);
  const style = getComputedStyle(document.body);
  const { lines, bottom } = layoutCaption(caption, { width, height }, style);
  const image = svgElement("svg", { width, height: bottom, viewBox: `0 0 ${width} ${bottom}` }, [
    svgElement("style", {}, [FONT_FACE_RULE, TABULAR_NUMBERS_RULE]),
    svgElement("rect", { width, height: bottom, fill: style.backgroundColor }),
    svgElement(
      "svg",
      { width, height, viewBox: `${x} ${y} ${width} ${height}` },
      await domToSvg(parts, OMITTED_SELECTOR),
    ),
    ...lines,
  ]);
  const text = sanitiseXmlText(new XMLSerializer().serializeToString(image));
  if (format === "svg") return new Blob([text], { type: "image/svg+xml" });
  assertCanvasReadable();
  return svgToPng(text, width, bottom);
}
