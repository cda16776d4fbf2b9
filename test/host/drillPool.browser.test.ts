import { expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds } from "../../src/base/units.ts";
import type { FailureTask } from "../../src/drill/drillTypes.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { openTrialPool } from "../../src/host/drillClient.ts";
import { WorkerSpy } from "./workerSpy.ts";

function openWatchedPool() {
  const spy = new WorkerSpy();
  const pool = openTrialPool();
  onTestFinished(() => {
    pool.close();
    spy.stop();
  });
  const tasks = Array.from({ length: pool.capacity + 2 }, (_, at): FailureTask => {
    const setup = { cluster: { mode: "async", leader: "r1" } } as const;
    return { kind: "failure", setup, failure: "leader-isolated", seed: at + 1, faultLength: seconds(2) };
  });
  return { spy, pool, tasks };
}

it("runs more trials than it has workers, with the results of this thread", async () => {
  const { spy, pool, tasks } = openWatchedPool();
  expect(await Promise.all(tasks.map((task) => pool.run(task)))).toEqual(tasks.map(runTrial));
  expect(spy.names).toHaveLength(pool.capacity);
});

it("ends its workers and rejects running, waiting and later trials when it is closed", async () => {
  const { spy, pool, tasks } = openWatchedPool();
  const started = tasks.map((task) => pool.run(task));
  pool.close();
  const outcomes = await Promise.allSettled([...started, ...tasks.map((task) => pool.run(task))]);
  expect(new Set(outcomes.map(({ status }) => status))).toEqual(new Set(["rejected"]));
  expect(spy.names).toEqual([]);
});

it("replaces a worker that fails during a trial, and one that fails while it is idle", async () => {
  const { spy, pool, tasks } = openWatchedPool();
  const task = assertDefined(tasks[0], "a task");
  await pool.run(task);
  const interrupted = pool.run(task);
  spy.raiseError("drill", "Out of memory.");
  await expect(interrupted).rejects.toThrow("Out of memory.");
  expect(await pool.run(task)).toEqual(runTrial(task));
  spy.raiseError("drill", "Out of memory.");
  expect(await pool.run(task)).toEqual(runTrial(task));
  expect(spy.names).toHaveLength(1);
});

it("rejects an aborted trial at once, and ends its worker if the trial is long", async () => {
  const { spy, pool, tasks } = openWatchedPool();
  const task = assertDefined(tasks[0], "a task");
  const cancel = new AbortController();
  const long = pool.run({ ...task, faultLength: seconds(36_000) }, cancel.signal);
  cancel.abort(new Error("Cancelled."));
  await expect(long).rejects.toThrow("Cancelled.");
  expect(spy.names).toHaveLength(1);
  await expect.poll(() => spy.names).toEqual([]);
  expect(await pool.run(task)).toEqual(runTrial(task));
});
