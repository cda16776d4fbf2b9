/**
 * The few sizes that a replica's box can have, and the rows inside it. Lengths are in stage units, in which the
 * smallest font size is 13.
 */

import type { Box } from "../geometry.ts";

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

export const SMALL_TEXT_SIZE = 13;
export const LOG_CELLS = 10;
/** Least width of a log cell that shows a number. */
export const MIN_DIGIT_WIDTH = 12;
/** Combined width of a partition line's two outlines, and the minimum gap between them. */
export const PARTITION_EDGE_WIDTH = 3;
/** In a larger cluster, the links between neighbours are shorter, and those between followers fainter. */
export const SMALL_CLUSTER_SIZE = 5;

export interface BoxSize extends StageSize {
  readonly name: "large" | "medium" | "small" | "low" | "compact" | "mini" | "micro" | "plain" | "dot";
  readonly headerHeight: number;
  /** 0 in a box that is only a header. */
  readonly footerHeight: number;
  readonly pileWidth: number;
  /** The shortest link between three replicas on which a labelled message can be seen to move. */
  readonly linkLength: number;
}

/** Largest first. A `low` box suits a presentation, and a `compact` box a phone. */
export const BOX_SIZES: readonly BoxSize[] = [
  { name: "large", width: 232, height: 190, headerHeight: 32, footerHeight: 26, pileWidth: 26, linkLength: 116 },
  { name: "medium", width: 188, height: 150, headerHeight: 26, footerHeight: 22, pileWidth: 20, linkLength: 96 },
  { name: "small", width: 152, height: 118, headerHeight: 22, footerHeight: 20, pileWidth: 16, linkLength: 68 },
  { name: "low", width: 152, height: 86, headerHeight: 20, footerHeight: 19, pileWidth: 16, linkLength: 68 },
  { name: "compact", width: 118, height: 90, headerHeight: 20, footerHeight: 19, pileWidth: 12, linkLength: 56 },
];

/** The smallest boxes with contents. A `micro` box has a bar in place of its footer. */
export const TINY_SIZES: readonly BoxSize[] = [
  { name: "mini", width: 88, height: 66, headerHeight: 18, footerHeight: 18, pileWidth: 8, linkLength: 44 },
  { name: "micro", width: 74, height: 54, headerHeight: 16, footerHeight: 9, pileWidth: 6, linkLength: 36 },
];

/** For clusters in which no box with contents fits. A plain box has a name and a term, and a dot only a colour. */
const NO_CONTENTS = { footerHeight: 0, pileWidth: 0 };
export const PLAIN_BOX: BoxSize = {
  ...NO_CONTENTS,
  name: "plain",
  width: 58,
  height: 36,
  headerHeight: 36,
  linkLength: 30,
};
export const DOT_BOX: BoxSize = { ...NO_CONTENTS, name: "dot", width: 16, height: 14, headerHeight: 14, linkLength: 8 };

/** What the boxes must show besides their vectors. */
export interface BoxNeeds {
  readonly scope: StageScope;
  /** False in a leaderless cluster, whose row of recent items takes the log's place only with protocol marks. */
  readonly hasLog: boolean;
  /** True in a lesson or a run about logs. The log then stays when the vectors no longer fit. */
  readonly isAboutLogs?: boolean;
  /** True while the narration refers to the logs, whose cells then show their terms. */
  readonly showsLogTerms?: boolean;
  readonly showsIndex?: boolean;
  readonly isFollowing?: boolean;
}

/** The heights of the rows between header and footer. A row that does not fit has 0. */
type BoxRows = Readonly<Record<"vectors" | "copy" | "log" | "index" | "note", number>>;

export interface StageSizes extends BoxSize {
  readonly scope: StageScope;
  /** The area of the rows, from the box's upper left corner. */
  readonly body: Box;
  readonly rows: BoxRows;
  /** The height above the other rows, which the vectors fill if they fit. */
  readonly freeHeight: number;
  readonly textSize: number;
  /** True if a line of the box fits only one short phrase. */
  readonly isTerse: boolean;
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly showsCellDigits: boolean;
  readonly isFollowing: boolean;
  readonly clientSize: StageSize;
  /** On a roomy stage, the slot always fits a caption, so that following an item moves nothing. */
  readonly clientSlotSize: StageSize;
  /** True if a client's box has lines for its last request. */
  readonly hasClientCaption: boolean;
  readonly messageScale: number;
}

/** The strip below the header, along which the election timer drains. */
const TIMER_HEIGHT = 6;
const BODY_MARGIN = 6;
/** The least height of the vectors, and the height that they keep before a row that is optional. */
const VECTOR_HEIGHTS = { least: 22, comfortable: 44 };
const TEXT_ROW_HEIGHT = 16;
const INDEX_BAR_HEIGHT = 10;
/** The triangle at the last applied entry, below the log. */
const APPLIED_MARK_HEIGHT = 10;
const LOG_LABEL_WIDTH = 22;
/** The narrowest box in which a line fits two phrases. */
const MIN_WORDY_WIDTH = 150;

/** Gives each row its height while there is space, the most important row first. */
function allocateRows(height: number, wanted: Omit<BoxRows, "vectors">, isAboutLogs: boolean): BoxRows {
  let freeHeight = height;
  const take = (rowHeight: number, keptHeight = 0): number => {
    const takenHeight = freeHeight - rowHeight >= keptHeight ? rowHeight : 0;
    freeHeight -= takenHeight;
    return takenHeight;
  };
  const [copy, index] = [take(wanted.copy), take(wanted.index)];
  const log = take(wanted.log, isAboutLogs ? 0 : VECTOR_HEIGHTS.comfortable);
  const note = take(wanted.note, VECTOR_HEIGHTS.comfortable);
  const minVectorHeight = log > 0 ? 2 * TEXT_ROW_HEIGHT : VECTOR_HEIGHTS.least;
  return { copy, index, log, note, vectors: freeHeight >= minVectorHeight ? freeHeight : 0 };
}

/** A roomy box has the word "log" after its log, and both lines of the index indicator. */
export function isRoomyBox({ name }: BoxSize): boolean {
  return name === "large" || name === "medium";
}

type ClientSizes = Pick<StageSizes, "clientSize" | "clientSlotSize" | "hasClientCaption">;

function sizeClient(box: BoxSize, { isFollowing = false, scope }: BoxNeeds): ClientSizes {
  if (isRoomyBox(box)) {
    const clientSlotSize = scope === "all" ? { width: 116, height: 72 } : { width: 104, height: 58 };
    const hasClientCaption = isFollowing || scope === "all";
    return {
      clientSlotSize,
      hasClientCaption,
      clientSize: hasClientCaption ? clientSlotSize : { width: 84, height: 40 },
    };
  }
  const hasClientCaption = isFollowing && box.footerHeight > 0 && box.name !== "micro";
  const nameSize = { width: box.width >= MIN_WORDY_WIDTH ? 66 : 40, height: 26 };
  const clientSize = hasClientCaption ? { width: 78, height: 62 } : nameSize;
  return { clientSize, clientSlotSize: clientSize, hasClientCaption };
}

export function computeStageSizes(box: BoxSize, needs: BoxNeeds): StageSizes {
  const { scope, hasLog, isAboutLogs = false, showsIndex, showsLogTerms, isFollowing = false } = needs;
  const top = box.headerHeight + TIMER_HEIGHT;
  const width = Math.max(0, box.width - box.pileWidth - 2.5 * BODY_MARGIN);
  const body = { x: BODY_MARGIN, y: top, width, height: Math.max(0, box.height - top - box.footerHeight - 1) };
  const [isTerse, hasMarks, isLarge] = [box.width < MIN_WORDY_WIDTH, scope === "all", box.name === "large"];
  const isRoomy = isRoomyBox(box);
  const cellWidth = Math.floor((width - (hasLog && isRoomy ? LOG_LABEL_WIDTH : 0)) / LOG_CELLS);
  const cellHeight = Math.max(cellWidth, isAboutLogs || hasMarks ? TEXT_ROW_HEIGHT : 0);
  // The followed item's label says what is in the log.
  const wantsLog = hasMarks || (hasLog && (isAboutLogs || isLarge || !isFollowing));
  const wantedRows = {
    copy: isFollowing ? (isLarge ? 30 : 22) : 0,
    index: showsIndex ? INDEX_BAR_HEIGHT + (isRoomy ? 2 : 1) * TEXT_ROW_HEIGHT - 2 : 0,
    log: wantsLog ? cellHeight + 6 + (hasLog && hasMarks && !isTerse ? APPLIED_MARK_HEIGHT : 0) : 0,
    note: hasMarks ? TEXT_ROW_HEIGHT : 0,
  };
  const rows = allocateRows(body.height, wantedRows, isAboutLogs || hasMarks);
  return {
    ...box,
    ...sizeClient(box, needs),
    scope,
    body,
    rows,
    freeHeight: body.height - rows.copy - rows.log - rows.index - rows.note,
    textSize: isLarge ? 15 : SMALL_TEXT_SIZE,
    isTerse,
    cellWidth,
    cellHeight,
    showsCellDigits: (hasMarks || showsLogTerms === true) && cellWidth >= MIN_DIGIT_WIDTH,
    isFollowing,
    messageScale: Math.min(1.15, 0.6 + box.linkLength / 220),
  };
}
