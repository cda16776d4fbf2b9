// Measured capacity: more shards shorten searches, but only more machines raise write throughput.
import { expect, it } from "vitest";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { measureCapacity } from "../../../src/model/shards/measureCapacity.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

it("gains write throughput from six shards on six machines, but not on three", () => {
  const worth = (shards: number, machines: number) => measureCapacity(defaultRun(1), tinyDataset, { shards, machines });
  const [alone, cut, spread] = [worth(1, 3), worth(6, 3), worth(6, 6)];
  expect(cut.writesPerSecond).toBeLessThan(alone.writesPerSecond * 1.1);
  expect(spread.writesPerSecond).toBeGreaterThan(alone.writesPerSecond * 1.5);
  expect(spread.searchTime).toBeLessThan(cut.searchTime);
  expect(cut.searchTime).toBeLessThan(alone.searchTime);
});
