// Runs the session contract in real workers, and tests recovery from worker failures.

import { afterAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { openSession, type PageSession } from "../../src/host/openSession.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { ReplicaWorkers } from "../../src/host/replicaWorkers.ts";
import { NO_TIMEOUT } from "../../src/host/rpcConnection.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../src/model/protocol/replication/replicaContents.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { randomOverloadScenario, randomRestoreScenario } from "../support/outageScenarios.ts";
import { shardedTestConfig } from "../support/shardedClusters.ts";
import { testMembershipChanges } from "./membership.contract.ts";
import { referenceRuns } from "./referenceRuns.ts";
import {
  describeSessionContract,
  expectReplayable,
  findLeader,
  pullUntil,
  type SessionFixture,
  type SessionFixtureOptions,
} from "./session.contract.ts";
import { WorkerSpy } from "./workerSpy.ts";

const live = new WorkerSpy();
afterAll(() => live.stop());

describe("the session contract", () => {
  /** Reused between tests, because starting four workers takes longer than most tests do. */
  let cached: { readonly lookahead: boolean; readonly session: PageSession } | undefined;
  afterAll(() => cached?.session.close());

  async function subject({ lookahead }: SessionFixtureOptions): Promise<SessionFixture> {
    if (cached?.lookahead !== lookahead) {
      cached?.session.close();
      cached = { lookahead, session: await openSession({ lookahead }) };
    }
    const { session } = cached;
    return {
      session,
      machines: () => live.names.filter((name) => name.startsWith("r")).length,
      callsInFlight: () => session.callsInFlight(),
      close: () => {
        session.pause().catch(() => undefined);
      },
    };
  }

  // The reference runs use workers only in the long suite. Other contract tests already compare hashes.
  describeSessionContract("in workers", subject, referenceRuns.slice(0, caseCount(referenceRuns.length, 0)));
  testMembershipChanges(subject, caseCount(30, 1));

  const seeds = Array.from({ length: caseCount(5, 1) }, (_, index) => index + 1);
  it.each(seeds.flatMap((seed) => [randomOverloadScenario(seed), randomRestoreScenario(seed)]))(
    "replays an outage exactly (case %#)",
    async (options) => {
      const { session } = await subject({ lookahead: true });
      await session.pause();
      await session.open(compileInputs(options), seconds(0));
      await session.runTo(seconds(8));
      await expectReplayable(session);
    },
  );
});

async function aPage(): Promise<PageSession> {
  const session = await openSession();
  onTestFinished(() => session.close());
  return session;
}

describe("the page's session", () => {
  // A worker leaked by one test would be counted by the next.
  beforeEach(() => expect(live.names).toEqual([]));

  it.runIf(isLongSuite)("starts playing the default run in named workers", async () => {
    const session = await aPage();
    expect(live.names).toEqual(["event loop", "r1", "r2", "r3"]);
    const frame = await session.pull();
    expect(frame).toMatchObject({ isPlaying: true, playbackRate: 1, runError: undefined });
    expect(findLeader(frame)).toMatchObject({ replicaId: 1, status: { currentTerm: 1 } });
    await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
  });

  it.runIf(isLongSuite).each(["event loop", "r2"])(
    "opens even if the script of %s fails to load once",
    async (name) => {
      live.loseNext(name);
      const session = await aPage();
      const frame = await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
      expect(frame.runError).toBeUndefined();
      expect(live.names).toEqual(["event loop", "r1", "r2", "r3"]);
    },
  );

  it.runIf(isLongSuite)(
    "terminates the worker of a killed replica, and makes a new one when it starts again",
    async () => {
      const session = await aPage();
      await session.command({ kind: "crash", replicaId: replicaId(1) });
      expect(live.names).toEqual(["event loop", "r2", "r3"]);
      await session.command({ kind: "restart", replicaId: replicaId(1) });
      expect(live.names).toEqual(["event loop", "r1", "r2", "r3"]);
      expect(session.replicaWorkers).toBe(3);
    },
  );

  it("reports a failed replica worker and can reopen the run", async () => {
    const session = await aPage();
    live.raiseError("r2", "out of memory");
    const { runError, isPlaying } = await pullUntilFailure(session);
    expect(runError).toMatchObject({ replicaId: 2, seed: 47, message: "r2: out of memory" });
    expect(runError?.trace.length).toBeGreaterThan(0);
    expect(isPlaying).toBe(false);
    expect(await session.command({ kind: "heal" })).toMatchObject({ isAccepted: false, problem: { field: "run" } });
    await session.open(defaultInputs(), FIRST_RUN_START_TIME);
    await pullUntil(session, ({ virtualNow }) => virtualNow > seconds(5.1));
    expect(live.names).toEqual(["event loop", "r1", "r2", "r3"]);
  });

  it("keeps the last frame when the simulation worker dies, and reopens with the same commands", async () => {
    const session = await aPage();
    await session.pause();
    await session.command({ kind: "crash", replicaId: replicaId(3) });
    await session.runTo(seconds(6));
    const last = await session.pull();
    const holdings = await session.query("holdings", INITIAL_HOLDINGS_CURSOR);
    live.raiseError("event loop", "out of memory");
    expect(live.names).toEqual([]);
    const frame = await session.pull();
    expect(frame).toMatchObject({ virtualNow: last.virtualNow, isPlaying: false, replicas: last.replicas, events: [] });
    expect(frame.runError).toMatchObject({ replicaId: undefined, message: "the event loop: out of memory" });
    await expect(session.query("search", new Float32Array(256).fill(1), 3)).rejects.toThrow("out of memory");
    await session.step();
    expect(await session.command({ kind: "heal" })).toMatchObject({ isAccepted: false, problem: { field: "run" } });
    const { inputs, at } = await session.inputs();
    await session.setPlaybackRate(0.5);
    await session.open(inputs, at);
    expect(live.names).toEqual(["event loop", "r1", "r2"]);
    expect(await session.pull()).toMatchObject({ isPlaying: false, playbackRate: 0.5, runError: undefined });
    expect(await session.query("hashNow")).toEqual({ at: last.virtualNow, runHash: last.runHash });
    // The new worker must resend everything.
    const restarted = await session.query("holdings", holdings.cursor);
    expect(restarted.cursor.epoch).not.toBe(holdings.cursor.epoch);
    expect(restarted.updates).toEqual(holdings.updates);
  });

  it.runIf(isLongSuite)(
    "keeps command targets, the branch and the last command when the simulation worker dies",
    async () => {
      const session = await aPage();
      await session.pause();
      const given: RunInputs = {
        ...defaultInputs(),
        commands: [
          { at: seconds(5.5), command: { kind: "aimed", aim: "random", label: 1, verb: { kind: "slow", factor: 2 } } },
          { at: seconds(9), command: { kind: "heal" } },
        ],
      };
      await session.open(given, FIRST_RUN_START_TIME);
      await session.runTo(seconds(6));
      const leader = assertDefined(findLeader(await session.pull()), "a leader").replicaId;
      await session.command({ kind: "crash", replicaId: leader });
      await session.runTo(seconds(7));
      await session.command({ kind: "restart", replicaId: leader });
      // Branching at 6.5 s drops the command at 7 s and keeps the earlier ones.
      await session.seek(seconds(6.5));
      await session.command({ kind: "partition", groups: [[leader]] });
      await session.runTo(seconds(7.5));
      const { runId } = await session.pull();
      // Pull no more frames, so that the last command is newer than the last frame.
      await session.runTo(seconds(8));
      const next = replicaId(leader === 3 ? 1 : leader + 1);
      await session.command({ kind: "crash", replicaId: next });
      const [cached, hash] = [await session.inputs(), await session.query("hashNow")];
      const aims = cached.inputs.commands.map(({ command }) => (command.kind === "aimed" ? command.aim : command.kind));
      expect(aims.slice(0, 3)).toEqual(["random", "leader", "partition"]);
      expect(cached.inputs.commands[1]?.command).toMatchObject({ was: leader });
      expect(cached.inputs.commands).toHaveLength(4);
      live.raiseError("event loop", "out of memory");
      expect(await session.inputs()).toEqual(cached);
      await session.open(cached.inputs, cached.at);
      expect(await session.inputs()).toEqual(cached);
      expect(await session.query("hashNow")).toEqual(hash);
      // A new run ID tells the UI to discard its state from the dead worker.
      expect((await session.pull()).runId).toBeGreaterThan(runId);
      expect(await session.command({ kind: "restart", replicaId: leader })).toMatchObject({ isAccepted: true });
    },
  );

  it.runIf(isLongSuite)("writes the same history on a page whose main thread is blocked at random", async () => {
    const session = await aPage();
    const { frames } = await onAJankyPage(async () => {
      await session.setPlaybackRate(10);
      let frames = 0;
      const crashAt = [8, 20, 41].map(seconds);
      for (const at of crashAt) {
        const frame = await pullUntil(session, ({ virtualNow }) => virtualNow >= at);
        frames += 1;
        const { replicaId: leader } = assertDefined(findLeader(frame), "a leader");
        expect(await session.command({ kind: "crash", replicaId: leader })).toMatchObject({ isAccepted: true });
        await pullUntil(session, (later) => findLeader(later) !== undefined);
        expect(await session.command({ kind: "restart", replicaId: leader })).toMatchObject({ isAccepted: true });
        await expectReplayable(session);
      }
      return { frames };
    });
    expect(frames).toBe(3);
    await session.pause();
    expect(await session.callsInFlight()).toBe(0);
  });

  // At 1x over a whole minute: test/long/jankyMinute.test.ts.
  it.runIf(isLongSuite)(
    "keeps term 1 for a virtual minute on a page whose main thread is blocked at random",
    async () => {
      const session = await aPage();
      const frame = await onAJankyPage(async () => {
        await session.setPlaybackRate(10);
        return await pullUntil(session, ({ virtualNow }) => virtualNow >= seconds(65));
      });
      expect(frame.replicas.map(({ status }) => status.currentTerm)).toEqual([1, 1, 1]);
      expect(frame.leaderships).toHaveLength(1);
    },
  );
});

describe("replica workers driven from the main thread", () => {
  it("detect a silently killed worker and leave no pending calls", async () => {
    const supply = new ReplicaWorkers((worker, reason) => host.workerBroke(worker, reason));
    // Disable timeouts, so that only the lock can reveal the death.
    const host = new PortHost(supply, [], NO_TIMEOUT);
    const session = new HostedSession({ host, datasetByName });
    onTestFinished(() => {
      session.close();
      supply.close();
    });
    await session.open(defaultInputs(), FIRST_RUN_START_TIME);
    await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
    // Wait until the main thread is queued on every worker's lock.
    await expect.poll(async () => (await navigator.locks.query()).pending?.length).toBe(3);
    live.kill("r3");
    const { runError } = await pullUntilFailure(session);
    expect(runError).toMatchObject({ replicaId: 3, message: "r3: its worker ended" });
    expect(host.inFlight).toBe(0);
    await session.open(defaultInputs(), FIRST_RUN_START_TIME);
    await pullUntil(session, ({ virtualNow }) => virtualNow > seconds(5.2));
    expect(live.names).toEqual(["r1", "r2", "r3"]);
  });
});

async function pullUntilFailure(session: Pick<PageSession, "pull">) {
  for (;;) {
    const frame = await session.pull();
    if (frame.runError !== undefined) return frame;
  }
}

/** Runs `work` while repeatedly blocking the main thread for 5 to 250 ms, with gaps of up to 60 ms. */
async function onAJankyPage<Result>(work: () => Promise<Result>): Promise<Result> {
  let janky = true;
  const block = () => {
    const until = performance.now() + 5 + Math.random() ** 2 * 245;
    while (performance.now() < until);
    if (janky) setTimeout(block, Math.random() * 60);
  };
  setTimeout(block);
  try {
    return await work();
  } finally {
    janky = false;
  }
}

describe("a sharded cluster", () => {
  beforeEach(() => expect(live.names).toEqual([]));

  it("uses one worker per machine, survives a failed script load and matches a replay", async () => {
    const config = shardedTestConfig(3, { count: 4, machines: 4 });
    const inputs: RunInputs = { config, commands: [] };
    live.loseNext("m2");
    const session = await openSession({ inputs, at: seconds(1), startsPlaying: false });
    onTestFinished(() => session.close());
    expect(live.names).toEqual(["event loop", "m1", "m2", "m3", "m4"]);
    await session.runTo(seconds(1.5));
    await session.command({ kind: "crash", replicaId: replicaId(4) });
    expect(live.names).toEqual(["event loop", "m1", "m2", "m3"]);
    const { sharded } = await session.pull();
    const down = sharded?.shards.flatMap(({ replicas }) => replicas).filter(({ alive }) => !alive);
    expect(down?.map(({ machine }) => machine)).toEqual([4, 4, 4]);
    await session.runTo(seconds(2.5));
    await session.command({ kind: "restart", replicaId: replicaId(4) });
    await session.runTo(seconds(4));
    expect(live.names).toEqual(["event loop", "m1", "m2", "m3", "m4"]);
    await session.command({ kind: "addMachine" });
    await session.command({ kind: "removeMachine", machine: replicaId(1) });
    await session.runTo(seconds(6));
    expect(live.names).toEqual(["event loop", "m2", "m3", "m4", "m5"]);
    const { runHash } = await session.query("hashNow");
    const cached = await session.inputs();
    expect(runHash).toBe(replay(cached.inputs, datasetByName(config.workload.dataset), seconds(6)).hash());
  });
});
