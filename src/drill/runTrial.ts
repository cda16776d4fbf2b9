/** The entry point of a worker or process of the drill. It loads the whole simulation. */
import type { TrialResult, TrialTask } from "./drillTypes.ts";
import { runFailureTrial } from "./failureTrial.ts";
import { runSequenceTrial } from "./sequenceTrial.ts";
import { runStallTrial } from "./stallTrial.ts";

/** The result depends only on the task, so any thread can run it. */
export function runTrial(task: TrialTask): TrialResult {
  if (task.kind === "stall") return runStallTrial(task);
  return task.kind === "failure" ? runFailureTrial(task) : runSequenceTrial(task);
}
