/** Measures the shard grid's footer, so that the rows can share the remaining height. */
import { type RefCallback, useCallback, useState } from "react";
import { observeRow } from "../../../shared/controls/useCollapseLevel.ts";

/**
 * Returns a ref and the largest height seen at the current width, so that rows do not jump as legend entries come and
 * go.
 */
export function useFooterHeight(): readonly [RefCallback<HTMLElement>, number] {
  const [size, setSize] = useState({ width: 0, height: 0 });
  const footerRef = useCallback((element: HTMLElement) => {
    const measure = () => {
      const { offsetWidth: width, offsetHeight: height } = element;
      setSize((previous) => (previous.width === width && previous.height >= height ? previous : { width, height }));
    };
    measure();
    return observeRow(element, measure);
  }, []);
  // Add a pixel, because `offsetHeight` is rounded.
  return [footerRef, size.height + 1];
}
