/** An explanation for a cluster without a leader. Each step has a sentence, because independent events act together. */

import { withCapital } from "../../base/wording.ts";
import type { Reason } from "../../model/protocol/chronicle.ts";
import { list } from "./format.ts";
import { itemWords } from "./itemWords.ts";
import { isPeerClaim } from "./peerWhyWords.ts";
import { claimWords, inside, lostWords } from "./whyWords.ts";
import type { WordContext } from "./words.ts";

/**
 * True when the steps are described in order of time, not as a chain of causes. Answers of followers are a chain of
 * causes, because the gap in one follower's data does not explain the answer of another.
 */
export function isToldInOrder({ claim, because }: Reason): boolean {
  const isAnswer = claim.kind === "fact" && claim.fact.fact.kind === "answered";
  const isIt = (one: Reason["claim"]) => isPeerClaim(one) || (isAnswer && one.kind === "unapplied");
  return isPeerClaim(claim) || because.some((reason) => isIt(reason.claim));
}

function isKnown({ claim }: Reason): boolean {
  return claim.kind !== "earlier";
}

function askedWords({ claim }: Reason, context: WordContext): string {
  const fact = claim.kind === "fact" ? claim.fact.fact : undefined;
  return fact?.kind === "writeLost"
    ? `the acknowledged write of ${itemWords(fact.id, context)} is lost`
    : claimWords(claim, context);
}

/** The sentence for one step, and those for the steps that explain it. */
function sentencesOf(reason: Reason, context: WordContext): readonly string[] {
  const { claim } = reason;
  const [first, ...others] = reason.because.filter(isKnown);
  if (first === undefined) return [claimWords(claim, context)];
  if (claim.kind !== "lost" && claim.kind !== "copiesLost") {
    return [claimWords(claim, context), ...[first, ...others].flatMap((other) => sentencesOf(other, context))];
  }
  // A sentence about lost messages says little without the reasons, so all are combined.
  const whys = [first, ...others].map((other) => sentencesOf(other, context));
  const words = claim.kind === "lost" ? lostWords(claim, true) : claimWords(claim, context);
  const because = list(whys.map(([why = ""]) => inside(why)));
  return [`${words}, because ${because}`, ...whys.flatMap(([, ...more]) => more)];
}

/** True if the event needs its own sentence: a broken promise is long, and an answer does not result from the steps. */
function standsAlone({ claim }: Reason): boolean {
  const kind = claim.kind === "fact" ? claim.fact.fact.kind : undefined;
  return kind === "verdictBroken" || kind === "answered";
}

/** An explanation as a paragraph with one sentence for each step. */
export function orderedParagraph(root: Reason, context: WordContext): string {
  const asked = askedWords(root, context);
  const [first, ...others] = root.because.filter(isKnown).flatMap((reason) => sentencesOf(reason, context));
  if (first === undefined) return `${withCapital(asked)}.`;
  const sentences = standsAlone(root) ? [asked, first, ...others] : [`${asked}, because ${inside(first)}`, ...others];
  return `${[...new Set(sentences)].map(withCapital).join(". ")}.`;
}
