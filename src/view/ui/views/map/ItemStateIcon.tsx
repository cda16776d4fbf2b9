/** The icon for an item's replication state, used in the map's legend and list. */
import { useEffect, useRef } from "react";
import { assertDefined } from "../../../../base/assert.ts";
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import { CanvasSurface, prepareCanvas } from "../../drawing/figures/canvasSurface.ts";
import { paintStateIcon } from "./itemStateIcons.ts";

const ICON_SIDE = 18;

/** Has no accessible name, because it always accompanies a text label. */
export function ItemStateIcon({ itemState }: { readonly itemState: ReplicaItemState }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const element = assertDefined(canvas.current, "a sign's canvas");
    const paint = () => {
      const context = prepareCanvas(element, surface);
      if (context === null) return;
      context.translate(ICON_SIDE / 2, ICON_SIDE / 2);
      paintStateIcon(context, itemState, 6, surface.palette);
    };
    const surface = new CanvasSurface(element, paint, { fallbackSize: { width: ICON_SIDE, height: ICON_SIDE } });
    paint();
    return () => surface.destroy();
  }, [itemState]);
  return <canvas className="flex-none" style={{ width: ICON_SIDE, height: ICON_SIDE }} ref={canvas} />;
}
