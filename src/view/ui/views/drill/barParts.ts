/** The parts of the bars in a cell's details. */
import type { TimeSpan } from "../../../../model/protocol/requests/causes.ts";

export interface BarPart extends TimeSpan {
  readonly text: string;
  /** Selects a style in `cellDetail.css`. */
  readonly tone: string;
  /** Undefined if the text of another part already explains the tone. */
  readonly textPosition: "inside" | "below" | undefined;
}

export function fractionOfAxis({ from, to }: TimeSpan, axis: TimeSpan): number {
  return (to - from) / Math.max(1, axis.to - axis.from);
}
