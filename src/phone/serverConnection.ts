/** A phone's connection to the classroom server. URLs are relative to `/v`, so a proxy can use any path prefix. */
import type { PhoneEvent } from "../data/classroom/classMessages.ts";
import { CONNECTION_TIMEOUT_MS } from "../data/classroom/limits.ts";

/** `lost` applies after a broken connection, and `away` after the server has refused to admit the phone. */
const RECONNECT_DELAY_MS = { lost: 1_000, away: 5_000 } as const;

const REQUEST_TIMEOUT_MS = 4_000;

export interface PhoneListener {
  readonly onEvent: (event: PhoneEvent) => void;
  readonly onLost: () => void;
}

/**
 * Listens for server events while the page is visible, and returns a function that reconnects. It also reconnects after
 * sleep or a long silence, because iOS and vanishing networks can leave a connection dead but open.
 */
export function connectToClassServer({ onEvent, onLost }: PhoneListener): () => void {
  let source: EventSource | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const scheduleNext = (callback: () => void, wait: number) => {
    clearTimeout(timer);
    timer = setTimeout(callback, wait);
  };
  const stop = () => {
    clearTimeout(timer);
    source?.close();
  };
  const onDisconnect = () => {
    stop();
    onLost();
    scheduleNext(openStream, RECONNECT_DELAY_MS.lost);
  };
  const onMessage = ({ data }: MessageEvent<string>) => {
    // The event comes from the server that served this page, which has checked it.
    const event: PhoneEvent = JSON.parse(data);
    if (event.kind !== "away") scheduleNext(onDisconnect, CONNECTION_TIMEOUT_MS);
    else {
      stop();
      if (event.why === "door" || event.why === "full") scheduleNext(openStream, RECONNECT_DELAY_MS.away);
    }
    onEvent(event);
  };
  function openStream(): void {
    stop();
    if (document.hidden) return;
    source = new EventSource("class/phone");
    source.addEventListener("message", onMessage);
    source.addEventListener("error", onDisconnect);
    scheduleNext(onDisconnect, CONNECTION_TIMEOUT_MS);
  }
  document.addEventListener("visibilitychange", openStream);
  addEventListener("online", openStream);
  openStream();
  return openStream;
}

/** Posts `message` as JSON. Returns the HTTP status, or undefined if there was no response. */
export async function postToClassServer(route: string, message: unknown): Promise<number | undefined> {
  const end = new AbortController();
  const timer = setTimeout(() => end.abort(), REQUEST_TIMEOUT_MS);
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(message) };
  try {
    return (await fetch(`class/${route}`, { ...request, signal: end.signal })).status;
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}
