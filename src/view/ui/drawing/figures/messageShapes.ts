/**
 * SVG paths for each message type, centred on the origin and heading right. Shared by the canvas and the legend.
 *
 * With a leader, diamonds are election messages, squares are log entries, a disc is a heartbeat and a ring is a reply.
 * Triangles are quorum reads, four framed squares are a snapshot chunk, and pills are client messages.
 * Darts go to and from the controller.
 *
 * Without a leader, a square is an item's version, a square with a plus is a repair, and an envelope is a hinted
 * handoff.
 */
import type { MessageShape } from "../../../../model/protocol/network/messages.ts";
import { envelopePaths } from "./hintIcon.ts";

/**
 * The paint of a part. `paper` is filled with the background colour and has an outline, `solid` is filled with the
 * colour of the message, `line` is only a line, and `mark` is a line on `solid`.
 */
const PAINTS = ["paper", "solid", "line", "mark"] as const;

export interface ShapePart {
  readonly d: string;
  readonly paint: (typeof PAINTS)[number];
}

interface MessageGlyph {
  readonly parts: readonly ShapePart[];
  /** The letter in the middle of the shape; undefined for a shape without a letter. */
  readonly letter: string | undefined;
  /** True when the shape is rotated into the direction of travel. */
  readonly rotates: boolean;
  /** True for messages of clients and of the controller, which have no term and no colour. */
  readonly isNeutral: boolean;
  /** Distance in CSS pixels from the centre of the shape to the start of its tail. */
  readonly radius: number;
  /** Name of the shape in the legend. */
  readonly name: string;
}

/** Makes a shape that has a part for each paint in `paths`, in the order of {@link PAINTS}. */
function defineGlyph(
  name: string,
  radius: number,
  paths: Partial<Readonly<Record<ShapePart["paint"], string>>>,
  overrides: Partial<MessageGlyph> = {},
): MessageGlyph {
  const parts = PAINTS.flatMap((paint) => {
    const { [paint]: d } = paths;
    return d === undefined ? [] : [{ d, paint }];
  });
  return { parts, letter: undefined, rotates: false, isNeutral: false, radius, name, ...overrides };
}

const DIAMOND = "M0-9.5L9.5 0L0 9.5L-9.5 0Z";
const RING = circle(8.5);
const CHECK_MARK_PATH = "M-4 .3L-1.2 3.2L4-2.8";
const TRIANGLE = "M-7-8L9 0L-7 8Z";
const ROTATING = { rotates: true };
const ARROWHEAD_PATH = "M-7-6H1L7 0L1 6H-7L-2 0Z";
const CONTROL = { rotates: true, isNeutral: true };

function circle(radius: number): string {
  return `M${-radius} 0A${radius} ${radius} 0 1 1 ${radius} 0A${radius} ${radius} 0 1 1 ${-radius} 0Z`;
}

function square(x: number, y: number, side: number): string {
  return `M${x} ${y}h${side}v${side}h${-side}Z`;
}

/** A ring with `count` equal pieces, which stands for the hash ranges of a replica. */
function segmentedRing(radius: number, count: number): string {
  const point = (fraction: number) => {
    const angle = fraction * 2 * Math.PI;
    return `${(Math.sin(angle) * radius).toFixed(2)} ${(-Math.cos(angle) * radius).toFixed(2)}`;
  };
  const arcs = Array.from({ length: count }, (_, index) => {
    const [from, to] = [(index + 0.22) / count, (index + 0.78) / count];
    return `M${point(from)}A${radius} ${radius} 0 0 1 ${point(to)}`;
  });
  return arcs.join("");
}

/** A message of a client: a pill with a letter or a sign. */
function clientGlyph(name: string, letter: string | undefined, line?: string): MessageGlyph {
  const pill = "M-6-9H6A9 9 0 0 1 6 9H-6A9 9 0 0 1-6-9Z";
  return defineGlyph(name, 15, line === undefined ? { paper: pill } : { paper: pill, line }, {
    letter,
    isNeutral: true,
  });
}

const [ENVELOPE, ENVELOPE_FLAP] = envelopePaths(20, 14);

/** The squares for the log entries in a message. Lengths are in CSS pixels; `maxShown` limits their number. */
const ENTRY = { side: 12, gap: 2.5, maxShown: 3 };

/** Half the length in CSS pixels of the row of squares for this number of log entries. */
export function entriesHalfWidth(entries: number): number {
  const shownCount = Math.max(1, Math.min(ENTRY.maxShown, entries));
  return (shownCount * ENTRY.side + (shownCount - 1) * ENTRY.gap) / 2;
}

/** A row of squares for this number of log entries, in the direction of travel. */
export function entryParts(entries: number): readonly ShapePart[] {
  const left = -entriesHalfWidth(entries);
  return Array.from({ length: Math.max(1, Math.min(ENTRY.maxShown, entries)) }, (_, index) => ({
    d: square(left + index * (ENTRY.side + ENTRY.gap), -ENTRY.side / 2, ENTRY.side),
    paint: "solid",
  }));
}

export const MAX_ENTRY_SQUARES = ENTRY.maxShown;

/** A message that carries more writes than this is labelled with their count. */
export function countLabelThreshold(shape: MessageShape): number {
  if (shape === "entries") return MAX_ENTRY_SQUARES;
  return shape === "repair" || shape === "letter" ? 1 : Number.POSITIVE_INFINITY;
}

export const MESSAGE_GLYPHS: Readonly<Record<MessageShape, MessageGlyph>> = {
  voteRequest: defineGlyph("vote request", 9.5, { paper: DIAMOND }),
  voteGranted: defineGlyph("vote", 9.5, { solid: DIAMOND }),
  voteRefused: defineGlyph("vote denied", 9.5, { paper: DIAMOND, line: "M-8 6L6-8" }),
  handover: defineGlyph("leadership transfer", 9.5, { solid: DIAMOND, mark: "M-4 0H4M.5-3.5L4 0L.5 3.5" }, ROTATING),
  heartbeat: defineGlyph("heartbeat", 6, { solid: circle(6) }),
  entries: defineGlyph("entries", entriesHalfWidth(2), {}, { rotates: true, parts: entryParts(2) }),
  accepted: defineGlyph("accepted", 8.5, { paper: RING, line: CHECK_MARK_PATH }),
  refused: defineGlyph("rejected", 8.5, { paper: RING, line: "M-4 0H4" }),
  snapshot: defineGlyph(
    "snapshot chunk",
    9,
    {
      paper: square(-9, -9, 18),
      solid: square(-6, -6, 5) + square(1, -6, 5) + square(-6, 1, 5) + square(1, 1, 5),
    },
    ROTATING,
  ),
  probe: defineGlyph("replica query", 7, { paper: TRIANGLE }, ROTATING),
  probeReply: defineGlyph("replica reply", 7, { solid: TRIANGLE }, ROTATING),
  ping: defineGlyph("ping", 6, { paper: ARROWHEAD_PATH }, CONTROL),
  pingReply: defineGlyph("ping reply", 6, { solid: ARROWHEAD_PATH }, CONTROL),
  connectionClosed: defineGlyph(
    "connection closed",
    8.5,
    { paper: RING, line: "M-3-3L3 3M3-3L-3 3" },
    { isNeutral: true },
  ),
  copy: defineGlyph("replicated write", 6, { solid: square(-6, -6, 12) }),
  copied: defineGlyph("stored on disk", 8.5, { paper: RING, line: CHECK_MARK_PATH }),
  repair: defineGlyph("repair", 8, { solid: square(-8, -8, 16), mark: "M-4.5 0H4.5M0-4.5V4.5" }),
  letter: defineGlyph("hinted handoff", 10, { solid: ENVELOPE, mark: ENVELOPE_FLAP }),
  comparison: defineGlyph("anti-entropy", 8, { line: segmentedRing(7, 6) }),
  write: clientGlyph("write", "W"),
  read: clientGlyph("read", "R"),
  search: clientGlyph("search", "S"),
  acknowledgement: clientGlyph("acknowledged", undefined, CHECK_MARK_PATH),
  answer: clientGlyph("response", undefined, "M-5.5-3.5H5.5M-5.5 0H5.5M-5.5 3.5H1"),
  leaderQuestion: clientGlyph("leader lookup", "?"),
  redirect: clientGlyph("redirected", undefined, "M-5.5 4V-2.5H5M2-5.5L5-2.5L2 .5"),
};

/** The burst of a lost message as SVG path data. `fraction` is its progress from 0 to 1. */
export function burstPath(fraction: number): string {
  const from = 4 + 7 * fraction;
  const to = from + 7 - 3 * fraction;
  return Array.from({ length: 8 }, (_, index) => {
    const angle = (index * Math.PI) / 4 + Math.PI / 8;
    const [x, y] = [Math.cos(angle), Math.sin(angle)];
    return `M${(x * from).toFixed(1)} ${(y * from).toFixed(1)}L${(x * to).toFixed(1)} ${(y * to).toFixed(1)}`;
  }).join("");
}
