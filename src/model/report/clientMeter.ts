/** Reads only the clients' part of a report. It needs no checkers or recall probes, which dominate a full report's cost. */
import { type ClientId, nameOf } from "../../base/ids.ts";
import { type Micros, micros } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import { computeLosses } from "../observers/lostWrites.ts";
import { monitorOf } from "../observers/monitor.ts";
import { measureWait } from "../observers/requestAccount.ts";
import { buildClientsReport, isStalled, type RequestStreams } from "../observers/requestFigures.ts";
import type { Report } from "../protocol/report.ts";
import type { MergedAnswer } from "../protocol/shards.ts";
import { collectRequestStreams } from "../shards/shardedRequests.ts";
import { ShardedRun } from "../shards/shardedRun.ts";

/** A part of `Report`, with the same values. `partialByClient` may omit the clients without a partial answer. */
export interface ClientReport {
  readonly clients: Report["clients"];
  readonly writes: Pick<Report["writes"], "lost">;
  readonly answers?: Pick<NonNullable<Report["answers"]>, "partialByClient">;
}

/** A client's unfinished wait for an acknowledgement from one shard. */
export interface WriteStall {
  readonly client: ClientId;
  readonly waited: Micros;
}

export function countPartialAnswer(byClient: Record<string, number>, { outcome, client }: MergedAnswer): void {
  if (outcome === "partial") byClient[nameOf(client)] = (byClient[nameOf(client)] ?? 0) + 1;
}

function collectStreams(run: Run): RequestStreams {
  if (!(run instanceof ShardedRun)) return monitorOf(run.state).requests;
  run.sharded.settle();
  return collectRequestStreams(run.sharded);
}

/** Begins to measure a run that has had no event yet. Returns a function that reports on the run so far. */
export function measureClients(run: Run): () => ClientReport {
  const partialByClient: Record<string, number> = {};
  if (run instanceof ShardedRun) run.sharded.onAnswer = (answer) => countPartialAnswer(partialByClient, answer);
  return () => ({
    clients: buildClientsReport(collectStreams(run), run.at),
    writes: { lost: run.clusters.reduce((sum, { state }) => sum + computeLosses(state, monitorOf(state)).count, 0) },
    answers: { partialByClient: { ...partialByClient } },
  });
}

export function listWriteStalls(run: Run): readonly WriteStall[] {
  return collectStreams(run).writes.flatMap((stream) => {
    const { client, wait } = stream;
    return wait !== undefined && isStalled(stream, run.at)
      ? [{ client, waited: micros(measureWait(wait, run.at)) }]
      : [];
  });
}

/** The clients that have had a write outage, by the same rule as the timeline's outages. */
export function listClientsWithOutage(run: Run): ReadonlySet<ClientId> {
  const waits = run.clusters.flatMap(({ state }) =>
    monitorOf(state).requests.writeOutages.spans.flatMap((span) => span.waits),
  );
  const past = waits.filter(([, waited]) => waited > 0).map(([client]) => client);
  return new Set([...past, ...listWriteStalls(run).map(({ client }) => client)]);
}
