/**
 * Converts any laid-out part of the page to SVG shapes and text, in the coordinates of the viewport. The result holds no
 * HTML, which slide programs and drawing programs could not show.
 */
import { assertCanvasReadable } from "../../drawing/figures/canvasNoise.ts";
import { drawBox, drawClipPath, drawOutline, drawRoundedBox, isPlainBox } from "./boxShapes.ts";
import { copyDrawing } from "./copyDrawing.ts";
import { hasTransform, toContentBox, toPixels } from "./cssValues.ts";
import { measurePseudoElements, measureUpright, type Pseudo } from "./measuring.ts";
import { PaintedBoxes } from "./paintedBoxes.ts";
import { formatMatrix, type SvgAttributes, svgElement, toRectAttributes } from "./svgElement.ts";
import { drawFieldValue, drawText } from "./textShapes.ts";

/** Content that is not positioned lies between the z-indexes -1 and 0. */
const FLOW_Z = -0.5;

interface Layer {
  readonly z: number;
  readonly shape: SVGElement;
}

interface Conversion {
  readonly omittedSelector: string;
  readonly clips: SVGElement[];
  readonly boxes: PaintedBoxes;
  /** The converted pseudo-elements, by their owners. */
  readonly pseudos: Readonly<Record<Pseudo, Map<Element, readonly Layer[]>>>;
}

const toFlowLayer = (shape: SVGElement): Layer => ({ z: FLOW_Z, shape });

function stack(layers: readonly Layer[]): readonly SVGElement[] {
  return layers.toSorted((a, b) => a.z - b.z).map(({ shape }) => shape);
}

function clipTo({ clips }: Conversion, shape: SVGElement): SvgAttributes {
  const id = `box-clip-${clips.length}`;
  clips.push(svgElement("clipPath", { id }, [shape]));
  return { "clip-path": `url(#${id})` };
}

function clipOverflow(
  layers: readonly Layer[],
  box: DOMRect,
  style: CSSStyleDeclaration,
  conversion: Conversion,
): readonly Layer[] {
  const [clipsX, clipsY] = [style.overflowX, style.overflowY].map((overflow) => overflow !== "visible");
  if (layers.length === 0 || style.display === "inline" || !(clipsX || clipsY)) return layers;
  const [dx, dy] = [clipsX ? 0 : innerWidth, clipsY ? 0 : innerHeight];
  const area = new DOMRect(box.x - dx, box.y - dy, box.width + 2 * dx, box.height + 2 * dy);
  const clip = clipTo(
    conversion,
    drawRoundedBox(area, style, -toPixels(style.getPropertyValue("overflow-clip-margin"))),
  );
  return [...new Set(layers.map(({ z }) => z))].map((z) => ({
    z,
    shape: svgElement("g", clip, stack(layers.filter((layer) => layer.z === z))),
  }));
}

function convertChildren(element: Element, style: CSSStyleDeclaration, conversion: Conversion): readonly Layer[] {
  const convert = (child: Node): readonly Layer[] => {
    if (child instanceof Element) return convertElement(child, conversion);
    return child instanceof Text && style.visibility === "visible" ? drawText(child, style).map(toFlowLayer) : [];
  };
  const isFolded = element instanceof HTMLDetailsElement && !element.open;
  return [
    ...(conversion.pseudos.before.get(element) ?? []),
    ...[...(isFolded ? element.querySelectorAll(":scope > summary") : element.childNodes)].flatMap(convert),
    ...(conversion.pseudos.after.get(element) ?? []),
  ];
}

function convertContent(
  element: Element,
  box: DOMRect,
  style: CSSStyleDeclaration,
  conversion: Conversion,
): readonly Layer[] {
  const isVisible = style.visibility === "visible";
  if (element instanceof SVGSVGElement) return [toFlowLayer(copyDrawing(element, box, style))];
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement)
    return isVisible ? [toFlowLayer(drawFieldValue(element, box, style))] : [];
  if (!(element instanceof HTMLCanvasElement)) return convertChildren(element, style, conversion);
  if (!isVisible || element.width * element.height === 0) return [];
  assertCanvasReadable();
  const contentRect = toRectAttributes(toContentBox(box, style));
  return [toFlowLayer(svgElement("image", { href: element.toDataURL(), preserveAspectRatio: "none", ...contentRect }))];
}

function convertBox(
  element: Element,
  style: CSSStyleDeclaration,
  transform: DOMMatrix | undefined,
  conversion: Conversion,
): readonly Layer[] {
  const box = element.getBoundingClientRect();
  // An inline element has a box on each of its lines.
  const parts = style.visibility === "visible" ? [...element.getClientRects()] : [];
  const backgrounds = parts.flatMap((part) =>
    isPlainBox(part, style) ? drawBox(part, style) : conversion.boxes.add(part, style),
  );
  const contentLayers = [
    ...clipOverflow(convertContent(element, box, style, conversion), box, style, conversion),
    ...parts.flatMap((part) => drawOutline(part, style)).map(toFlowLayer),
  ];
  const clip = drawClipPath(box, style);
  const effects = {
    ...(transform && { transform: formatMatrix(transform) }),
    ...(style.opacity !== "1" && { opacity: style.opacity }),
    ...(clip && clipTo(conversion, clip)),
  };
  const isStackingContext =
    Object.keys(effects).length > 0 ||
    style.zIndex !== "auto" ||
    style.isolation === "isolate" ||
    hasTransform(style) ||
    /layout|paint|strict|content/.test(style.contain);
  if (isStackingContext)
    return [
      { z: Number(style.zIndex) || 0, shape: svgElement("g", effects, [...backgrounds, ...stack(contentLayers)]) },
    ];
  const layers = [...backgrounds.map(toFlowLayer), ...contentLayers];
  if (style.position === "static") return layers;
  return layers.sort((a, b) => a.z - b.z).map(({ z, shape }) => ({ z: z === FLOW_Z ? 0 : z, shape }));
}

function convertElement(element: Element, conversion: Conversion): readonly Layer[] {
  const style = getComputedStyle(element);
  const isForScreenReaders = style.clipPath === "inset(50%)";
  if (
    style.display === "none" ||
    style.opacity === "0" ||
    isForScreenReaders ||
    element.matches(conversion.omittedSelector)
  )
    return [];
  if (style.display === "contents") return convertChildren(element, style, conversion);
  return measureUpright(element, style, (transform) => {
    // Without the transform, everything inside has another place.
    if (transform !== undefined) convertPseudoElements(element, conversion);
    return convertBox(element, style, transform, conversion);
  });
}

function convertPseudoElements(root: Element, conversion: Conversion): void {
  measurePseudoElements(root, ({ owner, pseudo, element }) =>
    conversion.pseudos[pseudo].set(owner, convertElement(element, conversion)),
  );
}

/** Reads the page at once, so later changes do not reach the result. `omittedSelector` selects the elements to leave out. */
export async function domToSvg(roots: readonly Element[], omittedSelector: string): Promise<readonly SVGElement[]> {
  const conversion: Conversion = {
    omittedSelector,
    clips: [],
    boxes: new PaintedBoxes(),
    pseudos: { before: new Map(), after: new Map() },
  };
  for (const root of roots) convertPseudoElements(root, conversion);
  const shapes = stack(roots.flatMap((root) => convertElement(root, conversion)));
  await conversion.boxes.paint();
  return [svgElement("defs", {}, conversion.clips), ...shapes];
}
