// "Why?" where nobody leads: what it says of a loss and of an old answer is held to the run, and what would have prevented it does.
import { afterAll, describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBelow, rngStream, Stream } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import type { WrittenChronicle } from "../../../src/model/history/recording.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { Timeline } from "../../../src/model/history/timeline.ts";
import { explain } from "../../../src/model/history/why.ts";
import type { Reason } from "../../../src/model/protocol/chronicle.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { MODEL_VERSION } from "../../../src/model/protocol/config.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events.ts";
import type { PeerClaim, Remedy } from "../../../src/model/protocol/peerChronicle.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { paragraphOf } from "../../../src/view/store/whyParagraph.ts";
import { cases } from "../../support/cases.ts";
import { FEW, type PeerParts, peerConfig } from "../../support/peerSweep.ts";
import { recordChronicle } from "../../support/recorded.ts";

const END = seconds(2.5);
const context = { leaderships: [] };

function inputsOf(parts: PeerParts, commands: readonly TimedCommand[]): RunInputs {
  return { modelVersion: MODEL_VERSION, config: peerConfig(parts), commands };
}

const chronicles = new Map<string, WrittenChronicle>();

/** Several tests ask about one run, whose chronicle is written once. */
function written(inputs: RunInputs): WrittenChronicle {
  const key = JSON.stringify(inputs);
  const chronicle =
    chronicles.get(key) ?? recordChronicle(new Timeline(inputs, FEW), { from: ZERO, to: END, limit: 1_000_000 });
  chronicles.set(key, chronicle);
  return chronicle;
}

afterAll(() => chronicles.clear());

function factsOf(chronicle: WrittenChronicle, kind: ClusterEvent["fact"]["kind"]): readonly ClusterEvent[] {
  return chronicle.events.flatMap(({ facts }) => facts.filter(({ fact }) => fact.kind === kind));
}

/** The writes that are lost in a run, by the names that their clients gave them. */
function lostIn(inputs: RunInputs): ReadonlySet<number> {
  const lost = factsOf(written(inputs), "writeLost");
  return new Set(lost.flatMap(({ fact }) => (fact.kind === "writeLost" ? [fact.requestId] : [])));
}

function whyOf(chronicle: WrittenChronicle, { at, sequence }: ClusterEvent) {
  return present(explain(chronicle, { kind: "fact", at, sequence }), "something that happened").explanation;
}

type Said<Kind extends PeerClaim["kind"]> = Extract<PeerClaim, { readonly kind: Kind }>;

/** The claims of one kind in an explanation. */
function claimsOf<Kind extends PeerClaim["kind"]>({ claim, because }: Reason, kind: Kind): readonly Said<Kind>[] {
  const isIt = (one: Reason["claim"]): one is Said<Kind> => one.kind === kind;
  return [...(isIt(claim) ? [claim] : []), ...because.flatMap((reason) => claimsOf(reason, kind))];
}

function remediesOf(reason: Reason): readonly Remedy["kind"][] {
  return claimsOf(reason, "remedies").flatMap(({ remedies }) => remedies.map(({ kind }) => kind));
}

describe("an acknowledged write that a wrong clock undid", () => {
  /** Clocks are set wrong and right again, by amounts and at times that the seed draws. */
  function wrongClocks(seed: number): readonly TimedCommand[] {
    const rng = rngStream(seed, Stream.faults, 1);
    return Array.from({ length: 4 }, (_, at) => {
      const offset = millis(nextBelow(rng, 1_600) - 600);
      const command = { kind: "clock", replicaId: replicaId(1 + nextBelow(rng, 5)), offset, drift: 0 } as const;
      return { at: millis(300 + at * 500 + nextBelow(rng, 400)), command };
    });
  }

  it.each([1, 2, 3].slice(0, cases(3, 1)))(
    "is told with both stamps, the clocks and where it lost, seed %i",
    (seed) => {
      const commands = wrongClocks(seed);
      const inputs = inputsOf({ seed }, commands);
      const chronicle = written(inputs);
      const losses = factsOf(chronicle, "writeLost");
      expect(losses.length).toBeGreaterThan(0);
      for (const loss of losses) {
        if (loss.fact.kind !== "writeLost") continue;
        const { reason } = whyOf(chronicle, loss);
        const [older, newer, ...more] = claimsOf(reason, "stamped");
        expect(more).toEqual([]);
        const [early, late] = [present(older, "the older write"), present(newer, "the newer write")];
        expect([early.which, late.which]).toEqual(["older", "newer"]);
        expect(late.stamp).toBe(loss.fact.version.stamp?.at);
        expect(early.takenAt).toBeLessThan(late.takenAt);
        expect(early.stamp).toBeGreaterThanOrEqual(late.stamp);
        for (const { who, takenAt, clockAhead } of [early, late]) {
          const set = commands.findLast(
            ({ at, command }) => at <= takenAt && "replicaId" in command && command.replicaId === who,
          );
          expect(clockAhead).toBe(set?.command.kind === "clock" ? set.command.offset : 0);
        }
      }
      // What the disks hold when the last of them is lost.
      const last = present(losses.at(-1), "a loss");
      const { state } = replay(inputs, FEW, last.at);
      const { reason } = whyOf(chronicle, last);
      const [{ where, id }] = [present(claimsOf(reason, "outstamped")[0], "who keeps the older one")];
      const [{ stamp }] = [present(claimsOf(reason, "stamped")[0], "the older write")];
      const keeping = state.members.filter(
        ({ disk }) => disk.peerDisk?.versions.get(id)?.at(-1)?.version.stamp?.at === stamp,
      );
      expect(where).toEqual(keeping.map((member) => member.id));
    },
  );

  it("is told of an older write that was taken before the chronicle begins, and asks for what lies before", () => {
    const { workload, ...rest } = peerConfig({ seed: 1 });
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
    const timeline = new Timeline({ modelVersion: MODEL_VERSION, config: { ...rest, workload: calm }, commands }, FEW);
    const tail = recordChronicle(timeline, { from: seconds(1), to: END, limit: 1_000_000 });
    const [loss, ...more] = factsOf(tail, "writeLost");
    expect(more).toEqual([]);
    const { at, sequence } = present(loss, "a loss");
    const told = present(explain(tail, { kind: "fact", at, sequence }), "a loss");
    expect(claimsOf(told.explanation.reason, "outstamped")).toHaveLength(1);
    expect(told.isShort).toBe(true);
  });

  it("would have been kept with right clocks, and with a coordinator that asks", () => {
    const commands = wrongClocks(1);
    const chronicle = written(inputsOf({ seed: 1 }, commands));
    const right = lostIn(inputsOf({ seed: 1 }, []));
    const asking = lostIn(inputsOf({ seed: 1, leaderless: { askBeforeWriting: true } }, commands));
    for (const loss of factsOf(chronicle, "writeLost")) {
      const { reason } = whyOf(chronicle, loss);
      expect(remediesOf(reason)).toEqual(["rightClocks", "askBeforeWriting"]);
      if (loss.fact.kind !== "writeLost") continue;
      expect(right).not.toContain(loss.fact.requestId);
      expect(asking).not.toContain(loss.fact.requestId);
    }
  });
});

/** Who is cut off from whom changes, as the seed draws it; a client goes with the replica beside it. */
function walls(seed: number): readonly TimedCommand[] {
  const rng = rngStream(seed, Stream.faults, 1);
  return Array.from({ length: 4 }, (_, at) => {
    const cut = replicaIds(5).filter(() => nextBelow(rng, 2) === 0);
    const near = cut.filter((id) => id <= 3).map((id) => clientId(id));
    return { at: millis(300 + at * 600), command: { kind: "partition", groups: [[...cut, ...near]] } };
  });
}

describe("an old answer", () => {
  const parts = { cluster: { writeQuorum: 1, readQuorum: 1 }, leaderless: { readRepair: "off" } } as const;

  it.each([4, 5].slice(0, cases(2, 1)))(
    "is told with those who were asked, those who had the write, and what would have helped, seed %i",
    (seed) => {
      const inputs = inputsOf({ seed, ...parts }, walls(seed));
      const chronicle = written(inputs);
      const old = factsOf(chronicle, "answered").flatMap((fact) => {
        const { reason } = whyOf(chronicle, fact);
        const [missed] = claimsOf(reason, "missedBy");
        return missed === undefined ? [] : [{ fact, reason, missed }];
      });
      expect(old.length).toBeGreaterThan(2);
      for (const { reason, missed } of old) {
        const [counted] = claimsOf(reason, "counted");
        expect(counted?.who).toEqual(missed.who);
        expect(missed.holders.filter((id) => missed.who.includes(id))).toEqual([]);
        expect(remediesOf(reason)).toEqual([missed.wasRead ? "blockingRepair" : "overlap"]);
      }
      // Every answer that the verdicts found to be old is explained.
      for (const broken of factsOf(chronicle, "verdictBroken")) {
        if (broken.fact.kind !== "verdictBroken" || broken.fact.name !== "FreshReads") continue;
        expect(claimsOf(whyOf(chronicle, broken).reason, "missedBy")).toHaveLength(1);
      }
    },
  );

  it("does not miss a write where W + R is above N", () => {
    const chronicle = written(inputsOf({ seed: 4, leaderless: { readRepair: "off" } }, walls(4)));
    const missed = factsOf(chronicle, "answered").flatMap((fact) =>
      claimsOf(whyOf(chronicle, fact).reason, "missedBy"),
    );
    expect(missed.filter(({ wasRead }) => !wasRead)).toEqual([]);
  });

  it("is blamed on the clock, and not on W and R, where no replica kept the later write", () => {
    const clock = { kind: "clock", replicaId: replicaId(2), offset: seconds(1), drift: 0 } as const;
    const narrow = { cluster: { writeQuorum: 2, readQuorum: 1 } };
    const told = [12, 18, 30].flatMap((seed) => {
      const chronicle = written(inputsOf({ seed, ...narrow }, [{ at: ZERO, command: clock }]));
      return factsOf(chronicle, "answered").map((fact) => whyOf(chronicle, fact).reason);
    });
    const missed = told.flatMap((reason) => claimsOf(reason, "missedBy"));
    expect(missed.filter(({ holders }) => holders.length === 0)).toEqual([]);
    expect(told.flatMap((reason) => claimsOf(reason, "outstamped")).length).toBeGreaterThan(3);
  });

  it("of a search tells that nobody confirmed it, and that half the items are of another embedding model", () => {
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "reembed", clients: [clientId(1)], perSecond: 4 } },
    ];
    const chronicle = written(inputsOf({ seed: 6, leaderless: { confirmNeighbours: false } }, commands));
    const searches = factsOf(chronicle, "answered").filter(
      ({ fact }) => fact.kind === "answered" && fact.question === "search",
    );
    const told = searches.map((fact) => paragraphOf(whyOf(chronicle, fact), context));
    for (const words of told) {
      expect(words).toMatch(
        /^r\d answered c\d's search with (nothing|\d items?) in \d+ ms\. The answer is made of what/,
      );
      expect(words).toContain("“Confirm search results” is off");
    }
    const mixed = /embedded by the (first|second) model, and \d+ of \d+ items? by the (first|second): nearness/;
    expect(told.filter((words) => mixed.test(words)).length).toBeGreaterThan(0);
  });
});

/** The lost messages that an explanation names. */
function messagesLostIn({ claim, because }: Reason): readonly Extract<Reason["claim"], { readonly kind: "lost" }>[] {
  return [...(claim.kind === "lost" ? [claim] : []), ...because.flatMap(messagesLostIn)];
}

describe("other losses", () => {
  it("a disk that had the only copy", () => {
    const [r1, c1] = [replicaId(1), clientId(1)];
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "partition", groups: [[r1, c1]] } },
      { at: seconds(2), command: { kind: "crash", replicaId: r1 } },
      { at: millis(2_200), command: { kind: "wipe", replicaId: r1 } },
    ];
    const chronicle = written(inputsOf({ seed: 1, cluster: { writeQuorum: 1, readQuorum: 1 } }, commands));
    const loss = present(factsOf(chronicle, "writeLost")[0], "a loss");
    expect(paragraphOf(whyOf(chronicle, loss), context)).toMatch(
      /^The acknowledged write of \w+ is lost, because r1 had it on disk when the client was told that it was safe: W was 1\. The copies from r1 to r2, r3, r4 and r5 were lost, because you cut r1 and c1 off from the rest\. r1 lost it with its disk\. You started r1 with an empty disk\. W = 2 would have prevented it\.$/,
    );
  });

  it("a delete that was forgotten while a replica was away", () => {
    const r4 = replicaId(4);
    const commands: readonly TimedCommand[] = [
      { at: millis(500), command: { kind: "crash", replicaId: r4 } },
      { at: millis(2_200), command: { kind: "restart", replicaId: r4 } },
    ];
    const leaderless = { tombstoneGrace: millis(600), hintedHandoff: false };
    const chronicle = written(inputsOf({ seed: 1, leaderless }, commands));
    const back = present(
      factsOf(chronicle, "verdictBroken").find(
        ({ fact }) => fact.kind === "verdictBroken" && fact.name === "DeletedStaysDeleted",
      ),
      "a delete that came undone",
    );
    const told = paragraphOf(whyOf(chronicle, back), context);
    expect(told).toMatch(/r4 still had \w+, and a delete is remembered for 600 ms only\. You killed r4\./);
    expect(told).toMatch(/Deletes that are remembered for longer than a replica is away would have prevented it\.$/);
  });

  it("a replica lacks what others have: the lost message, and who keeps the write for it", () => {
    const r4 = replicaId(4);
    const chronicle = written(inputsOf({ seed: 2 }, [{ at: seconds(1), command: { kind: "isolate", replicaId: r4 } }]));
    const told = factsOf(chronicle, "writeAcknowledged").flatMap(({ at, fact }) =>
      at > seconds(1.2) && at < seconds(2) && fact.kind === "writeAcknowledged" ? [fact] : [],
    );
    for (const { operation, version } of told) {
      const question = { kind: "unapplied", at: END, replicaId: r4, version, id: operation.id } as const;
      const paragraph = paragraphOf(present(explain(chronicle, question), "a write").explanation, context);
      expect(paragraph).toMatch(
        /^r4 does not have the newest write of \w+, because the copy of a write from r\d to r4 was lost/,
      );
      expect(paragraph).toMatch(/r\d keeps it for r4 and hands it over once it hears from it\.$/);
    }
    expect(told.length).toBeGreaterThan(0);
  });

  it("a request that got no answer: only messages that were sent for it", () => {
    const chronicle = written(inputsOf({ seed: 4 }, walls(4)));
    const given = [...factsOf(chronicle, "writeUnknown"), ...factsOf(chronicle, "unanswered")];
    const lost = given.flatMap((fact) => messagesLostIn(whyOf(chronicle, fact).reason));
    expect(lost.length).toBeGreaterThan(3);
    expect(lost.filter(({ shape, count }) => shape === "comparison" || count > 1)).toEqual([]);
  });

  it("a write that its coordinator forgot, though it was back at once", () => {
    const commands = replicaIds(5).flatMap((id): readonly TimedCommand[] => [
      // 17 ms after the client beside it has begun a write.
      { at: millis(317 + 33 * id), command: { kind: "crash", replicaId: id } },
      { at: millis(318 + 33 * id), command: { kind: "restart", replicaId: id } },
    ]);
    const chronicle = written(inputsOf({ seed: 1 }, commands));
    const told = factsOf(chronicle, "writeUnknown").map((fact) => paragraphOf(whyOf(chronicle, fact), context));
    expect(told.length).toBeGreaterThan(0);
    for (const words of told) expect(words).toMatch(/You killed r\d\.?$|because you killed r\d/);
  });

  const [r1, r2, c1] = [replicaId(1), replicaId(2), clientId(1)];
  const write = {
    kind: "write",
    client: c1,
    draft: { kind: "delete", id: present(FEW.items[0], "an item").id },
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
      /because the copy of a write from r1 to r3 was lost(?!.*r2)/,
    ],
    [
      "that was under way for longer than its client waits",
      [
        { at: millis(100), command: { kind: "setLink", from: c1, to: r1, quality: { ...slow, reordering: 0 } } },
        { at: millis(200), command: write },
      ],
      /because the write from c1 to r1 was still under way\.$/,
    ],
  ])("a write %s", (_, commands, reason) => {
    const { workload, ...config } = peerConfig({ seed: 1 });
    const calm = { ...workload, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const chronicle = written({ modelVersion: MODEL_VERSION, config: { ...config, workload: calm }, commands });
    const [unknown] = factsOf(chronicle, "writeUnknown");
    expect(paragraphOf(whyOf(chronicle, present(unknown, "an unknown write")), context)).toMatch(reason);
  });
});
