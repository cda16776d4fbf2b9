import { describe, expect, it } from "vitest";
import { type ReplicaId, replicaIds } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config.ts";
import { groupEntries, memberEntries } from "../../../src/view/page/memberEntries.ts";
import { frameApplier, plainFacts } from "../../../src/view/store/applyFrame.ts";
import { configForNewRun, crowdProblem } from "../../../src/view/store/roster.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { storyOf } from "../../../src/view/words/story.ts";
import { groupConfig, r1, r2, r3 } from "../../support/memberStories.ts";
import { monitored } from "../../support/monitored.ts";
import { pictureOf } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

/** The facts of a group, a second after the last of these commands. */
function factsOf(cluster: Partial<ClusterConfig>, ...commands: readonly Command[]) {
  const run = monitored(new InlineRun(groupConfig({ cluster, workload: { writesPerSecond: 2 } }), tinyDataset));
  for (const command of commands) {
    run.command(command);
    run.runFor(seconds(1));
  }
  return plainFacts(createViewStore().getState(), pictureOf(run));
}

const factsAfter = (...commands: readonly Command[]) => factsOf({}, ...commands);
const crash = (id: ReplicaId): Command => ({ kind: "crash", replicaId: id });
const remove = (id: ReplicaId): Command => ({ kind: "removeReplica", replicaId: id });
const PEERS = { mode: "leaderless", initialLeader: undefined } as const;

/** The notes in the menu of a server, or in that of the group, by the ids of their entries. */
function notesOf(facts: ReturnType<typeof factsOf>, id?: ReplicaId) {
  const replica = facts.replicas.find((one) => one.replicaId === id);
  const entries = replica === undefined ? groupEntries(facts) : memberEntries(replica, facts);
  return Object.fromEntries(entries.map((entry) => [entry.id, entry.note]));
}

describe("the note of a change", () => {
  it.each(["isolate", "pause"] as const)("does not count a server after %s", (kind) => {
    const facts = factsAfter({ kind, replicaId: r3 });
    expect(notesOf(facts)).toEqual({
      add: "Of four, three must answer. None may die. That is the same as now.",
      restartAll: "Each is down for a second. Saving may stop meanwhile.",
    });
    expect(notesOf(facts, r2)).toMatchObject({ remove: "Of two, two must answer. Only one would answer." });
  });

  it("goes by W as it was set", () => {
    const add = expect.stringMatching(/^Of three, three must/);
    expect(notesOf(factsOf({ writeQuorum: 3 }, remove(r3)))).toMatchObject({ add });
    const set: Command = { kind: "setQuorum", writeQuorum: 4, readQuorum: 1 };
    expect(notesOf(factsAfter({ kind: "addReplica" }, set, remove(r2), remove(r3)))).toMatchObject({ add });
  });

  it("promises nothing without a majority", () => {
    const facts = factsAfter(crash(r3), crash(r2));
    expect(notesOf(facts, r2)).toMatchObject({ replace: "This needs a majority first." });
    expect(notesOf(facts, r1)).toMatchObject({
      remove: "This needs a majority first. Of two, two must answer. None would be up.",
    });
    expect(notesOf(factsOf(PEERS, crash(r3), crash(r2)), r2)).toMatchObject({
      replace: "This waits until more servers answer.",
    });
  });

  it("promises nothing behind another order, and the last voter cannot be removed", () => {
    const waits = "This waits for an earlier order.";
    const facts = factsAfter(crash(r3), crash(r2), remove(r2));
    expect(notesOf(facts)).toEqual({ add: waits, restartAll: waits });
    expect(notesOf(facts, r3)).toEqual({ replace: waits, remove: waits });
    expect(notesOf(factsAfter(crash(r3), crash(r2), remove(r2), remove(r3)), r1)).toEqual({ replace: waits });
  });
});

it("without a leader, the story of a removal names the server that it waits for", () => {
  const storyAfter = (cluster: Partial<ClusterConfig>, ...commands: readonly Command[]) =>
    storyOf({ ...createViewStore().getState(), ...factsOf({ ...PEERS, ...cluster }, ...commands) });
  const reason = "First more servers must answer. r3 does not.";
  expect(storyAfter({}, crash(r3), remove(r2))).toMatchObject({ sentence: "r2 is being removed.", reason });
  expect(storyAfter({}, { kind: "pause", replicaId: r3 }, remove(r2))).toMatchObject({ reason });
  expect(storyAfter({}, { kind: "isolate", replicaId: r3 }, remove(r2))?.reason).toMatch(/A cut is in the way/);
});

describe("the story after an order", () => {
  function storyAfter(command: Command, time: Micros, cluster: Partial<ClusterConfig> = {}, fault?: Command) {
    const run = monitored(new InlineRun(groupConfig({ cluster, workload: { writesPerSecond: 2 } }), tinyDataset));
    if (fault !== undefined) run.command(fault);
    run.runFor(seconds(1));
    run.command(command);
    run.runFor(time);
    const [store, frame] = [createViewStore(), pictureOf(run)];
    frameApplier(store)({ ...frame, frame, cut: undefined });
    return { ...storyOf(store.getState()), leaderships: store.getState().lanes.leaderships };
  }

  it("says whether a shop could notice a restart of all", () => {
    const all: Command = { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true };
    const { sentence, reason, leaderships } = storyAfter(all, seconds(5));
    expect(sentence).toBe("The restarts are over. Nothing is lost.");
    expect(leaderships).toHaveLength(2);
    const pause = (leaderships[1]?.from ?? 0) - (leaderships[0]?.to ?? 0);
    expect(Number(/^A shop could notice a pause: nobody led for (.*) ms\.$/.exec(reason)?.[1])).toBeCloseTo(
      pause / 1000,
      0,
    );
    expect(storyAfter(all, seconds(5), { mode: "synchronous" }).reason).toMatch(/every server is needed/);
    expect(storyAfter(all, seconds(5), PEERS).reason).toBe("No shop had to wait for an election.");
  });

  it("says that a restart of all waits for a server that is cut off, and offers the way on", () => {
    const all: Command = { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true };
    const cut: Command = { kind: "isolate", replicaId: r2 };
    expect(storyAfter(all, millis(100), {}, cut).reason).toBe("r2 is down for its turn.");
    expect(storyAfter(all, seconds(1), {}, cut)).toMatchObject({
      reason: "r2 is cut off. The restart waits until r2 has caught up.",
      question: "How can it go on?",
      step: { label: "Heal the network" },
    });
    const { question, step } = storyAfter(all, millis(100), {}, { kind: "isolate", replicaId: r3 });
    expect([question, step?.label]).toEqual(["How can the shops save again?", "Heal the network"]);
  });

  it("says why the others vote after the removal of the leader", () => {
    expect(storyAfter(remove(r1), millis(100)).sentence).toBe(
      "r1 led, and is removed. The others choose a new leader.",
    );
  });

  it("says that a fourth server gains nothing", () => {
    const { reason } = storyAfter({ kind: "addReplica" }, seconds(1));
    expect(reason).toBe("One may die. That is the same as with three servers.");
  });
});

describe("after changes of members", () => {
  it("the facts have the present replicas and the N and W of now, and a new run has those of the beginning", () => {
    const facts = factsAfter({ kind: "replaceReplica", replicaId: r2 }, { kind: "addReplica" });
    expect(facts.replicas.map(({ replicaId }) => replicaId)).toEqual([1, 3, 4, 5]);
    expect(facts.config?.cluster).toMatchObject({ replicaCount: 4, writeQuorum: 3 });
    expect(configForNewRun(facts)?.cluster).toMatchObject({ replicaCount: 3, writeQuorum: 2 });
  });

  it("a menu says the cost of each change, and offers a survivor to go on alone", () => {
    const entriesOf = (facts: ReturnType<typeof factsAfter>) =>
      facts.replicas.filter(({ replicaId }) => replicaId === r1).flatMap((one) => memberEntries(one, facts));
    const oneDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }));
    expect(oneDead.slice(0, 2).map(({ name, note }) => [name, note])).toEqual([
      ["Replace r1", "Of three, two must answer. None may die. That is the same as now."],
      ["Hand over, then remove", "Of two, two must answer. Only one would be up."],
    ]);
    const twoDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }, { kind: "crash", replicaId: r2 }));
    expect(twoDead[0]?.name).toBe("Go on with r1 alone");
  });
});

it("the page takes nine members, and does not count those that are removed", () => {
  const nine = replicaIds(9).map((replicaId) => ({ replicaId }));
  expect(crowdProblem(nine, { kind: "addReplica" })).toBe("The page takes 9 servers at a time. Remove one first.");
  expect(crowdProblem(nine, { kind: "removeReplica", replicaId: r1 })).toBeUndefined();
  expect(
    crowdProblem([{ replicaId: r1, membership: "removed" }, ...nine.slice(1)], { kind: "addReplica" }),
  ).toBeUndefined();
  expect(crowdProblem(nine.slice(0, 3), { kind: "changeMembers", voters: replicaIds(10) })).toBeDefined();
});
