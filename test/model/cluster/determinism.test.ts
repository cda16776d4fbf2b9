// A run depends only on its seed, configuration and timed commands, however it is stepped or replayed. The run hash
// detects any difference.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { createHash, hashText } from "../../../src/base/hash.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { addTime, type Micros, micros, millis, seconds } from "../../../src/base/units.ts";
import { feedMessage } from "../../../src/model/cluster/hashInput.ts";
import { InlineRun, type StepMode } from "../../../src/model/cluster/inlineRun.ts";
import { replay } from "../../../src/model/history/replay.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../../src/model/protocol/dataset.ts";
import type { Message } from "../../../src/model/protocol/network/messages.ts";
import { caseCount } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { accepted, append, entriesOf } from "../../support/replicaBuilders.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

function configOf(seed: number, replicaCount = 3): RunConfig {
  const config = defaultRun(seed);
  return {
    ...config,
    cluster: { ...config.cluster, replicaCount, readPolicy: "quorum" },
    workload: { ...config.workload, dataset: "colours", writesPerSecond: 20, readsPerSecond: 10 },
  };
}

function randomFaultsFor(seed: number, replicaCount = 3): readonly TimedCommand[] {
  return chaosCommands(seed, {
    replicaCount,
    clients: 3,
    until: seconds(4),
    modes: ["asynchronous", "quorum", "synchronous"],
  });
}

function runWithCommands(
  config: RunConfig,
  commands: readonly TimedCommand[],
  stepping: StepMode,
  until: Micros,
): InlineRun {
  const run = new InlineRun(config, tinyDataset, stepping);
  for (const { at, command } of commands) {
    run.runUntil(at);
    run.command(command);
  }
  run.runUntil(until);
  return run;
}

describe("a run is identical", () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8].slice(0, caseCount(8, 2)))(
    "by events and by windows, under random faults with seed %d",
    (seed) => {
      const count = seed % 2 === 0 ? 3 : 5;
      const runs = (["event", "window"] as const).map((stepping) =>
        runWithCommands(configOf(seed, count), randomFaultsFor(seed, count), stepping, seconds(6)),
      );
      expect(new Set(runs.map((run) => run.hash())).size).toBe(1);
      expect(runs[0]?.state.counters).toEqual(runs[1]?.state.counters);
    },
  );

  it("however often the run stops on its way", () => {
    const often = new InlineRun(configOf(1), tinyDataset);
    for (let at = millis(3); at < seconds(3); at = addTime(at, micros(7_919))) often.runUntil(at);
    often.runUntil(seconds(3));
    expect(often.hash()).toBe(runWithCommands(configOf(1), [], "window", seconds(3)).hash());
  });

  it("one step at a time", () => {
    const steps = new InlineRun(configOf(1), tinyDataset);
    while (steps.state.now < seconds(1)) steps.step();
    const end = addTime(steps.state.now, millis(1));
    steps.runUntil(end);
    expect(steps.hash()).toBe(runWithCommands(configOf(1), [], "event", end).hash());
  });

  it("replayed from its inputs", () => {
    const run = runWithCommands(configOf(5), randomFaultsFor(5), "event", seconds(6));
    const inputs = { config: configOf(5), commands: run.state.commands };
    expect(replay(inputs, tinyDataset, seconds(6)).hash()).toBe(run.hash());
  });

  it("replayed, where commands came after single steps", () => {
    const run = new InlineRun(configOf(3), tinyDataset);
    for (let round = 0; round < 40; round += 1) {
      for (let step = 0; step < 13; step += 1) run.step();
      run.command(
        round % 2 === 0 ? { kind: "crash", replicaId: replicaId(1) } : { kind: "restart", replicaId: replicaId(1) },
      );
    }
    run.runFor(seconds(1));
    const inputs = { config: configOf(3), commands: run.state.commands };
    expect(replay(inputs, tinyDataset, run.state.now).hash()).toBe(run.hash());
  });

  it("a replica restarted while playback is paused gets the current configuration", () => {
    const run = new InlineRun(configOf(1), tinyDataset);
    run.runUntil(seconds(1));
    run.command({ kind: "setMode", mode: "asynchronous" });
    run.command({ kind: "crash", replicaId: replicaId(2) });
    run.command({ kind: "setMode", mode: "synchronous" });
    run.command({ kind: "restart", replicaId: replicaId(2) });
    run.runFor(seconds(1));
    expect([...run.replicas.values()].map(({ config }) => config.mode)).toEqual(Array(3).fill("synchronous"));
  });
});

describe("the run hash depends on", () => {
  it("the seed, the commands and their times", () => {
    const crash = (at: number): TimedCommand => ({
      at: millis(at),
      command: { kind: "crash", replicaId: replicaId(1) },
    });
    const hashes = [
      runWithCommands(configOf(1), [], "event", seconds(2)),
      runWithCommands(configOf(2), [], "event", seconds(2)),
      runWithCommands(configOf(1), [crash(1_000)], "event", seconds(2)),
      runWithCommands(configOf(1), [crash(1_001)], "event", seconds(2)),
    ].map((run) => run.hash());
    expect(new Set(hashes).size).toBe(4);
  });

  it("one bit of one embedding, and one letter of one payload, of the dataset", () => {
    const changed = (change: (draft: DatasetContent["items"][number]["drafts"][number]) => object): DatasetContent => ({
      ...tinyDataset,
      items: tinyDataset.items.map((item, at) =>
        at === 3 ? { ...item, drafts: item.drafts.map((draft) => ({ ...draft, ...change(draft) })) } : item,
      ),
    });
    const flipped = changed(({ embedding }) => {
      const bits = new Int32Array(embedding.slice().buffer);
      bits[0] = assertDefined(bits[0], "a word") ^ 1;
      return { embedding: new Float32Array(bits.buffer) };
    });
    const renamed = changed(({ payload }) => ({ payload: { ...payload, name: `${payload.name}.` } }));
    const hashes = [tinyDataset, flipped, renamed].map((dataset) => {
      const run = new InlineRun(configOf(1), dataset);
      run.runUntil(seconds(2));
      return run.hash();
    });
    expect(new Set(hashes).size).toBe(3);
  });

  it("every field of the messages that are hashed by a fast path", () => {
    const hashOf = (message: Message) => {
      const hash = createHash();
      feedMessage(hash, message);
      return hashText(hash);
    };
    for (const message of [accepted(3, 7, millis(2)), append(3, [2, 5]), append(3, [2, 5], entriesOf([3], 6))]) {
      const fields = Object.entries(message).filter(
        ([, value]) => typeof value === "number" || typeof value === "boolean",
      );
      const hashes = fields.map(([name, value]) =>
        hashOf({ ...message, [name]: typeof value === "number" ? value + 1 : !value }),
      );
      expect(new Set([hashOf(message), ...hashes]).size).toBe(fields.length + 1);
    }
  });
});
