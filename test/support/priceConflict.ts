/** Builds leaderless runs in which the user changes one product's price. */
import { assertDefined } from "../../src/base/assert.ts";
import { type ClientId, clientId, replicaId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { LeaderlessConfig } from "../../src/model/protocol/leaderless/leaderless.ts";
import { NO_RATES } from "./divergedClusters.ts";
import { leaderlessTestConfig } from "./leaderlessRuns.ts";
import { withMonitor } from "./withMonitor.ts";

export const PRICED_PRODUCT = assertDefined(datasetByName("products").items[0], "a product");

/** Five replicas with W = R = 2, and no traffic. */
export function createQuietShop(leaderless: Partial<LeaderlessConfig> = {}): InlineRun {
  const config = leaderlessTestConfig({ seed: 1, cluster: { writeQuorum: 2, readQuorum: 2 }, leaderless });
  const workload = { ...config.workload, ...NO_RATES, dataset: "products" } as const;
  return withMonitor(new InlineRun({ ...config, workload }, datasetByName("products")));
}

export function writePrice(run: InlineRun, client: ClientId, euros: number): void {
  const { embedding, payload } = assertDefined(PRICED_PRODUCT.drafts[0], "a text");
  if (payload.kind !== "product") throw new Error("a product is expected");
  const priced = { ...payload, priceCents: euros * 100 };
  run.command({
    kind: "write",
    client,
    draft: { kind: "put", id: PRICED_PRODUCT.id, values: embedding, payload: priced },
  });
}

/** After a second of partition, c1 writes €10 through r1, and then c3 writes €99 through r3. The partition remains. */
export function runPriceConflict(leaderless: Partial<LeaderlessConfig> = {}, writesPerSecond = 0): InlineRun {
  const run = createQuietShop(leaderless);
  const groups = [
    [...[1, 2].map(replicaId), ...[1, 2].map(clientId)],
    [...[3, 4, 5].map(replicaId), clientId(3)],
  ];
  run.command({ kind: "partition", groups });
  run.command({ kind: "setRates", rates: { ...NO_RATES, writesPerSecond } });
  run.runFor(seconds(1));
  run.command({ kind: "setRates", rates: NO_RATES });
  writePrice(run, clientId(1), 10);
  run.runFor(millis(200));
  writePrice(run, clientId(3), 99);
  run.runFor(millis(200));
  return run;
}
