/**
 * Writes a "Why?" explanation as one sentence per step. Used when independent events combine, as is typical in
 * leaderless clusters.
 */

import { capitalize } from "../../../base/formatText.ts";
import type { Reason } from "../../../model/protocol/events/chronicle.ts";
import { formatList } from "../../store/format.ts";
import { formatItem } from "../itemNames.ts";
import { isLeaderlessClaim } from "../leaderless/leaderlessClaimText.ts";
import { describeClaim, describeLostMessages, toMidSentence } from "./claimText.ts";
import type { NarrationContext } from "./eventText.ts";

/**
 * True if the steps are listed chronologically rather than as a causal chain. This includes stale answers from
 * followers, because one follower's missing data does not explain another's.
 */
export function isChronologicalExplanation({ claim, causes }: Reason): boolean {
  const isAnswer = claim.kind === "fact" && claim.fact.fact.kind === "answered";
  const isChronologicalClaim = (candidate: Reason["claim"]) =>
    isLeaderlessClaim(candidate) || (isAnswer && candidate.kind === "unapplied");
  return isLeaderlessClaim(claim) || causes.some((reason) => isChronologicalClaim(reason.claim));
}

function isKnown({ claim }: Reason): boolean {
  return claim.kind !== "earlier";
}

function describeEffect({ claim }: Reason, context: NarrationContext): string {
  const fact = claim.kind === "fact" ? claim.fact.fact : undefined;
  return fact?.kind === "writeLost"
    ? `the acknowledged write of ${formatItem(fact.id, context)} is lost`
    : describeClaim(claim, context);
}

/** The sentence for one step, and those for the steps that explain it. */
function sentencesOf(reason: Reason, context: NarrationContext): readonly string[] {
  const { claim } = reason;
  const [first, ...otherCauses] = reason.causes.filter(isKnown);
  if (first === undefined) return [describeClaim(claim, context)];
  if (claim.kind !== "lost" && claim.kind !== "copiesLost") {
    return [describeClaim(claim, context), ...[first, ...otherCauses].flatMap((cause) => sentencesOf(cause, context))];
  }
  // A sentence about lost messages says little without the reasons, so all are combined.
  const causeSentences = [first, ...otherCauses].map((cause) => sentencesOf(cause, context));
  const text = claim.kind === "lost" ? describeLostMessages(claim, true) : describeClaim(claim, context);
  const causesText = formatList(causeSentences.map(([firstSentence = ""]) => toMidSentence(firstSentence)));
  return [`${text}, because ${causesText}`, ...causeSentences.flatMap(([, ...laterSentences]) => laterSentences)];
}

/** A violation gets its own sentence because it is long, and an answer does because the steps do not cause it. */
function needsOwnSentence({ claim }: Reason): boolean {
  const kind = claim.kind === "fact" ? claim.fact.fact.kind : undefined;
  return kind === "verdictBroken" || kind === "answered";
}

/** An explanation as a paragraph with one sentence for each step. */
export function formatChronologicalExplanation(root: Reason, context: NarrationContext): string {
  const effectText = describeEffect(root, context);
  const [first, ...otherSentences] = root.causes.filter(isKnown).flatMap((reason) => sentencesOf(reason, context));
  if (first === undefined) return `${capitalize(effectText)}.`;
  const sentences = needsOwnSentence(root)
    ? [effectText, first, ...otherSentences]
    : [`${effectText}, because ${toMidSentence(first)}`, ...otherSentences];
  return `${[...new Set(sentences)].map(capitalize).join(". ")}.`;
}
