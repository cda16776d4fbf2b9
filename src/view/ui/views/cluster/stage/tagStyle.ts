import type { CSSProperties } from "react";
import type { Box } from "../../../../layout/geometry.ts";

/** Converts a tag's layout box to inline styles. */
export function computeTagStyle({ x, y, width, height }: Box): CSSProperties {
  const toScaledLength = (length: number): string => `calc(${length}px * var(--grow))`;
  return { left: toScaledLength(x), top: toScaledLength(y), maxWidth: width, height };
}
