/** The words and signs on the card of a replica in a cluster without a leader. */
import { count } from "../../store/format.ts";
import type { CardWords } from "./cardNode.ts";
import { ENVELOPE_SIZE, envelopePaths } from "./envelope.ts";
import type { Copies, PeerStory } from "./peerStory.ts";
import { repeated, type Word, type WordSigns } from "./wordLine.ts";

/** The plain picture names only problems, and the writes that a replica keeps for others. */
export function plainPeerWords({ name, isDown, state, hints }: PeerStory): CardWords {
  const kept =
    hints === undefined ? [{ text: state }] : [{ text: `keeps ${count(hints.count)}` }, { text: hints.whose }];
  return { title: isDown ? [{ text: `${name} is down` }] : kept, cells: "", note: [], row: [] };
}

interface WholeFacts {
  /** The text beside the name. */
  readonly words: string;
  readonly copies: Copies | undefined;
  /** True when the card has room for a name and one short word only. */
  readonly isTerse: boolean;
  readonly isFull: boolean;
  /** True when the card has a line for the number of vectors and the kept writes. */
  readonly hasNote: boolean;
}

export function wholePeerWords(story: PeerStory, { words, copies, isTerse, isFull, hasNote }: WholeFacts): CardWords {
  const { name, isDown, hints, hue, note } = story;
  // Without such a line, or while it is hidden, the title has their number.
  const isKept = !(isFull && hasNote) && hints !== undefined;
  const kept: readonly Word[] =
    hints === undefined ? [] : [{ text: `${count(hints.count)} ${hints.whose}`, look: "faint", signs: envelope(hue) }];
  return {
    title: [
      { text: name, look: "stage-name" },
      isKept
        ? { text: count(hints.count), look: "strong quiet small", signs: envelope(hue) }
        : { text: isTerse && !isDown ? "" : words, look: "quiet small" },
    ],
    cells: "",
    note: hasNote ? [...kept, { text: note, look: "faint" }] : [],
    row: copies === undefined ? [] : [copiesWord(copies, hue)],
  };
}

/** The sign for a kept write: an envelope in the colour of the replica that took it. */
function envelope(hue: number): WordSigns {
  const { width, height } = ENVELOPE_SIZE;
  const [body, flap] = envelopePaths(width, height);
  return { kind: "envelope", width, height, filled: body, hollow: flap, hue, isCentred: true };
}

/** The copies of one write as squares, which are filled when a disk has it. A bar follows those that it waits for. */
function copiesWord({ held, all, needed }: Copies, hue: number): Word {
  const left = (at: number) => 11 * at + (needed !== undefined && at >= needed ? 6 : 0);
  const square = (at: number) => `M${left(at) + 1} 4h8v8h-8z`;
  const bar = needed === undefined ? "" : `M${11 * needed + 2.5} 0V16`;
  const hollow = repeated(square, 1, held, all - held) + bar;
  return {
    text: `${held} of ${all} copies`,
    look: "strong small",
    signs: { kind: "copies", width: left(all - 1) + 11, height: 16, filled: repeated(square, 1, 0, held), hollow, hue },
  };
}
