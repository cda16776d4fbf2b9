// Captions show the effective W, and say when R has no effect.
import { expect, it } from "vitest";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { describeQuorumSettings } from "../../../../src/view/narration/replication/quorumSettingsText.ts";

it.each([
  [{}, "Quorum, W = 2 and R = 2 of 3; R is unused, reads: any replica"],
  [{ readPolicy: "quorum", readQuorum: 3 }, "Quorum, W = 2 and R = 3 of 3"],
  [{ mode: "asynchronous", readPolicy: "quorum" }, "Asynchronous, W = 1 and R = 2 of 3"],
  [{ mode: "synchronous", readPolicy: "leader" }, "Synchronous, W = 3 and R = 2 of 3; R is unused, reads: the leader"],
] as const)("%j is called %s", (changes, words) => {
  expect(describeQuorumSettings({ ...DEFAULT_CLUSTER, ...changes })).toBe(words);
});
