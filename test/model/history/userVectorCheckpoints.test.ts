// Vectors that a user enters are part of the commands and survive checkpoints.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { ChunkPool } from "../../../src/base/chunkPool.ts";
import { clientId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { PACK_RULES, packRun, resumeFromSnapshot } from "../../../src/model/history/copyRun.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";

describe("a run with user-entered vectors", () => {
  it("stores equal vectors from separate replays only once", () => {
    const dataset = datasetByName("colours");
    const usual = defaultRun(3);
    const config = { ...usual, workload: { ...usual.workload, dataset: "colours" as const } };
    const pool = new ChunkPool(PACK_RULES);
    const standings = [1, 2].map(() => {
      const values = Float32Array.of(0.5, -0.5, 0.5, 0.5);
      const payload = { kind: "row" as const, name: "mine", text: "mine" };
      const command = {
        kind: "write",
        client: clientId(1),
        draft: { kind: "put", id: "mine", values, payload },
      } as const;
      const commands = [{ at: seconds(1), command }];
      const run = replay({ config, commands }, dataset, seconds(3));
      return resumeFromSnapshot(packRun(run, pool).unpack(), dataset).state;
    });
    const [first, second] = standings.map((state) => {
      const { commands } = state;
      const { item } = assertDefined(monitorOf(state).truth.latestById.get("mine"), "what was written");
      return { command: commands[0], embedding: item?.embedding, payload: item?.payload };
    });
    expect(first?.payload).toEqual({ kind: "row", name: "mine", text: "mine" });
    expect(second?.command).toBe(first?.command);
    expect(second?.embedding).toBe(first?.embedding);
    expect(second?.payload).toBe(first?.payload);
  });

  it("restores from checkpoints with the same hash as a direct replay", () => {
    const dataset = datasetByName("colours");
    const usual = defaultRun(3);
    const config = { ...usual, workload: { ...usual.workload, dataset: "colours" as const } };
    const values = Float32Array.of(0.5, -0.5, 0.5, 0.5);
    const payload = { kind: "row" as const, name: "mine", text: "mine, to the last character: \u200b☃" };
    const client = clientId(1);
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "write", client, draft: { kind: "put", id: "mine", values, payload } } },
      { at: seconds(1.5), command: { kind: "search", client, values, k: 4 } },
    ];
    const inputs = { config, commands };
    const timeline = new Timeline(inputs, dataset, 100);
    const run = new InlineRun(config, dataset);
    for (const { at, command } of commands) {
      run.runUntil(at);
      run.command(command);
    }
    for (let at = 1.6; at < 5; at += 0.1) {
      run.runUntil(seconds(at));
      timeline.checkpointIfDue(run);
    }
    expect(timeline.size.checkpoints).toBeGreaterThanOrEqual(4);
    for (const at of [2, 4.85, 0.5, 1.55, 3.3].map(seconds)) {
      const way = timeline.replayTo(at);
      way.advance();
      expect(way.run.hash()).toBe(replay(inputs, dataset, at).hash());
    }
  });
});
