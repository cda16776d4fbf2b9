import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds, ZERO } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import type { FailureId } from "../../../src/data/databases/failures.ts";
import { compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { configOfSetup } from "../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../src/drill/drillTypes.ts";
import { FAILURES } from "../../../src/drill/failureTable.ts";
import { ScriptedRun } from "../../../src/drill/scriptedRun.ts";
import { measureClients } from "../../../src/model/report/clientMeter.ts";
import { caseCount } from "../../support/cases.ts";
import { createRandomSetup } from "../../support/randomClusters.ts";
import { createPicker } from "../../support/seededPicker.ts";

/** Varies everything that shards share: the limit of open requests, the hedging budget, machines and healing. */
function createCase(seed: number) {
  const pick = createPicker(seed + 1_000);
  const { regions: _, ...cluster } = assertDefined(createRandomSetup(seed).cluster, "a cluster");
  const setup: ClusterSetup = {
    cluster: { ...cluster, processingCost: pick("0s", "0s", "0s", "1ms") },
    shards: {
      count: pick(1, 3, 5),
      machines: configOfSetup({ cluster }).cluster.replicaCount + 1,
      by: pick("hash", "nearness"),
      evenLoad: pick(true, false),
      routing: pick("nearest", "random", "leastBusy"),
      healAfter: pick(undefined, "1s"),
    },
    workload: {
      writesPerSecond: pick(10, 40),
      readsPerSecond: pick(0, 10),
      searchesPerSecond: pick(2, 10),
      arrivals: pick("even", "poisson"),
      maxInFlight: pick(3, 10, 200),
      clients: pick(1, 3),
      retries: pick(0, 0, 0, 2),
    },
  };
  return { setup, failure: pick<FailureId>("leader-pause", "leader-isolated", "follower-then-leader", "disk-loss") };
}

/** Plays a failure in a script that has had no event yet, and returns the report of the same run, event by event. */
function playBothWays(script: ScriptedRun, failure: FailureId) {
  script.wait(seconds(1));
  const { repair } = FAILURES[failure].play(script, { faultLength: seconds(3), absence: seconds(1) });
  script.act(...repair);
  script.wait(seconds(1));
  const compiled = compileScenario(script.toScenario({ title: "", about: "", view: { at: ZERO, speed: 1 } }));
  if (!compiled.ok) throw new Error(compiled.problem);
  return runScenario(compiled.value).report;
}

describe("a sharded run in batches", () => {
  const seeds = Array.from({ length: caseCount(300, 4) }, (_, at) => at + 1);
  it.each(seeds)("has the same history as event by event, with seed %i", (seed) => {
    const { setup, failure } = createCase(seed);
    const script = new ScriptedRun(setup, seed);
    const { runHash } = playBothWays(script, failure);
    expect(script.run.hash(), JSON.stringify(setup)).toBe(runHash);
  });

  it.each(seeds)("has the same history and clients without hedging and answer checks, with seed %i", (seed) => {
    const { setup, failure } = createCase(seed);
    const script = new ScriptedRun({ ...setup, workload: { ...setup.workload, hedgeAfter: "0s" } }, seed);
    const reportNow = measureClients(script.run);
    const { runHash, clients } = playBothWays(script, failure);
    expect([script.run.hash(), reportNow().clients], JSON.stringify(setup)).toEqual([runHash, clients]);
  });
});
