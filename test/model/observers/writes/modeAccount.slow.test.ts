import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { combineObservers } from "../../../../src/model/observers/combineObservers.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { addFailures, countFailures, NO_FAILURES } from "../../../../src/model/protocol/requests/requests.ts";
import { extractFrameState } from "../../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { selectLossFigures } from "../../../../src/view/store/writes/lostWrites.ts";
import { caseCount } from "../../../support/cases.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "../../../support/faultSpacing.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

function startRun(seed: number) {
  const cluster = { ...DEFAULT_CLUSTER, mode: "asynchronous", initialLeader: replicaId(1) } as const;
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 100, searchesPerSecond: 0 } as const;
  return withMonitor(new InlineRun({ ...defaultRun(seed), cluster, workload }, tinyDataset));
}

function readState(run: InlineRun) {
  const empty = createViewStore().getState();
  return { ...empty, ...extractFrameState(empty, captureRunFrame(run)) };
}

function play(run: InlineRun, ...commands: readonly Command[]) {
  for (const command of commands) {
    run.command(command);
    run.runFor(seconds(2));
  }
  return readState(run).modeResults;
}

const QUORUM: Command = { kind: "setMode", mode: "quorum" };
const isolate = (id: number): Command => ({ kind: "partition", groups: [[replicaId(id), clientId(id)]] });

it.each([1, 2, 3, 4, 5, 6])(
  "a write that is rolled back after a switch belongs to the earlier mode (seed %i)",
  (seed) => {
    const run = startRun(seed);
    run.runFor(seconds(1));
    const [before, during] = play(run, isolate(1), QUORUM);
    expect(before?.atRisk).toBeGreaterThan(10);
    expect([before?.lost, during?.lost, during?.atRisk]).toEqual([0, 0, 0]);
    expect(play(run, { kind: "heal" })).toMatchObject([
      { mode: "asynchronous", lost: before?.atRisk, atRisk: 0 },
      { mode: "quorum", lost: 0, atRisk: 0 },
    ]);
  },
);

it.each<Command>([
  { kind: "slow", replicaId: replicaId(1), factor: 10 },
  { kind: "pause", replicaId: replicaId(1), lasts: millis(500) },
])("a leader that hears of a switch late still acknowledges in the earlier mode ($kind)", (fault) => {
  const run = startRun(1);
  run.runFor(seconds(1));
  run.command(isolate(1));
  run.command(fault);
  run.runFor(millis(300));
  const [before, after] = play(run, QUORUM, { kind: "slow", replicaId: replicaId(1), factor: 1 }, { kind: "heal" });
  expect(before?.lost).toBeGreaterThan(0);
  expect(after?.lost).toBe(0);
});

it("divides the loss of writes that every replica had stored", () => {
  const run = startRun(1);
  run.runFor(seconds(2));
  play(run, QUORUM, ...replicaIds(3).map((id): Command => ({ kind: "crash", replicaId: id })));
  const acknowledged = readState(run).modeResults.map((one) => one.acknowledged);
  for (const id of replicaIds(3)) run.command({ kind: "wipe", replicaId: id });
  run.runFor(millis(1));
  expect(Math.min(...acknowledged)).toBeGreaterThan(100);
  expect(readState(run).modeResults.map(({ lost }) => lost)).toEqual(acknowledged);
});

it("agrees with the trace, and adds up to the run's totals, under random partitions and switches", () => {
  const MODES = ["asynchronous", "quorum", "synchronous"] as const;
  let lostInAll = 0;
  // The last seed switches twice at the same instant.
  for (const seed of [...Array.from({ length: caseCount(40, 6) }, (_, index) => index + 1), 1_000_007]) {
    const run = startRun(seed);
    const [sentIn, answeredIn] = [new Map(), new Map()];
    const [acknowledged, lost, failed]: [string[], string[], string[]] = [[], [], []];
    run.state.observer = combineObservers([
      {
        onSend: ({ from, message }) => {
          // Between two switches at the same instant, the leader is in a mode that the run has already left.
          if (message.kind === "clientReply" && message.answer.kind === "acknowledged")
            answeredIn.set(message.requestId, run.replicas.get(replicaId(from))?.config.mode);
        },
        request: ({ kind, step, requestId }) => {
          if (step === "started") sentIn.set(requestId, run.state.config.cluster.mode);
          if (kind === "writes" && step === "succeeded") acknowledged.push(answeredIn.get(requestId));
          if (kind === "writes" && ["failed", "unknown", "skipped"].includes(step)) failed.push(sentIn.get(requestId));
        },
        fact: ({ fact }) => {
          if (fact.kind === "writeLost") lost.push(answeredIn.get(fact.requestId));
        },
      },
    ]);
    const rng = rngStream(seed, StreamKind.faults, 1);
    for (let step = 0; step < 20; step += 1) {
      const choices: Command[] = [
        { kind: "heal" },
        ...[1, 2, 3].map(isolate),
        ...MODES.map((mode): Command => ({ kind: "setMode", mode })),
      ];
      run.command(assertDefined(choices[randomIntBelow(rng, choices.length)], "a command"));
      run.runFor(drawFaultSpacing(rng, chooseLongestTimeout(seed)));
      const { modes } = captureRunFrame(run);
      expect(modes.at(-1)?.mode).toBe(run.state.config.cluster.mode);
      for (const one of modes) {
        const counted = [acknowledged, lost, failed].map((list) => list.filter((mode) => mode === one.mode).length);
        expect(
          [one.acknowledged, one.counters.acknowledgedWritesLost, countFailures(one.failures)],
          `seed ${seed}`,
        ).toEqual(counted);
        expect(one.failures.unknown).toBeGreaterThanOrEqual(0);
        if (one.mode !== "asynchronous") expect(one.counters.acknowledgedWritesLost, `seed ${seed}`).toBe(0);
      }
      const state = readState(run);
      const sum = (key: "lost" | "atRisk") => state.modeResults.reduce((total, one) => total + one[key], 0);
      expect(selectLossFigures(state)).toMatchObject({ lost: sum("lost"), atRisk: sum("atRisk") });
      expect(modes.map(({ failures }) => failures).reduce(addFailures)).toEqual(
        Object.values(state.requests?.writes.failuresByClient ?? {}).reduce(addFailures, NO_FAILURES),
      );
    }
    lostInAll += lost.length;
  }
  expect(lostInAll).toBeGreaterThan(0);
});
