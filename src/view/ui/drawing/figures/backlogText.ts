/** A replica's queue and lag, as its box shows them. */

import { formatDuration } from "../../../../base/formatTime.ts";
import type { Micros } from "../../../../base/units.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import type { TextSpan } from "./textLine.ts";

export interface QueueView {
  readonly depth: number;
  /** True when the entries would have to come from a dead leader. The slabs are then hollow. */
  readonly isBlocked: boolean;
}

export interface LagView {
  readonly duration: Micros;
  readonly text: string;
  /** True if a customer could notice the lag. The bar is then amber. */
  readonly isLong: boolean;
}

export function describeLag(duration: Micros, isLong: boolean): LagView {
  return { duration, isLong, text: duration === 0 ? "0 ms" : formatDuration(duration) };
}

/** A narrow footer has no space for the word before a long number. */
export function buildLagSpan({ text }: LagView, { name }: StageSizes): TextSpan {
  return { text: name === "mini" && text.length > 5 ? text : `lag ${text}` };
}
