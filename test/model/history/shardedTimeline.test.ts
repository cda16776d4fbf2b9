// Checkpoints, seeking and branching in a sharded cluster.

import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds } from "../../../src/base/units.ts";
import { capturePosition } from "../../../src/model/cluster/run.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { Replay, replay } from "../../../src/model/history/replay.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config/defaults.ts";
import { type RunInputs, type SeekDestination, totalEvents } from "../../../src/model/protocol/session.ts";
import { caseCount } from "../../support/cases.ts";
import { randomMachineFaults, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const END = seconds(9);

function inputsOf(seed: number, trouble = seed): RunInputs {
  const cluster = { ...DEFAULT_CLUSTER, processingCost: millis(seed % 2) };
  const config = shardedTestConfig(seed, { count: 3, machines: 4 }, { cluster, workload: { writesPerSecond: 20 } });
  const changes: readonly TimedCommand[] = [
    { at: seconds(2.2), command: { kind: "addMachine" } },
    { at: micros(3_450_000), command: { kind: "removeMachine", machine: replicaId(1 + (trouble % 4)) } },
    { at: seconds(7.95), command: { kind: "addMachine" } },
  ];
  const commands = [...randomMachineFaults(trouble, 4, seconds(8)), ...changes].sort((a, b) => a.at - b.at);
  return { config, commands };
}

function observableState(run: Replay["run"]) {
  const shards = run.clusters.map(({ state }) => ({
    now: state.now,
    counters: state.counters,
    eventSequence: state.eventSequence,
  }));
  return { at: run.at, events: run.totalEvents, hash: run.hash(), shards };
}

function createCheckpointedTimeline(inputs: RunInputs, until: Micros): Timeline {
  const timeline = new Timeline(inputs, tinyDataset, 600);
  const way = new Replay(inputs, tinyDataset, until);
  way.advance(() => {
    timeline.checkpointIfDue(way.run);
    return false;
  });
  return timeline;
}

describe("the timeline of a sharded cluster", () => {
  it.each(Array.from({ length: caseCount(8, 1) }, (_, at) => at + 1))(
    "seeks to the same state as a direct replay, also in a branch, seed %i",
    (seed) => {
      const inputs = inputsOf(seed);
      const timeline = createCheckpointedTimeline(inputs, END);
      expect(timeline.size.checkpoints).toBeGreaterThan(2);
      const half = Math.floor(replay(inputs, tinyDataset, END).totalEvents / 2);
      const places: readonly SeekDestination[] = [
        micros(3_456_789),
        { totalEvents: totalEvents(half) },
        { totalEvents: totalEvents(half + 1) },
        { shard: 1, event: Math.floor(half / 4) },
        seconds(8),
        END,
      ];
      for (const to of places.slice(0, caseCount(5, 1))) {
        const way = timeline.replayTo(to);
        expect(way.run.totalEvents).toBeGreaterThan(0);
        way.advance();
        expect(observableState(way.run)).toEqual(observableState(replay(inputs, tinyDataset, to)));
      }
      const own = inputsOf(seed, seed + 100).commands.filter(({ at }) => at >= seconds(5));
      const branch = { ...inputs, commands: [...inputs.commands.filter(({ at }) => at < seconds(5)), ...own] };
      timeline.switchInputs(branch);
      const way = timeline.replayTo(END);
      expect(way.run.totalEvents).toBeGreaterThan(0);
      way.advance();
      expect(observableState(way.run)).toEqual(observableState(replay(branch, tinyDataset, END)));
    },
  );

  it("finds the next election of any shard", () => {
    const inputs = {
      ...inputsOf(2),
      commands: [{ at: seconds(2), command: { kind: "crash", replicaId: 3 } as never }],
    };
    const after = Array.from({ length: inputs.config.shards?.count ?? 0 }, () => ({ event: 0, lastSequence: 0 }));
    const way = new Replay(inputs, tinyDataset, { next: "leader", after, until: END });
    way.advance();
    const again = new Replay(inputs, tinyDataset, {
      next: "leader",
      after: capturePosition(way.run).clusters,
      until: END,
    });
    again.advance();
    // At time 0, r1 becomes leader of each shard in turn.
    expect(way.run.at).toBe(0);
    expect(again.hasFound).toBe(true);
  });
});
