// Chronicles of runs with a controller.
import { millis, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { compileInputs } from "./compileInputs.ts";
import { recordChronicle } from "./recordChronicle.ts";

/** Two synchronous replicas, of which r1 leads. */
export function controllerInputs(actions: readonly object[], controller: object = {}, cluster: object = {}): RunInputs {
  return compileInputs({
    cluster: { replicas: 2, mode: "sync", controller, ...cluster },
    workload: { writesPerSecond: 10, readsPerSecond: 0, searchesPerSecond: 0 },
    actions,
    until: "10s",
  });
}

export function chronicleOf(inputs: RunInputs, to = millis(5_000), from = ZERO) {
  const timeline = new Timeline(inputs, datasetByName(inputs.config.workload.dataset));
  return recordChronicle(timeline, { from, to, limit: 1_000_000 });
}
