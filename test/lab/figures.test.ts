// The figures by which an engineer chooses W, a mode or a setting of a database: what each is, in runs small enough to count by hand.
import { describe, expect, it } from "vitest";
import { ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import type { ScenarioRun } from "../../src/data/scenarios/scenario.ts";
import { runScenario } from "../../src/lab/headless.ts";
import { Comparer } from "../../src/model/history/compare.ts";
import { MODEL_VERSION } from "../../src/model/protocol/config.ts";
import { buildFrame } from "../../src/model/watch/frame.ts";
import { cases } from "../support/cases.ts";
import { scenarioOf } from "./scenarioRun.ts";

const head = { format: "replicascope-scenario", version: 1, seed: 1 };
const colours = { dataset: "colours", clients: 3 };
const unled = { replicas: 3, mode: "leaderless", writeQuorum: 2, readQuorum: 2 };

function reportOf(file: object) {
  return runScenario(scenarioOf({ ...head, ...file })).report;
}

function compared({ config, commands, until }: ScenarioRun) {
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  const runs = [{ name: "it", inputs }];
  const comparer = new Comparer({ kind: "runs", from: ZERO, to: until, runs }, datasetByName);
  comparer.advance();
  return comparer.result?.[0]?.measures;
}

describe("acknowledged writes that are gone", () => {
  it("are one figure in the report, the verdict, a comparison and on the page, though a dead replica has most of them", () => {
    const scenario = scenarioOf({
      ...head,
      cluster: { replicas: 3, writeQuorum: 2, leader: "r1", rules: { logUpToDateCheck: false } },
      workload: { ...colours, writesPerSecond: 10 },
      actions: [
        { at: "2s", do: "refuseWrites", replica: "r3" },
        { at: "10s", do: "crash", replica: "leader" },
        { at: "10s", do: "crash", replica: "r2", for: "100ms" },
        { at: "10s", do: "acceptWrites", replica: "r3" },
      ],
      until: "12s",
    });
    const { report, state } = runScenario(scenario);
    const { lost, missing } = report.writes;
    // r3 lacks what was acknowledged in eight seconds, and makes r2 drop it.
    expect(lost).toBe(80);
    expect(missing).toBe(0);
    const kept = report.verdicts.AcknowledgedWritesKept;
    expect(kept).toMatchObject({ holds: false, count: lost });
    expect(kept?.message).toMatch(/^80 acknowledged writes are gone: only r1 and r2 had them\. /);
    expect(compared(scenario)).toMatchObject({ lost, missing });
    const travelled = { end: scenario.until, fact: 0, branch: 0 };
    const playback = { runId: 1, playing: false, playbackRate: 1, reachedRate: 1, failure: undefined, travelled };
    const { counters, doomedWrites } = buildFrame(state, playback);
    expect(counters.acknowledgedWritesLost).toBeLessThan(lost);
    expect(counters.acknowledgedWritesLost + doomedWrites).toBe(lost);
  });

  it("are missing, and not lost, while the only replica that has them is down and nobody leads", () => {
    const actions = [
      { at: "2s", do: "partition", groups: [["r1", "c1"], ["r2"], ["r3"]] },
      { at: "2500ms", do: "write", client: "c1", to: "r1", id: "coral", draft: 1 },
      { at: "3s", do: "crash", replica: "r1" },
    ];
    for (const cluster of [
      { replicas: 3, mode: "async", leader: "r1" },
      { ...unled, writeQuorum: 1 },
    ]) {
      const { writes } = reportOf({ cluster, workload: colours, actions, until: "3100ms" });
      expect(writes).toMatchObject({ acknowledged: 1, missing: 1, lost: 0 });
    }
  });
});

describe("the report’s operations", () => {
  it.each([1, 2, 3, 4].slice(0, cases(4, 1)))(
    "add up, however long an outage was and whoever tried again, seed %i",
    (seed) => {
      const file = {
        seed,
        cluster: seed % 2 === 0 ? unled : { replicas: 3, leader: "r1" },
        workload: { ...colours, writesPerSecond: 40, readsPerSecond: 20, arrivals: "poisson", maxOpen: 4 },
        actions: [
          { at: "1s", do: "write", client: "c1", to: "r1", id: "coral", draft: 1 },
          { at: "1s", do: "partition", groups: [["r1", "c1"], ["r2"], ["r3"]] },
          { at: "4s", do: "heal" },
          { at: "5s", do: "crash", replica: "r2" },
          { at: "5s", do: "crash", replica: "r3" },
        ],
        until: "6s",
      };
      const { attempted, acknowledged, failed, unknown, skipped, open } = reportOf(file).writes;
      expect(skipped).toBeGreaterThan(10);
      expect(open).toBeGreaterThan(0);
      expect(acknowledged + failed + unknown + skipped + open).toBe(attempted);
    },
  );

  it("name a delete of the script that its client left out", () => {
    const { report, leftOut } = runScenario(
      scenarioOf({
        ...head,
        cluster: { ...unled, readQuorum: 3 },
        workload: { ...colours, readsPerSecond: 100 },
        actions: [
          { at: "1s", do: "crash", replica: "r3" },
          { at: "2s", do: "delete", client: "c1", id: "coral" },
          { at: "2s", do: "search", client: "c2", text: "red" },
        ],
        until: "3s",
      }),
    );
    expect(report.writes).toMatchObject({ attempted: 1, skipped: 1 });
    expect(leftOut).toEqual([
      "c1 left out the delete of coral at 2 s: it had 16 operations open, the most that workload.maxOpen allows.",
      "c2 left out the search at 2 s: it had 16 operations open, the most that workload.maxOpen allows.",
    ]);
  });
});

describe("without a leader", () => {
  it("an answer is not stale that shows nothing of what an unknown delete took before it was forgotten", () => {
    const { reads, writes } = reportOf({
      cluster: {
        ...unled,
        writeQuorum: 3,
        readQuorum: 1,
        leaderless: { tombstoneGrace: "8s", antiEntropyInterval: "1s" },
      },
      workload: { ...colours, clients: 1 },
      actions: [
        { at: "1s", do: "write", client: "c1", id: "coral", draft: 1 },
        { at: "2s", do: "crash", replica: "r3", for: "3s" },
        { at: "2500ms", do: "delete", client: "c1", id: "coral" },
        { at: "13s", do: "setRates", readsPerSecond: 200 },
      ],
      until: "18s",
    });
    expect(writes.unknown).toBe(1);
    expect(reads.served).toBeGreaterThan(900);
    expect(reads.stale).toBe(0);
  });

  it.each([
    ["under way", "0s"],
    ["waiting until its coordinator has done its work", "60ms"],
  ])("nothing is promised while a write with the stamp of a wrong clock is %s", (_, processingCost) => {
    const slow = ["r2", "r3"].map((to) => ({ from: "r1", to, latency: { constant: "300ms" } }));
    const { verdicts, writes } = reportOf({
      cluster: { ...unled, writeQuorum: 1, readQuorum: 3, processingCost },
      network: { latency: { constant: "10ms" }, links: slow },
      workload: { ...colours, clients: 3 },
      actions: [
        { at: "1s", do: "refuseWrites", replica: "r1", for: "100ms" },
        { at: "1s", do: "clock", replica: "r1", offset: "60s", for: "100ms" },
        { at: "1050ms", do: "write", client: "c1", to: "r1", id: "coral", draft: 1 },
        { at: "2s", do: "write", client: "c2", to: "r2", id: "coral", draft: 2 },
      ],
      until: "10s",
    });
    expect(writes.lost).toBe(1);
    expect(verdicts.AcknowledgedWritesKept).toMatchObject({ promised: false, brokenPromise: false, count: 1 });
  });

  it.each([
    ["refuses writes", [{ at: "1s", do: "refuseWrites", replica: "r3", for: "12s" }]],
    [
      "is behind links that lose everything",
      ["r1", "r2"].flatMap((other) => [
        { at: "1s", do: "link", from: other, to: "r3", both: true, loss: 1 },
        { at: "13s", do: "link", from: other, to: "r3", both: true, reset: true },
      ]),
    ],
  ])("no delete is promised to last where a replica %s for longer than it is remembered", (_, faults) => {
    const { verdicts } = reportOf({
      cluster: { ...unled, leaderless: { tombstoneGrace: "10s", antiEntropyInterval: "1s" } },
      workload: { ...colours, clients: 1 },
      actions: [{ at: "2s", do: "delete", client: "c1", id: "coral" }, ...faults],
      until: "16s",
    });
    expect(verdicts.DeletedStaysDeleted).toMatchObject({
      promised: false,
      holds: false,
      brokenPromise: false,
      withdrawnBy: "r3 was away for longer than a delete is remembered",
    });
  });

  it("a delete is undone that leaves beside itself what its coordinator had not read", () => {
    const { verdicts } = reportOf({
      cluster: { ...unled, writeQuorum: 1, readQuorum: 1, leaderless: { conflictRule: "siblings" } },
      workload: colours,
      actions: [
        { at: "1s", do: "partition", groups: [["r1"], ["r2", "r3"]] },
        { at: "2s", do: "write", client: "c2", to: "r2", id: "coral", draft: 1 },
        { at: "3s", do: "delete", client: "c1", to: "r1", id: "coral" },
        { at: "5s", do: "heal" },
      ],
      until: "12s",
    });
    expect(verdicts.DeletedStaysDeleted).toMatchObject({
      count: 1,
      brokenPromise: false,
      withdrawnBy: "a write replaces only what its coordinator has read",
    });
  });

  it("a delete that is to be remembered for ten days is, when that is set during the run too", () => {
    const { verdicts } = reportOf({
      cluster: { ...unled, leaderless: { tombstoneGrace: "1s", antiEntropyInterval: "500ms" } },
      workload: colours,
      actions: [
        { at: "500ms", do: "setLeaderless", tombstoneGrace: "240h", hintedHandoff: false },
        { at: "1s", do: "crash", replica: "r3" },
        { at: "2s", do: "delete", client: "c1", id: "coral" },
        { at: "5s", do: "restart", replica: "r3" },
      ],
      until: "9s",
    });
    expect(verdicts.DeletedStaysDeleted).toMatchObject({ promised: true, holds: true });
  });

  it("a drift adds up from the moment it begins, and a run that the app kept goes its former way", () => {
    const file = {
      cluster: unled,
      workload: colours,
      actions: [
        { at: "100s", do: "clock", replica: "r1", drift: 0.01 },
        { at: "100100ms", do: "write", client: "c1", to: "r1", id: "coral", draft: 1 },
        { at: "100500ms", do: "write", client: "c2", to: "r2", id: "coral", draft: 2 },
      ],
      until: "102s",
    };
    // After a tenth of a second the clock is a millisecond ahead, and not a whole second.
    expect(reportOf(file).writes).toMatchObject({ acknowledged: 2, lost: 0 });
    const kept = reportOf({ ...file, inclusive: true });
    expect(kept.writes).toMatchObject({ acknowledged: 2, lost: 1 });
    expect(reportOf({ ...file, clocks: "sinceZero" }).runHash).toBe(kept.runHash);
  });

  it("a replica whose clock has forgotten a delete before it comes does not confirm it", () => {
    const file = {
      cluster: unled,
      workload: colours,
      actions: [
        { at: "500ms", do: "clock", replica: "r1", offset: "10min" },
        { at: "1s", do: "isolate", replica: "r3", for: "3s" },
        { at: "2s", do: "delete", client: "c2", to: "r2", id: "coral" },
      ],
      until: "4500ms",
    };
    expect(reportOf(file).writes).toMatchObject({ acknowledged: 0, unknown: 1 });
    expect(reportOf({ ...file, clocks: "sinceZero" }).writes).toMatchObject({ acknowledged: 1, unknown: 0 });
  });
});

it("bounded reads are not refused where a clock has only begun to run fast", () => {
  const file = {
    cluster: { leader: "r1", readPolicy: "bounded" },
    network: { latency: { constant: "10ms" } },
    workload: { dataset: "colours", readsPerSecond: 10 },
    actions: [{ at: "60s", do: "clock", replica: "r2", drift: 0.01 }],
    until: "61s",
  };
  // A replica that refuses a read sends its client on to the leader.
  expect(reportOf(file).latencyMs.client.read.max).toBe(20);
  expect(reportOf({ ...file, clocks: "sinceZero" }).latencyMs.client.read.max).toBeGreaterThan(20);
});
