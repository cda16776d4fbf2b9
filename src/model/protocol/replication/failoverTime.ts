/** How long a cluster takes to replace a leader that has fallen silent. */
import { addTime, type Micros, maxTime, micros, ZERO } from "../../../base/units.ts";
import type { ClusterConfig } from "../config/config.ts";
import {
  electionTimeoutOf,
  fetchTimeoutOf,
  metadataOf,
  silenceTimeoutOf,
  waitsForPredecessor,
} from "../config/effectiveConfig.ts";
import type { ControllerConfig } from "../controller/controller.ts";
import { findReelectionTime } from "../controller/controllerMembers.ts";

/** The longest that a working controller waits before it replaces a silent leader. The Liveness check allows as long. */
export function findAppointmentDelay(controller: ControllerConfig): Micros {
  return silenceTimeoutOf(controller);
}

/** Includes the controller's own election, because its leading member may fail together with the leader. */
export function findControllerFailoverTime(controller: ControllerConfig): Micros {
  // With `keepsTimers`, the first two overlap, so the sum is only an upper bound.
  return micros(findReelectionTime(controller) + findAppointmentDelay(controller) + (controller.promotionTime ?? 0));
}

/** The longest time until another leader takes writes, apart from latency and split votes. Undefined if writes need none. */
export function findFailoverTime(cluster: ClusterConfig): Micros | undefined {
  const { controller, predecessorTimeout = ZERO } = cluster;
  if (controller !== undefined) return findControllerFailoverTime(controller);
  const metadata = metadataOf(cluster);
  if (metadata !== undefined) return addTime(metadata.leaderTimeout, metadata.electionTime);
  const timeout = electionTimeoutOf(cluster)?.max;
  if (timeout === undefined || !waitsForPredecessor(cluster)) return timeout;
  return maxTime(addTime(timeout, predecessorTimeout), fetchTimeoutOf(cluster));
}
