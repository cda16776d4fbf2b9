/** Estimates how busy a slow replica is, and so how slow it must be to fall behind at a run's rates. */
import { type Micros, millis, toSeconds } from "../../../base/units.ts";
import { hasLeader } from "../config/clusterTraits.ts";
import type { RunConfig } from "../config/config.ts";
import { LIMITS } from "../config/limits.ts";

/** How late a replica that lags behind applies writes, unless the user chooses a delay. */
export const DEFAULT_APPLY_DELAY = millis(1_000);

/** Virtual time for one message on a slow replica if `processingCost` is 0, before `slowFactor` multiplies it. */
export const SLOW_COST: Micros = millis(1);

/** A follower with this multiple of the work that it can do gains 0.6 seconds of lag per second. */
const FOLLOWER_TARGET_LOAD = 2.5;
/** An overloaded leader would send its heartbeats late, and be replaced. */
const LEADER_TARGET_LOAD = 0.7;
const MIN_SLOW_FACTOR = 2;

type Rates = Pick<RunConfig, "cluster" | "workload">;

/** Messages and their entries per second. Leaves out the requests that clients can take to another replica. */
function estimateWorkRate({ cluster, workload }: Rates, isLeader: boolean): number {
  const { writesPerSecond, readsPerSecond, searchesPerSecond } = workload;
  if (!hasLeader(cluster)) return 2 * writesPerSecond + readsPerSecond + searchesPerSecond;
  const heartbeats = 1 / toSeconds(cluster.heartbeatInterval);
  return isLeader
    ? writesPerSecond + (cluster.replicaCount - 1) * (heartbeats + writesPerSecond)
    : heartbeats + 2 * writesPerSecond;
}

/** A lower bound for the seconds of work that reach a slow replica per second. Above 1, its backlog grows. */
export function estimateSlowLoad(rates: Rates, factor: number, isLeader = false): number {
  return factor * toSeconds(rates.cluster.processingCost || SLOW_COST) * estimateWorkRate(rates, isLeader);
}

/** A round factor at which a follower clearly falls behind, or at which a leader delays writes but stays in office. */
export function chooseSlowFactor(rates: Rates, isLeader: boolean): number {
  const { heartbeatInterval, processingCost } = rates.cluster;
  const exact = (isLeader ? LEADER_TARGET_LOAD : FOLLOWER_TARGET_LOAD) / estimateSlowLoad(rates, 1, isLeader);
  const step = exact > 20 ? 10 : 1;
  const rounded = isLeader
    ? Math.floor(Math.min(exact, heartbeatInterval / (processingCost || SLOW_COST)))
    : step * Math.ceil(exact / step);
  return Math.min(LIMITS.slowFactor.max, Math.max(MIN_SLOW_FACTOR, rounded));
}
