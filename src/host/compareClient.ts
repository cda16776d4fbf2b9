/** The main-thread client of the worker that compares runs. */
import { copyOfTable, type LoadedTable } from "../data/datasets/loadedDatasets.ts";
import type { ComparisonRequest, RunComparison } from "../model/protocol/comparison.ts";
import { isImportedDataset } from "../model/protocol/dataset.ts";
import type { CompareApi, CompareStart } from "./compareService.ts";
import { RpcConnection } from "./rpcConnection.ts";
import { launchWorker } from "./workerLauncher.ts";

/** Copies each imported vector table that the runs use, for transfer to the worker. */
function copyImportedTables(request: ComparisonRequest): readonly LoadedTable[] {
  const runs = request.kind === "runs" ? request.runs.map(({ inputs }) => inputs) : [request.inputs];
  const importedDatasets = runs.map(({ config }) => config.workload.dataset).filter(isImportedDataset);
  const byDigest = new Map(importedDatasets.map((data) => [data.digest, data]));
  return [...byDigest.values()].map(copyOfTable);
}

/** Starts the comparison in a dedicated worker. */
export function openComparison(request: ComparisonRequest): RunComparison {
  const tables = copyImportedTables(request);
  const { port1: localPort, port2: service } = new MessageChannel();
  const start: CompareStart = { service, request, tables };
  const transferables = [service, ...tables.map(({ vectors }) => vectors.buffer)];
  const worker = launchWorker("compare", { part: "comparison", start }, transferables, (reason) =>
    connection.end("broken", reason),
  );
  const connection = new RpcConnection<CompareApi>("the comparison", localPort, () => {
    worker.terminate();
    localPort.close();
  });
  return {
    advance: () => connection.call((thread) => thread.advance()),
    choose: (columns) => connection.call((thread) => thread.choose(columns)),
    pictures: (at, motion) => connection.call((thread) => thread.pictures(at, motion)),
    points: (column, question) => connection.call((thread) => thread.points(column, question)),
    close: () => connection.end("closed", "the comparison was closed"),
  };
}
