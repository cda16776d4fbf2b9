// Tests the frame loop, which draws every frame but throttles updates of the view state.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import {
  FINAL_FRAMES,
  type FrameClock,
  SETTLE_MS,
  STORE_UPDATE_INTERVAL_MS,
  startFrameLoop,
} from "../../../../../src/view/ui/shared/startup/frameLoop.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { FakeSession } from "../../../../support/fakeSession.ts";
import { aFrame } from "../../../../support/frames.ts";
import { acknowledged, done, worldEvent } from "../../../store/eventFixtures.ts";

/** A clock that moves only when told. */
function aClock() {
  let now = 0;
  let isHidden = false;
  let paints: (() => void)[] = [];
  let timer: (() => void) | undefined;
  let onInput: (() => void) | undefined;
  const clock: FrameClock = {
    now: () => now,
    beforePaint: (run) => {
      paints.push(run);
      return () => {
        paints = paints.filter((other) => other !== run);
      };
    },
    every: (_, run) => {
      timer = run;
      return () => {
        timer = undefined;
      };
    },
    isHidden: () => isHidden,
    onInput: (run) => {
      onInput = run;
      return () => {
        onInput = undefined;
      };
    },
  };
  const settle = async () => {
    for (let turn = 0; turn < 10; turn += 1) await Promise.resolve();
  };
  return {
    clock,
    input: () => onInput?.(),
    /** The number of animation frames and timers that are waiting. */
    pending: () => paints.length + (timer === undefined ? 0 : 1),
    paint: async (milliseconds: number) => {
      now += milliseconds;
      const due = paints;
      paints = [];
      for (const run of due) run();
      await settle();
    },
    hide: async () => {
      isHidden = true;
      now += 1_000;
      timer?.();
      await settle();
    },
    settle,
  };
}

function aLoop(session = new FakeSession({ frame: aFrame() })) {
  const hand = aClock();
  const parts = connectRun(session);
  const drawn: Frame[] = [];
  parts.frames.subscribe((frame) => drawn.push(frame));
  const stop = startFrameLoop({ ...parts, clock: hand.clock });
  return { ...parts, ...hand, drawn, stop, session };
}

describe("the frame loop", () => {
  it("draws every frame and updates the state at most ten times a second", async () => {
    const { store, drawn, paint, settle } = aLoop(new FakeSession({ frame: { ...aFrame(), isPlaying: true } }));
    await settle();
    let updates = 0;
    store.subscribe(() => {
      updates += 1;
    });
    for (let frame = 0; frame < 60; frame += 1) await paint(1_000 / 60);
    expect(drawn).toHaveLength(61);
    expect(updates).toBeGreaterThanOrEqual(8);
    expect(updates).toBeLessThanOrEqual(10);
  });

  it("makes at most twenty key frames a second, and updates the state only with one", async () => {
    const { store, frames, paint, settle } = aLoop(new FakeSession({ frame: { ...aFrame(), isPlaying: true } }));
    await settle();
    const kinds: boolean[] = [];
    frames.subscribe((_, isKeyFrame) => kinds.push(isKeyFrame));
    kinds.length = 0;
    const kindsAtUpdates = new Set<boolean | undefined>();
    store.subscribe(() => kindsAtUpdates.add(kinds.at(-1)));
    for (let frame = 0; frame < 60; frame += 1) await paint(1_000 / 60);
    expect(kinds).toHaveLength(60);
    expect(kinds.filter(Boolean).length).toBeGreaterThanOrEqual(16);
    expect(kinds.filter(Boolean).length).toBeLessThanOrEqual(20);
    expect([...kindsAtUpdates]).toEqual([true]);
  });

  it("makes a key frame after user input, and of every frame of a paused run", async () => {
    const { session, frames, paint, settle, input } = aLoop(
      new FakeSession({ frame: { ...aFrame(), isPlaying: true } }),
    );
    await settle();
    const kinds: boolean[] = [];
    frames.subscribe((_, isKeyFrame) => kinds.push(isKeyFrame));
    await paint(1);
    input();
    await paint(1);
    await paint(1);
    session.show({ isPlaying: false });
    await paint(1);
    await paint(1);
    expect(kinds).toEqual([true, false, true, false, true, true]);
  });

  it("updates the state immediately after a user action", async () => {
    const r1 = replicaId(1);
    const userActions: readonly ((frame: Frame) => Partial<Frame>)[] = [
      () => ({ events: [done({ kind: "crash", replicaId: r1 })] }),
      ({ isPlaying }) => ({ isPlaying: !isPlaying }),
      ({ runId }) => ({ runId: runId + 1 }),
      ({ extent }) => ({ extent: { ...extent, branch: extent.branch + 1 } }),
    ];
    for (const sinceFold of [0, 1, 50, 99]) {
      for (const userAction of userActions) {
        const { session, store, paint, settle, stop } = aLoop();
        await settle();
        await paint(STORE_UPDATE_INTERVAL_MS);
        await paint(sinceFold);
        const virtualNow = seconds(77);
        session.show({ virtualNow, ...userAction(session.frame) });
        await paint(0);
        expect(store.getState().virtualNow).toBe(virtualNow);
        stop();
      }
    }
  });

  it("defers scripted and random faults to the next regular update", async () => {
    for (const by of ["script", "gameDay", "time"] as const) {
      const { session, store, paint, settle } = aLoop();
      await settle();
      session.show({ events: [worldEvent({ kind: "commandDone", command: { kind: "heal" }, by })] });
      await paint(16);
      expect(store.getState().eventFeed).toHaveLength(0);
      await paint(STORE_UPDATE_INTERVAL_MS);
      expect(store.getState().eventFeed).toHaveLength(1);
    }
  });

  it("applies a single seek immediately, but throttles scrubbing", async () => {
    const { session, store, paint, settle } = aLoop(new FakeSession({ frame: { ...aFrame(), isPlaying: false } }));
    await settle();
    await paint(16);
    let updates = 0;
    store.subscribe(() => {
      updates += 1;
    });
    session.show({ virtualNow: seconds(3) });
    await paint(16);
    expect(store.getState().virtualNow).toBe(seconds(3));
    for (let frame = 0; frame < 60; frame += 1) {
      session.show({ virtualNow: seconds(4 + frame) });
      await paint(1_000 / 60);
    }
    expect(updates).toBeLessThanOrEqual(11);
  });

  it("loses no events between updates", async () => {
    const { session, store, paint, settle } = aLoop();
    await settle();
    for (let frame = 0; frame < 30; frame += 1) {
      session.show({ events: [acknowledged(1, frame)] });
      await paint(16);
    }
    await paint(200);
    expect(store.getState().eventFeed).toHaveLength(30);
  });

  it("never has two pulls in flight", async () => {
    const session = new FakeSession({ frame: aFrame() });
    const answers: ((frame: Frame) => void)[] = [];
    session.pull = () => new Promise((resolve) => answers.push(resolve));
    const { paint, drawn, settle } = aLoop(session);
    await paint(16);
    await paint(16);
    expect(answers).toHaveLength(1);
    answers[0]?.(aFrame());
    await settle();
    expect(drawn).toHaveLength(1);
    await paint(16);
    expect(answers).toHaveLength(2);
  });

  it("keeps pulling in a hidden tab", async () => {
    const { drawn, hide, settle } = aLoop();
    await settle();
    await hide();
    await hide();
    expect(drawn).toHaveLength(3);
  });

  it("reports a failed pull, and recovers when pulls succeed again", async () => {
    const session = new FakeSession({ frame: aFrame() });
    const pull = session.pull.bind(session);
    session.pull = () => Promise.reject(new Error("the loop is gone"));
    const { store, paint, settle } = aLoop(session);
    await settle();
    expect(store.getState().runError).toMatchObject({ message: "the loop is gone" });
    session.pull = pull;
    await paint(200);
    expect(store.getState().runError).toBeUndefined();
  });

  it("stops", async () => {
    const { drawn, paint, stop, settle } = aLoop();
    await settle();
    stop();
    await paint(100);
    expect(drawn).toHaveLength(1);
  });
});

describe("the frame loop of a paused run", () => {
  type Loop = ReturnType<typeof aLoop>;
  const FRAME_MS = 20;
  const FRAMES_UNTIL_ASLEEP = SETTLE_MS / FRAME_MS + FINAL_FRAMES;

  /** Refreshes the screen `count` times, and returns the number of frames that were pulled meanwhile. */
  async function countPulls({ drawn, paint }: Loop, count: number): Promise<number> {
    const before = drawn.length;
    for (let frame = 0; frame < count; frame += 1) await paint(FRAME_MS);
    return drawn.length - before;
  }

  async function expectToFallAsleep(loop: Loop): Promise<void> {
    await countPulls(loop, FRAMES_UNTIL_ASLEEP);
    expect(loop.pending()).toBe(0);
    expect(await countPulls(loop, 100)).toBe(0);
  }

  async function aSleepingLoop(): Promise<Loop> {
    const loop = aLoop(new FakeSession({ frame: { ...aFrame(), isPlaying: false } }));
    await loop.settle();
    await expectToFallAsleep(loop);
    return loop;
  }

  it.each<[string, (loop: Loop) => unknown]>([
    ["a session call", ({ session }) => session.seek(seconds(3))],
    ["a change of the view state", ({ store }) => store.getState().hover(replicaId(1))],
    ["a new subscriber", ({ frames }) => frames.subscribe(() => {})],
    ["user input", ({ input }) => input()],
  ])("wakes on %s, and then sleeps again", async (_, act) => {
    const loop = await aSleepingLoop();
    await act(loop);
    expect(await countPulls(loop, 2)).toBe(2);
    await expectToFallAsleep(loop);
  });

  it.each<[string, Partial<Frame>]>([
    ["plays", { isPlaying: true }],
    ["is being opened", { loadProgress: { reachedAt: seconds(1), end: seconds(9) } }],
    ["waits for an index", { indexProgress: { done: 1, total: 9, canCancel: false } }],
  ])("stays awake while a run %s", async (_, parts) => {
    const loop = await aSleepingLoop();
    loop.session.show(parts);
    expect(await countPulls(loop, 100)).toBe(100);
    loop.session.show({ isPlaying: false, loadProgress: undefined, indexProgress: undefined });
    await expectToFallAsleep(loop);
  });

  it("stays awake while a session call is unanswered", async () => {
    const loop = await aSleepingLoop();
    loop.session.isBusy = true;
    loop.input();
    expect(await countPulls(loop, 100)).toBe(100);
    loop.session.isBusy = false;
    await expectToFallAsleep(loop);
  });

  it("misses no change that arrives during a pull, however slow that pull is", async () => {
    for (let frames = 0; frames < FRAMES_UNTIL_ASLEEP - 1; frames += 1) {
      const loop = await aSleepingLoop();
      const { session, store, paint, input } = loop;
      input();
      await countPulls(loop, frames);
      const [stale, pull] = [session.frame, session.pull.bind(session)];
      const answers: ((frame: Frame) => void)[] = [];
      session.pull = () => new Promise((resolve) => answers.push(resolve));
      await paint(FRAME_MS);
      session.pull = pull;
      session.show({ events: [acknowledged(1, 1)] });
      await paint(10 * SETTLE_MS);
      expect(answers).toHaveLength(1);
      answers[0]?.(stale);
      await expectToFallAsleep(loop);
      expect(store.getState().eventFeed).toHaveLength(1);
    }
  });

  it("sleeps and wakes in a hidden tab", async () => {
    const { session, store, drawn, hide, pending } = await aSleepingLoop();
    const before = drawn.length;
    await hide();
    expect(drawn).toHaveLength(before);
    await session.seek(seconds(3));
    for (let second = 0; second < 10; second += 1) await hide();
    expect(store.getState().virtualNow).toBe(seconds(3));
    expect(drawn).toHaveLength(before + FINAL_FRAMES);
    expect(pending()).toBe(0);
  });

  it("does not wake once it has been stopped", async () => {
    const { session, input, stop, pending } = await aSleepingLoop();
    stop();
    input();
    await session.play();
    expect(pending()).toBe(0);
  });
});
