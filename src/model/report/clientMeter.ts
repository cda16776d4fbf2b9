/** Reads only the clients' part of a report. It needs no checkers or recall probes, which dominate a full report's cost. */
import { nameOf } from "../../base/ids.ts";
import type { Run } from "../cluster/run.ts";
import { monitorOf } from "../observers/monitor.ts";
import { buildClientsReport, type RequestStreams } from "../observers/requests/requestFigures.ts";
import { computeLosses } from "../observers/writes/lostWrites.ts";
import type { RequestsSoFar } from "../observers/writes/writeStalls.ts";
import type { Report } from "../protocol/report.ts";
import type { MergedAnswer } from "../protocol/shards/shards.ts";
import { collectRequestStreams } from "../shards/shardedRequests.ts";
import { ShardedRun } from "../shards/shardedRun.ts";

/** A part of `Report`, with the same values. `partialByClient` may omit the clients without a partial answer. */
export interface ClientReport {
  readonly clients: Report["clients"];
  readonly writes: Pick<Report["writes"], "lost" | "lostAfterTimeout">;
  readonly answers?: Pick<NonNullable<Report["answers"]>, "partialByClient">;
}

export function countPartialAnswer(byClient: Record<string, number>, { outcome, client }: MergedAnswer): void {
  if (outcome === "partial") byClient[nameOf(client)] = (byClient[nameOf(client)] ?? 0) + 1;
}

function collectStreams(run: Run): RequestStreams {
  if (!(run instanceof ShardedRun)) return monitorOf(run.state).requests;
  run.sharded.settle();
  return collectRequestStreams(run.sharded);
}

/**
 * Begins to measure a run that has had no event yet, and turns off the checks of its merged answers. Returns a function
 * that reports on the run so far.
 */
export function measureClients(run: Run): () => ClientReport {
  const partialByClient: Record<string, number> = {};
  if (run instanceof ShardedRun) {
    run.sharded.checksAnswers = false;
    run.sharded.onAnswer = (answer) => countPartialAnswer(partialByClient, answer);
  }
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

export function readRequests(run: Run): RequestsSoFar {
  return { accounts: run.clusters.map(({ state }) => monitorOf(state).requests), now: run.at };
}
