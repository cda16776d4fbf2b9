// Checks that seeking and branching reproduce the original state and run hash.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { addTime, micros, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { SEEKABLE_EVENTS } from "../../src/model/protocol/session.ts";
import { caseCount } from "../support/cases.ts";
import { InlineHost } from "../support/inlineHost.ts";

const r1 = replicaId(1);
const dataset = datasetByName("products");

async function aSession(lookahead = true) {
  const session = new HostedSession({ host: new InlineHost(), datasetByName, lookahead });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  return session;
}

/** True if reopening the run starts from a checkpoint. */
async function hasCheckpoint(session: HostedSession): Promise<boolean> {
  const { inputs, at } = await session.inputs();
  await session.open(inputs, at);
  return (await session.pull()).extent.branchPoint !== undefined;
}

/** The frame fields that do not depend on playback. */
function pickRunState({ virtualNow, runHash, replicas, flights, counters, verdicts, receipts, config }: Frame) {
  return { virtualNow, runHash, replicas, flights, counters, verdicts, receipts, config };
}

describe("seeking", () => {
  it("restores the past state and then reaches the same end", async () => {
    const session = await aSession();
    await session.runTo(seconds(8));
    const then = await session.pull();
    await session.command({ kind: "crash", replicaId: r1 });
    await session.runTo(seconds(20));
    const end = await session.pull();

    expect(await session.seek(millis(7_990))).toBe(true);
    expect((await session.pull()).virtualNow).toBe(millis(7_990));
    expect(await session.seek(seconds(8))).toBe(true);
    const back = await session.pull();
    expect(back).toMatchObject({ runId: end.runId, extent: { end: seconds(20), branch: 0 } });
    // Commands at the target time are applied, so the replica is down.
    expect(back.replicas[0]?.alive).toBe(false);
    await session.seek(micros(seconds(8) - 1));
    expect((await session.pull()).replicas[0]?.alive).toBe(then.replicas[0]?.alive);

    await session.runTo(seconds(20));
    expect(pickRunState(await session.pull())).toEqual(pickRunState(end));
  });

  it("delivers every event exactly once", async () => {
    const session = await aSession();
    const facts = (await session.pull()).events.map(({ sequence }) => sequence);
    const pull = async () => facts.push(...(await session.pull()).events.map(({ sequence }) => sequence));
    await session.runTo(seconds(9));
    await pull();
    await session.seek(seconds(6));
    await pull();
    await session.play();
    await session.runTo(seconds(12));
    await pull();
    await session.seek(seconds(7));
    await session.seek(seconds(14));
    await pull();
    expect(facts).toEqual(facts.map((_, at) => at + 1));
    expect(facts.at(-1)).toBe(replay(defaultInputs(), dataset, seconds(14)).state.eventSequence.last);
  });

  it("never duplicates or skips a lag sample", async () => {
    const session = await aSession();
    const lanes = (await session.pull()).lanes.map(({ at }) => at);
    for (const step of [seconds(7), seconds(5), seconds(9)]) {
      await session.seek(step);
      await session.runTo(addTime(step, millis(250)));
      lanes.push(...(await session.pull()).lanes.map(({ at }) => at));
    }
    expect(lanes).toEqual(lanes.map((_, at) => millis(100 * (at + 1))));
  });

  it("starts a branch when a command is issued in the past", async () => {
    const session = await aSession();
    await session.runTo(seconds(10));
    await session.command({ kind: "crash", replicaId: r1 });
    await session.runTo(seconds(12));
    await session.pull();
    const old = await session.inputs();
    await session.seek(seconds(7));
    expect((await session.inputs()).inputs).toEqual(old.inputs);
    await session.command({ kind: "isolate", replicaId: r1 });
    const branched = await session.pull();
    expect(branched.extent).toMatchObject({ end: seconds(7), branch: 1 });
    expect(branched.events.length).toBeGreaterThan(0);
    expect((await session.inputs()).inputs.commands).toEqual([
      // r1 was the leader at that time.
      { at: seconds(7), command: { kind: "aimed", aim: "leader", label: 1, verb: { kind: "isolate" }, was: r1 } },
    ]);
    await session.runTo(seconds(15));
    const { inputs } = await session.inputs();
    const straight = replay(inputs, dataset, seconds(15)).hash();
    expect((await session.query("hashNow")).runHash).toBe(straight);
    await session.seek(seconds(6));
    await session.seek(seconds(15));
    expect((await session.pull()).runHash).toBe(straight);
  });

  it("switches branches from a shared checkpoint and delivers only later events", async () => {
    const session = await aSession();
    await session.runTo(seconds(50));
    await session.command({ kind: "crash", replicaId: r1 });
    await session.runTo(seconds(55));
    // Checkpoints are stored while the run is paused.
    await vi.waitFor(async () => expect(await hasCheckpoint(session)).toBe(true));
    const { runId } = await session.pull();
    const { inputs } = await session.inputs();
    const isolated = { at: seconds(50), command: { kind: "isolate", replicaId: r1 } } as const;
    for (const commands of [[isolated], inputs.commands, []].slice(0, caseCount(3, 1))) {
      await session.open({ ...inputs, commands }, seconds(53));
      const picture = await session.pull();
      const straight = replay({ ...inputs, commands }, dataset, seconds(53));
      expect(picture).toMatchObject({ runId, runHash: straight.hash(), virtualNow: seconds(53) });
      const { branchPoint } = picture.extent;
      expect(branchPoint?.at).toBeGreaterThan(seconds(20));
      expect(branchPoint?.at).toBeLessThanOrEqual(seconds(50));
      const facts = picture.events.map(({ sequence }) => sequence);
      expect(facts[0]).toBe((branchPoint?.sharedSequences[0] ?? 0) + 1);
      expect(facts.at(-1)).toBe(straight.state.eventSequence.last);
      expect(facts).toEqual(facts.map((_, at) => (facts[0] ?? 0) + at));
      expect(picture.lanes.every(({ at }) => at > (branchPoint?.at ?? 0))).toBe(true);
      await session.runTo(seconds(56));
      const { at, runHash } = await session.query("hashNow");
      expect(runHash).toBe(replay({ ...inputs, commands }, dataset, at).hash());
    }
  });

  it("starts a new run if the configuration differs or no checkpoint is shared", async () => {
    const session = await aSession();
    const first = await session.pull();
    const { inputs } = await session.inputs();
    await session.open(inputs, seconds(6));
    expect((await session.pull()).runId).toBe(first.runId + 1);
    await session.open({ ...inputs, config: { ...inputs.config, seed: 5 } }, seconds(6));
    const other = await session.pull();
    expect(other.runId).toBe(first.runId + 2);
    expect(other.extent.branchPoint).toBeUndefined();
  });

  it("steps one event back and forth", async () => {
    const session = await aSession();
    await session.seek(millis(6_123));
    const hashes: string[] = [];
    for (let step = 0; step < 5; step += 1) {
      hashes.push((await session.pull()).runHash);
      await session.step();
    }
    for (const hash of hashes.toReversed()) {
      await session.stepBack();
      expect((await session.pull()).runHash).toBe(hash);
    }
    expect(new Set(hashes).size).toBe(5);
  });

  it("matches a replay when a command directly follows an event", async () => {
    const session = await aSession();
    await session.stepBack();
    const { virtualNow } = await session.pull();
    const outcome = await session.command({ kind: "crash", replicaId: r1 });
    // Commands precede the events of their timestamp, so this one moves to the next microsecond.
    expect(outcome).toEqual({ isAccepted: true, at: addTime(virtualNow, micros(1)) });
    await session.runTo(seconds(6));
    const { inputs } = await session.inputs();
    expect((await session.pull()).runHash).toBe(replay(inputs, dataset, seconds(6)).hash());
  });

  it("answers a search from the past", async () => {
    const session = await aSession();
    const query = assertDefined(dataset.items[0]?.drafts[0]?.embedding, "an embedding");
    await session.runTo(seconds(6));
    const then = await session.query("search", query, 5);
    await session.runTo(seconds(20));
    await session.seek(seconds(6));
    expect(await session.query("search", query, 5)).toEqual(then);
  });

  it("finds the next event of a kind, or stays put if there is none", async () => {
    const session = await aSession();
    await session.runTo(seconds(6));
    await session.command({ kind: "crash", replicaId: r1 });
    await session.runTo(seconds(7));
    const before = await session.pull();
    for (const what of SEEKABLE_EVENTS.filter((one) => one !== "lost" && one !== "broken" && one !== "decision")) {
      await session.seek(seconds(5));
      expect(await session.seekNext(what, seconds(20))).toBe("found");
      const there = await session.pull();
      expect(there.virtualNow).toBeGreaterThanOrEqual(seconds(5));
      const { inputs } = await session.inputs();
      const { counters, virtualNow: at, extent } = there;
      // A commit has no reported sequence number, and a command does not count as a processed event.
      const place = what === "commit" ? { event: counters.eventsProcessed } : { at, sequence: extent.lastSequence };
      const straight = replay(inputs, dataset, { shard: 0, ...place });
      expect(straight.hash()).toBe(there.runHash);
    }
    await session.seek(seconds(7));
    await session.pull();
    expect(await session.seekNext("lost", seconds(20))).toBe("nothing");
    expect(pickRunState(await session.pull())).toEqual(pickRunState(before));
    await session.runTo(seconds(9));
    const { inputs } = await session.inputs();
    expect((await session.pull()).runHash).toBe(replay(inputs, dataset, seconds(9)).hash());
  });
});
