/** Fits a replica's lag and queue on its card in the simple view, whatever the replica's role and kind of cluster. */
import { type Micros, seconds } from "../../../../base/units.ts";
import type { DisplayVariant } from "../../../layout/stageSizes.ts";
import type { CardText } from "./replicaCard.ts";
import type { TextSpan } from "./textLine.ts";

/** Shortest lag that a customer could notice. */
export const LONG_LAG: Micros = seconds(1);

export type CardSpace = Pick<DisplayVariant, "isTerse" | "backlogLines">;

/** `late` is the formatted lag, or empty unless the lag is long. A terse card fits one fact on each line. */
export function arrangeBacklog(
  title: readonly TextSpan[],
  late: string,
  queue: TextSpan,
  { isTerse, backlogLines }: CardSpace,
): Pick<CardText, "title" | "backlog"> {
  if (late === "") return backlogLines > 0 ? { title, backlog: [queue] } : { title: [...title, queue] };
  const lag: TextSpan = { text: `lag ${late}`, look: "stage-badge small" };
  if (isTerse && backlogLines === 0) return { title: [lag, queue] };
  const hasRoom = backlogLines >= (isTerse && queue.text !== "" ? 2 : 1);
  return hasRoom ? { title, backlog: [lag, queue] } : { title: [], backlog: [lag, queue] };
}
