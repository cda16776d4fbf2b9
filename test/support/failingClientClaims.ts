/** Checks the sentences about failed requests against the run's trace and faults. */
import type { ClientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import { compareVersions } from "../../src/model/protocol/item.ts";
import { REQUEST_KINDS, type RequestKind } from "../../src/model/protocol/requests/requests.ts";
import { type ClusterOracle, parseReplicaIds } from "./clusterOracle.ts";
import type { NarrationClaim } from "./narrationChecker.ts";

const KINDS = { write: "writes", read: "reads", get: "reads", search: "searches" } as const;

/** The kind of request that failed in this event, if any. */
export function getFailedKind({ fact }: ClusterEvent): RequestKind | undefined {
  if (fact.kind === "writeUnknown" || fact.kind === "writeFailed") return "writes";
  if (fact.kind === "unanswered") return KINDS[fact.question];
  return fact.kind === "skipped" ? KINDS[fact.what] : undefined;
}

/** The kind of request that succeeded within `timeout` in this event, if any. */
export function getSucceededKind({ fact }: ClusterEvent, timeout: number): RequestKind | undefined {
  if (fact.kind === "writeAcknowledged") return fact.latency < timeout ? "writes" : undefined;
  return fact.kind === "answered" ? KINDS[fact.question] : undefined;
}

function areFailing({ events, run: { state } }: ClusterOracle, sentence: string): boolean {
  const within = (span: number) => events.filter(({ at }) => at > state.now - seconds(span));
  return REQUEST_KINDS.filter((kind) => sentence.toLowerCase().includes(kind)).every(
    (kind) =>
      within(10).some((event) => getFailedKind(event) === kind) &&
      (sentence.startsWith("Some") ||
        within(3).every((event) => getSucceededKind(event, state.config.workload.clientTimeout) !== kind)),
  );
}

function countLateLosses({ events, doomed, saved, run }: ClusterOracle): number {
  const gone = [...doomed, ...events.flatMap(({ fact }) => (fact.kind === "writeLost" ? fact : []))];
  return saved.filter(
    ({ latency, version }) =>
      latency >= run.state.config.workload.clientTimeout &&
      gone.some((one) => compareVersions(one.version, version) === 0),
  ).length;
}

const hasFailure = ({ events }: ClusterOracle) => events.some((event) => getFailedKind(event) !== undefined);

/** True if most clients have had a failed write since their last timely success, in one of these clusters or shards. */
export function areMostClientsStalled(shards: readonly ClusterOracle[]): boolean {
  const clients = shards[0]?.clients ?? [];
  const isStalledIn = ({ run }: ClusterOracle, client: ClientId): boolean =>
    monitorOf(run.state).requests.writes.some(
      (one) => one.client === client && (one.lastFailedAt ?? -1) > (one.lastSucceededAt ?? -1),
    );
  return 2 * clients.filter((client) => shards.some((shard) => isStalledIn(shard, client))).length > clients.length;
}

export const FAILING_CLIENT_CLAIMS: readonly NarrationClaim[] = [
  [/^(?:Most clients are|The client is) stalled$/, (t) => areMostClientsStalled([t])],
  [
    /^(?:Some )?(?:writes|reads|searches|, | and )+ are (?:failing|unsuccessful)$/i,
    (t, { input }) => areFailing(t, input),
  ],
  [/^What restores service$|^Try other settings, or undo the last change$|^They get no answer within /, hasFailure],
  [/^Too few replicas are available for a write quorum$/, (t) => !t.someoneSaves],
  [/^Too few replicas are available to answer$/, (t) => t.hasCut || t.members.some(({ id }) => !t.canVote(id))],
  [
    /^A partition separates at least one client from the replicas that could serve it$/,
    (t) => t.clients.some((client) => t.members.some(({ id }) => !t.linked(client, id))),
  ],
  [
    /^(.*) ha(?:s|ve) a stalled disk, and requests wait for it to sync$/,
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => t.member(id).conditions.extraDiskSync > 0),
  ],
  [
    /^(.*) (?:is|are) slow, so requests can queue up there$/,
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => t.isSlow(id)),
  ],
  [
    /^(.*) (?:is|are) too far away for the clients' timeout$/,
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => t.member(id).conditions.extraLatency !== undefined),
  ],
  [
    /^The cluster is overloaded: requests wait too long in its queues$/,
    (t) => [...t.run.replicas.values()].some(({ inbox }) => inbox.length > 1),
  ],
  [
    /^Part of the cluster is unavailable, /,
    (t) => t.hasCut || t.members.some(({ id, conditions }) => !t.isAwake(id) || conditions.refusesWrites),
  ],
  [/^The network is dropping messages$/, (t) => t.run.state.config.network.quality.loss > 0],
  [
    /^(?:Of all \d+ losses, )?(?:It|(\d+)) (?:was|were) acknowledged only after the timeout$/,
    (t, [, many = "1"]) => countLateLosses(t) === Number(many),
  ],
];
