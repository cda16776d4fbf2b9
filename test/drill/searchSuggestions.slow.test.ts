// Suggestions for searches: the remedies, their prices, and what counts as neither.

import { describe, expect, it } from "vitest";
import { caseCount } from "../support/cases.ts";
import { suggest } from "../support/suggestions.ts";
import { NO_REPAIR } from "./searchSuggestionsHelpers.ts";

describe("Weaviate without repair", () => {
  const failures = ["leader-crash", "leader-isolated", "disk-loss", "leader-restart"] as const;
  it.each(failures.slice(0, caseCount(failures.length, 1)))(
    "is told to turn it on, and not to refuse writes, for %s",
    async (failure) => {
      const { search, texts } = await suggest(NO_REPAIR, failure);
      expect(texts[0]).toMatchObject({ set: "asyncEnabled=true", gain: expect.stringMatching(/^Wrong answers end/) });
      expect(search.tried).toContainEqual({ title: "Set consistency_level to ALL", verdict: "noGain" });
    },
  );
});

it("suggests another readPreference for MongoDB, with stale answers as its price", async () => {
  const { texts } = await suggest({ cluster: { preset: "mongodb" } }, "leader-crash");
  expect(texts).toContainEqual({
    set: "readPreference=nearest",
    gain: expect.stringMatching(/^No search fails\. Writes still stop/),
    price: expect.stringMatching(/stale answers.* are wrong until the fault ends if the leader is isolated/),
  });
});

it("leaves hedging to the application", async () => {
  const { texts } = await suggest({ cluster: { preset: "qdrant" } }, "follower-pause");
  expect(texts).toContainEqual({
    set: "workload.hedgeAfter=100ms",
    gain: expect.stringMatching(/^No search fails\./),
    price: expect.stringContaining("Your application has to"),
  });
});

it("does not keep a replica searchable by refusing the writes that it would miss", async () => {
  const { search } = await suggest({ cluster: { preset: "qdrant" } }, "follower-then-leader");
  expect(search.tried).toContainEqual({ title: "Raise write_consistency_factor to 2", verdict: "noGain" });
});

it("sends searches to a confirmed leader if an isolated replica gives wrong answers", async () => {
  const { texts } = await suggest({}, "leader-isolated");
  expect(texts).toContainEqual({
    set: "cluster.readPolicy=linearizable",
    gain: expect.stringMatching(/^Answers stay correct\./),
    price: expect.stringContaining("load of all searches"),
  });
});

it("offers a value that is only approximated if there is no exact one, and says so", async () => {
  const { texts } = await suggest(
    { cluster: { preset: "redis-sentinel", settings: { "down-after-milliseconds": 5_000 } } },
    "leader-crash",
  );
  expect(texts.find(({ set }) => set === "role=slave")?.price).toContain("the simulation lets any replica answer");
});

it("first suggests repairs for Cassandra's lasting wrong answers, without promising their time", async () => {
  const { texts } = await suggest({ cluster: { preset: "cassandra" } }, "follower-then-leader");
  expect(texts[0]).toMatchObject({
    gain: expect.stringMatching(/^Wrong answers end/),
    price: expect.stringContaining("until yours has finished"),
  });
});
