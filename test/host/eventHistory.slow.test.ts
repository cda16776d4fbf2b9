// Tests listing and explaining the past events of an open run.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import { InlineHost } from "../support/inlineHost.ts";

const LIMIT = 100_000;

async function opened(inputs = defaultInputs()): Promise<HostedSession> {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.open(inputs, FIRST_RUN_START_TIME);
  await session.pause();
  return session;
}

describe("a session's event history", () => {
  it("lists and explains past events without changing the run", async () => {
    const session = await opened();
    const { replicas } = await session.pull();
    const leader = assertDefined(
      replicas.find(({ status }) => status.role === "leader"),
      "a leader",
    ).replicaId;
    await session.runTo(seconds(6));
    await session.command({ kind: "crash", replicaId: leader });
    await session.runTo(seconds(8));
    const { events, to, runId } = await session.query("chronicle", { from: seconds(5), to: seconds(60), limit: LIMIT });
    expect(to).toBe(micros(seconds(8) + 1));
    expect(runId).toBe(1);
    const elected = assertDefined(
      events.find(({ facts }) => facts.some(({ fact }) => fact.kind === "becameLeader")),
      "another leader",
    );
    const why = assertDefined(
      await session.query("why", { kind: "event", at: elected.at, event: elected.id }),
      "its reasons",
    );
    const told = why.events.flatMap(({ facts }) => facts.map(({ fact }) => fact.kind));
    expect(told).toContain("commandDone");
    expect(told).toContain("voteGranted");
    const { inputs } = await session.inputs();
    const { at, runHash } = await session.query("hashNow");
    expect(runHash).toBe(replay(inputs, datasetByName("products"), at).hash());
  });

  it("continues from the previous span, and starts over on a new branch", async () => {
    const session = await opened();
    await session.runTo(seconds(6));
    const span = { from: seconds(5), to: seconds(6), limit: LIMIT };
    const first = await session.query("chronicle", span);
    await session.runTo(seconds(7));
    const second = await session.query("chronicle", { ...span, from: first.to, to: seconds(7) });
    const both = await session.query("chronicle", { ...span, to: seconds(7) });
    expect([...first.events, ...second.events].map(({ id }) => id)).toEqual(both.events.map(({ id }) => id));

    await session.pull();
    await session.seek(millis(5_500));
    await session.command({ kind: "crash", replicaId: replicaId(1) });
    await session.runTo(seconds(7));
    const branch = await session.query("chronicle", { ...span, to: seconds(7) });
    expect(branch.branch).toBe(both.branch + 1);
    expect(branch.events.some(({ id }) => id < 0)).toBe(true);
    expect(both.events.some(({ id }) => id < 0)).toBe(false);
  });

  it("reports where the search for causes stopped, and extends it on request", async () => {
    // Turn off the workload, since the test needs only a few minutes of heartbeats.
    const usual = defaultInputs();
    const workload = { ...usual.config.workload, writesPerSecond: 0, searchesPerSecond: 0 };
    const session = await opened({ ...usual, config: { ...usual.config, workload } });
    await session.runTo(seconds(6));
    await session.command({ kind: "isolate", replicaId: replicaId(3) });
    await session.runTo(seconds(140));
    const { messages } = await session.query("chronicle", { from: seconds(139), to: seconds(140), limit: LIMIT });
    const lost = assertDefined(
      messages.find(({ lost: loss }) => loss !== undefined),
      "a message lost at the wall",
    );
    const question = { kind: "message", at: lost.lost?.at ?? lost.sentAt, flight: lost.id } as const;
    const isCommand = ({ facts }: { readonly facts: readonly ClusterEvent[] }) =>
      facts.some(({ fact }) => fact.kind === "commandDone");
    const near = assertDefined(await session.query("why", question), "its reasons");
    expect(near.searchedBack).toEqual({ to: micros(question.at - seconds(125)), canGoFurther: true });
    expect(near.events.some(isCommand)).toBe(false);
    const far = assertDefined(await session.query("why", { ...question, lookback: seconds(625) }), "more of them");
    expect(far.searchedBack).toBeUndefined();
    expect(far.events.some(isCommand)).toBe(true);
  });

  it("returns no explanation for an unknown event", async () => {
    const session = await opened();
    expect(await session.query("why", { kind: "event", at: ZERO, event: 123_456 })).toBeUndefined();
  });
});
