/** Limits of the values that the user can set, for forms, commands and scenario files alike. */
import { type Micros, micros, millis, seconds, toMillis, toSeconds, ZERO } from "../../../base/units.ts";

export interface Limit<Value extends number = number> {
  readonly min: Value;
  readonly max: Value;
}

/** The longest latency, timeout or delay that a command may set: ten virtual minutes. */
export const MAX_DURATION = seconds(600);

/** A generous limit: clocks get set to the wrong year, machines sleep for weeks, and tombstones are kept for days. */
const YEAR = seconds(366 * 86_400);

/** Maximum number of operations per second. With more, a run shows the limits of its clients, not of the cluster. */
const HIGHEST_RATE = 1_000;

export const LIMITS = {
  latency: { min: ZERO, max: MAX_DURATION },
  /** Bytes per second. */
  bandwidth: { min: 1, max: 1e12 },
  messageDelay: { min: micros(1), max: MAX_DURATION },
  /** Election timeouts, and the time between two heartbeats. */
  timing: { min: millis(1), max: MAX_DURATION },
  /** Time for one piece of work or one sync on every replica. Anything longer is a pause. */
  cost: { min: ZERO, max: seconds(10) },
  /** Time that one slow or lying disk needs for a sync. */
  syncTime: { min: ZERO, max: MAX_DURATION },
  pause: { min: millis(1), max: YEAR },
  /** Time for which each replica is down when all are restarted. */
  downtime: { min: millis(1), max: YEAR },
  restartTime: { min: millis(1), max: seconds(3_600) },
  /** Factor for a slow replica. An even slower replica behaves as if it was paused. */
  slowFactor: { min: 1, max: 1_000 },
  /** Time by which a lagging replica applies writes late. */
  applyDelay: { min: ZERO, max: seconds(60) },
  /** Time by which a clock is ahead or behind. */
  clockError: { min: ZERO, max: YEAR },
  /** Share by which a clock is fast, or slow if it is below zero. */
  clockDrift: { min: -0.5, max: 1 },
  stalenessBound: { min: millis(1), max: YEAR },
  askAgain: { min: millis(0), max: YEAR },
  /** A full message has about a quarter of a megabyte with embeddings of 1,024 dimensions. */
  entriesPerMessage: { min: 1, max: 64 },
  keptBackups: { min: 1, max: 20 },
  backupInterval: { min: seconds(1), max: YEAR },
  retries: { min: 0, max: 5 },
  retryBackoff: { min: ZERO, max: seconds(60) },
  retryBudget: { min: 0, max: 1 },
  queueTimeout: { min: ZERO, max: MAX_DURATION },
  refreshInterval: { min: ZERO, max: MAX_DURATION },
  /** Time per item in a rebuild of the search index. */
  insertTime: { min: ZERO, max: seconds(1) },
  /** A controller's `failoverAfter`, `maxLag` and `lease`. Noticing a broken TCP connection can take 15 minutes. */
  controllerTimeout: { min: millis(1), max: seconds(3_600) },
  /** A controller's other delays, and the waits for a silent predecessor. */
  delay: { min: ZERO, max: seconds(3_600) },
  maxFailoverLag: { min: 0, max: 1_000_000 },
  antiEntropyInterval: { min: millis(10), max: YEAR },
  maxHints: { min: 1, max: 100_000 },
  tombstoneGrace: { min: millis(100), max: YEAR },
  gameDayEvery: { min: millis(100), max: YEAR },
  gameDayLasts: { min: millis(1), max: YEAR },
  /** Writes, reads or searches per second. */
  rate: { min: 0, max: HIGHEST_RATE },
  /** Requests that one client has open. */
  inFlight: { min: 1, max: 10_000 },
  /** Items per second that are embedded again. */
  reembedRate: { min: 1, max: HIGHEST_RATE },
  /** Number of nearest items that one search asks for. */
  neighbours: { min: 1, max: 100 },
  /** Characters of an id. Ids may be as long as web addresses. */
  idLength: { min: 1, max: 2_048 },
} satisfies Record<string, Limit>;

/** A limit of a duration for a field that is in milliseconds. */
export function inMillis({ min, max }: Limit<Micros>): Limit & { readonly unit: string } {
  return { unit: "ms", min: toMillis(min), max: toMillis(max) };
}

/** A limit of a duration for a field that is in seconds. */
export function inSeconds({ min, max }: Limit<Micros>): Limit & { readonly unit: string } {
  return { unit: "s", min: toSeconds(min), max: toSeconds(max) };
}
