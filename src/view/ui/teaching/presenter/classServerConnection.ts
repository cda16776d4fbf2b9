/** The projector window's connection to the classroom server. It makes no requests without a lecturer token. */
import { EventSourceParserStream } from "eventsource-parser/stream";
import {
  type LecturerEvent,
  type LecturerRequest,
  lecturerEventSchema,
} from "../../../../data/classroom/classMessages.ts";
import {
  CONNECTION_TIMEOUT_MS,
  LECTURER_TOKEN_HEADER,
  PRESENCE_TIMEOUT_MS,
} from "../../../../data/classroom/limits.ts";
import { loadRoster, type ReceivedRoster, saveRoster } from "../../../storage/classSession.ts";
import { discardLecturerToken, getLecturerToken } from "../../../storage/lecturerToken.ts";

const ROUTE = "class/lead";

const RECONNECT_DELAY_MS = 1_000;

/** These statuses mean that the token is wrong, or that this is not a classroom server. */
const REJECTION_STATUSES: ReadonlySet<number> = new Set([403, 404, 405]);

class TokenRejectedError extends Error {}

export interface ClassServerListener {
  readonly onEvent: (event: LecturerEvent) => void;
  readonly onEnd: (reason: "lost" | "refused") => void;
}

async function requestFromServer(key: string, signal: AbortSignal, message?: LecturerRequest): Promise<Response> {
  const headers = { [LECTURER_TOKEN_HEADER]: key, "Content-Type": "application/json" };
  const post = message && { method: "POST", body: JSON.stringify(message) };
  const response = await fetch(ROUTE, { headers, signal, cache: "no-store", ...post });
  if (REJECTION_STATUSES.has(response.status)) throw new TokenRejectedError();
  if (!response.ok) throw new Error(`The class server responded with status ${response.status}.`);
  return response;
}

/** Reads server-sent events from a `fetch`, because `EventSource` cannot send the token in a header. */
async function* readEvents({ headers, body }: Response): AsyncGenerator<LecturerEvent> {
  // Some static servers return the app's HTML for every URL.
  if (body === null || headers.get("Content-Type")?.startsWith("text/event-stream") !== true)
    throw new TokenRejectedError();
  const reader = body.pipeThrough(new TextDecoderStream()).pipeThrough(new EventSourceParserStream()).getReader();
  for (let event = await reader.read(); !event.done; event = await reader.read())
    yield lecturerEventSchema.parse(JSON.parse(event.value.data));
}

/** Reconnects automatically, and sends the latest message of each kind after every reconnection. */
export class ClassServerConnection {
  readonly #listener: ClassServerListener;
  readonly #last = new Map<LecturerRequest["kind"], LecturerRequest>();
  readonly #unsent = new Set<LecturerRequest["kind"]>();
  #connection: { readonly key: string; readonly end: AbortController; isSending: boolean } | undefined;
  /** The last roster, from which a restarted server is restored. */
  #lastRoster: ReceivedRoster | undefined = loadRoster();
  #isClosed = false;

  constructor(listener: ClassServerListener) {
    this.#listener = listener;
    // Another tab may have hosted the session meanwhile, or cleared it when its presentation ended.
    window.addEventListener("focus", this.#resendAll);
    void this.#keepConnected();
  }

  /**
   * Sends a message unless it repeats the last of its kind. Messages go one at a time, so that the newest arrives last.
   */
  send(message: LecturerRequest): void {
    if (JSON.stringify(message) === JSON.stringify(this.#last.get(message.kind))) return;
    this.#last.set(message.kind, message);
    this.#unsent.add(message.kind);
    void this.#flush();
  }

  /** Closes the connection after sending any pending messages. */
  close(): void {
    this.#isClosed = true;
    window.removeEventListener("focus", this.#resendAll);
    void this.#flush();
  }

  readonly #resendAll = (): void => {
    for (const kind of this.#last.keys()) this.#unsent.add(kind);
    void this.#flush();
  };

  async #keepConnected(): Promise<void> {
    while (!this.#isClosed) {
      const key = getLecturerToken();
      if (key !== undefined) {
        const reason = await this.#listen(key);
        if (reason === "refused") discardLecturerToken(key);
        if (reason === "refused" && getLecturerToken() !== undefined && getLecturerToken() !== key) continue;
        if (!this.#isClosed) this.#listener.onEnd(reason);
      }
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_DELAY_MS));
    }
  }

  /** Listens until the connection ends, and says why it did. */
  async #listen(key: string): Promise<"lost" | "refused"> {
    const end = new AbortController();
    const watch = () => setTimeout(() => end.abort(), CONNECTION_TIMEOUT_MS);
    let silence = watch();
    try {
      const former = this.#lastRoster;
      if (former !== undefined && former.key !== key && Date.now() - former.at < PRESENCE_TIMEOUT_MS) {
        await requestFromServer(key, end.signal, { kind: "restore", roster: former.roster });
      }
      const response = await requestFromServer(key, end.signal);
      this.#connection = { key, end, isSending: false };
      saveRoster(undefined);
      this.#resendAll();
      for await (const event of readEvents(response)) {
        clearTimeout(silence);
        silence = watch();
        if (event.kind === "roster") this.#lastRoster = { roster: event.roster, key, at: Date.now() };
        if (!this.#isClosed) this.#listener.onEvent(event);
      }
      return "lost";
    } catch (error) {
      return error instanceof TokenRejectedError ? "refused" : "lost";
    } finally {
      clearTimeout(silence);
      end.abort();
      // The server may have stopped just now, and the page may be reloaded before it is back.
      if (this.#connection !== undefined && this.#lastRoster !== undefined && !this.#isClosed) {
        this.#lastRoster = { ...this.#lastRoster, at: Date.now() };
        saveRoster(this.#lastRoster);
      }
      this.#connection = undefined;
    }
  }

  async #flush(): Promise<void> {
    const connection = this.#connection;
    if (connection === undefined || connection.isSending) return;
    connection.isSending = true;
    try {
      // The loop also reaches kinds that are added while it waits.
      for (const kind of this.#unsent) {
        this.#unsent.delete(kind);
        await requestFromServer(connection.key, connection.end.signal, this.#last.get(kind));
      }
      if (this.#isClosed) connection.end.abort();
    } catch {
      // Aborting notifies the listener, and the next connection resends everything.
      connection.end.abort();
    }
    connection.isSending = false;
  }
}
