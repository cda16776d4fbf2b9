/** A replica's queue and lag, as its box shows them. */

import { formatDuration } from "../../../../base/formatTime.ts";
import type { Micros } from "../../../../base/units.ts";

export interface QueueView {
  readonly depth: number;
  /** True when the entries would have to come from a dead leader. The slabs are then hollow. */
  readonly isBlocked: boolean;
  /** What the depth counts, for the tooltip. */
  readonly meaning: string;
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
