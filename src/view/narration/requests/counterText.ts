/** Explains the counters of failed requests, and of lost and recovered writes. */
import { plural } from "../../../base/formatText.ts";
import {
  countFailures,
  FAILURE_STEPS,
  type FailureCounts,
  type FailureStep,
  REQUEST_KINDS,
  type RequestKind,
} from "../../../model/protocol/requests/requests.ts";
import { countDrillFailures, type RunWithHistory, selectDrillResult } from "../../store/drillResult.ts";
import { formatCount, formatList } from "../../store/format.ts";
import { countFailedRequests, type FailedRequests, selectWriteFailures } from "../../store/requests/failedRequests.ts";
import type { RunState } from "../../store/runState.ts";

export function describeFailures(counts: FailureCounts): string | undefined {
  const total = countFailures(counts);
  if (total === 0) return undefined;
  const { failed, unknown, skipped, succeededLate } = counts;
  const parts = [
    failed > 0 ? `${plural(failed, "was", "were")} refused (certainly not applied)` : [],
    unknown > 0 ? `${plural(unknown, "has", "have")} an unknown outcome (possibly applied)` : [],
    succeededLate > 0 ? `${plural(succeededLate, "was", "were")} acknowledged only after the timeout` : [],
    skipped > 0 ? `${plural(skipped, "was", "were")} not sent because too many requests were waiting` : [],
  ];
  return `${plural(total, "write")} failed: ${formatList(parts.flat())}.`;
}

export function describeFailedWrites(state: RunWithHistory & Pick<RunState, "requests">): string | undefined {
  const failures = describeFailures(selectWriteFailures(state));
  const omittedNames = formatList(selectDrillResult(state)?.isolatedClients ?? []);
  return failures && `${failures}${omittedNames && ` The drill leaves out ${omittedNames}.`}`;
}

const FAILURE_WORDS: Readonly<Record<FailureStep, string>> = {
  failed: "refused",
  unknown: "unknown",
  succeededLate: "late",
  skipped: "not sent",
};

/** The note beside the counter of failed writes, such as "5 refused, 2 unknown". It has room for two parts. */
export function summarizeFailedWrites(counts: FailureCounts): string | undefined {
  const steps = FAILURE_STEPS.filter((step) => counts[step] > 0);
  if (steps.length === 1 && counts.unknown > 0) return "outcome unknown";
  const parts = steps.slice(0, 2).map((step) => `${formatCount(counts[step])} ${FAILURE_WORDS[step]}`);
  return parts.join(", ") || undefined;
}

const SINGULAR: Readonly<Record<RequestKind, string>> = { writes: "write", reads: "read", searches: "search" };

/** For example ["1 read", "5 searches"]. */
export function listFailures(failed: FailedRequests): readonly string[] {
  return REQUEST_KINDS.flatMap((kind) => (failed[kind] > 0 ? plural(failed[kind], SINGULAR[kind], kind) : []));
}

export function describeFailedQueries(
  state: RunWithHistory & Pick<RunState, "requests" | "counters" | "sharded">,
): string | undefined {
  const failures = listFailures({ ...(countDrillFailures(state) ?? countFailedRequests(state)), writes: 0 });
  return failures.length === 0 ? undefined : `${formatList(failures)} failed.`;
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
