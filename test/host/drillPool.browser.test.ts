import { expect, it, onTestFinished } from "vitest";
import { seconds } from "../../src/base/units.ts";
import type { FailureTask } from "../../src/data/drill/drillTypes.ts";
import { runTrial } from "../../src/data/drill/runTrial.ts";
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
  expect(await Promise.all(tasks.map(pool.run))).toEqual(tasks.map(runTrial));
  expect(spy.names).toHaveLength(pool.capacity);
});

it("ends its workers and rejects running, waiting and later trials when it is closed", async () => {
  const { spy, pool, tasks } = openWatchedPool();
  const started = tasks.map(pool.run);
  pool.close();
  const outcomes = await Promise.allSettled([...started, ...tasks.map(pool.run)]);
  expect(new Set(outcomes.map(({ status }) => status))).toEqual(new Set(["rejected"]));
  expect(spy.names).toEqual([]);
});
