// A verdict on searches must depend neither on the drill's own writes nor on the length that it chose for a fault.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import type { FailureId } from "../../../src/data/databases/failures.ts";
import { listCellTasks } from "../../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../../src/drill/drillTypes.ts";
import { runColumn } from "../../../src/drill/runDrill.ts";
import { describeSearches } from "../../../src/drill/searches/searchText.ts";
import { inlineRunner, planSetups } from "../../support/drills.ts";
import { runSharedFailureTrial } from "../../support/sharedTrials.ts";

async function runCell(setup: ClusterSetup, id: FailureId) {
  const column = assertDefined(planSetups([setup]).columns[0], "a column");
  const [cell] = (await runColumn({ ...column, cells: [{ id, status: "pending" }] }, 1, inlineRunner)).cells;
  if (cell === undefined || !("result" in cell)) throw new Error(`${id} has no result`);
  return cell.result;
}

describe("damage that the drill's writes would overwrite", () => {
  it.each<[string, ClusterSetup]>([
    ["a slow restart", { cluster: { preset: "cassandra", restartTime: "120s" } }],
    ["a slow restart with shards", { cluster: { preset: "cassandra", settings: { nodes: 4 }, restartTime: "120s" } }],
    ["a high write rate", { cluster: { preset: "cassandra" }, workload: { writesPerSecond: 50 } }],
  ])("stays after lost hints, despite %s", async (_, setup) => {
    const result = await runCell(setup, "follower-then-leader");
    expect(describeSearches(result).main).toBe("Stay wrong");
    const { causes, scenario } = result.searches.worst.searches;
    expect(causes.ending).toBe("hintsLost");
    expect(scenario.about).toContain("The writes end early");
    expect(scenario.actions?.filter((action) => action.do === "setRates")).toHaveLength(1);
    expect(result.worst.scenario.actions?.map((action) => action.do)).not.toContain("setRates");
  });

  it("stays without any repair, although writes go on for a long timeout after the fault", async () => {
    const result = await runCell(
      {
        cluster: { mode: "leaderless", readQuorum: 1, leaderless: { hintedHandoff: false, antiEntropy: false } },
        workload: { writesPerSecond: 100, clientTimeout: "40s" },
      },
      "leader-restart",
    );
    expect(result.worst.searches.wrongSeconds).not.toBeNull();
    expect(describeSearches(result).main).toBe("Stay wrong");
  });

  it("is not invented where hints repair everything", async () => {
    const { searches } = await runCell({ cluster: { preset: "cassandra", restartTime: "120s" } }, "leader-crash");
    expect(searches.wrongSeconds.max).toBeLessThan(30);
    expect(searches.worst.maskedSearches).toBeUndefined();
  });
});

describe("searches that outlast the usual fault", () => {
  it("get a longer fault although writes cannot resume, which keep their figures", async () => {
    const result = await runCell(
      { cluster: { preset: "cassandra", settings: { nodes: 4, consistency: "QUORUM" } }, shards: { zones: 2 } },
      "zone-outage",
    );
    expect(result).toMatchObject({
      recovery: "afterRepair",
      faultSeconds: { max: 20 },
      searches: { recovery: "alone" },
      warning: "Recovery was slow, so the fault was extended to 40 s for searches",
    });
  });

  it("get a longer fault although writes never stopped", () => {
    const column = assertDefined(planSetups([{ cluster: { preset: "cassandra" } }]).columns[0], "a column");
    const trials = [1, 2, 3, 4, 5]
      .flatMap((seed) => listCellTasks(column, { id: "leader-pause", status: "pending" }, seed))
      .map((task) => runSharedFailureTrial({ ...task, faultLength: seconds(10) }));
    for (const trial of trials) expect(trial).toMatchObject({ recovery: "alone", searches: { recovery: "alone" } });
    expect(trials.some(({ warning }) => warning?.endsWith("for searches"))).toBe(true);
  });

  it("still fail until the repair if no replica is left", async () => {
    const result = await runCell({ cluster: { mode: "leaderless", replicas: 1 } }, "leader-crash");
    expect(result.searches.recovery).toBe("afterRepair");
    expect(result.warning).toBeUndefined();
  });
});
