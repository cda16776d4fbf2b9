/**
 * Comparisons of runs over one span of virtual time: the same seed and commands under several settings, or several
 * branches. They are computed in a thread of their own, beside the open run.
 */
import type { HashText } from "../../base/hash.ts";
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { TimedCommand } from "./commands.ts";
import { hasController } from "./config/clusterTraits.ts";
import type { ClusterConfig, ReplicationMode } from "./config/config.ts";
import type { UntargetedCommand } from "./faults/faultTable.ts";
import type { Frame } from "./frame.ts";
import type { IgnoredCommand } from "./ignoredCommands.ts";
import type { ItemPoints, PointsQuestion } from "./replication/itemPoints.ts";
import { defaultQuorumSize } from "./replication/quorumSizes.ts";
import type { ClientFigures } from "./report.ts";
import type { RunInputs } from "./session.ts";

/** The compared runs: several modes from the run's first fault, the playhead or the beginning on, or two branches. */
export const COMPARISON_BASES = ["faults", "here", "beginning", "branches"] as const;
export type ComparisonBasis = (typeof COMPARISON_BASES)[number];

/** With more columns, their line styles would be too hard to tell apart. */
export const MAX_COMPARISON_COLUMNS = 6;

export interface ComparedSpan {
  readonly from: Micros;
  readonly to: Micros;
}

/**
 * The settings that a comparison varies: the mode with W, and the read policy with R and the staleness bound. A column
 * has either the open run's controller or none.
 */
export type ComparedSettings = Pick<
  ClusterConfig,
  "mode" | "writeQuorum" | "readQuorum" | "readPolicy" | "stalenessBound" | "controller"
>;

export function comparedSettingsOf(cluster: ClusterConfig): ComparedSettings {
  const { mode, writeQuorum, readQuorum, readPolicy, stalenessBound, controller } = cluster;
  return { mode, writeQuorum, readQuorum, readPolicy, stalenessBound, ...(controller && { controller }) };
}

/** The settings of `cluster` once for each replication mode. With a controller, Raft replaces leaderless mode. */
export function settingsForEveryMode(cluster: ClusterConfig): readonly ComparedSettings[] {
  const modes: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];
  const settings = comparedSettingsOf(cluster);
  const columns = modes.map((mode) => ({ ...settings, mode }));
  if (!hasController(cluster)) return columns;
  const writeQuorum = defaultQuorumSize(cluster.replicaCount);
  return [...columns.filter(hasController), { ...settings, mode: "quorum", writeQuorum, controller: undefined }];
}

export function changesComparedSetting({ command }: TimedCommand): boolean {
  const { kind } = command.kind === "leftOut" ? command.step : command;
  return kind === "setMode" || kind === "setQuorum" || kind === "setPolicy";
}

/** A request for a comparison: the runs, and the span of virtual time over which they are compared. */
export type ComparisonRequest = ComparedSpan &
  (
    | {
        /** Compares one run for each element of `columns`. Later commands that change these settings are omitted. */
        readonly kind: "settings";
        readonly columns: readonly ComparedSettings[];
        readonly inputs: RunInputs;
        /**
         * The time from which a column's settings hold: `from`, or virtual time 0. A column with the other cluster type
         * always begins at 0, since a cluster is of one kind for a whole run.
         */
        readonly since: "here" | "beginning";
      }
    | {
        /** Compares finished runs, or branches, as they are. */
        readonly kind: "runs";
        readonly runs: readonly { readonly name: string; readonly inputs: RunInputs }[];
      }
  );

/** The measured numbers of one run over the span of a comparison. Events before the span do not count. */
export interface RunMeasures {
  /** Number of writes by outcome. Unknown: the client gave up and heard nothing since. Skipped: too many were open. */
  readonly acknowledged: number;
  readonly unknown: number;
  readonly failed: number;
  readonly skipped: number;
  /** Number of acknowledged writes lost in the span, or that replicas will undo because the leader lacks them. */
  readonly lost: number;
  /** The lost writes that were acknowledged only after their timeout. */
  readonly lostAfterTimeout: number;
  /** Number of acknowledged writes that restores discarded in the span. */
  readonly discarded: number;
  /** The lost writes that a restore in the span has brought back. */
  readonly recovered: number;
  /** Requests that are still open at the end, if latency cannot explain so many. Reads include searches. */
  readonly stalledWrites: number;
  readonly stalledReads: number;
  /** What clients experienced. A request that is open at the start of the span counts from there. */
  readonly clients: ClientFigures;
  /** Number of acknowledged writes that only stopped replicas had at the end; they come back with a restart. */
  readonly missing: number;
  /** Number of answers to reads and searches, and of those that lack or contradict an acknowledged write. */
  readonly answers: number;
  readonly stale: number;
  /** Mean and minimum recall of the periodic probe searches, from 0 to 1; null without samples. */
  readonly recall: number | null;
  readonly leastRecall: number | null;
  /** Latency of acknowledged writes in milliseconds at the serving replica: median and 99 % quantile, or null. */
  readonly writeP50: number | null;
  readonly writeP99: number | null;
  /** Latency of acknowledged writes in milliseconds as clients see it, from request to acknowledgement. */
  readonly clientWriteP50: number | null;
  readonly clientWriteP99: number | null;
  /** Latency of answered reads and searches in milliseconds, as clients see it. */
  readonly clientReadP50: number | null;
  readonly clientReadP99: number | null;
  /** Virtual time without a write quorum. */
  readonly unavailableTime: Micros;
  /** Number of leader changes; null in a leaderless cluster. */
  readonly leaderChanges: number | null;
}

/** One point of the charts over time. Counts begin with the span; other values are the worst since the last point. */
export interface SeriesPoint {
  readonly at: Micros;
  /** The largest lag and the longest queue of all replicas, also of stopped replicas. */
  readonly lag: Micros;
  readonly queueDepth: number;
  /** Latency of the slowest acknowledged write in milliseconds; null if there was none. */
  readonly writeMs: number | null;
  readonly acknowledged: number;
  readonly lost: number;
  readonly stale: number;
  /** The lowest recall of any running replica in the probe searches, from 0 to 1; null without samples. */
  readonly recall: number | null;
}

/** A command aimed at the leader, with the replicas that it hit in the open run and in the compared run. */
export interface ResolvedTarget {
  readonly at: Micros;
  readonly action: UntargetedCommand["kind"];
  readonly originalTarget: ReplicaId;
  /** The replica that the command hit in the compared run; undefined if there was no leader. */
  readonly target: ReplicaId | undefined;
}

export interface ComparedRun {
  /** The name of the run: its replication mode, or the name that it was given. */
  readonly name: string;
  /** The settings that apply at the end of the span. */
  readonly settings: ComparedSettings;
  /** The number of voters (N) at the end of the span. */
  readonly voterCount: number;
  readonly inputs: RunInputs;
  /** The run's hash at the end of the span. */
  readonly runHash: HashText;
  readonly measures: RunMeasures;
  readonly points: readonly SeriesPoint[];
  readonly targets: readonly ResolvedTarget[];
  readonly ignored: readonly IgnoredCommand[];
}

/** The share of a comparison that is computed, from 0 to 1, and its result once it is complete. */
export interface ComparisonProgress {
  readonly fractionDone: number;
  readonly result: readonly ComparedRun[] | undefined;
}

/** The state of playback in the compared runs: paused, or playing at `rate` virtual seconds per second of real time. */
export interface ComparisonPlayback {
  readonly isPlaying: boolean;
  readonly rate: number;
}

/** One value for each column of a comparison; undefined for a column that is not computed yet. */
export type PerColumn<Value> = readonly (Value | undefined)[];

export interface RunComparison {
  /** Computes the runs for a short time. The caller repeats the call until there is a result. */
  advance(): Promise<ComparisonProgress>;
  /** Changes the columns' settings, and resolves to the results known so far. No run is computed twice. */
  choose(columns: readonly ComparedSettings[]): Promise<PerColumn<ComparedRun>>;
  pictures(at: Micros, playback: ComparisonPlayback): Promise<PerColumn<Frame>>;
  /** The items of the run in `column`, at the time of its last picture. */
  points(column: number, question: PointsQuestion): Promise<ItemPoints | undefined>;
  /** Ends the comparison and its thread. */
  close(): void;
}

/** Starts a comparison in a thread of its own. */
export type OpenComparison = (request: ComparisonRequest) => RunComparison;
