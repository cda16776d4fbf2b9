/** Detects when the text column beside a lesson's shard map overflows. */
import { type RefObject, useLayoutEffect, useState } from "react";
import { observeRow } from "../../../shared/controls/useCollapseLevel.ts";

/** Whether the legend overlaps the search summary. */
function isOverfull(map: HTMLElement): boolean {
  const [result, key] = [".map-result", ".map-key"].map((part) => map.querySelector(part)?.getBoundingClientRect());
  return result !== undefined && key !== undefined && key.top < result.bottom;
}

/** Stays true until the map is resized, when the column layout is tried again. */
export function useColumnOverflow(map: RefObject<HTMLElement | null>): boolean {
  const [tightSize, setTightSize] = useState<string>();
  useLayoutEffect(() => {
    const { current: element } = map;
    if (element === null) return undefined;
    const measure = () => {
      const size = `${element.clientWidth} ${element.clientHeight}`;
      if (size !== tightSize) setTightSize(isOverfull(element) ? size : undefined);
    };
    measure();
    return observeRow(element, measure);
  }, [map, tightSize]);
  return tightSize !== undefined;
}
