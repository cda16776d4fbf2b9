/** Measures an element whose size does not depend on its content. */
import { type RefCallback, useCallback, useState } from "react";
import { keepIfEqual } from "../../../../base/equality.ts";

/** In CSS pixels. `em` is the element's font size. */
export interface BoxSize {
  readonly width: number;
  readonly height: number;
  readonly em: number;
}

/** The size of an element that has not been laid out. */
const USUAL_SIZE: BoxSize = { width: 400, height: 400, em: 15 };

export function useBoxSize(): readonly [BoxSize, RefCallback<HTMLElement>] {
  const [size, setSize] = useState(USUAL_SIZE);
  const observe = useCallback((element: HTMLElement) => {
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      const em = Number.parseFloat(getComputedStyle(element).fontSize) || USUAL_SIZE.em;
      if (width > 0 && height > 0) setSize((previous) => keepIfEqual(previous, { width, height, em }));
    };
    measure();
    const sizes = new ResizeObserver(measure);
    sizes.observe(element);
    return () => sizes.disconnect();
  }, []);
  return [size, observe];
}
