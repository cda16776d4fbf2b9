/** One step of a replica in progress: the state that it changes, its time, and its effects so far. */

import type { Address } from "../../base/ids.ts";
import { type Micros, minTime, NEVER } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { ReplicaEvent } from "../protocol/events/events.ts";
import type { Hint, StoredVersion } from "../protocol/leaderless/leaderless.ts";
import type { ClientAnswer, Message } from "../protocol/network/messages.ts";
import type { Effect } from "../protocol/replication/step.ts";
import { extendIndexRebuild } from "../replica/indexRebuild.ts";
import { localClock } from "../replica/state.ts";
import { MAX_VERSIONS, mergeVersion } from "./conflictResolution.ts";
import type { LeaderlessState, OpenOperation } from "./state.ts";
import { getVersions, setVersions } from "./versionStore.ts";

export interface StepContext {
  readonly state: LeaderlessState;
  readonly at: Micros;
  readonly effects: { push(effect: Effect): void };
}

export function send({ effects }: StepContext, to: Address, message: Message): void {
  effects.push({ kind: "send", to, message });
}

export function report({ effects }: StepContext, event: ReplicaEvent): void {
  effects.push({ kind: "report", event });
}

export function reply(context: StepContext, { client: to, requestId }: OpenOperation, answer: ClientAnswer): void {
  const configuration = context.state.config.peers?.configuration;
  send(context, to, { kind: "clientReply", requestId, answer, ...(configuration && { configuration }) });
}

/** True for a tombstone that is past its grace period by this replica's clock. */
export function isExpiredTombstone({ state, at }: StepContext, { item, version }: StoredVersion): boolean {
  if (item !== undefined || version.stamp === undefined) return false;
  return version.stamp.at + leaderlessConfigOf(state.config).tombstoneGrace <= localClock(state, at);
}

/** True for an item that was written before this replica started. A replica with a log would get it in a snapshot. */
function isOlderItem({ startedAt }: LeaderlessState, { item, version: { stamp } }: StoredVersion): boolean {
  return item !== undefined && (stamp === undefined || stamp.at < startedAt);
}

/**
 * Stores the `versions` that are new, in memory and on disk, unless this replica refuses writes. `isWrite` tells an
 * ordinary write from a repair, because a skewed clock can make a new item look old.
 */
export function storeVersions(context: StepContext, versions: readonly StoredVersion[], isWrite = false): void {
  const { state, at, effects } = context;
  if (state.conditions.refusesWrites) return;
  const { conflictRule } = leaderlessConfigOf(state.config);
  for (const version of versions) {
    if (isExpiredTombstone(context, version)) continue;
    const { id } = version;
    const previousVersions = getVersions(state, id);
    const merged = mergeVersion(previousVersions, version, conflictRule);
    if (merged === previousVersions) continue;
    if (previousVersions.length === MAX_VERSIONS && merged.length === MAX_VERSIONS)
      report(context, { kind: "versionDropped", id });
    setVersions(state, id, merged);
    if (state.startedEmpty && !isWrite && previousVersions.length === 0 && isOlderItem(state, version))
      extendIndexRebuild(state, at);
    effects.push({ kind: "persist", change: { kind: "versions", id, held: merged } });
  }
}

export function changeHints(
  { state, effects }: StepContext,
  added: readonly Hint[],
  removedHints: readonly Hint[],
): void {
  if (added.length === 0 && removedHints.length === 0) return;
  const removed = new Set(removedHints);
  state.hints = [...state.hints.filter((hint) => !removed.has(hint)), ...added];
  effects.push({ kind: "persist", change: { kind: "letters", added, gone: removedHints.map(({ number }) => number) } });
}

/**
 * Time at which the replica next has to act by itself. The maps `openOperations` and `overdueTimes` are sorted by
 * time.
 */
export function nextMaintenanceAt({ openOperations, overdueTimes, compareAt, hintRoundAt }: LeaderlessState): Micros {
  const deadline = openOperations.values().next().value?.deadline ?? NEVER;
  const overdueAt = overdueTimes.values().next().value ?? NEVER;
  return minTime(minTime(compareAt, hintRoundAt), minTime(deadline, overdueAt));
}
