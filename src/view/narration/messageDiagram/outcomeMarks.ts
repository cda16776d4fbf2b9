/** The words for how a client's operation ended, and for why a follower rejected entries. */
import type { FollowedOperation } from "../../../model/protocol/following/followedItem.ts";
import type { DiagramMark } from "../../layout/messageDiagram/diagramContent.ts";

export type Outcome = Exclude<FollowedOperation["outcome"], "pending">;

/** The box that ends an operation's bar, and the end of the sentence about the operation. */
export const OUTCOME_MARKS: Readonly<Record<Outcome, Omit<DiagramMark, "address"> & { readonly ending: string }>> = {
  acknowledged: { text: "✓ ok", tone: "result", ending: "is acknowledged" },
  answered: { text: "✓", tone: "result", ending: "is answered" },
  unknown: { text: "?", tone: "warning", note: "outcome unknown", ending: "has an unknown outcome" },
  failed: { text: "failed", tone: "warning", ending: "has failed" },
  unanswered: { text: "?", tone: "warning", note: "no answer", ending: "got no answer" },
  skipped: { text: "not sent", tone: "warning", ending: "was not sent, because too many requests were open" },
};

export const REJECTIONS = {
  oldTerm: { note: "rejected: old\u00a0term", sentence: "rejects the entries, because they come from an older term" },
  logMismatch: { note: "rejected: logs\u00a0differ", sentence: "rejects the entries, because its log does not match" },
} as const;
