// Tests the comparison worker's API in the calling thread.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { micros, seconds } from "../../src/base/units.ts";
import { type CompareApi, createCompareApi } from "../../src/host/compareService.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { type ComparedRun, type ComparisonRequest, settingsForEveryMode } from "../../src/model/protocol/comparison.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";

const order: ComparisonRequest = {
  kind: "settings",
  columns: settingsForEveryMode(defaultInputs().config.cluster),
  inputs: {
    ...defaultInputs(),
    commands: [{ at: seconds(6), command: { kind: "crash", replicaId: replicaId(1) } }],
  },
  since: "here",
  from: FIRST_RUN_START_TIME,
  to: seconds(10),
};

async function finished(api: CompareApi): Promise<readonly ComparedRun[]> {
  for (;;) {
    const { result } = await api.advance();
    if (result !== undefined) return result;
  }
}

function computed(frame: Frame | undefined): Frame {
  return assertDefined(frame, "a picture of a computed run");
}

/** A clock that ends every time slice immediately. */
function createFastClock() {
  let now = 0;
  return {
    now: () => {
      now += 1_000;
      return now;
    },
    after: () => () => undefined,
  };
}

describe("the comparison service", () => {
  it("works in slices and reports progress", async () => {
    const api = createCompareApi(order, createFastClock());
    const first = await api.advance();
    const second = await api.advance();
    expect(first.result).toBeUndefined();
    expect(second.fractionDone).toBeGreaterThan(first.fractionDone);
    expect(await finished(api)).toEqual(await finished(createCompareApi(order)));
  });

  it("returns results and frames that survive structured cloning", async () => {
    const api = createCompareApi(order);
    const result = await finished(api);
    expect(structuredClone(result)).toEqual(result);
    const frames = (await api.pictures(seconds(7), { isPlaying: true, rate: 0.05 })).map(computed);
    expect(structuredClone(frames)).toEqual(frames);
    expect(frames.map(({ config }) => config.cluster.mode)).toEqual([
      "asynchronous",
      "quorum",
      "synchronous",
      "leaderless",
    ]);
    for (const frame of frames) {
      expect(frame).toMatchObject({ virtualNow: seconds(7), isPlaying: true, playbackRate: 0.05, runError: undefined });
      expect(frame.replicas[0]?.alive).toBe(false);
      expect([frame.events, frame.lanes, frame.writes]).toEqual([[], [], []]);
    }
    const ended = (await api.pictures(order.to, { isPlaying: false, rate: 1 })).map(computed);
    expect(ended.map(({ runHash }) => runHash)).toEqual(result.map(({ runHash }) => runHash));
  });

  it("handles a span without events", async () => {
    const result = await finished(createCompareApi({ ...order, from: seconds(5), to: micros(seconds(5) + 1) }));
    expect(assertDefined(result[0], "a run").measures).toMatchObject({
      acknowledged: 0,
      lost: 0,
      writeP50: null,
      stale: 0,
    });
  });
});
