/** Derives the times of the drill's faults from a cluster's timeouts. */

import {
  addTime,
  type Micros,
  maxTime,
  micros,
  millis,
  minTime,
  NEVER,
  seconds,
  toMillis,
  ZERO,
} from "../base/units.ts";
import type { Preset } from "../data/databases/presets.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import {
  allowsUncleanElection,
  electionTimeoutOf,
  forwardsSearches,
  metadataOf,
  repairDelayOf,
  replicasToAcknowledge,
  restartTimeOf,
  silenceTimeoutOf,
} from "../model/protocol/config/effectiveConfig.ts";
import { findFailoverTime } from "../model/protocol/replication/failoverTime.ts";

/** Long enough for every client to have found the leader. */
const WARM_UP = seconds(5);
export const MIN_BOTH_DOWN_TIME = seconds(3);
const QUICK_RESTART_TIME = seconds(1);
const FAULT_LENGTH_STEP = seconds(10);
/** Split votes and clients' retries can outlast a short fault, but are negligible beside a longer one. */
const MAX_EXTENSION_FOR_RETRIES = seconds(40);
/** A longer `healAfter` is the usual way to turn healing off. */
const MAX_AWAITED_REPAIR = seconds(300);
/** The longest extra wait for a slow recovery, before the drill concludes that there is none. */
export const MAX_AWAITED_RECOVERY = seconds(300);
/** A short absence misses this share of `maxFailoverLag`, which leaves room for writes in flight and for bursts. */
const MISSED_LAG_SHARE = 0.8;
const MIN_MISSED_WRITES = 2;
/** Time for clients to notice a change and to send a few more writes. */
const CLIENT_MARGIN = seconds(2);
export const PROBE_INTERVAL = millis(500);
/** Longer than replication takes in any healthy cluster. */
const REPLICATION_GRACE = seconds(2);
/** Multiples of this number spread evenly between 0 and 1, however many are taken. */
const GOLDEN_FRACTION = 0.618_033_988_749_895;

/** A share between 0 and 1. */
export function spreadEvenly(seed: number): number {
  return (seed * GOLDEN_FRACTION) % 1;
}

export function roundUp(time: number, step: Micros): Micros {
  return micros(Math.ceil(time / step) * step);
}

/** The timeout after which a silent replica counts as failed. Without a leader, only the clients have one. */
export function findFailureTimeout({ cluster, workload }: RunConfig): Micros {
  return cluster.controller?.failoverAfter ?? electionTimeoutOf(cluster)?.max ?? workload.clientTimeout;
}

function findSlowestFailover({ cluster, workload }: RunConfig): Micros {
  return maxTime(findFailoverTime(cluster) ?? ZERO, hasLeader(cluster) ? ZERO : workload.clientTimeout);
}

/** Twice the failure timeout, or twice the time for which a leader carries on without its controller or its followers. */
export function chooseFaultLength(config: RunConfig): Micros {
  const { excludeAfter = 0 } = metadataOf(config.cluster) ?? {};
  const { lease = 0, minFollowers = 0, followerTimeout = 0, dropFollowerAfter = 0 } = config.cluster.controller ?? {};
  const forwardingTime = forwardsSearches(config.cluster) ? (config.cluster.leaderless?.forwardSearchesFor ?? 0) : 0;
  const waits = [excludeAfter, forwardingTime, lease, dropFollowerAfter, minFollowers > 0 ? followerTimeout : 0];
  const twice = 2 * Math.max(1, findFailureTimeout(config), ...waits);
  return roundUp(Math.max(twice, findSlowestFailover(config) + CLIENT_MARGIN), FAULT_LENGTH_STEP);
}

/** The measured servers were almost empty, so their time can only lengthen the default. */
export function chooseRestartTime({ cluster }: RunConfig, preset: Preset | undefined): Micros {
  return cluster.restartTime ?? maxTime(restartTimeOf(cluster), preset?.measuredRestartTime ?? ZERO);
}

/** How long a leader is down if it returns before any timeout. Its last message may be a whole interval old. */
export function chooseQuickRestartTime({ cluster }: RunConfig): Micros {
  const { controller, heartbeatInterval } = cluster;
  const election = electionTimeoutOf(cluster);
  const restartTime = maxTime(QUICK_RESTART_TIME, restartTimeOf(cluster));
  const margin = controller
    ? silenceTimeoutOf(controller) - controller.pingInterval
    : election && election.min - heartbeatInterval;
  // Without a leader, there is no failover to forestall.
  return margin === undefined ? restartTime : minTime(restartTime, roundUp(Math.max(1, margin / 2), millis(1)));
}

/** How long the follower and the leader are both down, before the follower returns. */
export function chooseBothDownTime({ cluster }: RunConfig): Micros {
  return maxTime(MIN_BOTH_DOWN_TIME, restartTimeOf(cluster));
}

/** How long to keep a fault in a second run, in case the cluster was merely slow to recover from it in the first. */
export function chooseExtendedLength(config: RunConfig, faultLength: Micros): Micros {
  const repairDelay = repairDelayOf(config) ?? NEVER;
  const repairLength = repairDelay <= MAX_AWAITED_REPAIR ? roundUp(repairDelay + faultLength, FAULT_LENGTH_STEP) : ZERO;
  const { cluster, workload } = config;
  // Without a leader, a client may wait for each silent replica in turn.
  const afterTimeouts = hasLeader(cluster)
    ? ZERO
    : minTime(roundUp(2 * cluster.replicaCount * workload.clientTimeout, FAULT_LENGTH_STEP), MAX_AWAITED_RECOVERY);
  return maxTime(minTime(micros(3 * faultLength), MAX_EXTENSION_FOR_RETRIES), maxTime(repairLength, afterTimeouts));
}

/** A fault after which a replica without a leader has stopped answering. The usual length outlasts every other timeout. */
export function chooseStalenessLength(
  { cluster: { readPolicy, stalenessBound } }: RunConfig,
  faultLength: Micros,
): Micros {
  const canExpire = readPolicy === "bounded" && stalenessBound <= MAX_AWAITED_RECOVERY;
  return canExpire ? roundUp(stalenessBound + faultLength, FAULT_LENGTH_STEP) : ZERO;
}

/** The seeds spread the fault over the ping interval, because its phase decides when the failure is noticed. */
export function chooseFaultTime({ cluster, seed }: RunConfig): Micros {
  const period = maxTime(seconds(1), cluster.controller?.pingInterval ?? cluster.heartbeatInterval);
  return addTime(WARM_UP, millis(Math.round(toMillis(period) * spreadEvenly(seed))));
}

/** How long after its acknowledgement a write must show in every answer. */
export function chooseGrace({ cluster }: RunConfig): Micros {
  return addTime(REPLICATION_GRACE, cluster.refreshInterval ?? ZERO);
}

/** More than one failover, so that the cluster has reacted to a fault before the next one. */
export function chooseStepInterval(config: RunConfig): Micros {
  return addTime(roundUp(1.1 * findSlowestFailover(config), seconds(1)), CLIENT_MARGIN);
}

/** An absence after which a follower can still take over. {@link NEVER} if its lag does not decide that. */
export function chooseAbsenceWithinLag({ cluster, workload, shards }: RunConfig): Micros {
  const lag = cluster.controller?.maxFailoverLag;
  if (lag === undefined || !allowsUncleanElection(cluster)) return NEVER;
  const rate = workload.writesPerSecond / (shards?.count ?? 1);
  return roundUp(seconds(Math.max(MIN_MISSED_WRITES, MISSED_LAG_SHARE * lag) / rate), millis(1));
}

/**
 * How long writes go on between the death of a follower and the death of the leader. A follower within the lag limit
 * loses writes, and one beyond the limit stops them, so neither absence can stand for the other.
 */
export function listFollowerAbsences(
  config: RunConfig,
  faultLength: Micros = chooseFaultLength(config),
): readonly Micros[] {
  const { cluster } = config;
  const thirdOfFault = roundUp(faultLength / 3, seconds(1));
  const waitsForTimeout = cluster.controller?.detectsDisconnect === false && replicasToAcknowledge(cluster) > 1;
  const baseLength = waitsForTimeout ? maxTime(thirdOfFault, chooseStepInterval(config)) : thirdOfFault;
  const shortAbsence = chooseAbsenceWithinLag(config);
  return shortAbsence < baseLength ? [shortAbsence, baseLength] : [baseLength];
}

/**
 * The least time that a run continues after a repair, so that a former leader learns of its successor and rolls back,
 * and every request that was sent during the fault is answered or times out.
 */
export function chooseSettlingTime({ cluster, workload }: RunConfig): Micros {
  const { pingInterval = cluster.heartbeatInterval, demoteAfter = ZERO } = cluster.controller ?? {};
  return maxTime(
    addTime(roundUp(addTime(pingInterval, demoteAfter), seconds(1)), CLIENT_MARGIN),
    workload.clientTimeout,
  );
}

/** Opens a run up to one second of real time before `at`, at a speed that shows a fault of this length in about 15 s. */
export function chooseView(at: Micros, faultLength: Micros): { readonly at: Micros; readonly speed: number } {
  const speed = [1, 2, 5, 10, 20, 50].find((rate) => faultLength <= seconds(15 * rate)) ?? 100;
  return { at: maxTime(ZERO, micros(at - seconds(Math.min(speed, 5)))), speed };
}
