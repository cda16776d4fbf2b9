/** The words for how a client's operation ended, and for why a follower rejected entries. */

import type { FollowedOperation } from "../../../model/protocol/following/followedItem.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import type { DiagramMark } from "../../layout/messageDiagram/diagramContent.ts";

export type Outcome = Exclude<FollowedOperation["outcome"], "pending">;

/** The box that ends an operation's bar, and the end of the sentence about the operation. */
export const OUTCOME_MARKS: Readonly<Record<Outcome, Omit<DiagramMark, "address"> & { readonly ending: string }>> = {
  acknowledged: { text: "✓ ok", tone: "result", ending: "is acknowledged" },
  succeededLate: { text: "✓", tone: "warning", note: OUTCOME_WORDS.succeededLate, ending: "is acknowledged late" },
  answered: { text: "✓", tone: "result", ending: "is answered" },
  unknown: { text: "?", tone: "warning", note: "outcome unknown", ending: "has an unknown outcome" },
  failed: { text: OUTCOME_WORDS.failed, tone: "warning", ending: "was refused" },
  unanswered: {
    text: "?",
    tone: "warning",
    note: OUTCOME_WORDS.unanswered,
    ending: "has failed, because it got no answer",
  },
  skipped: {
    text: OUTCOME_WORDS.skipped,
    tone: "warning",
    ending: "was not sent, because too many requests were open",
  },
};

export const REJECTIONS = {
  oldTerm: { note: "rejected: old\u00a0term", sentence: "rejects the entries, because they come from an older term" },
  logMismatch: { note: "rejected: logs\u00a0differ", sentence: "rejects the entries, because its log does not match" },
} as const;
