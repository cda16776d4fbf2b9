// The exact story for each situation that a user can create.
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { DEFAULT_RULES } from "../../../src/model/protocol/config/defaults.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import type { Verdict } from "../../../src/model/protocol/guarantees/verdict.ts";
import { HEALTHY } from "../../../src/model/protocol/replication/step.ts";
import { selectStory } from "../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { aClient, aLeadership, c2, c3, calmCounters } from "../../support/frameBuilders.ts";
import {
  aConfig,
  aFrame,
  aReplica,
  c1,
  cutsBetween,
  electionOfFive,
  healthyTrio,
  leading,
  partitionOfFive,
  r1,
  r2,
  r3,
} from "../../support/frames.ts";
import { aLeaderlessReplica } from "../../support/leaderlessFrames.ts";
import { findStyleProblems } from "../../support/narrationChecker.ts";
import { done, lost, replicaEvent } from "../store/eventFixtures.ts";

function story(frame: Frame) {
  const store = createViewStore();
  createFrameApplier(store)({ ...frame, frame, branchPoint: undefined });
  return selectStory(store.getState());
}

/** A story's texts in display order. */
function storyLines(frame: Frame): readonly string[] {
  const { headline, reason, secondaryButton, question, button, note, alternativeButton } = story(frame);
  return [
    headline,
    reason,
    secondaryButton?.label,
    question,
    button && `[${button.label}]`,
    note,
    alternativeButton?.label,
  ].filter((words) => words !== undefined);
}

const all = [aClient(c1, r1), aClient(c2, r2), aClient(c3, r3)];

/** Three replicas, some of which are down. */
function without(...dead: readonly number[]): Frame {
  const alive = (id: number) => !dead.includes(id);
  return aFrame({
    isPlaying: true,
    replicas: [
      aReplica(r1, { alive: alive(1), status: leading([r2, r3]) }),
      aReplica(r2, { alive: alive(2) }),
      aReplica(r3, { alive: alive(3) }),
    ],
  });
}

/** r1 leads term 1 and has not heard that r3 leads term 2, which r2 has joined. */
function twoTerms(parts: Partial<Frame> = {}): Frame {
  const inTermTwo = { currentTerm: term(2), votedFor: r3, leaderId: r3 };
  const replicas = [
    aReplica(r1, { doomedCount: parts.doomedWrites ?? 0, status: leading([r2, r3]) }),
    aReplica(r2, { status: inTermTwo }),
    aReplica(r3, { status: { ...inTermTwo, ...leading([r1, r2]) } }),
  ];
  return aFrame({ isPlaying: true, replicas, clients: all, ...parts });
}

/** A verdict for `count` lost writes that only `heldBy` had. */
function aLoss(count: number, heldBy: readonly ReplicaId[]): Verdict {
  return {
    ...{ name: "AcknowledgedWritesKept", promised: false, withdrawnBy: "one copy is enough", brokenPromise: false },
    ...{ count, at: seconds(6), sequence: 7, message: "", heldBy },
  };
}

const alone = [
  [r1, c1],
  [r2, r3, c2, c3],
];
const cutAlone = { groups: alone, disconnectedLinks: cutsBetween(alone) };

/** r1 and r2 were both elected in the same term. */
const bothChosen = aFrame({
  replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { status: leading([r1, r3]) }), aReplica(r3)],
});

/** r1 led term 1 and is dead; r2 leads term 2. */
function withoutLegacyLeader(mode: "asynchronous" | "quorum", parts: Partial<Frame> = {}): Frame {
  const inTermTwo = { currentTerm: term(2), votedFor: r2, leaderId: r2 };
  const replicas = [
    aReplica(r1, { alive: false, doomedCount: parts.doomedWrites ?? 0, status: leading([r2, r3]) }),
    aReplica(r2, { status: { ...inTermTwo, ...leading([r1, r3]) } }),
    aReplica(r3, { status: inTermTwo }),
  ];
  const requiredAcks = mode === "asynchronous" ? 1 : 2;
  const leaderships = [{ ...aLeadership(r1, 1, ZERO, seconds(1)), requiredAcks }, aLeadership(r2, 2, seconds(2))];
  return aFrame({ isPlaying: true, replicas, config: aConfig(3, { mode }), leaderships, ...parts });
}

/** r1 leads, and the replicas in `who` have the given faults. */
function withConditions(
  parts: Partial<typeof HEALTHY>,
  who: readonly number[],
  config: Parameters<typeof aConfig>[1] = {},
): Frame {
  const conditions = (id: number) => (who.includes(id) ? { ...HEALTHY, ...parts } : HEALTHY);
  return aFrame({
    isPlaying: true,
    config: aConfig(3, config),
    replicas: [
      aReplica(r1, { status: leading([r2, r3], { conditions: conditions(1) }) }),
      aReplica(r2, { status: { conditions: conditions(2) } }),
      aReplica(r3, { status: { conditions: conditions(3) } }),
    ],
  });
}

const peers = (config: Parameters<typeof aConfig>[1], parts: Partial<Frame> = {}) =>
  aFrame({
    isPlaying: true,
    config: aConfig(3, { mode: "leaderless", ...config }),
    replicas: [r1, r2, r3].map((id) => aLeaderlessReplica(id, "==")),
    clients: all,
    ...parts,
  });

const undo = { kind: "rolledBack", term: term(5), from: logIndex(52), to: logIndex(58), undone: 7 } as const;
const killed = done({ kind: "crash", replicaId: r1 }, seconds(1));
const started = done({ kind: "restart", replicaId: r1 }, seconds(2));
const atOnce = done({ kind: "setMode", mode: "asynchronous" }, seconds(3));
const cut = done({ kind: "partition", groups: [[r1, c1]] }, seconds(4));
const healed = done({ kind: "heal" }, seconds(5));

/** Every situation with its story: sentence, reason, something to look at, question, [button], note. */
const SITUATIONS: readonly (readonly [situation: string, frame: Frame, words: readonly string[]])[] = [
  [
    "everybody is well",
    { ...healthyTrio, isPlaying: true },
    [
      "Three replicas hold the same vectors.",
      "Each is a full copy of a database. They run in this page. You can break them.",
      "What is lost if one dies?",
      "[Kill the leader]",
    ],
  ],
  [
    "the leader was killed and is back",
    aFrame({ events: [killed, started] }),
    [
      "r1 is back and is the leader now.",
      "r1 waits for one follower before acknowledging a write.",
      "What if writes waited for no follower?",
      "[Switch to asynchronous]",
    ],
  ],
  [
    "one copy was enough for a while",
    aFrame({ events: [killed, started, atOnce] }),
    [
      "A write now needs two replicas.",
      "r1 waits for one follower before acknowledging a write.",
      "What if r1 is isolated?",
      "[Isolate r1]",
    ],
  ],
  [
    "a link is restored",
    aFrame({ events: [killed, started, atOnce, cut, healed] }),
    [
      "The partition has healed. Nothing was lost.",
      "Only r1 accepts writes. The followers copy its log.",
      "What if every replica accepted writes?",
      "[Switch to leaderless]",
    ],
  ],
  [
    "one copy is enough",
    aFrame({ config: aConfig(3, { mode: "asynchronous" }), clients: all }),
    [
      "r1 now acknowledges writes immediately.",
      "The followers get them later.",
      "What if the network fails in between?",
      "[Isolate r1]",
      "r1's client will be isolated with it.",
    ],
  ],
  [
    "every copy is needed",
    aFrame({ config: aConfig(3, { mode: "synchronous" }) }),
    [
      "Every write waits for all three replicas.",
      "The slowest replica determines how long a client waits.",
      "What if one of them dies?",
      "[Kill r2]",
    ],
  ],
  [
    "every copy is needed, and one was missing",
    aFrame({ config: aConfig(3, { mode: "synchronous" }), events: [killed, started] }),
    [
      "Every write waits for all three replicas.",
      "The slowest replica determines how long a client waits.",
      "What if a majority were enough?",
      "[Use a quorum of 2]",
    ],
  ],
  [
    "one copy is enough, and something was lost",
    aFrame({
      config: aConfig(3, { mode: "asynchronous" }),
      counters: { ...calmCounters, acknowledgedWritesLost: 168 },
    }),
    [
      "r1 now acknowledges writes immediately.",
      "168 acknowledged writes have already been lost.",
      "What if it waited for a majority?",
      "[Use a quorum of 2]",
    ],
  ],
  [
    "products get a new embedding",
    { ...aFrame(), embedding: { secondModelClients: [c1, c2, c3], remainingItems: 5 } },
    [
      "The items are being re-embedded one by one.",
      "Old and new embeddings cannot be compared, so a search may miss items.",
      "Wait for re-embedding to finish.",
    ],
  ],
  [
    "shops use two embedding models",
    { ...aFrame(), clients: all, embedding: { secondModelClients: [c1], remainingItems: 0 } },
    [
      "The clients use two different embedding models.",
      "Their embeddings cannot be compared, so a search may miss items.",
      "What if they all used the new model?",
      "[Upgrade all clients]",
    ],
  ],
  [
    "a script goes on",
    aFrame({ extent: { ...aFrame().extent, scriptEnd: seconds(60) } }),
    [
      "Three replicas hold the same vectors.",
      "A script is running, with more events to come.",
      "What if the script stopped?",
      "[Stop scripted events]",
    ],
  ],
  [
    "faults are repeated",
    aFrame({
      randomFaults: {
        plan: { fault: { kind: "crash" }, every: seconds(5), lasts: seconds(1) },
        nextAt: seconds(9),
        faultCount: 2,
      },
    }),
    [
      "Random faults are being injected.",
      "Each fault is repaired after a while.",
      "Does the cluster recover when they stop?",
      "[Stop random faults]",
    ],
  ],
  [
    "the leader is down",
    without(1),
    [
      "r1 is down. The followers hold an election.",
      "Writes must wait for a new leader.",
      "Who takes over?",
      "Each election starts a new term. Watch them vote.",
    ],
  ],
  [
    "the leader is down, and time stands still",
    { ...without(1), isPlaying: false },
    [
      "r1 is down. The followers hold an election.",
      "Writes must wait for a new leader.",
      "Who takes over?",
      "[Continue]",
    ],
  ],
  [
    "a replica asks for votes",
    { ...electionOfFive, isPlaying: true },
    [
      "r1 is down. The followers hold an election.",
      "r3 is a candidate and needs three of five votes.",
      "Who takes over?",
      "Each election starts a new term. Watch them vote.",
    ],
  ],
  [
    "too many are down",
    without(1, 2),
    [
      "Writes have stopped: two of three replicas are down.",
      "A leader needs two of three votes, but only one replica is left.",
      "How can writes resume?",
      "[Restart r1]",
    ],
  ],
  [
    "all are down",
    without(1, 2, 3),
    [
      "Writes have stopped: all three replicas are down.",
      "A crash erases a replica's memory, but its disk survives.",
      "What will they remember?",
      "[Power on the cluster]",
    ],
  ],
  [
    "a follower is down",
    without(3),
    [
      "r1 and r2 remain. One more failure would stop writes.",
      "A write needs two replicas, and two are available.",
      "Restart r3",
      "What if r3 never comes back?",
      "[Replace r3]",
    ],
  ],
  [
    "a follower is down whose copy is needed",
    { ...without(3), config: aConfig(3, { mode: "synchronous" }) },
    [
      "Writes have stopped: r3 is down.",
      "A write needs three replicas, and r1 can only write to two.",
      "How can writes resume?",
      "[Restart r3]",
    ],
  ],
  [
    "another replica took over",
    withoutLegacyLeader("quorum"),
    [
      "r2 is the new leader. Nothing was lost.",
      "Writes are acknowledged (confirmed to the client) only once two replicas have them.",
      "What has r1 missed?",
      "[Restart r1]",
      "One more failure would stop writes.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and one copy had been enough",
    withoutLegacyLeader("asynchronous"),
    [
      "r2 is the new leader. Nothing was lost.",
      "That was luck: r1 acknowledged writes before any follower had them.",
      "What has r1 missed?",
      "[Restart r1]",
      "r1 may never come back.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and one copy is enough since then",
    withoutLegacyLeader("quorum", { config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r2 is the new leader. Nothing was lost.",
      "Writes were acknowledged (confirmed to the client) only once two replicas had them.",
      "What has r1 missed?",
      "[Restart r1]",
      "r1 may never come back.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and copies are waited for since then",
    withoutLegacyLeader("asynchronous", { config: aConfig(3) }),
    [
      "r2 is the new leader. Nothing was lost.",
      "That was luck: r1 acknowledged writes before any follower had them.",
      "What has r1 missed?",
      "[Restart r1]",
      "One more failure would stop writes.",
      "Replace r1",
    ],
  ],
  [
    "the new leader lacks what was saved",
    withoutLegacyLeader("asynchronous", { doomedWrites: 27 }),
    [
      "The new leader r2 is missing 27 acknowledged writes.",
      "Only r1 has them. The clients were told that their writes had succeeded.",
      "Can r1 bring them back?",
      "[Restart r1]",
    ],
  ],
  [
    "a client still asks the dead leader",
    withoutLegacyLeader("quorum", {
      counters: { ...calmCounters, acknowledgedWritesLost: 1 },
      clients: [aClient(c1, r1, { writesTo: [r1] }), aClient(c2, r2, { writesTo: [r2] })],
    }),
    [
      "r2 and r3 remain. One more failure would stop writes.",
      "r1's client will time out and then try another replica.",
      "Restart r1",
      "What if r1 never comes back?",
      "[Replace r1]",
    ],
  ],
  [
    "the leader is isolated and needs no copy",
    aFrame({ ...cutAlone, isPlaying: true, clients: all, config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r1 is isolated but still acknowledges writes.",
      "The followers no longer hear from r1, so they hold an election.",
      "Who becomes their leader?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader needs no copy, but no client reaches it",
    aFrame({
      disconnectedLinks: cutsBetween([[r1], [r2, r3, c1, c2, c3]]),
      isPlaying: true,
      clients: all,
      config: aConfig(3, { mode: "asynchronous" }),
    }),
    [
      "r1 is isolated and no client can reach it.",
      "The followers no longer hear from r1, so they hold an election.",
      "Who becomes their leader?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader is isolated and needs a copy",
    aFrame({ ...cutAlone, isPlaying: true, clients: all }),
    [
      "Nothing is lost, but r1 cannot acknowledge writes.",
      "The followers no longer hear from r1, so they hold an election.",
      "Who becomes their leader?",
      "Watch them vote.",
    ],
  ],
  [
    "messages pass one way only",
    aFrame({
      isPlaying: true,
      clients: all,
      disconnectedLinks: [
        { from: r2, to: r1 },
        { from: r3, to: r1 },
      ],
    }),
    [
      "r1 lacks a majority and cannot acknowledge writes.",
      "The partition is one-way: followers hear r1, but their replies are dropped.",
      "What happens when the partition heals?",
      "[Heal the network]",
    ],
  ],
  [
    "two lead, and the old one still says “saved”",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }), doomedWrites: 3 }),
    [
      "r1 is isolated but still acknowledges writes.",
      "It doesn't know that r3 is now leader.",
      "What happens when the partition heals?",
      "[Heal the network]",
    ],
  ],
  [
    "the same before it has saved anything",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r1 is isolated but still acknowledges writes.",
      "It doesn't know that r3 is now leader.",
      "What happens to the next write?",
      "[Continue at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "two lead, and only the new one gets copies",
    twoTerms({ ...cutAlone }),
    [
      "Nothing is lost, but r1's client must wait.",
      "A write needs two replicas, and r1 is alone.",
      "What happens to the next write?",
      "[Continue at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "two lead, and neither gets enough copies",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "synchronous" }) }),
    [
      "r3 and r1 both act as leader. Neither has a quorum.",
      "A write needs three replicas, and r3 can only write to two.",
      "How can writes resume?",
      "[Heal the network]",
    ],
  ],
  [
    "two were chosen at once",
    bothChosen,
    [
      "Split brain: r1 and r2 are leaders in one term.",
      "A safety rule is off, a disk lost a vote, or a promotion was forced.",
      "Which guarantees still hold?",
      "[Show the guarantees]",
    ],
  ],
  [
    "two lead, and hear each other",
    twoTerms(),
    [
      "r3 was elected, but r1 still acts as leader.",
      "r1 is about to learn that r3 has replaced it.",
      "What does r1 do then?",
      "Watch r1.",
    ],
  ],
  [
    "two lead, and a rule is off",
    twoTerms({ config: aConfig(3, { rules: { ...DEFAULT_RULES, rejectStaleTerms: false } }) }),
    [
      "r3 and r1 both act as leader.",
      "The rule that makes replicas reject a deposed leader is off.",
      "Which guarantees still hold?",
      "[Show the guarantees]",
    ],
  ],
  [
    "two of five are on the side of the old leader",
    { ...partitionOfFive, isPlaying: true },
    [
      "r1 lacks a majority but still acknowledges writes.",
      "It doesn't know that r4 is now leader.",
      "What happens when the partition heals?",
      "[Heal the network]",
    ],
  ],
  [
    "a follower is isolated with its client",
    aFrame({
      isPlaying: true,
      clients: all,
      groups: [[r3, c3]],
      disconnectedLinks: cutsBetween([
        [r3, c3],
        [r1, r2, c1, c2],
      ]),
    }),
    [
      "r3 is isolated. Writes continue.",
      "r3's client cannot reach r1 and must wait.",
      "What happens to the next write?",
      "[Continue at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "the leader is paused",
    withConditions({ paused: true }, [1]),
    [
      "Writes have stopped: the leader r1 is paused.",
      "The followers no longer hear from it, so they hold an election.",
      "Who takes over?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader is paused, and the others are too few",
    withConditions({ paused: true }, [1, 2]),
    [
      "Writes have stopped: the leader r1 is paused.",
      "Too few followers are left to elect a new leader.",
      "How can writes resume?",
      "[Resume r1]",
    ],
  ],
  [
    "a follower is paused",
    withConditions({ paused: true }, [3]),
    [
      "r3 is paused. Writes continue.",
      "A write needs two replicas, and two are available.",
      "What has r3 missed?",
      "[Resume r3]",
    ],
  ],
  [
    "the followers refuse copies",
    withConditions({ refusesWrites: true }, [2, 3]),
    [
      "Writes have stopped: r2 and r3 reject writes.",
      "A write needs two replicas, and r1 is alone.",
      "How can writes resume?",
      "[Let r2 accept writes]",
    ],
  ],
  [
    "a follower is slow",
    withConditions({ slowFactor: 5 }, [3]),
    [
      "r3 is slow, but fast enough to keep up.",
      "The other replicas form a quorum.",
      "What if nothing were slow?",
      "[Restore normal speed]",
    ],
  ],
  [
    "a follower is slow whose copy is needed",
    withConditions({ slowFactor: 5 }, [3], { mode: "synchronous" }),
    [
      "r3 is slow, and so are writes.",
      "Writes must wait for a slow replica to respond.",
      "What if nothing were slow?",
      "[Restore normal speed]",
    ],
  ],
  [
    "the leader is slow",
    withConditions({ slowFactor: 5 }, [1]),
    [
      "r1 is slow, and so are writes.",
      "It is the leader, so every write goes through it.",
      "What if nothing were slow?",
      "[Restore normal speed]",
    ],
  ],
  [
    "saved changes were rolled back",
    aFrame({
      config: aConfig(3, { mode: "asynchronous" }),
      counters: { ...calmCounters, acknowledgedWritesLost: 2 },
      verdicts: [{ ...aLoss(2, [r1]), at: undefined }],
      events: [cut, healed, replicaEvent(r1, undo, seconds(6)), lost(1, 44, seconds(6)), lost(1, 45, seconds(6))],
    }),
    ["2 acknowledged writes were lost.", "Only r1 had them.", "What if r1 had waited?", "[Replay with a quorum of 2]"],
  ],
  [
    "one is lost although there were copies enough",
    aFrame({ counters: { ...calmCounters, acknowledgedWritesLost: 1 }, events: [lost(1, 44, seconds(6))] }),
    [
      "1 acknowledged write was lost.",
      "The clients were told that their writes had succeeded.",
      "How could that happen?",
      "[Explain the loss]",
    ],
  ],
  [
    "the run failed",
    aFrame({ runError: { replicaId: r2, at: ZERO, seed: 7, message: "boom", trace: [] } }),
    [
      "The run has stopped: r2 failed.",
      "This is an internal error, not something you did. The run is frozen where it stopped.",
      "Does it happen again?",
      "[Restart run]",
    ],
  ],
  [
    "nobody leads",
    peers({}),
    [
      "There is no leader. Any replica accepts writes.",
      "A write is acknowledged once two replicas have it.",
      "What is lost if one dies?",
      "[Kill r1]",
    ],
  ],
  [
    "nobody leads, and a search may miss what is saved",
    peers({ writeQuorum: 1, readQuorum: 1 }),
    [
      "A search may miss an acknowledged write.",
      "One replica has it at first, and a search may ask another.",
      "What if a search asked three replicas?",
      "[Use a read quorum of 3]",
    ],
  ],
  [
    "nobody leads, and one is isolated with its client",
    peers({}, cutAlone),
    [
      "r1 is isolated, and its client cannot write.",
      "A write needs two replicas, and r1 can only write to one.",
      "What happens to the next write?",
      "[Continue at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "nobody leads, and every copy is needed",
    peers({ writeQuorum: 3 }, cutAlone),
    [
      "Writes have stopped: too few replicas respond.",
      "A write needs three replicas, and r1 can only write to one.",
      "How can writes resume?",
      "[Heal the network]",
    ],
  ],
];

describe("the story", () => {
  it("says before the first frame that the replicas are starting", () => {
    expect(selectStory(createViewStore().getState()).headline).toBe("The replicas are starting.");
  });

  it("says of a long run only that it is being computed", () => {
    const frame = { ...healthyTrio, loadProgress: { reachedAt: ZERO, end: seconds(60) } };
    expect(storyLines({ ...frame, extent: { end: ZERO, lastSequence: 0, branch: 0 } })).toEqual([
      "This run is being computed.",
      "A long run takes a while.",
      "It will open automatically.",
    ]);
  });

  it("offers real speed when the next write would take most of a minute", () => {
    const cut = { ...twoTerms(cutAlone), isPlaying: true };
    const slow = ["[Continue at real speed]", "At this speed that may take a while."];
    expect(storyLines({ ...cut, playbackRate: 0.05 })).toEqual(expect.arrayContaining(slow));
    expect(storyLines({ ...cut, playbackRate: 1 })).toContain("Wait until the other side adds or updates an item.");
    const old = { ...twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }) }), isPlaying: true };
    expect(storyLines({ ...old, playbackRate: 0.05 })).toEqual(expect.arrayContaining(slow));
    expect(storyLines({ ...old, playbackRate: 1 })).toContain("Wait until r1 acknowledges the next write.");
  });

  it.each(SITUATIONS)("when %s", (_situation, frame, words) => {
    expect(storyLines(frame)).toEqual(words);
    expect(findStyleProblems(story(frame))).toEqual([]);
  });

  it("does not change when only counters change", () => {
    const later = aFrame({
      ...healthyTrio,
      replicas: healthyTrio.replicas.map((replica) => ({ ...replica, lastLogIndex: logIndex(99), queueDepth: 3 })),
    });
    expect(story(later)).toEqual(story(healthyTrio));
  });

  it("reports a client that misses its own write, and offers session reads", () => {
    const missedWrite = {
      id: "p-001",
      deleted: false,
      age: millis(200),
      answeredBy: r3,
      wasReplicaBehind: true,
      wasOutstamped: false,
    };
    expect(storyLines(aFrame({ clients: [aClient(c3, r3, { missedWrite })] }))).toEqual([
      "r3's client cannot find its own write.",
      "r3 answered, but did not have the write yet.",
      "What if searches waited for it?",
      "[Make searches wait]",
    ]);
  });

  it("blames clock skew when an older write wins in leaderless mode", () => {
    const missedWrite = {
      id: "p-001",
      deleted: false,
      age: millis(200),
      answeredBy: r3,
      wasReplicaBehind: true,
      wasOutstamped: true,
    };
    const reasonOf = (clients: Frame["clients"]) => story(peers({}, { clients })).reason;
    expect(reasonOf([aClient(c3, r3, { missedWrite })])).toMatch(/a clock was wrong\.$/);
    expect(reasonOf([aClient(c3, r3, { missedWrite: { ...missedWrite, wasOutstamped: false } })])).toMatch(
      /had not received the write\.$/,
    );
  });

  it("reports a write that a follower rejected, until the next command", () => {
    const draft = { kind: "delete", id: "p-318" } as const;
    const asked = done({ kind: "write", client: c3, draft, to: r3 });
    const sentOn: ClusterEvent = {
      at: asked.at,
      sequence: asked.sequence + 1,
      source: "client",
      clientId: c3,
      fact: { kind: "redirected", requestId: 318, by: r3, to: r1 },
    };
    expect(storyLines(aFrame({ clients: all, events: [asked, sentOn] }))).toEqual([
      "r3 rejected the write because it is not the leader.",
      "It redirected r3's client to r1.",
      "What if every replica accepted writes?",
      "[Switch to leaderless]",
    ]);
    const healed = { ...done({ kind: "heal" }), sequence: asked.sequence + 2 };
    expect(story(aFrame({ events: [asked, sentOn, healed] })).headline).toBe(
      "The partition has healed. Nothing was lost.",
    );
  });

  it("marks the only replica that had the lost writes while it describes them", () => {
    const counters = { ...calmCounters, acknowledgedWritesLost: 2 };
    const sides = [[r1, c1]];
    const parted = { ...done({ kind: "partition", groups: sides }), sequence: 1 };
    const whole = { ...done({ kind: "heal" }), sequence: 2 };
    const gone = [1, 2].map((at) => ({ ...lost(at, 43 + at, seconds(6)), sequence: 2 + at }));
    const verdicts = [aLoss(2, [r1])];
    const afterLoss = aFrame({ counters, verdicts, events: [parted, whole, ...gone] });
    expect(story(afterLoss).lossHolder).toBe(r1);
    // A partition that lost nothing leaves no trace once it heals.
    expect(story(aFrame({ events: [parted, whole] })).lossHolder).toBeUndefined();
  });

  it("offers to show the first loss and to explain the last", () => {
    const verdict = aLoss(1, [r1]);
    const counters = { ...calmCounters, acknowledgedWritesLost: 1 };
    const { secondaryButton, causesButton, button } = story(
      aFrame({ counters, verdicts: [verdict], events: [lost(1, 44)] }),
    );
    expect(secondaryButton).toEqual({
      label: "Show me",
      action: { kind: "showViolation", verdict: "AcknowledgedWritesKept" },
    });
    expect(button?.action).toMatchObject({ kind: "why", question: { kind: "outcome", at: seconds(6) } });
    expect(causesButton?.action).toEqual(button?.action);
  });
});

describe("the verb of a sentence", () => {
  it("is singular when one of two replicas is down", () => {
    const replicas = [aReplica(r1, { alive: false }), aReplica(r2)];
    const { headline } = story(aFrame({ replicas, config: aConfig(2) }));
    expect(headline).toBe("Writes have stopped: one of two replicas is down.");
  });

  it("is singular for a leaderless write quorum of one", () => {
    expect(story(peers({ writeQuorum: 1, readQuorum: 3 })).reason).toBe(
      "A write is acknowledged once one replica has it.",
    );
  });

  it("is plural when two replicas have writes that the leader lacks", () => {
    const down = { alive: false, doomedCount: 2 };
    const replicas = [aReplica(r1, down), aReplica(r2, down), aReplica(r3, { status: leading([r1, r2]) })];
    const { question } = story(aFrame({ replicas, doomedWrites: 2, config: aConfig(3, { mode: "asynchronous" }) }));
    expect(question).toBe("Can r1 and r2 bring them back?");
  });
});
