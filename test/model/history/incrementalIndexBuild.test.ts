// A run that is computed in time slices also builds its HNSW indexes in slices, so no slice blocks for long.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { indexesProgress, isFarBehind } from "../../../src/model/cluster/indexBuilding.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { Run } from "../../../src/model/cluster/run.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { ChronicleJob } from "../../../src/model/history/chronicleJob.ts";
import { MeasuredRun } from "../../../src/model/history/measuredRun.ts";
import { Replay } from "../../../src/model/history/replay.ts";
import type { SearchIndexConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { dropOtherGraphs } from "../../../src/model/vector/hnswCache.ts";
import { clusteredData } from "../../support/clusteredVectors.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const dataset = clusteredData(5, 8, 1_650);
const index: SearchIndexConfig = { kind: "hnsw", m: 4, efConstruction: 16, ef: 8, replicas: [replicaId(1)] };
const base = defaultRun(11);
const inputs: RunInputs = {
  config: { ...base, cluster: { ...base.cluster, searchIndex: index } },
  commands: [],
};
const END = seconds(3);
/** A slice ends after this many calls to `enough`. Each insertion calls it at least once. */
const CHECKS_PER_SLICE = 40;

/** Runs to the end in slices and returns the most insertions made in one slice. */
function mostInsertions(run: Run, advance: (enough: () => boolean) => boolean): number {
  let most = 0;
  for (let slices = 0; slices < 200_000; slices += 1) {
    const before = indexesProgress(run).done;
    let asked = 0;
    const isDone = advance(() => {
      asked += 1;
      return asked >= CHECKS_PER_SLICE;
    });
    most = Math.max(most, indexesProgress(run).done - before);
    if (isDone) return most;
  }
  throw new Error("it never came to its end");
}

function straightHash(): string {
  const way = new Replay(inputs, dataset, END);
  way.advance();
  return way.run.hash();
}

describe("an index is built incrementally", () => {
  it("in a compared run", () => {
    const expected = straightHash();
    dropOtherGraphs([]);
    const run = withMonitor(new InlineRun(inputs.config, dataset));
    const measured = new MeasuredRun({
      name: "a",
      inputs,
      originalTargets: [],
      span: { from: seconds(1), to: END },
      run,
      timeline: new Timeline(inputs, dataset),
    });
    const most = mostInsertions(run, (enough) => measured.advance(enough));
    expect(indexesProgress(run).done).toBeGreaterThanOrEqual(1_600);
    expect(isFarBehind({ done: CHECKS_PER_SLICE, total: most })).toBe(false);
    expect(measured.result().runHash).toBe(expected);
  });

  it("while recording a chronicle", () => {
    const expected = straightHash();
    dropOtherGraphs([]);
    const recording = new ChronicleJob(new Timeline(inputs, dataset), { from: seconds(1), to: END, limit: 100_000 });
    const { run } = recording.chronicler;
    const most = mostInsertions(run, (enough) => recording.advance(enough));
    expect(indexesProgress(run).done).toBeGreaterThanOrEqual(1_600);
    expect(isFarBehind({ done: CHECKS_PER_SLICE, total: most })).toBe(false);
    expect(run.hash()).toBe(expected);
    expect(recording.result().isTruncated).toBe(false);
  });
});
