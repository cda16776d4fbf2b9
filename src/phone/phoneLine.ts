/** The connection of a phone to its room. Addresses are relative to `/v`, so a proxy may put the room below any path. */
import type { PhoneEvent } from "../data/class/classMessages.ts";
import { LONGEST_SILENCE } from "../data/class/limits.ts";

/** Real milliseconds until a broken connection is opened again, and until a closed door is tried again. */
const AGAIN = { lost: 1_000, away: 5_000 } as const;

/** Real milliseconds after which a message without an answer is given up, so that it can be sent again. */
const PATIENCE = 4_000;

export interface PhoneListener {
  readonly onEvent: (event: PhoneEvent) => void;
  readonly onLost: () => void;
}

/**
 * Listens to the room while the page is visible, and returns a function that opens the connection anew. iOS leaves the
 * connection of a sleeping page dead but open, and a network may vanish without breaking it: so it is never trusted
 * after a sleep or a long silence.
 */
export function listenToRoom({ onEvent, onLost }: PhoneListener): () => void {
  let source: EventSource | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const next = (deed: () => void, wait: number) => {
    clearTimeout(timer);
    timer = setTimeout(deed, wait);
  };
  const stop = () => {
    clearTimeout(timer);
    source?.close();
  };
  const lose = () => {
    stop();
    onLost();
    next(open, AGAIN.lost);
  };
  const hear = ({ data }: MessageEvent<string>) => {
    // The event comes from the server that served this page, which has checked it.
    const event: PhoneEvent = JSON.parse(data);
    if (event.kind !== "away") next(lose, LONGEST_SILENCE);
    else {
      stop();
      if (event.why === "door" || event.why === "full") next(open, AGAIN.away);
    }
    onEvent(event);
  };
  function open(): void {
    stop();
    if (document.hidden) return;
    source = new EventSource("class/phone");
    source.addEventListener("message", hear);
    source.addEventListener("error", lose);
    next(lose, LONGEST_SILENCE);
  }
  document.addEventListener("visibilitychange", open);
  addEventListener("online", open);
  open();
  return open;
}

/** Sends `message` to a route of the room. The result is the status of the answer; undefined if none came. */
export async function sendToRoom(route: string, message: unknown): Promise<number | undefined> {
  const end = new AbortController();
  const timer = setTimeout(() => end.abort(), PATIENCE);
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(message) };
  try {
    return (await fetch(`class/${route}`, { ...request, signal: end.signal })).status;
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}
