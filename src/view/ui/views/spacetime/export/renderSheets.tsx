/** Renders the exported figure and the slides outside the page. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { sanitiseXmlText } from "../../../drawing/figures/xmlText.ts";
import { FONT_FACE_RULE } from "../../../files/imageExport/embeddedFont.ts";
import { svgElement } from "../../../files/imageExport/svgElement.ts";
import type { ExportedDiagram } from "./Sheet.tsx";
import { chooseSlideFrame, Slide } from "./Slide.tsx";
import { WholeFigure } from "./WholeFigure.tsx";

function renderSheet(sheet: ReactNode): SVGSVGElement {
  const container = document.createElement("div");
  const root = createRoot(container);
  flushSync(() => root.render(sheet));
  const copy = container.firstChild?.cloneNode(true);
  root.unmount();
  if (!(copy instanceof SVGSVGElement)) throw new Error("the diagram could not be drawn");
  return copy;
}

export function renderFigure(diagram: ExportedDiagram): SVGSVGElement {
  return renderSheet(<WholeFigure diagram={diagram} />);
}

export async function renderSlides(diagram: ExportedDiagram): Promise<readonly SVGSVGElement[]> {
  const frame = chooseSlideFrame(diagram.content);
  const slides: SVGSVGElement[] = [];
  for (const index of diagram.content.steps.keys()) {
    slides.push(renderSheet(<Slide diagram={diagram} frame={frame} index={index} />));
    // Keeps the page responsive.
    await new Promise((resolve) => setTimeout(resolve));
  }
  return slides;
}

/** The text of an SVG file. This adds the font to `sheet`. */
export function toSvgFile(sheet: SVGSVGElement): string {
  sheet.append(svgElement("style", {}, [FONT_FACE_RULE]));
  return sanitiseXmlText(new XMLSerializer().serializeToString(sheet));
}
