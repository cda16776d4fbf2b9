/** Feeds a list of trials to a runner. */
import type { TrialResult, TrialRunner, TrialTask } from "./drillTypes.ts";

/**
 * Starts the tasks in order, as many at a time as the runner can take, and passes each result to `receive`. Starts
 * no further task once `receive` has returned "stop" or a trial has failed. No task is skipped before that point.
 */
export async function runTasks(
  tasks: readonly TrialTask[],
  runner: TrialRunner,
  receive: (result: TrialResult, position: number) => "continue" | "stop",
): Promise<void> {
  const waiting = tasks.entries();
  let isStopped = false;
  const work = async (): Promise<void> => {
    try {
      for (const [position, task] of waiting) {
        if (isStopped) return;
        const result = await runner.run(task);
        if (receive(result, position) === "stop") isStopped = true;
      }
    } catch (error) {
      isStopped = true;
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, runner.capacity) }, work));
}
