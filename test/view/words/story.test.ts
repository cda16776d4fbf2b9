// The story of every situation that a person can bring about: what happened, why, the next question, its button, a note.
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { DEFAULT_RULES } from "../../../src/model/protocol/config.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import { HEALTHY } from "../../../src/model/protocol/step.ts";
import type { Verdict } from "../../../src/model/protocol/verdict.ts";
import { frameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { storyOf } from "../../../src/view/words/story.ts";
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
import { aPeer } from "../../support/peerFrames.ts";
import { styleFaults } from "../../support/storyClaims.ts";
import { done, lost, replicaEvent } from "../store/someEvents.ts";

function story(frame: Frame) {
  const store = createViewStore();
  frameApplier(store)({ ...frame, frame, cut: undefined });
  return storyOf(store.getState());
}

/** The words of a story, from top to bottom. */
function told(frame: Frame): readonly string[] {
  const { sentence, reason, more, question, step, note, otherStep } = story(frame);
  return [sentence, reason, more?.label, question, step && `[${step.label}]`, note, otherStep?.label].filter(
    (words) => words !== undefined,
  );
}

const all = [aClient(c1, r1), aClient(c2, r2), aClient(c3, r3)];

/** A trio of which some are down. */
function without(...dead: readonly number[]): Frame {
  const alive = (id: number) => !dead.includes(id);
  return aFrame({
    playing: true,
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
  return aFrame({ playing: true, replicas, clients: all, ...parts });
}

/** The verdict on `count` lost changes that stood on `heldBy`. */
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
const cutAlone = { groups: alone, cuts: cutsBetween(alone) };

/** r1 and r2 were both chosen for the same term. */
const bothChosen = aFrame({
  replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { status: leading([r1, r3]) }), aReplica(r3)],
});

/** r1 led term 1 and is dead; r2 leads term 2. */
function withoutFormerLeader(mode: "asynchronous" | "quorum", parts: Partial<Frame> = {}): Frame {
  const inTermTwo = { currentTerm: term(2), votedFor: r2, leaderId: r2 };
  const replicas = [
    aReplica(r1, { alive: false, doomedCount: parts.doomedWrites ?? 0, status: leading([r2, r3]) }),
    aReplica(r2, { status: { ...inTermTwo, ...leading([r1, r3]) } }),
    aReplica(r3, { status: inTermTwo }),
  ];
  const needed = mode === "asynchronous" ? 1 : 2;
  const leaderships = [{ ...aLeadership(r1, 1, ZERO, seconds(1)), needed }, aLeadership(r2, 2, seconds(2))];
  return aFrame({ playing: true, replicas, config: aConfig(3, { mode }), leaderships, ...parts });
}

/** r1 leads, and something is wrong with the others' machines, or its own. */
function troubled(
  parts: Partial<typeof HEALTHY>,
  who: readonly number[],
  config: Parameters<typeof aConfig>[1] = {},
): Frame {
  const conditions = (id: number) => (who.includes(id) ? { ...HEALTHY, ...parts } : HEALTHY);
  return aFrame({
    playing: true,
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
    playing: true,
    config: aConfig(3, { mode: "leaderless", ...config }),
    replicas: [r1, r2, r3].map((id) => aPeer(id, "==")),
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
    { ...healthyTrio, playing: true },
    [
      "Three servers keep the same data.",
      "They run in this page. You can break them.",
      "What is lost if one dies?",
      "[Kill the leader]",
    ],
  ],
  [
    "the leader was killed and is back",
    aFrame({ events: [killed, started] }),
    [
      "r1 is back, and leads now.",
      "r1 tells a shop “saved” once two servers have a copy.",
      "What if r1 did not wait for that?",
      "[Say “saved” at once]",
    ],
  ],
  [
    "one copy was enough for a while",
    aFrame({ events: [killed, started, atOnce] }),
    [
      "r1 waits for two copies now.",
      "r1 tells a shop “saved” once two servers have a copy.",
      "What if r1 is cut off?",
      "[Cut r1 off]",
    ],
  ],
  [
    "a cut is mended",
    aFrame({ events: [killed, started, atOnce, cut, healed] }),
    [
      "The network is whole, and nothing is lost.",
      "Only r1 takes changes. The others keep copies.",
      "What if every server took changes?",
      "[Let every server take them]",
    ],
  ],
  [
    "one copy is enough",
    aFrame({ config: aConfig(3, { mode: "asynchronous" }), clients: all }),
    [
      "r1 says “saved” before others have a copy.",
      "The copies follow a moment later.",
      "What if r1 is cut off just then?",
      "[Cut r1 off]",
      "r1's shop is cut off with it.",
    ],
  ],
  [
    "every copy is needed",
    aFrame({ config: aConfig(3, { mode: "synchronous" }) }),
    [
      "Every change waits for all three servers.",
      "The slowest one decides how long a shop waits.",
      "What if one of them dies?",
      "[Kill r2]",
    ],
  ],
  [
    "every copy is needed, and one was missing",
    aFrame({ config: aConfig(3, { mode: "synchronous" }), events: [killed, started] }),
    [
      "Every change waits for all three servers.",
      "The slowest one decides how long a shop waits.",
      "What if fewer copies were enough?",
      "[Wait for 2 copies]",
    ],
  ],
  [
    "one copy is enough, and something was lost",
    aFrame({
      config: aConfig(3, { mode: "asynchronous" }),
      counters: { ...calmCounters, acknowledgedWritesLost: 168 },
    }),
    [
      "r1 says “saved” before others have a copy.",
      "168 saved changes are lost already.",
      "What if it waited for copies?",
      "[Wait for 2 copies]",
    ],
  ],
  [
    "products get a new embedding",
    { ...aFrame(), embedding: { second: [c1, c2, c3], left: 5 } },
    [
      "Every product gets a new embedding, one by one.",
      "Old and new ones cannot be compared: a search may miss products.",
      "Wait until every product has one.",
    ],
  ],
  [
    "shops use two embedding models",
    { ...aFrame(), clients: all, embedding: { second: [c1], left: 0 } },
    [
      "The shops use two different embedding models.",
      "Their embeddings cannot be compared: a search may miss products.",
      "What if all used the new one?",
      "[Give all shops the new one]",
    ],
  ],
  [
    "a script goes on",
    aFrame({ travelled: { ...aFrame().travelled, scriptEnd: seconds(60) } }),
    [
      "Three servers keep the same data.",
      "A story runs here: more happens by itself.",
      "What if nothing more happened?",
      "[End the story here]",
    ],
  ],
  [
    "faults are repeated",
    aFrame({
      gameDay: {
        plan: { fault: { kind: "crash" }, every: seconds(5), lasts: seconds(1) },
        nextAt: seconds(9),
        struck: 2,
      },
    }),
    [
      "Something breaks again and again, by itself.",
      "Each fault is mended after a while.",
      "Does everything recover when that ends?",
      "[End the faults]",
    ],
  ],
  [
    "the leader is down",
    without(1),
    [
      "r1 is down. The others choose a new leader.",
      "Nobody can save until one leads.",
      "Who takes over?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader is down, and time stands still",
    { ...without(1), playing: false },
    [
      "r1 is down. The others choose a new leader.",
      "Nobody can save until one leads.",
      "Who takes over?",
      "[Let time go on]",
    ],
  ],
  [
    "a server asks for votes",
    { ...electionOfFive, playing: true },
    [
      "r1 is down. The others choose a new leader.",
      "r3 asks for votes, and needs three of five.",
      "Who takes over?",
      "Watch them vote.",
    ],
  ],
  [
    "too many are down",
    without(1, 2),
    [
      "Two of three servers are down: nobody can save.",
      "A leader needs two votes of three, and one server is left.",
      "How can the shops save again?",
      "[Start r1 again]",
    ],
  ],
  [
    "all are down",
    without(1, 2, 3),
    [
      "All three servers are down: nobody can save.",
      "Memory is gone when a server dies. Its disk stays.",
      "What do they still know?",
      "[Start r1 again]",
    ],
  ],
  [
    "a follower is down",
    without(3),
    [
      "r1 and r2 save. If one more dies, nobody does.",
      "A change needs two copies, and two servers can keep them.",
      "Start r3 again",
      "What if r3 never comes back?",
      "[Replace r3]",
    ],
  ],
  [
    "a follower is down whose copy is needed",
    { ...without(3), config: aConfig(3, { mode: "synchronous" }) },
    [
      "r3 is down: nobody can save.",
      "A change needs three copies, and r1 gets only two.",
      "How can the shops save again?",
      "[Start r3 again]",
    ],
  ],
  [
    "another server took over",
    withoutFormerLeader("quorum"),
    [
      "r2 took over. Nothing is lost.",
      "Each saved change had a copy on another server.",
      "What does r1 know when it comes back?",
      "[Start r1 again]",
      "If one more dies, nobody saves.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and one copy had been enough",
    withoutFormerLeader("asynchronous"),
    [
      "r2 took over. Nothing is lost.",
      "That was luck: r1 said “saved” before others had a copy.",
      "What does r1 know when it comes back?",
      "[Start r1 again]",
      "r1 may never come back.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and one copy is enough since then",
    withoutFormerLeader("quorum", { config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r2 took over. Nothing is lost.",
      "Each saved change had a copy on another server.",
      "What does r1 know when it comes back?",
      "[Start r1 again]",
      "r1 may never come back.",
      "Replace r1",
    ],
  ],
  [
    "another took over, and copies are waited for since then",
    withoutFormerLeader("asynchronous", { config: aConfig(3) }),
    [
      "r2 took over. Nothing is lost.",
      "That was luck: r1 said “saved” before others had a copy.",
      "What does r1 know when it comes back?",
      "[Start r1 again]",
      "If one more dies, nobody saves.",
      "Replace r1",
    ],
  ],
  [
    "the new leader lacks what was saved",
    withoutFormerLeader("asynchronous", { doomedWrites: 27 }),
    [
      "r2 leads now, and lacks 27 saved changes.",
      "Only r1 has them. Yet the shops were told “saved”.",
      "Does r1 bring them back?",
      "[Start r1 again]",
    ],
  ],
  [
    "a shop still asks the dead leader",
    withoutFormerLeader("quorum", {
      counters: { ...calmCounters, acknowledgedWritesLost: 1 },
      clients: [aClient(c1, r1, { writesTo: [r1] }), aClient(c2, r2, { writesTo: [r2] })],
    }),
    [
      "r2 and r3 save. If one more dies, nobody does.",
      "r1's shop waits for an answer, and then asks another server.",
      "Start r1 again",
      "What if r1 never comes back?",
      "[Replace r1]",
    ],
  ],
  [
    "the leader is cut off and needs no copy",
    aFrame({ ...cutAlone, playing: true, clients: all, config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r1 is cut off, and still says “saved”.",
      "The others hear nothing from r1, and choose a new leader.",
      "Who leads the others now?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader needs no copy, but no shop reaches it",
    aFrame({
      cuts: cutsBetween([[r1], [r2, r3, c1, c2, c3]]),
      playing: true,
      clients: all,
      config: aConfig(3, { mode: "asynchronous" }),
    }),
    [
      "r1 is cut off, from the shops too.",
      "The others hear nothing from r1, and choose a new leader.",
      "Who leads the others now?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader is cut off and needs a copy",
    aFrame({ ...cutAlone, playing: true, clients: all }),
    [
      "Nothing is lost. r1 cannot say “saved”.",
      "The others hear nothing from r1, and choose a new leader.",
      "Who leads the others now?",
      "Watch them vote.",
    ],
  ],
  [
    "messages pass one way only",
    aFrame({
      playing: true,
      clients: all,
      cuts: [
        { from: r2, to: r1 },
        { from: r3, to: r1 },
      ],
    }),
    [
      "r1 is cut off, and cannot say “saved”.",
      "The cut works one way only: others hear r1, and it does not hear them.",
      "What happens when r1 comes back?",
      "[Heal the network]",
    ],
  ],
  [
    "two lead, and the old one still says “saved”",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }), doomedWrites: 3 }),
    [
      "r1 is cut off, and still says “saved”.",
      "r3 leads now, and r1 does not know it.",
      "What happens when r1 comes back?",
      "[Heal the network]",
    ],
  ],
  [
    "the same before it has saved anything",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }) }),
    [
      "r1 is cut off, and still says “saved”.",
      "r3 leads now, and r1 does not know it.",
      "What happens with the next change?",
      "[Go on at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "two lead, and only the new one gets copies",
    twoTerms({ ...cutAlone }),
    [
      "Nothing is lost. r1 cannot say “saved”.",
      "A change needs two copies, and r1 has only its own.",
      "What happens with the next change?",
      "[Go on at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "two lead, and neither gets enough copies",
    twoTerms({ ...cutAlone, config: aConfig(3, { mode: "synchronous" }) }),
    [
      "r3 and r1 both lead. Neither can say “saved”.",
      "A change needs three copies, and r3 gets only two.",
      "How can the shops save again?",
      "[Heal the network]",
    ],
  ],
  [
    "two were chosen at once",
    bothChosen,
    [
      "r1 and r2 lead at once. That must never happen.",
      "A safety rule is off, a disk forgot a vote, or a leader was made by hand.",
      "What does that break?",
      "[Show the promises]",
    ],
  ],
  [
    "two lead, and hear each other",
    twoTerms(),
    [
      "r3 leads. r1 does not know it yet.",
      "r1 led before, and hears of r3 in a moment.",
      "What does r1 do then?",
      "Watch r1.",
    ],
  ],
  [
    "two lead, and a rule is off",
    twoTerms({ config: aConfig(3, { rules: { ...DEFAULT_RULES, rejectStaleTerms: false } }) }),
    [
      "r3 and r1 both lead.",
      "The rule is off that makes servers refuse an old leader.",
      "What does that break?",
      "[Show the promises]",
    ],
  ],
  [
    "two of five are on the side of the old leader",
    { ...partitionOfFive, playing: true },
    [
      "r1 is cut off, and still says “saved”.",
      "r4 leads now, and r1 does not know it.",
      "What happens when r1 comes back?",
      "[Heal the network]",
    ],
  ],
  [
    "a follower is cut off with its shop",
    aFrame({
      playing: true,
      clients: all,
      groups: [[r3, c3]],
      cuts: cutsBetween([
        [r3, c3],
        [r1, r2, c1, c2],
      ]),
    }),
    [
      "r3 is cut off. Saving goes on.",
      "r3's shop cannot reach r1, and has to wait.",
      "What happens with the next change?",
      "[Go on at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "the leader is paused",
    troubled({ paused: true }, [1]),
    [
      "The leader r1 is paused: nobody can save.",
      "The others hear nothing from it, and soon choose a new leader.",
      "Who takes over?",
      "Watch them vote.",
    ],
  ],
  [
    "the leader is paused, and the others are too few",
    troubled({ paused: true }, [1, 2]),
    [
      "The leader r1 is paused: nobody can save.",
      "The others are too few to choose a new leader.",
      "How can the shops save again?",
      "[Let r1 go on]",
    ],
  ],
  [
    "a follower is paused",
    troubled({ paused: true }, [3]),
    [
      "r3 is paused. Saving goes on.",
      "A change needs two copies, and two servers can keep them.",
      "What does r3 know when it goes on?",
      "[Let r3 go on]",
    ],
  ],
  [
    "the followers refuse copies",
    troubled({ refusesWrites: true }, [2, 3]),
    [
      "r2 and r3 refuse copies: nobody can save.",
      "A change needs two copies, and r1 has only its own.",
      "How can the shops save again?",
      "[Let r2 take copies again]",
    ],
  ],
  [
    "a follower is slow",
    troubled({ slowFactor: 5 }, [3]),
    [
      "r3 is slow. Saving does not wait for it.",
      "The others are enough for a change.",
      "What if nothing were slow?",
      "[Make everything quick]",
    ],
  ],
  [
    "a follower is slow whose copy is needed",
    troubled({ slowFactor: 5 }, [3], { mode: "synchronous" }),
    [
      "r3 is slow, and so is saving.",
      "Changes wait for an answer from there.",
      "What if nothing were slow?",
      "[Make everything quick]",
    ],
  ],
  [
    "the leader is slow",
    troubled({ slowFactor: 5 }, [1]),
    [
      "r1 is slow, and so is saving.",
      "It leads, so every change passes through it.",
      "What if nothing were slow?",
      "[Make everything quick]",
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
    [
      "2 saved changes are gone: only r1 had them.",
      "Yet the shops had been told “saved”.",
      "What if it had waited for one more copy?",
      "[Same cut, wait for 2 copies]",
    ],
  ],
  [
    "one is lost although there were copies enough",
    aFrame({ counters: { ...calmCounters, acknowledgedWritesLost: 1 }, events: [lost(1, 44, seconds(6))] }),
    ["1 saved change is gone.", "Yet the shops had been told “saved”.", "How could that happen?", "[Show how]"],
  ],
  [
    "the run failed",
    aFrame({ failure: { replicaId: r2, at: ZERO, seed: 7, message: "boom", trace: [] } }),
    [
      "The run has stopped: r2 failed.",
      "That is an error of this page, not yours. Everything stands as it was.",
      "Does it happen again?",
      "[Start the same run again]",
    ],
  ],
  [
    "nobody leads",
    peers({}),
    [
      "Every server takes changes. Nobody leads.",
      "A change is saved once two of them have it.",
      "What is lost if one dies?",
      "[Kill r1]",
    ],
  ],
  [
    "nobody leads, and a search may miss what is saved",
    peers({ writeQuorum: 1, readQuorum: 1 }),
    [
      "A search may miss what was just saved.",
      "One server has it at first, and a search may ask another.",
      "What if a search asked three servers?",
      "[Let 3 servers answer]",
    ],
  ],
  [
    "nobody leads, and one is cut off with its shop",
    peers({}, cutAlone),
    [
      "r1 is cut off, and its shop cannot save.",
      "A change needs two copies, and r1 gets only its own.",
      "What happens with the next change?",
      "[Go on at real speed]",
      "At this speed that may take a while.",
    ],
  ],
  [
    "nobody leads, and every copy is needed",
    peers({ writeQuorum: 3 }, cutAlone),
    [
      "Nobody can save: too few servers answer.",
      "A change needs three copies, and r1 gets only its own.",
      "How can the shops save again?",
      "[Heal the network]",
    ],
  ],
];

describe("the story", () => {
  it("says before the first frame that the servers start", () => {
    expect(storyOf(createViewStore().getState()).sentence).toBe("The servers are starting.");
  });

  it("says of a long run only that it is being computed", () => {
    const frame = { ...healthyTrio, opening: { reached: ZERO, end: seconds(60) } };
    expect(told({ ...frame, travelled: { end: ZERO, fact: 0, branch: 0 } })).toEqual([
      "This run is being computed.",
      "A long run takes a while.",
      "It opens by itself.",
    ]);
  });

  it("offers real speed at a speed at which the awaited change may take most of a minute", () => {
    const cut = { ...twoTerms(cutAlone), playing: true };
    const slow = ["[Go on at real speed]", "At this speed that may take a while."];
    expect(told({ ...cut, playbackRate: 0.05 })).toEqual(expect.arrayContaining(slow));
    expect(told({ ...cut, playbackRate: 1 })).toContain("Wait until the others have saved the next product.");
    const old = { ...twoTerms({ ...cutAlone, config: aConfig(3, { mode: "asynchronous" }) }), playing: true };
    expect(told({ ...old, playbackRate: 0.05 })).toEqual(expect.arrayContaining(slow));
    expect(told({ ...old, playbackRate: 1 })).toContain("Wait until r1 has saved the next change.");
  });

  it.each(SITUATIONS)("where %s", (_situation, frame, words) => {
    expect(told(frame)).toEqual(words);
    expect(styleFaults(story(frame))).toEqual([]);
  });

  it("is not rewritten while only numbers move", () => {
    const later = aFrame({
      ...healthyTrio,
      replicas: healthyTrio.replicas.map((replica) => ({ ...replica, lastLogIndex: logIndex(99), queueDepth: 3 })),
    });
    expect(story(later)).toEqual(story(healthyTrio));
  });

  it("says what a shop saved and does not find, and offers to let searches wait", () => {
    const missed = { id: "p-001", deleted: false, age: millis(200), by: r3, behind: true, outstamped: false };
    expect(told(aFrame({ clients: [aClient(c3, r3, { missed })] }))).toEqual([
      "r3's shop does not find what it saved.",
      "r3 answered, and did not have it yet.",
      "What if searches waited for it?",
      "[Let searches wait]",
    ]);
  });

  it("blames the clock where nobody leads and an older change won", () => {
    const missed = { id: "p-001", deleted: false, age: millis(200), by: r3, behind: true, outstamped: true };
    const reasonOf = (clients: Frame["clients"]) => story(peers({}, { clients })).reason;
    expect(reasonOf([aClient(c3, r3, { missed })])).toMatch(/a clock was wrong\.$/);
    expect(reasonOf([aClient(c3, r3, { missed: { ...missed, outstamped: false } })])).toMatch(/had not heard of it\.$/);
  });

  it("tells of a change that a follower refused, until something else is done", () => {
    const draft = { kind: "delete", id: "p-318" } as const;
    const asked = done({ kind: "write", client: c3, draft, to: r3 });
    const sentOn: ClusterEvent = {
      at: asked.at,
      sequence: asked.sequence + 1,
      source: "client",
      clientId: c3,
      fact: { kind: "redirected", requestId: 318, by: r3, to: r1 },
    };
    expect(told(aFrame({ clients: all, events: [asked, sentOn] }))).toEqual([
      "r3 takes no changes: it does not lead.",
      "It sent r3's shop on to r1.",
      "What if every server took changes?",
      "[Let every server take them]",
    ]);
    const mended = { ...done({ kind: "heal" }), sequence: asked.sequence + 2 };
    expect(story(aFrame({ events: [asked, sentOn, mended] })).sentence).toBe(
      "The network is whole, and nothing is lost.",
    );
  });

  it("keeps in sight where a cut was and what is gone, while it speaks of them", () => {
    const counters = { ...calmCounters, acknowledgedWritesLost: 2 };
    const sides = [[r1, c1]];
    const parted = { ...done({ kind: "partition", groups: sides }), sequence: 1 };
    const whole = { ...done({ kind: "heal" }), sequence: 2 };
    const gone = [1, 2].map((at) => ({ ...lost(at, 43 + at, seconds(6)), sequence: 2 + at }));
    const verdicts = [aLoss(2, [r1])];
    const afterLoss = aFrame({ counters, verdicts, events: [parted, whole, ...gone] });
    expect(story(afterLoss).trace).toEqual({ cut: sides, gone: { from: r1, count: 2 } });
    // Messages pass where a wall was that cost nothing, so the stage no longer shows it.
    expect(story(aFrame({ events: [parted, whole] })).trace).toBeUndefined();
  });

  it("shows the first loss again, and the reason of the last", () => {
    const verdict = aLoss(1, [r1]);
    const counters = { ...calmCounters, acknowledgedWritesLost: 1 };
    const { more, step } = story(aFrame({ counters, verdicts: [verdict], events: [lost(1, 44)] }));
    expect(more).toEqual({ label: "Show me", action: { kind: "showBreak", verdict: "AcknowledgedWritesKept" } });
    expect(step?.action).toMatchObject({ kind: "why", question: { kind: "fact", at: seconds(6) } });
  });
});

describe("the verb of a sentence", () => {
  it("is singular for one of two servers that is down", () => {
    const replicas = [aReplica(r1, { alive: false }), aReplica(r2)];
    const { sentence } = story(aFrame({ replicas, config: aConfig(2) }));
    expect(sentence).toBe("One of two servers is down: nobody can save.");
  });

  it("is singular for the one copy that a change needs without a leader", () => {
    expect(story(peers({ writeQuorum: 1, readQuorum: 3 })).reason).toBe("A change is saved once one of them has it.");
  });

  it("is plural for two servers that have what the leader lacks", () => {
    const down = { alive: false, doomedCount: 2 };
    const replicas = [aReplica(r1, down), aReplica(r2, down), aReplica(r3, { status: leading([r1, r2]) })];
    const { question } = story(aFrame({ replicas, doomedWrites: 2, config: aConfig(3, { mode: "asynchronous" }) }));
    expect(question).toBe("Do r1 and r2 bring them back?");
  });
});
