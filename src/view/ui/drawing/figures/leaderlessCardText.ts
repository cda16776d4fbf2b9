/** Builds the text and icons on a leaderless replica's card. */
import { plural } from "../../../../base/formatText.ts";
import { formatCount } from "../../../store/format.ts";
import { arrangeBacklog, type CardSpace } from "./backlogText.ts";
import { ENVELOPE_SIZE, envelopePaths } from "./hintIcon.ts";
import type { LeaderlessViewModel, ReplicationProgress } from "./leaderlessViewModel.ts";
import type { CardText } from "./replicaCard.ts";
import { type InlineIcons, repeatPath, type TextSpan } from "./textLine.ts";

/** The count includes versions that were never acknowledged, so it does not say "stale". */
export function formatLacking(stale: number): string {
  return stale === 0 ? "" : `lacks ${formatCount(stale)}`;
}

function buildLackingSpan(stale: number): TextSpan {
  return { text: formatLacking(stale), className: "warning small" };
}

/** The plain drawing shows only problems and stored hints. */
export function simpleLeaderlessCardText(
  { name, isDown, isStandIn, state, hints, lagText }: LeaderlessViewModel,
  stale: number,
  space: CardSpace,
): CardText {
  const hintTexts = hints === undefined ? [state] : [plural(hints.count, "hint"), hints.receivers];
  // A narrow card has room for one phrase. For a stand-in, the recipient says more than the count.
  const hintSpans = hintTexts.slice(isStandIn && space.isTerse ? -1 : 0).map((text) => ({ text }));
  return {
    ...arrangeBacklog(
      isDown ? [{ text: `${name} is down` }] : hintSpans,
      isDown && space.backlogLines === 0 ? "" : lagText,
      buildLackingSpan(stale),
      space,
    ),
    note: [],
    row: [],
  };
}

interface DetailedCardOptions {
  /** The text beside the name. */
  readonly stateText: string;
  /** The number of stale items, or 0 if the glyph shows it. */
  readonly staleCount: number;
  readonly replication: ReplicationProgress | undefined;
  /** True if the card fits only a name and one short word. */
  readonly isTerse: boolean;
  readonly isFull: boolean;
  /** Whether the card has a line for the vector count and hints. */
  readonly hasNote: boolean;
}

export function detailedLeaderlessCardText(
  model: LeaderlessViewModel,
  { stateText, staleCount, replication, isTerse, isFull, hasNote }: DetailedCardOptions,
): CardText {
  const { name, isDown, hints, hue, note, lagText } = model;
  const lag: TextSpan = { text: lagText === "" || isDown ? "" : `lag ${lagText}`, className: "stage-badge small" };
  // If that line is not visible, show the hint count in the title.
  const showsHints = !(isFull && hasNote) && hints !== undefined;
  const hintSpans: readonly TextSpan[] =
    hints === undefined
      ? []
      : [{ text: `${formatCount(hints.count)} ${hints.receivers}`, className: "faint", icons: envelope(hue) }];
  return {
    title: [
      { text: isFull || isDown ? name : "", className: "stage-name" },
      ...(isFull ? [] : [lag]),
      showsHints
        ? {
            text: model.isStandIn ? hints.receivers : formatCount(hints.count),
            className: "strong muted small",
            icons: envelope(hue),
          }
        : { text: isTerse && !isDown ? "" : staleCount > 0 ? model.state : stateText, className: "muted small" },
      buildLackingSpan(staleCount),
    ],
    note: hasNote ? [...hintSpans, { text: note, className: "faint" }] : [],
    row: [...(isFull ? [lag] : []), ...(replication === undefined ? [] : [replicationProgressSpan(replication, hue)])],
  };
}

/** The hint icon, in the coordinator's colour. */
function envelope(hue: number): InlineIcons {
  const { width, height } = ENVELOPE_SIZE;
  const [body, flap] = envelopePaths(width, height);
  return { kind: "envelope", width, height, filled: body, hollow: flap, hue, isCentred: true };
}

/** One square per replica, filled once the write is on its disk. A bar marks the write quorum. */
function replicationProgressSpan({ storedCount, total, writeQuorum }: ReplicationProgress, hue: number): TextSpan {
  const xOf = (index: number) => 11 * index + (writeQuorum !== undefined && index >= writeQuorum ? 6 : 0);
  const square = (index: number) => `M${xOf(index) + 1} 4h8v8h-8z`;
  const bar = writeQuorum === undefined ? "" : `M${11 * writeQuorum + 2.5} 0V16`;
  const hollow = repeatPath(square, 1, storedCount, total - storedCount) + bar;
  return {
    text: `${storedCount} of ${total} replicas`,
    className: "strong small",
    icons: {
      kind: "replicas",
      width: xOf(total - 1) + 11,
      height: 16,
      filled: repeatPath(square, 1, 0, storedCount),
      hollow,
      hue,
    },
  };
}
