// The story of a healthy multi-region cluster reflects its latencies and write quorum.
import { describe, expect, it } from "vitest";
import type { RunConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { applyRegionDraft, createRegionDraft } from "../../../../src/view/ui/shell/regions/regionDraft.ts";
import { aFrame, aReplica, leading, r1, r2, r3 } from "../../../support/frames.ts";

const three = applyRegionDraft(defaultRun(1), createRegionDraft(["Virginia", 1], ["Ireland", 1], ["Singapore", 1]));
const two = applyRegionDraft(defaultRun(1), createRegionDraft(["Virginia", 2], ["Ireland", 1]));

function withW(config: RunConfig, writeQuorum: number): RunConfig {
  return { ...config, cluster: { ...config.cluster, writeQuorum } };
}

/** The story while `leader` leads. */
function told(config: RunConfig, leader = r1) {
  const store = createViewStore();
  const others = [r1, r2, r3].filter((id) => id !== leader);
  const replicas = [r1, r2, r3].map((id) => aReplica(id, id === leader ? { status: leading(others) } : {}));
  const frame = aFrame({ config, replicas });
  createFrameApplier(store)({ ...frame, frame, branchPoint: undefined });
  return selectStory(store.getState());
}

describe("the story of a cluster in regions", () => {
  it("names the region that writes wait for, and offers to isolate it", () => {
    expect(told(three)).toMatchObject({
      headline: "Every write waits 70.5 ms for Ireland.",
      reason: "r1 needs a replica outside its own region to reach a quorum.",
      question: "What if that region is isolated?",
      button: { action: { commands: [{ kind: "partition", groups: [[r2]] }] } },
    });
    expect(told(three, r3).headline).toBe("Every write waits 187 ms for Ireland.");
    expect(told(withW(three, 3)).headline).toMatch(/for Singapore\.$/);
  });

  it("does not speak of a quorum in synchronous mode", () => {
    const { reason } = told({ ...three, cluster: { ...three.cluster, mode: "synchronous" } });
    expect(reason).toBe("Sync waits for every replica, so the farthest one from r1 sets the pace.");
  });

  it("says when the quorum is within one region", () => {
    expect(told(two)).toMatchObject({
      headline: "r1 is the leader in Virginia. Its quorum is nearby.",
      question: "What if that region is isolated?",
      button: { action: { commands: [{ groups: [[r1, r2]] }] } },
    });
  });

  it("uses the ordinary story without regions or with W = 1", () => {
    expect(told(defaultRun(1)).headline).toBe("Three replicas hold the same vectors.");
    expect(told(withW(three, 1)).headline).toBe("r1 now acknowledges writes immediately.");
  });
});
