/** An expandable row for a replica's elections without a winner, so that they do not crowd out the rest of the list. */
import { ChevronDown, ChevronRight } from "lucide-react";
import { useId, useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import { describeEvent, type NarrationContext } from "../../../../narration/events/eventText.ts";
import { describeFeedRow, type FeedRow } from "../../../../narration/events/feedRows.ts";
import { formatCount } from "../../../../store/format.ts";
import { WhyButton } from "../../../shared/controls/WhyButton.tsx";
import { EventLine } from "./EventRow.tsx";

const MAX_LISTED_EVENTS = 100;

interface ElectionsRowProps {
  readonly row: Extract<FeedRow, { readonly kind: "elections" }>;
  readonly context: NarrationContext;
  readonly isAfterPlayhead: boolean;
}

export function ElectionsRow({ row, context, isAfterPlayhead }: ElectionsRowProps) {
  const [isOpen, setOpen] = useState(false);
  const listId = useId();
  const { events, elections } = row;
  const { at, sequence } = elections.at(-1) ?? elections[0];
  const text = describeFeedRow(row, context);
  const unlistedCount = events.length - MAX_LISTED_EVENTS;
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <EventLine event={events[0]} isAfterPlayhead={isAfterPlayhead}>
      <div>
        <div className="flex gap-0 items-start">
          <button
            type="button"
            className="event-fold rounded pad-y-1"
            aria-expanded={isOpen}
            aria-controls={isOpen ? listId : undefined}
            onClick={() => setOpen(!isOpen)}
          >
            <Icon size={16} strokeWidth={2.5} aria-hidden="true" />
            {text}
          </button>
          <WhyButton question={{ kind: "fact", at, sequence }} eventText={text} />
        </div>
        {isOpen ? (
          <ol className="pad-y-1 pad-x-3 muted regular" id={listId} aria-label="Failed elections, newest first">
            {events
              .slice(-MAX_LISTED_EVENTS)
              .toReversed()
              .map((event) => (
                <li key={event.sequence}>
                  {formatClock(event.at)} {describeEvent(event, context)}
                </li>
              ))}
            {unlistedCount > 0 ? <li>Older entries not shown: {formatCount(unlistedCount)}.</li> : null}
          </ol>
        ) : null}
      </div>
    </EventLine>
  );
}
