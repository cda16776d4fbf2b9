/** A coordinator's side of a sloppy quorum: it asks stand-ins in place of the replicas that stay silent. */

import type { ReplicaId } from "../../base/ids.ts";
import { addTime } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import { HINT_AFTER, type LeaderlessMessage, type StoredVersion } from "../protocol/leaderless/leaderless.ts";
import { countUsableStandIns, isStandIn, listStandIns } from "../protocol/leaderless/standIns.ts";
import { localClock } from "../replica/state.ts";
import { listWriteReplicas } from "./quorums.ts";
import type { LeaderlessState, SloppyOperation } from "./state.ts";
import { type StepContext, send } from "./stepContext.ts";
import { versionsIncluding } from "./versionStore.ts";

/** The replica for which the answer of `node` counts: the node itself, unless it is a stand-in. */
export function findHomeReplica({ config }: LeaderlessState, { homes }: SloppyOperation, node: ReplicaId): ReplicaId {
  return isStandIn(config, node) ? (homes[node - config.replicaCount - 1] ?? node) : node;
}

export function listHomeReplicas(
  state: LeaderlessState,
  open: SloppyOperation,
  nodes: readonly ReplicaId[],
): readonly ReplicaId[] {
  return open.homes.length === 0 ? nodes : [...new Set(nodes.map((node) => findHomeReplica(state, open, node)))];
}

function listResponders(open: SloppyOperation): readonly ReplicaId[] {
  if (open.kind === "write") return open.storedOn;
  return open.kind === "read" ? open.answers.map(({ from }) => from) : open.responders;
}

/** The replicas for which neither they nor a stand-in have answered. That includes a coordinator that refuses writes. */
export function listSilentReplicas(state: LeaderlessState, open: SloppyOperation): readonly ReplicaId[] {
  const answered = listHomeReplicas(state, open, listResponders(open));
  return listWriteReplicas(state.config).filter((id) => !answered.includes(id));
}

/** Looks at the operation again at `overdueAt`. */
export function awaitReplicas(
  { state, at }: StepContext,
  operation: number,
  overdueAt = addTime(at, HINT_AFTER),
): void {
  // Deleting the entry first keeps the map sorted by time.
  state.overdueTimes.delete(operation);
  state.overdueTimes.set(operation, overdueAt);
}

/** Sends the operation's request to each stand-in that has a home replica, from the position `first` on. */
export function askStandIns(context: StepContext, open: SloppyOperation, first = 0): void {
  const { state } = context;
  const { operation, homes } = open;
  for (const standIn of listStandIns(state.config).slice(first, homes.length)) {
    if (open.kind === "write") {
      const [versions, hintFor] = [versionsIncluding(state, open.stored), findHomeReplica(state, open, standIn)];
      send(context, standIn, { kind: "store", operation, reason: "write", versions, hintFor });
    } else {
      const known = [[open.kind === "read" ? open.id : open.write.id, undefined]] as const;
      send(context, standIn, { kind: "askVersions", operation, known });
    }
  }
}

/**
 * A stand-in's message without the writes that are older than the grace period. The receiver may have forgotten their
 * deletes, whatever the stand-in's own clock and settings say, so they could bring a deleted item back.
 */
export function withoutOutdatedHints({ state, at }: StepContext, message: LeaderlessMessage): LeaderlessMessage {
  const cutoff = localClock(state, at) - leaderlessConfigOf(state.config).tombstoneGrace;
  const isRecent = ({ version: { stamp } }: StoredVersion): boolean => stamp !== undefined && stamp.at > cutoff;
  if (message.kind === "store") return { ...message, versions: message.versions.filter(isRecent) };
  return message.kind === "heldVersions" ? { ...message, newer: message.newer.filter(isRecent) } : message;
}

/** Asks the next unused stand-in for each silent replica. Returns false if there was nobody to ask. */
export function recruitStandIns(context: StepContext, operation: number): boolean {
  const { state } = context;
  const open = state.openOperations.get(operation);
  if (open === undefined || open.kind === "search" || (open.kind === "read" && open.isAnswered)) return false;
  const usedCount = open.homes.length;
  const homes = listSilentReplicas(state, open).slice(0, Math.max(0, countUsableStandIns(state.config) - usedCount));
  if (homes.length === 0) return false;
  open.homes = [...open.homes, ...homes];
  askStandIns(context, open, usedCount);
  awaitReplicas(context, operation);
  return true;
}
