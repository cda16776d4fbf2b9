/**
 * An RPC connection to another thread. Comlink never settles an unanswered call, so this wrapper rejects all pending
 * calls when the connection ends. It also holds on to Comlink's proxy, because a reply is lost if the proxy is
 * garbage-collected during the call.
 */
import { type Endpoint, releaseProxy, wrap } from "comlink";

type DisconnectReason = "broken" | "silent" | "closed";

/** Unlike `RpcError.name`, this name survives minification. */
export const RPC_ERROR_NAME = "RpcError";

/** The connection ended before the call was answered. */
export class RpcError extends Error {
  override readonly name = RPC_ERROR_NAME;
  readonly end: DisconnectReason;

  constructor(end: DisconnectReason, message: string) {
    super(message);
    this.end = end;
  }
}

const NO_ANSWER = "no answer came";

/** True if a call timed out. It reads the name and message, because only those survive a crossing between threads. */
export function isRpcTimeout(error: unknown): boolean {
  return error instanceof Error && error.name === RPC_ERROR_NAME && error.message.endsWith(NO_ANSWER);
}

/**
 * The connection closes only after two timeouts in a row, because a laptop waking from sleep fires overdue timers
 * before it delivers queued replies. A reply to any call restarts the timeout.
 */
export const RPC_TIMEOUT_MS = 15_000;

/** For a thread that may legitimately stay silent for any length of time. */
export const NO_TIMEOUT = Number.POSITIVE_INFINITY;

interface Call {
  readonly reject: (error: RpcError) => void;
  timer: ReturnType<typeof setTimeout> | undefined;
}

export interface RpcOptions {
  /** The timeout in wall-clock milliseconds, or {@link NO_TIMEOUT}. */
  readonly timeoutMs?: number;
  /**
   * Resolves once the main thread responds. While a modal dialog or breakpoint blocks it, the browser may not start
   * workers or deliver messages, so a timeout proves nothing.
   */
  readonly pageRuns?: () => Promise<void>;
}

/** The methods of `Api` must take cloneable arguments and return promises. */
export class RpcConnection<Api> {
  readonly #name: string;
  readonly #api: Api;
  readonly #release: () => void;
  readonly #timeoutMs: number;
  readonly #pageRuns: () => Promise<void>;
  readonly #calls = new Set<Call>();
  #endError: RpcError | undefined;
  /** Number of calls answered so far. */
  #answers = 0;

  /** `onClose` is called once, when the connection ends for any reason. */
  constructor(
    name: string,
    endpoint: Endpoint,
    onClose: () => void,
    { timeoutMs = RPC_TIMEOUT_MS, pageRuns = () => Promise.resolve() }: RpcOptions = {},
  ) {
    this.#name = name;
    const remote = wrap<unknown>(endpoint);
    // Comlink's type Remote<Api> describes the same methods, but does not fit under exact optional properties.
    this.#api = remote as Api;
    this.#timeoutMs = timeoutMs;
    this.#pageRuns = pageRuns;
    const onUnreadable = () => this.end("broken", "a message could not be read");
    endpoint.addEventListener("messageerror", onUnreadable);
    this.#release = () => {
      endpoint.removeEventListener("messageerror", onUnreadable);
      onClose();
      // Comlink holds the port until the proxy is collected, but the port's listeners would keep the proxy alive.
      remote[releaseProxy]();
    };
  }

  /** Number of calls without an answer yet. */
  get inFlight(): number {
    return this.#calls.size;
  }

  /** Why the connection ended, or undefined while it is open. */
  get endError(): RpcError | undefined {
    return this.#endError;
  }

  /** Makes a remote call. Rejects if the connection ends before the reply arrives. */
  call<Answer>(invoke: (api: Api) => Promise<Answer>): Promise<Answer> {
    if (this.#endError !== undefined) return Promise.reject(this.#endError);
    return new Promise((resolve, reject) => {
      const call: Call = { reject, timer: undefined };
      this.#calls.add(call);
      this.#watch(call);
      const settle = () => {
        this.#answers += 1;
        clearTimeout(call.timer);
        this.#calls.delete(call);
      };
      invoke(this.#api).then(
        (answer) => {
          settle();
          resolve(answer);
        },
        (error: unknown) => {
          settle();
          reject(error);
        },
      );
    });
  }

  /** Closes the connection and rejects all pending and future calls. */
  end(end: DisconnectReason, reason: string): void {
    if (this.#endError !== undefined) return;
    const error = new RpcError(end, `${this.#name}: ${reason}`);
    this.#endError = error;
    this.#release();
    for (const { timer, reject } of this.#calls) {
      clearTimeout(timer);
      reject(error);
    }
    this.#calls.clear();
  }

  /** Calls `silent` once a full timeout period passes without any reply. */
  #watch(call: Call, silent: () => void = () => this.#startSecondTimeout(call)): void {
    if (this.#timeoutMs === NO_TIMEOUT) return;
    const answers = this.#answers;
    call.timer = setTimeout(() => (this.#answers === answers ? silent() : this.#watch(call)), this.#timeoutMs);
  }

  #startSecondTimeout(call: Call): void {
    const giveUp = () => this.end("silent", NO_ANSWER);
    this.#pageRuns().then(
      () => {
        if (this.#calls.has(call)) this.#watch(call, giveUp);
      },
      // Only the main thread can start the worker that this call is waiting for.
      () => this.end("silent", `${NO_ANSWER}, and the page is gone`),
    );
  }
}
