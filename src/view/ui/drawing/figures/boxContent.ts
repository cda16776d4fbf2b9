/** What a replica's box says, and which of its lines says it. */

import { formatCount, plural } from "../../../../base/formatText.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import type { LagView, QueueView } from "./backlogText.ts";
import { FAULT_ICONS, type MachineFault } from "./machineFaults.ts";
import type { NonVoterStatus } from "./membershipIndicators.ts";
import type { InlineIcons, TextSpan } from "./textLine.ts";

/** Each list of spans has its most important words first, because words that do not fit are dropped. */
export interface BoxContent {
  readonly name: string;
  readonly look: "leader" | "follower" | "candidate" | "dead" | "peer" | "standIn";
  readonly hue: number | "settled";
  readonly role: string;
  /** True if a narrow box can leave the role out, because it is the usual one or the outline shows it. */
  readonly isRoleObvious: boolean;
  /** A candidate's votes, or the voters that respond to a leader. */
  readonly tally: { readonly icons: InlineIcons; readonly words: readonly string[] } | undefined;
  readonly lostCount: number;
  /** Undefined in a leaderless cluster. */
  readonly term: number | undefined;
  /** The share of the strip below the header that is filled, and whether an election is near. */
  readonly timer: { readonly share: number; readonly isUrgent: boolean } | undefined;
  /** Problems, which lie over the vectors. */
  readonly notes: readonly TextSpan[];
  /** The line that protocol marks add above the footer. */
  readonly details: readonly TextSpan[];
  readonly footer: readonly TextSpan[];
  readonly lag: LagView | undefined;
  readonly queue: QueueView | undefined;
  readonly faults: readonly MachineFault[];
  readonly nonVoter: NonVoterStatus | undefined;
  readonly accessibleName: string;
}

interface BoxWords extends Readonly<Record<"header" | "notes" | "footer", readonly TextSpan[]>> {
  readonly term: string;
  /** False if the notes have no space, and appear only under the pointer and with the focus. */
  readonly hasNotes: boolean;
}

/** Notes need this much height, or they would hide all the vectors. Without vectors, they need half of it. */
const MIN_NOTES_HEIGHT = 32;
/** From this term on, a narrow header has space only for the number. */
const LONG_TERM = 100;
const FAULT_ICON = { kind: "fault", width: 16, height: 16, filled: "", isCentred: true } as const;

function listFaultSigns([first, ...others]: readonly MachineFault[]): readonly TextSpan[] {
  if (first === undefined) return [];
  const icons = { ...FAULT_ICON, hollow: FAULT_ICONS[first.kind] };
  return [{ text: "", icons }, { text: others.length > 0 ? `+${others.length}` : "" }];
}

/** An amber bar has space only for its own number, so the other facts of the footer then become notes. */
export function arrangeWords(content: BoxContent, { name, isTerse, rows, freeHeight }: StageSizes): BoxWords {
  const { role, term, tally, lag, lostCount, faults } = content;
  const hasNotes = freeHeight >= (rows.vectors > 0 ? MIN_NOTES_HEIGHT : MIN_NOTES_HEIGHT / 2);
  const hasHeaderRole = !isTerse || term === undefined;
  const hasTermWord = !(isTerse && (term ?? 0) >= LONG_TERM) && !(name === "micro" && faults.length > 0);
  const roleSpan = { text: hasHeaderRole || content.isRoleObvious ? "" : role };
  const lostText = `${name === "large" ? plural(lostCount, "write") : formatCount(lostCount)} lost`;
  const lostSpan = { text: lostCount > 0 ? lostText : "", className: "lost bold" };
  // The smallest footer has no space for the word before a long number.
  const lagSpan = {
    text: lag === undefined ? "" : name === "mini" && lag.text.length > 5 ? lag.text : `lag ${lag.text}`,
  };
  const tallySpans = tally ? [{ text: "", icons: tally.icons }, ...tally.words.map((text) => ({ text }))] : [];
  const tallyNote = { text: isTerse ? "" : (tally?.words[0] ?? ""), icons: tally?.icons };
  return {
    hasNotes,
    term: term === undefined ? "" : `${hasTermWord ? "term " : ""}${term}`,
    header: [{ text: hasHeaderRole ? role : "" }, ...listFaultSigns(faults)],
    notes: [
      ...(lag?.isLong ? [tallyNote, ...content.notes, roleSpan, lostSpan] : content.notes),
      ...faults.map(({ label }) => ({ text: label })),
    ],
    footer: lag?.isLong
      ? [lagSpan]
      : [...tallySpans, roleSpan, ...(hasNotes ? [] : content.notes), lostSpan, lagSpan, ...content.footer],
  };
}
