/** Builds partitioned leaderless clusters whose two sides have accepted conflicting writes. */
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { ConflictRule } from "../../src/model/protocol/leaderless/leaderless.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "./leaderlessRuns.ts";

export const NO_RATES = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };

const ONE_SIDE = [replicaId(1), replicaId(2), clientId(1)];
const OTHER_SIDE = [replicaId(3), replicaId(4), replicaId(5), clientId(2), clientId(3)];

/** Each side of the partition overwrites the same three items with unrelated values. */
export function runWithConflictingWrites(seed: number): InlineRun {
  const dataset = datasetByName("colours");
  const { workload, ...config } = leaderlessTestConfig({ seed, cluster: { writeQuorum: 1, readQuorum: 1 } });
  const run = new InlineRun({ ...config, workload: { ...workload, ...NO_RATES } }, dataset);
  const rng = rngStream(seed, StreamKind.faults, 33);
  run.command({ kind: "partition", groups: [ONE_SIDE, OTHER_SIDE] });
  for (const { id } of dataset.items.slice(0, 3)) {
    for (const client of [clientId(1), clientId(3)]) {
      const text = assertDefined(dataset.items[randomIntBelow(rng, dataset.items.length)]?.drafts[0], "a text");
      const draft = { kind: "put", id, values: text.embedding, payload: text.payload } as const;
      run.command({ kind: "write", client, draft });
      run.runFor(millis(50));
    }
  }
  run.runFor(seconds(1));
  return run;
}

/** Both sides take writes for three seconds, and then the messages in flight drain. */
export function runPartitionedWorkload(seed: number, conflictRule: ConflictRule): InlineRun {
  const cluster = { writeQuorum: 1, readQuorum: 1 };
  const run = new InlineRun(leaderlessTestConfig({ seed, cluster, leaderless: { conflictRule } }), CONTENDED_DATASET);
  run.command({ kind: "partition", groups: [ONE_SIDE, OTHER_SIDE] });
  run.runFor(seconds(3));
  run.command({ kind: "setRates", rates: NO_RATES });
  run.runFor(seconds(2));
  return run;
}
