/**
 * Derives every size on the stage from a display variant and a scale, which `fitToViewport.ts` chooses. Sizes are in
 * stage units, in which the smallest font size is 13.
 */

import { clampBetween } from "../geometry.ts";

export interface StageSize {
  readonly width: number;
  readonly height: number;
}

/** Converts a size in CSS pixels to stage units of `growth` pixels each. */
export function convertToStageUnits({ width, height }: StageSize, growth: number): StageSize {
  return { width: width / growth, height: height / growth };
}

/** Level of detail: protocol marks, the plain drawing, or the plain drawing on a projector. */
export type StageScope = "all" | "plain" | "presented";

/** The content of a replica's card. `short`: name, log. `mini`: name, small log. `plain`: log, queue and lag. */
export type CardDetail = "full" | "short" | "mini" | "plain";

/** The part of a card that shows the replica's version of the followed item. */
export interface CopySpace extends StageSize {
  readonly textSize: number;
  /** True if two versions stand above each other, rather than side by side. */
  readonly isCompact: boolean;
}

/** One way to draw replicas and clients, with more or less text. */
export interface DisplayVariant {
  readonly detail: CardDetail;
  readonly visibleParts: "words" | "log" | "nothing";
  /** True if a card fits only one short word. */
  readonly isTerse: boolean;
  /** True if a plain card is only as wide as its label for lag and queue. */
  readonly isNarrow: boolean;
  /** True when a card has a line for the commit index and the number of vectors, not only for problems. */
  readonly hasNote: boolean;
  /** Lines that a plain card reserves for lag and queue. With too few, lag and queue take the title's line too. */
  readonly backlogLines: 0 | 1 | 2;
  /** Font size of a plain card. */
  readonly textSize: number;
  /** The space reserved for the caption about a client's last request. */
  readonly clientLabel?: StageSize | undefined;
  /** Defined while an item is followed. */
  readonly copySpace?: CopySpace | undefined;
  /** True if the followed item's label replaces the log. */
  readonly hidesLog?: boolean;
  /**
   * Score multiplier. The most detailed variant wins until its scale falls below this fraction of this variant's scale.
   */
  readonly score: number;
  /** Minimum glyph scale for this amount of text. */
  readonly minScale: number;
}

export const SMALL_TEXT_SIZE = 13;
export const LARGE_TEXT_SIZE = 17;

export const BASE_VARIANT = {
  visibleParts: "words",
  isTerse: false,
  isNarrow: false,
  hasNote: false,
  backlogLines: 0,
  textSize: SMALL_TEXT_SIZE,
  minScale: 0.5,
} as const;
const TERSE_VARIANT = { ...BASE_VARIANT, isTerse: true, minScale: 0.24 } as const;

/** Ordered from most to least detailed. */
const DETAILED_VARIANTS: readonly DisplayVariant[] = [
  { ...BASE_VARIANT, detail: "full", hasNote: true, clientLabel: { width: 184, height: 40 }, minScale: 0.85, score: 1 },
  { ...BASE_VARIANT, detail: "full", hasNote: true, score: 0.88 },
  { ...BASE_VARIANT, detail: "full", score: 0.78 },
  { ...BASE_VARIANT, detail: "short", hasNote: true, score: 0.55 },
  { ...TERSE_VARIANT, detail: "mini", score: 0.46 },
  { ...TERSE_VARIANT, detail: "mini", visibleParts: "log", score: 0.3 },
  { ...TERSE_VARIANT, detail: "mini", visibleParts: "nothing", minScale: 0.18, score: 0.17 },
];

const PLAIN_VARIANTS: readonly DisplayVariant[] = [
  { ...BASE_VARIANT, detail: "plain", backlogLines: 2, textSize: LARGE_TEXT_SIZE, minScale: 0.85, score: 1.25 },
  { ...BASE_VARIANT, detail: "plain", backlogLines: 2, textSize: 15, minScale: 0.8, score: 1.16 },
  { ...BASE_VARIANT, detail: "plain", backlogLines: 1, textSize: 15, score: 1.06 },
  { ...BASE_VARIANT, detail: "plain", backlogLines: 1, minScale: 0.48, score: 1 },
  { ...BASE_VARIANT, detail: "plain", backlogLines: 1, isNarrow: true, minScale: 0.55, score: 0.84 },
  { ...BASE_VARIANT, detail: "plain", textSize: 15, score: 0.88 },
  { ...BASE_VARIANT, detail: "plain", score: 0.82 },
  { ...TERSE_VARIANT, detail: "plain", backlogLines: 2, score: 0.76 },
  { ...TERSE_VARIANT, detail: "plain", backlogLines: 1, score: 0.66 },
  { ...TERSE_VARIANT, detail: "plain", score: 0.43 },
  { ...TERSE_VARIANT, detail: "plain", visibleParts: "log", score: 0.32 },
  { ...TERSE_VARIANT, detail: "plain", visibleParts: "nothing", minScale: 0.18, score: 0.18 },
];

/** Whether a card has lines for lag and queue in addition to the line for the role. */
export function hasBacklogSpace({ isTerse, backlogLines }: Pick<DisplayVariant, "isTerse" | "backlogLines">): boolean {
  return backlogLines >= (isTerse ? 2 : 1);
}

/** A presentation enlarges the whole stage, so the smallest text is large enough. */
const PRESENTED_VARIANTS = PLAIN_VARIANTS.filter(
  (variant) => variant.textSize === SMALL_TEXT_SIZE && !hasBacklogSpace(variant),
);

/** Each scope's variants, and its maximum scale for a cluster of three replicas. */
export const STAGE_SCOPES: Readonly<
  Record<StageScope, { readonly variants: readonly DisplayVariant[]; readonly maxScale: number }>
> = {
  all: { variants: DETAILED_VARIANTS, maxScale: 1.3 },
  plain: { variants: PLAIN_VARIANTS, maxScale: 1.5 },
  presented: { variants: PRESENTED_VARIANTS, maxScale: 1.5 },
};

export interface StageSizes extends DisplayVariant, Readonly<ReturnType<typeof computeGlyphSizes>> {
  readonly scope: StageScope;
  /** Factor for the glyphs. With 1 a disc has a radius of 40. */
  readonly scale: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  /** True when the first digit of a term fits into a cell of the log. */
  readonly showsCellDigits: boolean;
  readonly card: StageSize;
  /** True if a card has space for the index indicator below its log. */
  readonly showsIndex: boolean;
  /** Distance between a glyph and its card. */
  readonly cardGap: number;
  /** Gap between a glyph and its links. Small enough that a partition line passing the glyph still crosses them. */
  readonly linkGap: number;
  /** Minimum gap between elements of different replicas, so that a partition line can pass. */
  readonly minGap: number;
  /** The button of a client. */
  readonly clientSize: StageSize;
  readonly messageScale: number;
}

/** Least radius of a disc that shows its term. */
export const MIN_TERM_RADIUS = 18;

export const LOG_CELLS = 10;

/** Least width of a log cell that shows a number. */
export const MIN_DIGIT_WIDTH = 12;

/** Space for the word "log" after the cells. */
export const LOG_LABEL_WIDTH = 26;

export const CARD_LINE_HEIGHT = 22;

/** Cells of a log: their width at a scale of 1, its bounds, and the factor for their height. */
const CELL_SIZES: Readonly<Record<CardDetail, readonly [usual: number, least: number, most: number, tall: number]>> = {
  full: [17, 14, 20, 1.2],
  short: [15, 10, 14, 1.2],
  mini: [10, 5, 9, 1.5],
  plain: [12, 4, 18, 1.05],
};

/** The width of a plain card that fits lag and queue on one line, in multiples of its font size. */
const BACKLOG_WIDTH_EM = 11;
/** A plain card's cells grow to this width, at a scale of 1, if the text leaves space for them. */
const WIDE_CELL_WIDTH = 16;
/** A terse card with a line for the queue omits the log's label, so that its cells are wide enough to count. */
const TERSE_LOG_WIDTH = 80;
/** A narrow card's width, and its height without the log. */
const NARROW_CARD: StageSize = { width: 122, height: 42 };
/** What a line of a plain card needs in addition to its font size, including the gap to the next line. */
const LINE_SPACING = 8;

export function stageSizes(scope: StageScope, variant: DisplayVariant, scale: number, showsIndex = false): StageSizes {
  const [usualWidth, minWidth, maxWidth, tall] = CELL_SIZES[variant.detail];
  const terseSpace = variant.backlogLines > 0 ? TERSE_LOG_WIDTH : 0;
  const logSpace =
    variant.detail === "plain" && !variant.isTerse ? BACKLOG_WIDTH_EM * variant.textSize - LOG_LABEL_WIDTH : terseSpace;
  const wideCellWidth = Math.min(WIDE_CELL_WIDTH * scale, Math.floor(logSpace / LOG_CELLS));
  const cellWidth = Math.round(clampBetween(minWidth, Math.max(usualWidth * scale, wideCellWidth), maxWidth));
  const cellHeight = Math.round(cellWidth * tall);
  const card = withCopySpace(cardSize(variant, cellWidth, cellHeight), variant, cellHeight);
  const minGap = clampBetween(9, 15 * scale, 20);
  return {
    ...variant,
    ...computeGlyphSizes(scale),
    scope,
    scale,
    cellWidth,
    cellHeight,
    showsCellDigits: variant.detail === "full",
    card: showsIndex ? withIndexSpace(card, variant) : card,
    showsIndex,
    cardGap: clampBetween(4, 9 * scale, 12),
    linkGap: minGap / 2 - 2,
    minGap,
    clientSize: pillSize(variant, scale),
    messageScale: clampBetween(0.62, scale, 1.15),
  };
}

/** The browser lays out the text within this size, and drops words that do not fit. */
function cardSize(
  { detail, visibleParts, isTerse, isNarrow, hasNote, backlogLines, textSize }: DisplayVariant,
  cellWidth: number,
  cellHeight: number,
): StageSize {
  const log = LOG_CELLS * cellWidth;
  if (visibleParts === "nothing") return { width: 0, height: 0 };
  if (visibleParts === "log") return { width: log, height: cellHeight + 4 };
  if (detail === "mini") return { width: Math.max(log, 78), height: cellHeight + 26 };
  if (isNarrow) return { width: Math.max(log, NARROW_CARD.width), height: cellHeight + NARROW_CARD.height };
  if (isTerse)
    return {
      width: Math.max(log + (backlogLines > 0 ? 0 : LOG_LABEL_WIDTH), 78),
      height: cellHeight + 21 + 15 * backlogLines,
    };
  if (detail === "plain")
    return {
      width: Math.max(log + LOG_LABEL_WIDTH, BACKLOG_WIDTH_EM * textSize),
      height: cellHeight + 4 + (1 + backlogLines) * (textSize + LINE_SPACING),
    };
  if (detail === "short")
    return { width: Math.max(log + LOG_LABEL_WIDTH, BACKLOG_WIDTH_EM * textSize), height: cellHeight + 36 };
  return {
    width: Math.max(log + LOG_LABEL_WIDTH, 190),
    height: cellHeight + 38 + (hasNote ? 2 : 1) * CARD_LINE_HEIGHT,
  };
}

function withCopySpace(card: StageSize, { copySpace, hidesLog }: DisplayVariant, cellHeight: number): StageSize {
  if (copySpace === undefined) return card;
  return {
    width: Math.max(card.width, copySpace.width),
    height: card.height + copySpace.height - (hidesLog ? cellHeight + 2 : 0),
  };
}

/** The index indicator: its bar, a line of its text, and the width that its longest line needs. */
const INDEX_INDICATOR = { barHeight: 14, lineHeight: 16, width: 150 };

function withIndexSpace({ width, height }: StageSize, { visibleParts, isTerse }: DisplayVariant): StageSize {
  if (visibleParts === "nothing") return { width, height };
  const lines = visibleParts === "log" ? 0 : isTerse ? 1 : 2;
  return {
    width: isTerse ? width : Math.max(width, INDEX_INDICATOR.width),
    height: height + INDEX_INDICATOR.barHeight + lines * INDEX_INDICATOR.lineHeight,
  };
}

/** The width that a client's box needs for "client c1", in small and in normal type. */
export const CLIENT_NAME_WIDTHS = { small: 64, normal: 76 };

function pillSize({ detail, textSize }: DisplayVariant, scale: number): StageSize {
  if (detail === "full") return { width: 64, height: 44 };
  if (detail !== "plain") return { width: 38, height: 28 };
  const nameWidth = CLIENT_NAME_WIDTHS[textSize === LARGE_TEXT_SIZE ? "normal" : "small"];
  // On a crowded stage, a client is labelled with its id alone.
  const width = clampBetween(scale >= BASE_VARIANT.minScale ? nameWidth : 48, 62 * scale, 100);
  return { width: Math.round(width), height: Math.round(clampBetween(26, 30 * scale, 46)) };
}

/** Radii and line widths of a replica's glyph. */
export function computeGlyphSizes(scale: number) {
  return {
    discRadius: 40 * scale,
    /** Distance from the centre to a corner of a candidate's diamond. */
    diamondRadius: 45 * scale,
    ringRadius: 51 * scale,
    ringWidth: 5 * scale,
    leaderRing: 49.5 * scale,
    leaderRingWidth: 9 * scale,
    /** Radius of the complete glyph including its rings. */
    outerRadius: 54 * scale,
  };
}

/** Combined width of a partition line's two outlines, and the minimum gap between them. */
export const PARTITION_EDGE_WIDTH = 3;
