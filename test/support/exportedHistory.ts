// Judges a run's requests from its exported history alone, as a reference for what the screen says about them.
import { assertDefined } from "../../src/base/assert.ts";
import type { Micros } from "../../src/base/units.ts";
import { HistoryRecorder } from "../../src/cli/historyRecorder.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { createRun, replay } from "../../src/model/history/replay.ts";
import { addObserver } from "../../src/model/observers/combineObservers.ts";
import { MINIMAL_MONITORING } from "../../src/model/observers/monitor.ts";
import { shardName } from "../../src/model/protocol/shards/shards.ts";
import type { ItemWalk } from "./itemWalk.ts";

interface Line {
  readonly process: string;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly id: string | null;
  readonly value: unknown;
  readonly time: number;
}

export interface ExportedRequest {
  readonly client: string;
  readonly id: string | null;
  readonly kind: "write" | "read" | "search";
  readonly word: "waiting" | "acknowledged" | "late" | "unknown" | "refused" | "failed" | "answered" | "stale";
}

interface Operation {
  readonly start: Line;
  end?: Line;
}

async function exportLines({ session, store, item }: ItemWalk, until: Micros | undefined): Promise<readonly Line[]> {
  const { inputs } = await session.inputs();
  const event = assertDefined(store.getState().counters, "the counters").eventsProcessed;
  const dataset = datasetByName("products");
  const lines: Line[] = [];
  const run = createRun(inputs, dataset, MINIMAL_MONITORING);
  const { observer } = new HistoryRecorder((line) => lines.push(JSON.parse(line)));
  addObserver(assertDefined(run.clusters[item.shard], `shard ${shardName(item.shard)}`).state, observer);
  replay(inputs, dataset, until ?? { shard: item.shard, event }, run);
  observer.onFinish?.();
  return lines;
}

/** True if the read returned a write that had ended before another began, which was acknowledged before the read. */
function isStale({ start, end }: Operation, writes: readonly Operation[]): boolean {
  const itemWrites = writes.filter((write) => write.start.id === start.id && write.end?.type === "ok");
  const returned = itemWrites.find((write) => write.start.value === end?.value);
  const returnedAt = end?.value === "initial" ? -1 : (returned?.end?.time ?? Infinity);
  return itemWrites.some((write) => write.start.time > returnedAt && (write.end?.time ?? Infinity) < start.time);
}

/** The requests of the followed product's cluster or shard, in the order in which they were sent, by default up to the playhead. */
export async function listExportedRequests(walk: ItemWalk, until?: Micros): Promise<readonly ExportedRequest[]> {
  const operations: Operation[] = [];
  for (const line of await exportLines(walk, until)) {
    if (line.type === "invoke") operations.push({ start: line });
    else
      assertDefined(
        operations.findLast(({ start }) => start.process === line.process),
        "an invocation",
      ).end = line;
  }
  const timeout = assertDefined(walk.store.getState().config, "the settings").workload.clientTimeout;
  const writes = operations.filter(({ start }) => start.f === "put" || start.f === "delete");
  return operations.map((operation) => {
    const { start, end } = operation;
    const kind = writes.includes(operation) ? "write" : start.f === "get" ? "read" : "search";
    const request = { client: start.process.split(".")[0] ?? "", id: start.id, kind } as const;
    if (end === undefined) return { ...request, word: "waiting" };
    if (end.type === "info") return { ...request, word: "unknown" };
    if (end.type === "fail") return { ...request, word: kind === "write" ? "refused" : "failed" };
    if (kind === "write") return { ...request, word: end.time - start.time > timeout ? "late" : "acknowledged" };
    return { ...request, word: kind === "read" && isStale(operation, writes) ? "stale" : "answered" };
  });
}
