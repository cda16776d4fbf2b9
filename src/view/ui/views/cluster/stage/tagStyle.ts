import type { CSSProperties } from "react";
import type { Box } from "../../../../layout/geometry.ts";

export function computeTagStyle({ x, y, width, height }: Box): CSSProperties {
  const toScaledLength = (length: number): string => `calc(${length}px * var(--grow))`;
  return { left: toScaledLength(x), top: toScaledLength(y), maxWidth: width, height };
}
