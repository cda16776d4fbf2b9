// Small scenarios with two synchronous replicas and a controller.
import { assertDefined } from "../../src/base/assert.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";

export interface ScenarioParts {
  readonly controller?: object;
  readonly cluster?: object;
  readonly [option: string]: unknown;
}

export function buildControllerFile({ controller = {}, cluster, ...parts }: ScenarioParts = {}) {
  return {
    format: "replicascope-scenario",
    version: 1,
    cluster: { replicas: 2, mode: "sync", controller, ...cluster },
    workload: { dataset: "colours", clients: 2, writesPerSecond: 10 },
    until: "5s",
    ...parts,
  };
}

export function compileWithController(parts: ScenarioParts) {
  return compileTestScenario(buildControllerFile(parts));
}

export function runWithController(parts: ScenarioParts) {
  const result = runScenario(compileWithController(parts));
  return { ...result, controller: assertDefined(result.report.controller, "the controller's report") };
}
