// Applies the drill's judge to the searches of a real run.
import { assertDefined } from "../../../src/base/assert.ts";
import { type Micros, ZERO } from "../../../src/base/units.ts";
import { judgeSearches } from "../../../src/drill/searches/judgeSearches.ts";
import { areSearchesFailing } from "../../../src/drill/searches/searchOutage.ts";
import { doReplicasDiffer, listWrongAnswers } from "../../../src/drill/searches/wrongAnswers.ts";
import type { SearchRecords } from "../../../src/model/protocol/search/searchRecords.ts";
import type { RealSearches, RunPlan } from "./layout.ts";
import {
  buildConditions,
  buildSearchRecords,
  countAnswers,
  type ObservedSearches,
  type RealProbe,
} from "./observedSearches.ts";

/** The outcome rests on this many probes, so that one failed or forwarded search cannot pass for a repair. */
const FINAL_PROBES = 5;

function roundSeconds(duration: number): number {
  return Math.round(duration / 100_000) / 10;
}

function countUsualAnswers({ probes: [first] }: ObservedSearches): number {
  return first === undefined ? 0 : countAnswers(first);
}

/** The servers that answered, or that are known to be down. */
function countReactions({ answers }: RealProbe): number {
  return answers.filter(({ state }) => state === "answered" || state === "down").length;
}

/** True if every search and probe that ended before the first fault got a right answer. */
export function wereSearchesClean(observed: ObservedSearches, plan: RunPlan): boolean {
  const faultAt = plan.steps[0]?.at ?? Number.POSITIVE_INFINITY;
  const probes = observed.probes.filter(({ answers }) => answers.every(({ endedAt }) => endedAt < faultAt));
  const records = buildSearchRecords(
    { initialKeys: observed.initialKeys, requests: observed.requests, probes, unsearchable: [] },
    plan,
  );
  return (
    probes.length > 0 &&
    probes.every((probe) => countAnswers(probe) > 0 && probe.answers.every(({ problem }) => problem === undefined)) &&
    records.probes.every((probe) => listWrongAnswers(records, probe, plan.grace).length === 0) &&
    records.searches.every(({ endedAt, isComplete }) => isComplete || endedAt >= faultAt)
  );
}

/** True if searches work, and all servers that still run have agreed in the last probes, which were sent after `since`. */
export function haveSearchesSettled(observed: ObservedSearches, plan: RunPlan, since: Micros): boolean {
  const probes = observed.probes.filter(({ sentAt }) => sentAt >= since).slice(-FINAL_PROBES);
  const records = buildSearchRecords({ ...observed, probes }, plan);
  return (
    probes.length === FINAL_PROBES &&
    probes.every((probe) => countReactions(probe) >= countUsualAnswers(observed)) &&
    !records.probes.some((probe) => doReplicasDiffer(records, probe, plan.grace)) &&
    !areSearchesFailing(records.searches, buildConditions(plan, since))
  );
}

/** Of the final probes, the last with the most reactions decides the outcome, and one that shows a difference comes first. */
function dropLuckyEnding(observed: ObservedSearches, plan: RunPlan): readonly RealProbe[] {
  const ending = observed.probes.slice(-FINAL_PROBES);
  const fullest = ending.filter((probe) => countReactions(probe) === Math.max(...ending.map(countReactions)));
  const records = buildSearchRecords({ ...observed, probes: fullest }, plan);
  const last =
    records.probes.findLast((probe) => doReplicasDiffer(records, probe, plan.grace)) ?? records.probes.at(-1);
  return observed.probes.filter(({ sentAt }) => last !== undefined && sentAt <= last.at);
}

function countDifferingItems({ probes }: SearchRecords): number {
  const [first, ...others] = probes.at(-1)?.shards[0]?.replicas.filter(({ state }) => state === "answered") ?? [];
  return first?.versions.filter((version, at) => others.some(({ versions }) => versions[at] !== version)).length ?? 0;
}

export function judgeRealSearches(observed: ObservedSearches, plan: RunPlan, repairAt: Micros): RealSearches {
  const faultAt = plan.steps[0]?.at ?? ZERO;
  const probes = dropLuckyEnding(observed, plan).filter(({ sentAt }) => sentAt >= faultAt);
  const last = assertDefined(probes.at(-1), "a probe after the fault");
  const records = buildSearchRecords({ ...observed, probes }, plan);
  const { spans, example: _, agreementSeconds, ...verdict } = judgeSearches(records, buildConditions(plan, repairAt));
  const haveAllReturned = countAnswers(last) >= countUsualAnswers(observed);
  const sinceFault = (at: Micros): number => roundSeconds(Math.max(0, at - faultAt));
  return {
    ...verdict,
    agreementSeconds: haveAllReturned && agreementSeconds !== null ? Number(agreementSeconds.toFixed(1)) : null,
    watchedSeconds: roundSeconds(last.sentAt - repairAt),
    unsearchableItems: observed.unsearchable.length,
    differingItems: countDifferingItems(records),
    spans: spans.flatMap(({ member, state, from, to }) =>
      state === "correct" || state === "cutOff"
        ? []
        : [{ member, state, from: sinceFault(from), to: to && sinceFault(to) }],
    ),
  };
}
