import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { checkSetup } from "../../src/drill/clusterSetup.ts";
import { listCellTasks, planColumn, planDrill } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { runFailureTrial } from "../../src/drill/failureTrial.ts";
import { nameClusters } from "../../src/drill/setupText.ts";

function withShards(count: number): ClusterSetup {
  return { cluster: { preset: "opensearch" }, shards: { count, machines: 10 } };
}

describe("a drill of many shards", () => {
  it("takes 200 shards, and refuses more before it runs anything", () => {
    expect(checkSetup(withShards(200)).ok).toBe(true);
    expect(checkSetup(withShards(201))).toMatchObject({ problem: expect.stringMatching(/^shards\.count: .*200/) });
    const bySetting = checkSetup({ cluster: { preset: "opensearch", settings: { number_of_shards: 201 } } });
    expect(bySetting).toMatchObject({ problem: expect.stringContaining("only up to 200") });
  });

  it("runs one seed above 50 shards, unless it is asked for more", () => {
    const countSeeds = (counts: readonly number[], seeds?: number) =>
      planDrill(nameClusters(counts.map(withShards)), seeds).seeds;
    expect([countSeeds([50]), countSeeds([51]), countSeeds([6, 51]), countSeeds([51], 2)]).toEqual([5, 1, 1, 2]);
  });

  it("says when the limit on the write rate makes outages less exact", () => {
    const listWarnings = (clients: number) =>
      planColumn({ name: "", setup: { ...withShards(200), workload: { clients } } }).warnings;
    expect(listWarnings(5)).toEqual([]);
    expect(listWarnings(20)).toEqual([expect.stringContaining("only about every 4 s")]);
  });

  it("gives a failed shard its share of the writes, however few items it has", () => {
    // Each machine holds the only replica of one shard.
    const shards = { count: 20, machines: 20, by: "nearness" } as const;
    const column = planColumn({ name: "", setup: { cluster: { replicas: 1 }, shards } });
    const [task] = listCellTasks(column, { id: "leader-crash", status: "pending" }, 1);
    const { recovery, figures } = runFailureTrial(assertDefined(task, "a task"));
    expect(recovery).toBe("afterRepair");
    // Three clients write once a second for 10 s. The last writes can succeed before their timeout.
    expect(figures.failedWrites).toBeGreaterThanOrEqual(3 * 8);
    expect(figures.failedWrites).toBeLessThanOrEqual(3 * 11);
  });
});
