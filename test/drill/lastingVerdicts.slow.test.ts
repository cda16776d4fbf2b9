// A good verdict must survive a fault that lasts five times as long.
import { describe, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { listRows } from "../../src/data/databases/settings/settingTable.ts";
import { readOption } from "../../src/data/scenarios/config/optionPaths.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import { presetOfSetup } from "../../src/drill/setupChanges.ts";
import { caseCount } from "../support/cases.ts";
import { failsWithoutFault, listBrokenPromises } from "../support/lastingVerdicts.ts";
import { drawSetup, listOptions } from "../support/randomSetups.ts";

const listSeeds = (length: number) => Array.from({ length }, (_, at) => at + 1);

describe("the drill's good verdicts", () => {
  it.for(listSeeds(caseCount(200, 2)))("survive a longer fault in random cluster %i", (seed, { skip }) => {
    const setup = drawSetup(seed);
    const column = planColumn({ name: "", setup });
    skip(failsWithoutFault(column), "this cluster fails by itself, whatever the length of the fault");
    expect(listBrokenPromises(column), JSON.stringify(setup)).toEqual([]);
  });

  it("do not survive it if the fault ends before the leader misses its follower", () => {
    const settings = { "down-after-milliseconds": 5_000, "min-replicas-to-write": 1 };
    const plan = planColumn({ name: "", setup: { cluster: { preset: "redis-sentinel", replicas: 2, settings } } });
    const column = { ...plan, cells: plan.cells.filter(({ id }) => id === "follower-pause") };
    expect(listBrokenPromises(column)).toEqual([]);
    expect(listBrokenPromises({ ...column, faultLength: seconds(10) })).toEqual([
      "follower-pause: no outage",
      "follower-pause: recovery without a repair",
    ]);
  });

  it("do not survive it if an isolation ends before the failover", () => {
    const settings = { "down-after-milliseconds": 5_000 };
    const plan = planColumn({ name: "", setup: { cluster: { preset: "redis-sentinel", settings } } });
    const cells = plan.cells.filter(({ id }) => id === "leader-isolated");
    expect(listBrokenPromises({ ...plan, cells, faultLength: seconds(2) })).toEqual(["leader-isolated: no loss"]);
  });
});

it("draws every setting of every database, and every option that has a range", () => {
  const setups = listSeeds(caseCount(600, 400)).map(drawSetup);
  const settings = PRESETS.flatMap(({ database }) => {
    const drawn = setups.filter((setup) => presetOfSetup(setup)?.database === database);
    const names = listRows(...database.settings.groups).map(({ name }) => name);
    return names.filter((name) => drawn.every(({ cluster }) => cluster?.settings?.[name] === undefined));
  });
  const options = ["cluster", "shards"]
    .flatMap(listOptions)
    .map(([path]) => path)
    .filter((path) => setups.every((setup) => readOption(setup, path) === undefined));
  expect(settings).toEqual([]);
  // A drill ignores given logs and manual timers. The other options name a replica or a place.
  expect(options).toEqual([
    "cluster.leader",
    "cluster.initialLogs",
    "cluster.electionTimers",
    "cluster.searchIndex.replicas",
    "cluster.controller.region",
    "cluster.controller.firstMember",
    "cluster.metadata.firstMember",
  ]);
});
