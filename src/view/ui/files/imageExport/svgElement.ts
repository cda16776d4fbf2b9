const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

export type SvgAttributes = Readonly<Record<string, string | number>>;

export function svgElement(
  name: string,
  attributes: SvgAttributes,
  children: readonly (Node | string)[] = [],
): SVGElement {
  const element = document.createElementNS(SVG_NAMESPACE, name);
  for (const [key, value] of Object.entries(attributes))
    element.setAttribute(key, String(typeof value === "number" ? Math.round(value * 100) / 100 : value));
  element.append(...children);
  return element;
}

/** The position and size of `box`, moved inwards on every side by `inset`. */
export function toRectAttributes({ x, y, width, height }: DOMRect, inset = 0): SvgAttributes {
  return { x: x + inset, y: y + inset, width: Math.max(0, width - 2 * inset), height: Math.max(0, height - 2 * inset) };
}

export function formatMatrix({ a, b, c, d, e, f }: DOMMatrix): string {
  return `matrix(${[a, b, c, d, e, f].map((value) => Number(value.toPrecision(7))).join(" ")})`;
}
