// `sim --host channel --seeds N` uses one process for all runs, so a run must not leak its replicas.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { runScenarioOverChannels } from "../../src/cli/headless.ts";
import { builtInScenario } from "../../src/data/scenarios/builtInScenarios.ts";
import { ReplicaRunner } from "../../src/host/replicaRunner.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

it("releases the previous run's replicas", async () => {
  // Loading a replica reads `searchableItems` on every replica in the thread, which reveals leaks.
  const looks = vi.spyOn(ReplicaRunner.prototype, "searchableItems", "get");
  const loads = vi.spyOn(ReplicaRunner.prototype, "load");
  onTestFinished(() => void vi.restoreAllMocks());
  const scenario = compileTestScenario(builtInScenario("two-am"), seconds(0.2));
  await runScenarioOverChannels(scenario);
  const former = new Set(loads.mock.contexts);
  looks.mockClear();
  await runScenarioOverChannels(scenario);
  expect(former.size).toBeGreaterThan(0);
  expect(looks).toHaveBeenCalled();
  expect(looks.mock.contexts.filter((machine) => former.has(machine))).toHaveLength(0);
});
