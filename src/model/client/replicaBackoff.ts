/** A client avoids replicas that timed out, with exponential backoff, as database drivers do. */
import { assertDefined } from "../../base/assert.ts";
import { type ReplicaId, replicaId, slotOf } from "../../base/ids.ts";
import { addTime, type Micros, micros, seconds, ZERO } from "../../base/units.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import { rotatesAllRequests } from "../protocol/config/effectiveConfig.ts";

export interface ReplicaBackoff {
  /** When the backoff ends, or when the replica last replied. */
  until: Micros;
  /** Timeouts since the replica's last reply. */
  silenceCount: number;
  /** Whether the replica is a voter in the latest membership that the client knows. */
  isVoter: boolean;
  /** Whether the latest reply has said that the controller declared the replica down. */
  isDown: boolean;
}

/** Time for which a client avoids a replica after the first missing answer. */
const INITIAL_BACKOFF = seconds(5);
/** Time for which a client avoids a replica whose machine refuses requests. To ask it again costs only a round trip. */
const BACKOFF_AFTER_REFUSAL = seconds(1);
/** Maximum number of times that {@link INITIAL_BACKOFF} doubles: up to 80 s. */
const MAX_BACKOFF_DOUBLINGS = 4;

/** The memory of a new client, with one element for each replica. */
export function createBackoffTable(replicaCount: number): ReplicaBackoff[] {
  return Array.from({ length: replicaCount }, () => ({ until: ZERO, silenceCount: 0, isVoter: true, isDown: false }));
}

/** Extends the table for a replica that the client hears of for the first time. */
export function ensureKnownReplica(backoffs: ReplicaBackoff[], id: ReplicaId): void {
  while (backoffs.length < id) backoffs.push({ until: ZERO, silenceCount: 0, isVoter: false, isDown: false });
}

export function recordVoters(backoffs: ReplicaBackoff[], voters: readonly ReplicaId[]): void {
  for (const id of voters) ensureKnownReplica(backoffs, id);
  for (const [slot, replica] of backoffs.entries()) replica.isVoter = voters.includes(replicaId(slot + 1));
}

export function recordDownReplicas(backoffs: readonly ReplicaBackoff[], downReplicas: readonly ReplicaId[]): void {
  for (const [slot, replica] of backoffs.entries()) replica.isDown = downReplicas.includes(replicaId(slot + 1));
}

export function isDeclaredDown(backoffs: readonly ReplicaBackoff[], id: ReplicaId): boolean {
  return backoffs[slotOf(id)]?.isDown === true;
}

/** The replicas that the client believes to be voters. */
export function knownVoters(backoffs: readonly ReplicaBackoff[]): readonly ReplicaId[] {
  return backoffs.flatMap(({ isVoter }, slot) => (isVoter ? [replicaId(slot + 1)] : []));
}

/** Records at `at` that a request sent at `askedAt` has timed out. A client that spreads its requests avoids nobody. */
export function recordTimeout(
  backoffs: readonly ReplicaBackoff[],
  id: ReplicaId,
  askedAt: Micros,
  at: Micros,
  config: RunConfig,
): void {
  const { silence, loadBalancing = "nearest" } = config.workload;
  if (loadBalancing !== "nearest" || rotatesAllRequests(config.cluster)) return;
  const replica = assertDefined(backoffs[slotOf(id)], "a replica that was asked");
  if (silence === "constant") {
    replica.until = addTime(at, INITIAL_BACKOFF);
    return;
  }
  // The replica has answered since `askedAt`, or this silence is already recorded.
  if (askedAt < replica.until) return;
  replica.until = addTime(at, micros(INITIAL_BACKOFF * (1 << Math.min(replica.silenceCount, MAX_BACKOFF_DOUBLINGS))));
  replica.silenceCount += 1;
}

/** Records that the machine of the replica `id` refuses requests at time `at`, as its process has ended. */
export function recordRefusal(backoffs: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): void {
  assertDefined(backoffs[slotOf(id)], "a replica that was asked").until = addTime(at, BACKOFF_AFTER_REFUSAL);
}

export function recordAnswer(backoffs: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): void {
  const replica = assertDefined(backoffs[slotOf(id)], "a replica that answered");
  replica.until = at;
  replica.silenceCount = 0;
}

/** The voter with the next number; after the last comes the first. */
export function nextReplica(backoffs: readonly ReplicaBackoff[], id: ReplicaId): ReplicaId {
  for (let step = 0; step < backoffs.length; step += 1) {
    const slot = (id + step) % backoffs.length;
    if (backoffs[slot]?.isVoter === true) return replicaId(slot + 1);
  }
  return id;
}

/** True while the client avoids the replica `id` because it was silent or refused a request. */
export function isAvoided(backoffs: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): boolean {
  return (backoffs[slotOf(id)]?.until ?? at) > at;
}

/**
 * The replica `first`, or the next replica that the client does not avoid; `first` if the client avoids all. A replica
 * that was declared down is the last resort, because only a reply can tell the client that it is back.
 */
export function pickResponsiveReplica(backoffs: readonly ReplicaBackoff[], first: ReplicaId, at: Micros): ReplicaId {
  const start = backoffs[slotOf(first)]?.isVoter === true ? first : nextReplica(backoffs, first);
  let candidate = start;
  let lastResort: ReplicaId | undefined;
  for (const _ of backoffs) {
    if (!isAvoided(backoffs, candidate, at)) {
      if (!isDeclaredDown(backoffs, candidate)) return candidate;
      lastResort ??= candidate;
    }
    candidate = nextReplica(backoffs, candidate);
  }
  return lastResort ?? start;
}
