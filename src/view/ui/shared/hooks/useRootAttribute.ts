import { useLayoutEffect } from "react";

/**
 * Sets `data-NAME` on the root element while mounted, for styles elsewhere on the page. `undefined` sets nothing. A
 * `:has()` selector would do the same, but would cause a large style recalculation on every frame.
 */
export function useRootAttribute(name: string, value: string | undefined): void {
  useLayoutEffect(() => {
    if (value === undefined) return undefined;
    const { dataset } = document.documentElement;
    dataset[name] = value;
    return () => {
      delete dataset[name];
    };
  }, [name, value]);
}
