/** The marks of members on the stage: how far a newcomer is, and the voters that answer a leader. */
import { majorityOf, nameOf } from "../../../base/ids.ts";
import type { Frame, ReplicaFrame } from "../../../model/protocol/frame.ts";
import { electoratesOf } from "../../../model/protocol/members.ts";
import type { PeerProgress } from "../../../model/protocol/step.ts";
import { count } from "../../store/format.ts";
import { hasVote, membersKnownTo } from "../../store/roster.ts";
import { repeated, type WordSigns } from "./wordLine.ts";

/** The state of a replica that has no vote. */
export interface Apart {
  readonly isRemoved: boolean;
  /** The state in a word or two, and for screen readers. */
  readonly words: string;
  readonly spoken: string;
  /** The share of its copy that a newcomer has, from 0 to 1. */
  readonly share: number;
}

/** The state of a replica that has no vote; undefined for a voter. `progress` is what leaders know of their followers. */
export function apartOf(replica: ReplicaFrame, progress: readonly PeerProgress[]): Apart | undefined {
  const { replicaId, membership, alive, status } = replica;
  if (hasVote(replica)) return undefined;
  if (membership === "removed") {
    return {
      isRemoved: true,
      words: `${nameOf(replicaId)} removed`,
      spoken: alive ? "removed, and does not know it" : "removed",
      share: 0,
    };
  }
  const sending = progress.find((peer) => peer.replicaId === replicaId && peer.state === "snapshot");
  const { snapshotSent: sent = 0, snapshotTotal: total = 0 } = sending ?? {};
  const state = membership === "learner" ? "no vote yet" : "joins";
  if (total === 0)
    return {
      isRemoved: false,
      words: state,
      spoken: state,
      share: status.fetched?.share ?? Math.sign(status.vectorCount),
    };
  const words = `${count(sent)} of ${count(total)}`;
  return { isRemoved: false, words, spoken: `${state}, has ${words} items`, share: sent / total };
}

/** One group of voters as a leader or candidate counts it. During joint consensus there are two. */
export interface VoterRow {
  readonly voters: number;
  readonly held: number;
  readonly needed: number;
}

/** The groups of voters that a replica goes by, with the number of each that is among `ids`. */
export function voterRows(replica: ReplicaFrame, frame: Frame, ids: readonly number[]): readonly VoterRow[] {
  return electoratesOf(membersKnownTo(replica, frame)).map((voters) => ({
    voters: voters.length,
    held: voters.filter((id) => ids.includes(id)).length,
    needed: majorityOf(voters.length),
  }));
}

/** The running voters that a leader has heard within an election timeout; empty for others, and before the first order. */
export function answeringRows(replica: ReplicaFrame, frame: Frame): readonly VoterRow[] {
  const { replicaId, alive, status } = replica;
  if (frame.group === undefined || !alive || status.role !== "leader") return [];
  const since = frame.virtualNow - frame.config.cluster.electionTimeout.max;
  const isUp = (id: number) => frame.replicas.some((one) => one.replicaId === id && one.alive);
  const heard = status.progress.filter((peer) => (peer.heardAt ?? -Infinity) >= since && isUp(peer.replicaId));
  return voterRows(replica, frame, [replicaId, ...heard.map((peer) => peer.replicaId)]);
}

/** Room for the line at the majority. */
const LINE_ROOM = 5;

/** One square for each voter, filled if it answers, and a line after the majority; at most `width` by `height` large. */
export function rowSigns(rows: readonly VoterRow[], width: number, height: number): WordSigns {
  const most = Math.max(...rows.map(({ voters }) => voters));
  const tall = height / rows.length;
  const step = Math.min(rows.length === 1 ? tall - 2 : tall, (width - LINE_ROOM) / most);
  const side = step - 3;
  const drawn = rows.map(({ voters, held, needed }, row) => {
    const top = row * tall;
    const square = (x: number) =>
      `M${x + 1 + (x < (needed - 0.5) * step ? 0 : LINE_ROOM)} ${top + (tall - side) / 2}h${side}v${side}h${-side}z`;
    const line = `M${needed * step + 1.25} ${top + 0.5}h1.5v${tall - 1}h-1.5z`;
    return { filled: repeated(square, step, 0, held) + line, hollow: repeated(square, step, held, voters - held) };
  });
  const [filled, hollow] = [drawn.map((row) => row.filled).join(""), drawn.map((row) => row.hollow).join("")];
  return { kind: "voters", width: most * step + LINE_ROOM, height, filled, hollow };
}
