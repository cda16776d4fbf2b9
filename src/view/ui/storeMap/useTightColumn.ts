/** Measures whether the column of texts beside the map of a lesson has room. */
import { type RefObject, useLayoutEffect, useState } from "react";
import { watchRow } from "../controls/useCrowding.ts";

/** True if the key lies on the result of the search. */
function isOverfull(map: HTMLElement): boolean {
  const [result, key] = [".map-result", ".map-key"].map((part) => map.querySelector(part)?.getBoundingClientRect());
  return result !== undefined && key !== undefined && key.top < result.bottom;
}

/** True if the column was too full in a map of the present size. Another size tries the column again. */
export function useTightColumn(map: RefObject<HTMLElement | null>): boolean {
  const [tightSize, setTightSize] = useState<string>();
  useLayoutEffect(() => {
    const { current: element } = map;
    if (element === null) return undefined;
    const measure = () => {
      const size = `${element.clientWidth} ${element.clientHeight}`;
      if (size !== tightSize) setTightSize(isOverfull(element) ? size : undefined);
    };
    measure();
    return watchRow(element, measure);
  }, [map, tightSize]);
  return tightSize !== undefined;
}
