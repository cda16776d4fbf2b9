/** Draws the background, border and outline of an HTML box, and the shape that clips the box. */
import { isTransparent, toPixels, toPortableColour } from "./cssValues.ts";
import { type SvgAttributes, svgElement, toRectAttributes } from "./svgElement.ts";

const SIDES = ["top", "right", "bottom", "left"] as const;

/** The stroke of a border or of the outline; undefined if it cannot be seen. */
function readStroke(
  style: CSSStyleDeclaration,
  prefix: string,
): (SvgAttributes & { "stroke-width": number }) | undefined {
  const width = toPixels(style.getPropertyValue(`${prefix}-width`));
  const [colour, kind] = [style.getPropertyValue(`${prefix}-color`), style.getPropertyValue(`${prefix}-style`)];
  if (width === 0 || kind === "none" || isTransparent(colour)) return undefined;
  const dashes = kind === "dashed" ? `${3 * width} ${2 * width}` : kind === "dotted" ? `${width}` : undefined;
  return { stroke: toPortableColour(colour), "stroke-width": width, ...(dashes && { "stroke-dasharray": dashes }) };
}

function hasUniformBorder(style: CSSStyleDeclaration): boolean {
  return new Set(SIDES.map((side) => JSON.stringify(readStroke(style, `border-${side}`)))).size === 1;
}

export function drawRoundedBox(
  box: DOMRect,
  style: CSSStyleDeclaration,
  inset = 0,
  paint: SvgAttributes = {},
): SVGElement {
  const radius = Math.min(toPixels(style.borderTopLeftRadius, box.width), box.width / 2, box.height / 2);
  return svgElement("rect", {
    ...toRectAttributes(box, inset),
    ...(radius > Math.max(0, inset) && { rx: radius - inset }),
    ...paint,
  });
}

/** True if {@link drawBox} can draw the box: it has no pattern, no shadow and no irregular corners. */
export function isPlainBox(box: DOMRect, style: CSSStyleDeclaration): boolean {
  if (style.backgroundImage !== "none" || style.boxShadow !== "none" || style.borderRadius.includes(" ")) return false;
  if (style.backgroundClip !== "border-box" || style.borderStyle.includes("double")) return false;
  // Borders that meet in the middle form a triangle.
  const isTriangle =
    toPixels(style.borderLeftWidth) + toPixels(style.borderRightWidth) >= box.width &&
    toPixels(style.borderTopWidth) + toPixels(style.borderBottomWidth) >= box.height;
  return hasUniformBorder(style) || (toPixels(style.borderRadius) === 0 && !isTriangle);
}

function drawBorder(box: DOMRect, style: CSSStyleDeclaration): readonly SVGElement[] {
  if (hasUniformBorder(style)) {
    const stroke = readStroke(style, "border-top");
    return stroke ? [drawRoundedBox(box, style, stroke["stroke-width"] / 2, { fill: "none", ...stroke })] : [];
  }
  return SIDES.flatMap((side) => {
    const stroke = readStroke(style, `border-${side}`);
    if (stroke === undefined) return [];
    const edge = box[side] + stroke["stroke-width"] * (side === "top" || side === "left" ? 0.5 : -0.5);
    const endpoints =
      side === "top" || side === "bottom"
        ? { x1: box.left, x2: box.right, y1: edge, y2: edge }
        : { x1: edge, x2: edge, y1: box.top, y2: box.bottom };
    return svgElement("line", { ...endpoints, ...stroke });
  });
}

export function drawBox(box: DOMRect, style: CSSStyleDeclaration): readonly SVGElement[] {
  const border = drawBorder(box, style);
  if (isTransparent(style.backgroundColor)) return border;
  return [drawRoundedBox(box, style, 0, { fill: toPortableColour(style.backgroundColor) }), ...border];
}

export function drawOutline(box: DOMRect, style: CSSStyleDeclaration): readonly SVGElement[] {
  const stroke = readStroke(style, "outline");
  if (stroke === undefined) return [];
  return [
    drawRoundedBox(box, style, -toPixels(style.outlineOffset) - stroke["stroke-width"] / 2, {
      fill: "none",
      ...stroke,
    }),
  ];
}

/** The shape of a `clip-path` that is an inset or a polygon. */
export function drawClipPath(
  { x, y, width, height }: DOMRect,
  { clipPath }: CSSStyleDeclaration,
): SVGElement | undefined {
  const [, kind, list] = /^(inset|polygon)\((.*)\)$/.exec(clipPath) ?? [];
  if (list === undefined) return undefined;
  const lengths = list.split(/,? /);
  if (kind === "polygon") {
    const points = lengths.map((length, index) =>
      index % 2 === 0 ? x + toPixels(length, width) : y + toPixels(length, height),
    );
    return svgElement("polygon", { points: points.join(" ") });
  }
  const [top, right = top, bottom = top, left = right] = lengths;
  const [dx, dy] = [toPixels(left, width), toPixels(top, height)];
  return svgElement(
    "rect",
    toRectAttributes(
      new DOMRect(x + dx, y + dy, width - dx - toPixels(right, width), height - dy - toPixels(bottom, height)),
    ),
  );
}
