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
export function isChronologicalExplanation({ claim, because }: Reason): boolean {
  const isAnswer = claim.kind === "fact" && claim.fact.fact.kind === "answered";
  const isIt = (one: Reason["claim"]) => isLeaderlessClaim(one) || (isAnswer && one.kind === "unapplied");
  return isLeaderlessClaim(claim) || because.some((reason) => isIt(reason.claim));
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
  const [first, ...others] = reason.because.filter(isKnown);
  if (first === undefined) return [describeClaim(claim, context)];
  if (claim.kind !== "lost" && claim.kind !== "copiesLost") {
    return [describeClaim(claim, context), ...[first, ...others].flatMap((other) => sentencesOf(other, context))];
  }
  // A sentence about lost messages says little without the reasons, so all are combined.
  const whys = [first, ...others].map((other) => sentencesOf(other, context));
  const words = claim.kind === "lost" ? describeLostMessages(claim, true) : describeClaim(claim, context);
  const because = formatList(whys.map(([why = ""]) => toMidSentence(why)));
  return [`${words}, because ${because}`, ...whys.flatMap(([, ...more]) => more)];
}

/** A violation gets its own sentence because it is long, and an answer does because the steps do not cause it. */
function standsAlone({ claim }: Reason): boolean {
  const kind = claim.kind === "fact" ? claim.fact.fact.kind : undefined;
  return kind === "verdictBroken" || kind === "answered";
}

/** An explanation as a paragraph with one sentence for each step. */
export function formatChronologicalExplanation(root: Reason, context: NarrationContext): string {
  const asked = describeEffect(root, context);
  const [first, ...others] = root.because.filter(isKnown).flatMap((reason) => sentencesOf(reason, context));
  if (first === undefined) return `${capitalize(asked)}.`;
  const sentences = standsAlone(root)
    ? [asked, first, ...others]
    : [`${asked}, because ${toMidSentence(first)}`, ...others];
  return `${[...new Set(sentences)].map(capitalize).join(". ")}.`;
}
