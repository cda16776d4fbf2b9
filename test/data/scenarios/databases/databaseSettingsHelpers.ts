import { checkScenario, compileScenario } from "../../../../src/data/scenarios/scenario.ts";

export const check = (options: object) => checkScenario({ format: "replicascope-scenario", version: 1, ...options });

export function compile(cluster: object, more: object = {}) {
  const checked = check({ cluster, ...more });
  const compiled = checked.ok ? compileScenario(checked.value) : checked;
  if (!compiled.ok) throw new Error(compiled.problem);
  return compiled.value;
}
