/** The words and signs on the card of a replica in a cluster with a leader. */
import { count } from "../../store/format.ts";
import type { CardWords } from "./cardNode.ts";
import { rowSigns } from "./memberMarks.ts";
import type { ReplicaStory } from "./replicaStory.ts";
import { repeated, type Word, type WordSigns } from "./wordLine.ts";

/** Lag and queue of a replica, without values that last only for a moment. */
export interface Arrears {
  readonly lag: string;
  readonly queueDepth: number;
  /** True when the card has room for one short word only. */
  readonly isTerse: boolean;
}

interface PlainFacts extends Arrears {
  /** Number of entries that the drawn log has as dashed cells, because this replica lacks them. */
  readonly missing: number;
  /** Number of lost changes that only this replica had. */
  readonly gone: number;
  /** True when the card has a line of its own for these. */
  readonly hasGoneLine: boolean;
}

/** The plain picture names the state of a replica and its problems. */
export function plainWords(story: ReplicaStory, facts: PlainFacts): CardWords {
  const { queueDepth, missing, gone, hasGoneLine, isTerse } = facts;
  const hasQueue = queueDepth > 0 && missing > 0;
  const depth = hasQueue && queueDepth > missing && !isTerse ? `queue ${count(queueDepth)}` : "";
  const late = hasQueue && story.late !== "" ? `lag ${story.late}` : "";
  const isGoneTold = gone > 0 && !hasGoneLine;
  const loss = isGoneTold ? goneWord(story.name, gone, true) : { text: story.lossWords, look: "lost" };
  // A loss is told even where there is room for one word only, unless the squares show a leader that still decides.
  const isLossFirst = (isGoneTold || (isTerse && !hasMajority(story))) && loss.text !== "";
  return {
    title: [
      ...(isLossFirst ? [] : withVoters(stateOf(story), story, isTerse)),
      loss,
      { text: late, look: "late small" },
      { text: depth, look: "faint small" },
      { text: story.answering.length === 1 ? `needs ${story.answering[0]?.needed}` : "", look: "faint small" },
    ],
    cells: hasQueue ? (depth === "" ? "queue" : "") : "log",
    note: hasGoneLine ? [goneWord(story.name, gone, false)] : [],
    row: [],
  };
}

/** Room for the squares of the voters beside a word, and on a card that has room for them alone. */
const SQUARES = { beside: [84, 20], alone: [76, 16] } as const;

/** The state of a replica, and for a leader the squares of its voters. With little room they replace the word. */
function withVoters(state: string, { answering }: ReplicaStory, isTerse: boolean): readonly Word[] {
  if (answering.length === 0) return [{ text: state }];
  const [width, height] = SQUARES[isTerse ? "alone" : "beside"];
  return [{ text: isTerse ? "" : state }, { text: "", signs: rowSigns(answering, width, height) }];
}

/** True for a leader whose squares show that enough of its voters answer. */
function hasMajority({ answering }: ReplicaStory): boolean {
  return answering.length > 0 && answering.every(({ held, needed }) => held >= needed);
}

/** The text about the state of a replica: leader, down, or asking for votes. */
function stateOf(story: ReplicaStory): string {
  if (story.apart && (story.apart.isRemoved || story.shape === "follower")) return story.apart.words;
  if (story.shape === "dead") return `${story.name} is down`;
  if (story.votes !== undefined) return `${story.votes.held} of ${story.votes.needed} votes`;
  // After an unsafe change of members a former leader may still have its majority. Its squares need the room to show that.
  if (story.shape === "leader") return story.roleWords === "leader" || hasMajority(story) ? "leader" : "old leader";
  return "";
}

/** Largest number of crossed-out squares. Of more changes only some are drawn, and the text says how many are left out. */
const MOST_GONE = 9;
const SOME_GONE = 6;

/** Lost changes that only this server had: a crossed-out square for each, and a text. */
function goneWord(name: string, gone: number, isShort: boolean): Word {
  const shown = isShort ? 1 : gone > MOST_GONE ? SOME_GONE : gone;
  const square = (x: number) => `M${x + 1} 1h12v12h-12zl12 12m-12 0l12-12`;
  const these = gone === 1 ? "this" : gone > MOST_GONE ? `these and ${gone - SOME_GONE} more` : "these";
  return {
    text: isShort ? `× ${gone} gone` : `only ${name} had ${these}`,
    look: "lost strong small",
    signs: signs("cross", 14 * shown, 14, "", repeated(square, 14, 0, shown)),
  };
}

interface WholeFacts extends Arrears {
  /** True when the card has lines for everything, and false when its title tells the lag. */
  readonly isFull: boolean;
  /** True when the card has a line for the commit index and the number of vectors, not only for problems. */
  readonly hasNote: boolean;
}

/** The whole picture has all numbers of a replica. */
export function wholeWords(story: ReplicaStory, facts: WholeFacts): CardWords {
  const { lag, queueDepth, isFull, hasNote } = facts;
  const isLate = !isFull && lag !== "";
  const waiting = isLate && queueDepth > 0 ? `${story.owedByDead ? "□" : "■"} ${count(queueDepth)}` : "";
  const isNoted = hasNote || story.note.kind !== "plain";
  const { apart, answering } = story;
  if (apart !== undefined && facts.isTerse)
    return { title: [{ text: apart.words, look: "small" }], cells: "", note: [], row: [] };
  const squares = answering.length === 0 ? undefined : rowSigns(answering, facts.isTerse ? 52 : 84, 20);
  return {
    title: [
      { text: apart?.isRemoved ? "" : story.name, look: "stage-name" },
      { text: "", signs: squares },
      { text: apart?.words ?? (isLate ? "" : titleState(story, facts)), look: "quiet small" },
      { text: isLate ? lag : "", look: "stage-badge" },
      { text: waiting, look: "quiet strong small" },
    ],
    cells: "",
    note: isNoted ? [noteWord(story.note)] : [],
    row: hasNote || !isNoted ? rowOf(story, isFull ? lag : "", queueDepth) : [],
  };
}

/** The state beside the name. A card without a line for the votes of a candidate counts them here. */
function titleState(story: ReplicaStory, { isFull, isTerse }: WholeFacts): string {
  const { votes } = story;
  if (votes !== undefined && !isFull) return `${votes.held} of ${votes.needed}${isTerse ? "" : " votes"}`;
  if (!isTerse) return story.roleWords;
  if (story.shape === "dead") return "down";
  return story.roleWords === "leader, stale" ? "stale" : "";
}

function noteWord(note: ReplicaStory["note"]): Word {
  const { text, kind } = note;
  if (kind === "plain") return { text, look: "faint" };
  if (kind === "doomed") return { text, look: "lost strong", signs: signs("cross", 10, 10, "", "M0 0l9 9m0-9l-9 9") };
  const bar = (share: number) => `M0 0H${56 * Math.max(0, Math.min(1, share))}V7H0Z`;
  return { text, look: "faint", signs: signs("progress", 56, 7, bar(note.share), bar(1)) };
}

/** Longest queue that is drawn as boxes; a longer one is a number. */
const MOST_PIPS = 20;

/** The last line of a full card: lag, queue and votes. */
function rowOf(story: ReplicaStory, lag: string, queueDepth: number): readonly Word[] {
  const { votes, owedByDead, hue, unapplied } = story;
  const badge = { text: lag === "" ? "" : `lag ${lag}`, look: "stage-badge" };
  if (votes !== undefined) {
    const all = Math.max(votes.needed, votes.held);
    const diamond = (x: number) => `M${x + 8} 1l7 7l-7 7l-7-7Z`;
    const held = repeated(diamond, 19, 0, votes.held);
    const drawn = signs("votes", 19 * all, 16, held, repeated(diamond, 19, votes.held, all - votes.held), hue);
    // The diamonds show that these are votes, where there is no room for the word.
    return [badge, { text: `${votes.held} of ${votes.needed}`, look: "strong", signs: drawn }, { text: "votes" }];
  }
  const waits = owedByDead ? "owed" : "waiting";
  if (queueDepth > MOST_PIPS)
    return [badge, { text: `${count(queueDepth)} ${waits}`, look: "faint", signs: pips(1, owedByDead) }];
  if (queueDepth > 0)
    return [badge, { text: "", look: "quiet", signs: pips(queueDepth, owedByDead) }, { text: waits, look: "faint" }];
  if (unapplied !== "") return [badge, { text: unapplied, look: "faint" }];
  return [badge, { text: story.shape === "follower" && lag === "" ? "in step" : "", look: "faint" }];
}

/** A queue as boxes in groups of five, ten in a line. They are hollow when the leader that owes the entries is dead. */
function pips(depth: number, isOwed: boolean): WordSigns {
  const left = (at: number) => 12 * (at % 10) + 3 * Math.floor((at % 10) / 5);
  const top = depth > 10 ? 1 : 7;
  const boxes = Array.from({ length: depth }, (_, at) => `M${left(at) + 1} ${top + 12 * Math.floor(at / 10)}h8v8h-8z`);
  const d = boxes.join("");
  return signs("pips", left(Math.min(depth, 10) - 1) + 10, 22, isOwed ? "" : d, isOwed ? d : "");
}

function signs(
  kind: WordSigns["kind"],
  width: number,
  height: number,
  filled: string,
  hollow: string,
  hue = 0,
): WordSigns {
  return { kind, width, height, filled, hollow, hue };
}
