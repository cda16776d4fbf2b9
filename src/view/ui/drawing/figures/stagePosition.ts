/** Converts stage units to CSS, for the elements that React places over the stage. */

import type { Point } from "../../../layout/geometry.ts";

export function toStageLength(length: number): string {
  return `calc(${length}px * var(--grow))`;
}

export function toStagePosition({ x, y }: Point): { readonly left: string; readonly top: string } {
  return { left: toStageLength(x), top: toStageLength(y) };
}
