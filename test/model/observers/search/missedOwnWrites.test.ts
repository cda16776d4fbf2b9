// Detects when a client's answer misses its own write.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { addTime, type Micros, millis, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { loadBuiltInScenario } from "../../../../src/data/scenarios/loadBuiltIn.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { buildFrame } from "../../../../src/model/observers/buildFrame.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { MissedWrite } from "../../../../src/model/protocol/requests/clientFrame.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../support/leaderlessRuns.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

function missedIn(run: InlineRun, client: number): MissedWrite | undefined {
  const extent = { end: run.state.now, lastSequence: run.state.eventSequence.last, branch: 0 };
  const playback = { runId: 1, isPlaying: true, playbackRate: 1, actualRate: 1, runError: undefined, extent };
  return buildFrame(run.state, playback).clients[client - 1]?.missedWrite;
}

/** The write that c3 misses at each given time in the read-your-writes scenario. */
function missedBy(instants: readonly Micros[]): readonly (MissedWrite | undefined)[] {
  const found = loadBuiltInScenario("read-your-writes");
  if (!found.ok) throw new Error(found.problem);
  const { config, commands } = found.value.inputs;
  const run = withMonitor(new InlineRun(config, datasetByName(config.workload.dataset)));
  const left = [...commands];
  return instants.map((at) => {
    for (let next = left[0]; next !== undefined && next.at <= at; next = left[0]) {
      left.shift();
      run.runUntil(next.at);
      run.applyCommand(next);
    }
    run.runUntil(at);
    return missedIn(run, 3);
  });
}

describe("a client that reads its own write", () => {
  it("misses it where any replica may answer, and finds it under the session policy", () => {
    const [stale, session] = missedBy([seconds(7.5), addTime(seconds(24), millis(500))]);
    expect(stale).toMatchObject({ id: "p-001", deleted: false, wasReplicaBehind: true, answeredBy: 3 });
    expect(stale?.age).toBeLessThan(seconds(0.5));
    expect(session).toBeUndefined();
  });

  it("misses it when clock skew lets an older write win", () => {
    const { payload, embedding: values } = assertDefined(CONTENDED_DATASET.items[9]?.drafts[0], "a draft");
    const config = leaderlessTestConfig({ seed: 1, cluster: { replicaCount: 3, writeQuorum: 1, readQuorum: 1 } });
    const rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const run = withMonitor(
      new InlineRun({ ...config, workload: { ...config.workload, ...rates } }, CONTENDED_DATASET),
    );
    const asks = (command: Command) => {
      run.command(command);
      run.runFor(millis(300));
    };
    asks({ kind: "clock", replicaId: replicaId(3), offset: seconds(1), drift: 0 });
    // The later write of c1 has the lower stamp, and no replica keeps it.
    for (const client of [3, 1].map(clientId))
      asks({ kind: "write", client, draft: { kind: "put", id: "one", values, payload } });
    for (const client of [3, 1].map(clientId)) asks({ kind: "search", client, values, k: 3 });
    expect(missedIn(run, 3)).toBeUndefined();
    expect(missedIn(run, 1)).toMatchObject({ id: "one", deleted: false, answeredBy: 1, wasOutstamped: true });
    // What another client has deleted since is not missed.
    asks({ kind: "write", client: clientId(3), draft: { kind: "delete", id: "one" } });
    asks({ kind: "search", client: clientId(1), values, k: 3 });
    expect(missedIn(run, 1)).toBeUndefined();
  });
});
