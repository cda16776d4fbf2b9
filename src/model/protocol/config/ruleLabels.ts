/** The names of the safety rules on the screen. */
import type { Rules } from "./config.ts";

export const RAFT_RULE_LABELS: Record<keyof Rules, string> = {
  logUpToDateCheck: "vote only for up-to-date logs",
  commitCurrentTermOnly: "commit only current-term entries directly",
  logConsistencyCheck: "log consistency check",
  rejectStaleTerms: "reject requests from older terms",
  keepVoteForTerm: "one vote per term",
  readConfirmation: "read confirmation",
  quorumReadWaits: "quorum reads wait",
  preVote: "pre-vote",
  checkQuorum: "check quorum",
  persistTermAndVote: "persist the term and vote",
  persistLog: "persist the log",
  checksum: "checksum every record",
  oneChangeAtATime: "one membership change at a time",
  commitBeforeChange: "commit an entry before changing membership",
  learnersFirst: "new replicas join as learners",
  strictReconfigCheck: "reject changes that would lose the quorum",
};

export function labelRule(rule: keyof Rules, hasController = false): string {
  return hasController && rule === "persistTermAndVote" ? "persist the term" : RAFT_RULE_LABELS[rule];
}
