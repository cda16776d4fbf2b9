/** Finds the shapes and marks in a frame, so that the legend explains only those. */

import type { Micros } from "../../../../../base/units.ts";
import { hasIndexOrRefresh } from "../../../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { MessageShape } from "../../../../../model/protocol/network/messages.ts";
import { isInFlight } from "../../../../layout/network/messagePositions.ts";
import { describeOmittedEntries } from "../../../../narration/replication/logGapText.ts";
import {
  findGroup,
  getRoleLabels,
  type MemberRole,
  roleOfMember,
} from "../../../../store/controller/controllerStatusText.ts";
import { withCurrentMembers } from "../../../../store/membership/membershipView.ts";
import { messageHue } from "../../../drawing/figures/coordinatorHues.ts";
import { shapeOfRole } from "../../../drawing/figures/replicaViewModel.ts";
import { GREY_HUE, listGreyTerms, stageHues } from "../../../drawing/figures/termHues.ts";
import { type LeaderlessMark, listLeaderlessMarks, pendingWriteHue } from "./leaderlessLegend.ts";

/** Marks on logs, queues and links, and on replicas in a leaderless cluster. */
export type LegendMark =
  | LeaderlessMark
  | MemberRole
  | "leader"
  | "candidate"
  | "learner"
  | "joining"
  | "inSync"
  | "committed"
  | "appended"
  | "olderTerm"
  | "covered"
  | "lacking"
  | "commit"
  | "applied"
  | "waiting"
  | "owed"
  | "dropped"
  | "atRisk"
  | "doomed"
  | "voters"
  | "members"
  | "folded"
  | "searchable"
  | "awaitingRefresh"
  | "rebuilding"
  | "traffic";

/** When a shape was last visible, and its hue at the time. */
export interface ShapeSighting {
  readonly at: Micros;
  readonly hue: number;
}

interface LegendShape {
  readonly shape: MessageShape;
  /** Colour number of the shape. */
  readonly hue: number;
}

export interface LegendContent {
  readonly shapes: readonly LegendShape[];
  readonly marks: readonly LegendMark[];
  /** Colour number for the marks. */
  readonly hue: number;
  /** For each kind of log cell, the most common hue among such cells on the stage. */
  readonly cellHues?: Readonly<Partial<Record<LegendMark, number>>>;
  /** Replaces the usual names of some marks. */
  readonly names?: Readonly<Partial<Record<LegendMark, string>>>;
  /** A text about the entries that the drawn logs omit; empty when there are none. */
  readonly omittedText: string;
}

/**
 * How long a shape stays in the legend after its last message: a virtual or a wall-clock duration, whichever is longer.
 * Otherwise the legend would change with every heartbeat.
 */
const RETENTION_MICROS = { virtual: 2_000_000, real: 4_000_000 };

/** The order of the legend: election messages, replication messages (rare ones first), then client messages. */
const SHAPE_ORDER: readonly MessageShape[] = [
  ...(["voteRequest", "voteGranted", "voteRefused", "handover"] as const),
  ...(["heartbeat", "entries", "accepted", "refused", "snapshot"] as const),
  ...(["connectionClosed", "ping", "pingReply"] as const),
  ...(["letter", "repair", "copy", "comparison", "copied", "probe", "probeReply"] as const),
  ...(["write", "read", "search", "acknowledgement", "answer", "leaderQuestion", "redirect"] as const),
];

/** Stores in `recentShapes` the shapes of a frame, with their colours and the current virtual time. */
export function recordVisibleShapes(frame: Frame, recentShapes: Map<MessageShape, ShapeSighting>): void {
  // A labelled message explains itself.
  for (const flight of frame.flights)
    if (
      isInFlight(flight, frame.virtualNow) &&
      !frame.followedItem?.messages.some((message) => message.messageId === flight.id)
    )
      recentShapes.set(flight.shape, {
        at: frame.virtualNow,
        hue: messageHue(flight, frame.config.cluster, stageHues(frame)),
      });
}

/** The entries of the legend for a frame. `recentShapes` has the last appearance of each shape. */
export function buildLegendContent(
  frame: Frame,
  recentShapes: ReadonlyMap<MessageShape, ShapeSighting>,
  isTooFast: boolean,
  isDetailed = true,
): LegendContent {
  const isRecent = (shape: MessageShape) => {
    const at = recentShapes.get(shape)?.at;
    const memory = Math.max(RETENTION_MICROS.virtual, RETENTION_MICROS.real * frame.playbackRate);
    return at !== undefined && at <= frame.virtualNow && frame.virtualNow - at <= memory;
  };
  const shownShapes = isTooFast && frame.isPlaying ? [] : SHAPE_ORDER.filter(isRecent);
  const shapes = shownShapes.map((shape) => ({ shape, hue: recentShapes.get(shape)?.hue ?? 0 }));
  if (frame.recentWrites !== undefined) {
    const marks = [
      ...(isTooFast && frame.isPlaying ? (["traffic"] as const) : []),
      ...listMemberRoles(frame),
      ...(isDetailed ? listLeaderlessMarks(frame) : []),
      ...listIndexMarks(frame),
    ];
    // An envelope is explained only once.
    const otherShapes = shapes.filter(({ shape }) => shape !== "letter" || !marks.includes("kept"));
    return {
      shapes: otherShapes,
      marks,
      hue: pendingWriteHue(frame),
      omittedText: "",
      ...(frame.metadata && { names: getRoleLabels(frame) }),
    };
  }
  // Grey has its own entry in the legend.
  const isColoured = (term: number) => stageHues(frame)(term) !== GREY_HUE;
  const commonestHue = (mark: CellMark) => stageHues(frame)(commonest(termsOfCells(frame, mark).filter(isColoured)));
  const hueOfRole = (role: string) =>
    stageHues(frame)(
      commonest(frame.replicas.flatMap((replica) => (shapeOfRole(replica) === role ? replica.status.currentTerm : []))),
    );
  const cellHues = {
    committed: commonestHue("committed"),
    appended: commonestHue("appended") || commonestHue("committed"),
    atRisk: commonestHue("doomed"),
    doomed: commonestHue("doomed"),
    olderTerm: GREY_HUE,
    leader: hueOfRole("leader"),
    candidate: hueOfRole("candidate"),
  };
  const marks = [
    ...rolesOf(frame),
    ...listMemberRoles(frame),
    ...listIndexMarks(frame),
    ...marksOf(frame, isTooFast && frame.isPlaying, isDetailed),
  ];
  return {
    shapes,
    marks,
    hue: cellHues.committed || 1,
    cellHues,
    omittedText: describeOmittedEntries(frame.stripIndices),
  };
}

function rolesOf({ replicas, controller }: Frame): readonly LegendMark[] {
  // Where nobody votes, the lack of a vote does not describe a learner.
  const learner = controller ? "joining" : "learner";
  const roles = replicas.map((replica) =>
    replica.alive && replica.membership === "learner" ? learner : shapeOfRole(replica),
  );
  return (["leader", "candidate", learner] as const).filter((role) => roles.includes(role));
}

function listMemberRoles(frame: Frame): readonly MemberRole[] {
  const group = findGroup(frame);
  const roles = group?.members.map((member) => roleOfMember(group, member));
  return (["leading", "successor", "voting", "away"] as const).filter((role) => roles?.includes(role));
}

/** The bars of the index indicator. Refreshes come and go with every write, so their mark is listed permanently. */
function listIndexMarks({ config: { cluster }, replicas }: Frame): readonly LegendMark[] {
  if (!hasIndexOrRefresh(cluster)) return [];
  const marks: LegendMark[] = [];
  if (replicas.some(({ alive, status }) => alive && status.indexRebuild !== undefined)) marks.push("rebuilding");
  if (cluster.refreshInterval) marks.push("awaitingRefresh");
  return [...marks, "searchable"];
}

/** The marks for problems, then the marks for the log itself. */
function marksOf(frame: Frame, isTooFast: boolean, isDetailed: boolean): readonly LegendMark[] {
  const { replicas } = withCurrentMembers(frame);
  const hasLeader = replicas.some((replica) => replica.alive && replica.status.role === "leader");
  const marks: LegendMark[] = [];
  if (isTooFast) marks.push("traffic");
  if (replicas.some((replica) => replica.doomedCount > 0)) marks.push(frame.pendingLosses > 0 ? "atRisk" : "doomed");
  if (listGreyTerms(frame).length > 0) marks.push("olderTerm");
  if (isDetailed && describeOmittedEntries(frame.stripIndices) !== "") marks.push("folded");
  if (!isTooFast && frame.flights.some(({ lostAt }) => lostAt !== undefined && lostAt <= frame.virtualNow))
    marks.push("dropped");
  if (
    isDetailed &&
    replicas.some(({ alive, status, queueDepth }) => alive && status.role === "follower" && queueDepth > 0)
  ) {
    marks.push(hasLeader ? "waiting" : "owed");
  }
  if (frame.controller) marks.push("inSync");
  else if (frame.membership !== undefined && hasLeader) marks.push("voters");
  if (replicas.some(({ logCells }) => logCells.some(({ voterCount }) => voterCount !== undefined)))
    marks.push("members");
  if (hasCoveredCells(frame)) marks.push("covered");
  if (hasMissingCells(withCurrentMembers(frame))) marks.push("lacking");
  if (termsOfCells(frame, "appended").length > 0) marks.push("appended");
  if (termsOfCells(frame, "committed").length > 0) marks.push("committed");
  if (isDetailed) return [...marks, "commit", "applied"];
  // Uncommitted entries come and go with every write. Listing them permanently keeps a one-line legend steady.
  return [...new Set<LegendMark>(["committed", "appended", ...marks])];
}

/** True if a drawn log has grey cells: entries that the replica has only in its snapshot. */
function hasCoveredCells({ replicas, stripIndices }: Frame): boolean {
  return replicas.some(({ logCells, lastLogIndex }) =>
    logCells.some(({ term }, index) => term === 0 && (stripIndices[index] ?? Infinity) <= lastLogIndex),
  );
}

/** Number of dotted cells in one log from which they are explained. Fewer come and go with each write. */
const MIN_MISSING_CELLS = 3;

/** True if a drawn log has several dotted cells: entries that only other replicas have. */
function hasMissingCells({ replicas, stripIndices }: Frame): boolean {
  const existingIndices = stripIndices.filter((_, index) =>
    replicas.some(({ logCells }) => (logCells[index]?.term ?? 0) > 0),
  );
  return replicas.some(
    ({ lastLogIndex }) => existingIndices.filter((index) => index > lastLogIndex).length >= MIN_MISSING_CELLS,
  );
}

type CellMark = Extract<LegendMark, "committed" | "appended" | "doomed">;

/** The term of each drawn cell that a mark explains. */
function termsOfCells({ replicas, stripIndices }: Frame, mark: CellMark): readonly number[] {
  return replicas.flatMap(({ logCells, status }) =>
    logCells.flatMap(({ term, isDoomed }, index) => {
      const state = (stripIndices[index] ?? 0) <= status.commitIndex ? "committed" : "appended";
      return term > 0 && (mark === "doomed" ? isDoomed : mark === state) ? [term] : [];
    }),
  );
}

/** The term that occurs most often; 0 without any. */
function commonest(terms: readonly number[]): number {
  const countOf = (term: number) => terms.filter((candidate) => candidate === term).length;
  return [...new Set(terms)].sort((a, b) => countOf(b) - countOf(a) || b - a)[0] ?? 0;
}
