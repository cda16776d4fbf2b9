/** Words the counts of unsuccessful requests, and of lost and recovered writes. */
import { plural } from "../../../base/formatText.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import {
  countFailures,
  FAILURE_STEPS,
  type FailureCounts,
  type FailureStep,
} from "../../../model/protocol/requests/requests.ts";
import { selectDrillResult } from "../../store/drillResult.ts";
import { formatCount, formatList } from "../../store/format.ts";
import { type RequestFacts, selectFailures } from "../../store/requests/failedRequests.ts";
import type { RunState } from "../../store/runState.ts";

/** The requests of one kind that have the same outcome. */
export interface OutcomeCount {
  readonly count: number;
  readonly noun: "write" | "read" | "search";
  readonly word: string;
}

/** Leaves out the outcomes that no write has. If there are more than `maxCount`, returns only their total. */
export function listWriteOutcomes(counts: FailureCounts, maxCount = Infinity): readonly OutcomeCount[] {
  const steps = FAILURE_STEPS.filter((step) => counts[step] > 0);
  if (steps.length > maxCount) return [{ count: countFailures(counts), noun: "write", word: "unsuccessful" }];
  return steps.map((step) => ({ count: counts[step], noun: "write", word: OUTCOME_WORDS[step] }));
}

export function listFailedQueries(state: RequestFacts): readonly OutcomeCount[] {
  const word = OUTCOME_WORDS.unanswered;
  const outcomes: readonly OutcomeCount[] = [
    { count: countFailures(selectFailures(state, "reads")), noun: "read", word },
    { count: countFailures(selectFailures(state, "searches")), noun: "search", word },
  ];
  return outcomes.filter(({ count }) => count > 0);
}

function formatRequestCount({ count, noun }: OutcomeCount): string {
  return plural(count, noun, noun === "search" ? "searches" : undefined);
}

/** For example ["5 writes unknown", "2 refused", "1 read failed"]. `knownNoun` is left out at the start too. */
export function formatOutcomes(outcomes: readonly OutcomeCount[], knownNoun?: OutcomeCount["noun"]): readonly string[] {
  return outcomes.map((outcome, index) => {
    const isNounKnown = outcome.noun === (outcomes[index - 1]?.noun ?? knownNoun);
    return `${isNounKnown ? formatCount(outcome.count) : formatRequestCount(outcome)} ${outcome.word}`;
  });
}

const FAILURE_MEANINGS: Readonly<Record<FailureStep, string>> = {
  unknown: "timed out, but possibly applied",
  failed: "certainly not applied",
  succeededLate: "acknowledged after the timeout",
  skipped: "too many requests were waiting",
};

/** For example "5 writes unknown (timed out, but possibly applied) and 2 refused (certainly not applied)." */
export function describeFailures(counts: FailureCounts): string | undefined {
  const meanings = FAILURE_STEPS.flatMap((step) => (counts[step] > 0 ? FAILURE_MEANINGS[step] : []));
  const parts = formatOutcomes(listWriteOutcomes(counts)).map((text, index) => `${text} (${meanings[index]})`);
  return parts.length === 0 ? undefined : `${formatList(parts)}.`;
}

export function describeFailedWrites(state: RequestFacts): string | undefined {
  const failures = describeFailures(selectFailures(state, "writes"));
  const omittedNames = formatList(selectDrillResult(state)?.isolatedClients ?? []);
  return failures && `${failures}${omittedNames && ` The drill leaves out ${omittedNames}.`}`;
}

export function describeFailedQueries(state: RequestFacts): string | undefined {
  const failures = listFailedQueries(state).map(formatRequestCount);
  return failures.length === 0 ? undefined : `${formatList(failures)} ${OUTCOME_WORDS.unanswered}.`;
}

export function explainLateLosses({ requests }: Pick<RunState, "requests">): string | undefined {
  const lostAfterTimeout = requests?.lostAfterTimeout ?? 0;
  if (lostAfterTimeout === 0) return undefined;
  return `${plural(lostAfterTimeout, "lost write was", "lost writes were")} acknowledged only after the timeout, when a real client would have stopped listening.`;
}

export function describeRecoveredWrites({ counters }: Pick<RunState, "counters">): string | undefined {
  const recoveredCount = counters?.writesRecovered;
  return recoveredCount === undefined ? undefined : `A restore has recovered ${plural(recoveredCount, "lost write")}.`;
}
