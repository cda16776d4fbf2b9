/** The two directions of a room over HTTP: a stream of events down, and one message up. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { MessageSchema } from "../../data/class/classMessages.ts";
import { MOST_WAITING_BYTES } from "../../data/class/limits.ts";

/** A request that is not taken, with its status and one sentence. */
export class HttpRefusal extends Error {
  readonly status: number;

  constructor(status: number, why: string) {
    super(why);
    this.status = status;
  }
}

export interface EventStream<Event> {
  readonly send: (event: Event) => void;
  readonly end: () => void;
}

/** Answers with a stream of server-sent events, each one line of JSON. `onClosed` is called once, however it ends. */
export function openEvents<Event>(response: ServerResponse, onClosed: () => void): EventStream<Event> {
  // Without the last header nginx holds the events back.
  response.writeHead(200, {
    "Content-Type": "text/event-stream",
    "Cache-Control": "no-store",
    "X-Accel-Buffering": "no",
  });
  response.write("retry: 1000\n\n");
  response.once("close", onClosed);
  return {
    send: (event) => {
      if (response.writableLength > MOST_WAITING_BYTES) response.destroy();
      else if (!response.writableEnded) response.write(`data: ${JSON.stringify(event)}\n\n`);
    },
    end: () => response.end(),
  };
}

/** The body of `request`. The rest of a body that is too long is not kept. */
function bodyOf(request: IncomingMessage, mostBytes: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    request.on("data", (part: Buffer) => {
      bytes += part.length;
      if (bytes <= mostBytes) parts.push(part);
      else reject(new HttpRefusal(413, `This message may have ${mostBytes} bytes.`));
    });
    request.once("end", () => resolve(Buffer.concat(parts)));
    request.once("error", () => reject(new HttpRefusal(400, "The message broke off.")));
  });
}

/** The checked message of a POST. It has to be called JSON, which a browser lets no page of another site send. */
export async function postedMessage<Message>(
  request: IncomingMessage,
  schema: MessageSchema<Message>,
  mostBytes: number,
): Promise<Message> {
  if (!/^application\/json\s*(;|$)/i.test(request.headers["content-type"] ?? "")) {
    throw new HttpRefusal(415, "A message has to be application/json.");
  }
  const body = await bodyOf(request, mostBytes);
  let parsed: unknown;
  try {
    parsed = JSON.parse(body.toString("utf8"));
  } catch {
    throw new HttpRefusal(400, "The message is not JSON.");
  }
  const checked = schema.safeParse(parsed);
  if (checked.success) return checked.data;
  throw new HttpRefusal(400, `The message is wrong at "${checked.error.issues[0]?.path.join(".")}".`);
}
