/** The tests that every session must pass, whether its replicas run inline, over MessageChannels or in real workers. */

import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { addTime, type Micros, micros, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import type { ControllableSession } from "../../src/host/sessionTypes.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { INITIAL_HOLDINGS_CURSOR, REPLICA_ITEM_STATES } from "../../src/model/protocol/replication/replicaContents.ts";
import type { ReplicaFrame } from "../../src/model/protocol/replication/replicaFrame.ts";
import { totalEvents } from "../../src/model/protocol/session.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { computeReferenceHashes, type HashAt, type ReferenceRun, referenceRuns } from "./referenceRuns.ts";

export interface SessionFixture {
  readonly session: ControllableSession;
  /** The number of running replicas or workers. */
  machines(): number;
  /** The number of pending calls to replicas. */
  callsInFlight(): Promise<number>;
  close(): void;
}

export interface SessionFixtureOptions {
  readonly lookahead: boolean;
}

/** `test:all` alternates lookahead between runs. The long suite tries both settings. */
function settingsOf(history: ReferenceRun): readonly SessionFixtureOptions[] {
  const inTurn = { lookahead: referenceRuns.indexOf(history) % 2 === 0 };
  return [inTurn, { lookahead: !inTurn.lookahead }].slice(0, caseCount(2, 1));
}

const known = new Map<ReferenceRun, readonly HashAt[]>();

function expectedOf(history: ReferenceRun): readonly HashAt[] {
  const hashes = known.get(history) ?? computeReferenceHashes(history, "event");
  known.set(history, hashes);
  return hashes;
}

/** The replica that leads the highest term. */
export function findLeader(frame: Frame): ReplicaFrame | undefined {
  return frame.replicas
    .filter(({ alive, status }) => alive && status.role === "leader")
    .sort((a, b) => b.status.currentTerm - a.status.currentTerm)[0];
}

/** Pulls frames until one satisfies `what`. Throws after a generous limit. */
export async function pullUntil(session: ControllableSession, what: (frame: Frame) => boolean): Promise<Frame> {
  for (let pulls = 0; pulls < 20_000; pulls += 1) {
    const frame = await session.pull();
    if (what(frame)) return frame;
    if (frame.runError !== undefined) throw new Error(`the run failed: ${frame.runError.message}`);
    await new Promise((resolve) => setTimeout(resolve));
  }
  throw new Error("it was never seen");
}

/**
 * Asserts that replaying the session's inputs in one thread gives its current hash. Pass the event count if a step may
 * have stopped between simultaneous events.
 */
export async function expectReplayable(session: ControllableSession, events?: number): Promise<void> {
  const found = await session.query("hashNow");
  const { inputs } = await session.inputs();
  const to = events === undefined ? found.at : { totalEvents: totalEvents(events) };
  const run = replay(inputs, datasetByName(inputs.config.workload.dataset), to);
  expect(found).toEqual({ at: found.at, runHash: run.hash() });
}

/** Registers the suite for the sessions that `create` returns. `tried` lists the reference runs to reproduce. */
export function describeSessionContract(
  name: string,
  create: (options: SessionFixtureOptions) => Promise<SessionFixture>,
  tried: readonly ReferenceRun[] = referenceRuns,
): void {
  async function aSession(options: SessionFixtureOptions = { lookahead: true }): Promise<SessionFixture> {
    const subject = await create(options);
    onTestFinished(() => subject.close());
    return subject;
  }

  async function anOpenSession(): Promise<SessionFixture> {
    const subject = await aSession();
    await subject.session.pause();
    await subject.session.open(defaultInputs(), FIRST_RUN_START_TIME);
    return subject;
  }

  async function frameAt(session: ControllableSession, at: Micros): Promise<Frame> {
    await session.runTo(at);
    return await session.pull();
  }

  describe(`a session ${name}`, () => {
    it("opens at virtual 5 s with a leader and the dataset on every replica", async () => {
      const { session, machines } = await anOpenSession();
      const frame = await session.pull();
      expect(frame).toMatchObject({ virtualNow: FIRST_RUN_START_TIME, isPlaying: false, runError: undefined });
      expect(findLeader(frame)).toMatchObject({ status: { currentTerm: 1 } });
      for (const { status } of frame.replicas) expect(status.vectorCount).toBeGreaterThan(200);
      expect(machines()).toBe(3);
    });

    it("elects a new leader in a higher term after the leader crashes", async () => {
      const { session, machines, callsInFlight } = await anOpenSession();
      const leader = assertDefined(findLeader(await session.pull()), "a leader").replicaId;
      expect(await session.command({ kind: "crash", replicaId: leader })).toEqual({
        isAccepted: true,
        at: FIRST_RUN_START_TIME,
      });
      expect(machines()).toBe(2);
      expect(await callsInFlight()).toBe(0);
      const next = findLeader(await frameAt(session, seconds(7)));
      expect(next?.replicaId).not.toBe(leader);
      expect(next?.status.currentTerm).toBeGreaterThan(1);
    });

    it("fires a timeout in the next step, so that two of them split the vote", async () => {
      const { session } = await anOpenSession();
      const leader = assertDefined(findLeader(await session.pull()), "a leader").replicaId;
      const timeOut = (id: ReplicaId) => session.command({ kind: "timeOut", replicaId: id });
      expect(await timeOut(leader)).toMatchObject({ isAccepted: false });
      await session.command({ kind: "crash", replicaId: leader });
      expect(await timeOut(leader)).toMatchObject({ isAccepted: false });
      for (const id of replicaIds(3).filter((other) => other !== leader)) {
        await timeOut(id);
        await session.seekStep("next", { shard: 0 });
        const { replicas, isPlaying, counters } = await session.pull();
        expect(isPlaying).toBe(false);
        expect(replicas[id - 1]?.status).toMatchObject({ role: "candidate", currentTerm: 2, votedFor: id });
        await expectReplayable(session, counters.eventsProcessed);
      }
      expect(findLeader(await frameAt(session, millis(5_140)))).toBeUndefined();
      expect(findLeader(await frameAt(session, seconds(7)))?.status.currentTerm).toBeGreaterThan(2);
      await expectReplayable(session);
    });

    it("restarts a replica from its disk alone", async () => {
      const { session, machines } = await anOpenSession();
      const follower = assertDefined(
        (await session.pull()).replicas.find(({ status }) => status.role === "follower"),
        "a follower",
      );
      await session.command({ kind: "crash", replicaId: follower.replicaId });
      await session.runTo(seconds(6));
      expect(await session.command({ kind: "restart", replicaId: follower.replicaId })).toMatchObject({
        isAccepted: true,
      });
      expect(machines()).toBe(3);
      const restarted = assertDefined(
        (await session.pull()).replicas.find(({ replicaId: id }) => id === follower.replicaId),
        "the replica",
      );
      // It has replayed its log up to the saved commit index, but does not know the leader.
      expect(restarted.status).toMatchObject({
        role: "follower",
        currentTerm: 1,
        leaderId: undefined,
        lastApplied: follower.status.lastApplied,
      });
      expect(restarted.lastLogIndex).toBe(follower.lastLogIndex);
      const later = await frameAt(session, seconds(8));
      const [leaderNow, again] = [
        findLeader(later),
        later.replicas.find((one) => one.replicaId === follower.replicaId),
      ];
      expect(again?.status.digest).toEqual(leaderNow?.status.digest);
    });

    it("records a write's receipt and the replicas that hold it", async () => {
      const { session } = await anOpenSession();
      const [item] = await session.query("items");
      const { embedding, payload } = assertDefined(item, "an item");
      const draft = { kind: "put", id: "mine", values: embedding.values, payload } as const;
      await session.command({ kind: "write", client: clientId(1), draft });
      const frame = await frameAt(session, seconds(6));
      expect(frame.receipts[0]).toMatchObject({ outcome: "acknowledged", storedOn: [1, 2, 3] });
      expect((await session.query("items")).map(({ id }) => id)).toContain("mine");
    });

    it("searches every replica and the ground truth without changing the run", async () => {
      const { session } = await anOpenSession();
      const items = await session.query("items");
      const { id, embedding } = assertDefined(items[17], "an item");
      const before = await session.query("hashNow");
      const comparison = await session.query("search", embedding.values, 4);
      expect(comparison).toMatchObject({ at: FIRST_RUN_START_TIME, k: 4 });
      expect(comparison.trueNearest.map((neighbour) => neighbour.id)[0]).toBe(id);
      expect(comparison.trueNearest[0]?.score).toBeCloseTo(1, 5);
      expect(comparison.answers.map(({ replicaId: asked, alive }) => [asked, alive])).toEqual([
        [1, true],
        [2, true],
        [3, true],
      ]);
      for (const { neighbours, vectorCount } of comparison.answers) {
        expect(neighbours.map((neighbour) => neighbour.item.id)).toEqual(neighbours.map((neighbour) => neighbour.id));
        expect(neighbours).toHaveLength(4);
        expect(vectorCount).toBeGreaterThan(200);
      }
      expect(comparison.latestItems.find((one) => one.id === id)).toMatchObject({ deleted: false, isLost: false });
      expect(await session.query("hashNow")).toEqual(before);
    });

    it("reports each replica's items after opening, running, seeking and reopening", async () => {
      const { session } = await anOpenSession();
      const opened = await session.query("hashNow");
      const first = await session.query("holdings", INITIAL_HOLDINGS_CURSOR);
      expect(await session.query("hashNow")).toEqual(opened);
      const items = await session.query("items");
      expect(first.size).toBeGreaterThanOrEqual(items.length);
      expect([...first.updates.positions]).toEqual([...first.acknowledgedStates.keys()]);
      const { embedding } = assertDefined(items[3], "an item");
      const position = first.updates.ids.indexOf(assertDefined(items[3], "an item").id);
      const { embeddings, dimension } = first.updates;
      expect(embeddings.slice(position * dimension, (position + 1) * dimension)).toEqual(embedding.values);

      await session.command({ kind: "crash", replicaId: replicaId(2) });
      const frame = await frameAt(session, seconds(8));
      const later = await session.query("holdings", first.cursor);
      expect(later.updates.ids.length).toBeLessThan(first.size / 2);
      const stored = (["held", "outdated", "ghost", "unconfirmed"] as const).map((name) =>
        REPLICA_ITEM_STATES.indexOf(name),
      );
      for (const [slot, { alive, itemStates }] of later.replicas.entries()) {
        const here = itemStates.filter((byte) => stored.includes(byte)).length;
        expect({ alive, here }).toEqual({
          alive: slot !== 1,
          here: alive ? frame.replicas[slot]?.status.vectorCount : 0,
        });
      }

      await session.seek(FIRST_RUN_START_TIME);
      const again = await session.query("holdings", later.cursor);
      expect(again.at).toBe(first.at);
      expect(again.acknowledgedStates.slice(0, first.size)).toEqual(first.acknowledgedStates);
      await session.open(defaultInputs(), FIRST_RUN_START_TIME);
      const restarted = await session.query("holdings", again.cursor);
      expect(restarted.cursor.epoch).not.toBe(again.cursor.epoch);
      expect(restarted.updates.ids).toEqual(first.updates.ids);
    });

    it("keeps customer counts correct when seeking back and forward", async () => {
      const { session } = await anOpenSession();
      const opened = assertDefined((await session.pull()).searchQuality, "customers");
      expect(opened.right + opened.wrong).toBeGreaterThan(3);
      const later = await frameAt(session, seconds(20));
      const then = assertDefined(later.searchQuality, "customers");
      expect(then.right).toBeGreaterThan(opened.right + 10);
      expect(then.lastCorrectAt).toBeGreaterThan(seconds(18));
      await session.seek(FIRST_RUN_START_TIME);
      expect((await session.pull()).searchQuality).toEqual(opened);
      await session.seek(later.virtualNow);
      expect((await session.pull()).searchQuality).toEqual(then);
    });

    it("returns no results from a crashed replica", async () => {
      const { session } = await anOpenSession();
      await session.command({ kind: "crash", replicaId: replicaId(2) });
      const { embedding } = assertDefined((await session.query("items"))[0], "an item");
      const { answers } = await session.query("search", embedding.values, 3);
      expect(answers[1]).toEqual({ replicaId: 2, alive: false, neighbours: [], vectorCount: 0 });
      expect(answers[0]?.neighbours).toHaveLength(3);
    });

    it("rejects an invalid query without stopping the run", async () => {
      const { session } = await anOpenSession();
      await expect(session.query("search", new Float32Array(3), 3)).rejects.toThrow("The vector has 3 numbers");
      await expect(session.query("search", new Float32Array(256), 3)).rejects.toThrow("length zero");
      await expect(session.query("search", new Float32Array(256).fill(1), 0)).rejects.toThrow("1 to 100 items");
      expect((await session.pull()).runError).toBeUndefined();
    });

    const wrong: readonly (readonly [string, Command])[] = [
      ["replicaId", { kind: "restart", replicaId: replicaId(1) }],
      ["replicaId", { kind: "crash", replicaId: replicaId(9) }],
      ["writeQuorum", { kind: "setQuorum", writeQuorum: 4, readQuorum: 1 }],
      [
        "vector",
        {
          kind: "write",
          client: clientId(1),
          draft: {
            kind: "put",
            id: "x",
            values: new Float32Array(256).fill(Number.NaN),
            payload: { kind: "colour", name: "x", hex: "#000000" },
          },
        },
      ],
      [
        "latency",
        {
          kind: "setNetwork",
          quality: { latency: { kind: "constant", value: micros(-1) }, loss: 0, duplication: 0, reordering: 0 },
        },
      ],
    ];
    it.each(wrong)("rejects a command with an invalid %s", async (field, command) => {
      const { session } = await anOpenSession();
      const before = await session.query("hashNow");
      const outcome = await session.command(command);
      expect(outcome).toMatchObject({ isAccepted: false, problem: { field } });
      if (!outcome.isAccepted) expect(outcome.problem.message).toMatch(/\.$/);
      expect(await session.query("hashNow")).toEqual(before);
      expect((await session.inputs()).inputs.commands).toEqual([]);
    });

    it("processes exactly one event in a step", async () => {
      const { session } = await anOpenSession();
      for (let steps = 0; steps < 40; steps += 1) {
        const before = (await session.pull()).counters.eventsProcessed;
        await session.step();
        expect((await session.pull()).counters.eventsProcessed).toBe(before + 1);
      }
    });

    it("steps forward when no events remain", async () => {
      const { session } = await anOpenSession();
      const rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
      await session.command({ kind: "setRates", rates });
      for (const dead of replicaIds(3)) await session.command({ kind: "crash", replicaId: dead });
      const { counters } = await frameAt(session, seconds(20));
      await session.step();
      const frame = await session.pull();
      expect(frame).toMatchObject({ counters, runError: undefined });
      expect(frame.virtualNow).toBeGreaterThan(seconds(20));
    });

    it("finishes simultaneous events before applying a command after a step", async () => {
      const { session } = await anOpenSession();
      for (let round = 0; round < 5; round += 1) {
        for (let steps = 0; steps < 7; steps += 1) await session.step();
        const { virtualNow } = await session.pull();
        const taken = await session.command({ kind: "setQuorum", writeQuorum: 2 + (round % 2), readQuorum: 2 });
        expect(taken).toEqual({ isAccepted: true, at: addTime(virtualNow, micros(1)) });
        await expectReplayable(session);
      }
    });

    it("plays at the requested rate and stops when paused", async () => {
      const { session } = await anOpenSession();
      await session.setPlaybackRate(20);
      await session.play();
      const played = await pullUntil(session, ({ virtualNow }) => virtualNow >= seconds(8));
      expect(played).toMatchObject({ isPlaying: true, playbackRate: 20 });
      await session.pause();
      const [first, second] = [await session.pull(), await session.pull()];
      expect(first).toMatchObject({ isPlaying: false, actualRate: 0 });
      expect(second).toMatchObject({ virtualNow: first.virtualNow, runHash: first.runHash, events: [], lanes: [] });
    });

    it("plays slowly enough to follow a message", async () => {
      const { session } = await anOpenSession();
      await session.setPlaybackRate(0.000_001);
      expect((await session.pull()).playbackRate).toBe(0.001);
      await session.play();
      const frame = await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
      expect(frame.virtualNow).toBeLessThan(addTime(FIRST_RUN_START_TIME, millis(50)));
    });

    it("delivers every event exactly once", async () => {
      const { session } = await anOpenSession();
      await session.runTo(seconds(7));
      const { events } = await session.pull();
      await session.runTo(seconds(9));
      const { events: later } = await session.pull();
      const numbers = [...events, ...later].map(({ sequence }) => sequence);
      expect(numbers).toEqual(numbers.map((_, position) => position + 1));
    });

    it("replaces the run with one that has a different replica count", async () => {
      const { session, machines } = await anOpenSession();
      const { runId } = await session.pull();
      await session.command({ kind: "crash", replicaId: replicaId(1) });
      const { config } = defaultInputs();
      const five = { ...defaultInputs(), config: { ...config, cluster: { ...config.cluster, replicaCount: 5 } } };
      await session.open(five, seconds(3));
      const frame = await session.pull();
      expect(frame.runId).toBeGreaterThan(runId);
      expect(frame.replicas.filter(({ alive }) => alive)).toHaveLength(5);
      expect(machines()).toBe(5);
      await session.open(defaultInputs(), seconds(1));
      expect(machines()).toBe(3);
      expect(findLeader(await frameAt(session, seconds(2)))).toBeDefined();
    });

    it("reopens its inputs at the same hash, including a crashed replica", async () => {
      const { session, machines } = await anOpenSession();
      await session.command({ kind: "crash", replicaId: replicaId(3) });
      await session.runTo(micros(6_234_567));
      const [before, { inputs, at }] = [await session.query("hashNow"), await session.inputs()];
      expect(at).toBe(before.at);
      await session.open(inputs, at);
      expect(await session.query("hashNow")).toEqual(before);
      expect(machines()).toBe(2);
      expect((await session.pull()).replicas[2]?.alive).toBe(false);
    });

    it("applies future commands until a user command branches the run", async () => {
      const { session } = await anOpenSession();
      const [first, second]: readonly [ReplicaId, ReplicaId] = [replicaId(2), replicaId(3)];
      const commands = [
        { at: seconds(6), command: { kind: "crash", replicaId: first } },
        { at: seconds(9), command: { kind: "crash", replicaId: second } },
      ] as const;
      await session.open({ ...defaultInputs(), commands }, FIRST_RUN_START_TIME);
      expect((await frameAt(session, seconds(7))).replicas[1]?.alive).toBe(false);
      expect((await session.inputs()).inputs.commands).toEqual(commands);
      await session.command({ kind: "restart", replicaId: first });
      expect((await session.inputs()).inputs.commands).toHaveLength(2);
      expect((await frameAt(session, seconds(10))).replicas.every(({ alive }) => alive)).toBe(true);
    });

    it("handles concurrent requests in order", async () => {
      const { session, callsInFlight } = await anOpenSession();
      await session.play();
      const crash = session.command({ kind: "crash", replicaId: replicaId(2) });
      const pictures = [session.pull(), session.pull()];
      const restart = session.command({ kind: "restart", replicaId: replicaId(2) });
      const stepped = session.step();
      expect(await crash).toMatchObject({ isAccepted: true });
      expect((await Promise.all(pictures)).map(({ replicas }) => replicas[1]?.alive)).toEqual([false, false]);
      expect(await restart).toMatchObject({ isAccepted: true });
      await stepped;
      const { isPlaying, counters } = await session.pull();
      expect(isPlaying).toBe(false);
      expect(await callsInFlight()).toBe(0);
      await expectReplayable(session, counters.eventsProcessed);
    });

    it("matches a replay after commands issued during playback", async () => {
      const { session } = await anOpenSession();
      await session.setPlaybackRate(30);
      await session.play();
      const commands: readonly Command[] = [
        { kind: "crash", replicaId: replicaId(1) },
        { kind: "setMode", mode: "asynchronous" },
        { kind: "restart", replicaId: replicaId(1) },
        { kind: "partition", groups: [[replicaId(1), replicaId(2)], [replicaId(3)]] },
        { kind: "heal" },
      ];
      for (const command of commands) {
        const { virtualNow } = await session.pull();
        await pullUntil(session, (frame) => frame.virtualNow >= addTime(virtualNow, millis(700)));
        expect(await session.command(command)).toMatchObject({ isAccepted: true });
      }
      await session.pause();
      await expectReplayable(session);
    });
  });

  describe.each(tried)(`the history of $name ${name}`, (history) => {
    // The first history has every kind of command.
    const comesLive = isLongSuite || history === referenceRuns[0];

    it.runIf(comesLive).each(settingsOf(history))(
      "is the same when commands are issued interactively (lookahead: $lookahead)",
      async (options) => {
        const { session } = await aSession(options);
        await session.pause();
        await session.open({ ...history.inputs, commands: [] }, seconds(0));
        const found: HashAt[] = [];
        let next = 0;
        for (const until of history.comparedAt) {
          const { commands } = history.inputs;
          for (let timed = commands[next]; timed !== undefined && timed.at <= until; timed = commands[next]) {
            await session.runTo(timed.at);
            const { command } = timed;
            // Reference runs name their replicas. Only scenario files use dynamic targets.
            if (command.kind === "aimed" || command.kind === "nextMessage" || command.kind === "leftOut")
              throw new Error(`aimed at ${timed.at}`);
            expect(await session.command(command)).toEqual({ isAccepted: true, at: timed.at });
            next += 1;
          }
          await session.runTo(until);
          found.push(await session.query("hashNow"));
        }
        expect(found).toEqual(expectedOf(history));
      },
    );

    it.each(settingsOf(history))(
      "is the same when it is opened in the middle (lookahead: $lookahead)",
      async (options) => {
        const { session } = await aSession(options);
        await session.pause();
        const [first, ...rest] = history.comparedAt;
        await session.open(history.inputs, assertDefined(first, "an instant"));
        const found = [await session.query("hashNow")];
        for (const until of rest) {
          await session.runTo(until);
          found.push(await session.query("hashNow"));
        }
        expect(found).toEqual(expectedOf(history));
      },
    );
  });
}
