import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { millis, seconds, toSeconds } from "../../../src/base/units.ts";
import { buildDrillClusters } from "../../../src/cli/drill/drillColumns.ts";
import { planDrill } from "../../../src/drill/drillPlan.ts";
import { caseCount, isLongSuite } from "../../support/cases.ts";
import { REAL_PRESETS } from "../adapters/realDatabases.ts";
import { nameCell, readRecording } from "../scoring/recording.ts";
import { buildPrediction, checkNewFile, checkUnseen, explainMismatch } from "./evidenceFiles.ts";
import { planBatch } from "./planBatch.ts";
import { readRealOptions } from "./realOptions.ts";

/** Planning simulates each failure, so outside the long suite the drill has only the failures in `needed`. */
function plan(line: string, needed?: readonly string[]) {
  const request = readRealOptions(line.split(" "));
  const column = assertDefined(planDrill(buildDrillClusters(request)).columns[0], "a column");
  const cells = column.cells.filter(({ id }) => isLongSuite || (needed?.includes(id) ?? true));
  return planBatch({ ...column, cells }, request);
}

const planOne = (line: string) => assertDefined(plan(line).runs[0], "a run").plan;
const names = (hosts: readonly { name: string }[]) => hosts.map(({ name }) => name);

describe("the real runs of a drill", () => {
  it.each(REAL_PRESETS.slice(0, caseCount(REAL_PRESETS.length, 2)))(
    "are all in the recording of %s with its defaults",
    (preset) => {
      // The rig recorded Cassandra with faults of 10 s.
      const batch = plan(`--preset ${preset}${preset === "cassandra" ? " --fault-length 10s" : ""}`);
      const recording = readRecording(`${preset.replace("-sentinel", "")}-defaults`);
      expect(recording.cells.map(nameCell)).toEqual(batch.runs.map(({ cell }) => nameCell(cell)));
      expect(recording.settings).toEqual(batch.control.plan.layout.settings);
      expect(batch.control.plan.steps).toEqual([]);
    },
  );

  it.each([
    ["leader-crash", "kill r1, restart r1"],
    ["leader-pause", "pause r1, resume r1"],
    ["follower-pause", "pause r2, resume r2"],
    ["leader-isolated", "isolate r1, heal"],
    ["follower-then-leader", "kill r2, kill r1, restart r2, restart r1"],
    ["controller-down", "crashController, restartController"],
    ["disk-loss", "powerOff r1, wipe r1"],
  ])("take the faults of %s from its scenario", (failure, expected) => {
    const { steps, repairAt } = planOne(`--preset redis-sentinel --failure ${failure}`);
    expect(steps.map((step) => ("host" in step ? `${step.do} ${step.host}` : step.do)).join(", ")).toBe(expected);
    expect(repairAt).toBe(steps.at(-1)?.at);
  });

  it("take their settings from the database's table, after its corrections", () => {
    const { layout } = planOne("--preset patroni --set ttl=25 --set cluster.replicas=3 --failure leader-crash");
    expect(layout.settings).toMatchObject({ ttl: 25, loop_wait: 5, retry_timeout: 10, synchronous_mode: false });
    expect([names(layout.replicas), names(layout.controllers)]).toEqual([["r1", "r2", "r3"], ["controller1"]]);
  });

  it("do not add the restart time to a server's own start", () => {
    const line = "--preset opensearch --failure rolling-restart";
    expect(planOne(line).steps).toMatchObject([{ downtime: millis(1) }]);
    expect(planOne(`${line} --set cluster.restartTime=20s`).steps).toMatchObject([{ downtime: seconds(15) }]);
  });

  it("take an ordinary option that a setting stands for", () => {
    expect(planOne("--preset mongodb --set cluster.mode=async --failure leader-crash").layout.settings).toMatchObject({
      "writeConcern.w": 1,
    });
  });

  it("fail a machine with and without the controller's leader on it", () => {
    const { runs } = plan(
      "--preset patroni --set cluster.replicas=3 --set cluster.controller.members=shared --failure leader-crash",
    );
    const leads = runs.map(({ cell, plan }) => [
      cell.ledController,
      plan.layout.controllers[0]?.name === plan.layout.replicas[0]?.name,
    ]);
    expect(leads).toEqual([
      ["no", false],
      ["yes", true],
    ]);
  });

  it("move the fault with each repetition, and keep a longer fault for a slow recovery", () => {
    const { runs } = plan("--preset etcd --failure leader-crash --runs 3");
    expect(new Set(runs.map(({ plan }) => plan.steps[0]?.at)).size).toBe(3);
    expect(runs.map(({ longer }) => longer && toSeconds(longer.faultLength))).toEqual([30, 30, 30]);
  });

  it("place shards, and say which failure a built-in controller cannot have", () => {
    const batch = plan(
      "--preset opensearch --set number_of_shards=2 --set shards.machines=3 --set cluster.controller.members=shared",
      ["controller-down", "leader-restart"],
    );
    expect(batch.control.plan.layout.shards).toEqual([
      ["m1", "m2"],
      ["m2", "m3"],
    ]);
    expect(batch.omitted).toEqual([expect.stringContaining("controller-down was not run")]);
  });

  it("give Cassandra its settings and a ring, and say why it cannot lose a disk", () => {
    const batch = plan("--preset cassandra --set nodes=4 --set replication_factor=2 --set consistency=ONE", [
      "disk-loss",
      "leader-restart",
    ]);
    const { settings, shards } = batch.control.plan.layout;
    expect(settings).toEqual({ replication_factor: 2, consistency: "ONE", hinted_handoff_enabled: true });
    expect(shards.map((names) => names.join())).toEqual(["m1,m2", "m2,m3", "m3,m4", "m4,m1"]);
    expect(batch.omitted).toEqual([expect.stringMatching(/disk-loss was not run.*replace_address/)]);
  });

  it.each([
    ["--preset cassandra --set replication={'a':2,'b':2}", "only one data centre"],
    ["--preset cassandra --set shards.count=2 --set shards.machines=4", "Use --set nodes=4"],
    ["--preset cassandra --set commitlog_sync=batch", "Remove commitlog_sync"],
    ["--preset cassandra --failure disk-loss", "replace_address"],
    ["--set cluster.replicas=3", "no real server"],
    ["--preset patroni --set cluster.controller.promotionTime=5s", "cannot reproduce cluster.controller.promotionTime"],
    ["--preset etcd --set network.loss=0.1", "cannot reproduce network.loss"],
    ["--preset etcd --set cluster.mode=async", "cannot reproduce cluster.mode"],
    ["--preset opensearch --set shards.count=2 --set shards.zones=2", "cannot reproduce shards.zones"],
    ["--preset mongodb --set shards.count=2", "cannot shard this database"],
    ["--preset etcd --set cluster.heartbeatInterval=50ms", "would not accept"],
    ["--preset etcd --set workload.readsPerSecond=1", "do not read single items"],
    ["--preset etcd --set cluster.replicas=9", "limit is 7"],
    ["--preset patroni --set ttl=450 --failure leader-crash", "limit is 300 s"],
    ["--preset etcd --failure controller-down", "does not apply to etcd (no controller)"],
    ["--preset etcd --failure crash", "--failure: unknown failure"],
    ["--preset etcd --max-wrong-answers 1s", "--max-wrong-answers: the rig does not search etcd"],
    ["--preset etcd --update-rate-limit 64", "etcd has no such setting"],
    ["--preset qdrant --update-rate-limit 0", "is not a limit"],
    ["--preset etcd --fault-length 0s", "out of range"],
    ["--preset etcd --fault-length 10min", "out of range"],
    ["--preset etcd --find-loss", "Use it with npm run drill"],
    ["--preset etcd --record ../x", "is not a name"],
    ["--preset etcd --record a --predict a", "cannot be combined"],
  ])("are refused for %s", (line, problem) => {
    expect(() => plan(line)).toThrow(problem);
  });
});

describe("a new recording or prediction", () => {
  const batch = plan("--preset etcd --failure leader-crash");

  it.each(["record", "predict"] as const)("never replaces or follows a recording with --%s", (flag) => {
    expect(() => checkNewFile(flag, "etcd-defaults", [batch])).toThrow("is never replaced");
    expect(() => checkNewFile(flag, "unused-name", [batch])).not.toThrow();
  });

  it.each([
    "etcd",
    "etcd --set election-timeout=1000 --set cluster.restartTime=1s",
    "pgvector --set synchronous_mode=on",
    "redis-sentinel --set min-replicas-to-write=0",
  ])("cannot predict the recorded setup %s, even in a fresh clone", (setup) => {
    const recorded = plan(`--preset ${setup} --failure leader-crash`);
    expect(() => checkUnseen("again", recorded, "no-such-folder")).toThrow("has already run for real");
  });

  it("must test its prediction in full", () => {
    const prediction = buildPrediction(batch, 1);
    const explain = (line: string) => explainMismatch(prediction, plan(`--preset etcd ${line}`));
    expect(explain("--failure leader-crash --runs 3")).toBeUndefined();
    expect(explain("--failure leader-crash")).toContain("3 runs");
    expect(explain("--failure leader-pause --runs 3")).toContain("other failures");
    expect(explain("--failure leader-crash --runs 3 --set election-timeout=2000")).toContain("another setup");
    expect(explain("--failure leader-crash --runs 3 --fault-length 10s")).toBeUndefined();
    expect(explain("--failure leader-crash --runs 3 --fault-length 12s")).toContain("another --fault-length");
  });

  it("holds one cluster", () => {
    expect(() => checkNewFile("record", "unused-name", [batch, batch])).toThrow("one cluster");
  });
});
