// How membership changes appear in the view state, menus and stories.
import { describe, expect, it } from "vitest";
import { type ReplicaId, replicaIds } from "../../../../src/base/ids.ts";
import { type Micros, millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import {
  buildClusterMembershipItems,
  buildReplicaMembershipItems,
} from "../../../../src/view/controllers/membership/membershipMenu.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { createFrameApplier, extractFrameState } from "../../../../src/view/store/applyFrame.ts";
import { configForNewRun, replicaLimitError } from "../../../../src/view/store/membership/membershipView.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { membershipTestConfig, r1, r2, r3 } from "../../../support/membershipScenarios.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

/** The run state one second after the last of these commands. */
function factsOf(cluster: Partial<ClusterConfig>, ...commands: readonly Command[]) {
  const run = withMonitor(
    new InlineRun(membershipTestConfig({ cluster, workload: { writesPerSecond: 2 } }), tinyDataset),
  );
  for (const command of commands) {
    run.command(command);
    run.runFor(seconds(1));
  }
  return extractFrameState(createViewStore().getState(), captureRunFrame(run));
}

const factsAfter = (...commands: readonly Command[]) => factsOf({}, ...commands);
const crash = (id: ReplicaId): Command => ({ kind: "crash", replicaId: id });
const remove = (id: ReplicaId): Command => ({ kind: "removeReplica", replicaId: id });
const LEADERLESS = { mode: "leaderless", initialLeader: undefined } as const;

/** The notes in a replica's menu or the cluster menu, keyed by item id. */
function notesOf(facts: ReturnType<typeof factsOf>, id?: ReplicaId) {
  const replica = facts.replicas.find((one) => one.replicaId === id);
  const entries =
    replica === undefined ? buildClusterMembershipItems(facts) : buildReplicaMembershipItems(replica, facts);
  return Object.fromEntries(entries.map((entry) => [entry.id, entry.note]));
}

describe("the impact note of a membership change", () => {
  it.each(["isolate", "pause"] as const)("does not count a replica after %s", (kind) => {
    const facts = factsAfter({ kind, replicaId: r3 });
    expect(notesOf(facts)).toEqual({
      add: "Quorum: 3 of 4. Tolerates no failures, the same as now.",
      restartAll: "The restart will wait until more replicas are reachable.",
    });
    expect(notesOf(facts, r2)).toMatchObject({ remove: "Quorum: 2 of 2. Only one would respond." });
  });

  it("uses the configured W", () => {
    const add = expect.stringMatching(/^Quorum: 3 of 3/);
    expect(notesOf(factsOf({ writeQuorum: 3 }, remove(r3)))).toMatchObject({ add });
    const set: Command = { kind: "setQuorum", writeQuorum: 4, readQuorum: 1 };
    expect(notesOf(factsAfter({ kind: "addReplica" }, set, remove(r2), remove(r3)))).toMatchObject({ add });
  });

  it("claims no fault tolerance without a majority", () => {
    const facts = factsAfter(crash(r3), crash(r2));
    expect(notesOf(facts, r2)).toMatchObject({ replace: "Needs a majority first." });
    expect(notesOf(facts, r1)).toMatchObject({
      remove: "Needs a majority first. Quorum: 2 of 2. None would be up.",
    });
    expect(notesOf(factsOf(LEADERLESS, crash(r3), crash(r2)), r2)).toMatchObject({
      replace: "Waits until more replicas respond.",
    });
  });

  it("says when a request is queued, and never offers to remove the last voter", () => {
    const waits = "Waits for an earlier request.";
    const facts = factsAfter(crash(r3), crash(r2), remove(r2));
    expect(notesOf(facts)).toEqual({ add: waits, restartAll: waits });
    expect(notesOf(facts, r3)).toEqual({ replace: waits, remove: waits });
    expect(notesOf(factsAfter(crash(r3), crash(r2), remove(r2), remove(r3)), r1)).toEqual({ replace: waits });
  });
});

it("the story of a leaderless removal names the replica that it waits for", () => {
  const storyAfter = (cluster: Partial<ClusterConfig>, ...commands: readonly Command[]) =>
    selectStory({ ...createViewStore().getState(), ...factsOf({ ...LEADERLESS, ...cluster }, ...commands) });
  const reason = "More replicas must respond first, but r3 is unavailable.";
  expect(storyAfter({}, crash(r3), remove(r2))).toMatchObject({ headline: "r2 is being removed.", reason });
  expect(storyAfter({}, { kind: "pause", replicaId: r3 }, remove(r2))).toMatchObject({ reason });
  expect(storyAfter({}, { kind: "isolate", replicaId: r3 }, remove(r2))?.reason).toMatch(/a partition prevents it/);
});

describe("the story after a membership request", () => {
  function storyAfter(command: Command, time: Micros, cluster: Partial<ClusterConfig> = {}, fault?: Command) {
    const run = withMonitor(
      new InlineRun(membershipTestConfig({ cluster, workload: { writesPerSecond: 2 } }), tinyDataset),
    );
    if (fault !== undefined) run.command(fault);
    run.runFor(seconds(1));
    run.command(command);
    run.runFor(time);
    const [store, frame] = [createViewStore(), captureRunFrame(run)];
    createFrameApplier(store)({ ...frame, frame, branchPoint: undefined });
    return selectStory(store.getState());
  }

  it("says what clients saw of a rolling restart", () => {
    const all: Command = { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true };
    expect(storyAfter(all, seconds(5))).toMatchObject({
      headline: "The rolling restart is complete. Nothing was lost.",
      reason: "Clients saw no write outage.",
    });
    expect(storyAfter(all, seconds(5), LEADERLESS).reason).toBe("Clients saw no write outage.");
    // Each of the three replicas is down for two seconds, and a write arrives every half second.
    const { reason } = storyAfter({ ...all, lasts: seconds(2) }, seconds(12), { mode: "synchronous" });
    const outage = Number(
      /^Clients saw write outages of (.*) s in total\. Writes need every replica\.$/.exec(reason)?.[1],
    );
    expect(outage).toBeGreaterThan(4.5);
    expect(outage).toBeLessThan(7);
  });

  it("says that a rolling restart waits for an isolated replica, and offers to heal", () => {
    const all: Command = { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true };
    const cut: Command = { kind: "isolate", replicaId: r2 };
    expect(storyAfter(all, millis(100), {}, cut).reason).toBe("r2 is restarting.");
    expect(storyAfter(all, seconds(1), {}, cut)).toMatchObject({
      reason: "r2 is isolated. The restart waits until r2 has caught up.",
      question: "How can it continue?",
      button: { label: "Heal the network" },
    });
    expect(storyAfter(all, millis(100), {}, { kind: "isolate", replicaId: r3 }).reason).toBe("r3 is restarting.");
  });

  it("says why the others vote after the removal of the leader", () => {
    expect(storyAfter(remove(r1), millis(100)).headline).toBe(
      "The leader r1 was removed. The followers hold an election.",
    );
  });

  it("says that a fourth replica adds no fault tolerance", () => {
    const { reason } = storyAfter({ kind: "addReplica" }, seconds(1));
    expect(reason).toBe("The cluster tolerates one failure. That is the same as with three replicas.");
  });
});

describe("after membership changes", () => {
  it("the state has the current replicas, N and W, while a new run gets the initial values", () => {
    const facts = factsAfter({ kind: "replaceReplica", replicaId: r2 }, { kind: "addReplica" });
    expect(facts.replicas.map(({ replicaId }) => replicaId)).toEqual([1, 3, 4, 5]);
    expect(facts.config?.cluster).toMatchObject({ replicaCount: 4, writeQuorum: 3 });
    expect(configForNewRun(facts)?.cluster).toMatchObject({ replicaCount: 3, writeQuorum: 2 });
  });

  it("a menu says the cost of each change, and offers a survivor to continue alone", () => {
    const entriesOf = (facts: ReturnType<typeof factsAfter>) =>
      facts.replicas
        .filter(({ replicaId }) => replicaId === r1)
        .flatMap((one) => buildReplicaMembershipItems(one, facts));
    const oneDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }));
    expect(oneDead.slice(0, 2).map(({ name, note }) => [name, note])).toEqual([
      ["Replace r1", "Quorum: 2 of 3. Tolerates no failures, the same as now."],
      ["Transfer leadership and remove", "Quorum: 2 of 2. Only one would be up."],
    ]);
    const twoDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }, { kind: "crash", replicaId: r2 }));
    expect(twoDead[0]?.name).toBe("Force one-replica cluster");
  });
});

it("the UI allows nine members, not counting removed replicas", () => {
  const nine = replicaIds(9).map((replicaId) => ({ replicaId }));
  expect(replicaLimitError(nine, { kind: "addReplica" })).toBe(
    "The browser version supports up to 9 replicas. Remove one first.",
  );
  expect(replicaLimitError(nine, { kind: "removeReplica", replicaId: r1 })).toBeUndefined();
  expect(
    replicaLimitError([{ replicaId: r1, membership: "removed" }, ...nine.slice(1)], { kind: "addReplica" }),
  ).toBeUndefined();
  expect(replicaLimitError(nine.slice(0, 3), { kind: "changeMembers", voters: replicaIds(10) })).toBeDefined();
});
