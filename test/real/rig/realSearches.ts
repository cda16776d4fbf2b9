// Applies the drill's judge to the searches of a real run.
import { present } from "../../../src/base/assert.ts";
import { type Micros, ZERO } from "../../../src/base/units.ts";
import { judgeSearches } from "../../../src/data/drill/searches/judgeSearches.ts";
import { areSearchesFailing } from "../../../src/data/drill/searches/searchOutage.ts";
import { doReplicasDiffer, listWrongAnswers } from "../../../src/data/drill/searches/wrongAnswers.ts";
import type { SearchRecords } from "../../../src/model/protocol/searchRecords.ts";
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
  const isComplete = (probe: RealProbe): boolean =>
    countAnswers(probe) + probe.answers.filter(({ state }) => state === "down").length >= countUsualAnswers(observed);
  return (
    probes.length === FINAL_PROBES &&
    probes.every(isComplete) &&
    !records.probes.some((probe) => doReplicasDiffer(records, probe, plan.grace)) &&
    !areSearchesFailing(records.searches, buildConditions(plan, since))
  );
}

function dropFailedEnding(probes: readonly RealProbe[]): readonly RealProbe[] {
  const most = Math.max(...probes.slice(-FINAL_PROBES).map(countAnswers));
  return probes.slice(0, 1 + probes.findLastIndex((probe) => countAnswers(probe) === most));
}

function countDifferingItems({ probes }: SearchRecords): number {
  const [first, ...others] = probes.at(-1)?.shards[0]?.replicas.filter(({ state }) => state === "answered") ?? [];
  return first?.versions.filter((version, at) => others.some(({ versions }) => versions[at] !== version)).length ?? 0;
}

export function judgeRealSearches(observed: ObservedSearches, plan: RunPlan, repairAt: Micros): RealSearches {
  const faultAt = plan.steps[0]?.at ?? ZERO;
  const probes = dropFailedEnding(observed.probes.filter(({ sentAt }) => sentAt >= faultAt));
  const last = present(probes.at(-1), "a probe after the fault");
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
