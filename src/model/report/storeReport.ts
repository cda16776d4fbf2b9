/** The report on a store of shards: figures of the whole store, as in a cluster's report, and a report per shard. */
import { nameOf } from "../../base/ids.ts";
import { between, type Micros, toMillis, toSeconds, ZERO } from "../../base/units.ts";
import type { RebuildNews } from "../protocol/healing.ts";
import type { Recall, Report } from "../protocol/report.ts";
import { type MergedAnswer, machineName, shardName, shareAsked } from "../protocol/shards.ts";
import { effortAt } from "../shards/processors.ts";
import type { ShardedStore } from "../shards/store.ts";
import { worstVerdict } from "../shards/verdicts.ts";
import { RunLatencies } from "../watch/latencies.ts";
import type { Outcomes } from "../watch/outcomes.ts";
import type { ReadQuality } from "../watch/readQuality.ts";
import { type Exposure, exposureOf } from "./exposure.ts";

export interface MeasuredShard {
  readonly report: Report;
  readonly latencies: RunLatencies;
  readonly readQuality: ReadQuality;
  readonly outcomes: Outcomes;
  readonly exposure: Exposure;
}

/** Counts the merged answers that clients get from a store, and the copies that move or are made anew. */
export class StoreCounts {
  readonly answers = { whole: 0, partial: 0, none: 0, skipped: 0 };
  /** Number of true nearest items that answers lacked, by the reason. */
  readonly lacked = { silent: 0, notAsked: 0, missing: 0, skipped: 0 };
  readonly moves = { begun: 0, arrived: 0, calledOff: 0 };
  readonly healing = { begun: 0, rebuilt: 0, calledOff: 0, bytes: 0, longestSeconds: 0 };
  /** Times for which clients waited for the searches of the whole store. */
  readonly waits: Micros[] = [];
  #recallSum = 0;
  #judged = 0;
  #leastRecall = 1;
  #readSum = 0;
  stale = 0;
  empty = 0;

  note(answer: MergedAnswer): void {
    const { outcome, neighbours, missing = [], recall, askedAt, endedAt } = answer;
    this.answers[outcome] += 1;
    if (outcome === "skipped") return;
    if (neighbours.length === 0) this.empty += 1;
    if (outcome === "none") return;
    this.#readSum += shareAsked(answer);
    this.waits.push(between(askedAt, endedAt));
    if (neighbours.some(({ fault }) => fault !== undefined) || missing.some(({ why }) => why === "missing"))
      this.stale += 1;
    for (const { why } of missing) this.lacked[why] += 1;
    if (recall === undefined) return;
    this.#judged += 1;
    this.#recallSum += recall;
    this.#leastRecall = Math.min(this.#leastRecall, recall);
  }

  noteRebuild({ what, bytes, begunAt, at }: RebuildNews): void {
    const { healing } = this;
    healing[what] += 1;
    if (what !== "rebuilt") return;
    healing.bytes += bytes;
    healing.longestSeconds = Math.max(healing.longestSeconds, toSeconds(between(begunAt, at)));
  }

  /** Mean share of the store's items, from 0 to 1, in the shards that a search asked; null if none was answered. */
  get read(): number | null {
    const { whole, partial } = this.answers;
    const answered = whole + partial;
    return answered === 0 ? null : this.#readSum / answered;
  }

  get recall(): Recall {
    if (this.#judged === 0) return { mean: null, least: null };
    return { mean: this.#recallSum / this.#judged, least: this.#leastRecall };
  }
}

function sum(shards: readonly MeasuredShard[], of: (shard: MeasuredShard) => number): number {
  return shards.reduce((total, shard) => total + of(shard), 0);
}

function verdictsOfAll(reports: readonly Report[]): Report["verdicts"] {
  const names = Object.keys(reports[0]?.verdicts ?? {});
  return Object.fromEntries(
    names.flatMap((name) => {
      const ofShards = reports.flatMap(({ verdicts }) => verdicts[name] ?? []);
      const worst = worstVerdict(ofShards);
      if (worst === undefined) return [];
      const reads = ofShards.reduce((total, one) => total + (one.reads ?? 0), 0);
      return [[name, worst.reads === undefined ? worst : { ...worst, reads }]];
    }),
  );
}

function together(recalls: readonly Recall[]): Recall {
  const means = recalls.flatMap(({ mean }) => mean ?? []);
  if (means.length === 0) return { mean: null, least: null };
  const mean = means.reduce((total, one) => total + one, 0) / means.length;
  return { mean, least: Math.min(...recalls.flatMap(({ least }) => least ?? [])) };
}

/** The latencies of all shards together, with the searches of the whole store in place of their parts. */
export function latenciesOfStore(shards: readonly MeasuredShard[], { waits }: StoreCounts): RunLatencies {
  const latencies = new RunLatencies();
  for (const wait of waits) latencies.noteSearch(wait);
  for (const shard of shards) latencies.takeOver(shard.latencies);
  return latencies;
}

/** The report on a store in its present state. */
export function reportOnStore(
  store: ShardedStore,
  shards: readonly MeasuredShard[],
  counts: StoreCounts,
  { title, wallSeconds }: Pick<Report, "title" | "wallSeconds">,
): Report {
  const { config, now } = store.state;
  const reports = shards.map(({ report }) => report);
  const total = (of: (report: Report) => number) => sum(shards, ({ report }) => of(report));
  const { whole, partial, none, skipped } = counts.answers;
  const searches = whole + partial;
  const { mean: recall, least: leastRecall } = counts.recall;
  return {
    title,
    seed: config.seed,
    runHash: store.hash(),
    virtualSeconds: toSeconds(now),
    wallSeconds,
    events: total(({ events }) => events),
    term: Math.max(...reports.map(({ term }) => term)),
    leaderChanges: total(({ leaderChanges }) => leaderChanges),
    unavailableSeconds: total(({ unavailableSeconds }) => unavailableSeconds) / reports.length,
    unavailableSecondsWorstShard: Math.max(...reports.map(({ unavailableSeconds }) => unavailableSeconds)),
    twoLeadersSeconds: Math.max(...reports.map(({ twoLeadersSeconds }) => twoLeadersSeconds)),
    writes: {
      attempted: total(({ writes }) => writes.attempted),
      acknowledged: total(({ writes }) => writes.acknowledged),
      failed: total(({ writes }) => writes.failed),
      unknown: total(({ writes }) => writes.unknown),
      skipped: total(({ writes }) => writes.skipped),
      open: total(({ writes }) => writes.open),
      missing: total(({ writes }) => writes.missing),
      lost: total(({ writes }) => writes.lost),
      rolledBack: total(({ writes }) => writes.rolledBack),
    },
    reads: {
      served: searches + total(({ reads }) => reads.served - reads.searches),
      stale: counts.stale + sum(shards, ({ readQuality }) => readQuality.staleReads),
      searches,
      recall,
      leastRecall,
      oldestSeconds: Math.max(...reports.map(({ reads }) => reads.oldestSeconds)),
      empty: counts.empty,
      unanswered: none + sum(shards, ({ outcomes }) => outcomes.ofReads.unanswered),
      skipped: skipped + sum(shards, ({ outcomes }) => outcomes.ofReads.skipped),
      askAgainAfterMs: toMillis(config.workload.askAgainAfter),
      visitTimeMs: toMillis(config.cluster.visitTime ?? ZERO),
    },
    recallAtK: {
      k: config.workload.k,
      queries: total(({ recallAtK }) => recallAtK.queries),
      ...together(reports.map(({ recallAtK }) => recallAtK)),
      replicas: named(reports, ({ recallAtK }) => recallAtK.replicas),
    },
    latencyMs: latenciesOfStore(shards, counts).report(),
    verdicts: verdictsOfAll(reports),
    replicas: named(reports, ({ replicas }) => replicas),
    messages: {
      sent: total(({ messages }) => messages.sent),
      delivered: total(({ messages }) => messages.delivered),
      dropped: total(({ messages }) => messages.dropped),
    },
    answers: { ...counts.answers, read: counts.read, lacked: counts.lacked },
    moves: counts.moves,
    healing: counts.healing,
    exposure: exposureOf(shards.map(({ exposure }) => exposure)),
    machines: machinesOf(store),
    shards: Object.fromEntries(reports.map((report, shard) => [shardName(shard), report])),
  };
}

/** The values of all reports, such as those of replicas, with the shard in front of each name: `A.r1`. */
function named<Value>(
  reports: readonly Report[],
  of: (report: Report) => Readonly<Record<string, Value>>,
): Readonly<Record<string, Value>> {
  return Object.fromEntries(
    reports.flatMap((report, shard) =>
      Object.entries(of(report)).map(([name, value]) => [`${shardName(shard)}.${name}`, value] as const),
    ),
  );
}

function machinesOf({ clusters, state: { now, table, machines } }: ShardedStore): NonNullable<Report["machines"]> {
  return Object.fromEntries(
    machines.map(({ id: machine, isUp, processor }) => {
      const { upFor, worked } = effortAt(processor, now, isUp);
      const members = clusters.flatMap(({ members: all }, shard) => {
        const member = all[table[shard]?.indexOf(machine) ?? -1];
        return member === undefined ? [] : [{ member, name: `${shardName(shard)}.${nameOf(member.id)}` }];
      });
      const leads = members.filter(({ member }) => member.alive && member.status.role === "leader");
      const report = {
        alive: isUp,
        busy: upFor === 0 ? 0 : worked / upFor,
        copies: members.map(({ name }) => name),
        leads: leads.map(({ name }) => name),
      };
      return [machineName(machine), report];
    }),
  );
}
