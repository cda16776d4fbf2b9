/** Texts and marks for a replica in a cluster with a leader: role, rows of its card, name for screen readers. */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { micros, seconds } from "../../../base/units.ts";
import type { Frame, ReplicaFrame } from "../../../model/protocol/frame.ts";
import { count, duration } from "../../store/format.ts";
import { lossCounts } from "../../store/losses.ts";
import { leftOutWords } from "../../store/stripWords.ts";
import { stageHues, type TermHues } from "./hues.ts";
import { type MachineFault, machineFaultsOf } from "./machineFaults.ts";
import { type Apart, answeringRows, apartOf, type VoterRow, voterRows } from "./memberMarks.ts";

/** The outline that shows the role of a replica. */
type GlyphShape = "leader" | "follower" | "candidate" | "dead";

/** The content of the third row of a card. */
type ReplicaNote =
  | { readonly kind: "plain"; readonly text: string }
  | { readonly kind: "doomed"; readonly text: string }
  | { readonly kind: "snapshot"; readonly text: string; readonly share: number };

export interface ReplicaStory {
  readonly name: string;
  readonly shape: GlyphShape;
  readonly term: number;
  /** The colour number of the term. */
  readonly hue: number;
  readonly roleWords: string;
  /** The share of the replica's election timeout that is left, from 0 to 1; undefined when there is no countdown. */
  readonly countdown: number | undefined;
  readonly note: ReplicaNote;
  /** Number of acknowledged writes in the replica's log that will be lost. The drawn log may have room for fewer. */
  readonly doomed: number;
  /** The text about these writes under the log; empty without any. */
  readonly lossWords: string;
  /** The number of votes that a candidate has, and the number that it needs. */
  readonly votes: { readonly held: number; readonly needed: number } | undefined;
  /** The voters that answer a leader, from the first change of members on. */
  readonly answering: readonly VoterRow[];
  /** The state of a replica without a vote; undefined for a voter. */
  readonly apart: Apart | undefined;
  readonly queueDepth: number;
  /** True when the entries that the replica lacks would have to come from a dead leader. */
  readonly owedByDead: boolean;
  /** The lag as text; empty when the replica is up to date. */
  readonly lag: string;
  /** The lag as text if it needs attention, because it is long or cannot end now; otherwise empty. */
  readonly late: string;
  /** The text in place of the lag while nobody leads and the replica's log lacks nothing; otherwise empty. */
  readonly unapplied: string;
  readonly faults: readonly MachineFault[];
  readonly accessibleName: string;
}

/** Facts about the whole cluster, computed once for each frame. */
interface Cluster {
  readonly highestTerm: number;
  /** Name of the present leader; undefined when nobody leads. */
  readonly leader: string | undefined;
  /** Number of saved changes that the run has lost, as the counter at the top says it. */
  readonly lost: number;
  /** Each leader's view of its followers, that of the present leader first. */
  readonly progress: ReplicaFrame["status"]["progress"];
  readonly frame: Frame;
  readonly hues: TermHues;
  /** The replicas whose logs are as new as any, while nobody leads. */
  readonly complete: readonly ReplicaFrame[];
  /** A text about the entries that the drawn logs leave out; empty when there are none. */
  readonly leftOut: string;
}

/** Live leaders, the highest term first. */
function leadersIn({ replicas }: Frame): readonly ReplicaFrame[] {
  const leaders = replicas.filter(({ alive, status }) => alive && status.role === "leader");
  return leaders.toSorted((a, b) => b.status.currentTerm - a.status.currentTerm);
}

/** The live leader with the highest term; undefined when nobody leads. */
export function leaderIn(frame: Frame): ReplicaId | undefined {
  return leadersIn(frame)[0]?.replicaId;
}

/**
 * The text about the saved changes that only this replica has. They are called lost if the counter at the top has the
 * same number. If the run has lost others too, two numbers for one word would seem to contradict each other.
 */
function lossWordsOf({ doomedCount }: ReplicaFrame, { lost, leader }: Cluster): string {
  if (doomedCount === 0) return "";
  if (doomedCount === lost) return `${count(lost)} lost`;
  return leader === undefined ? "" : `${leader} lacks ${count(doomedCount)}`;
}

function withNewestLog({ replicas }: Frame): readonly ReplicaFrame[] {
  const isNewer = (one: ReplicaFrame, than: ReplicaFrame) =>
    (one.lastLogTerm - than.lastLogTerm || one.lastLogIndex - than.lastLogIndex) > 0;
  return replicas.filter((replica) => !replicas.some((other) => isNewer(other, replica)));
}

/** Derives the facts about the whole cluster that the texts of every replica use. */
export function clusterOf(frame: Frame): Cluster {
  const leaders = leadersIn(frame);
  return {
    highestTerm: leaders[0]?.status.currentTerm ?? 0,
    leader: leaders[0] && nameOf(leaders[0].replicaId),
    lost: lossCounts(frame).total,
    progress: leaders.flatMap(({ status }) => status.progress),
    frame,
    hues: stageHues(frame),
    complete: leaders.length === 0 ? withNewestLog(frame) : [],
    leftOut: leftOutWords(frame.stripIndices),
  };
}

/** Shortest lag that is shown. A shorter one would appear as 0.0 ms. */
const SHORTEST_LAG = micros(50);
/**
 * Shortest lag of a leader that is shown. Every write is uncommitted in the leader's own log for a moment, and only a
 * leader that cannot commit is really behind.
 */
const STUCK = seconds(1);
/** Shortest lag that a customer could notice. */
const LONG_LAG = seconds(1);

/** The texts and marks for one replica of a cluster with a leader. */
export function replicaStory(replica: ReplicaFrame, cluster: Cluster, virtualNow: number): ReplicaStory {
  const { status } = replica;
  const shape = shapeOfRole(replica);
  const apart = apartOf(replica, cluster.progress);
  // Such a replica lacks no entry, only the word of a leader that its last ones are committed.
  const isComplete = cluster.complete.includes(replica);
  const unapplied =
    isComplete && replica.alive && replica.lagEntries > 0 ? `${count(replica.lagEntries)} not applied` : "";
  // A newcomer lacks entries from before it existed. That is no lag.
  const mayLag = !isComplete && apart === undefined;
  const isBehind = replica.alive && mayLag && replica.lag >= (shape === "leader" ? STUCK : SHORTEST_LAG);
  const stands = shape === "candidate" && status.role === "candidate";
  // The group of voters that lacks more votes counts, where there are two.
  const rows = stands ? voterRows(replica, cluster.frame, status.votes) : [];
  const [lacking] = rows.toSorted((a, b) => a.held - a.needed - (b.held - b.needed));
  const votes = lacking && { held: lacking.held, needed: lacking.needed };
  const story = {
    name: nameOf(replica.replicaId),
    shape,
    term: status.currentTerm,
    hue: cluster.hues(status.currentTerm),
    roleWords: wordsOf(replica, cluster),
    countdown: shape === "dead" || shape === "leader" ? undefined : countdownOf(replica, virtualNow),
    note: noteOf(replica, cluster),
    doomed: replica.doomedCount,
    lossWords: lossWordsOf(replica, cluster),
    votes,
    answering: answeringRows(replica, cluster.frame),
    apart,
    queueDepth: shape === "leader" || votes !== undefined || isComplete ? 0 : replica.queueDepth,
    owedByDead: cluster.leader === undefined,
    lag: isBehind ? duration(replica.lag) : "",
    unapplied,
    late: mayLag && replica.lag >= (replica.alive ? LONG_LAG : SHORTEST_LAG) ? duration(replica.lag) : "",
    faults: machineFaultsOf(replica),
  };
  return { ...story, accessibleName: accessibleName(story, replica, cluster) };
}

/** The shape of a replica's disc for its role. */
export function shapeOfRole({ alive, status }: Pick<ReplicaFrame, "alive" | "status">): GlyphShape {
  if (!alive) return "dead";
  if (status.role === "preCandidate") return "candidate";
  if (status.role === "peer") return "follower";
  return status.role;
}

function wordsOf({ alive, status }: ReplicaFrame, cluster: Cluster): string {
  if (!alive) return "down";
  switch (status.role) {
    case "leader":
      return status.currentTerm < cluster.highestTerm ? "leader, stale" : "leader";
    case "candidate":
      return "candidate";
    case "preCandidate":
      return "pre-candidate";
    case "peer":
      return "replica";
    case "follower":
      if (status.leaderId !== undefined) return `follower of ${nameOf(status.leaderId)}`;
      return status.votedFor === undefined ? "follower, no leader" : `follower, voted ${nameOf(status.votedFor)}`;
  }
}

/** The share of a replica's election timeout that is left at the instant `virtualNow`, in microseconds: from 0 to 1. */
export function countdownOf({ status }: Pick<ReplicaFrame, "status">, virtualNow: number): number {
  const whole = status.electionDeadline - status.electionTimerSetAt;
  return whole <= 0 ? 0 : Math.max(0, Math.min(1, (status.electionDeadline - virtualNow) / whole));
}

function noteOf(replica: ReplicaFrame, cluster: Cluster): ReplicaNote {
  const { status } = replica;
  if (replica.doomedCount > 0)
    return { kind: "doomed", text: `${count(replica.doomedCount)} acknowledged, to roll back` };
  if (!replica.alive) return { kind: "plain", text: `on disk: log to ${count(replica.lastLogIndex)}` };
  const snapshot = cluster.progress.find(
    ({ replicaId, state, snapshotTotal }) =>
      replicaId === replica.replicaId && state === "snapshot" && snapshotTotal > 0,
  );
  if (snapshot !== undefined) {
    const { snapshotSent: sent, snapshotTotal: total } = snapshot;
    return { kind: "snapshot", text: `snapshot, ${count(sent)} of ${count(total)}`, share: sent / total };
  }
  if (status.commitIndex < 0) return { kind: "plain", text: "waits for a snapshot" };
  return { kind: "plain", text: `commit ${count(status.commitIndex)} · ${count(status.vectorCount)} vectors` };
}

function accessibleName(
  story: Omit<ReplicaStory, "accessibleName">,
  replica: ReplicaFrame,
  { leftOut }: Cluster,
): string {
  const { name, roleWords, term, votes, lag, faults, apart, answering } = story;
  const parts = [`server ${name}`, roleWords, `term ${term}`];
  if (votes !== undefined) parts.push(`${votes.held} of ${votes.needed} votes`);
  if (lag !== "") parts.push(`lag ${lag}`);
  parts.push(...faults.map(({ spoken }) => spoken));
  if (replica.doomedCount > 0) parts.push(`${replica.doomedCount} acknowledged writes will be rolled back`);
  // The log of a newcomer ends before entry 0 until its snapshot has arrived.
  const end = replica.lastLogIndex < 0 ? "has no log yet" : `log ends at entry ${count(replica.lastLogIndex)}`;
  if (leftOut !== "") parts.push(`${end}, its strip leaves out ${leftOut}`);
  if (apart !== undefined) parts.push(apart.spoken);
  parts.push(...answering.map(({ held, voters, needed }) => `${held} of ${voters} voters answer and ${needed} must`));
  return parts.join(", ");
}
