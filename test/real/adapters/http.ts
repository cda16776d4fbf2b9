// The rig's own requests to a server's HTTP interface. The workload goes through each database's client instead.
import { ADMIN_TIMEOUT_MS } from "./adapter.ts";

const MAX_QUOTED_CHARACTERS = 300;

export interface HttpRequest {
  /** By default, POST if there is a body, and otherwise GET. */
  readonly method?: "POST" | "PUT" | "DELETE";
  readonly body?: object;
  readonly timeoutMs?: number;
}

/** Rejects unless the status is a success. */
export async function requestText(url: string, request: HttpRequest = {}): Promise<string> {
  const { body, method = body ? "POST" : "GET", timeoutMs = ADMIN_TIMEOUT_MS } = request;
  const response = await fetch(url, {
    method,
    signal: AbortSignal.timeout(timeoutMs),
    ...(body && { body: JSON.stringify(body), headers: { "content-type": "application/json" } }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${text.slice(0, MAX_QUOTED_CHARACTERS)}`);
  return text;
}

export async function requestJson(url: string, request?: HttpRequest): Promise<unknown> {
  return JSON.parse(await requestText(url, request));
}
