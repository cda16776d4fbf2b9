/**
 * Writes a "Why?" explanation as one sentence per step. Used when independent events combine, as is typical in
 * leaderless clusters.
 */

import { capitalize } from "../../../base/formatText.ts";
import type { Reason } from "../../../model/protocol/events/chronicle.ts";
import { formatList } from "../../store/format.ts";
import { isLeaderlessClaim } from "../leaderless/leaderlessClaimText.ts";
import { describeClaim, describeLostMessages, toMidSentence } from "./claimText.ts";
import type { NarrationContext } from "./eventText.ts";

function isAnswer(claim: Reason["claim"]): boolean {
  return claim.kind === "fact" && claim.fact.fact.kind === "answered";
}

/**
 * True if the steps are listed chronologically rather than as a causal chain. This includes stale answers from
 * followers, because one follower's missing data does not explain another's.
 */
export function isChronologicalExplanation({ claim, causes }: Reason): boolean {
  const isChronologicalClaim = (candidate: Reason["claim"]) =>
    isLeaderlessClaim(candidate) || (isAnswer(claim) && candidate.kind === "unapplied");
  return isLeaderlessClaim(claim) || causes.some((reason) => isChronologicalClaim(reason.claim));
}

function isKnown({ claim }: Reason): boolean {
  return claim.kind !== "earlier";
}

/** The sentence for one step, and those for the steps that explain it. */
function sentencesOf(reason: Reason, context: NarrationContext): readonly string[] {
  const { claim } = reason;
  const [first, ...otherCauses] = reason.causes.filter(isKnown);
  if (first === undefined) return [describeClaim(claim, context)];
  if (claim.kind !== "lost") {
    return [describeClaim(claim, context), ...[first, ...otherCauses].flatMap((cause) => sentencesOf(cause, context))];
  }
  // A sentence about lost messages says little without the reasons, so all are combined.
  const causeSentences = [first, ...otherCauses].map((cause) => sentencesOf(cause, context));
  const text = describeLostMessages(claim, true);
  const causesText = formatList(causeSentences.map(([firstSentence = ""]) => toMidSentence(firstSentence)));
  return [`${text}, because ${causesText}`, ...causeSentences.flatMap(([, ...laterSentences]) => laterSentences)];
}

/** An explanation as a paragraph with one sentence for each step. */
export function formatChronologicalExplanation(root: Reason, context: NarrationContext): string {
  const effectText = describeClaim(root.claim, context);
  const [first, ...otherSentences] = root.causes.filter(isKnown).flatMap((reason) => sentencesOf(reason, context));
  if (first === undefined) return `${capitalize(effectText)}.`;
  // The steps describe an answer, but do not cause it.
  const sentences = isAnswer(root.claim)
    ? [effectText, first, ...otherSentences]
    : [`${effectText}, because ${toMidSentence(first)}`, ...otherSentences];
  return `${[...new Set(sentences)].map(capitalize).join(". ")}.`;
}
