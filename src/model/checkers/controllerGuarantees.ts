/** The conditions on timing under which a cluster with a controller guarantees liveness, stability and its lease. */
import { micros, minTime, NEVER, toMillis } from "../../base/units.ts";
import type { ClusterConfig, NetworkConfig } from "../protocol/config/config.ts";
import { maxLagToJoin } from "../protocol/config/effectiveConfig.ts";
import type { ControllerConfig } from "../protocol/controller/controller.ts";
import { explainUnboundedDelay, worstCaseTimingsOf } from "./worstCaseTimings.ts";

/** The reason why a healthy leader may be declared down or lose its lease; empty if it cannot. */
export function explainLatePings(cluster: ClusterConfig, network: NetworkConfig, config: ControllerConfig): string {
  const renewal = micros(config.pingInterval + worstCaseTimingsOf(cluster, network).syncedAnswer);
  if (renewal < minTime(config.failoverAfter, config.lease ?? NEVER)) return explainUnboundedDelay(network);
  return `renewing contact with the controller may take ${toMillis(renewal)} ms, long enough to end a leadership`;
}

/** The reason why a healthy follower may never get close enough to the leader to join the in-sync set. */
export function explainLateFollowers(cluster: ClusterConfig, network: NetworkConfig, config: ControllerConfig): string {
  const lag = micros(cluster.heartbeatInterval + worstCaseTimingsOf(cluster, network).syncedAnswer);
  return lag <= maxLagToJoin(cluster, config)
    ? ""
    : `a healthy follower may lag by ${toMillis(lag)} ms, too much to join the in-sync set`;
}

/** True if a lease that is measured by a clock with this drift may still be running when the controller fails over. */
export function mayOutlastFailover({ lease, failoverAfter }: ControllerConfig, clockDrift = 0): boolean {
  return lease === undefined || lease / (1 + clockDrift) >= failoverAfter;
}

export function explainUnsafeLease(config: ControllerConfig): string {
  if (config.lease === undefined) return "the leader has no lease";
  if (config.failsafe === true) return "followers can extend the lease without the controller";
  return mayOutlastFailover(config) ? "the lease is not shorter than the failover timeout" : "";
}
