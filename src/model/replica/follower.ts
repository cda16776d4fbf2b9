/** The follower's side of replication: the consistency check and the repair of diverged logs (Raft section 5.3). */

import { type LogIndex, logIndex, type ReplicaId, term } from "../../base/ids.ts";
import { maxTime, minTime, NEVER } from "../../base/units.ts";
import { isGivenEntry } from "../protocol/initialLogs/initialLogs.ts";
import type { AppendEntries } from "../protocol/network/messages.ts";
import { BLANK_SNAPSHOT_INDEX, type Entry } from "../protocol/replication/log.ts";
import { finishCatchUp } from "./catchUp.ts";
import { applyCommitted, undoFrom } from "./commit.ts";
import { entriesFrom, entryAt, firstIndexOfTerm, lastLogIndex, termAt } from "./log.ts";
import { endQuarantine } from "./snapshots.ts";
import { appendEntries, removeEntriesFrom, report, type StepContext, send } from "./stepContext.ts";

type Refusal = { readonly retryIndex: LogIndex; readonly needsSnapshot: boolean };

/**
 * The reason why a leader's entries do not fit this log; undefined if they fit. Unlike in the paper, even entries in
 * the snapshot may differ from the leader's, since entries can be committed with fewer copies than a majority.
 */
function refusalOf(context: StepContext, request: AppendEntries): Refusal | undefined {
  const { log } = context.state;
  const { prevLogIndex, prevLogTerm } = request;
  const snapshotIndex = log.snapshot.lastIncludedIndex;
  // An empty disk has no log that could be continued, and after damage the log cannot be trusted.
  if (snapshotIndex === BLANK_SNAPSHOT_INDEX) return { retryIndex: logIndex(1), needsSnapshot: true };
  const end = lastLogIndex(log);
  if (prevLogIndex > end) return { retryIndex: logIndex(end + 1), needsSnapshot: false };
  // Entries that are part of the snapshot cannot be compared, but later ones can.
  if (prevLogIndex < snapshotIndex) return { retryIndex: logIndex(snapshotIndex + 1), needsSnapshot: false };
  if (termAt(log, prevLogIndex) === prevLogTerm) return undefined;
  if (prevLogIndex === snapshotIndex) return { retryIndex: logIndex(snapshotIndex + 1), needsSnapshot: true };
  return { retryIndex: firstIndexOfTerm(log, prevLogIndex), needsSnapshot: false };
}

/** Removes the entry `from` and all later ones from the log, and undoes those that were applied. */
function rollBack(context: StepContext, from: LogIndex): void {
  const { state } = context;
  const to = lastLogIndex(state.log);
  const undone = undoFrom(state, from);
  const given = entriesFrom(state.log, from, to - from + 1).filter(isGivenEntry).length;
  removeEntriesFrom(context, from);
  report(context, { kind: "rolledBack", term: state.currentTerm, from, to, undone, ...(given > 0 && { given }) });
}

/** Appends new entries after removing a conflicting entry and all later ones (Raft figure 2, AppendEntries 3 and 4). */
function storeEntries(context: StepContext, entries: readonly Entry[]): void {
  const { state } = context;
  const first = entries.find((entry) => termAt(state.log, entry.index) !== entry.term);
  if (first === undefined) return;
  if (first.index <= lastLogIndex(state.log)) rollBack(context, first.index);
  appendEntries(context, entries.slice(entries.indexOf(first)));
}

/** True if entries are taken although they do not fit this log: `logConsistencyCheck` is off, and they leave no gap. */
function ignoresConflict({ state: { config, log } }: StepContext, { prevLogIndex }: AppendEntries): boolean {
  const isInside = prevLogIndex <= lastLogIndex(log) && prevLogIndex >= log.snapshot.lastIncludedIndex;
  return !config.rules.logConsistencyCheck && isInside;
}

/** Refuses the leader's entries, and tells it the log index from which to try next. */
export function refuseEntries(context: StepContext, leader: ReplicaId, request: AppendEntries, refusal: Refusal): void {
  send(context, leader, {
    kind: "appendReply",
    term: context.state.currentTerm,
    success: false,
    matchIndex: logIndex(0),
    retryIndex: refusal.retryIndex,
    rejectedIndex: request.prevLogIndex,
    needsSnapshot: refusal.needsSnapshot,
    round: request.round,
  });
}

/** Handles entries or a heartbeat (Raft figure 2, AppendEntries) from the leader that the caller has accepted. */
export function handleAppendEntries(context: StepContext, leader: ReplicaId, request: AppendEntries): void {
  const { state } = context;
  if (state.conditions.refusesWrites && request.entries.length > 0) return;
  const refusal = refusalOf(context, request);
  if (refusal !== undefined && !ignoresConflict(context, request)) {
    if (refusal.needsSnapshot) state.conflictsBelow = true;
    if (request.prevLogIndex <= state.log.snapshot.lastIncludedIndex) state.divergedInTerm = state.currentTerm;
    refuseEntries(context, leader, request, refusal);
    return;
  }
  state.divergedInTerm = term(0);
  // A late chunk may have begun a snapshot that this log does not need.
  state.incoming = undefined;
  storeEntries(context, request.entries);
  const matchIndex = logIndex(request.prevLogIndex + request.entries.length);
  // The commit index rises only as far as the two logs are known to agree (Raft figure 2, AppendEntries 5).
  const commitIndex = Math.min(request.leaderCommit, matchIndex);
  if (commitIndex > state.commitIndex) {
    state.commitIndex = logIndex(commitIndex);
    applyCommitted(context);
  }
  if (state.commitIndex >= request.leaderCommit) {
    // A lagging replica's data is complete only up to the first entry that it has not applied.
    const delayedEntry =
      state.lastApplied < request.leaderCommit ? entryAt(state.log, state.lastApplied + 1) : undefined;
    state.freshAt = maxTime(state.freshAt, minTime(request.freshAt, delayedEntry?.appendedAt ?? NEVER));
    finishCatchUp(context);
  }
  endQuarantine(context);
  if (request.notice) return;
  send(context, leader, {
    kind: "appendReply",
    term: request.term,
    success: true,
    matchIndex,
    retryIndex: logIndex(matchIndex + 1),
    rejectedIndex: logIndex(0),
    needsSnapshot: false,
    round: request.round,
  });
}
