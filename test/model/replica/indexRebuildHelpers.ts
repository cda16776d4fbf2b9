import { readScenario } from "../../support/scenarioText.ts";

export const WEAK = { m: 4, efConstruction: 16, ef: 5 };

export const IDLE = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };

export function scenario(actions: readonly object[], cluster: object = { leader: "r1" }, rest: object = {}) {
  const costs = { scanTime: "200ms", visitTime: "200us", searchIndex: { ...WEAK, insertTime: "10ms" } };
  return { seed: 8, cluster: { ...costs, ...cluster }, workload: IDLE, actions, ...rest };
}

export function read(options: object) {
  const result = readScenario(JSON.stringify({ format: "replicascope-scenario", version: 1, until: "9s", ...options }));
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}
