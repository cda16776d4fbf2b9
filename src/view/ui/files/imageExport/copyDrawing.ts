/** Copies an SVG drawing of the page so that it looks the same without the page's style sheets. */
import { hasTransform, toContentBox, toPortableColour } from "./cssValues.ts";
import { readPath, transformPath } from "./straightPaths.ts";
import { formatMatrix, svgElement, toRectAttributes } from "./svgElement.ts";

const INHERITED_PROPERTIES = [
  ...["color", "fill", "fill-opacity", "fill-rule", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray"],
  ...["stroke-dashoffset", "stroke-linecap", "stroke-linejoin", "visibility", "paint-order"],
  ...["font-family", "font-size", "font-weight", "font-style", "letter-spacing", "text-anchor"],
];

/** The other properties, each with the value that need not be written. */
const NON_INHERITED_DEFAULTS = {
  opacity: "1",
  "vector-effect": "none",
  "dominant-baseline": "auto",
  r: "0px",
  rx: "auto",
  ry: "auto",
};

const DROPPED_ATTRIBUTE_PATTERN = /^(class|style|tabindex|role|focusable|xmlns|aria-.*|data-.*)$/;

/** The page's security policy forbids style attributes, and all programs understand SVG attributes. */
function readAttributes(
  original: Element,
  style: CSSStyleDeclaration,
  parent?: CSSStyleDeclaration,
): Record<string, string> {
  const attributes = Object.fromEntries(
    [...original.attributes]
      .filter(({ name }) => !DROPPED_ATTRIBUTE_PATTERN.test(name))
      .map(({ name, value }) => [name, value]),
  );
  for (const name of INHERITED_PROPERTIES) {
    const value = style.getPropertyValue(name);
    if (name in attributes || value !== parent?.getPropertyValue(name))
      attributes[name] = toPortableColour(value).replace(/calc\((-?[\d.]+px)\)/g, "$1");
  }
  for (const [name, defaultValue] of Object.entries(NON_INHERITED_DEFAULTS)) {
    const value = style.getPropertyValue(name);
    if (value !== defaultValue && value !== "") attributes[name] = value;
  }
  if (original instanceof SVGSVGElement) attributes.overflow = style.overflowX === "visible" ? "visible" : "hidden";
  return attributes;
}

/** CSS transforms have origins and units that an attribute lacks, so this measures their result. */
function measureTransform(original: Element): string | undefined {
  const [ownMatrix, parentMatrix] = [original, original.parentElement].map((element) =>
    element instanceof SVGGraphicsElement ? element.getScreenCTM() : null,
  );
  return ownMatrix && parentMatrix
    ? formatMatrix(DOMMatrix.fromMatrix(parentMatrix).inverse().multiply(ownMatrix))
    : undefined;
}

/** A symbol takes its colours from the `<use>` element whose style is given. */
function copySymbol(part: Element, style: CSSStyleDeclaration): SVGElement {
  const resolve = (value: string): string =>
    value.replace(/var\((--[\w-]+)\)/, (_, name: string) => style.getPropertyValue(name));
  const attributes = [...part.attributes]
    .filter(({ name }) => name !== "id")
    .map(({ name, value }) => [name, resolve(value)]);
  const children = [...part.children].map((child) => copySymbol(child, style));
  return svgElement(part.localName === "symbol" ? "svg" : part.localName, Object.fromEntries(attributes), children);
}

/**
 * Redraws a non-scaling stroke in the pixels of the page. Browsers would make it thinner in an enlarged image, and other
 * programs would stretch it.
 */
function copyNonScalingStroke(
  original: Element,
  { "vector-effect": effect, transform = "", ...attributes }: Record<string, string>,
): SVGElement | undefined {
  const toPage =
    effect === "non-scaling-stroke" && original instanceof SVGGraphicsElement ? original.getScreenCTM() : null;
  const d = toPage && transformPath(readPath(original) ?? "", toPage);
  if (!d) return undefined;
  return svgElement("path", {
    ...attributes,
    d,
    transform: `${transform}${formatMatrix(DOMMatrix.fromMatrix(toPage).inverse())}`,
  });
}

function copyChildren(parent: Element, parentStyle: CSSStyleDeclaration): readonly (SVGElement | string)[] {
  return [...parent.childNodes].flatMap((child): readonly (SVGElement | string)[] => {
    if (!(child instanceof Element)) return child instanceof Text ? [child.data] : [];
    const style = getComputedStyle(child);
    if (style.display === "none") return [];
    const transform = hasTransform(style) ? measureTransform(child) : undefined;
    const { href, ...attributes } = readAttributes(child, style, parentStyle);
    if (transform !== undefined) attributes.transform = transform;
    const symbol = child instanceof SVGUseElement && href !== undefined ? document.querySelector(href) : null;
    if (symbol !== null) return [svgElement("g", attributes, [copySymbol(symbol, style)])];
    return [
      copyNonScalingStroke(child, attributes) ??
        svgElement(child.localName, { ...attributes, ...(href && { href }) }, copyChildren(child, style)),
    ];
  });
}

/** The drawing's own opacity is left to the caller, as for any other box. */
export function copyDrawing(drawing: SVGSVGElement, box: DOMRect, style: CSSStyleDeclaration): SVGElement {
  const { opacity: _, ...attributes } = readAttributes(drawing, style);
  const contentRect = toRectAttributes(toContentBox(box, style));
  return svgElement("svg", { ...attributes, ...contentRect }, copyChildren(drawing, style));
}
