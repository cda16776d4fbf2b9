/** The connection from the window of the class to the server of its room. Without a key it asks no server. */
import { type LeadEvent, type LeadOrder, leadEventSchema, type Roster } from "../../../data/class/classMessages.ts";
import { HERE_FOR, KEY_HEADER, LONGEST_SILENCE } from "../../../data/class/limits.ts";
import { classKey, forgetClassKey } from "../../storage/classKey.ts";

const ROUTE = "class/lead";

/** Real milliseconds between two tries to connect. */
const AGAIN = 1_000;

/** The answers of a server that has another key, or no room at all. */
const REFUSING: ReadonlySet<number> = new Set([403, 404, 405]);

class RefusedKey extends Error {}

export interface RoomListener {
  readonly onEvent: (event: LeadEvent) => void;
  readonly onEnd: (why: "lost" | "refused") => void;
}

async function askRoom(key: string, signal: AbortSignal, order?: LeadOrder): Promise<Response> {
  const headers = { [KEY_HEADER]: key, "Content-Type": "application/json" };
  const post = order && { method: "POST", body: JSON.stringify(order) };
  const response = await fetch(ROUTE, { headers, signal, cache: "no-store", ...post });
  if (REFUSING.has(response.status)) throw new RefusedKey();
  if (!response.ok) throw new Error(`The room answered ${response.status}.`);
  return response;
}

/** The events of a stream. `EventSource` cannot send the key in a header, so the page reads them itself. */
async function* eventsIn({ headers, body }: Response): AsyncGenerator<LeadEvent> {
  // Some servers answer every address with the page.
  if (body === null || headers.get("Content-Type")?.startsWith("text/event-stream") !== true) throw new RefusedKey();
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) if (line.startsWith("data: ")) yield leadEventSchema.parse(JSON.parse(line.slice(6)));
  }
}

/** A line that connects again and again, and fills each server with the last order of each kind. */
export class RoomLine {
  readonly #listener: RoomListener;
  readonly #last = new Map<LeadOrder["kind"], LeadOrder>();
  readonly #unsent = new Set<LeadOrder["kind"]>();
  #connection: { readonly key: string; readonly end: AbortController; isSending: boolean } | undefined;
  /** The last roster, with the key of its server and the real time in milliseconds since 1970. */
  #heard: { readonly roster: Roster; readonly key: string; readonly at: number } | undefined;
  #isClosed = false;

  constructor(listener: RoomListener) {
    this.#listener = listener;
    // Another tab may have led the room meanwhile, or emptied it when its presentation ended.
    window.addEventListener("focus", this.#sayAllAgain);
    void this.#keepConnected();
  }

  /** Sends `order`, unless it is the last of its kind already. Orders go one at a time, so that the newest counts. */
  say(order: LeadOrder): void {
    if (JSON.stringify(order) === JSON.stringify(this.#last.get(order.kind))) return;
    this.#last.set(order.kind, order);
    this.#unsent.add(order.kind);
    void this.#send();
  }

  /** Ends the line once the last orders are sent. */
  close(): void {
    this.#isClosed = true;
    window.removeEventListener("focus", this.#sayAllAgain);
    void this.#send();
  }

  readonly #sayAllAgain = (): void => {
    for (const kind of this.#last.keys()) this.#unsent.add(kind);
    void this.#send();
  };

  async #keepConnected(): Promise<void> {
    while (!this.#isClosed) {
      const key = classKey();
      if (key !== undefined) {
        const why = await this.#listen(key);
        if (why === "refused") forgetClassKey(key);
        if (!this.#isClosed) this.#listener.onEnd(why);
      }
      await new Promise((resolve) => setTimeout(resolve, AGAIN));
    }
  }

  /** Listens until the connection ends, and says why it did. */
  async #listen(key: string): Promise<"lost" | "refused"> {
    const end = new AbortController();
    const watch = () => setTimeout(() => end.abort(), LONGEST_SILENCE);
    let silence = watch();
    try {
      const former = this.#heard;
      if (former !== undefined && former.key !== key && Date.now() - former.at < HERE_FOR) {
        await askRoom(key, end.signal, { kind: "restore", roster: former.roster });
      }
      const response = await askRoom(key, end.signal);
      this.#connection = { key, end, isSending: false };
      this.#sayAllAgain();
      for await (const event of eventsIn(response)) {
        clearTimeout(silence);
        silence = watch();
        if (event.kind === "roster") this.#heard = { roster: event.roster, key, at: Date.now() };
        if (!this.#isClosed) this.#listener.onEvent(event);
      }
      return "lost";
    } catch (error) {
      return error instanceof RefusedKey ? "refused" : "lost";
    } finally {
      clearTimeout(silence);
      end.abort();
      this.#connection = undefined;
    }
  }

  async #send(): Promise<void> {
    const connection = this.#connection;
    if (connection === undefined || connection.isSending) return;
    connection.isSending = true;
    try {
      // The loop also reaches kinds that are added while it waits.
      for (const kind of this.#unsent) {
        this.#unsent.delete(kind);
        await askRoom(connection.key, connection.end.signal, this.#last.get(kind));
      }
      if (this.#isClosed) connection.end.abort();
    } catch {
      // The listener learns of the broken line, and the next connection sends everything again.
      connection.end.abort();
    }
    connection.isSending = false;
  }
}
