/**
 * Derives what the stage shows for a replica of a leader-based cluster: role, backlog, losses and accessible name.
 */

import { plural } from "../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import { micros, seconds, ZERO } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { LONG_LAG, type ReplicaFrame } from "../../../../model/protocol/replication/replicaFrame.ts";
import { displayName } from "../../../names/shownNames.ts";
import { describeOmittedEntries } from "../../../narration/replication/logGapText.ts";
import { formatCount, formatNames } from "../../../store/format.ts";
import { countLossFigures, type LossFigures } from "../../../store/writes/lostWrites.ts";
import { describeLag, type LagView } from "./backlogText.ts";
import { listMachineFaults, type MachineFault } from "./machineFaults.ts";
import {
  describeNonVoter,
  type NonVoterStatus,
  type QuorumTally,
  tallyResponsiveVoters,
  tallyVoters,
} from "./membershipIndicators.ts";
import { stageHues, type TermHues } from "./termHues.ts";

type ReplicaShape = "leader" | "follower" | "candidate" | "dead";

export interface ReplicaViewModel {
  readonly name: string;
  readonly shape: ReplicaShape;
  readonly term: number;
  /** The colour number of the term. */
  readonly hue: number;
  readonly roleText: string;
  /** The share of the replica's election timeout that is left, from 0 to 1; undefined when there is no countdown. */
  readonly countdown: number | undefined;
  /** What protocol marks add. A routine note says nothing that the rest of a small box lacks. */
  readonly note: { readonly phrases: readonly string[]; readonly isRoutine?: true };
  readonly vectorCount: number;
  /** Undefined without a controller. */
  readonly isInSync: boolean | undefined;
  /** How long this leader's writes wait for another region; empty if they do not. */
  readonly writeWait: string;
  /** Counts the acknowledged writes in this replica's log that will be rolled back; empty without any. */
  readonly lossText: string;
  readonly isLossPending: boolean;
  readonly votes: { readonly held: number; readonly needed: number } | undefined;
  /** The voters that respond to this leader. Empty until the first membership change. */
  readonly voterTallies: readonly QuorumTally[];
  /** The state of a replica without a vote; undefined for a voter. */
  readonly nonVoter: NonVoterStatus | undefined;
  readonly queueDepth: number;
  /** True when the entries that the replica lacks would have to come from a dead leader. */
  readonly waitsForDeadLeader: boolean;
  /** Undefined for a replica that has no vote, or that only waits for a leader. */
  readonly lag: LagView | undefined;
  /** Shown instead of the lag while there is no leader and the replica's log is complete. Otherwise empty. */
  readonly unappliedText: string;
  readonly faults: readonly MachineFault[];
  readonly accessibleName: string;
}

/** Facts about the whole cluster, computed once for each frame. */
interface ClusterContext {
  readonly highestTerm: number;
  /** Name of the current leader; undefined when there is no leader. */
  readonly leader: string | undefined;
  readonly writeWait: string;
  /** In microseconds; 0 without a leader. */
  readonly leaderLag: number;
  readonly losses: Omit<LossFigures, "omittedLate">;
  /** Each leader's view of its followers, starting with the current leader. */
  readonly progress: ReplicaFrame["status"]["progress"];
  readonly frame: Frame;
  readonly hues: TermHues;
  /** The replicas with the most up-to-date logs. Only filled while there is no leader. */
  readonly mostUpToDate: readonly ReplicaFrame[];
  /** A text about the entries that the drawn logs omit; empty when there are none. */
  readonly omittedText: string;
}

/** Live leaders, the highest term first. */
function leadersIn({ replicas }: Frame): readonly ReplicaFrame[] {
  const leaders = replicas.filter(({ alive, status }) => alive && status.role === "leader");
  return leaders.toSorted((a, b) => b.status.currentTerm - a.status.currentTerm);
}

/** The live leader with the highest term; undefined when there is no leader. */
export function findLiveLeader(frame: Frame): ReplicaId | undefined {
  return leadersIn(frame)[0]?.replicaId;
}

/**
 * Describes the acknowledged writes that this replica will roll back. Says "lost" only if their number matches the
 * lost-writes counter, so that the screen never shows two different numbers for the same word.
 */
function describeLoss({ doomedCount }: ReplicaFrame, { losses: { lost, atRisk }, leader }: ClusterContext): string {
  if (doomedCount === 0) return "";
  if (doomedCount === (atRisk || lost)) return `${formatCount(doomedCount)} ${atRisk > 0 ? "at risk" : "lost"}`;
  return leader === undefined ? "" : `${formatCount(doomedCount)} not on ${leader}`;
}

function withNewestLog({ replicas }: Frame): readonly ReplicaFrame[] {
  const isNewer = (replica: ReplicaFrame, other: ReplicaFrame) =>
    (replica.lastLogTerm - other.lastLogTerm || replica.lastLogIndex - other.lastLogIndex) > 0;
  return replicas.filter((replica) => !replicas.some((otherReplica) => isNewer(otherReplica, replica)));
}

export function buildClusterContext(frame: Frame, writeWait = ""): ClusterContext {
  const leaders = leadersIn(frame);
  return {
    highestTerm: leaders[0]?.status.currentTerm ?? 0,
    leader: leaders[0] && displayName(leaders[0].replicaId),
    writeWait,
    leaderLag: leaders[0]?.lag ?? 0,
    losses: countLossFigures(frame),
    progress: leaders.flatMap(({ status }) => status.progress),
    frame,
    hues: stageHues(frame),
    mostUpToDate: leaders.length === 0 ? withNewestLog(frame) : [],
    omittedText: describeOmittedEntries(frame.stripIndices),
  };
}

/** Shortest lag that is shown. A shorter one would appear as 0.0 ms. */
const MIN_LAG = micros(50);
/**
 * Shortest lag of a leader that is shown. Every write is uncommitted in the leader's own log for a moment, and only a
 * leader that cannot commit is really behind.
 */
const MIN_LEADER_LAG = seconds(1);

export function buildReplicaViewModel(
  replica: ReplicaFrame,
  cluster: ClusterContext,
  virtualNow: number,
): ReplicaViewModel {
  const { status } = replica;
  const shape = shapeOfRole(replica);
  const nonVoter = describeNonVoter(replica, cluster.progress);
  // This replica has every entry, but needs a leader to tell it that the last ones are committed.
  const isComplete = cluster.mostUpToDate.includes(replica);
  const unappliedText =
    isComplete && replica.alive && replica.lagEntries > 0 ? `${formatCount(replica.lagEntries)} not applied` : "";
  // Entries from before a replica joined do not count as lag.
  const mayLag = !isComplete && nonVoter === undefined;
  const isBehind = replica.lag >= (shape === "leader" ? MIN_LEADER_LAG : MIN_LAG);
  // While nothing commits, the replicas that have every entry lag just as much as their leader.
  const trailsLeader = replica.queueDepth > 0 || replica.lag > cluster.leaderLag;
  // After a membership change, pre-votes are counted too: they show why no leader can be elected.
  const isCampaigning =
    shape === "candidate" && (status.role === "candidate" || cluster.frame.membership !== undefined);
  // During joint consensus, show the voter set that is further from a majority.
  const rows = isCampaigning ? tallyVoters(replica, cluster.frame, status.votes) : [];
  const [weakestTally] = rows.toSorted((a, b) => a.responding - a.needed - (b.responding - b.needed));
  const votes = weakestTally && { held: weakestTally.responding, needed: weakestTally.needed };
  const model = {
    name: displayName(replica.replicaId),
    shape,
    term: status.currentTerm,
    hue: cluster.hues(status.currentTerm),
    roleText: describeRole(replica, cluster),
    countdown:
      shape === "dead" ||
      shape === "leader" ||
      cluster.frame.controller ||
      cluster.frame.config.cluster.electionTimers === "manual"
        ? undefined
        : electionTimeoutRemaining(replica, virtualNow),
    note: noteOf(replica, cluster),
    vectorCount: status.vectorCount,
    isInSync: cluster.frame.controller?.assignment.inSync.includes(replica.replicaId),
    writeWait: status.currentTerm === cluster.highestTerm ? cluster.writeWait : "",
    isLossPending: replica.doomedCount > 0 && cluster.losses.atRisk > 0,
    lossText: describeLoss(replica, cluster),
    votes,
    voterTallies: tallyResponsiveVoters(replica, cluster.frame),
    nonVoter,
    queueDepth: isComplete ? 0 : replica.queueDepth,
    waitsForDeadLeader: cluster.leader === undefined,
    lag: mayLag ? describeLag(isBehind ? replica.lag : ZERO, trailsLeader && replica.lag >= LONG_LAG) : undefined,
    unappliedText,
    faults: listMachineFaults(replica),
  };
  return { ...model, accessibleName: accessibleName(model, replica, cluster) };
}

export function shapeOfRole({ alive, status }: Pick<ReplicaFrame, "alive" | "status">): ReplicaShape {
  if (!alive) return "dead";
  if (status.role === "preCandidate") return "candidate";
  if (status.role === "peer") return "follower";
  return status.role;
}

function describeRole({ alive, status }: ReplicaFrame, cluster: ClusterContext): string {
  if (!alive) return "down";
  switch (status.role) {
    case "leader":
      return status.currentTerm < cluster.highestTerm ? "old leader" : "leader";
    case "candidate":
      return "candidate";
    case "preCandidate":
      return "pre-candidate";
    case "peer":
      return "replica";
    case "follower":
      if (status.leaderId !== undefined) return `follower of ${displayName(status.leaderId)}`;
      return status.votedFor === undefined || cluster.frame.controller
        ? "follower, no leader"
        : `follower, voted for ${displayName(status.votedFor)}`;
  }
}

/** The fraction of the election timeout that remains, from 0 to 1. */
export function electionTimeoutRemaining({ status }: Pick<ReplicaFrame, "status">, virtualNow: number): number {
  const timeout = status.electionDeadline - status.electionTimerSetAt;
  return timeout <= 0 ? 0 : Math.max(0, Math.min(1, (status.electionDeadline - virtualNow) / timeout));
}

function noteOf(replica: ReplicaFrame, cluster: ClusterContext): ReplicaViewModel["note"] {
  const { replicaId, alive, status, doomedCount, lastLogIndex } = replica;
  if (doomedCount > 0) return { phrases: [`${plural(doomedCount, "write")} to roll back`], isRoutine: true };
  if (!alive) return { phrases: [`log on disk ends at ${formatCount(lastLogIndex)}`], isRoutine: true };
  const snapshot = cluster.progress.find(
    (peer) => peer.replicaId === replicaId && peer.state === "snapshot" && peer.snapshotTotal > 0,
  );
  if (snapshot)
    return { phrases: ["snapshot", `${formatCount(snapshot.snapshotSent)} of ${formatCount(snapshot.snapshotTotal)}`] };
  if (status.takeover) return { phrases: ["taking over", "no writes yet"] };
  if (status.dropped) return { phrases: [`not waiting for ${formatNames(status.dropped)}`] };
  if (status.commitIndex < 0) return { phrases: ["waiting for a snapshot"] };
  const vote = status.role === "follower" && status.leaderId === undefined ? status.votedFor : undefined;
  if (vote !== undefined && !cluster.frame.controller) return { phrases: [`voted for ${displayName(vote)}`] };
  return {
    phrases: [`commit ${formatCount(status.commitIndex)}`, plural(status.vectorCount, "vector")],
    isRoutine: true,
  };
}

function accessibleName(
  model: Omit<ReplicaViewModel, "accessibleName">,
  replica: ReplicaFrame,
  { omittedText }: ClusterContext,
): string {
  const { name, roleText, term, votes, lag, faults, nonVoter, voterTallies } = model;
  const parts = [`replica ${name}`, roleText, `term ${term}`];
  if (model.isInSync !== undefined) parts.push(`${model.isInSync ? "in" : "outside"} the in-sync set`);
  if (replica.alive && replica.status.dropped) parts.push(`not waiting for ${formatNames(replica.status.dropped)}`);
  if (replica.alive && replica.status.takeover) parts.push("taking over");
  if (votes !== undefined) parts.push(`${votes.held} of ${votes.needed} votes`);
  if (lag?.duration && replica.alive) parts.push(`lag ${lag.text}`);
  if (lag?.isLong && replica.alive && model.queueDepth > 0) parts.push(`queue ${formatCount(model.queueDepth)}`);
  if (model.writeWait !== "" && model.shape === "leader")
    parts.push(`writes wait ${model.writeWait} for another region`);
  parts.push(...faults.map(({ spokenText }) => spokenText));
  if (replica.doomedCount > 0) parts.push(`${plural(replica.doomedCount, "acknowledged write")} will be rolled back`);
  // The log of a newcomer ends before entry 0 until its snapshot has arrived.
  const end = replica.lastLogIndex < 0 ? "has no log yet" : `log ends at entry ${formatCount(replica.lastLogIndex)}`;
  if (omittedText !== "") parts.push(`${end}, ${omittedText} not shown`);
  if (nonVoter !== undefined) parts.push(nonVoter.spokenText);
  parts.push(
    ...voterTallies.map(
      ({ responding, voters, needed }) => `${responding} of ${voters} voters responding, ${needed} needed`,
    ),
  );
  return parts.join(", ");
}
