// Tests that a failing replica worker is reported in the frame and never leaves a call hanging.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { InvariantError } from "../../src/base/assert.ts";
import { type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { PortHost, type WorkerPort, type WorkerProvider } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { FIRST_SEED } from "../../src/model/protocol/config/defaults.ts";
import type { ReplicaWork, WorkOutcome } from "../../src/model/protocol/replication/replicaWork.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { ChannelProvider, type MessageInterceptor } from "./channelProvider.ts";
import { pullUntil } from "./session.contract.ts";

/** Makes r2 throw while `broken` is set. */
class FragileHost extends InlineHost {
  broken = false;

  override async run(id: ReplicaId, work: ReplicaWork): Promise<WorkOutcome> {
    if (this.broken && id === 2) throw new InvariantError("the log has a gap");
    return await super.run(id, work);
  }
}

async function aSession(host: InlineHost | PortHost): Promise<HostedSession> {
  const session = new HostedSession({ host, datasetByName });
  onTestFinished(() => session.close());
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  return session;
}

async function pullFailure(session: HostedSession) {
  for (;;) {
    const frame = await session.pull();
    if (frame.runError !== undefined) return frame;
    await new Promise((resolve) => setTimeout(resolve));
  }
}

describe("a session whose replica throws", () => {
  it("stops and reports the replica, time, seed and recent events", async () => {
    const host = new FragileHost();
    const session = await aSession(host);
    host.broken = true;
    const { runError, isPlaying, virtualNow, actualRate } = await pullFailure(session);
    expect(runError).toMatchObject({ replicaId: 2, at: virtualNow, seed: FIRST_SEED, message: "the log has a gap" });
    expect(runError?.trace).toHaveLength(20);
    expect(runError?.trace[0]).toMatch(/^\d+ us [rc]\d /);
    expect({ isPlaying, reachedRate: actualRate }).toEqual({ isPlaying: false, reachedRate: 0 });
  });

  it("stays responsive but does not advance", async () => {
    const host = new FragileHost();
    const session = await aSession(host);
    host.broken = true;
    const { virtualNow } = await pullFailure(session);
    await session.play();
    await session.step();
    await session.runTo(seconds(20));
    await session.setPlaybackRate(2);
    expect(await session.command({ kind: "heal" })).toMatchObject({ isAccepted: false, problem: { field: "run" } });
    await expect(session.query("search", new Float32Array(256).fill(1), 3)).rejects.toThrow("The run has stopped");
    expect(await session.query("items")).not.toHaveLength(0);
    expect((await session.pull()).virtualNow).toBe(virtualNow);
  });

  it("recovers when the run is reopened", async () => {
    const host = new FragileHost();
    const session = await aSession(host);
    await session.command({ kind: "crash", replicaId: replicaId(3) });
    host.broken = true;
    await pullFailure(session);
    host.broken = false;
    const { inputs, at } = await session.inputs();
    await session.open(inputs, at);
    const frame = await pullUntil(session, ({ virtualNow }) => virtualNow > at);
    expect(frame).toMatchObject({ isPlaying: true, runError: undefined });
    expect(frame.replicas.map(({ alive }) => alive)).toEqual([true, true, false]);
  });

  it("keeps the current run if another fails to open", async () => {
    const session = await aSession(new InlineHost());
    const { config } = defaultInputs();
    const broken = { ...defaultInputs(), config: { ...config, cluster: { ...config.cluster, replicaCount: 99 } } };
    const { runId } = await session.pull();
    await expect(session.open(broken, FIRST_RUN_START_TIME)).rejects.toThrow("no replica number 51");
    expect(await session.pull()).toMatchObject({ runId, isPlaying: true, runError: undefined });
  });
});

describe("a session whose replica is behind a port", () => {
  it("reports an error during replica startup", async () => {
    const relay: MessageInterceptor = (message, direction) => {
      const asksToStart = JSON.stringify(message).includes('"path":["start"]');
      return direction === "in" && asksToStart ? { ...(message as object), path: ["unknown"] } : message;
    };
    const session = await aSession(new PortHost(new ChannelProvider(relay)));
    await session.pause();
    await session.command({ kind: "crash", replicaId: replicaId(1) });
    expect(await session.command({ kind: "restart", replicaId: replicaId(1) })).toMatchObject({ isAccepted: false });
    expect((await session.pull()).runError).toMatchObject({ replicaId: 1, seed: FIRST_SEED });
  });

  it("times out on a silent replica and leaves no pending calls", async () => {
    let silent = false;
    const supply = new ChannelProvider((message, direction) => (silent && direction === "in" ? {} : message));
    const host = new PortHost(supply, [], 500);
    const session = await aSession(host);
    silent = true;
    const { runError } = await pullFailure(session);
    expect(runError?.message).toMatch(/^r\d: no answer came$/);
    expect(host.inFlight).toBe(0);
    silent = false;
    await session.open(defaultInputs(), FIRST_RUN_START_TIME);
    await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
    expect(supply.size).toBe(3);
  });

  it("reports a worker that failed before its port arrived", async () => {
    const channels = new ChannelProvider();
    const host = new PortHost({
      runs: () => channels.runs(),
      spawn: async (id): Promise<WorkerPort> => {
        const supplied = await channels.spawn(id);
        if (id === 3) host.workerBroke(supplied.worker, "its script could not be run");
        return supplied;
      },
      terminate: (worker) => channels.terminate(worker),
    });
    const session = await aSession(host);
    expect((await session.pull()).runError).toMatchObject({
      replicaId: 3,
      message: "r3: its script could not be run",
    });
  });

  it("reports a failure to create a worker", async () => {
    const noWorkers: WorkerProvider = {
      runs: () => Promise.resolve(),
      spawn: () => Promise.reject(new Error("too many workers")),
      terminate: () => Promise.resolve(),
    };
    const session = await aSession(new PortHost(noWorkers));
    expect((await session.pull()).runError).toMatchObject({ replicaId: 1, message: "too many workers" });
  });

  it("rejects pending calls when the session closes", async () => {
    const host = new PortHost(new ChannelProvider());
    const session = await aSession(host);
    await session.pause();
    const far = session.runTo(seconds(600));
    await vi.waitUntil(() => host.inFlight > 0);
    session.close();
    await far;
    expect(host.inFlight).toBe(0);
    await expect(session.pull()).rejects.toThrow("the session is closed");
  });
});
