/** Builds the text and icons on a leaderless replica's card. */
import { plural } from "../../../../base/formatText.ts";
import { formatCount } from "../../../store/format.ts";
import { arrangeBacklog, type CardSpace } from "./backlogText.ts";
import { ENVELOPE_SIZE, envelopePaths } from "./hintIcon.ts";
import type { LeaderlessViewModel, ReplicationProgress } from "./leaderlessViewModel.ts";
import type { CardText } from "./replicaCard.ts";
import { type InlineIcons, repeatPath, type TextSpan } from "./textLine.ts";

function buildStaleSpan(stale: number): TextSpan {
  return { text: stale === 0 ? "" : `${formatCount(stale)} stale`, look: "warning small" };
}

/** The plain drawing shows only problems and stored hints. */
export function simpleLeaderlessCardText(
  { name, isDown, state, hints, late }: LeaderlessViewModel,
  stale: number,
  space: CardSpace,
): CardText {
  const hintSpans =
    hints === undefined ? [{ text: state }] : [{ text: plural(hints.count, "hint") }, { text: hints.whose }];
  return {
    ...arrangeBacklog(
      isDown ? [{ text: `${name} is down` }] : hintSpans,
      isDown && space.backlogLines === 0 ? "" : late,
      buildStaleSpan(stale),
      space,
    ),
    note: [],
    row: [],
  };
}

interface DetailedCardOptions {
  /** The text beside the name. */
  readonly words: string;
  /** The number of stale items, or 0 if the glyph shows it. */
  readonly stale: number;
  readonly copies: ReplicationProgress | undefined;
  /** True if the card fits only a name and one short word. */
  readonly isTerse: boolean;
  readonly isFull: boolean;
  /** Whether the card has a line for the vector count and hints. */
  readonly hasNote: boolean;
}

export function detailedLeaderlessCardText(
  model: LeaderlessViewModel,
  { words, stale, copies, isTerse, isFull, hasNote }: DetailedCardOptions,
): CardText {
  const { name, isDown, hints, hue, note, late } = model;
  const lag: TextSpan = { text: late === "" || isDown ? "" : `lag ${late}`, look: "stage-badge small" };
  // If that line is not visible, show the hint count in the title.
  const showsHints = !(isFull && hasNote) && hints !== undefined;
  const hintSpans: readonly TextSpan[] =
    hints === undefined
      ? []
      : [{ text: `${formatCount(hints.count)} ${hints.whose}`, look: "faint", signs: envelope(hue) }];
  return {
    title: [
      { text: isFull || isDown ? name : "", look: "stage-name" },
      ...(isFull ? [] : [lag]),
      showsHints
        ? { text: formatCount(hints.count), look: "strong quiet small", signs: envelope(hue) }
        : { text: isTerse && !isDown ? "" : stale > 0 ? model.state : words, look: "quiet small" },
      buildStaleSpan(stale),
    ],
    note: hasNote ? [...hintSpans, { text: note, look: "faint" }] : [],
    row: [...(isFull ? [lag] : []), ...(copies === undefined ? [] : [replicationProgressSpan(copies, hue)])],
  };
}

/** The hint icon, in the coordinator's colour. */
function envelope(hue: number): InlineIcons {
  const { width, height } = ENVELOPE_SIZE;
  const [body, flap] = envelopePaths(width, height);
  return { kind: "envelope", width, height, filled: body, hollow: flap, hue, isCentred: true };
}

/** One square per replica, filled once the write is on its disk. A bar marks the write quorum. */
function replicationProgressSpan({ held, all, needed }: ReplicationProgress, hue: number): TextSpan {
  const xOf = (index: number) => 11 * index + (needed !== undefined && index >= needed ? 6 : 0);
  const square = (index: number) => `M${xOf(index) + 1} 4h8v8h-8z`;
  const bar = needed === undefined ? "" : `M${11 * needed + 2.5} 0V16`;
  const hollow = repeatPath(square, 1, held, all - held) + bar;
  return {
    text: `${held} of ${all} replicas`,
    look: "strong small",
    signs: {
      kind: "replicas",
      width: xOf(all - 1) + 11,
      height: 16,
      filled: repeatPath(square, 1, 0, held),
      hollow,
      hue,
    },
  };
}
