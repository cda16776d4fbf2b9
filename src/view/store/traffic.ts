/** The clients' background requests. */
import type { RateName } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD } from "../../model/protocol/config/defaults.ts";
import { type DatasetName, findTextEmbedder } from "../../model/protocol/dataset.ts";

type Rates = Readonly<Record<RateName, number>>;

export const NO_TRAFFIC: Rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };

export function hasTraffic({ writesPerSecond, readsPerSecond, searchesPerSecond }: Rates): boolean {
  return writesPerSecond + readsPerSecond + searchesPerSecond > 0;
}

/**
 * A run of the user's texts starts without traffic, which would delete the texts that the user looks for and undo the
 * user's rewrites. The next dataset gets traffic again.
 */
export function withTrafficFor(config: RunConfig, dataset: DatasetName | undefined): RunConfig {
  const { workload } = config;
  if (dataset === undefined) return config;
  if (findTextEmbedder(dataset) !== undefined) return { ...config, workload: { ...workload, ...NO_TRAFFIC } };
  if (findTextEmbedder(workload.dataset) === undefined || hasTraffic(workload)) return config;
  const { writesPerSecond, readsPerSecond, searchesPerSecond } = DEFAULT_WORKLOAD;
  return { ...config, workload: { ...workload, writesPerSecond, readsPerSecond, searchesPerSecond } };
}
