/** The box that ends the bar of a client's operation, and the words that end the sentence about it. */
import type { FollowedOperation } from "../../../model/protocol/following/followedItem.ts";
import type { DiagramMark } from "../../layout/messageDiagram/diagramContent.ts";

export type Outcome = Exclude<FollowedOperation["outcome"], "pending">;

export const OUTCOME_MARKS: Readonly<Record<Outcome, Omit<DiagramMark, "address"> & { readonly ending: string }>> = {
  acknowledged: { text: "✓ ok", tone: "result", ending: "is acknowledged" },
  answered: { text: "✓", tone: "result", ending: "is answered" },
  unknown: { text: "?", tone: "warning", note: "outcome unknown", ending: "has an unknown outcome" },
  failed: { text: "failed", tone: "warning", ending: "has failed" },
  unanswered: { text: "?", tone: "warning", note: "no answer", ending: "got no answer" },
  skipped: { text: "not sent", tone: "warning", ending: "was not sent, because too many requests were open" },
};
