// A cluster that has elected a replica with an empty disk loses its data, but must keep accepting writes.
import { describe, expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { createPicker } from "../../support/seededPicker.ts";

function run(parts: object) {
  let writesResume = false;
  const observer: Observer = {
    fact: ({ at, fact }) => {
      writesResume ||= fact.kind === "writeAcknowledged" && at > seconds(9);
    },
  };
  const workload = { dataset: "colours", writesPerSecond: 10 };
  const scenario = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    workload,
    until: "10s",
    ...parts,
  });
  const { report } = runScenario(scenario, [observer]);
  return { writesResume, liveness: report.verdicts.Liveness };
}

function randomWipes(seed: number): object {
  const pick = createPicker(seed, 100);
  const replicas = ["r1", "r2", "r3", "r4", "r5"].slice(0, pick(2, 2, 3, 3, 4, 5));
  const wipes = replicas.slice(pick(0, 0, 0, 1, 2)).map((replica) => ({ at: "1s", do: "wipe", replica }));
  const later = [1_200, 2_000, 2_600, 3_200, 3_800].map((at) => ({
    at: `${at + pick(0, 30, 100, 250)}ms`,
    replica: pick(...replicas),
    ...pick<object>(
      { do: "transfer" },
      { do: "transfer" },
      { do: "wipe" },
      { do: "crash", for: "300ms" },
      { do: "isolate", for: "340ms" },
    ),
  }));
  const cluster = {
    replicas: replicas.length,
    mode: pick("quorum", "sync", "sync", "async"),
    fsyncTime: pick("0s", "0s", "20ms"),
    copying: pick("pipelined", "repeated"),
    rules: { preVote: pick(false, true), checkQuorum: pick(false, true) },
  };
  return { seed, cluster, network: pick({}, { duplication: 0.1, reordering: 0.2 }), actions: [...wipes, ...later] };
}

describe("a replica that was elected with an empty disk", () => {
  const actions = [
    { at: "1s", do: "wipe", replica: "r1" },
    { at: "1s", do: "wipe", replica: "r2" },
    { at: "2s", do: "transfer", replica: "r2" },
  ];

  it("follows the next leader", () => {
    expect(run({ cluster: { replicas: 2 }, actions })).toMatchObject({ writesResume: true, liveness: { holds: true } });
  });

  it("blocks all writes in a legacy run, which violates liveness", () => {
    const cluster = { replicas: 2, wipedLeader: "stalls" };
    expect(run({ cluster, actions })).toMatchObject({ writesResume: false, liveness: { holds: false } });
  });

  it("never blocks writes after random wipes and changes of leader", () => {
    for (let seed = 1; seed <= caseCount(500, 15); seed += 1)
      expect(run(randomWipes(seed)), `seed ${seed}`).toMatchObject({ writesResume: true, liveness: { holds: true } });
  });
});
