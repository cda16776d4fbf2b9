// Turns the options of a scenario file into the inputs of a run.
import { checkScenario, compileScenario, type ScenarioRun } from "../../src/data/scenarios/scenario.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";

/** Throws the validation message if the scenario is invalid. */
export function compileRun(options: object): ScenarioRun {
  const checked = checkScenario({ format: "replicascope-scenario", version: 1, until: "60s", ...options });
  const compiled = checked.ok ? compileScenario(checked.value, {}) : checked;
  if (!compiled.ok) throw new Error(compiled.problem);
  return compiled.value;
}

export function compileInputs(options: object): RunInputs {
  const { config, commands } = compileRun(options);
  return { config, commands };
}
