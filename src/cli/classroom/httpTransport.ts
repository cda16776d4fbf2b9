/** The classroom's transport: server-sent events to browsers, and validated JSON POSTs from them. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { MessageSchema } from "../../data/classroom/classMessages.ts";
import { MAX_BUFFERED_BYTES } from "../../data/classroom/limits.ts";

/** Rejects a request with a status code and a one-sentence explanation. */
export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, reason: string) {
    super(reason);
    this.status = status;
  }
}

export interface EventStream<Event> {
  readonly send: (event: Event) => void;
  readonly end: () => void;
}

/** Answers with a stream of server-sent events, each one line of JSON. `onClosed` is called once, however it ends. */
export function openEventStream<Event>(response: ServerResponse, onClosed: () => void): EventStream<Event> {
  // X-Accel-Buffering stops nginx from buffering the events.
  response.writeHead(200, {
    "Content-Type": "text/event-stream",
    "Cache-Control": "no-store",
    "X-Accel-Buffering": "no",
  });
  response.write("retry: 1000\n\n");
  response.once("close", onClosed);
  return {
    send: (event) => {
      if (response.writableLength > MAX_BUFFERED_BYTES) response.destroy();
      else if (!response.writableEnded) response.write(`data: ${JSON.stringify(event)}\n\n`);
    },
    end: () => response.end(),
  };
}

/** Rejects, and stops buffering, once the body exceeds `maxBytes`. */
function readBody(request: IncomingMessage, maxBytes: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    request.on("data", (part: Buffer) => {
      bytes += part.length;
      if (bytes <= maxBytes) parts.push(part);
      else reject(new HttpError(413, `The message exceeds the limit of ${maxBytes} bytes.`));
    });
    request.once("end", () => resolve(Buffer.concat(parts)));
    request.once("error", () => reject(new HttpError(400, "The message is incomplete.")));
  });
}

/** Parses and validates a POST body. Requiring the JSON content type prevents cross-site requests. */
export async function readJsonMessage<Message>(
  request: IncomingMessage,
  schema: MessageSchema<Message>,
  maxBytes: number,
): Promise<Message> {
  if (!/^application\/json\s*(;|$)/i.test(request.headers["content-type"] ?? "")) {
    throw new HttpError(415, "The content type must be application/json.");
  }
  const body = await readBody(request, maxBytes);
  let parsed: unknown;
  try {
    parsed = JSON.parse(body.toString("utf8"));
  } catch {
    throw new HttpError(400, "The message is not JSON.");
  }
  const checkResult = schema.safeParse(parsed);
  if (checkResult.success) return checkResult.data;
  throw new HttpError(400, `The message is invalid at "${checkResult.error.issues[0]?.path.join(".")}".`);
}
