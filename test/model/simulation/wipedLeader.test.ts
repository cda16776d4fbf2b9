// A cluster that has elected a replica with an empty disk loses its data, but must keep accepting writes.
import { describe, expect, it } from "vitest";
import { millis } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { drawFaultSchedule } from "../../support/faultSpacing.ts";
import { createPicker } from "../../support/seededPicker.ts";

function run(parts: object, untilMs = 10_000) {
  let writesResume = false;
  const observer: Observer = {
    fact: ({ at, fact }) => {
      writesResume ||= fact.kind === "writeAcknowledged" && at > millis(untilMs - 1_000);
    },
  };
  const workload = { dataset: "colours", writesPerSecond: 10 };
  const scenario = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    workload,
    until: `${untilMs}ms`,
    ...parts,
  });
  const { report } = runScenario(scenario, [observer]);
  return { writesResume, liveness: report.verdicts.Liveness };
}

function runRandomWipes(seed: number) {
  const pick = createPicker(seed, 100);
  const replicas = ["r1", "r2", "r3", "r4", "r5"].slice(0, pick(2, 2, 3, 3, 4, 5));
  const wipes = replicas.slice(pick(0, 0, 0, 1, 2)).map((replica) => ({ at: "1s", do: "wipe", replica }));
  const { slots, endMs } = drawFaultSchedule(seed, 5, 1_200 + pick(0, 30, 100, 250));
  const later = slots.map(({ atMs, lastsMs }) => ({
    at: `${atMs}ms`,
    replica: pick(...replicas),
    ...pick<object>(
      { do: "transfer" },
      { do: "transfer" },
      { do: "wipe" },
      { do: "crash", for: `${lastsMs}ms` },
      { do: "isolate", for: `${lastsMs}ms` },
    ),
  }));
  const cluster = {
    replicas: replicas.length,
    mode: pick("quorum", "sync", "sync", "async"),
    fsyncTime: pick("0s", "0s", "20ms"),
    rules: { preVote: pick(false, true), checkQuorum: pick(false, true) },
  };
  const network = pick({}, { duplication: 0.1, reordering: 0.2 });
  return run({ seed, cluster, network, actions: [...wipes, ...later] }, endMs + 6_000);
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

  it("never blocks writes after random wipes and changes of leader", () => {
    for (let seed = 1; seed <= caseCount(500, 15); seed += 1)
      expect(runRandomWipes(seed), `seed ${seed}`).toMatchObject({ writesResume: true, liveness: { holds: true } });
  });
});
