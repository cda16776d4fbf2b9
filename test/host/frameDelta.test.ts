// Tests the delta encoding of frames.
import { describe, expect, it, onTestFinished } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { addTime, millis } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { FrameDeltaDecoder, FrameDeltaEncoder, type RarelyChangedField } from "../../src/host/frameDelta.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InlineHost } from "../support/inlineHost.ts";

const slowParts: readonly RarelyChangedField[] = [
  "config",
  "groups",
  "disconnectedLinks",
  "receipts",
  "verdicts",
  "leaderships",
];

async function aSession(): Promise<HostedSession> {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  return session;
}

describe("frame deltas", () => {
  it("round-trip through faults and configuration changes", async () => {
    const session = await aSession();
    const [encoder, decoder] = [new FrameDeltaEncoder(), new FrameDeltaDecoder()];
    const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
    const actions = new Map([
      [3, () => session.command({ kind: "setMode", mode: "asynchronous" })],
      [5, () => session.command({ kind: "partition", groups: [[r1], [r2, r3]] })],
      [25, () => session.command({ kind: "heal" })],
      [30, () => session.command({ kind: "crash", replicaId: r2 })],
    ]);
    for (let picture = 0; picture < 50; picture += 1) {
      await actions.get(picture)?.();
      await session.runTo(addTime(FIRST_RUN_START_TIME, millis(60 * (picture + 1))));
      const frame = await session.pull();
      expect(decoder.decode(structuredClone(encoder.encode(frame, decoder.lastFrameNumber)))).toEqual(frame);
    }
  });

  it("omit unchanged fields and preserve their identity", async () => {
    const session = await aSession();
    const [encoder, decoder] = [new FrameDeltaEncoder(), new FrameDeltaDecoder()];
    const first = decoder.decode(structuredClone(encoder.encode(await session.pull(), decoder.lastFrameNumber)));
    const news = structuredClone(encoder.encode(await session.pull(), decoder.lastFrameNumber));
    for (const part of slowParts) expect(news[part], part).toBeUndefined();
    const second = decoder.decode(news);
    for (const part of slowParts) expect(second[part], part).toBe(first[part]);
  });

  it("send a message in flight once, and again if it changes", async () => {
    const session = await aSession();
    const [encoder, decoder] = [new FrameDeltaEncoder(), new FrameDeltaDecoder()];
    while ((await session.pull()).flights.length < 2) await session.step();
    const frame = await session.pull();
    decoder.decode(structuredClone(encoder.encode(frame, decoder.lastFrameNumber)));
    const flights = frame.flights.map((flight, at) => (at === 0 ? { ...flight, lostAt: frame.virtualNow } : flight));
    const news = structuredClone(encoder.encode({ ...frame, flights }, decoder.lastFrameNumber));
    expect(news.flights.slice(0, 2)).toEqual([flights[0], 1]);
    expect(decoder.decode(news).flights).toEqual(flights);
  });

  it("include every field if the receiver is new or missed a frame", async () => {
    const session = await aSession();
    const [encoder, early, late] = [new FrameDeltaEncoder(), new FrameDeltaDecoder(), new FrameDeltaDecoder()];
    early.decode(structuredClone(encoder.encode(await session.pull(), early.lastFrameNumber)));
    const frame = await session.pull();
    expect(late.decode(structuredClone(encoder.encode(frame, late.lastFrameNumber)))).toEqual(frame);
    const missed = await session.pull();
    expect(early.decode(structuredClone(encoder.encode(missed, early.lastFrameNumber)))).toEqual(missed);
  });
});
