/** Explains the counters of failed, lost and recovered writes. */
import { countFailedWrites } from "../store/failedRequests.ts";
import { formatCount, formatList, plural } from "../store/format.ts";
import type { RunState } from "../store/runState.ts";
import { type GuaranteeSummary, summarizeGuarantees } from "./guaranteeText.ts";

export function describeFailedWrites({ requests }: Pick<RunState, "requests">): string | undefined {
  const total = countFailedWrites({ requests });
  if (requests === undefined || total === 0) return undefined;
  const { failed, skipped, succeededLate } = requests.writes;
  const parts = [
    failed > 0 ? plural(failed, "timed out or was refused", "timed out or were refused") : [],
    succeededLate > 0 ? `${plural(succeededLate, "was", "were")} acknowledged only after the timeout` : [],
    skipped > 0 ? `${plural(skipped, "was", "were")} not sent because too many requests were waiting` : [],
  ];
  return `${plural(total, "write")} failed: ${formatList(parts.flat())}.`;
}

export function explainLateLosses({ requests }: Pick<RunState, "requests">): string | undefined {
  const late = requests?.lostAfterTimeout ?? 0;
  if (late === 0) return undefined;
  return `${plural(late, "lost write was", "lost writes were")} acknowledged only after the timeout, when a real client would have stopped listening.`;
}

export function describeRecoveredWrites({ counters }: Pick<RunState, "counters">): string | undefined {
  const recovered = counters?.writesRecovered;
  return recovered === undefined ? undefined : `A restore has recovered ${plural(recovered, "lost write")}.`;
}

export interface RunSummary extends Omit<GuaranteeSummary, "state"> {
  readonly state: GuaranteeSummary["state"] | "failed";
}

/** The toolbar's chip, which is the only score on a small screen. It is never green once writes have failed. */
export function summarizeRun(
  facts: Pick<RunState, "counters" | "verdicts" | "doomedWrites">,
  failedWrites: number,
): RunSummary {
  const summary = summarizeGuarantees(facts);
  if (summary.state === "intact" && failedWrites > 0) {
    const sentence = `${plural(failedWrites, "write")} failed, none lost`;
    return { state: "failed", note: "", sentence, short: `${formatCount(failedWrites)} failed` };
  }
  const { writesRecovered, writesDiscarded } = facts.counters ?? {};
  if (summary.state !== "counted" || writesRecovered === undefined || writesDiscarded !== undefined) return summary;
  const sentence = `${plural(writesRecovered, "lost write")} recovered`;
  return { state: "counted", note: "", sentence, short: `${formatCount(writesRecovered)} recovered` };
}
