// The story reports when a lost write has affected a search result.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { type ClientId, clientId, replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import type { Command, WriteDraft } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../support/leaderlessRuns.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];

const { payload, embedding: values } = assertDefined(CONTENDED_DATASET.items[9]?.drafts[0], "a draft");
const put: WriteDraft = { kind: "put", id: "shoe", values, payload };

/** Runs these commands one by one in a cluster with no other traffic, and returns the story. */
function storyAfter(cluster: Partial<ClusterConfig>, commands: readonly Command[]) {
  const { workload, ...config } = leaderlessTestConfig({ seed: 1, cluster: { replicaCount: 3, ...cluster } });
  const quiet = { ...workload, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
  const run = withMonitor(new InlineRun({ ...config, workload: quiet }, CONTENDED_DATASET));
  const store = createViewStore();
  const apply = createFrameApplier(store);
  for (const command of commands) {
    run.command(command);
    run.runFor(command.kind === "heal" ? seconds(3) : millis(300));
    const frame = captureRunFrame(run);
    apply({ ...frame, frame, branchPoint: undefined });
  }
  const { receipts } = store.getState();
  return { ...selectStory(store.getState()), receipts, lost: monitorOf(run.state).lostWrites };
}

const leaderless = { writeQuorum: 2, readQuorum: 2 };
const fastClock: Command = { kind: "clock", replicaId: r3, offset: seconds(100), drift: 0 };
const write = (client: ClientId, draft: WriteDraft): Command => ({ kind: "write", client, draft });
const search = (client: ClientId): Command => ({ kind: "search", client, values, k: 3 });

describe("a search affected by a lost write", () => {
  it("returns an older write, and the story reports the lost newer write", () => {
    const { headline, reason, lost, receipts } = storyAfter(leaderless, [
      fastClock,
      write(c3, put),
      write(c1, put),
      search(c3),
    ]);
    expect(lost).toBe(1);
    expect(headline).toEqual(expect.stringMatching(/^The search found a stale “.+”\.$/));
    expect(reason).toMatch(/^The latest update was acknowledged and then lost\. r3's clock is wrong/);
    // The older write is on every disk, but must not count as a replica of the lost write.
    const copies = receipts.map(({ clientId: who, outcome, storedOn: on }) => [who, outcome, on.length]);
    expect(copies).toEqual([
      [c1, "lost", 0],
      [c3, "acknowledged", 3],
    ]);
  });

  it("finds an item though its delete was acknowledged", () => {
    const gone: WriteDraft = { kind: "delete", id: "shoe" };
    const { headline } = storyAfter(leaderless, [fastClock, write(c3, put), write(c1, gone), search(c2)]);
    expect(headline).toEqual(expect.stringMatching(/^The search still found “.+”\.$/));
  });

  it("does not find what a deposed leader had acknowledged", () => {
    const cluster = { ...DEFAULT_CLUSTER, mode: "asynchronous", initialLeader: r1 } as const;
    const cut: Command = { kind: "partition", groups: [[r1, c1]] };
    const story = [search(c2), cut, write(c1, put), { kind: "heal" } as const];
    expect(storyAfter(cluster, [...story, search(c2)])).toMatchObject({
      lost: 1,
      headline: expect.stringMatching(/^The search did not find “.+”\.$/),
    });
    // This story appears only after the search, and the next fault replaces it.
    expect(storyAfter(cluster, story).headline).not.toMatch(/^The search/);
    expect(storyAfter(cluster, [...story, search(c2), { kind: "crash", replicaId: r2 }]).headline).not.toMatch(
      /^The search/,
    );
  });

  it("is not reported once the item has been written again", () => {
    const later = { ...fastClock, offset: millis(0) };
    const story = [fastClock, write(c3, put), write(c1, put), later, write(c3, put), search(c1)];
    expect(storyAfter(leaderless, story).headline).not.toMatch(/^The search/);
  });
});
