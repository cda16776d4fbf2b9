/** Searches breadth-first for the shortest sequence of faults that loses an acknowledged write. */
import { assert } from "../base/assert.ts";
import { configOfSetup } from "./clusterSetup.ts";
import type { ClusterSetup, DrillColumn, LossSearch, LossStep, SequenceTrial, TrialRunner } from "./drillTypes.ts";
import { listNextSteps } from "./lossSteps.ts";
import { runBatch } from "./runBatch.ts";

export const MAX_LOSS_STEPS = 3;
export const MAX_LOSS_SEQUENCES = 2_000;

type Sequence = readonly LossStep[];

/** The state of a search before its first run. */
export function createLossSearch(includesDiskLoss: boolean): LossSearch {
  return {
    status: "searching",
    sequences: 0,
    includesDiskLoss,
    level: { steps: 0, triedCount: 0, total: 1, allowedCount: 1 },
  };
}

/** Runs the sequences until one loses a write. The results have no gaps, and end with the first loss in the list. */
async function runUntilLoss(
  setup: ClusterSetup,
  sequences: readonly Sequence[],
  runner: TrialRunner,
  onTrial?: (triedCount: number) => void,
): Promise<readonly SequenceTrial[]> {
  const finishedTrials = new Map<number, SequenceTrial>();
  const trials: SequenceTrial[] = [];
  await runBatch(
    sequences.map((steps) => ({ kind: "sequence", setup, steps })),
    runner,
    (trial, position) => {
      assert(trial.kind === "sequence", "a sequence's task gave another kind of result");
      finishedTrials.set(position, trial);
      // A loss ends the search only once every earlier sequence is known to lose nothing.
      for (
        let nextTrial = finishedTrials.get(trials.length);
        nextTrial !== undefined;
        nextTrial = finishedTrials.get(trials.length)
      ) {
        trials.push(nextTrial);
        if (nextTrial.lostWrites + nextTrial.lostItems > 0) return "stop";
        onTrial?.(trials.length);
      }
      return "continue";
    },
  );
  return trials;
}

/** The result does not depend on the number of workers, or on the order in which trials finish. */
export async function findShortestLoss(
  { testedSetup }: Pick<DrillColumn, "testedSetup">,
  includesDiskLoss: boolean,
  runner: TrialRunner,
  onProgress?: (search: LossSearch) => void,
  maxSequences: number = MAX_LOSS_SEQUENCES,
): Promise<LossSearch> {
  const config = configOfSetup(testedSetup);
  // The run without faults only finds the members' roles, so it is not counted.
  let level: readonly Sequence[] = [[]];
  let sequences = 0;
  for (let length = 0; level.length > 0; length += 1) {
    const allowedSequences = length === 0 ? level : level.slice(0, maxSequences - sequences);
    const size = { steps: length, total: level.length, allowedCount: allowedSequences.length };
    const report = (triedCount: number): void =>
      onProgress?.({
        status: "searching",
        sequences: sequences + triedCount,
        includesDiskLoss,
        level: { ...size, triedCount },
      });
    report(0);
    const trials = await runUntilLoss(testedSetup, allowedSequences, runner, length === 0 ? undefined : report);
    if (length > 0) sequences += trials.length;
    const trial = trials.at(-1);
    if (trial !== undefined && trial.lostWrites + trial.lostItems > 0)
      return { status: "found", trial, sequences, includesDiskLoss };
    if (allowedSequences.length < level.length)
      return { status: "limited", sequences, includesDiskLoss, level: { ...size, triedCount: trials.length } };
    if (length === MAX_LOSS_STEPS) break;
    // Every run ends with a repair, so healing as the last step would only repeat a shorter sequence.
    const isUseful = ({ kind }: LossStep): boolean => kind !== "heal" || length + 1 < MAX_LOSS_STEPS;
    level = allowedSequences.flatMap((steps, index) =>
      listNextSteps(config, steps, trials[index]?.roles ?? [], includesDiskLoss)
        .filter(isUseful)
        .map((step) => [...steps, step]),
    );
  }
  return { status: "exhausted", sequences, includesDiskLoss };
}
