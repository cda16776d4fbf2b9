import { X } from "lucide-react";
import type { ReactNode } from "react";
import { formatClock } from "../../../../base/instants.ts";
import type { ClusterEvent, WorldEvent } from "../../../../model/protocol/events.ts";
import { isLoss, sentenceOf, type WordContext, weightOf } from "../../../store/words.ts";
import { WhyButton } from "../../controls/WhyButton.tsx";

const WITHOUT_REASONS: ReadonlySet<string> = new Set<WorldEvent["kind"]>([
  "commandDone",
  "commandIgnored",
  "cutEnded",
  "stepLeftOut",
]);

/** True for events whose reasons can be explained. Commands of a person or a script have none. */
function hasReasons({ fact }: ClusterEvent): boolean {
  return !WITHOUT_REASONS.has(fact.kind);
}

/** A cross before the sentence about a lost write, for people who cannot see that it is red. */
export function LossSign() {
  return <X size={16} strokeWidth={3} aria-hidden="true" />;
}

interface EventLineProps {
  readonly event: ClusterEvent;
  /** True if the event is after the playhead. */
  readonly isLater: boolean;
  readonly children: ReactNode;
}

/** Text styles of a row by the weight of its event. Lost writes are red instead. */
const LOOKS = { turn: "ink strong", step: "quiet", routine: "faint" } as const;

/** A row in the list of events: the time of `event`, followed by `children`. */
export function EventLine({ event, isLater, children }: EventLineProps) {
  return (
    <li className={`rows pairs small ${isLater ? "faint" : isLoss(event) ? "lost strong" : LOOKS[weightOf(event)]}`}>
      {isLater ? <span className="only-read">Still to come: </span> : null}
      <span className="faint to-right">{formatClock(event.at)}</span>
      {children}
    </li>
  );
}

interface RowProps extends Pick<EventLineProps, "event" | "isLater"> {
  readonly context: WordContext;
}

/** The row of a single event in the feed, as a sentence with a button that explains its reasons. */
export function EventRow({ event, context, isLater }: RowProps) {
  const words = sentenceOf(event, context);
  return (
    <EventLine event={event} isLater={isLater}>
      <span>
        {isLoss(event) ? <LossSign /> : null}
        {words}
        {hasReasons(event) ? (
          <WhyButton question={{ kind: "fact", at: event.at, sequence: event.sequence }} about={words} />
        ) : null}
      </span>
    </EventLine>
  );
}
