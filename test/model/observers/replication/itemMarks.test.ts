// Checks the marks that the stage draws for items: none in a healthy cluster, and the right ones after each fault.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, clientIds, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { listConflictedItems, versionsOnDisks } from "../../../../src/model/observers/leaderless/concurrentVersions.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import {
  MAX_APPLIED_ITEMS,
  MAX_MARKS_OUTSIDE_SAMPLE,
  PointSampler,
  SAMPLE_SIZE,
} from "../../../../src/model/observers/replication/itemMarks.ts";
import { ItemLedger } from "../../../../src/model/observers/replication/itemStates.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../../../src/model/protocol/dataset.ts";
import { ITEM_MARKS, type ItemMark, type ItemPoints } from "../../../../src/model/protocol/replication/itemPoints.ts";
import {
  INITIAL_HOLDINGS_CURSOR,
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
} from "../../../../src/model/protocol/replication/replicaContents.ts";
import { runWithDataChurn } from "../../../support/dataChurnRun.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const PROBLEMS = ["missing", "stale", "atRisk", "lost"] as const;
const QUESTION = { cursor: INITIAL_HOLDINGS_CURSOR, hidesLosses: false };

function startRun(cluster: Partial<ClusterConfig>, writesPerSecond = 20, dataset = datasetByName("products")) {
  const config = defaultRun(7);
  const leader = cluster.mode === "leaderless" ? {} : { initialLeader: r1 };
  const workload = { ...config.workload, writesPerSecond };
  const run = withMonitor(
    new InlineRun({ ...config, cluster: { ...config.cluster, ...leader, ...cluster }, workload }, dataset),
  );
  run.runUntil(seconds(0.5));
  return run;
}

function readPoints(run: InlineRun, hidesLosses = false): ItemPoints {
  return new PointSampler().read(run.state, { ...QUESTION, hidesLosses });
}

/** For each replica, the kinds of marks other than grey dots. */
function listProblems({ replicas }: ItemPoints): readonly (readonly ItemMark[])[] {
  return replicas.map(({ counts }) => PROBLEMS.filter((mark) => counts[mark] > 0));
}

function listMarkedIds({ replicas, updates }: ItemPoints, slot: number, mark: ItemMark): readonly string[] {
  return updates.ids.filter((_, position) => replicas[slot]?.marks[position] === ITEM_MARKS.indexOf(mark));
}

function createLargeDataset(size: number): DatasetContent {
  const items = Array.from({ length: size }, (_, row) => {
    const payload = { kind: "row" as const, name: `Row ${row}`, text: "" };
    return {
      id: `row-${row}`,
      drafts: [{ text: "", payload, embedding: Float32Array.of(Math.cos(row), Math.sin(row)) }],
    };
  });
  return { name: "products", label: "Rows", similarity: "", dimension: 2, initialCount: 0.9 * size, items };
}

describe("item marks", () => {
  it.each(["asynchronous", "quorum", "synchronous", "leaderless"] as const)(
    "never appear in a healthy %s cluster at 200 writes a second",
    (mode) => {
      const run = startRun({ mode }, 200);
      const sampler = new PointSampler();
      let question = QUESTION;
      while (run.state.now < seconds(1.7)) {
        run.step();
        const points = sampler.read(run.state, question);
        question = { ...question, cursor: points.cursor };
        expect(listProblems(points).flat(), `at ${run.state.now}`).toEqual([]);
        for (const { applied } of points.replicas) expect(applied.length).toBeLessThanOrEqual(MAX_APPLIED_ITEMS);
      }
    },
  );

  it("appear at once on a replica that nothing can reach, and go once it has caught up", () => {
    const run = startRun({ mode: "quorum" }, 60);
    run.command({ kind: "partition", groups: [[r1, r2, ...clientIds(3)], [r3]] });
    run.runUntil(seconds(1.3));
    expect(listProblems(readPoints(run))).toEqual([[], [], ["missing", "stale"]]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(3));
    expect(listProblems(readPoints(run))).toEqual([[], [], []]);
  });

  it("appear on a slow replica only from a lag of one second", () => {
    const run = startRun({ mode: "quorum" }, 60);
    run.command({ kind: "lag", replicaId: r3, delay: seconds(3) });
    run.runUntil(seconds(1.4));
    expect(listProblems(readPoints(run))).toEqual([[], [], []]);
    run.runUntil(seconds(2));
    expect(listProblems(readPoints(run))).toEqual([[], [], ["missing", "stale"]]);
  });

  it("show writes at risk on the old leader, and as lost everywhere after healing, unless losses are hidden", () => {
    const run = startRun({ mode: "asynchronous" });
    run.command({
      kind: "partition",
      groups: [
        [r1, ...clientIds(3)],
        [r2, r3],
      ],
    });
    run.runUntil(seconds(3));
    const idsAtRisk = listMarkedIds(readPoints(run), 0, "atRisk");
    expect(listProblems(readPoints(run))).toEqual([["atRisk"], [], []]);
    expect(listProblems(readPoints(run, true))).toEqual([[], [], []]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(4));
    expect(listProblems(readPoints(run))).toEqual([["lost"], ["lost"], ["lost"]]);
    expect(idsAtRisk).toEqual(
      expect.arrayContaining([assertDefined(listMarkedIds(readPoints(run), 1, "lost")[0], "an id")]),
    );
    expect(listProblems(readPoints(run, true))).toEqual([[], [], []]);
  });

  it("show only the writes at risk on a leader that is down", () => {
    const run = startRun({ mode: "asynchronous", electionTimers: "manual" });
    run.command({
      kind: "partition",
      groups: [
        [r1, ...clientIds(3)],
        [r2, r3],
      ],
    });
    run.runUntil(seconds(1));
    run.command({ kind: "crash", replicaId: r1 });
    run.runUntil(seconds(1.01));
    expect(listProblems(readPoints(run))).toEqual([["atRisk"], [], []]);
    expect(readPoints(run).replicas[0]?.counts.held).toBe(0);
  });

  it("leave both versions of a conflict grey", () => {
    const run = startRun({ mode: "leaderless", writeQuorum: 1, readQuorum: 1 }, 100);
    run.command({
      kind: "partition",
      groups: [
        [r1, clientId(1)],
        [r2, r3, clientId(2), clientId(3)],
      ],
    });
    run.runUntil(seconds(4));
    const conflicts = listConflictedItems(versionsOnDisks(run.state), run.state).map(({ id }) => id);
    expect(conflicts.length).toBeGreaterThan(5);
    const points = readPoints(run);
    for (const slot of [0, 1, 2]) {
      const amberIds = [...listMarkedIds(points, slot, "stale"), ...listMarkedIds(points, slot, "missing")];
      expect(amberIds.length).toBeGreaterThan(0);
      expect(amberIds.filter((id) => conflicts.includes(id))).toEqual([]);
    }
  });

  it("leave out stand-ins", () => {
    const { replicas } = readPoints(startRun({ mode: "leaderless", standIns: 2 }));
    expect(replicas.map((replica) => replica.replicaId)).toEqual(replicaIds(3));
  });

  it("agree with the map under random faults, and leave the run unchanged", () => {
    const statesByMark: Partial<Record<ItemMark, readonly ReplicaItemState[]>> = {
      missing: ["missing", "onItsWay"],
      stale: ["outdated", "ghost", "onItsWay"],
      lost: ["lost"],
    };
    let [events, checkedMarks] = [0, 0];
    const observed = runWithDataChurn(3, seconds(4), (run) => {
      events += 1;
      if (events % 50 !== 0) return;
      const points = readPoints(run);
      const map = new ItemLedger(1).holdings(run.state, monitorOf(run.state).truth, INITIAL_HOLDINGS_CURSOR);
      for (const [slot, { itemStates }] of map.replicas.entries())
        for (const mark of ["missing", "stale", "lost"] as const)
          for (const id of listMarkedIds(points, slot, mark)) {
            checkedMarks += 1;
            expect(statesByMark[mark]).toContain(REPLICA_ITEM_STATES[itemStates[map.updates.ids.indexOf(id)] ?? 0]);
          }
    });
    expect(checkedMarks).toBeGreaterThan(0);
    expect(observed.hash()).toBe(runWithDataChurn(3, seconds(4), () => undefined).hash());
  });
});

describe("applied items", () => {
  it("are reported once for each replica, first for the leader", () => {
    const run = startRun({ mode: "quorum" }, 2);
    const sampler = new PointSampler();
    const applications: (readonly [slot: number, position: number])[] = [];
    while (applications.length < 3) {
      for (const [slot, { applied }] of sampler.read(run.state, QUESTION).replicas.entries())
        for (const position of applied) applications.push([slot, position]);
      run.step();
    }
    expect(applications[0]?.[0]).toBe(0);
    expect(applications.map(([slot]) => slot).toSorted()).toEqual([0, 1, 2]);
    expect(new Set(applications.map(([, position]) => position)).size).toBe(1);
  });
});

describe("a large dataset", () => {
  it("is drawn as a fixed sample, with a bounded number of marks outside it", () => {
    const run = startRun({ mode: "quorum" }, 20, createLargeDataset(5_000));
    const before = readPoints(run);
    expect(before.isSampled).toBe(true);
    expect(before.size).toBeGreaterThan(0.7 * SAMPLE_SIZE);
    expect(before.size).toBeLessThan(1.1 * SAMPLE_SIZE);

    run.command({ kind: "partition", groups: [[r1, r2, ...clientIds(3)], [r3]] });
    run.runUntil(seconds(2));
    const lagging = readPoints(run);
    expect(lagging.replicas[2]?.counts.missing).toBeGreaterThan(0);
    expect(listMarkedIds(lagging, 2, "missing")).toHaveLength(lagging.replicas[2]?.counts.missing ?? 0);

    run.command({ kind: "wipe", replicaId: r3 });
    run.runUntil(seconds(4));
    const wiped = readPoints(run);
    const sample = listMarkedIds(wiped, 0, "held");
    expect(sample.filter((id) => !before.updates.ids.includes(id)).length).toBeLessThan(10);
    expect(wiped.replicas[2]?.counts.missing).toBeGreaterThan(4_000);
    expect(listMarkedIds(wiped, 2, "missing")).toHaveLength(sample.length + MAX_MARKS_OUTSIDE_SAMPLE);
  });
});
