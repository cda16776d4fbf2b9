/** Finds the outages that no search of the workload reveals, because they end before the next search or its timeout. */
import { type Micros, micros, seconds, toSeconds } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../model/protocol/config/config.ts";
import { onlyLeaderAnswers } from "../../model/protocol/config/effectiveConfig.ts";
import type { ReplicaProbe, SearchRecords, ShardProbe } from "../../model/protocol/search/searchRecords.ts";
import { hasFailed } from "./searchOutage.ts";
import type { SearchConditions, SearchOutageCause } from "./searchTypes.ts";
import { pickLargest } from "./wrongAnswers.ts";

/** A quicker change of leader only delays a search, and whether a probe sees it is chance. */
const MIN_LEADERLESS_TIME = seconds(1);

export interface HiddenOutage {
  readonly seconds: number;
  readonly cause: SearchOutageCause;
}

/** The times of the first and the last probe in a row in which a client could not have searched. */
interface Gap {
  readonly from: Micros;
  to: Micros;
  readonly cause: SearchOutageCause;
}

export function isReached({ cutOffFrom, state }: ReplicaProbe, client: string): boolean {
  return !cutOffFrom.includes(client) && state !== "down" && state !== "frozen";
}

/** Why some shard has no replica that would answer the client. Undefined if every shard has one. */
export function explainGap(
  cluster: ClusterConfig,
  shards: readonly ShardProbe[],
  client: string,
): SearchOutageCause | undefined {
  const unansweredShard = shards.find(
    ({ replicas }) => !replicas.some((replica) => isReached(replica, client) && replica.state === "answered"),
  );
  if (unansweredShard === undefined) return undefined;
  const { readPolicy, readQuorum, replicaCount } = cluster;
  const reachedCount = unansweredShard.replicas.filter((replica) => isReached(replica, client)).length;
  if (!hasLeader(cluster) || replicaCount === 1 || reachedCount < (readPolicy === "quorum" ? readQuorum : 1))
    return "tooFewReplicas";
  const needsLeader = onlyLeaderAnswers(readPolicy) || readPolicy === "quorum" || readPolicy === "bounded";
  return needsLeader ? "noLeader" : "noneInSync";
}

function listGaps(cluster: ClusterConfig, { probes, probeInterval }: SearchRecords, client: string): readonly Gap[] {
  const gaps: Gap[] = [];
  for (const { at, shards } of probes) {
    // A search that leaves out a shard is wrong, but does not fail.
    const neededShards = shards.filter(({ omittedBy = [] }) =>
      omittedBy.every((respondent) => respondent.cutOffFrom.includes(client)),
    );
    const [cause, lastGap] = [explainGap(cluster, neededShards, client), gaps.at(-1)];
    if (cause === undefined) continue;
    if (lastGap?.to === at - probeInterval) lastGap.to = at;
    else gaps.push({ from: at, to: at, cause });
  }
  return gaps.filter(
    ({ from, to, cause }) => cause === "tooFewReplicas" || to - from + probeInterval >= MIN_LEADERLESS_TIME,
  );
}

/**
 * The worst client's gaps in which none of its searches failed. An answer within a gap shows that no leader was needed,
 * but not that replicas were running, because a search can wait for one shard after another.
 */
export function findHiddenOutage(
  cluster: ClusterConfig,
  records: SearchRecords,
  conditions: SearchConditions,
): HiddenOutage | undefined {
  const { clients, isolatedClients } = conditions;
  const outages = clients.flatMap((client) => {
    if (isolatedClients.includes(client)) return [];
    const clientSearches = records.searches.filter((search) => search.client === client);
    const gaps = listGaps(cluster, records, client).filter(
      ({ from, to, cause }) =>
        !clientSearches.some((search) =>
          hasFailed(search, conditions)
            ? search.startedAt <= to && search.endedAt >= from
            : cause !== "tooFewReplicas" && search.startedAt >= from && search.endedAt <= to,
        ),
    );
    const length = gaps.reduce((sum, { from, to }) => sum + to - from + records.probeInterval, 0);
    return gaps.slice(0, 1).map(({ cause }) => ({ seconds: toSeconds(micros(length)), cause }));
  });
  return pickLargest(outages, (outage) => outage.seconds);
}
