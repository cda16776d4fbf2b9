// The read before a write must find every sibling, so that the write replaces all of them.
import { describe, expect, it } from "vitest";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { parseRunDocument, serializeRunDocument } from "../../../src/data/link/runDocument.ts";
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

function openDocument(text: string): { readonly inputs: RunInputs; readonly savedAgain: string } {
  const read = parseRunDocument(text);
  if (!read.ok) throw new Error(read.problem);
  return { inputs: read.content.inputs, savedAgain: serializeRunDocument(read.content) };
}

function buildDocument(model: number): string {
  return JSON.stringify({ version: 1, model, run: buildFile("siblings"), speed: 1 });
}

describe.each(["siblings", "newestModel", "mean"])("under the rule %s, a delete", (rule) => {
  it("removes a sibling that is older than the coordinator's version", () => {
    expect(listReplicasWithItem(playFile(buildFile(rule)))).toEqual([]);
  });

  it("leaves that sibling in a file that an earlier release exported", () => {
    expect(listReplicasWithItem(playFile({ ...buildFile(rule), inclusive: true }))).toEqual([2, 3]);
  });
});

it.each([
  [6, "fcbff5d7925ad0f3"],
  [7, "bb5d241a72064011"],
  [8, "bb5d241a72064011"],
  [10, "bb5d241a72064011"],
])("a link of model %i keeps its hash, also after it is saved again", (model, hash) => {
  const { inputs, savedAgain } = openDocument(buildDocument(model));
  expect(play(inputs).hash()).toBe(hash);
  expect(play(openDocument(savedAgain).inputs).hash()).toBe(hash);
});

it("a link of model 11 finds every sibling, also after it is saved again", () => {
  const { inputs, savedAgain } = openDocument(buildDocument(11));
  expect(listReplicasWithItem(play(inputs))).toEqual([]);
  expect(listReplicasWithItem(play(openDocument(savedAgain).inputs))).toEqual([]);
});

it("the option changes nothing when the last write wins", () => {
  const legacy = playFile(buildFile("lastWrite", { siblingLookup: "newerOnly" }));
  expect(playFile(buildFile("lastWrite")).hash()).toBe(legacy.hash());
});
