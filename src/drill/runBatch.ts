/** Submits a list of trials to a runner, and withdraws the rest when they are no longer needed. */
import type { TrialResult, TrialRunner, TrialTask } from "./drillTypes.ts";

/** Passes each result to `receive` as it arrives. Aborts the other tasks once `receive` returns "stop" or a trial fails. */
export async function runBatch(
  tasks: readonly TrialTask[],
  runner: TrialRunner,
  receive: (result: TrialResult, position: number) => "continue" | "stop",
): Promise<void> {
  const batch = new AbortController();
  const runOne = async (task: TrialTask, position: number): Promise<void> => {
    try {
      const result = await runner.run(task, batch.signal);
      if (!batch.signal.aborted && receive(result, position) === "stop") batch.abort();
    } catch (error) {
      // After an abort, the batch already has its outcome.
      if (batch.signal.aborted) return;
      batch.abort();
      throw error;
    }
  };
  await Promise.all(tasks.map(runOne));
}
