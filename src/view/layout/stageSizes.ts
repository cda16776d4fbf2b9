/**
 * Sizes of everything on the stage, from a form and a scale. They are in units of the stage, in which its smallest type
 * has 13. No size depends on the window: `fit.ts` chooses the form and the scale with which everything has room.
 */

import { within } from "./geometry.ts";

export interface StageSize {
  readonly width: number;
  readonly height: number;
}

/** Amount of detail: the whole picture, a plain one with few signs, or a smaller plain one beside a shop's window. */
export type StageScope = "all" | "plain" | "window";

/** The content of a replica's card. `short`: name, log. `mini`: name, small log. `plain`: log, queue and lag. */
export type CardDetail = "full" | "short" | "mini" | "plain";

/** One way to draw replicas and clients, with more or fewer words. */
export interface Form {
  readonly detail: CardDetail;
  /** The parts of a card that are drawn. */
  readonly shows: "words" | "log" | "nothing";
  /** True when a card has room for one short word only. */
  readonly isTerse: boolean;
  /** True when a card has a line for the commit index and the number of vectors, not only for problems. */
  readonly hasNote: boolean;
  /** True when the last request of a client stands beside it. Otherwise it appears with the pointer or the focus. */
  readonly hasClientWords: boolean;
  /** Factor by which the richest form may be smaller than this one, and is still preferred. */
  readonly worth: number;
  /** The smallest scale of glyphs that goes with so many words. */
  readonly least: number;
}

const WORDS = { shows: "words", isTerse: false, hasNote: false, hasClientWords: false, least: 0.5 } as const;
const TERSE = { ...WORDS, isTerse: true, least: 0.24 } as const;

/** The forms of the whole picture, the richest first. */
const WHOLE: readonly Form[] = [
  { ...WORDS, detail: "full", hasNote: true, hasClientWords: true, least: 0.85, worth: 1 },
  { ...WORDS, detail: "full", hasNote: true, worth: 0.88 },
  { ...WORDS, detail: "full", worth: 0.78 },
  { ...WORDS, detail: "short", hasNote: true, worth: 0.55 },
  { ...TERSE, detail: "mini", worth: 0.46 },
  { ...TERSE, detail: "mini", shows: "log", worth: 0.3 },
  { ...TERSE, detail: "mini", shows: "nothing", least: 0.18, worth: 0.17 },
];

const PLAIN: readonly Form[] = [
  { ...WORDS, detail: "plain", worth: 1 },
  { ...TERSE, detail: "plain", worth: 0.82 },
  { ...TERSE, detail: "plain", shows: "log", worth: 0.55 },
  { ...TERSE, detail: "plain", shows: "nothing", least: 0.18, worth: 0.3 },
];

/** The forms of each scope, and the scale of three glyphs that have all the room that they want. */
export const SCOPES: Readonly<Record<StageScope, { readonly forms: readonly Form[]; readonly largest: number }>> = {
  all: { forms: WHOLE, largest: 1.3 },
  plain: { forms: PLAIN, largest: 1.5 },
  window: { forms: PLAIN, largest: 1.15 },
};

export interface StageSizes extends Form, Readonly<ReturnType<typeof glyph>> {
  readonly scope: StageScope;
  /** Factor for the glyphs. With 1 a disc has a radius of 40. */
  readonly scale: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  /** True when the first digit of a term fits into a cell of the log. */
  readonly cellDigits: boolean;
  readonly card: StageSize;
  /** Distance between a glyph and its card. */
  readonly cardGap: number;
  /** Distance between a glyph and the ends of its links. A wall that passes the glyph still crosses them. */
  readonly linkGap: number;
  /** Least distance between things of two replicas: the wall of a partition passes there. */
  readonly air: number;
  /** The button of a client. */
  readonly pill: StageSize;
  /** Factor for the size of the dots that show messages. */
  readonly messageScale: number;
}

/** Number of cells of a log. */
export const LOG_CELLS = 10;

/** Height of a line of words on a card. */
export const LINE = 22;

/** Room for the two lines with the last request of a client. */
export const CLIENT_WORDS: StageSize = { width: 184, height: 40 };

/** Cells of a log: their width at a scale of 1, its bounds, and the factor for their height. */
const CELLS: Readonly<Record<CardDetail, readonly [usual: number, least: number, most: number, tall: number]>> = {
  full: [17, 14, 20, 1.2],
  short: [15, 10, 14, 1.2],
  mini: [10, 5, 9, 1.5],
  plain: [12, 4, 18, 1.05],
};

export function stageSizes(scope: StageScope, form: Form, scale: number): StageSizes {
  const [usual, least, most, tall] = CELLS[form.detail];
  const cellWidth = Math.round(within(least, usual * scale, most));
  const cellHeight = Math.round(cellWidth * tall);
  const air = within(9, 15 * scale, 20);
  return {
    ...form,
    ...glyph(scale),
    scope,
    scale,
    cellWidth,
    cellHeight,
    cellDigits: form.detail === "full",
    card: cardSize(form, cellWidth, cellHeight),
    cardGap: within(4, 9 * scale, 12),
    linkGap: air / 2 - 2,
    air,
    pill: pillSize(scope, form, scale),
    messageScale: within(0.62, scale, 1.15),
  };
}

/** The sizes with logs that are to be read: their cells are higher and `wider` times as wide, and have the numbers of their terms. */
export function withLargeLogs(sizes: StageSizes, wider: number): StageSizes {
  const [cellWidth, cellHeight] = [Math.round(sizes.cellWidth * wider), Math.round(sizes.cellHeight * 1.7)];
  return { ...sizes, cellWidth, cellHeight, cellDigits: true, card: cardSize(sizes, cellWidth, cellHeight) };
}

/** The box of a card. The browser lays out the words in it, and those without room fall away. */
function cardSize({ detail, shows, isTerse, hasNote }: Form, cellWidth: number, cellHeight: number): StageSize {
  const log = LOG_CELLS * cellWidth;
  if (shows === "nothing") return { width: 0, height: 0 };
  if (shows === "log") return { width: log, height: cellHeight + 4 };
  if (isTerse) return { width: Math.max(log, 78), height: cellHeight + (detail === "plain" ? 21 : 26) };
  if (detail === "plain") return { width: Math.max(log + 48, 140), height: cellHeight + 26 };
  if (detail === "short") return { width: Math.max(log, 116), height: cellHeight + 36 };
  return { width: Math.max(log + 18, 190), height: cellHeight + 38 + (hasNote ? 2 : 1) * LINE };
}

function pillSize(scope: StageScope, { detail }: Form, scale: number): StageSize {
  if (detail === "full") return { width: 64, height: 44 };
  if (detail !== "plain") return { width: 38, height: 28 };
  // Above the window of a shop, the other shops have their numbers.
  const width = within(scope === "window" ? 70 : 48, 62 * scale, 100);
  return { width: Math.round(width), height: Math.round(within(26, 30 * scale, 46)) };
}

/** Radii and line widths of a replica's glyph. */
export function glyph(scale: number) {
  return {
    disc: 40 * scale,
    /** Distance from the centre to a corner of a candidate's diamond. */
    diamond: 45 * scale,
    ring: 51 * scale,
    ringWidth: 5 * scale,
    leaderRing: 49.5 * scale,
    leaderRingWidth: 9 * scale,
    /** Radius of the complete glyph including its rings. */
    reach: 54 * scale,
  };
}

/** Width of the two edges of a wall together, and the least width between them. */
export const WALL_EDGES = 3;
