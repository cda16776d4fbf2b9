/** Describes a row or an arrow of the message diagram, with its times. */
import { formatClock } from "../../../base/formatTime.ts";
import type { DiagramArrow, DiagramStep } from "../../layout/messageDiagram/diagramContent.ts";
import { displayName } from "../../names/shownNames.ts";

/** A row that is no event has no exact time. */
export function describeRow({ id, at, caption }: DiagramStep): string {
  return id === undefined ? caption : `${formatClock(at)}: ${caption}`;
}

export function nameArrow({ label, from, to }: DiagramArrow): string {
  return `${label === "" ? "Reply" : `“${label}”`} from ${displayName(from)} to ${displayName(to)}`;
}

export function describeArrow(arrow: DiagramArrow): string {
  const at = formatClock(arrow.end.at);
  const ending = { arrived: `arrived at ${at}`, lost: `lost at ${at}`, inFlight: "still in flight" }[arrow.fate];
  return `${nameArrow(arrow)}, sent at ${formatClock(arrow.start.at)}, ${ending}.`;
}
