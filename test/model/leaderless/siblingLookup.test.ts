// The read before a write must find every sibling, so that the write replaces all of them.
import { describe, expect, it } from "vitest";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { getVersions } from "../../../src/model/leaderless/versionStore.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";

const ITEM = "umbrella";

/** r2 and r3 get the older of two concurrent writes. r1 has only the newer one when it coordinates the delete. */
function buildFile(conflictRule: string, cluster: object = {}): object {
  const leaderless = { conflictRule, askBeforeWriting: true, hintedHandoff: false, antiEntropy: false };
  return {
    ...{ format: "replicascope-scenario", version: 1, until: "5s" },
    cluster: { mode: "leaderless", replicas: 4, writeQuorum: 2, readQuorum: 2, leaderless, ...cluster },
    workload: { dataset: "colours", clients: 2 },
    actions: [
      { at: "0.1s", do: "partition", groups: [["r1", "r4", "c1"]] },
      { at: "0.5s", do: "write", client: "c2", id: ITEM, text: "red" },
      { at: "1s", do: "write", client: "c1", id: ITEM, text: "blue" },
      { at: "3s", do: "crash", replica: "r4" },
      { at: "3s", do: "heal" },
      { at: "4s", do: "delete", client: "c1", id: ITEM },
    ],
  };
}

function play({ config, commands }: Pick<RunInputs, "config" | "commands">): InlineRun {
  const run = new InlineRun(config, datasetByName("colours"));
  for (const { at, command } of commands) {
    run.runUntil(at);
    run.command(command);
  }
  run.runFor(config.workload.clientTimeout);
  return run;
}

function playFile(file: object): InlineRun {
  return play(compileTestScenario(file));
}

function listReplicasWithItem({ replicas }: InlineRun): readonly number[] {
  return [...replicas.values()]
    .filter((replica) => replica.role === "peer" && getVersions(replica, ITEM).some(({ item }) => item !== undefined))
    .map(({ id }) => id);
}

describe.each(["siblings", "newestModel", "mean"])("under the rule %s, a delete", (rule) => {
  it("removes a sibling that is older than the coordinator's version", () => {
    expect(listReplicasWithItem(playFile(buildFile(rule)))).toEqual([]);
  });

  it("removes that sibling in a file that an earlier release exported", () => {
    const exported = { ...buildFile(rule, { siblingLookup: "newerOnly" }), inclusive: true };
    expect(listReplicasWithItem(playFile(exported))).toEqual([]);
  });
});
