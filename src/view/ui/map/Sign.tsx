/** The sign for the state of an item as a small picture, for the legend and the list. */
import { useEffect, useRef } from "react";
import { present } from "../../../base/assert.ts";
import type { Holding } from "../../../model/protocol/holdings.ts";
import { blankContext, Surface } from "../draw/surface.ts";
import { paintSign } from "./signs.ts";

const SIDE = 18;

/** The sign for the state of an item. Screen readers skip it, because a text is beside it. */
export function Sign({ holding }: { readonly holding: Holding }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const element = present(canvas.current, "a sign's canvas");
    const paint = () => {
      const context = blankContext(element, surface);
      if (context === null) return;
      context.translate(SIDE / 2, SIDE / 2);
      paintSign(context, holding, 6, surface.palette);
    };
    const surface = new Surface(element, paint, { usual: { width: SIDE, height: SIDE } });
    paint();
    return () => surface.destroy();
  }, [holding]);
  return <canvas className="fixed" style={{ width: SIDE, height: SIDE }} ref={canvas} />;
}
