/** The report on a sharded cluster: overall figures, and a separate report for each shard. */
import { assertDefined } from "../../base/assert.ts";
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { type Micros, timeBetween, toMillis, toSeconds, ZERO } from "../../base/units.ts";
import { replicaRecordOf } from "../cluster/applyEffects.ts";
import type { Observer } from "../observers/combineObservers.ts";
import type { AvailabilityMeter } from "../observers/requests/availability.ts";
import { RunLatencies } from "../observers/requests/latencies.ts";
import { buildClientsReport } from "../observers/requests/requestFigures.ts";
import type { ReadQuality } from "../observers/search/readQuality.ts";
import { bytesOfDisk } from "../protocol/network/byteSizes.ts";
import type { Recall, Report } from "../protocol/report.ts";
import type { RebuildEvent } from "../protocol/shards/healing.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import {
  type MergedAnswer,
  type MoveEvent,
  machineName,
  shardName,
  shareOfItemsSearched,
} from "../protocol/shards/shards.ts";
import { worstVerdict } from "../shards/combinedVerdicts.ts";
import { loadTotalsAt, summarizeLoad } from "../shards/machineLoad.ts";
import type { ShardedCluster } from "../shards/shardedCluster.ts";
import { collectRequestStreams } from "../shards/shardedRequests.ts";
import { countPartialAnswer } from "./clientMeter.ts";
import { countStalledRebuilds, type ShardRiskRecorder, summarizeExposure } from "./shardRiskOverTime.ts";
import { mergeUntested } from "./untestedProperties.ts";

export interface MeasuredShard {
  readonly report: Report;
  readonly latencies: RunLatencies;
  readonly readQuality: ReadQuality;
  readonly availability: AvailabilityMeter;
  readonly exposure: ShardRiskRecorder;
}

/** Counts a sharded cluster's merged answers, replica moves and replacements. */
export class ShardedCounts {
  readonly answers = { whole: 0, partial: 0, none: 0, skipped: 0 };
  readonly partialByClient: Record<string, number> = {};
  /** Number of true nearest items that answers lacked, by the reason. */
  readonly lacked = { silent: 0, omitted: 0, notAsked: 0, missing: 0, unsearchable: 0, skipped: 0 };
  readonly moves = { begun: 0, arrived: 0, calledOff: 0, bytes: 0 };
  readonly healing = { begun: 0, rebuilt: 0, calledOff: 0, bytes: 0, longestSeconds: 0 };
  /** The latencies of whole searches, as clients saw them. */
  readonly latencies: Micros[] = [];
  /** For each shard, when each replica's vote was first committed. Healing only notices that at its next check. */
  readonly #votingSince: Map<ReplicaId, Micros>[] = [];
  #recallSum = 0;
  #judgedCount = 0;
  #leastRecall = 1;
  #readSum = 0;
  stale = 0;
  empty = 0;

  record(answer: MergedAnswer): void {
    const { outcome, neighbours, missing = [], recall, startedAt, endedAt } = answer;
    this.answers[outcome] += 1;
    countPartialAnswer(this.partialByClient, answer);
    if (outcome === "skipped") return;
    if (neighbours.length === 0) this.empty += 1;
    if (outcome === "none") return;
    this.#readSum += shareOfItemsSearched(answer);
    this.latencies.push(timeBetween(startedAt, endedAt));
    if (
      neighbours.some(({ fault }) => fault !== undefined) ||
      missing.some(({ why }) => why === "missing" || why === "unsearchable")
    )
      this.stale += 1;
    for (const { why } of missing) this.lacked[why] += 1;
    if (recall === undefined) return;
    this.#judgedCount += 1;
    this.#recallSum += recall;
    this.#leastRecall = Math.min(this.#leastRecall, recall);
  }

  observeVoters(shard: number): Observer {
    const sinceByMachine = new Map<ReplicaId, Micros>();
    this.#votingSince[shard] = sinceByMachine;
    return {
      fact: ({ fact, at }) => {
        if (fact.kind !== "membersCommitted") return;
        for (const id of fact.configuration.members.voters) if (!sinceByMachine.has(id)) sinceByMachine.set(id, at);
      },
    };
  }

  recordMove({ stage, shard, replica }: MoveEvent, { clusters }: ShardedCluster): void {
    this.moves[stage] += 1;
    if (stage === "arrived")
      this.moves.bytes += bytesOfDisk(replicaRecordOf(assertDefined(clusters[shard], "a shard"), replica).disk);
  }

  recordRebuild({ stage, shard, replica, bytes, begunAt, at }: RebuildEvent): void {
    const { healing } = this;
    healing[stage] += 1;
    if (stage !== "rebuilt") return;
    healing.bytes += bytes;
    const votedAt = this.#votingSince[shard]?.get(replica) ?? at;
    healing.longestSeconds = Math.max(healing.longestSeconds, toSeconds(timeBetween(begunAt, votedAt)));
  }

  /**
   * Mean share of the sharded cluster's items, from 0 to 1, in the shards that a search asked; null if none was
   * answered.
   */
  get searchedShare(): number | null {
    const { whole, partial } = this.answers;
    const answeredCount = whole + partial;
    return answeredCount === 0 ? null : this.#readSum / answeredCount;
  }

  get recall(): Recall {
    if (this.#judgedCount === 0) return { mean: null, least: null };
    return { mean: this.#recallSum / this.#judgedCount, least: this.#leastRecall };
  }
}

function sum(shards: readonly MeasuredShard[], select: (shard: MeasuredShard) => number): number {
  return shards.reduce((total, shard) => total + select(shard), 0);
}

function verdictsOfAll(reports: readonly Report[]): Report["verdicts"] {
  const names = Object.keys(reports[0]?.verdicts ?? {});
  return Object.fromEntries(
    names.flatMap((name) => {
      const ofShards = reports.flatMap(({ verdicts }) => verdicts[name] ?? []);
      const worst = worstVerdict(ofShards.map(({ untested: _, ...verdict }) => verdict));
      if (worst === undefined) return [];
      const readCount = ofShards.reduce((total, verdict) => total + (verdict.reads ?? 0), 0);
      const untestedReason = worst.holds ? mergeUntested(ofShards, (shard) => `shard ${shardName(shard)}`) : undefined;
      return [
        [
          name,
          {
            ...worst,
            ...(worst.reads !== undefined && { reads: readCount }),
            ...(untestedReason && { untested: untestedReason }),
          },
        ],
      ];
    }),
  );
}

function mergeRecalls(recalls: readonly Recall[]): Recall {
  const meanRecalls = recalls.flatMap(({ mean }) => mean ?? []);
  if (meanRecalls.length === 0) return { mean: null, least: null };
  const mean = meanRecalls.reduce((total, recall) => total + recall, 0) / meanRecalls.length;
  return { mean, least: Math.min(...recalls.flatMap(({ least }) => least ?? [])) };
}

function mergeControllers(reports: readonly Report[]): Pick<Report, "controller"> {
  const controllerReports = reports.flatMap(({ controller }) => controller ?? []);
  const [first] = controllerReports;
  if (first === undefined) return {};
  return {
    controller: {
      status: first.status,
      ...(first.members && { members: first.members }),
      uncleanElections: controllerReports.reduce((total, { uncleanElections }) => total + uncleanElections, 0),
      oneInSyncSeconds: Math.max(...controllerReports.map(({ oneInSyncSeconds }) => oneInSyncSeconds)),
    },
  };
}

function mergeRefreshedRecalls(recalls: readonly Recall[]): { readonly ifRefreshed?: Recall } {
  return recalls.length === 0 ? {} : { ifRefreshed: mergeRecalls(recalls) };
}

/** The latencies of all shards together, with the searches of the whole sharded cluster in place of their parts. */
export function mergeShardLatencies(
  shards: readonly MeasuredShard[],
  { latencies: waits }: ShardedCounts,
): RunLatencies {
  const latencies = new RunLatencies();
  for (const wait of waits) latencies.recordSearch(wait);
  for (const shard of shards) latencies.takeOver(shard.latencies);
  return latencies;
}

export function buildShardedReport(
  sharded: ShardedCluster,
  shards: readonly MeasuredShard[],
  counts: ShardedCounts,
  { title, wallSeconds }: Pick<Report, "title" | "wallSeconds">,
): Report {
  const { config, now } = sharded.state;
  const reports = shards.map(({ report }) => report);
  const total = (select: (report: Report) => number) => sum(shards, ({ report }) => select(report));
  const clients = buildClientsReport(collectRequestStreams(sharded), now);
  const searches = clients.searches.succeeded;
  const { mean: recall, least: leastRecall } = counts.recall;
  return {
    title,
    seed: config.seed,
    runHash: sharded.hash(),
    virtualSeconds: toSeconds(now),
    wallSeconds,
    events: total(({ events }) => events),
    term: Math.max(...reports.map(({ term }) => term)),
    leaderChanges: total(({ leaderChanges }) => leaderChanges),
    unavailableSeconds: total(({ unavailableSeconds }) => unavailableSeconds) / reports.length,
    unavailableSecondsWorstShard: Math.max(...reports.map(({ unavailableSeconds }) => unavailableSeconds)),
    twoLeadersSeconds: Math.max(...reports.map(({ twoLeadersSeconds }) => twoLeadersSeconds)),
    clients,
    writes: {
      attempted: total(({ writes }) => writes.attempted),
      acknowledged: total(({ writes }) => writes.acknowledged),
      failed: total(({ writes }) => writes.failed),
      unknown: total(({ writes }) => writes.unknown),
      skipped: total(({ writes }) => writes.skipped),
      open: total(({ writes }) => writes.open),
      missing: total(({ writes }) => writes.missing),
      lost: total(({ writes }) => writes.lost),
      lostAfterTimeout: total(({ writes }) => writes.lostAfterTimeout),
      rolledBack: total(({ writes }) => writes.rolledBack),
    },
    lostInitialItems: total(({ lostInitialItems }) => lostInitialItems),
    reads: {
      served: searches + clients.reads.succeeded,
      stale: counts.stale + sum(shards, ({ readQuality }) => readQuality.staleReads),
      searches,
      recall,
      leastRecall,
      oldestSeconds: Math.max(...reports.map(({ reads }) => reads.oldestSeconds)),
      empty: counts.empty,
      unanswered: clients.reads.failed + clients.searches.failed,
      skipped: clients.reads.skipped + clients.searches.skipped,
      askAgainAfterMs: toMillis(config.workload.askAgainAfter),
      visitTimeMs: toMillis(config.cluster.visitTime ?? ZERO),
    },
    recallAtK: {
      k: config.workload.k,
      queries: total(({ recallAtK }) => recallAtK.queries),
      ...mergeRecalls(reports.map(({ recallAtK }) => recallAtK)),
      ...mergeRefreshedRecalls(reports.flatMap(({ recallAtK }) => recallAtK.ifRefreshed ?? [])),
      replicas: mergeByShard(reports, ({ recallAtK }) => recallAtK.replicas),
    },
    latencyMs: mergeShardLatencies(shards, counts).report(),
    verdicts: verdictsOfAll(reports),
    replicas: mergeByShard(reports, ({ replicas }) => replicas),
    ...mergeControllers(reports),
    messages: {
      sent: total(({ messages }) => messages.sent),
      delivered: total(({ messages }) => messages.delivered),
      dropped: total(({ messages }) => messages.dropped),
    },
    answers: {
      ...counts.answers,
      partialByClient: Object.fromEntries(
        Object.keys(clients.byClient).map((name) => [name, counts.partialByClient[name] ?? 0]),
      ),
      read: counts.searchedShare,
      lacked: counts.lacked,
    },
    moves: counts.moves,
    healing: { ...counts.healing, stalled: sum(shards, ({ exposure }) => countStalledRebuilds(exposure)) },
    exposure: summarizeExposure(shards),
    machines: machinesOf(sharded),
    shards: Object.fromEntries(reports.map((report, shard) => [shardName(shard), report])),
  };
}

/** Merges a record from each shard's report, prefixing each name with its shard: `A.r1`. */
function mergeByShard<Value>(
  reports: readonly Report[],
  select: (report: Report) => Readonly<Record<string, Value>>,
): Readonly<Record<string, Value>> {
  return Object.fromEntries(
    reports.flatMap((report, shard) =>
      Object.entries(select(report)).map(([name, value]) => [`${shardName(shard)}.${name}`, value] as const),
    ),
  );
}

function machinesOf({ clusters, state: { now, table, machines } }: ShardedCluster): NonNullable<Report["machines"]> {
  return Object.fromEntries(
    machines.map(({ id: machine, isUp, processor }) => {
      const members = clusters.flatMap(({ replicas: shardReplicas }, shard) => {
        const replica = shardReplicas[machinesOfShard(table, shard).indexOf(machine)];
        return replica === undefined ? [] : [{ member: replica, name: `${shardName(shard)}.${nameOf(replica.id)}` }];
      });
      const leaders = members.filter(({ member }) => member.alive && member.status.role === "leader");
      const report = {
        alive: isUp,
        ...summarizeLoad(loadTotalsAt(processor, now, isUp)),
        copies: members.map(({ name }) => name),
        leads: leaders.map(({ name }) => name),
      };
      return [machineName(machine), report];
    }),
  );
}
