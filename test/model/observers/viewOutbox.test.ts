// The buffer of events and samples for the UI stays bounded while keeping key events and extremes.
import { expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { bufferRecallSample, createOutbox, OUTBOX_LIMIT } from "../../../src/model/observers/viewOutbox.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { isLongSuite } from "../../support/cases.ts";

it.runIf(isLongSuite)("keeps an early crash and the peak lag after twenty minutes without a frame", () => {
  const commands = [
    { at: seconds(100), command: { kind: "crash", replicaId: replicaId(2) } },
    { at: seconds(103), command: { kind: "restart", replicaId: replicaId(2) } },
  ] as const;
  const usual = defaultRun(7);
  // Colour vectors have only three dimensions, which keeps searches cheap.
  const config = { ...usual, workload: { ...usual.workload, dataset: "colours" as const } };
  const inputs = { config, commands };
  const { outbox } = monitorOf(replay(inputs, datasetByName("colours"), seconds(1_200)).state);
  for (const list of [outbox.events, outbox.lanes, outbox.writes])
    expect(list.length).toBeLessThanOrEqual(OUTBOX_LIMIT);
  expect(outbox.eventsOmitted).toBeGreaterThan(0);
  expect(outbox.events.filter(({ fact }) => fact.kind === "commandDone").map(({ at }) => at)).toEqual([
    seconds(100),
    seconds(103),
  ]);
  expect(outbox.events.some(({ fact, at }) => fact.kind === "becameLeader" && at < seconds(5))).toBe(true);
  const times = outbox.lanes.map(({ at }) => at);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(times[0]).toBeLessThan(seconds(2));
  expect(times.at(-1)).toBeGreaterThanOrEqual(micros(seconds(1_200) - millis(100)));
  // r2 was down for three seconds, so its lag grew to about as much.
  const peak = Math.max(...outbox.lanes.map(({ lag }) => lag[1] ?? 0));
  expect(peak).toBeGreaterThan(millis(2_500));
});

it("keeps the lowest recall and a dead replica's gaps when downsampling", () => {
  const outbox = createOutbox(true);
  for (let second = 1; second <= 3 * OUTBOX_LIMIT; second += 1) {
    bufferRecallSample(outbox, { at: seconds(second), recall: [1, second === 1_234 ? 0.25 : 0.9, Number.NaN] });
  }
  expect(outbox.recalls.length).toBeLessThanOrEqual(OUTBOX_LIMIT);
  expect(Math.min(...outbox.recalls.map(({ recall }) => recall[1] ?? 1))).toBe(0.25);
  expect(outbox.recalls.every(({ recall }) => recall[0] === 1 && Number.isNaN(recall[2]))).toBe(true);
  expect(outbox.recalls.at(-1)?.at).toBe(seconds(3 * OUTBOX_LIMIT));
});
