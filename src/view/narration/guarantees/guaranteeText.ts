/**
 * Summarizes the checkers' verdicts for the toolbar. The verdict turns red only if a guarantee was violated. Of the
 * anomalies that the settings allow, it names the first and counts the rest.
 */
import { plural } from "../../../base/formatText.ts";
import { RAFT_RULE_LABELS } from "../../../model/protocol/config/ruleLabels.ts";
import { GUARANTEE_DESCRIPTIONS, type Verdict, type VerdictName } from "../../../model/protocol/guarantees/verdict.ts";
import { formatCount } from "../../store/format.ts";
import type { RunState } from "../../store/runState.ts";
import { countLostWrites, type LossFigures } from "../../store/writes/lostWrites.ts";

/**
 * The verdict. `broken`: a guarantee was violated. `named`: acknowledged writes were lost, which the settings
 * allow. `atRisk`: some are about to be lost, but none is yet. `counted`: some other allowed anomaly occurred.
 */
export interface GuaranteeSummary {
  readonly state: "intact" | "counted" | "atRisk" | "named" | "broken";
  /** Why the property was not guaranteed. Empty in the states `intact` and `broken`. */
  readonly note: string;
  readonly sentence: string;
  /** A shorter sentence for phones. */
  readonly shortText: string;
}

const VIOLATION_TEXT: Readonly<Record<VerdictName, string>> = {
  AcknowledgedWritesKept: "Acknowledged writes lost",
  ElectionSafety: "Two leaders in one term",
  LeaderAppendOnly: "A leader changed its own log",
  LogMatching: "Two logs differ before a matching entry",
  LeaderCompleteness: "A leader is missing a committed entry",
  StateMachineSafety: "Replicas applied different entries",
  Liveness: "Healthy replicas made no progress",
  LeaseSafety: "A replaced leader kept leading",
  LeaderStability: "A healthy leader was deposed",
  ReadYourWrites: "A client missed its own write",
  MonotonicReads: "A client’s reads went back in time",
  FreshReads: "A read missed an acknowledged write",
  ReadYourWritesInRegion: "A client missed its own write within a region",
  MonotonicReadsInRegion: "A client’s reads went back in time within a region",
  FreshReadsInRegion: "A read missed a write from its own region",
  NoDirtyReads: "A client read a rolled-back write",
  Linearizability: "A read was not linearizable",
  DeletedStaysDeleted: "A deleted item came back",
  Convergence: "Replicas did not converge",
};

export function describeGuarantee(name: VerdictName): { readonly guarantee: string; readonly violation: string } {
  return { guarantee: GUARANTEE_DESCRIPTIONS[name], violation: VIOLATION_TEXT[name] };
}

/** A checker calls a write lost once that is certain. The screen calls it at risk while its leader still serves it. */
export function rewordViolation(message: string, { lost, atRisk }: LossFigures): string {
  return lost === 0 && atRisk > 0 ? message.replace(/\b(is|are) (?:about to be )?lost\b/g, "$1 at risk") : message;
}

interface Losses {
  readonly total: number;
  readonly fate: "at risk" | "lost";
}

function summarizeLosses({ total, fate }: Losses, state: GuaranteeSummary["state"], note: string): GuaranteeSummary {
  return {
    state,
    note,
    sentence: `${plural(total, "acknowledged write")} ${fate}`,
    shortText: `${formatCount(total)} ${fate}`,
  };
}

function brokenVerdict(brokenGuarantee: Verdict, losses: Losses): GuaranteeSummary {
  const isLoss = brokenGuarantee.name === "AcknowledgedWritesKept";
  if (isLoss && losses.fate === "lost") return summarizeLosses(losses, "broken", "");
  // Writes at risk are amber everywhere else, so the verdict says why it is red.
  const sentence = isLoss
    ? `Violation: ${plural(losses.total, "write")} at risk`
    : VIOLATION_TEXT[brokenGuarantee.name];
  return { state: "broken", note: "", sentence, shortText: "Violation" };
}

/** Matches reasons that name a setting, which follow the word "by"; all others follow "because". */
const SETTING_REASON_PATTERN = /^(a?synchronous |the read policy |the earlier (mode|settings)|W=)/;

/** Formats the reason why a guarantee does not apply, replacing rule ids with their display names. */
export function formatExemptionReason(exemptionReason: string): string {
  return exemptionReason.replace(/(?<=(?:^|, and )the rule )\w+/g, (name) => {
    const ruleLabel = Object.entries(RAFT_RULE_LABELS).find(([rule]) => rule === name)?.[1];
    return ruleLabel === undefined ? name : `“${ruleLabel}”`;
  });
}

/**
 * A footnote to the FreshReads verdict, which checks only single-item reads, giving the stale count including searches.
 */
export function describeStaleAnswers({ name }: Pick<Verdict, "name">, stale: number): string | undefined {
  if (name !== "FreshReads" || stale === 0) return undefined;
  return `${plural(stale, "answer")} to clients missed an acknowledged write, including searches. This check covers only single-item reads.`;
}

/** Shorter forms of long reasons, for the verdict. The list of verdicts has the full text. */
const SHORT_REASONS: readonly (readonly [RegExp, string])[] = [
  [/^(\w+)'s clock is wrong$/, "with $1’s clock wrong"],
  [/^timestamps from a wrong clock .*$/, "after a clock was wrong"],
  [/^(\w+) was away for longer than .*$/, "after $1 was offline too long"],
];

/** Turns the reason why a guarantee does not apply into the verdict's note. */
function explainNotGuaranteed(reason: string): string {
  const exemptionReason = formatExemptionReason(reason);
  const shortReason = SHORT_REASONS.find(([pattern]) => pattern.test(exemptionReason));
  if (shortReason !== undefined) return `not guaranteed ${exemptionReason.replace(...shortReason)}`;
  const rule = /^the rule (“.+”)/.exec(exemptionReason)?.[1];
  if (rule !== undefined) return `not guaranteed without ${rule}`;
  return SETTING_REASON_PATTERN.test(exemptionReason)
    ? `not guaranteed by ${exemptionReason}`
    : `not guaranteed because ${exemptionReason}`;
}

/** Names the first allowed anomaly with its count, and the number of other anomalies. */
function summarizeAnomalies({ name, count, withdrawnBy }: Verdict, otherCount: number): GuaranteeSummary {
  const countSuffix = count > 1 ? `, ${formatCount(count)} times` : "";
  const othersSuffix = otherCount === 0 ? "" : `, and ${otherCount} more`;
  return {
    state: "counted",
    note: explainNotGuaranteed(withdrawnBy || "the earlier settings"),
    sentence: `${VIOLATION_TEXT[name]}${countSuffix}${othersSuffix}`,
    shortText: plural(otherCount + 1, "anomaly", "anomalies"),
  };
}

/** Violations take priority, then lost writes, then discarded writes, then other anomalies. */
export function summarizeGuarantees(
  facts: Pick<RunState, "counters" | "verdicts" | "doomedWrites">,
  { lost, atRisk }: Omit<LossFigures, "omittedLate"> = { lost: countLostWrites(facts).total, atRisk: 0 },
): GuaranteeSummary {
  const brokenGuarantee = facts.verdicts.find((verdict) => verdict.brokenPromise);
  const losses: Losses = lost === 0 && atRisk > 0 ? { total: atRisk, fate: "at risk" } : { total: lost, fate: "lost" };
  if (brokenGuarantee !== undefined) return brokenVerdict(brokenGuarantee, losses);
  const durabilityVerdict = facts.verdicts.find((verdict) => verdict.name === "AcknowledgedWritesKept");
  const note = explainNotGuaranteed(durabilityVerdict?.withdrawnBy || "the earlier mode");
  if (countLostWrites(facts).total > 0)
    return summarizeLosses(losses, losses.fate === "lost" ? "named" : "atRisk", note);
  const discardedCount = facts.counters?.writesDiscarded;
  if (discardedCount !== undefined) {
    const sentence = `${plural(discardedCount, "write")} discarded by a restore`;
    return { state: "counted", note: "", sentence, shortText: `${formatCount(discardedCount)} discarded` };
  }
  const [first, ...otherVerdicts] = facts.verdicts.filter((verdict) => verdict.count > 0);
  if (first !== undefined) return summarizeAnomalies(first, otherVerdicts.length);
  return { state: "intact", note: "", sentence: "No acknowledged write lost", shortText: "Nothing lost" };
}
