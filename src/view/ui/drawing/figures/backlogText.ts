/** Fits a replica's lag and queue on its card in the plain drawing, whatever the replica's role and kind of cluster. */
import { type Micros, seconds } from "../../../../base/units.ts";
import { type DisplayVariant, SMALL_TEXT_SIZE } from "../../../layout/stage/stageSizes.ts";
import type { CardText } from "./replicaCard.ts";
import type { TextSpan } from "./textLine.ts";

/** Shortest lag that a customer could notice. */
export const LONG_LAG: Micros = seconds(1);

export type CardSpace = Pick<DisplayVariant, "isTerse" | "backlogLines" | "textSize">;

/** True if the queue has a line of its own that is wide enough to draw its entries. */
export function hasQueueLine({ isTerse, backlogLines }: CardSpace): boolean {
  return backlogLines === 2 && !isTerse;
}

/** `lagText` is the formatted lag, or empty unless the lag is long. A terse card fits one fact on each line. */
export function arrangeBacklog(
  title: readonly TextSpan[],
  lagText: string,
  queue: TextSpan,
  space: CardSpace,
): Pick<CardText, "title" | "backlog"> {
  const { isTerse, backlogLines, textSize } = space;
  if (lagText === "") return backlogLines > 0 ? { title, backlog: [queue] } : { title: [...title, queue] };
  const lag: TextSpan = { text: `lag ${lagText}`, className: "stage-badge" };
  if (hasQueueLine(space)) return { title, backlog: [queue, lag] };
  if (isTerse && backlogLines === 0) return { title: [lag, queue] };
  const hasQueue = queue.text !== "";
  if (backlogLines < (isTerse && hasQueue ? 2 : 1)) return { title: [], backlog: [lag, queue] };
  const isJoined = hasQueue && !isTerse && textSize === SMALL_TEXT_SIZE;
  return { title, backlog: isJoined ? [{ ...lag, text: `${lag.text}, ${queue.text}` }] : [lag, queue] };
}
