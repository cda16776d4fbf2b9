/**
 * A client that keeps one connection to its leader, as ioredis does. It looks for another leader only when that replica
 * refuses it. After a closed connection it tries again at growing intervals, so it can miss a failover by seconds.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, micros, millis, minTime } from "../../base/units.ts";
import type { ClientStepContext } from "./stepContext.ts";

/** The default `retryStrategy` of ioredis 6, with the mean of its random jitter. */
const FIRST_RECONNECT_DELAY = millis(50);
const MAX_RECONNECT_DELAY = millis(5_000);
const MEAN_JITTER = millis(100);

export function isSticky({ config }: ClientStepContext): boolean {
  return config.cluster.controller?.client === "sticky";
}

/** Records that every attempt to reconnect up to now has failed. */
export function skipFailedAttempts({ state: { reconnect }, at }: ClientStepContext): void {
  while (reconnect !== undefined && reconnect.at <= at) {
    reconnect.at = addTime(reconnect.at, addTime(reconnect.delay, MEAN_JITTER));
    reconnect.delay = minTime(micros(2 * reconnect.delay), MAX_RECONNECT_DELAY);
  }
}

/** Starts the attempts to reconnect, unless they are under way. */
export function loseConnection(context: ClientStepContext, disconnectedReplica: ReplicaId): void {
  if (isSticky(context))
    context.state.reconnect ??= { lostReplica: disconnectedReplica, at: context.at, delay: FIRST_RECONNECT_DELAY };
}

/** The time of the next attempt to reconnect; undefined if the client can send now. */
export function findReconnectTime({
  state: { reconnect },
  at,
}: Pick<ClientStepContext, "state" | "at">): Micros | undefined {
  return reconnect !== undefined && at < reconnect.at ? reconnect.at : undefined;
}
