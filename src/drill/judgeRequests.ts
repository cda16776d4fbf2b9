/** Turns the clients' requests into the drill's verdict. It does not matter whether they were simulated or real. */
import { type ClientId, nameOf } from "../base/ids.ts";
import { listClientsWithOutage, listWriteStalls, type RequestsSoFar } from "../model/observers/writes/writeStalls.ts";
import type { ClientFigures } from "../model/protocol/report.ts";
import { countUnsuccessful } from "../model/protocol/requests/requests.ts";
import type { ClientReport } from "../model/report/clientMeter.ts";
import type { FailureTrial, TrialFigures } from "./drillTypes.ts";

/** The shares of a fault's length after which a whole shard, or a single client, counts as unable to write. */
const STOPPED_SHARD_SHARE = 0.4;
const STOPPED_CLIENT_SHARE = 0.75;

export type JudgedFault = Pick<FailureTrial, "faultLength" | "isolatedClients">;
export type Verdict = Pick<FailureTrial, "figures" | "hasOutage" | "recovery">;

/** A client may wait for seconds while the cluster works, such as when it tries a dead replica again. */
export function haveWritesStopped(requests: RequestsSoFar, { faultLength, isolatedClients }: JudgedFault): boolean {
  const isCounted = (client: ClientId): boolean => !isolatedClients.includes(nameOf(client));
  const shardLimit = STOPPED_SHARD_SHARE * faultLength;
  return listWriteStalls(requests).some(({ client, duration, sinceSuccess }) => {
    if (!isCounted(client) || duration < shardLimit) return false;
    const isShardSilent = [...sinceSuccess].every(
      ([otherClient, silence]) => !isCounted(otherClient) || silence >= shardLimit,
    );
    return isShardSilent || duration >= STOPPED_CLIENT_SHARE * faultLength;
  });
}

/** The drill's figures in a run's report. */
export function readFigures(
  { clients, writes, answers }: ClientReport,
  isolatedClients: readonly string[],
): TrialFigures {
  const countedClients = Object.entries(clients.byClient).filter(([name]) => !isolatedClients.includes(name));
  const sumOverClients = (count: (name: string, figures: ClientFigures) => number): number =>
    countedClients.reduce((total, [name, figures]) => total + count(name, figures), 0);
  return {
    lostWrites: writes.lost,
    lostInTime: writes.lost - writes.lostAfterTimeout,
    lostAfterTimeout: writes.lostAfterTimeout,
    writeOutageSeconds: Math.max(0, ...countedClients.map(([, figures]) => figures.longestWriteOutageSeconds)),
    failedWrites: sumOverClients((_, figures) => countUnsuccessful(figures.writes)),
    failedSearches: sumOverClients((_, figures) => countUnsuccessful(figures.searches)),
    partialSearches: sumOverClients((name) => answers?.partialByClient[name] ?? 0),
  };
}

/** Judges a finished run. `didNeedRepair` says whether writes had stopped when the fault was repaired. */
export function judgeRequests(
  requests: RequestsSoFar,
  report: ClientReport,
  fault: JudgedFault,
  didNeedRepair: boolean,
): Verdict {
  return {
    figures: readFigures(report, fault.isolatedClients),
    hasOutage: [...listClientsWithOutage(requests)].some((client) => !fault.isolatedClients.includes(nameOf(client))),
    recovery: haveWritesStopped(requests, fault) ? "never" : didNeedRepair ? "afterRepair" : "alone",
  };
}
