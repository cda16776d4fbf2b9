// Tests `holdAt`, which lessons use to stop a run before it reveals an answer.
import { expect, it, onTestFinished, vi } from "vitest";
import { addTime, micros, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InlineHost } from "../support/inlineHost.ts";

const STOP = addTime(FIRST_RUN_START_TIME, millis(1_234));

async function heldSession() {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  await session.holdAt(STOP);
  return session;
}

it("plays up to the hold time and pauses", async () => {
  const session = await heldSession();
  await session.setPlaybackRate(100);
  await session.play();
  await vi.waitFor(async () => expect(await session.pull()).toMatchObject({ virtualNow: STOP, isPlaying: false }));
  await session.play();
  expect(await session.pull()).toMatchObject({ virtualNow: STOP, isPlaying: false });
});

it("cannot seek or step past the hold time", async () => {
  const session = await heldSession();
  await session.seek(seconds(60));
  expect((await session.pull()).virtualNow).toBe(STOP);
  expect(await session.seekNext("leader", seconds(60))).toBe("nothing");
  await session.seek({ shard: 0, at: seconds(30), sequence: 1_000_000 });
  expect((await session.pull()).virtualNow).toBe(STOP);
  await session.seek(micros(STOP - 10));
  for (let steps = 0; steps < 20; steps += 1) await session.step();
  expect((await session.pull()).virtualNow).toBeLessThanOrEqual(STOP);
});

it("clears the hold on release or when another run opens", async () => {
  const session = await heldSession();
  await session.holdAt(undefined);
  await session.seek(seconds(8));
  expect((await session.pull()).virtualNow).toBe(seconds(8));
  await session.holdAt(seconds(8));
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  await session.seek(seconds(9));
  expect((await session.pull()).virtualNow).toBe(seconds(9));
});
