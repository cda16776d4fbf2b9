/** Reads every lane's value at a given time, and formats the values for display and for screen readers. */

import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import { type ReplicaId, replicaId, replicaIds, slotOf } from "../../../../base/ids.ts";
import type { Micros } from "../../../../base/units.ts";
import type { Leadership } from "../../../../model/protocol/frame.ts";
import { OUTCOME_WORDS } from "../../../../model/protocol/requests/outcomes.ts";
import type { WriteSample } from "../../../../model/protocol/samples.ts";
import {
  highestReplicaValue,
  type IndexedReplicaValue,
  lastSampleAt,
  lowestReplicaValue,
} from "../../../layout/timeline/laneScales.ts";
import { type LeaderInterval, leaderIntervalAt } from "../../../layout/timeline/leaderIntervals.ts";
import type { LaneName } from "../../../layout/timeline/timelineRows.ts";
import { bucketAt, type WriteBucket } from "../../../layout/timeline/writeBuckets.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatPercent } from "../../../store/format.ts";
import { holdsItems } from "../../../store/membership/membershipView.ts";
import type { LaneSeries, ReplicaSummary } from "../../../store/runState.ts";

interface ReplicaValue {
  readonly replicaId: ReplicaId;
  readonly value: number;
}

/** Values of all replicas by slot, for the lanes with one line for each replica. NaN: the replica has no value. */
interface ReplicaRows {
  readonly lag: readonly number[];
  readonly queue: readonly number[];
  /** Hinted writes held for each replica. */
  readonly kept: readonly number[];
  readonly recall: readonly number[];
}

type Leader = Pick<Leadership, "replicaId" | "term">;

/** The lanes' values at virtual time `at`. A lane without data is undefined. */
export interface LaneValues {
  readonly at: number;
  /** The term as text: "4", "5 | 4" with two leaders, "no leader" without one. */
  readonly term: string;
  /** Highest term first. */
  readonly leaderships: readonly Leader[];
  /** Lag in microseconds of the highlighted replica, or else the longest lag. */
  readonly lag: ReplicaValue | undefined;
  /** Length of the queue of the highlighted replica, or else the longest queue. */
  readonly queue: ReplicaValue | undefined;
  /** Hinted writes held for the highlighted replica, or else the maximum over all replicas. */
  readonly kept: ReplicaValue | undefined;
  /** Share of the true neighbours that the highlighted replica finds, or else the lowest such share. */
  readonly recall: ReplicaValue | undefined;
  /** The replica whose values these are; undefined if each lane has its worst value. */
  readonly highlighted: ReplicaId | undefined;
  readonly rows: ReplicaRows;
  /** The last write that had finished by then. */
  readonly write: WriteSample | undefined;
  /** Latency percentiles and availability for the surrounding time bucket. */
  readonly bucket: WriteBucket | undefined;
}

/**
 * The last known recall of every replica, which is measured once a second. NaN for a replica that was behind at that
 * measurement and is up to date now, because its new recall is unknown until the next measurement.
 */
function recallsAt({ recalls, samples }: LaneSeries, at: number, lag: readonly number[]): readonly number[] {
  const answer = lastSampleAt(recalls, at);
  if (answer === undefined) return [];
  const lagSamples = [answer.at, at].map((instant) => lastSampleAt(samples, instant)?.lag ?? []);
  const hasCaughtUp = (slot: number) => lag[slot] === 0 && lagSamples.some((lags) => (lags[slot] ?? 0) > 0);
  return answer.recall.map((recall, slot) => (recall < 1 && hasCaughtUp(slot) ? Number.NaN : recall));
}

/** While nothing commits, all replicas lag equally. The replica with the longest queue holds up the others. */
function findSlowestReplica({ lag, queue }: ReplicaRows): ReplicaId | undefined {
  const longest = highestReplicaValue(lag)?.value;
  const queues = queue.map((depth, slot) => (lag[slot] === longest ? depth : Number.NaN));
  return formatLaneValue(queues, undefined)?.replicaId;
}

/** The values of `replica`, or the worst value of each lane if `replica` is undefined. */
function valuesOf(rows: ReplicaRows, replica: ReplicaId | undefined) {
  return {
    rows,
    highlighted: replica,
    lag: formatLaneValue(rows.lag, replica ?? findSlowestReplica(rows)),
    queue: formatLaneValue(rows.queue, replica),
    kept: formatLaneValue(rows.kept, replica),
    recall: formatLaneValue(rows.recall, replica, lowestReplicaValue),
  };
}

/**
 * Reads the history at `at`: the values of `replica`, or each lane's worst if it is undefined. `bucketSpan` is the
 * length of the write buckets. Times are in virtual microseconds.
 */
export function readLanesAt(
  lanes: LaneSeries,
  intervals: readonly LeaderInterval[],
  at: number,
  replica: ReplicaId | undefined,
  bucketSpan: number,
): LaneValues {
  const sample = lastSampleAt(lanes.samples, at);
  const leaderships = leaderIntervalAt(intervals, at)?.leaderships ?? [];
  const lag = sample?.lag ?? [];
  const rows = {
    lag,
    queue: sample?.queueDepth ?? [],
    kept: sample?.hintCounts ?? [],
    recall: recallsAt(lanes, at, lag),
  };
  return {
    at,
    term: leaderships.length === 0 ? "no leader" : termsOf(leaderships),
    leaderships,
    ...valuesOf(rows, replica),
    write: lastSampleAt(lanes.writes, at),
    bucket: bucketAt(lanes.writes, at, bucketSpan),
  };
}

function countHintsFor(id: ReplicaId, replicas: readonly ReplicaSummary[]): number {
  return replicas.reduce((sum, { hints }) => sum + (hints.find(({ to }) => to === id)?.count ?? 0), 0);
}

/**
 * Reads the replicas' current state rather than the history, which cannot distinguish simultaneous events and records
 * no term during an election.
 */
export function readLanesAtPlayhead(
  lanes: LaneSeries,
  replicas: readonly ReplicaSummary[],
  { now, end }: { readonly now: Micros; readonly end: Micros },
  replica: ReplicaId | undefined,
  bucketSpan: number,
): LaneValues {
  const liveReplicas = replicas.filter((candidate) => candidate.alive && candidate.membership !== "removed");
  const leaderships = liveReplicas.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
  const highest = Math.max(0, ...liveReplicas.map((summary) => summary.term));
  // Rows are indexed by slot, with NaN for a replica that has left.
  const slots = replicaIds(replicas.findLast(holdsItems)?.replicaId ?? 0).map((id) =>
    replicas.find((candidate) => candidate.replicaId === id),
  );
  const rowOf = (readValue: (replica: ReplicaSummary) => number) =>
    slots.map((summary) => (summary ? readValue(summary) : Number.NaN));
  const lag = rowOf((summary) => summary.lag);
  const rows = {
    lag,
    queue: rowOf((summary) => summary.queueDepth),
    kept: rowOf(({ replicaId: id }) => countHintsFor(id, replicas)),
    recall: recallsAt(lanes, now, lag),
  };
  return {
    at: now,
    term: leaderships.length > 0 ? termsOf(leaderships) : liveReplicas.length === 0 ? "no leader" : String(highest),
    leaderships,
    ...valuesOf(rows, replica),
    write: lastSampleAt(lanes.writes, now),
    // At the end of the run the current interval is not complete, so the previous one is used.
    bucket: bucketAt(lanes.writes, now < end ? now : now - bucketSpan, bucketSpan),
  };
}

/** The value of a lane as text, and its replica if that is highlighted or stands out. A dash is an unknown value. */
export interface LaneText {
  readonly value: string;
  readonly replicaName?: string;
}

function shareText(fraction: number): string {
  return formatPercent(Math.round(fraction * 1_000) / 1_000);
}

const FORMATTERS = {
  lag: formatDuration,
  queue: String,
  kept: String,
  recall: shareText,
};

/** The replica that stands out in a lane; undefined while it has no lag or queue, or finds all neighbours. */
export function notableReplica(values: LaneValues, lane: keyof ReplicaRows): ReplicaId | undefined {
  const laneValue = values[lane];
  return laneValue?.value === (lane === "recall" ? 1 : 0) ? undefined : laneValue?.replicaId;
}

/** The texts of all lanes, such as "348 ms" and "r2". The quantiles are the median and the 99th percentile: "26|53 ms". */
export function formatLaneValues(values: LaneValues): Readonly<Record<LaneName, LaneText>> {
  const { write, bucket } = values;
  const { p50, p99 } = bucket ?? {};
  const replicaLaneText = (lane: keyof ReplicaRows): LaneText => {
    const [laneValue, replicaName] = [values[lane], values.highlighted ?? notableReplica(values, lane)];
    const value = laneValue === undefined ? "–" : FORMATTERS[lane](laneValue.value);
    return replicaName === undefined
      ? { value }
      : { value, replicaName: lane === "kept" ? `for ${displayName(replicaName)}` : displayName(replicaName) };
  };
  return {
    lag: replicaLaneText("lag"),
    queue: replicaLaneText("queue"),
    kept: replicaLaneText("kept"),
    recall: replicaLaneText("recall"),
    writes: {
      value:
        write?.outcome === "acknowledged"
          ? formatDuration(write.latency)
          : write === undefined
            ? "–"
            : OUTCOME_WORDS[write.outcome],
    },
    quantiles: {
      value:
        p50 === undefined || p99 === undefined
          ? "–"
          : `${formatDuration(p50).replace(" ms", "")}|${formatDuration(p99)}`,
    },
    availability: { value: bucket === undefined ? "–" : shareText(bucket.availability) },
  };
}

/** For example, "348 ms r2". */
export function formatValueWithReplica({ value, replicaName }: LaneText): string {
  return replicaName === undefined ? value : `${value} ${replicaName}`;
}

/** The values of every replica in one lane, such as "r1 0 ms · r2 12 ms · r3 –". */
export function formatAllReplicas({ rows }: LaneValues, lane: keyof ReplicaRows): string {
  const text = (value: number, slot: number) =>
    `${displayName(replicaId(slot + 1))} ${Number.isNaN(value) ? "–" : FORMATTERS[lane](value)}`;
  const isPresent = (_: string, slot: number) => !Number.isNaN(rows.lag[slot] ?? Number.NaN);
  return rows[lane].map(text).filter(isPresent).join(" · ");
}

/** Parts of the sentence for screen readers that depend on the cluster type. */
export interface ScreenReaderPhrases {
  readonly describeBand: (values: LaneValues) => string;
  readonly queueName: string;
  /** Whether the cluster stores hints, and so has a lane for them. */
  readonly keepsWrites: boolean;
}

/** Summarises all values in one sentence for screen readers. */
export function describeLaneValues(
  values: LaneValues,
  { describeBand, queueName, keepsWrites }: ScreenReaderPhrases,
): string {
  const { lag, queue, kept, recall, writes, availability } = formatLaneValues(values);
  const { p50, p99 } = values.bucket ?? {};
  const parts = [describeBand(values), `lag ${toSpokenText(lag)}`, `${queueName} ${toSpokenText(queue)}`];
  if (keepsWrites) parts.push(`hints ${formatValueWithReplica(kept)}`);
  parts.push(`search recall ${toSpokenText(recall)}`, `last write ${writes.value.replace("–", "none")}`);
  if (p50 !== undefined && p99 !== undefined) parts.push(`p50 ${formatDuration(p50)}, p99 ${formatDuration(p99)}`);
  if (values.bucket !== undefined) parts.push(`${availability.value} of writes acknowledged`);
  return `${formatClock(values.at)}: ${parts.join("; ")}`;
}

function toSpokenText({ value, replicaName }: LaneText): string {
  const text = value.replace("–", "unknown");
  return replicaName === undefined ? text : `${text} on ${replicaName}`;
}

function termsOf(leaderships: readonly Leader[]): string {
  return leaderships.map((span) => span.term).join(" | ");
}

function formatLaneValue(
  row: readonly number[],
  replica: ReplicaId | undefined,
  extremeOf: (row: readonly number[]) => IndexedReplicaValue | undefined = highestReplicaValue,
): ReplicaValue | undefined {
  if (replica !== undefined) {
    const value = row[slotOf(replica)];
    return value === undefined || Number.isNaN(value) ? undefined : { replicaId: replica, value };
  }
  const extreme = extremeOf(row);
  return extreme && { replicaId: replicaId(extreme.replicaIndex + 1), value: extreme.value };
}
