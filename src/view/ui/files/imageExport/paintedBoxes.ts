/** Has the browser paint the few boxes that SVG shapes cannot describe, such as a hatched background. */
import { assertCanvasReadable } from "../../drawing/figures/canvasNoise.ts";
import { svgElement, toRectAttributes } from "./svgElement.ts";
import { rasterizeSvg } from "./svgToPng.ts";

/** The space for a shadow, in CSS pixels. */
const SHADOW_MARGIN = 12;

const PAINT_PROPERTY = /^(background-|box-shadow|(border|padding)-(top|right|bottom|left))/;

export class PaintedBoxes {
  /** By the markup that paints them, so that equal boxes are painted once. */
  readonly #pendingBoxes = new Map<
    string,
    { readonly width: number; readonly height: number; readonly images: SVGElement[] }
  >();

  /** Returns an image that stays empty until {@link paint} has finished. */
  add(box: DOMRect, style: CSSStyleDeclaration): SVGElement {
    const [width, height] = [box.width + 2 * SHADOW_MARGIN, box.height + 2 * SHADOW_MARGIN];
    const css = [
      `box-sizing:border-box;margin:${SHADOW_MARGIN}px;width:${box.width}px;height:${box.height}px`,
      ...[...style]
        .filter((name) => PAINT_PROPERTY.test(name))
        .map((name) => `${name}:${style.getPropertyValue(name)}`),
    ].join(";");
    const escaped = css.replace(/[&"<]/g, (character) => `&#${character.charCodeAt(0)};`);
    const markup = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><foreignObject width="100%" height="100%"><div xmlns="http://www.w3.org/1999/xhtml" style="${escaped}"/></foreignObject></svg>`;
    const image = svgElement("image", { ...toRectAttributes(box, -SHADOW_MARGIN), preserveAspectRatio: "none" });
    this.#pendingBoxes.set(markup, {
      width,
      height,
      images: [...(this.#pendingBoxes.get(markup)?.images ?? []), image],
    });
    return image;
  }

  async paint(): Promise<void> {
    if (this.#pendingBoxes.size > 0) assertCanvasReadable();
    for (const [markup, { width, height, images }] of this.#pendingBoxes) {
      const href = (await rasterizeSvg(markup, width, height)).toDataURL();
      for (const image of images) image.setAttribute("href", href);
    }
  }
}
