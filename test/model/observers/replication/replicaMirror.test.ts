// The mirror that observers derive from a replica's disk equals that replica's item store, and any mismatch is
// detected.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientIds, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Run } from "../../../../src/model/cluster/run.ts";
import { copyRun } from "../../../../src/model/history/copyRun.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import type { ReplicaMirror } from "../../../../src/model/observers/replication/mirrorInterface.ts";
import { findMirror, mirrorOf } from "../../../../src/model/observers/replication/replicaMirror.ts";
import { recallNow } from "../../../../src/model/observers/search/recallProbe.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { LOG_CAPACITY } from "../../../../src/model/protocol/replication/log.ts";
import { caseCount, isLongSuite } from "../../../support/cases.ts";
import { dataChurnConfig, runWithDataChurn } from "../../../support/dataChurnRun.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

function expectMirrored(run: Run): void {
  for (const member of run.state.replicas) {
    const store = run.replicas.get(member.id)?.store;
    expect(mirrorOf(member)?.items).toEqual(store?.items);
  }
}

describe("the mirror of a replica", () => {
  it.each([3, 4, 5, 7].slice(0, caseCount(4, 1)))(
    "matches the item store under random faults and mode changes, seed %i",
    (seed) => {
      let undone = 0;
      let followed = 0;
      const before = new Map<number, ReplicaMirror | undefined>();
      const run = runWithDataChurn(seed, seconds(8), (at) => {
        expectMirrored(at);
        undone = at.state.counters.entriesRolledBack;
        for (const member of at.state.replicas) {
          const mirror = mirrorOf(member);
          if (mirror !== undefined && mirror === before.get(member.id)) followed += 1;
          before.set(member.id, mirror);
        }
      });
      expect(undone).toBeGreaterThan(0);
      // The mirror is updated in place, and rebuilt only after a restart or a snapshot install.
      expect(followed).toBeGreaterThan(1_000);
      expectMirrored(copyRun(run, tinyDataset));
    },
  );

  it.each(Array.from({ length: caseCount(20, 1) }, (_, index) => index + 1))(
    "matches after long waits between faults, seed %i",
    (seed) => {
      expectMirrored(runWithDataChurn(seed, { faults: caseCount(16, 6) }, expectMirrored));
    },
  );

  it("matches when sampled rarely with windowed stepping", () => {
    let looks = 0;
    runWithDataChurn(
      5,
      seconds(8),
      (run) => {
        looks += 1;
        if (looks % 40 === 0) expectMirrored(run);
      },
      { stepping: "window" },
    );
    expect(looks).toBeGreaterThan(400);
  });

  it.runIf(isLongSuite)("is updated in place across log compaction", () => {
    const config = dataChurnConfig(2);
    const workload = { ...DEFAULT_WORKLOAD, ...config.workload, writesPerSecond: 1_000, maxOpen: 1_000 };
    const run = new InlineRun({ ...config, workload }, tinyDataset);
    const member = assertDefined(run.state.replicas[0], "a member");
    const end = seconds(LOG_CAPACITY / 1_000 + 4);
    let made = 0;
    let mirror: ReplicaMirror | undefined;
    for (let at = seconds(1); at <= end; at = seconds(run.state.now / 1_000_000 + 1)) {
      run.runUntil(at);
      expectMirrored(run);
      // Made from thousands of entries at once, it is the same as made one by one.
      if (at === seconds(6)) expectMirrored(copyRun(run, tinyDataset));
      if (mirrorOf(member) !== mirror) made += 1;
      mirror = mirrorOf(member);
    }
    expect(member.disk.snapshot.lastIncludedIndex).toBe(LOG_CAPACITY / 2);
    expect(made).toBe(1);
  });

  it("is rebuilt if a rollback exceeds its undo history", () => {
    const config = dataChurnConfig(2);
    const cluster = { ...DEFAULT_CLUSTER, mode: "asynchronous" as const, initialLeader: replicaId(1) };
    const workload = { ...config.workload, writesPerSecond: 1_000, maxOpen: 1_000 };
    const run = new InlineRun({ ...config, cluster, workload }, tinyDataset);
    run.runUntil(seconds(1));
    run.command({
      kind: "partition",
      groups: [
        [replicaId(1), ...clientIds(workload.clients)],
        [replicaId(2), replicaId(3)],
      ],
    });
    for (let at = 2; at <= 5; at += 1) {
      run.runUntil(seconds(at));
      expectMirrored(run);
    }
    run.command({ kind: "heal" });
    while (run.state.counters.entriesRolledBack === 0) {
      run.step();
      expectMirrored(run);
    }
    expect(run.state.counters.entriesRolledBack).toBeGreaterThan(2_500);
    run.runUntil(seconds(7));
    expectMirrored(run);
  });

  it("finds that a disk does not hold what its replica says it has applied", () => {
    const run = withMonitor(new InlineRun(dataChurnConfig(2), tinyDataset));
    run.runUntil(seconds(2));
    const member = assertDefined(run.state.replicas[1], "a member");
    expect(mirrorOf(member)).toBeDefined();
    member.disk.entries.splice(3, 1);
    expect(() => mirrorOf(member)).toThrow("what r2 says it has applied is not what its disk holds");
    // The variants that observers use during a run do not throw.
    expect(findMirror(member)).toBeUndefined();
    expect(recallNow(run.state, monitorOf(run.state).truth)[1]).toBeNaN();
  });
});
