/** Measures the signs and buttons below the table of shards, whose rows have the remaining height. */
import { type RefCallback, useCallback, useState } from "react";
import { watchRow } from "../controls/useCrowding.ts";

/** The greatest height in CSS pixels that the foot has had at its width, so that rows stand still while signs come and go. */
export function useFootHeight(): readonly [RefCallback<HTMLElement>, number] {
  const [size, setSize] = useState({ width: 0, height: 0 });
  const foot = useCallback((element: HTMLElement) => {
    const measure = () => {
      const { offsetWidth: width, offsetHeight: height } = element;
      setSize((known) => (known.width === width && known.height >= height ? known : { width, height }));
    };
    measure();
    return watchRow(element, measure);
  }, []);
  // The browser rounds the height.
  return [foot, size.height + 1];
}
