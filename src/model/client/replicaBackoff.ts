/** A client avoids replicas that timed out, with exponential backoff, as database drivers do. */
import { present } from "../../base/assert.ts";
import { type ReplicaId, replicaId, slotOf } from "../../base/ids.ts";
import { after, type Micros, micros, seconds, ZERO } from "../../base/units.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import { rotatesAllRequests } from "../protocol/config/effectiveConfig.ts";

/** A client's backoff state for one replica. */
export interface ReplicaBackoff {
  /** When the backoff ends, or when the replica last replied. */
  until: Micros;
  /** Timeouts since the replica's last reply. */
  silences: number;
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
  return Array.from({ length: replicaCount }, () => ({ until: ZERO, silences: 0, isVoter: true, isDown: false }));
}

/** Extends the table for a replica that the client hears of for the first time. */
export function ensureKnownReplica(known: ReplicaBackoff[], id: ReplicaId): void {
  while (known.length < id) known.push({ until: ZERO, silences: 0, isVoter: false, isDown: false });
}

/** Records the voters that an answer has named. */
export function recordVoters(known: ReplicaBackoff[], voters: readonly ReplicaId[]): void {
  for (const id of voters) ensureKnownReplica(known, id);
  for (const [slot, replica] of known.entries()) replica.isVoter = voters.includes(replicaId(slot + 1));
}

export function recordDownReplicas(known: readonly ReplicaBackoff[], down: readonly ReplicaId[]): void {
  for (const [slot, replica] of known.entries()) replica.isDown = down.includes(replicaId(slot + 1));
}

export function isDeclaredDown(known: readonly ReplicaBackoff[], id: ReplicaId): boolean {
  return known[slotOf(id)]?.isDown === true;
}

/** The replicas that the client believes to be voters. */
export function knownVoters(known: readonly ReplicaBackoff[]): readonly ReplicaId[] {
  return known.flatMap(({ isVoter }, slot) => (isVoter ? [replicaId(slot + 1)] : []));
}

/** Records at `at` that a request sent at `askedAt` has timed out. A client that spreads its requests avoids nobody. */
export function recordTimeout(
  known: readonly ReplicaBackoff[],
  id: ReplicaId,
  askedAt: Micros,
  at: Micros,
  config: RunConfig,
): void {
  const { silence, loadBalancing = "nearest" } = config.workload;
  if (loadBalancing !== "nearest" || rotatesAllRequests(config.cluster)) return;
  const replica = present(known[slotOf(id)], "a replica that was asked");
  if (silence === "constant") {
    replica.until = after(at, INITIAL_BACKOFF);
    return;
  }
  // The replica has answered since `askedAt`, or this silence is already recorded.
  if (askedAt < replica.until) return;
  replica.until = after(at, micros(INITIAL_BACKOFF * (1 << Math.min(replica.silences, MAX_BACKOFF_DOUBLINGS))));
  replica.silences += 1;
}

/** Records that the machine of the replica `id` refuses requests at time `at`, as its process has ended. */
export function recordRefusal(known: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): void {
  present(known[slotOf(id)], "a replica that was asked").until = after(at, BACKOFF_AFTER_REFUSAL);
}

/** Records an answer of the replica `id`. */
export function recordAnswer(known: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): void {
  const replica = present(known[slotOf(id)], "a replica that answered");
  replica.until = at;
  replica.silences = 0;
}

/** The voter with the next number; after the last comes the first. */
export function nextReplica(known: readonly ReplicaBackoff[], id: ReplicaId): ReplicaId {
  for (let step = 0; step < known.length; step += 1) {
    const slot = (id + step) % known.length;
    if (known[slot]?.isVoter === true) return replicaId(slot + 1);
  }
  return id;
}

/** True while the client avoids the replica `id` because it was silent or refused a request. */
export function isAvoided(known: readonly ReplicaBackoff[], id: ReplicaId, at: Micros): boolean {
  return (known[slotOf(id)]?.until ?? at) > at;
}

/**
 * The replica `first`, or the next replica that the client does not avoid; `first` if the client avoids all. A replica
 * that was declared down is the last resort, because only a reply can tell the client that it is back.
 */
export function pickResponsiveReplica(known: readonly ReplicaBackoff[], first: ReplicaId, at: Micros): ReplicaId {
  const start = known[slotOf(first)]?.isVoter === true ? first : nextReplica(known, first);
  let candidate = start;
  let lastResort: ReplicaId | undefined;
  for (const _ of known) {
    if (!isAvoided(known, candidate, at)) {
      if (!isDeclaredDown(known, candidate)) return candidate;
      lastResort ??= candidate;
    }
    candidate = nextReplica(known, candidate);
  }
  return lastResort ?? start;
}
