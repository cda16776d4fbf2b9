// Histories that are not linearizable although W + R > N and read repair is blocking, and what the verdict says of them.

import { describe, expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { getVersions, setVersions } from "../../../src/model/leaderless/versionStore.ts";
import { attachMonitor, monitorOf } from "../../../src/model/observers/monitor.ts";
import type { StoredVersion } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { CHECKERS_WITHOUT_VIEW, listViolatedGuarantees } from "../../support/leaderlessRuns.ts";
import { act } from "../controller/controllerRuns.ts";

const ITEM = "umbrella";

function judge(leaderless: object, actions: readonly object[]) {
  const { state } = runScenario(
    compileTestScenario({
      ...{ format: "replicascope-scenario", version: 1, until: "14s", actions },
      cluster: { mode: "leaderless", leaderless: { readRepair: "blocking", ...leaderless } },
      network: { latency: { constant: "10ms" } },
      workload: { dataset: "colours", clients: 3 },
    }),
  );
  const verdicts = monitorOf(state).listVerdicts(state);
  expect(verdicts.filter(({ brokenPromise }) => brokenPromise)).toEqual([]);
  return verdicts.find(({ name }) => name === "Linearizability");
}

const write = (second: number, client: string, text: string) => act(second, "write", "", { client, id: ITEM, text });
const remove = (second: number, client: string) => act(second, "delete", "", { client, id: ITEM });
const read = (second: number, client: string) => act(second, "read", "", { client, id: ITEM });

describe("after a tombstone has expired", () => {
  const SHORT_GRACE = { tombstoneGrace: "2s", antiEntropyInterval: "200ms" };
  /** r3 keeps the first value, and misses both the second value and the delete. */
  const missDelete = (fault: string) => [
    write(1, "c1", "red"),
    act(2, fault, "r3", { for: "6s" }),
    write(3, "c1", "blue"),
    // The acknowledgement is lost, so the last write that has ended is the second value and not the delete.
    act(4, "cut", "", { from: "r1", to: "c1", for: "1s" }),
    remove(4, "c1"),
    read(11, "c1"),
  ];

  it.each(["crash", "refuseWrites", "isolate"])("a value that a %s has preserved violates no guarantee", (fault) => {
    expect(judge(SHORT_GRACE, missDelete(fault))).toMatchObject({
      count: 1,
      withdrawnBy: expect.stringContaining("tombstones"),
    });
  });

  it("the same history is linearizable while the tombstone lasts", () => {
    expect(judge({ ...SHORT_GRACE, tombstoneGrace: "60s" }, missDelete("crash"))).toMatchObject({
      promised: true,
      count: 0,
    });
  });
});

describe.each(["siblings", "newestModel", "mean"])("under the rule %s", (conflictRule) => {
  it("a change to lastWrite lets a concurrent delete win, although nobody writes", () => {
    const verdict = judge({ conflictRule }, [
      write(0.5, "c1", "green"),
      write(1, "c1", "red"),
      remove(1.005, "c2"),
      read(2, "c1"),
      act(3, "setLeaderless", "", { conflictRule: "lastWrite" }),
      read(4, "c1"),
    ]);
    expect(verdict).toMatchObject({ promised: true, count: 1, withdrawnBy: "concurrent versions are kept" });
  });

  it("a delete can uncover an older sibling, without any change of settings", () => {
    const delay = (second: number, from: string, to: string, of: string, by: string) =>
      act(second, "message", "", { action: "delay", from, to, of, by });
    const verdict = judge({ conflictRule, hintedHandoff: false, antiEntropyInterval: "60s" }, [
      // Red stays on r1 until 1.8 s, so neither the write of blue nor the delete reads it.
      write(1, "c1", "red"),
      ...["r2", "r3"].map((to) => delay(1.035, "r1", to, "store", "700ms")),
      write(1.2, "c2", "blue"),
      delay(1.225, "r1", "r2", "heldVersions", "1s"),
      remove(1.5, "c3"),
      delay(1.525, "r1", "r3", "heldVersions", "1s"),
      // The delete stays on r3 until both writes are acknowledged, and a read has returned blue.
      ...["r1", "r2"].map((to) => delay(1.535, "r3", to, "store", "1s")),
      read(2, "c1"),
      delay(2.025, "r3", "r1", "heldVersions", "1s"),
      read(4, "c1"),
    ]);
    expect(verdict).toMatchObject({ count: 1, withdrawnBy: "concurrent versions are kept" });
  });
});

it("a read from before read repair was blocking binds no later read", () => {
  const verdict = judge({ readRepair: "off", hintedHandoff: false, antiEntropy: false }, [
    ...["r2", "r3"].map((name) => act(0.5, "refuseWrites", name, { for: "1s" })),
    write(1, "c1", "red"),
    read(3, "c1"),
    act(4, "setLeaderless", "", { readRepair: "blocking" }),
    act(4, "crash", "r1", { silent: false }),
    read(5, "c1"),
  ]);
  expect(verdict).toMatchObject({ count: 1, withdrawnBy: "read repair is not blocking" });
});

it("an old value that returns before any tombstone has expired violates the guarantee", () => {
  const { config, commands } = compileTestScenario({
    ...{ format: "replicascope-scenario", version: 1, until: "9s" },
    cluster: { mode: "leaderless", leaderless: { readRepair: "blocking", antiEntropy: false } },
    workload: { dataset: "colours", clients: 1 },
    actions: [
      ...[write(1, "c1", "red"), write(2, "c1", "blue")],
      ...[act(3, "cut", "", { from: "r1", to: "c1" }), remove(3, "c1"), act(4, "heal"), read(8, "c1")],
    ],
  });
  const run = new InlineRun(config, datasetByName("colours"));
  const monitor = attachMonitor(run.state, CHECKERS_WITHOUT_VIEW);
  const peers = [...run.replicas.values()].filter((replica) => replica.role === "peer");
  let redVersions: readonly StoredVersion[] = [];
  for (const { at, command } of commands) {
    run.runUntil(at);
    if (at === seconds(2)) redVersions = peers.slice(0, 1).flatMap((peer) => getVersions(peer, ITEM));
    // This stands for a bug in the replicas.
    if (command.kind === "read") for (const peer of peers) setVersions(peer, ITEM, redVersions);
    run.command(command);
  }
  run.runFor(config.workload.clientTimeout);
  expect(listViolatedGuarantees({ run, monitor })).toContain("Linearizability");
});
