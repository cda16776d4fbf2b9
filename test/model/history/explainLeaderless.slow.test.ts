// "Why?" explanations of lost writes and stale reads in a leaderless cluster match what happened, and a stale read
// comes with a remedy.
import { afterAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import type { WrittenChronicle } from "../../../src/model/history/chronicleJob.ts";
import { explain } from "../../../src/model/history/explain.ts";
import { replay } from "../../../src/model/history/replay.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { Reason } from "../../../src/model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import type { LeaderlessClaim, Remedy } from "../../../src/model/protocol/leaderless/leaderlessChronicle.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { formatExplanation } from "../../../src/view/narration/events/causalExplanation.ts";
import { describeClaim } from "../../../src/view/narration/events/claimText.ts";
import { caseCount } from "../../support/cases.ts";
import { CONTENDED_DATASET, type LeaderlessRunOptions, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";
import { recordChronicle } from "../../support/recordChronicle.ts";

const END = seconds(2.5);
const context = { leaderships: [] };

function inputsOf(parts: LeaderlessRunOptions, commands: readonly TimedCommand[]): RunInputs {
  return { config: leaderlessTestConfig(parts), commands };
}

const chronicles = new Map<string, WrittenChronicle>();

/** Caches the chronicle, because several tests examine the same run. */
function getChronicle(inputs: RunInputs): WrittenChronicle {
  const key = JSON.stringify(inputs);
  const chronicle =
    chronicles.get(key) ??
    recordChronicle(new Timeline(inputs, CONTENDED_DATASET), { from: ZERO, to: END, limit: 1_000_000 });
  chronicles.set(key, chronicle);
  return chronicle;
}

afterAll(() => chronicles.clear());

function factsOf(chronicle: WrittenChronicle, kind: ClusterEvent["fact"]["kind"]): readonly ClusterEvent[] {
  return chronicle.events.flatMap(({ facts }) => facts.filter(({ fact }) => fact.kind === kind));
}

/** The request ids of a run's lost writes. */
function lostIn(inputs: RunInputs): ReadonlySet<number> {
  const lost = factsOf(getChronicle(inputs), "writeLost");
  return new Set(lost.flatMap(({ fact }) => (fact.kind === "writeLost" ? [fact.requestId] : [])));
}

function whyOf(chronicle: WrittenChronicle, { at, sequence }: ClusterEvent) {
  return assertDefined(explain(chronicle, { kind: "fact", at, sequence }), "something that happened").explanation;
}

type ClaimOfKind<Kind extends LeaderlessClaim["kind"]> = Extract<LeaderlessClaim, { readonly kind: Kind }>;

/** The claims of one kind in an explanation. */
function claimsOf<Kind extends LeaderlessClaim["kind"]>(
  { claim, causes }: Reason,
  kind: Kind,
): readonly ClaimOfKind<Kind>[] {
  const isIt = (one: Reason["claim"]): one is ClaimOfKind<Kind> => one.kind === kind;
  return [...(isIt(claim) ? [claim] : []), ...causes.flatMap((reason) => claimsOf(reason, kind))];
}

function describeSteps({ claim, causes }: Reason): readonly string[] {
  return [describeClaim(claim, context), ...causes.flatMap(describeSteps)];
}

function remediesOf(reason: Reason): readonly Remedy["kind"][] {
  return claimsOf(reason, "remedies").flatMap(({ remedies }) => remedies.map(({ kind }) => kind));
}

describe("an acknowledged write lost to clock skew", () => {
  /** Commands that skew random clocks by seeded amounts at seeded times. */
  function wrongClocks(seed: number): readonly TimedCommand[] {
    const rng = rngStream(seed, StreamKind.faults, 1);
    return Array.from({ length: 4 }, (_, at) => {
      const offset = millis(randomIntBelow(rng, 1_600) - 600);
      const command = { kind: "clock", replicaId: replicaId(1 + randomIntBelow(rng, 5)), offset, drift: 0 } as const;
      return { at: millis(300 + at * 500 + randomIntBelow(rng, 400)), command };
    });
  }

  it.each([1, 2, 3].slice(0, caseCount(3, 1)))(
    "is explained by both timestamps, the clocks and the replicas involved, seed %i",
    (seed) => {
      const commands = wrongClocks(seed);
      const inputs = inputsOf({ seed }, commands);
      const chronicle = getChronicle(inputs);
      const losses = factsOf(chronicle, "writeLost");
      expect(losses.length).toBeGreaterThan(0);
      for (const loss of losses) {
        if (loss.fact.kind !== "writeLost") continue;
        const { reason } = whyOf(chronicle, loss);
        const [older, newer, ...more] = claimsOf(reason, "stamped");
        expect(more).toEqual([]);
        const [early, late] = [assertDefined(older, "the older write"), assertDefined(newer, "the newer write")];
        expect([early.which, late.which]).toEqual(["older", "newer"]);
        expect(late.stamp).toBe(loss.fact.version.stamp?.at);
        expect(early.takenAt).toBeLessThan(late.takenAt);
        expect(early.stamp).toBeGreaterThanOrEqual(late.stamp);
        for (const { actor, takenAt, clockAhead } of [early, late]) {
          const set = commands.findLast(
            ({ at, command }) => at <= takenAt && "replicaId" in command && command.replicaId === actor,
          );
          expect(clockAhead).toBe(set?.command.kind === "clock" ? set.command.offset : 0);
        }
      }
      // Compare the explanation with the disks at the time of the last loss.
      const last = assertDefined(losses.at(-1), "a loss");
      const { state } = replay(inputs, CONTENDED_DATASET, last.at);
      const { reason } = whyOf(chronicle, last);
      const [{ where, id }] = [assertDefined(claimsOf(reason, "outstamped")[0], "who keeps the older one")];
      const [{ stamp }] = [assertDefined(claimsOf(reason, "stamped")[0], "the older write")];
      const keeping = state.replicas.filter(
        ({ disk }) => disk.leaderlessDisk?.versions.get(id)?.at(-1)?.version.stamp?.at === stamp,
      );
      expect(where).toEqual(keeping.map((member) => member.id));
    },
  );

  it("asks for a longer chronicle if the winning write precedes it", () => {
    const { workload, ...rest } = leaderlessTestConfig({ seed: 1 });
    const calm = { ...workload, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const draft = {
      kind: "put",
      id: "shoe",
      values: new Float32Array([1, 0, 0, 0]),
      payload: { kind: "colour", name: "Shoe", hex: "#ff0000" },
    } as const;
    const commands: readonly TimedCommand[] = [
      { at: ZERO, command: { kind: "clock", replicaId: replicaId(1), offset: seconds(300), drift: 0 } },
      { at: millis(300), command: { kind: "write", client: clientId(1), draft } },
      { at: millis(1_500), command: { kind: "write", client: clientId(2), draft } },
    ];
    const timeline = new Timeline({ config: { ...rest, workload: calm }, commands }, CONTENDED_DATASET);
    const tail = recordChronicle(timeline, { from: seconds(1), to: END, limit: 1_000_000 });
    const [loss, ...more] = factsOf(tail, "writeLost");
    expect(more).toEqual([]);
    const { at, sequence } = assertDefined(loss, "a loss");
    const told = assertDefined(explain(tail, { kind: "fact", at, sequence }), "a loss");
    expect(claimsOf(told.explanation.reason, "outstamped")).toHaveLength(1);
    expect(told.isShort).toBe(true);
  });

  it("would survive with correct clocks or with read-before-write", () => {
    const commands = wrongClocks(1);
    const chronicle = getChronicle(inputsOf({ seed: 1 }, commands));
    const right = lostIn(inputsOf({ seed: 1 }, []));
    const asking = lostIn(inputsOf({ seed: 1, leaderless: { askBeforeWriting: true } }, commands));
    for (const loss of factsOf(chronicle, "writeLost")) {
      if (loss.fact.kind !== "writeLost") continue;
      expect(right).not.toContain(loss.fact.requestId);
      expect(asking).not.toContain(loss.fact.requestId);
    }
  });
});

/** A seeded series of partitions. Each client stays with its home replica. */
function randomPartitions(seed: number): readonly TimedCommand[] {
  const rng = rngStream(seed, StreamKind.faults, 1);
  return Array.from({ length: 4 }, (_, at) => {
    const cut = replicaIds(5).filter(() => randomIntBelow(rng, 2) === 0);
    const near = cut.filter((id) => id <= 3).map((id) => clientId(id));
    return { at: millis(300 + at * 600), command: { kind: "partition", groups: [[...cut, ...near]] } };
  });
}

describe("a stale answer", () => {
  const parts = { cluster: { writeQuorum: 1, readQuorum: 1 }, leaderless: { readRepair: "off" } } as const;

  it.each([4, 5].slice(0, caseCount(2, 1)))(
    "names the replicas read, the replicas with the write, and a remedy, seed %i",
    (seed) => {
      const inputs = inputsOf({ seed, ...parts }, randomPartitions(seed));
      const chronicle = getChronicle(inputs);
      const old = factsOf(chronicle, "answered").flatMap((fact) => {
        const { reason } = whyOf(chronicle, fact);
        const [missed] = claimsOf(reason, "missedBy");
        return missed === undefined ? [] : [{ fact, reason, missed }];
      });
      expect(old.length).toBeGreaterThan(2);
      for (const { reason, missed } of old) {
        const [counted] = claimsOf(reason, "counted");
        expect(counted?.actor).toEqual(missed.actor);
        expect(missed.holders.filter((id) => missed.actor.includes(id))).toEqual([]);
        expect(remediesOf(reason)).toEqual([missed.wasRead ? "blockingRepair" : "overlap"]);
      }
      // Every stale read that a checker reported has an explanation.
      for (const broken of factsOf(chronicle, "verdictBroken")) {
        if (broken.fact.kind !== "verdictBroken" || broken.fact.name !== "FreshReads") continue;
        expect(claimsOf(whyOf(chronicle, broken).reason, "missedBy")).toHaveLength(1);
      }
    },
  );

  it("does not miss a write where W + R is above N", () => {
    const chronicle = getChronicle(inputsOf({ seed: 4, leaderless: { readRepair: "off" } }, randomPartitions(4)));
    const missed = factsOf(chronicle, "answered").flatMap((fact) =>
      claimsOf(whyOf(chronicle, fact).reason, "missedBy"),
    );
    expect(missed.filter(({ wasRead }) => !wasRead)).toEqual([]);
  });

  it("is blamed on the clock, and not on W and R, where no replica kept the later write", () => {
    const clock = { kind: "clock", replicaId: replicaId(2), offset: seconds(1), drift: 0 } as const;
    const narrow = { cluster: { writeQuorum: 2, readQuorum: 1 } };
    const told = [12, 18, 30].flatMap((seed) => {
      const chronicle = getChronicle(inputsOf({ seed, ...narrow }, [{ at: ZERO, command: clock }]));
      return factsOf(chronicle, "answered").map((fact) => whyOf(chronicle, fact).reason);
    });
    const missed = told.flatMap((reason) => claimsOf(reason, "missedBy"));
    expect(missed.filter(({ holders }) => holders.length === 0)).toEqual([]);
    expect(told.flatMap((reason) => claimsOf(reason, "outstamped")).length).toBeGreaterThan(3);
  });

  it("to a search mentions unconfirmed results and mixed embedding models", () => {
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "reembed", clients: [clientId(1)], perSecond: 4 } },
    ];
    const chronicle = getChronicle(inputsOf({ seed: 6, leaderless: { confirmNeighbours: false } }, commands));
    const searches = factsOf(chronicle, "answered").filter(
      ({ fact }) => fact.kind === "answered" && fact.question === "search",
    );
    const told = searches.map((fact) => formatExplanation(whyOf(chronicle, fact), context));
    for (const words of told) {
      expect(words).toMatch(
        /^r\d answered c\d's search with (nothing|\d items?) in \d+ ms\. The answer is based on what/,
      );
      expect(words).toContain("“Confirm search results” is off");
    }
    const mixed =
      /embedded by the (first|second) model, and \d+ of \d+ items? by the (first|second): vectors from different models/;
    expect(told.filter((words) => mixed.test(words)).length).toBeGreaterThan(0);
  });
});

/** The lost messages that an explanation names. */
function messagesLostIn({ claim, causes }: Reason): readonly Extract<Reason["claim"], { readonly kind: "lost" }>[] {
  return [...(claim.kind === "lost" ? [claim] : []), ...causes.flatMap(messagesLostIn)];
}

describe("other losses", () => {
  it("a disk that had the only copy", () => {
    const [r1, c1] = [replicaId(1), clientId(1)];
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "partition", groups: [[r1, c1]] } },
      { at: seconds(2), command: { kind: "crash", replicaId: r1 } },
      { at: millis(2_200), command: { kind: "wipe", replicaId: r1 } },
    ];
    const chronicle = getChronicle(inputsOf({ seed: 1, cluster: { writeQuorum: 1, readQuorum: 1 } }, commands));
    const loss = assertDefined(factsOf(chronicle, "writeLost")[0], "a loss");
    expect(describeSteps(whyOf(chronicle, loss).reason)).toEqual([
      expect.stringMatching(/^The acknowledged write of \w+ is lost/),
      "r1 had it on disk when it was acknowledged with W = 1",
      "the replicated writes from r1 to r2, r3, r4 and r5 were lost",
      "You partitioned r1 and c1 from the rest",
      "r1 lost it when its disk was wiped",
      "You restarted r1 with an empty disk",
    ]);
  });

  it("a tombstone that expired while a replica was down", () => {
    const r4 = replicaId(4);
    const commands: readonly TimedCommand[] = [
      { at: millis(500), command: { kind: "crash", replicaId: r4 } },
      { at: millis(2_200), command: { kind: "restart", replicaId: r4 } },
    ];
    const leaderless = { tombstoneGrace: millis(600), hintedHandoff: false };
    const chronicle = getChronicle(inputsOf({ seed: 1, leaderless }, commands));
    const back = assertDefined(
      factsOf(chronicle, "verdictBroken").find(
        ({ fact }) => fact.kind === "verdictBroken" && fact.name === "DeletedStaysDeleted",
      ),
      "a delete that came undone",
    );
    const explanation = whyOf(chronicle, back);
    const [violation, ...steps] = describeSteps(explanation.reason);
    expect(steps).toEqual([
      expect.stringMatching(/^r4 still had \w+, and tombstones are kept for only 600 ms$/),
      "You killed r4",
    ]);
    expect(formatExplanation(explanation, context)).toBe(`${violation}.`);
  });

  it("a stale replica: the lost message and the holder of the hint", () => {
    const r4 = replicaId(4);
    const chronicle = getChronicle(
      inputsOf({ seed: 2 }, [{ at: seconds(1), command: { kind: "isolate", replicaId: r4 } }]),
    );
    const told = factsOf(chronicle, "writeAcknowledged").flatMap(({ at, fact }) =>
      at > seconds(1.2) && at < seconds(2) && fact.kind === "writeAcknowledged" ? [fact] : [],
    );
    for (const { operation, version } of told) {
      const question = { kind: "unapplied", at: END, replicaId: r4, version, id: operation.id } as const;
      const paragraph = formatExplanation(assertDefined(explain(chronicle, question), "a write").explanation, context);
      expect(paragraph).toMatch(
        /^r4 does not have the latest write of \w+, because the replicated write from r\d to r4 was lost/,
      );
      expect(paragraph).toMatch(/r\d holds it as a hint until it is delivered to r4\.$/);
    }
    expect(told.length).toBeGreaterThan(0);
  });

  it("a request that got no answer: only messages that were sent for it", () => {
    const chronicle = getChronicle(inputsOf({ seed: 4 }, randomPartitions(4)));
    const given = [...factsOf(chronicle, "writeUnknown"), ...factsOf(chronicle, "unanswered")];
    const lost = given.flatMap((fact) => messagesLostIn(whyOf(chronicle, fact).reason));
    expect(lost.length).toBeGreaterThan(3);
    expect(lost.filter(({ shape, count }) => shape === "comparison" || count > 1)).toEqual([]);
  });

  it("a write whose coordinator restarted", () => {
    const commands = replicaIds(5).flatMap((id): readonly TimedCommand[] => [
      // 17 ms after the client beside it has begun a write.
      { at: millis(317 + 33 * id), command: { kind: "crash", replicaId: id } },
      { at: millis(318 + 33 * id), command: { kind: "restart", replicaId: id } },
    ]);
    const chronicle = getChronicle(inputsOf({ seed: 1 }, commands));
    const told = factsOf(chronicle, "writeUnknown").map((fact) => formatExplanation(whyOf(chronicle, fact), context));
    expect(told.length).toBeGreaterThan(0);
    for (const words of told) expect(words).toMatch(/You killed r\d\.?$|because you killed r\d/);
  });

  const [r1, r2, c1] = [replicaId(1), replicaId(2), clientId(1)];
  const write = {
    kind: "write",
    client: c1,
    draft: { kind: "delete", id: assertDefined(CONTENDED_DATASET.items[0], "an item").id },
  } as const;
  const slow = {
    latency: { kind: "uniform", low: seconds(2.1), high: seconds(2.2) },
    loss: 0,
    duplication: 0,
  } as const;

  it.each<[string, readonly TimedCommand[], RegExp]>([
    [
      "whose coordinator was not yet back when it was sent",
      [
        { at: millis(100), command: { kind: "crash", replicaId: r1 } },
        { at: millis(299), command: write },
        { at: millis(300), command: { kind: "restart", replicaId: r1 } },
      ],
      /because you killed r1\.$/,
    ],
    [
      "for which a replica had given its copy before it was killed: that one is not blamed",
      [
        { at: millis(100), command: { kind: "partition", groups: [[3, 4, 5].map(replicaId)] } },
        { at: millis(200), command: write },
        { at: millis(900), command: { kind: "crash", replicaId: r2 } },
      ],
      /because the replicated write from r1 to r3 was lost(?!.*r2)/,
    ],
    [
      "that was under way for longer than its client waits",
      [
        { at: millis(100), command: { kind: "setLink", from: c1, to: r1, quality: { ...slow, reordering: 0 } } },
        { at: millis(200), command: write },
      ],
      /because the write from c1 to r1 was still in flight\.$/,
    ],
  ])("a write %s", (_, commands, reason) => {
    const { workload, ...config } = leaderlessTestConfig({ seed: 1 });
    const calm = { ...workload, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const chronicle = getChronicle({ config: { ...config, workload: calm }, commands });
    const [unknown] = factsOf(chronicle, "writeUnknown");
    expect(formatExplanation(whyOf(chronicle, assertDefined(unknown, "an unknown write")), context)).toMatch(reason);
  });
});
