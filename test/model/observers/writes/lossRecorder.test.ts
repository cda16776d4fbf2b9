// Tests the causes of lost writes whose acknowledgement is still on its way when a replica fails.
import { expect, it } from "vitest";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { createRun, replay } from "../../../../src/model/history/replay.ts";
import type { LossKind } from "../../../../src/model/protocol/requests/causes.ts";
import { measureCauses } from "../../../../src/model/report/causeMeter.ts";
import { REPORT_MONITORING } from "../../../../src/model/report/measureRun.ts";
import { compileTestScenario } from "../../../cli/scenarioHelpers.ts";

/** r1 acknowledges one write shortly after 1 s, and the reply takes `delay`. */
function listCauses(cluster: object, faults: readonly object[], delay: string): readonly LossKind[] {
  const { config, commands, until } = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster,
    network: { links: [{ from: "r1", to: "c1", latency: { constant: delay } }] },
    workload: { embedding: "onlyLetters", clients: 1, clientTimeout: "5s", findLeaderAfter: "0s" },
    actions: [{ at: "1s", do: "write", id: "tent", text: "a tent", to: "r1" }, ...faults],
    until: "8s",
  });
  const [inputs, dataset] = [{ config, commands }, datasetByName(config.workload.dataset)];
  const run = createRun(inputs, dataset, REPORT_MONITORING);
  const explain = measureCauses(run);
  replay(inputs, dataset, until, run);
  return explain(() => true).losses.map(({ kind }) => kind);
}

const crash = { at: "1100ms", do: "crash", replica: "r1", for: "300ms" };
const wipe = { at: "1100ms", do: "wipe", replica: "r1" };
const inMemory = { rules: { persistLog: false } };
const single = { replicas: 1, leader: "r1" };
const leaderless = { replicas: 1, mode: "leaderless" };
const lyingDisk = { at: "500ms", do: "disk", replica: "r1", lies: true, syncTime: "2s" };
const cuts = ["r2", "r3"].map((to) => ({ at: "990ms", do: "cut", from: "r1", to }));

it.each<[string, object, object[], LossKind]>([
  ["a restart of the only replica", { ...single, ...inMemory }, [crash], "emptyRestart"],
  ["a restart under a controller", { ...single, ...inMemory, preset: "redis-sentinel" }, [crash], "emptyRestart"],
  ["a leaderless restart", { ...leaderless, ...inMemory }, [crash], "emptyRestart"],
  ["the loss of the only disk", single, [wipe], "diskLost"],
  ["the loss of a leaderless disk", leaderless, [wipe], "diskLost"],
  ["a lying disk of the only replica", single, [lyingDisk, crash], "unknown"],
  ["an isolated leader", { leader: "r1", mode: "async" }, cuts, "isolatedLeader"],
])("finds the same cause for %s, whenever the acknowledgement arrives", (_, cluster, faults, kind) => {
  const causes = ["10ms", "200ms", "3s"].map((delay) => listCauses(cluster, faults, delay));
  expect(causes).toEqual([[kind], [kind], [kind]]);
});
