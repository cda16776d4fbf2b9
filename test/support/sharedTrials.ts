/** Runs each trial of the drill once in a process. A trial depends only on its task, and many tests need the same ones. */
import { assert } from "../../src/base/assert.ts";
import type { FailureTask, FailureTrial, TrialResult, TrialTask } from "../../src/drill/drillTypes.ts";
import { runTrial } from "../../src/drill/runTrial.ts";

const resultsByTask = new Map<string, TrialResult>();

/** Returns a copy, as a worker does, so that no test can change another's result. */
export function runSharedTrial(task: TrialTask): TrialResult {
  const key = JSON.stringify(task);
  const result = resultsByTask.get(key) ?? runTrial(task);
  resultsByTask.set(key, result);
  return structuredClone(result);
}

export function runSharedFailureTrial(task: FailureTask): FailureTrial {
  const result = runSharedTrial(task);
  assert(result.kind === "failure", "a failure's task gave another kind of result");
  return result;
}
