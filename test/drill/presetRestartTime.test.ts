import { expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import { restartTimeOf } from "../../src/model/protocol/config/effectiveConfig.ts";

it.each([
  [{ preset: "opensearch" }, 5, 5],
  [{ preset: "weaviate" }, 3, 3],
  [{ preset: "cassandra" }, 20, 20],
  [{ preset: "opensearch", restartTime: "1s" }, 1, 1],
  [{ preset: "opensearch", restartTime: "2min" }, 120, 16],
  [{ preset: "redis-sentinel" }, 1, 1],
] as const)("drills %j with restarts of %i s, and of %i s for a quick one", (cluster, restart, quickRestart) => {
  const { testedSetup, quickRestartTime } = planColumn({ name: "Ours", setup: { cluster } });
  expect(restartTimeOf(configOfSetup(testedSetup).cluster)).toBe(seconds(restart));
  expect(quickRestartTime).toBe(seconds(quickRestart));
});

it("keeps the default in a scenario that names the preset, so that stored files keep their runs", () => {
  expect(configOfSetup({ cluster: { preset: "opensearch" } }).cluster.restartTime).toBeUndefined();
});
