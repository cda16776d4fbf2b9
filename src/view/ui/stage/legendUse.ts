/** Finds the shapes and marks in a frame, so that the legend explains only those. */
import type { Micros } from "../../../base/units.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { MessageShape } from "../../../model/protocol/messages.ts";
import { isUnderWay } from "../../layout/flights.ts";
import { frameNow } from "../../store/roster.ts";
import { leftOutWords } from "../../store/stripWords.ts";
import { stageHues } from "../draw/hues.ts";
import { flightHue } from "../draw/writerHues.ts";
import { type PeerMark, peerMarksOf, unsettledHue } from "./peerMarks.ts";

/** Marks on logs, queues and links, and on replicas in a cluster without a leader. */
export type LegendMark =
  | PeerMark
  | "committed"
  | "appended"
  | "covered"
  | "lacking"
  | "commit"
  | "applied"
  | "waiting"
  | "owed"
  | "dropped"
  | "doomed"
  | "voters"
  | "members"
  | "folded"
  | "traffic";

/** The instant at which a shape was last visible, and its colour number then. */
export interface SeenShape {
  readonly at: Micros;
  readonly hue: number;
}

interface LegendShape {
  readonly shape: MessageShape;
  /** Colour number of the shape. */
  readonly hue: number;
}

/** The content of the legend. */
export interface LegendUse {
  readonly shapes: readonly LegendShape[];
  readonly marks: readonly LegendMark[];
  /** Colour number for the marks. */
  readonly hue: number;
  /** Colour numbers for marks that are cells of a log: each has that of most cells which it explains. */
  readonly cellHues?: Readonly<Partial<Record<LegendMark, number>>>;
  /** A text about the entries that the drawn logs leave out; empty when there are none. */
  readonly leftOut: string;
}

/**
 * Time for which a shape stays in the legend after its last message: in virtual microseconds, and at high speeds in
 * real microseconds. Heartbeats and writes appear and disappear all the time, and a legend that changed with each
 * message could not be read.
 */
const MEMORY = { virtual: 2_000_000, real: 4_000_000 };

/**
 * The order of the legend: messages of elections, then those of replication with rare ones first, then those of
 * clients.
 */
const ORDER: readonly MessageShape[] = [
  ...(["voteRequest", "voteGranted", "voteRefused", "handover"] as const),
  ...(["heartbeat", "entries", "accepted", "refused", "snapshot"] as const),
  ...(["letter", "repair", "copy", "comparison", "copied", "probe", "probeReply"] as const),
  ...(["write", "read", "search", "acknowledgement", "answer", "leaderQuestion", "redirect"] as const),
];

/** Stores in `seen` the shapes of a frame, with their colours and the present virtual time. */
export function noteShapes(frame: Frame, seen: Map<MessageShape, SeenShape>): void {
  for (const flight of frame.flights)
    if (isUnderWay(flight, frame.virtualNow))
      seen.set(flight.shape, { at: frame.virtualNow, hue: flightHue(flight, frame.config.cluster, stageHues(frame)) });
}

/** The entries of the legend for a frame. `seen` has the last appearance of each shape. */
export function legendEntriesOf(
  frame: Frame,
  seen: ReadonlyMap<MessageShape, SeenShape>,
  tooQuick: boolean,
): LegendUse {
  const isRecent = (shape: MessageShape) => {
    const at = seen.get(shape)?.at;
    const memory = Math.max(MEMORY.virtual, MEMORY.real * frame.playbackRate);
    return at !== undefined && at <= frame.virtualNow && frame.virtualNow - at <= memory;
  };
  const shows = tooQuick && frame.playing ? [] : ORDER.filter(isRecent);
  const shapes = shows.map((shape) => ({ shape, hue: seen.get(shape)?.hue ?? 0 }));
  if (frame.written !== undefined) {
    const marks = [...(tooQuick && frame.playing ? (["traffic"] as const) : []), ...peerMarksOf(frame)];
    // An envelope is explained only once.
    const others = shapes.filter(({ shape }) => shape !== "letter" || !marks.includes("kept"));
    return { shapes: others, marks, hue: unsettledHue(frame), leftOut: "" };
  }
  const hueOfMost = (mark: CellMark) => stageHues(frame)(commonest(termsOfCells(frame, mark)));
  const cellHues = { committed: hueOfMost("committed"), appended: hueOfMost("appended"), doomed: hueOfMost("doomed") };
  const marks = marksOf(frame, tooQuick && frame.playing);
  return { shapes, marks, hue: cellHues.committed || 1, cellHues, leftOut: leftOutWords(frame.stripIndices) };
}

/** The marks of problems, then those of the log itself. */
function marksOf(frame: Frame, tooQuick: boolean): readonly LegendMark[] {
  const { replicas } = frameNow(frame);
  const hasLeader = replicas.some((replica) => replica.alive && replica.status.role === "leader");
  const marks: LegendMark[] = [];
  if (tooQuick) marks.push("traffic");
  if (replicas.some((replica) => replica.doomedCount > 0)) marks.push("doomed");
  if (leftOutWords(frame.stripIndices) !== "") marks.push("folded");
  if (!tooQuick && frame.flights.some(({ lostAt }) => lostAt !== undefined && lostAt <= frame.virtualNow))
    marks.push("dropped");
  if (replicas.some(({ alive, status, queueDepth }) => alive && status.role === "follower" && queueDepth > 0)) {
    marks.push(hasLeader ? "waiting" : "owed");
  }
  if (frame.group !== undefined && hasLeader) marks.push("voters");
  if (replicas.some(({ strip }) => strip.some(({ voters }) => voters !== undefined))) marks.push("members");
  if (hasCoveredCells(frame)) marks.push("covered");
  if (hasLackingCells(frameNow(frame))) marks.push("lacking");
  if (termsOfCells(frame, "appended").length > 0) marks.push("appended");
  if (termsOfCells(frame, "committed").length > 0) marks.push("committed");
  marks.push("commit", "applied");
  return marks;
}

/** True if a drawn log has grey cells: entries that the replica has only in its snapshot. */
function hasCoveredCells({ replicas, stripIndices }: Frame): boolean {
  return replicas.some(({ strip, lastLogIndex }) =>
    strip.some(({ term }, at) => term === 0 && (stripIndices[at] ?? Infinity) <= lastLogIndex),
  );
}

/** Number of dotted cells in one log from which they are explained. Fewer come and go with each write. */
const MANY_LACKING = 3;

/** True if a drawn log has several dotted cells: entries that only other replicas have. */
function hasLackingCells({ replicas, stripIndices }: Frame): boolean {
  const held = stripIndices.filter((_, at) => replicas.some(({ strip }) => (strip[at]?.term ?? 0) > 0));
  return replicas.some(({ lastLogIndex }) => held.filter((index) => index > lastLogIndex).length >= MANY_LACKING);
}

type CellMark = Extract<LegendMark, "committed" | "appended" | "doomed">;

/** The term of each drawn cell that a mark explains. */
function termsOfCells({ replicas, stripIndices }: Frame, mark: CellMark): readonly number[] {
  return replicas.flatMap(({ strip, status }) =>
    strip.flatMap(({ term, doomed }, at) => {
      const state = (stripIndices[at] ?? 0) <= status.commitIndex ? "committed" : "appended";
      return term > 0 && (mark === "doomed" ? doomed : mark === state) ? [term] : [];
    }),
  );
}

/** The term that occurs most often; 0 without any. */
function commonest(terms: readonly number[]): number {
  const times = (term: number) => terms.filter((one) => one === term).length;
  return [...new Set(terms)].sort((a, b) => times(b) - times(a) || b - a)[0] ?? 0;
}
