/** Tells the wrong answers that only the repair of the fault can end from those that the cluster was about to correct. */
import { deepEqual } from "../../base/equality.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import { leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import { MAX_AWAITED_RECOVERY } from "../drillTiming.ts";
import { servesOthers } from "./memberSpans.ts";
import type { JudgedRun } from "./searchCauses.ts";
import type { MisledClients } from "./searchTypes.ts";
import { listWrongAnswers, type WrongAnswer } from "./wrongAnswers.ts";

/** Who still got wrong answers at the repair, from a replica that had no way to catch up. */
export function findWrongUntilRepair({ cluster, records, conditions, verdict }: JudgedRun): MisledClients | undefined {
  const probe = records.probes.findLast(({ at }) => at < conditions.repairAt);
  if (probe === undefined || conditions.faultLength === undefined || !verdict.wrongSeconds) return undefined;
  // The spans leave out the stretches that are too brief to count.
  if (
    !verdict.spans.some(({ state, from, to }) => state === "wrong" && from <= probe.at && probe.at < (to ?? Infinity))
  )
    return undefined;
  const wrongAnswers = listWrongAnswers(records, probe, conditions.grace);
  const { antiEntropy, antiEntropyInterval } = leaderlessConfigOf(cluster);
  const copiesData = hasLeader(cluster) || (antiEntropy && antiEntropyInterval <= MAX_AWAITED_RECOVERY);
  const hasSource = ({ shard, from }: WrongAnswer): boolean =>
    (probe.shards[shard]?.replicas ?? []).some(
      ({ replica, state, leadership, cutOffFrom }) =>
        state === "answered" &&
        leadership === undefined &&
        deepEqual(cutOffFrom, from.cutOffFrom) &&
        !wrongAnswers.some((answer) => answer.shard === shard && answer.from.replica === replica),
    );
  const lastingAnswers = wrongAnswers.filter((answer) => answer.isOmitted || !copiesData || !hasSource(answer));
  if (lastingAnswers.length === 0) return undefined;
  return lastingAnswers.some(({ from }) => servesOthers(from, conditions)) ? "any" : "isolated";
}
