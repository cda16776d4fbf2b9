/** Builds the text and icons on the card of a replica in a leader-based cluster. */
import { hasBacklogSpace, SMALL_TEXT_SIZE } from "../../../layout/stage/stageSizes.ts";
import { formatCount } from "../../../store/format.ts";
import { arrangeBacklog, type CardSpace, hasQueueLine } from "./backlogText.ts";
import { buildQuorumIcons } from "./membershipIndicators.ts";
import type { CardText } from "./replicaCard.ts";
import type { ReplicaViewModel } from "./replicaViewModel.ts";
import { type InlineIcons, repeatPath, type TextSpan } from "./textLine.ts";

/** A replica's lag and queue, after short-lived values have been filtered out. */
export interface ReplicaBacklog {
  readonly lag: string;
  readonly queueDepth: number;
  /** True if the card fits only one short word. */
  readonly isTerse: boolean;
}

interface SimpleCardOptions extends ReplicaBacklog, CardSpace {
  /** Number of entries that the drawn log has as dashed cells, because this replica lacks them. */
  readonly missingCount: number;
  /** Lost writes that only this replica had stored. */
  readonly lostCount: number;
  readonly hasLossLine: boolean;
  /** Below a followed item's label, "had this" would seem to mean that version. */
  readonly hasCopyLabel?: boolean;
  /** False in a large cluster, where only the other roles are worth naming. */
  readonly namesFollower: boolean;
}

/** The plain drawing shows only the replica's state and problems. */
export function simpleCardText(model: ReplicaViewModel, facts: SimpleCardOptions): CardText {
  const { queueDepth, missingCount, lostCount, hasLossLine, isTerse } = facts;
  const hasQueue = queueDepth > 0 && (model.lagText !== "" || (missingCount > 0 && !isTerse));
  const queue: TextSpan = {
    text: hasQueue ? `queue ${formatCount(queueDepth)}` : "",
    className: model.lagText === "" ? "faint" : "",
    icons:
      hasQueue && hasQueueLine(facts)
        ? buildQueueBlocks(queueDepth, model.waitsForDeadLeader, facts.textSize)
        : undefined,
  };
  const showsLostInline = lostCount > 0 && !hasLossLine;
  const loss = showsLostInline ? lostWritesSpan(model.name, lostCount, true) : buildLossSpan(model);
  const state = stateOf(model);
  // If only one word fits, a loss takes priority, unless the replica is a leader that still has a majority, or an old
  // leader whose writes are only at risk.
  const keepsRole = hasMajority(model) || (state === "old leader" && model.isLossPending);
  const isLossFirst = (showsLostInline || (isTerse && !keepsRole)) && loss.text !== "";
  // In a title that it shares with the queue, a follower's problems matter more than its role.
  const hidesState =
    isLossFirst || (state === "follower" && (!facts.namesFollower || (loss.text !== "" && !hasBacklogSpace(facts))));
  const title: readonly TextSpan[] = [
    ...(hidesState ? [] : withVoters(state, model, isTerse)),
    loss,
    { text: model.nonVoter?.received ?? "", className: "faint small" },
    {
      text: model.shape === "dead" && model.nonVoter?.isRemoved === false ? model.nonVoter.label : "",
      className: "faint small",
    },
    { text: model.voterTallies.length === 1 ? `needs ${model.voterTallies[0]?.needed}` : "", className: "faint small" },
  ];
  // That a replica is down, or still leads a majority after a membership change, matters more
  // than how far it is behind.
  const keepsTitle = (model.shape === "dead" || hasMajority(model)) && !hasBacklogSpace(facts);
  return {
    ...arrangeBacklog(title, keepsTitle ? "" : model.lagText, queue, facts),
    note: hasLossLine ? [lostWritesSpan(model.name, lostCount, facts.hasCopyLabel === true)] : [],
    row: [],
  };
}

function buildLossSpan({ lossText, isLossPending }: ReplicaViewModel): TextSpan {
  return { text: lossText, className: isLossPending ? "warning" : "lost" };
}

/** A longer queue fills the row. Each further digit of its length takes the place of a block. */
const MAX_QUEUE_BLOCKS = 11;

/** One block for each queued entry. The blocks are hollow when the leader that owes the entries is dead. */
function buildQueueBlocks(depth: number, isBlocked: boolean, textSize: number): InlineIcons {
  const count = Math.min(depth, MAX_QUEUE_BLOCKS + 2 - formatCount(depth).length);
  const [step, height] = [Math.round(textSize / 2), textSize - 3];
  const blocks = repeatPath((x) => `M${x + 0.5} 0.5h${step - 3}v${height - 1}h${3 - step}z`, step, 0, count);
  return createIcons("pips", step * count - 2, height, isBlocked ? "" : blocks, isBlocked ? blocks : "");
}

/** Width and height of the voter icons, next to a word or on their own. */
const SQUARES = { beside: [84, 20], alone: [76, 16] } as const;

/** The replica's state, plus a leader's voter icons. On a compact card, the icons replace the text. */
function withVoters(state: string, { voterTallies }: ReplicaViewModel, isTerse: boolean): readonly TextSpan[] {
  if (voterTallies.length === 0) return [{ text: state }];
  const [width, height] = SQUARES[isTerse ? "alone" : "beside"];
  return [{ text: isTerse ? "" : state }, { text: "", icons: buildQuorumIcons(voterTallies, width, height) }];
}

/** Whether enough voters respond to this leader. */
function hasMajority({ voterTallies }: ReplicaViewModel): boolean {
  return voterTallies.length > 0 && voterTallies.every(({ responding, needed }) => responding >= needed);
}

/** The text about the state of a replica: its role, its votes, or that it is down. */
function stateOf(model: ReplicaViewModel): string {
  if (model.nonVoter && (model.nonVoter.isRemoved || model.shape === "follower")) return model.nonVoter.label;
  if (model.shape === "dead") return `${model.name} is down`;
  if (model.votes !== undefined) return `${model.votes.held} of ${model.votes.needed} votes`;
  // After an unsafe membership change, an old leader may still have a majority. The short label leaves space to show
  // that.
  if (model.shape === "leader") return model.roleText === "leader" || hasMajority(model) ? "leader" : "old leader";
  return model.shape;
}

/** Beyond this many lost writes, only some are drawn and the text gives the total. */
const MAX_LOST_ICONS = 9;
const TRUNCATED_LOST_ICONS = 6;

/** A crossed-out square for each lost write that only this replica had, with a caption. */
function lostWritesSpan(name: string, lostCount: number, isCompact: boolean): TextSpan {
  const iconCount = isCompact ? 1 : lostCount > MAX_LOST_ICONS ? TRUNCATED_LOST_ICONS : lostCount;
  const square = (x: number) => `M${x + 1} 1h12v12h-12zl12 12m-12 0l12-12`;
  const subject =
    lostCount === 1 ? "this" : lostCount > MAX_LOST_ICONS ? `these ${formatCount(lostCount)} writes` : "these";
  return {
    text: isCompact ? `× ${lostCount} lost` : `only ${name} had ${subject}`,
    className: "lost strong small",
    icons: createIcons("cross", 14 * iconCount, 14, "", repeatPath(square, 14, 0, iconCount)),
  };
}

interface DetailedCardOptions extends ReplicaBacklog {
  /** Whether the card shows all its lines. If not, the lag goes in the title. */
  readonly isFull: boolean;
  /** True when the card has a line for the commit index and the number of vectors, not only for problems. */
  readonly hasNote: boolean;
}

/** Protocol marks show all of a replica's metrics. */
export function detailedCardText(model: ReplicaViewModel, facts: DetailedCardOptions): CardText {
  const { lag, queueDepth, isFull, hasNote } = facts;
  const showsNote = hasNote || model.note.kind !== "plain";
  const { nonVoter } = model;
  if (nonVoter !== undefined && facts.isTerse)
    return { title: [{ text: nonVoter.label, className: "small" }], note: [], row: [] };
  // With one line below the log, a long lag takes that line, and writes at risk move to the title.
  if (isFull && !hasNote && model.lagText !== "" && model.note.kind === "doomed")
    return {
      title: [...buildDetailedTitle(model, facts), buildLossSpan(model)],
      note: [],
      row: rowOf(model, lag, queueDepth),
    };
  return {
    title: buildDetailedTitle(model, facts),
    note: showsNote ? [recordWord(model)] : [],
    row: hasNote || !showsNote ? rowOf(model, isFull ? lag : "", queueDepth) : [],
  };
}

/** A small card leaves the name to the glyph, and uses the space for the role, lag and queue. */
function buildDetailedTitle(model: ReplicaViewModel, facts: DetailedCardOptions): readonly TextSpan[] {
  const { lag, queueDepth, isFull, isTerse } = facts;
  const { nonVoter, voterTallies, shape } = model;
  const showsLag = !isFull && lag !== "";
  if (showsLag && !isTerse && model.lagText !== "" && shape !== "dead" && nonVoter === undefined && !hasMajority(model))
    return [
      { text: `lag ${lag}`, className: "stage-badge small" },
      {
        text: queueDepth > 0 ? `${model.waitsForDeadLeader ? "missing" : "queue"} ${formatCount(queueDepth)}` : "",
        className: "strong small",
      },
    ];
  const showsRole = (isFull || shape === "dead") && !nonVoter?.isRemoved;
  const queue = `${model.waitsForDeadLeader ? "□" : "■"} ${formatCount(queueDepth)}`;
  return [
    { text: showsRole ? model.name : "", className: "stage-name" },
    { text: "", icons: voterTallies.length === 0 ? undefined : buildQuorumIcons(voterTallies, isTerse ? 52 : 84, 20) },
    {
      text: nonVoter?.label ?? (showsLag && shape === "follower" ? "" : titleState(model, facts)),
      className: "muted small",
    },
    { text: showsLag ? lag : "", className: "stage-badge" },
    { text: showsLag && queueDepth > 0 ? queue : "", className: "muted strong small" },
  ];
}

/** A card without a line for the votes of a candidate counts them in its title. */
function titleState(model: ReplicaViewModel, { isFull, isTerse }: DetailedCardOptions): string {
  const { votes, shape, roleText } = model;
  if (votes !== undefined && !isFull) return `${votes.held} of ${votes.needed} votes`;
  if (!isTerse || shape === "leader") return roleText;
  return shape === "dead" ? "down" : shape;
}

function recordWord({ note, isLossPending }: ReplicaViewModel): TextSpan {
  const { text, kind } = note;
  if (kind === "plain") return { text, className: "faint" };
  if (kind === "doomed")
    return {
      text,
      className: isLossPending ? "warning strong" : "lost strong",
      icons: createIcons("cross", 10, 10, "", "M0 0l9 9m0-9l-9 9"),
    };
  const bar = (fraction: number) => `M0 0H${56 * Math.max(0, Math.min(1, fraction))}V7H0Z`;
  return { text, className: "faint", icons: createIcons("progress", 56, 7, bar(note.fraction), bar(1)) };
}

/** The last line of a full card: lag, queue and votes. */
function rowOf(model: ReplicaViewModel, lag: string, queueDepth: number): readonly TextSpan[] {
  const { votes, waitsForDeadLeader, hue, unappliedText } = model;
  const badge = { text: lag === "" ? "" : `lag ${lag}`, className: "stage-badge" };
  if (votes !== undefined) {
    const iconCount = Math.max(votes.needed, votes.held);
    const diamond = (x: number) => `M${x + 8} 1l7 7l-7 7l-7-7Z`;
    const filledPath = repeatPath(diamond, 19, 0, votes.held);
    const icons = createIcons(
      "votes",
      19 * iconCount,
      16,
      filledPath,
      repeatPath(diamond, 19, votes.held, iconCount - votes.held),
      hue,
    );
    // "votes" is a separate span so that it can be dropped. The diamonds convey it too.
    return [badge, { text: `${votes.held} of ${votes.needed}`, className: "strong", icons }, { text: "votes" }];
  }
  if (queueDepth > 0)
    return [
      badge,
      { text: `${waitsForDeadLeader ? "missing" : "queue"} ${formatCount(queueDepth)}`, className: "strong" },
      { text: "", className: "muted", icons: buildQueueBlocks(queueDepth, waitsForDeadLeader, SMALL_TEXT_SIZE) },
    ];
  if (unappliedText !== "") return [badge, { text: unappliedText, className: "faint" }];
  return [badge, { text: model.shape === "follower" && lag === "" ? "up to date" : "", className: "faint" }];
}

function createIcons(
  kind: InlineIcons["kind"],
  width: number,
  height: number,
  filled: string,
  hollow: string,
  hue = 0,
): InlineIcons {
  return { kind, width, height, filled, hollow, hue };
}
