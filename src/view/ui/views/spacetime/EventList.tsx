/** The visible events of the space-time diagram as a list, for screen readers and for users who use the keyboard. */
import { useState } from "react";
import { useStore } from "zustand";
import { formatClock } from "../../../../base/formatTime.ts";
import type { ChronicleEvent } from "../../../../model/protocol/events/chronicle.ts";
import { eventsWithin } from "../../../layout/events/spacetimeLayout.ts";
import type { NarrationContext } from "../../../narration/events/eventText.ts";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { describeDiagramEvent, isNotable } from "./eventText.ts";
import type { SpacetimeStore } from "./spacetimeStore.ts";

/** Limit of events in the list. The oldest ones are omitted. */
const MAX_LISTED_EVENTS = 150;

interface EventListProps {
  readonly diagram: SpacetimeStore;
  readonly context: NarrationContext;
  readonly onChoose: (event: ChronicleEvent) => void;
}

/** The list of the events that are visible in the diagram, the newest last. */
export function EventList({ diagram, context, onChoose }: EventListProps) {
  const [showsAll, showAll] = useState(false);
  const passage = useStore(diagram, (state) => state.passage);
  const window = useStore(diagram, (state) => state.window);
  const chosen = useViewState((state) => state.spacetimeSelection);
  const within = eventsWithin(passage.events, window.from, window.to);
  const wanted = showsAll ? within : within.filter(isNotable);
  const rows = wanted.slice(-MAX_LISTED_EVENTS);
  // The diagram veils these events.
  const firstAhead = useViewState(({ virtualNow, isPlaying, extent }) =>
    isPlaying && virtualNow >= extent.end ? undefined : rows.find(({ at }) => at > virtualNow)?.id,
  );
  const messages = new Map(showsAll ? passage.messages.map((message) => [message.id, message]) : []);
  return (
    <>
      <SwitchField label="Include all messages" isOn={showsAll} onChange={showAll} />
      {rows.length === 0 ? <p className="note">No notable events in this period.</p> : null}
      <ol aria-label="Visible events">
        {rows.map((event) => (
          <li key={event.id}>
            {event.id === firstAhead ? <p className="note strong">Later than the clock:</p> : null}
            <button
              type="button"
              className="spacetime-event inverts row small full-width rounded tap-target"
              aria-pressed={chosen?.kind === "event" && chosen.event === event.id}
              onClick={() => onChoose(event)}
            >
              <span className="flex-none faint text-right">{formatClock(event.at)}</span>
              <span>
                {describeDiagramEvent(
                  event,
                  event.trigger.kind === "message" ? messages.get(event.trigger.messageId) : undefined,
                  context,
                )}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
