import type { PointerEvent } from "react";
import type { Point } from "../../../layout/geometry.ts";

interface PointerHandlers {
  readonly onPointerDown: (event: PointerEvent<SVGSVGElement>) => void;
  readonly onPointerMove: (event: PointerEvent<SVGSVGElement>) => void;
}

/** Returns handlers that report the position of a pointer dragged over a chart, in the chart's own coordinates. */
export function trackPointer(
  size: { readonly width: number; readonly height: number },
  follow: (point: Point) => void,
): PointerHandlers {
  const report = ({ currentTarget, clientX, clientY }: PointerEvent<SVGSVGElement>) => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    follow({ x: ((clientX - left) / width) * size.width, y: ((clientY - top) / height) * size.height });
  };
  return {
    onPointerDown: (event) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      report(event);
    },
    onPointerMove: (event) => (event.buttons === 1 ? report(event) : undefined),
  };
}
