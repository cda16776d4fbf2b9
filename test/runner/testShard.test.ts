import { expect, it } from "vitest";
import { parseTestShard } from "./testShard.ts";

it("leaves the undivided steps to a whole run or to the first shard", () => {
  expect(parseTestShard(undefined)).toEqual({ flags: [], isFirst: true });
  expect(parseTestShard("--shard=1/12")).toEqual({ flags: ["--shard=1/12"], isFirst: true });
  expect(parseTestShard("--shard=12/12")).toEqual({ flags: ["--shard=12/12"], isFirst: false });
});

it.each(["--shard", "--shard=2", "--shard=0/5", "--shard=6/5", "--shard=1/5x"])("refuses %s", (flag) => {
  expect(parseTestShard(flag)).toEqual({ problem: expect.stringContaining(`"${flag}" names no shard`) });
});
