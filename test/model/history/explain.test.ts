// The "Why?" explanations for events in a Raft cluster, checked as the sentences that the user reads.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds, ZERO } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { itemNames } from "../../../src/data/datasets/itemNames.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import type { WrittenChronicle } from "../../../src/model/history/chronicleJob.ts";
import { explain } from "../../../src/model/history/explain.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_RULES, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { Explanation, Reason, WhyQuestion } from "../../../src/model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { formatExplanation } from "../../../src/view/narration/events/causalExplanation.ts";
import { describeClaim } from "../../../src/view/narration/events/claimText.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";
import { recordChronicle } from "../../support/recordChronicle.ts";

const dataset = datasetByName("products");
const context = { leaderships: [] };
/** A context that also resolves product names. */
const named = { ...context, itemName: (id: string) => itemNames("products").get(id) };
const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

interface Story {
  readonly until: Micros;
  readonly cluster?: Partial<typeof DEFAULT_CLUSTER>;
  readonly commands: readonly TimedCommand[];
}

function chronicleOf({ until, cluster, commands }: Story): WrittenChronicle {
  const config = { ...defaultRun(1), cluster: { ...DEFAULT_CLUSTER, initialLeader: r1, ...cluster } };
  const inputs = { config, commands };
  return recordChronicle(new Timeline(inputs, dataset), { from: ZERO, to: until, limit: 1_000_000 });
}

function explained(written: WrittenChronicle, question: WhyQuestion): Explanation {
  return assertDefined(explain(written, question), "something that happened").explanation;
}

/** Explains the last event of the given kind. */
function whyLast(written: WrittenChronicle, kind: ClusterEvent["fact"]["kind"]): Explanation {
  const event = written.events.findLast(({ facts }) => facts.some(({ fact }) => fact.kind === kind));
  const { at, id } = assertDefined(event, `an event with ${kind}`);
  return explained(written, { kind: "event", at, event: id });
}

/** Every sentence of an explanation, from what was asked to the last reason. */
function sentences({ reason }: Explanation): readonly string[] {
  const told = (step: Reason): readonly string[] => [describeClaim(step.claim, context), ...step.causes.flatMap(told)];
  return told(reason);
}

const killed = chronicleOf({
  until: seconds(6),
  commands: [{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }],
});

describe("why", () => {
  it("a replica leads: who voted for it, what it had not heard, and that the leader was killed", () => {
    const leads = whyLast(killed, "becameLeader");
    const told = sentences(leads);
    expect(told[0]).toMatch(/^r3 is elected leader in term \d+ with 2 votes$/);
    expect(told).toContainEqual(expect.stringMatching(/^r2 votes for r3 in term/));
    expect(told).toContainEqual(expect.stringMatching(/^r3 heard nothing from r1 for \d+ ms$/));
    expect(told).toContain("You killed r1");
    expect(formatExplanation(leads, context)).toMatch(
      /^r3 became leader in term (\d+), because r2 voted for it; r2 voted because r3 asked for votes in term \1\. r3 asked because /,
    );
    const kinds = leads.events.flatMap(({ facts }) => facts.map(({ fact }) => fact.kind));
    expect(new Set(kinds)).not.toContain("writeAcknowledged");
    const shapes = leads.messages.map(({ shape }) => shape);
    expect(shapes).toContain("voteGranted");
    expect(shapes).toContain("voteRequest");
  });

  it("an event can be looked up by its sequence number", () => {
    const elected = assertDefined(
      killed.events.flatMap(({ facts }) => facts).findLast(({ fact }) => fact.kind === "leaderHeard"),
      "a follower that hears of a leader",
    );
    const told = sentences(explained(killed, { kind: "fact", at: elected.at, sequence: elected.sequence }));
    expect(told[0]).toMatch(/^r2 follows r3 in term \d+$/);
    expect(told[1]).toMatch(/^r3 is elected leader in term \d+ with 2 votes$/);
  });

  it("several voters are named together", () => {
    const five = chronicleOf({
      until: seconds(4),
      cluster: { replicaCount: 5, writeQuorum: 3, readQuorum: 3 },
      commands: [{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }],
    });
    expect(formatExplanation(whyLast(five, "becameLeader"), context)).toMatch(
      /because r\d(, r\d)? and r\d voted for it; they voted because r\d asked for votes/,
    );
  });

  it("an election failed: the vote had gone to another candidate", () => {
    const told = sentences(whyLast(killed, "electionStarted"));
    expect(told).toContainEqual(expect.stringMatching(/did not win the election in term 2$/));
    expect(told).toContainEqual(expect.stringMatching(/has already voted in term 2$/));
  });

  it("a write is acknowledged: it was committed, since others had stored it, since a client asked", () => {
    const told = sentences(whyLast(killed, "writeAcknowledged"));
    expect(told[0]).toMatch(/is acknowledged after/);
    expect(told[1]).toMatch(/^r3 committed up to entry \d+: r2 and r3 had it$/);
    expect(told).toContainEqual(expect.stringMatching(/^r2 stored entry/));
    expect(told).toContainEqual(expect.stringMatching(/^c\d asked to write p-/));
  });

  it("an isolated replica's answer misses a write, but the leader's does not", () => {
    const cut = chronicleOf({
      until: seconds(6),
      commands: [{ at: seconds(1), command: { kind: "partition", groups: [[r3, clientId(3)]] } }],
    });
    const answers = cut.events.flatMap(({ at, facts }) =>
      facts.flatMap(({ fact, sequence }) =>
        fact.kind === "answered" && at > seconds(2) ? [{ at, sequence, by: fact.by }] : [],
      ),
    );
    const toldOf = (by: typeof r1) =>
      answers
        .filter((answer) => answer.by === by)
        .map(({ at, sequence }) => formatExplanation(explained(cut, { kind: "fact", at, sequence }), context));
    const [stale, fresh] = [toldOf(r3), toldOf(r1)];
    expect(Math.min(stale.length, fresh.length)).toBeGreaterThan(0);
    for (const told of stale) {
      expect(told).toMatch(/^r3 answered c3's search with 5 items in \d+ ms\. r3 does not have the write of p-/);
      expect(told).toMatch(/partitioned/);
    }
    for (const told of fresh) expect(told).not.toContain("does not have");
  });

  it("a redirected read is never explained by a write to another item", () => {
    const latency = { kind: "uniform", low: millis(150), high: millis(400) } as const;
    const quality = { latency, loss: 0, duplication: 0, reordering: 0 };
    const slow = replicaIds(5).flatMap((from) =>
      [r3, replicaId(4), replicaId(5)].flatMap((to) =>
        from === to ? [] : [{ at: millis(700), command: { kind: "setLink", from, to, quality } } as const],
      ),
    );
    const config = leaderlessTestConfig({ seed: 1, cluster: { mode: "quorum", readPolicy: "leader" } });
    const inputs = { config, commands: slow };
    const story = recordChronicle(new Timeline(inputs, CONTENDED_DATASET), {
      from: ZERO,
      to: seconds(3),
      limit: 1_000_000,
    });
    const reads = story.events.flatMap(({ actor, facts }) =>
      facts.flatMap(({ at, sequence, fact }) => {
        if (fact.kind !== "answered" || fact.question !== "get") return [];
        const { causes } = explained(story, { kind: "fact", at, sequence }).reason;
        const asked = story.events.find(
          ({ trigger, ...event }) =>
            event.actor === actor &&
            event.at === at - fact.latency &&
            trigger.kind === "ask" &&
            trigger.operation === "get",
        )?.trigger;
        const missed = causes.flatMap(({ claim }) => (claim.kind === "unapplied" ? [claim.id] : []));
        return [{ asked: asked?.kind === "ask" ? asked.id : undefined, missed }];
      }),
    );
    expect(reads.length).toBeGreaterThan(20);
    expect(reads.filter(({ asked, missed }) => missed.some((id) => id !== asked))).toEqual([]);
  });

  it("a write got no answer: the replica that it went to was down", () => {
    const told = sentences(whyLast(killed, "writeUnknown"));
    expect(told).toContainEqual(expect.stringMatching(/^the write from c\d to r1 was lost: the replica is down$/));
    expect(told).toContain("You killed r1");
  });

  it("a message was lost: the command that cut the link", () => {
    const cut = chronicleOf({
      until: seconds(3),
      commands: [{ at: seconds(2), command: { kind: "cut", from: r1, to: r3 } }],
    });
    const lost = assertDefined(
      cut.messages.findLast((message) => message.lost !== undefined),
      "a lost message",
    );
    const told = sentences(explained(cut, { kind: "message", at: seconds(3), flight: lost.id }));
    expect(told).toEqual([
      expect.stringMatching(/from r1 to r3 was lost: the link is down$/),
      "You disconnected the link from r1 to r3",
    ]);
  });

  describe("a partition in asynchronous mode", () => {
    const lost = chronicleOf({
      until: seconds(7),
      cluster: { mode: "asynchronous" },
      commands: [
        {
          at: seconds(2),
          command: {
            kind: "partition",
            groups: [
              [r1, clientId(1)],
              [r2, r3, clientId(2), clientId(3)],
            ],
          },
        },
        { at: seconds(5), command: { kind: "heal" } },
      ],
    });

    const firstLoss = () =>
      assertDefined(
        lost.events.flatMap(({ facts }) => facts).find(({ fact }) => fact.kind === "writeLost"),
        "a lost write",
      );

    it("an acknowledged write is lost: it was on one replica, and the new leader lacked it", () => {
      const { at, sequence } = firstLoss();
      const told = sentences(explained(lost, { kind: "fact", at, sequence }));
      expect(told[0]).toMatch(/^The acknowledged write of p-\d+ is lost/);
      expect(told).toContainEqual(expect.stringMatching(/^r1 committed up to entry \d+: it needed no other replica$/));
      expect(told).toContainEqual("the replicated writes from r1 to r2 and r3 were lost");
      expect(told).toContainEqual(
        expect.stringMatching(/^You partitioned the network: r1 and c1 \| r2, r3, c2 and c3$/),
      );
      expect(told).toContainEqual(expect.stringMatching(/is elected leader in term \d+ with 2 votes$/));
    });

    it("the paragraph only states the loss, because a chain of events may omit its causes", () => {
      const { at, sequence } = firstLoss();
      expect(formatExplanation(explained(lost, { kind: "fact", at, sequence }), named)).toMatch(
        /^The acknowledged write of [A-Z][^(]+ \(p-\d{3}\) is lost: entry \d+ of term 1\.$/,
      );
    });

    it("a write got no answer: in one sentence", () => {
      const silent = formatExplanation(whyLast(killed, "writeUnknown"), named);
      expect(silent).toMatch(
        /^c\d was not told whether its (put|delete) of [A-Z][^(]+ \(p-\d{3}\) took effect, because the write from c\d to r1 was lost; it was lost because you killed r1\.$/,
      );
    });
  });

  describe("replication messages were lost on several links", () => {
    const command = (at: number, one: TimedCommand["command"]): TimedCommand => ({ at: millis(at), command: one });
    /** The steps for each write that this asynchronous run loses. */
    const losses = (until: Micros, commands: readonly TimedCommand[]) => {
      const written = chronicleOf({ until, cluster: { mode: "asynchronous" }, commands });
      const facts = written.events.flatMap(({ facts }) => facts).filter(({ fact }) => fact.kind === "writeLost");
      return facts.map(({ at, sequence }) => sentences(explained(written, { kind: "fact", at, sequence })));
    };

    it("each for its own reason", () => {
      const told = losses(seconds(9), [
        command(1_500, { kind: "crash", replicaId: r3 }),
        command(2_000, { kind: "cut", from: r1, to: r2 }),
        command(2_000, { kind: "cut", from: r2, to: r1 }),
        command(3_500, { kind: "crash", replicaId: r1 }),
        command(3_600, { kind: "restart", replicaId: r3 }),
        command(6_500, { kind: "restart", replicaId: r1 }),
        command(7_000, { kind: "heal" }),
      ]);
      expect(told.length).toBeGreaterThan(0);
      for (const steps of told) {
        const position = steps.indexOf("the replicated writes from r1 to r2 and r3 were lost");
        expect(steps.slice(position + 1, position + 3)).toEqual([
          "You disconnected the link from r1 to r2",
          "You killed r3",
        ]);
      }
    });

    it("and a replica that got its copy later is not among them", () => {
      const told = losses(seconds(12), [
        command(1_500, { kind: "crash", replicaId: r3 }),
        command(1_500, { kind: "crash", replicaId: r2 }),
        command(2_500, { kind: "crash", replicaId: r1 }),
        command(2_600, { kind: "restart", replicaId: r1 }),
        command(2_600, { kind: "restart", replicaId: r2 }),
        command(5_500, { kind: "crash", replicaId: r1 }),
        command(5_600, { kind: "wipe", replicaId: r2 }),
        command(5_700, { kind: "restart", replicaId: r3 }),
        command(9_000, { kind: "restart", replicaId: r1 }),
      ]);
      expect(told.length).toBeGreaterThan(0);
      for (const steps of told) {
        expect(steps).toContain("the replicated write from r1 to r3 was lost");
        expect(steps).toContain("You restarted r2 with an empty disk");
      }
    });

    it("and messages that another command lost are not counted with them", () => {
      const written = chronicleOf({
        until: seconds(4),
        commands: [
          command(2_000, { kind: "cut", from: r1, to: r3 }),
          command(2_120, { kind: "heal" }),
          command(2_121, { kind: "partition", groups: [[r3, clientId(3)]] }),
        ],
      });
      const writes = written.events.flatMap(({ facts }) =>
        facts.flatMap(({ fact }) => (fact.kind === "writeAcknowledged" ? [fact] : [])),
      );
      const steps = (reason: Reason): readonly Reason[] => [reason, ...reason.causes.flatMap(steps)];
      const counts = writes.flatMap(({ version, operation: { id } }) => {
        const question = { kind: "unapplied", at: seconds(4), replicaId: r3, version, id } as const;
        return steps(explained(written, question).reason).flatMap(({ claim }) =>
          claim.kind === "lost" ? [claim.count] : [],
        );
      });
      const lost = written.messages.flatMap((each) => (each.from === r1 && each.to === r3 && each.lost) || []);
      const byCommand = lost.map(({ causedBy }) => lost.filter((other) => other.causedBy === causedBy).length);
      expect(new Set(lost.map(({ causedBy }) => causedBy)).size).toBe(2);
      expect(counts.length).toBeGreaterThan(0);
      expect(Math.max(...counts)).toBeLessThanOrEqual(Math.max(...byCommand));
    });
  });

  describe("a search misses a neighbour", () => {
    const stale = chronicleOf({
      until: seconds(4),
      commands: [{ at: seconds(2), command: { kind: "partition", groups: [[r3, clientId(3)]] } }],
    });
    const newest = assertDefined(
      stale.events.findLast(({ actor, replicaState }) => actor === r1 && replicaState !== undefined)?.replicaState,
      "r1",
    );
    const ask = (version: typeof newest.lastLogVersion, replicaId = r3) =>
      sentences(explained(stale, { kind: "unapplied", at: seconds(4), replicaId, version, id: "p-318" }));

    it("because the append was dropped at the wall", () => {
      const told = ask(newest.lastLogVersion);
      expect(told[0]).toMatch(/^r3 does not have the write of p-318: entry \d+ of term 1 is not in its log$/);
      expect(told).toContainEqual(expect.stringMatching(/messages? from r1 to r3 (was|were) lost: the link is down$/));
      expect(told).toContain("You partitioned r3 and c3 from the rest");
      const { lastLogVersion: version } = newest;
      const asked = { kind: "unapplied", at: seconds(4), replicaId: r3, version, id: "p-001" } as const;
      expect(formatExplanation(explained(stale, asked), named)).toMatch(
        /^r3 does not have the write of Larch waterproof trail shoe \(p-001\) in its log, because (the|\d+) [a-z]+ from r1 to r3 (was|were) lost; (it was|they were) lost because you partitioned r3 and c3 from the rest\.$/,
      );
    });

    it("because the replica lags behind", () => {
      const written = chronicleOf({
        until: seconds(4),
        commands: [{ at: seconds(2), command: { kind: "lag", replicaId: r2, delay: seconds(1) } }],
      });
      const { replicaState } = assertDefined(
        written.events.findLast((event) => event.actor === r2 && event.replicaState !== undefined),
        "r2's last event",
      );
      const { lastLogVersion: version } = assertDefined(replicaState, "its state");
      const question = { kind: "unapplied", at: seconds(4), replicaId: r2, version, id: "p-1" } as const;
      expect(sentences(explained(written, question))).toEqual([
        "r2 has the write of p-1 in its log, but has not applied it",
        expect.stringMatching(/^You made r2 lag 1\ss behind$/),
      ]);
    });

    it("because the replica is down, refuses writes, or is paused", () => {
      const told = (kind: "crash" | "refuseWrites" | "pause") => {
        const written = chronicleOf({
          until: seconds(4),
          commands: [{ at: seconds(2), command: { kind, replicaId: r2 } }],
        });
        const { replicaState } = assertDefined(
          written.events.findLast((event) => event.actor === r1 && event.replicaState?.role === "leader"),
          "the leader",
        );
        const { lastLogVersion: version } = assertDefined(replicaState, "its standing");
        return sentences(explained(written, { kind: "unapplied", at: seconds(4), replicaId: r2, version, id: "p-1" }));
      };
      expect(told("crash")).toContain("You killed r2");
      expect(told("refuseWrites")).toContain("r2 now rejects replicated writes, but still votes");
      expect(told("pause")).toContain("You paused r2");
    });
  });

  it("a leader was made by hand: the command", () => {
    const promoted = chronicleOf({
      until: seconds(3),
      commands: [{ at: seconds(2), command: { kind: "promote", replicaId: r2 } }],
    });
    expect(sentences(whyLast(promoted, "promoted"))).toContain("You promoted r2 without an election");
    expect(sentences(whyLast(promoted, "steppedDown"))).toContainEqual(
      expect.stringMatching(/^r2 becomes leader in term 2/),
    );
  });

  it.each([
    { preVote: false, factor: 1 },
    { preVote: false, factor: 60 },
    { preVote: true, factor: 1 },
  ])("a timer was fired by hand: the command, and no silence (%o)", ({ preVote, factor }) => {
    const written = chronicleOf({
      until: seconds(3),
      cluster: { rules: { ...DEFAULT_RULES, preVote } },
      commands: [
        { at: seconds(1.8), command: { kind: "slow", replicaId: r2, factor } },
        { at: seconds(2), command: { kind: "timeOut", replicaId: r2 } },
      ],
    });
    const find = (kind: string) => written.events.find(({ facts }) => facts.some(({ fact }) => fact.kind === kind));
    const { at, id } = assertDefined(find("electionStarted"), "an election");
    expect(at > seconds(2), "it waited for queued work").toBe(factor > 1);
    expect(sentences(explained(written, { kind: "event", at, event: id })).slice(1)).toEqual(["You made r2 time out"]);
    expect(written.events.every(({ replicaState }) => (replicaState?.term ?? 1) === 1)).toBe(preVote);
  });

  it("with pre-vote an election begins since others would vote", () => {
    const careful = chronicleOf({
      until: seconds(4),
      cluster: { rules: { ...DEFAULT_RULES, preVote: true } },
      commands: [{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }],
    });
    const told = sentences(whyLast(careful, "becameLeader"));
    expect(told).toContainEqual(expect.stringMatching(/pre-vote|would vote/));
    expect(told).toContain("You killed r1");
  });

  it("says that reasons lie further back when they do", () => {
    const config = { ...defaultRun(1), cluster: { ...DEFAULT_CLUSTER, initialLeader: r1 } };
    const inputs = { config, commands: [] };
    const late = recordChronicle(new Timeline(inputs, dataset), { from: seconds(3), to: seconds(4), limit: 10_000 });
    const beat = assertDefined(
      late.events.find(({ trigger }) => trigger.kind === "timer" && trigger.timer === "heartbeat"),
      "a heartbeat",
    );
    expect(explain(late, { kind: "event", at: beat.at, event: beat.id })?.isShort).toBe(true);
    expect(explain(late, { kind: "event", at: beat.at, event: 1 })).toBeUndefined();
  });
});
