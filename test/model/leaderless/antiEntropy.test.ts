// The bound on the time between two anti-entropy rounds of a pair of replicas, which the guarantee checks rely on.
import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { antiEntropyBound } from "../../../src/model/checkers/leaderlessGuarantees.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

it.each([3, 5, 7])("holds and is nearly tight for %i replicas", (replicas) => {
  const cluster = {
    mode: "leaderless",
    leaderless: { ...DEFAULT_LEADERLESS, antiEntropyInterval: seconds(1) },
  } as const;
  const workload = { writesPerSecond: 0 };
  const config = checkedRunConfig({ seed: 1, replicas, cluster, workload });
  const run = new InlineRun(config, tinyDataset);
  const lastAt = new Map<string, number>();
  let longest = 0;
  run.state.observer = {
    replica: () => {},
    client: () => {},
    onSend: ({ from, to, message, sentAt }) => {
      if (message.kind !== "compareTrees") return;
      const pair = [from, to].sort().join();
      longest = Math.max(longest, sentAt - (lastAt.get(pair) ?? 0));
      lastAt.set(pair, sentAt);
    },
    onMessageLost: () => {},
    fact: () => {},
  };
  run.runFor(seconds(300));
  expect(lastAt.size).toBe((replicas * (replicas - 1)) / 2);
  const bound = antiEntropyBound(config.cluster);
  expect(longest).toBeLessThanOrEqual(bound);
  expect(longest).toBeGreaterThan(bound / 2);
});
