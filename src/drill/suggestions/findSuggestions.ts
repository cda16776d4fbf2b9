/**
 * Finds the changes that help in one failure. Every change gets one seed, those that help get all seeds, and the best of
 * them get every failure, for their price. The final result does not depend on the order in which trials finish.
 */
import { assert } from "../../base/assert.ts";
import { deepEqual } from "../../base/equality.ts";
import type { Micros } from "../../base/units.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { electionTimeoutOf } from "../../model/protocol/config/effectiveConfig.ts";
import { configOfSetup } from "../clusterSetup.ts";
import { planColumn } from "../drillPlan.ts";
import { chooseGrace } from "../drillTiming.ts";
import type { DrillColumn, FaultTimes, StallTask, TrialRunner } from "../drillTypes.ts";
import { runColumn } from "../runDrill.ts";
import { compareCells, findResult } from "./compareCells.ts";
import { isGain } from "./differences.ts";
import { findDamage } from "./lastingDamage.ts";
import { listChanges } from "./listChanges.ts";
import { listGains, rankSuggestions } from "./rankSuggestions.ts";
import type { Change, StallPrice, Suggestion, SuggestionSearch } from "./suggestionTypes.ts";

/** Without `failure`, runs all cells. */
function runCells(
  column: DrillColumn,
  failure: FailureId | undefined,
  seeds: number,
  runner: TrialRunner,
): Promise<DrillColumn> {
  return runColumn({ ...column, cells: column.cells.filter(({ id }) => id === (failure ?? id)) }, seeds, runner);
}

function listProblems(column: DrillColumn | undefined, failure: FailureId): readonly unknown[] {
  const result = column && findResult(column, failure);
  if (result === undefined) return [];
  const { recovery, outageSeconds, wrongSeconds, agreementSeconds } = result.searches;
  const figures = [result.lostWrites, outageSeconds, wrongSeconds, agreementSeconds];
  return [
    result.hasOutage,
    result.recovery,
    recovery,
    findDamage(result),
    result.searches.wrongUntilRepair,
    ...figures.map(({ max }) => max === 0),
  ];
}

function pickFaultTimes({ faultLength, quickRestartTime }: FaultTimes): FaultTimes {
  return { faultLength, quickRestartTime };
}

function withGrace(runner: TrialRunner, grace: Micros): TrialRunner {
  return { run: (task, signal) => runner.run(task.kind === "failure" ? { ...task, grace } : task, signal) };
}

export async function tryChange(
  plan: DrillColumn,
  change: Change,
  failure: FailureId | undefined,
  seeds: number,
  runner: TrialRunner,
): Promise<Suggestion> {
  const run = (column: DrillColumn): Promise<DrillColumn> => runCells(column, failure, seeds, runner);
  // A longer refresh interval must not excuse the stale answers that it causes.
  const grace = chooseGrace(configOfSetup(plan.testedSetup));
  const hasSameGrace = grace === chooseGrace(configOfSetup(change.plan.testedSetup));
  const [original, judgedColumn] = await Promise.all([
    run(plan),
    runCells(
      { ...change.plan, ...pickFaultTimes(plan) },
      failure,
      seeds,
      hasSameGrace ? runner : withGrace(runner, grace),
    ),
  ]);
  // The second run is not worth its time for a change that does not help.
  const isNeeded =
    !(hasSameGrace && deepEqual(pickFaultTimes(change.plan), pickFaultTimes(plan))) &&
    (failure === undefined || compareCells(original, judgedColumn, failure).some(isGain));
  return { change, original, judgedColumn, ownColumn: isNeeded ? await run(change.plan) : judgedColumn };
}

function readTimeouts({ testedSetup }: DrillColumn): Readonly<Record<StallTask["target"], unknown>> {
  const { cluster } = configOfSetup(testedSetup);
  const { failoverAfter, pingInterval, lease } = cluster.controller ?? {};
  return {
    leader: [failoverAfter, pingInterval, lease, electionTimeoutOf(cluster)],
    controller: lease && [pingInterval, lease],
  };
}

/** Only for the targets whose timeouts differ. */
function measureStalls(
  original: DrillColumn,
  changed: DrillColumn,
  runner: TrialRunner,
): Promise<readonly StallPrice[]> {
  const measure = async ({ testedSetup }: DrillColumn, target: StallTask["target"]): Promise<number | null> => {
    const trial = await runner.run({ kind: "stall", setup: testedSetup, target });
    assert(trial.kind === "stall", "a stall's task gave another kind of result");
    return trial.seconds;
  };
  const targets = (["leader", "controller"] as const).filter(
    (target) => !deepEqual(readTimeouts(original)[target], readTimeouts(changed)[target]),
  );
  return Promise.all(
    targets.map(async (target) => {
      const [before, after] = await Promise.all([measure(original, target), measure(changed, target)]);
      return { target, before, after };
    }),
  );
}

export const NO_SUGGESTIONS_YET: SuggestionSearch = { suggestions: [], tried: [] };

/** Asks for the same trial several times, so `runner` should remember results. */
export async function findSuggestions(
  column: DrillColumn,
  failure: FailureId,
  seeds: number,
  runner: TrialRunner,
  onProgress?: (search: SuggestionSearch) => void,
  maxSuggestions?: number,
): Promise<SuggestionSearch> {
  const plan = planColumn(column);
  const changes = listChanges(plan);
  const latestByChange = new Map<Change, Suggestion>();
  const helps = (suggestion?: Suggestion): boolean =>
    suggestion !== undefined && listGains(suggestion, failure).length > 0;
  const summarize = (): SuggestionSearch => ({
    suggestions: rankSuggestions(
      changes.flatMap((change) => latestByChange.get(change) ?? []).filter(helps),
      failure,
    ).slice(0, maxSuggestions),
    tried: changes.map((change) => ({
      title: change.title,
      verdict: helps(latestByChange.get(change)) ? "helps" : latestByChange.has(change) ? "noGain" : "pending",
    })),
  });
  const advance = async (round: readonly Change[], run: (change: Change) => Promise<Suggestion>): Promise<void> => {
    await Promise.all(
      round.map(async (change) => {
        latestByChange.set(change, await run(change));
        onProgress?.(summarize());
      }),
    );
  };
  onProgress?.(summarize());
  await advance(changes, (change) => tryChange(plan, change, failure, 1, runner));
  // A change cannot show its worth with a seed that lacks the problem.
  const [firstSeedColumn, allSeedsColumn] = await Promise.all(
    [1, seeds].map((count) => runCells(plan, failure, count, runner)),
  );
  const isTypical = deepEqual(listProblems(firstSeedColumn, failure), listProblems(allSeedsColumn, failure));
  const promisingChanges = changes.filter((change) => !isTypical || helps(latestByChange.get(change)));
  await advance(promisingChanges, (change) => tryChange(plan, change, failure, seeds, runner));
  // A price can only lower a change's rank. Once the best changes all have theirs, no other change can overtake them.
  const findUnpriced = (): Suggestion | undefined => summarize().suggestions.find(({ stalls }) => stalls === undefined);
  for (let unpriced = findUnpriced(); unpriced !== undefined; unpriced = findUnpriced())
    await advance([unpriced.change], async (change) => {
      const [suggestion, stalls] = await Promise.all([
        tryChange(plan, change, undefined, seeds, runner),
        measureStalls(plan, change.plan, runner),
      ]);
      return { ...suggestion, stalls };
    });
  return summarize();
}
