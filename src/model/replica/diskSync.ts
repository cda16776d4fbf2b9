/**
 * Replication when a disk sync takes time. In Raft a replica replies once everything is stored (figure 2). Here a
 * follower replies at once with what is already on disk, and confirms the rest after the sync. A leader sends entries
 * while its own disk is still writing them (thesis section 10.2.1), and counts itself only afterwards.
 */
import { type LogIndex, logIndex } from "../../base/ids.ts";
import { type Micros, maxTime } from "../../base/units.ts";
import type { AppendReply, Message, SnapshotReply } from "../protocol/network/messages.ts";
import type { Effect } from "../protocol/replication/step.ts";
import { lastLogIndex } from "./log.ts";
import { hasSlowSync, nextSyncEnd, type SyncEffects } from "./machineState.ts";
import type { ReplicaState } from "./state.ts";

type Send = Extract<Effect, { kind: "send" }>;

/** Index of the last log entry on disk. */
export function storedIndex(state: ReplicaState): LogIndex {
  return hasSlowSync(state) ? state.syncedIndex : lastLogIndex(state.log);
}

/** Records that the whole log is on disk. Called after every step if a sync takes no time. */
export function recordAllStored(state: ReplicaState): void {
  state.syncedIndex = lastLogIndex(state.log);
}

/** Records that the log was replaced from the entry `from` on. Syncs that began before do not cover the new entries. */
export function recordLogReplaced(state: ReplicaState, from: number): void {
  const lastKeptIndex = logIndex(from - 1);
  if (state.syncedIndex > lastKeptIndex) state.syncedIndex = lastKeptIndex;
  for (const sync of state.syncs) if (sync.upTo > lastKeptIndex) sync.upTo = lastKeptIndex;
  if (state.heldAnswer !== undefined && confirmedUpTo(state.heldAnswer.message) > lastKeptIndex)
    state.heldAnswer = undefined;
}

/** Records that the oldest sync of the disk in progress has ended. */
export function endSync(state: ReplicaState): void {
  const sync = state.syncs.shift();
  if (sync === undefined) return;
  if (sync.upTo > state.syncedIndex) state.syncedIndex = sync.upTo;
}

/** Index up to which an answer promises the log to be on disk. */
function confirmedUpTo(answer: AppendReply | SnapshotReply): LogIndex {
  return answer.kind === "appendReply" ? answer.matchIndex : answer.lastIncludedIndex;
}

/** An answer that confirms only the part that is on disk. A snapshot is confirmed only as a whole. */
function asStored(answer: AppendReply | SnapshotReply, syncedIndex: LogIndex): AppendReply | SnapshotReply {
  if (answer.kind === "snapshotReply") return { ...answer, installed: false };
  return { ...answer, matchIndex: logIndex(Math.max(0, syncedIndex)) };
}

/** The part of the held answer that is on disk by now; undefined if the leader already knows it. */
export function releaseAnswer(state: ReplicaState): Send | undefined {
  const { heldAnswer, syncedIndex, currentTerm } = state;
  if (heldAnswer === undefined) return undefined;
  const { to, message, reportedIndex } = heldAnswer;
  const isComplete = confirmedUpTo(message) <= syncedIndex;
  if (isComplete || message.term !== currentTerm) state.heldAnswer = undefined;
  // The leader of an earlier term no longer counts copies.
  if (message.term !== currentTerm) return undefined;
  if (isComplete) return { kind: "send", to, message };
  if (message.kind === "snapshotReply" || syncedIndex <= reportedIndex) return undefined;
  state.heldAnswer = { ...heldAnswer, reportedIndex: syncedIndex };
  return { kind: "send", to, message: asStored(message, syncedIndex) };
}

/** Holds an answer back until the disk has more, unless the answer that is already held promises more. */
function holdAnswer(state: ReplicaState, { to }: Send, message: AppendReply | SnapshotReply): void {
  const { heldAnswer, syncedIndex: reportedIndex } = state;
  const isOfSameLeader = heldAnswer?.to === to && heldAnswer.message.term === message.term;
  if (isOfSameLeader && confirmedUpTo(heldAnswer.message) > confirmedUpTo(message)) return;
  state.heldAnswer = { to, message, reportedIndex };
}

/** The part of an answer to the leader that can be sent now; undefined if all of it waits for the disk. */
function answerNow(state: ReplicaState, send: Send, message: AppendReply | SnapshotReply): Send | undefined {
  const isAcknowledgement = message.kind === "appendReply" ? message.success : message.installed;
  const isRoundAnswered = message.round <= state.answeredRound;
  state.answeredRound = maxTime(state.answeredRound, message.round);
  if (!isAcknowledgement || confirmedUpTo(message) <= state.syncedIndex) return send;
  holdAnswer(state, send, message);
  // Entries between two heartbeats are answered once, when stored; heartbeats and chunks also at once.
  if (isRoundAnswered && message.kind === "appendReply") return undefined;
  return { ...send, message: asStored(message, state.syncedIndex) };
}

function isGrantedVote(message: Message): boolean {
  return message.kind === "voteReply" && message.granted && !message.preVote;
}

/** Begins the sync of a step's writes, and separates the effects that wait for its end from those that happen now. */
export function beginSync(state: ReplicaState, effects: readonly Effect[], at: Micros, doneAt: Micros): SyncEffects {
  const writesToDisk = effects.some(({ kind }) => kind === "persist");
  const endsAt = nextSyncEnd(state, doneAt);
  const prompt: Effect[] = [];
  const votes: Effect[] = [];
  for (const effect of effects) {
    if (effect.kind === "persist") {
      prompt.push({ kind: "persist", change: { ...effect.change, sync: { beginsAt: at, endsAt } } });
    } else if (writesToDisk && effect.kind === "send" && isGrantedVote(effect.message)) {
      votes.push(effect);
    } else if (
      effect.kind === "send" &&
      (effect.message.kind === "appendReply" || effect.message.kind === "snapshotReply")
    ) {
      const immediateAnswer = answerNow(state, effect, effect.message);
      if (immediateAnswer !== undefined) prompt.push(immediateAnswer);
    } else prompt.push(effect);
  }
  if (!writesToDisk) return { effects: prompt, sync: undefined };
  state.syncs.push({ upTo: lastLogIndex(state.log) });
  return { effects: prompt, sync: { endsAt, effects: votes } };
}
