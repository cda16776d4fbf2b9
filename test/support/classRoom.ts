// Phones and the lecturer's page as plain requests to a room on this computer.
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { createInterface } from "node:readline";
import type { LeadEvent, PhoneEvent } from "../../src/data/class/classMessages.ts";
import { KEY_HEADER } from "../../src/data/class/limits.ts";

type Headers = Readonly<Record<string, string>>;

export async function askRoom(port: number, path: string, headers: Headers, body?: string): Promise<IncomingMessage> {
  const method = body === undefined ? "GET" : "POST";
  const [response] = await once(
    request({ host: "127.0.0.1", port, path, method, headers, agent: false }).end(body),
    "response",
  );
  return response;
}

/** One connection for events, with the credentials that opened it. */
export class Listener<Event extends PhoneEvent | LeadEvent> {
  readonly events: Event[] = [];
  readonly headers: Headers;
  readonly #port: number;
  readonly #response: IncomingMessage;

  constructor(port: number, headers: Headers, response: IncomingMessage) {
    [this.#port, this.headers, this.#response] = [port, headers, response];
    const lines = createInterface({ input: response });
    lines.on("line", (line) => line.startsWith("data: ") && this.events.push(JSON.parse(line.slice(6))));
    // The end of the server, or `close`, breaks the stream off.
    lines.on("error", () => lines.close());
  }

  last<Kind extends Event["kind"]>(kind: Kind): Extract<Event, { readonly kind: Kind }> | undefined {
    return this.events.findLast((event): event is Extract<Event, { readonly kind: Kind }> => event.kind === kind);
  }

  /** Sends a message, and returns the status of the answer. */
  async post(route: string, message: unknown, headers: Headers = {}): Promise<number | undefined> {
    const body = typeof message === "string" ? message : JSON.stringify(message);
    const all = { "Content-Type": "application/json", ...this.headers, ...headers };
    return (await askRoom(this.#port, `/class/${route}`, all, body)).resume().statusCode;
  }

  close(): void {
    this.#response.destroy();
  }
}

/** A new phone, or with the `headers` of one, another tab of it. */
export async function joinRoom(port: number, headers?: Headers): Promise<Listener<PhoneEvent>> {
  const given = headers ? undefined : (await askRoom(port, "/class/phone", {})).resume().headers["set-cookie"]?.[0];
  const own = headers ?? { Cookie: given?.split(";")[0] ?? "" };
  return new Listener(port, own, await askRoom(port, "/class/phone?again", own));
}

export async function leadWith(port: number, key: string): Promise<Listener<LeadEvent>> {
  const headers = { [KEY_HEADER]: key };
  return new Listener(port, headers, await askRoom(port, "/class/lead", headers));
}
