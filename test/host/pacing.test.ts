// Tests a session's playback against a manual clock.
import { describe, expect, it, onTestFinished } from "vitest";
import { addTime, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import type { RealClock } from "../../src/host/realClock.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InlineHost } from "../support/inlineHost.ts";

class ManualClock implements RealClock {
  milliseconds = 1_000;
  #waiting: { readonly due: number; readonly then: () => void }[] = [];

  now(): number {
    return this.milliseconds;
  }

  after(delay: number, then: () => void): () => void {
    const entry = { due: this.milliseconds + delay, then };
    this.#waiting.push(entry);
    return () => {
      this.#waiting = this.#waiting.filter((waiting) => waiting !== entry);
    };
  }

  /** The number of pending timers. */
  get waiting(): number {
    return this.#waiting.length;
  }

  /** Lets `milliseconds` pass, then calls what is due. */
  pass(milliseconds: number): void {
    this.milliseconds += milliseconds;
    const due = this.#waiting.filter((entry) => entry.due <= this.milliseconds);
    this.#waiting = this.#waiting.filter((entry) => entry.due > this.milliseconds);
    for (const { then } of due) then();
  }
}

async function aSession() {
  const clock = new ManualClock();
  const session = new HostedSession({ host: new InlineHost(), datasetByName, clock });
  onTestFinished(() => session.close());
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  return { clock, session };
}

describe("a playing session", () => {
  it("shows exactly the target time in each frame", async () => {
    const { clock, session } = await aSession();
    for (const elapsed of [16, 33, 50]) {
      clock.milliseconds = 1_000 + elapsed;
      expect((await session.pull()).virtualNow).toBe(addTime(FIRST_RUN_START_TIME, millis(elapsed)));
    }
  });

  it("advances even when no frames are pulled", async () => {
    const { clock, session } = await aSession();
    for (let ticks = 0; ticks < 20; ticks += 1) {
      clock.pass(10);
      // Queue a request behind the tick to wait for it to finish.
      await session.inputs();
      await Promise.resolve();
    }
    await session.pause();
    expect((await session.pull()).virtualNow).toBeGreaterThan(addTime(FIRST_RUN_START_TIME, millis(150)));
  });

  it("does not jump after a frozen hour", async () => {
    const { clock, session } = await aSession();
    clock.milliseconds += 3_600_000;
    expect((await session.pull()).virtualNow).toBe(addTime(FIRST_RUN_START_TIME, millis(100)));
  });

  it("moves to another speed without a jump, in both directions", async () => {
    const { clock, session } = await aSession();
    clock.milliseconds += 20;
    const { virtualNow } = await session.pull();
    clock.milliseconds += 20;
    await session.setPlaybackRate(0.05);
    clock.milliseconds += 20;
    expect((await session.pull()).virtualNow).toBe(addTime(virtualNow, millis(1)));
  });

  it("stays paused when reopened, and eventually has no pending timers", async () => {
    const { clock, session } = await aSession();
    // A paused session stores checkpoints up to its position and then goes idle.
    const rest = async () => {
      for (let turn = 0; turn < 200 && clock.waiting > 0; turn += 1) {
        clock.pass(20);
        await session.pull();
      }
    };
    await session.pause();
    await rest();
    expect(clock.waiting).toBe(0);
    await session.open(defaultInputs(), seconds(6));
    clock.pass(1_000);
    expect(await session.pull()).toMatchObject({ virtualNow: seconds(6), isPlaying: false });
    await rest();
    expect(clock.waiting).toBe(0);
    expect(await session.pull()).toMatchObject({ virtualNow: seconds(6), isPlaying: false });
  });

  it("yields to a frame request and lets it reach its target time", async () => {
    const { clock, session } = await aSession();
    await session.setPlaybackRate(100);
    clock.pass(90);
    const { virtualNow } = await session.pull();
    expect(virtualNow).toBe(addTime(FIRST_RUN_START_TIME, seconds(9)));
  });
});
