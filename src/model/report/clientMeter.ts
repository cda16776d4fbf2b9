/** Reads only the clients' part of a report. It needs no checkers or recall probes, which dominate a full report's cost. */
import { type ClientId, nameOf } from "../../base/ids.ts";
import { between, type Micros, micros, ZERO } from "../../base/units.ts";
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
  readonly writes: Pick<Report["writes"], "lost" | "lostAfterTimeout">;
  readonly answers?: Pick<NonNullable<Report["answers"]>, "partialByClient">;
}

/** A client's unfinished wait for an acknowledgement from one shard. */
export interface WriteStall {
  readonly client: ClientId;
  readonly waited: Micros;
  /** For each client, the time since the same shard last acknowledged one of its writes. */
  readonly sinceSuccess: ReadonlyMap<ClientId, Micros>;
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
  return () => {
    const losses = run.clusters.map(({ state }) => computeLosses(state, monitorOf(state)));
    return {
      clients: buildClientsReport(collectStreams(run), run.at),
      writes: {
        lost: losses.reduce((sum, { count }) => sum + count, 0),
        lostAfterTimeout: losses.reduce((sum, { late }) => sum + late, 0),
      },
      answers: { partialByClient: { ...partialByClient } },
    };
  };
}

export function listWriteStalls(run: Run): readonly WriteStall[] {
  return run.clusters.flatMap(({ state }) => {
    const { writes } = monitorOf(state).requests;
    return writes.flatMap((stream) => {
      const { client, wait } = stream;
      if (wait === undefined || !isStalled(stream, run.at)) return [];
      const successes = writes.map((other) => [other.client, between(other.lastSucceededAt ?? ZERO, run.at)] as const);
      return [{ client, waited: micros(measureWait(wait, run.at)), sinceSuccess: new Map(successes) }];
    });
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
