/** Transforms the points of a shape that consists of straight lines. */

/** Undefined for a shape that has no such path. */
export function readPath(shape: Element): string | undefined {
  if (shape instanceof SVGLineElement)
    return `M${[shape.x1, shape.y1, shape.x2, shape.y2].map(({ baseVal }) => baseVal.value).join(" ")}`;
  if (shape instanceof SVGPolylineElement) return `M${shape.getAttribute("points") ?? ""}`;
  return shape.getAttribute("d") ?? undefined;
}

/** Undefined if the path has curves. */
export function transformPath(
  path: string,
  { a, b, c, d, e, f }: Readonly<Record<"a" | "b" | "c" | "d" | "e" | "f", number>>,
): string | undefined {
  if (/[acqst]/i.test(path)) return undefined;
  let point = { x: 0, y: 0 };
  let start = point;
  let result = "";
  for (const [, command = "", list = ""] of path.matchAll(/([mlhvz])([^mlhvz]*)/gi)) {
    const kind = command.toUpperCase();
    const numbers = (list.match(/-?\d*\.?\d+(e-?\d+)?/g) ?? []).map(Number);
    const nextCoordinate = (current: number): number => (numbers.shift() ?? 0) + (command === kind ? 0 : current);
    if (kind === "Z") [point, result] = [start, `${result}Z`];
    for (let isMove = kind === "M"; numbers.length > 0; isMove = false) {
      const [x, y] = [
        kind === "V" ? point.x : nextCoordinate(point.x),
        kind === "H" ? point.y : nextCoordinate(point.y),
      ];
      point = { x, y };
      if (isMove) start = point;
      result += `${isMove ? "M" : "L"}${(a * x + c * y + e).toFixed(1)} ${(b * x + d * y + f).toFixed(1)}`;
    }
  }
  return result;
}
