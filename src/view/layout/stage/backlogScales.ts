/** The scales of the queue's pile and the lag's bar. They are fixed, so that a larger value never looks smaller. */

import { scaleSymlog } from "d3";
import { millis, seconds } from "../../../base/units.ts";

/** The filled share of a pile, by the number of queued entries. A single entry is visible, and 1,000 reach the top. */
export const PILE_SCALE: (entries: number) => number = scaleSymlog([0, 1_000], [0, 1]).constant(3).clamp(true);

/** The filled share of a bar, by a duration in microseconds. It is full at 10 s. */
export const DURATION_SCALE: (duration: number) => number = scaleSymlog([0, seconds(10)], [0, 1])
  .constant(millis(20))
  .clamp(true);
