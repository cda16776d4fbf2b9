/** The messages in flight, as buttons that inspect them. */
import { type ReactNode, useCallback, useSyncExternalStore } from "react";
import { openInspector } from "../../../../controllers/inspection/inspector.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { sortByInterest } from "../../../../narration/inspection/messagePriority.ts";
import { labelMessage } from "../../../../narration/inspection/messageText.ts";
import { identifyMessage } from "../../../../store/inspection/inspectorPanel.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";

/** A link's menu lists the others. */
const MAX_LISTED_MESSAGES = 12;

export function MessageList(): ReactNode {
  const services = useServices();
  const { frames } = services;
  const subscribe = useCallback((notify: () => void) => frames.subscribe(notify), [frames]);
  const frame = useSyncExternalStore(subscribe, () => (frames.latest?.isPlaying ? undefined : frames.latest));
  if (frame === undefined) return <p className="muted">Pause to choose a message.</p>;
  const flights = sortByInterest(frame);
  if (flights.length === 0) return <p className="muted">No message is in flight.</p>;
  return (
    <div>
      <h3 className="inspector-subtitle bold">
        In flight now{flights.length > MAX_LISTED_MESSAGES ? ` (${MAX_LISTED_MESSAGES} of ${flights.length})` : ""}
      </h3>
      <ul aria-label="Messages in flight">
        {flights.slice(0, MAX_LISTED_MESSAGES).map((flight) => (
          <li key={flight.id}>
            <button
              type="button"
              className="link-button tap-target"
              onClick={() => openInspector(services, identifyMessage(flight))}
            >
              {displayName(flight.from)} → {displayName(flight.to)}: {flight.summary && labelMessage(flight.summary)}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
