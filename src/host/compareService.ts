/** The worker side of a comparison. Simulates the runs in time slices and serves their frames for any point in time. */
import { expose } from "comlink";
import { datasetByName } from "../data/datasets/dataset.ts";
import { type LoadedTable, registerLoadedTable } from "../data/datasets/loadedDatasets.ts";
import { RunComparer } from "../model/history/compareRuns.ts";
import type { ComparisonRequest, RunComparison } from "../model/protocol/comparison.ts";
import { installFastestKernel } from "./kernel.ts";
import { type RealClock, systemClock } from "./realClock.ts";

/** Wall-clock time between progress reports. */
const SLICE_MS = 60;

/** The message that starts the worker. Its port is transferred. */
export interface CompareStart {
  readonly service: MessagePort;
  readonly request: ComparisonRequest;
  /** Imported vectors that the runs need. */
  readonly tables: readonly LoadedTable[];
}

export type CompareApi = Omit<RunComparison, "close">;

export function createCompareApi(request: ComparisonRequest, clock: RealClock = systemClock): CompareApi {
  const comparer = new RunComparer(request, datasetByName);
  return {
    advance: async () => {
      const deadline = clock.now() + SLICE_MS;
      comparer.advance(() => clock.now() >= deadline);
      return { fractionDone: comparer.fractionDone, result: comparer.result };
    },
    choose: async (columns) => comparer.choose(columns),
    pictures: async (at, motion) => comparer.pictures(at, motion),
    points: async (column, question) => comparer.points(column, question),
  };
}

/** Exposes the comparison on `service`. Returns a function that closes the port. */
export function serveComparison({ service, request, tables }: CompareStart): () => void {
  for (const table of tables) registerLoadedTable(table);
  installFastestKernel();
  expose(createCompareApi(request), service);
  return () => service.close();
}
