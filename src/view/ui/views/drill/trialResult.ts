/** Turns one of the drill's trials into what the stage needs to agree with the table. */

import { assertDefined } from "../../../../base/assert.ts";
import { formatCount, plural } from "../../../../base/formatText.ts";
import { formatDuration } from "../../../../base/formatTime.ts";
import { clientIds, MAX_REPLICAS, nameOf, replicaIds } from "../../../../base/ids.ts";
import { type Micros, micros, seconds } from "../../../../base/units.ts";
import { parseDuration } from "../../../../data/formats/duration.ts";
import type { ScenarioFile } from "../../../../data/scenarios/schema.ts";
import { explainTrial, type TrialExplanation } from "../../../../drill/causeText.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import { describeTrial, formatOutage } from "../../../../drill/drillText.ts";
import { PROBE_INTERVAL } from "../../../../drill/drillTiming.ts";
import type { DrillColumn, FailureTrial, TrialSearches } from "../../../../drill/drillTypes.ts";
import { listFindings, type SearchFinding, toRanges } from "../../../../drill/searches/cellSearches.ts";
import { explainSearches } from "../../../../drill/searches/searchCauseText.ts";
import { formatSearchSeconds } from "../../../../drill/searches/searchText.ts";
import { listAgreementWarnings } from "../../../../drill/warnedResults.ts";
import { mayDropFollowers } from "../../../../model/protocol/replication/quorumRules.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import type { CellOutage, DrillResult, WrongAnswer } from "../../../store/drillResult.ts";
import { listMoments, listPhaseEndings, type Milestone, withWrongAnswer } from "./drillMoments.ts";

type Phases = TrialExplanation["phases"];

function findEndTime({ until }: ScenarioFile): Micros {
  return parseDuration(assertDefined(until, "the end of a drill's run"));
}

function describeOutage({ recovery, hasOutage, isFinished, figures }: FailureTrial): string {
  if (recovery === "never") return "Writes did not resume";
  if (recovery === "afterRepair") return "Writes stopped until the repair";
  if (hasOutage) return `Writes stopped for up to ${formatOutage(figures.writeOutageSeconds)} s`;
  return isFinished ? "There was no outage" : "The test did not finish";
}

function describeFigures(trial: FailureTrial): string {
  const { lostInTime, lostAfterTimeout } = trial.figures;
  const outage = describeOutage(trial);
  if (trial.initialItems.lost > 0)
    return `${outage}. ${plural(trial.initialItems.lost, "initial item is", "initial items are")} gone.`;
  if (lostInTime + lostAfterTimeout === 0) return `${outage}. Nothing was lost.`;
  if (lostInTime === 0) return `${outage}. Late writes lost: ${formatCount(lostAfterTimeout)}.`;
  return trial.hasOutage
    ? `${outage}, and ${plural(lostInTime, "was", "were")} lost.`
    : `${outage}, but ${plural(lostInTime, "write was", "writes were")} lost.`;
}

function findCellOutage(trial: FailureTrial, phases: Phases): CellOutage | undefined {
  const { outage, figures, scenario } = trial;
  const [first, last] = [phases[0], phases.at(-1)];
  const { workload, shards } = configOfSetup(scenario);
  const client = clientIds(workload.clients).find((id) => nameOf(id) === outage?.client);
  if (outage === undefined || client === undefined || first === undefined || last === undefined) return undefined;
  const figure = `${formatOutage(figures.writeOutageSeconds)} s`;
  const subject = `${outage.client}’s ${figure} write outage${shards === undefined ? "" : ` in shard ${shardName(outage.shard)}`}`;
  return {
    client,
    shard: outage.shard,
    from: first.from,
    to: last.to,
    figure,
    phases: phases.map(({ from, to, seconds, label }) => ({
      to,
      text: `Current phase of ${subject}: ${seconds < 0.1 ? formatDuration(to - from) : `${formatOutage(seconds)} s`} ${label}.`,
    })),
  };
}

/** A leader may drop its followers only after the outage has ended, so no other stop would show it writing alone. */
function listRiskyMoments({ scenario, losses }: FailureTrial): readonly Milestone[] {
  const loss = losses.find(({ kind }) => kind === "isolatedLeader" || kind === "replacedLeader");
  if (loss === undefined || !mayDropFollowers(configOfSetup(scenario).cluster)) return [];
  return [{ at: micros((loss.from + loss.to) / 2), phrase: "writes at risk" }];
}

export function createWriteResult(trial: FailureTrial, column: DrillColumn): DrillResult {
  const { scenario, isolatedClients, recovery } = trial;
  const { cause, phases } = explainTrial(trial, column);
  const endsAt = findEndTime(scenario);
  return {
    summary: [describeTrial(trial), ...listAgreementWarnings(trial, column).map(({ text }) => text)].join(" "),
    cause,
    headline: describeFigures(trial),
    outage: findCellOutage(trial, phases),
    isolatedClients,
    moments: listMoments(scenario, endsAt, [
      ...listRiskyMoments(trial),
      ...listPhaseEndings(phases, recovery === "never"),
    ]),
    endsAt,
  };
}

const SEARCH_HEADLINES: Readonly<Record<SearchFinding, (length: string) => string>> = {
  staysWrong: () => "Searches stay wrong.",
  neverResumes: () => "Searches did not resume.",
  neverAgrees: () => "The replicas still disagree.",
  failsUntilRepair: () => "Searches failed until the fault ended.",
  wrongUntilRepair: () => "Answers were wrong until the fault ended.",
  wrong: (length) => `Answers were wrong for ${length}.`,
  fails: (length) => `Searches failed for ${length}.`,
  differs: (length) => `The replicas took ${length} to agree.`,
  realDiffer: () => "Real replicas may still disagree.",
};

function describeSearchFigures(searches: TrialSearches): string {
  const [worstFinding] = listFindings(toRanges(searches));
  if (worstFinding === undefined) return "Searches were correct.";
  return SEARCH_HEADLINES[worstFinding.finding](
    formatSearchSeconds({ min: worstFinding.seconds, max: worstFinding.seconds }),
  );
}

function findWrongAnswer({ example, onlyIsolated }: TrialSearches): WrongAnswer | undefined {
  if (example === undefined) return undefined;
  const replicaId = replicaIds(MAX_REPLICAS).find((id) => nameOf(id) === example.replica);
  return { ...example, replicaId: assertDefined(replicaId, "the replica with the wrong answer"), onlyIsolated };
}

/** For `trial.searches.scenario`, which may go on without writes after `trial.scenario` has ended. */
export function createSearchResult(trial: FailureTrial, column: DrillColumn): DrillResult {
  const { searches } = trial;
  const { scenario, repairAt, agreementSeconds } = searches;
  const writesEndAt = scenario.actions?.find((action) => action.do === "setRates")?.at;
  const endsAt = findEndTime(scenario);
  const wrongAnswer = findWrongAnswer(searches);
  const { phases } = explainTrial(trial, column);
  // The figure ends between two probes, and only the later one has seen the replicas agree.
  const agreesAt = agreementSeconds ? micros(repairAt + seconds(agreementSeconds) + PROBE_INTERVAL / 2) : undefined;
  const milestones = [
    ...listRiskyMoments(trial),
    ...listPhaseEndings(phases, trial.recovery === "never"),
    ...(agreesAt ? [{ at: agreesAt, phrase: "the replicas agree" }] : []),
  ];
  return {
    ...createWriteResult(trial, column),
    cause: explainSearches(trial, column),
    headline: describeSearchFigures(searches),
    moments: withWrongAnswer(listMoments(scenario, endsAt, milestones), wrongAnswer?.at),
    wrongAnswer,
    agreesAt,
    writesEndAt: writesEndAt === undefined ? undefined : parseDuration(writesEndAt),
    endsAt,
  };
}

/** For a run of which only the script and one sentence are known. */
export function createScenarioResult(scenario: ScenarioFile, summary: string): DrillResult {
  const endsAt = findEndTime(scenario);
  const moments = listMoments(scenario, endsAt);
  return { summary, cause: undefined, headline: summary, outage: undefined, isolatedClients: [], moments, endsAt };
}
