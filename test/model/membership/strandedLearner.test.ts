// A deposed leader confirms a cancellation, although the next leader has the new learner.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { committedMembers } from "../../../src/model/cluster/membership.ts";
import { createRun, replay } from "../../../src/model/history/replay.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";

function membersAtEnd(cancelledAt: string) {
  const { config, commands, until } = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster: { replicas: 2, leader: "r1", mode: "async", controller: {} },
    network: { latency: { constant: "10ms" } },
    workload: { dataset: "colours" },
    actions: [
      { at: "1s", do: "isolate", replica: "r1", for: "3s" },
      { at: "2500ms", do: "addReplica" },
      { at: cancelledAt, do: "crash", replica: "r2", silent: true, for: "600ms" },
      { at: cancelledAt, do: "cancelOrder" },
    ],
    until: "8s",
  });
  const inputs = { config, commands };
  const dataset = datasetByName("colours");
  const run = replay(inputs, dataset, until, createRun(inputs, dataset));
  return committedMembers(assertDefined(run.clusters[0], "the cluster").state);
}

describe.each([
  ["is committed after its shutdown", "2525ms"],
  ["was committed before the cancellation", "2555ms"],
])("a learner that %s", (_, cancelledAt) => {
  it("is removed again", () => {
    expect(membersAtEnd(cancelledAt)).toEqual({ voters: [1, 2], learners: [] });
  });
});
