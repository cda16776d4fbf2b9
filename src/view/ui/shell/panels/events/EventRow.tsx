/** One row of the Events panel: a timestamp, a sentence and a button that explains why the event happened. */

import { TriangleAlert, X } from "lucide-react";
import type { ReactNode } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { ClusterEvent, WorldEvent } from "../../../../../model/protocol/events/events.ts";
import { toWhyQuestion } from "../../../../../model/protocol/events/outcomeCauses.ts";
import {
  describeEvent,
  getEventImportance,
  isAtRisk,
  isLossOrViolation,
  type NarrationContext,
} from "../../../../narration/events/eventText.ts";
import { WhyButton } from "../../../shared/controls/WhyButton.tsx";

const UNEXPLAINED_KINDS: ReadonlySet<string> = new Set<WorldEvent["kind"]>([
  "commandDone",
  "commandIgnored",
  "cutEnded",
  "stepLeftOut",
]);

/** Commands from the user or a script have no cause within the simulation to explain. */
function isExplainable({ fact }: ClusterEvent): boolean {
  return !UNEXPLAINED_KINDS.has(fact.kind);
}

/** A cross for a lost write or a warning sign for a write at risk, for users who cannot tell red from amber. */
export function LossIcon({ isWarning }: { readonly isWarning: boolean }): ReactNode {
  return isWarning ? (
    <TriangleAlert size={16} aria-hidden="true" />
  ) : (
    <X size={16} strokeWidth={3} aria-hidden="true" />
  );
}

interface EventLineProps {
  readonly event: ClusterEvent;
  readonly isAfterPlayhead: boolean;
  readonly isWarning?: boolean;
  readonly children: ReactNode;
}

/** Lost writes are red instead. */
const CLASS_BY_IMPORTANCE = { turn: "text-main strong", step: "muted", routine: "faint" } as const;

export function EventLine({ event, isAfterPlayhead, isWarning, children }: EventLineProps) {
  return (
    <li
      className={`stack label-grid small ${isAfterPlayhead ? "faint" : isWarning ? "warning strong" : isLossOrViolation(event) ? "lost strong" : CLASS_BY_IMPORTANCE[getEventImportance(event)]}`}
    >
      {isAfterPlayhead ? <span className="sr-only">Upcoming: </span> : null}
      <span className="faint text-right">{formatClock(event.at)}</span>
      {children}
    </li>
  );
}

interface RowProps extends Pick<EventLineProps, "event" | "isAfterPlayhead"> {
  readonly context: NarrationContext;
}

export function EventRow({ event, context, isAfterPlayhead }: RowProps) {
  const text = describeEvent(event, context);
  const isWarning = isAtRisk(event, context);
  return (
    <EventLine event={event} isAfterPlayhead={isAfterPlayhead} isWarning={isWarning}>
      <span>
        {isLossOrViolation(event) ? <LossIcon isWarning={isWarning} /> : null}
        {text}
        {isExplainable(event) ? <WhyButton question={toWhyQuestion(event)} eventText={text} /> : null}
      </span>
    </EventLine>
  );
}
