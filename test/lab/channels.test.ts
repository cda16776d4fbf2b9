// `sim --host channel --seeds N` has all its runs in one process: no replica may stay behind in it.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { builtInScenario } from "../../src/data/scenarios/builtIns.ts";
import { ReplicaMachine } from "../../src/host/replicaMachine.ts";
import { runScenarioOverChannels } from "../../src/lab/headless.ts";
import { scenarioOf } from "./scenarioRun.ts";

it("a run over channels finds none of the replicas of the run before it", async () => {
  // A replica that is loaded looks at the items of all replicas that its thread has.
  const looks = vi.spyOn(ReplicaMachine.prototype, "searched", "get");
  const loads = vi.spyOn(ReplicaMachine.prototype, "load");
  onTestFinished(() => void vi.restoreAllMocks());
  const scenario = scenarioOf(builtInScenario("two-am"), seconds(0.2));
  await runScenarioOverChannels(scenario);
  const former = new Set(loads.mock.contexts);
  looks.mockClear();
  await runScenarioOverChannels(scenario);
  expect(former.size).toBeGreaterThan(0);
  expect(looks).toHaveBeenCalled();
  expect(looks.mock.contexts.filter((machine) => former.has(machine))).toHaveLength(0);
});
