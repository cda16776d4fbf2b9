/** The inputs and results of the failover drill. All of them are plain data, so they can cross threads and processes. */

import type { Micros } from "../base/units.ts";
import type { Hazard } from "../data/comparison/dataLossRisk.ts";
import type { CellWarning } from "../data/databases/cellWarnings.ts";
import type { FailureId } from "../data/databases/failures.ts";
import type { ScenarioFile } from "../data/scenarios/schema.ts";
import type { LossGroup, PhaseKind } from "../model/protocol/requests/causes.ts";
import type { Outage } from "../model/report/causeMeter.ts";
import type { InitialItems } from "../model/report/initialItemMeter.ts";
import type { MisledClients, Recovery, SearchCauses, SearchVerdict } from "./searches/searchTypes.ts";

/** The sections of a scenario file that describe a cluster. `cluster.preset` stays unexpanded. */
export type ClusterSetup = Pick<ScenarioFile, "cluster" | "shards" | "network" | "workload">;

/** One column of the table. */
export interface DrillCluster {
  /** May come from a user, so it must stay text wherever it appears. */
  readonly name: string;
  readonly setup: ClusterSetup;
  /** Warnings about how the input was read. */
  readonly warnings?: readonly string[];
}

/** One run of a standard failure. */
export interface FailureTask {
  readonly kind: "failure";
  readonly setup: ClusterSetup;
  readonly failure: FailureId;
  /** The zone or region that goes down, for `zone-outage` only. */
  readonly zone?: string;
  /** The time between the two crashes, for `follower-then-leader` only. */
  readonly absence?: Micros;
  /** How long the leader is down, for `leader-restart` only. */
  readonly downtime?: Micros;
  /** Whether the machine that fails also leads the controller or the metadata. Absent if no data machine can. */
  readonly leadsController?: boolean;
  /** Replaces the setup's own grace, so that a change of the refresh interval is judged like the original. */
  readonly grace?: Micros;
  /** Records every item in every probe, and always waits the full time. Tests check the shortcuts against this. */
  readonly isThorough?: boolean;
  readonly seed: number;
  readonly faultLength: Micros;
}

/** What the clients of one run saw. Apart from lost writes, the figures leave out clients that the fault cuts off. */
export interface TrialFigures {
  readonly lostWrites: number;
  /** The lost writes whose clients saw the acknowledgement. */
  readonly lostInTime: number;
  /** The lost writes that were acknowledged only after their client had given up. */
  readonly lostAfterTimeout: number;
  /** The longest wait of a client for an acknowledgement from one shard. In a healthy run, about one write's latency. */
  readonly writeOutageSeconds: number;
  readonly failedWrites: number;
  readonly failedSearches: number;
  /** Searches that some shards did not answer. Always 0 without shards. */
  readonly partialSearches: number;
}

export type { Recovery };

export interface TrialSearches extends SearchVerdict {
  readonly causes: SearchCauses;
  /** True if `outageSeconds` comes from the probes, because the clients' own searches missed the outage. */
  readonly isOutageProbed?: boolean;
  /** Present if answers were wrong for as long as the fault lasted, so that `wrongSeconds` grows with its length. */
  readonly wrongUntilRepair?: MisledClients;
  readonly faultAt: Micros;
  /** The repair, or the last restart. The time to agreement counts from here. */
  readonly repairAt: Micros;
  readonly endsAt: Micros;
  /** The trial's scenario with any further wait, which starts with a `setRates` action that stops the writes. */
  readonly scenario: ScenarioFile;
}

export interface FailureTrial {
  readonly kind: "failure";
  readonly failure: FailureId;
  /** A complete scenario file that repeats this run. `view.at` is shortly before the fault, and `about` describes it. */
  readonly scenario: ScenarioFile;
  readonly zone?: string;
  readonly absence?: Micros;
  readonly leadsController?: boolean;
  /** What `leadsController` refers to. */
  readonly ledGroup?: "controller" | "metadata" | undefined;
  /** The task's fault length, unless a slow restart or a slow recovery has extended it. */
  readonly faultLength: Micros;
  /** When the scenario repairs the fault. Absent if the failure ends by itself. */
  readonly repairAt?: Micros;
  /** False if the failure could not be played to its end, so that the figures may be too low. `warning` says why. */
  readonly isFinished: boolean;
  readonly figures: TrialFigures;
  readonly searches: TrialSearches;
  /** Repeats of this run whose writes end early, and in which damage lasts longer than in `searches`. */
  readonly maskedSearches?: readonly TrialSearches[];
  readonly initialItems: InitialItems;
  /** False if every wait was ordinary latency, so that the timeline shows no outage either. */
  readonly hasOutage: boolean;
  readonly recovery: Recovery;
  /** The wait that `writeOutageSeconds` measures. Absent without an outage. */
  readonly outage?: Outage;
  /** The events of this run in which the settings allow acknowledged writes to be lost. */
  readonly risks: readonly Hazard[];
  /** The lost writes by their cause, the largest group first. */
  readonly losses: readonly LossGroup[];
  /** What kept the cluster from acknowledging writes at any time, even if only for isolated clients. */
  readonly obstacles: readonly PhaseKind[];
  /** The names of the clients that the figures leave out, such as `c1`. */
  readonly isolatedClients: readonly string[];
  /** Only for the failure `none`. The latency is the median, and null if no write was acknowledged. Answers are those to reads and searches. */
  readonly baseline?: {
    readonly writeLatencyMs: number | null;
    readonly staleAnswers: number;
    readonly answers: number;
  };
  /** Why the run did not go as planned, such as a rolling restart that gave up. */
  readonly warning?: string;
}

/** One step of a sequence of faults. Members are replicas (`r1`), or machines (`m1`) in a sharded cluster. */
export type LossStep =
  | { readonly kind: "crash" | "restart" | "wipe"; readonly member: string }
  /** Separates `members` and one client from everything else. It replaces an earlier partition. */
  | { readonly kind: "partition"; readonly members: readonly string[] }
  | { readonly kind: "heal" };

/** One run of the search for a lost write. */
export interface SequenceTask {
  readonly kind: "sequence";
  readonly setup: ClusterSetup;
  readonly steps: readonly LossStep[];
}

/** A replica of the searched shard, or its machine, at the time when a further step would be due. */
export interface MemberRole {
  readonly member: string;
  readonly role: "leader" | "inSync" | "follower";
}

export interface SequenceTrial {
  readonly kind: "sequence";
  readonly scenario: ScenarioFile;
  readonly lostWrites: number;
  readonly lostAfterTimeout: number;
  readonly lostItems: number;
  /** One phrase for each step, such as "isolate the leader r1 with its client c1". */
  readonly faults: readonly string[];
  readonly roles: readonly MemberRole[];
}

/** Finds how long the leader, or the controller, may stall before the leader loses its office. */
export interface StallTask {
  readonly kind: "stall";
  readonly setup: ClusterSetup;
  readonly target: "leader" | "controller";
}

export interface StallTrial {
  readonly kind: "stall";
  /** The shortest stall that did, at the worst moment. Null if no stall of any length did. */
  readonly seconds: number | null;
}

export type TrialTask = FailureTask | SequenceTask | StallTask;
export type TrialResult = FailureTrial | SequenceTrial | StallTrial;

/** Runs trials in workers, in processes or in this thread. */
export interface TrialRunner {
  /**
   * Accepts any number of tasks at once. Tasks with the same signal start in order, and different signals take turns.
   * Aborting a signal rejects its unfinished tasks.
   */
  run(task: TrialTask, signal?: AbortSignal): Promise<TrialResult>;
}

export interface TrialPool extends TrialRunner {
  /** Ends the workers at once, and rejects all unfinished trials. */
  close(): void;
}

export interface Range {
  readonly min: number;
  readonly max: number;
}

/** An endless time is infinite. */
export interface CellSearches {
  readonly outageSeconds: Range;
  readonly wrongSeconds: Range;
  /** The worst of any run. */
  readonly wrongUntilRepair?: MisledClients | undefined;
  readonly agreementSeconds: Range;
  /** True if `agreementSeconds` is endless only because of a warning about real servers. */
  readonly onlyRealDiffer: boolean;
  /** The worst recovery of any run. */
  readonly recovery: Recovery;
  /** True if answers were wrong, but in every run only for isolated clients. */
  readonly onlyIsolated: boolean;
  /** The largest share of the items that the worst answer of a run lacked. */
  readonly missingShare: number;
  /** The run with the worst finding on searches. */
  readonly worst: FailureTrial;
}

/** The runs of one cell so far, summarised. */
export interface CellResult extends Readonly<Record<keyof TrialFigures, Range>> {
  readonly seeds: number;
  /** The initial items that no replica has any more. */
  readonly lostItems: Range;
  /** Measured only for the failure `none`, and otherwise 0. */
  readonly staleAnswers: Range;
  readonly searches: CellSearches;
  readonly faultSeconds: Range;
  readonly isFinished: boolean;
  readonly hasOutage: boolean;
  /** The risks of all runs, each once. */
  readonly risks: readonly Hazard[];
  /** The obstacles of all runs, each once. */
  readonly obstacles: readonly PhaseKind[];
  /** The worst recovery of any seed. */
  readonly recovery: Recovery;
  /** The run with the most lost writes and items, then the worst recovery, the longest outage and the most harm to searches. */
  readonly worst: FailureTrial;
  /** The run with the worst recovery, and then the longest outage. It can be `worst`. */
  readonly slowest: FailureTrial;
  /** The parts of this result in which the failed machine led the controller, and in which it did not. */
  readonly byController?: { readonly leading: CellResult; readonly other: CellResult };
  readonly warning?: string;
}

export type DrillCell =
  | { readonly id: FailureId; readonly status: "notApplicable"; readonly reason: string }
  | { readonly id: FailureId; readonly status: "pending" }
  /** A "partial" cell has results for some of its seeds. */
  | { readonly id: FailureId; readonly status: "partial" | "complete"; readonly result: CellResult };

/** The lengths of the faults, which the drill derives from a cluster's timeouts. */
export interface FaultTimes {
  readonly faultLength: Micros;
  readonly quickRestartTime: Micros;
}

export interface DrillColumn extends DrillCluster, FaultTimes {
  /** One cell for each of `FAILURE_IDS`, in that order. */
  readonly cells: readonly DrillCell[];
  /** The setup that the runs use: the cluster's own, with a first leader, any slow restart of its preset and the drill's workload. */
  readonly testedSetup: ClusterSetup;
  readonly hasLeader: boolean;
  /** Where the real database, with these settings, can do worse than the cells say. */
  readonly cellWarnings: readonly CellWarning[];
  /** Problems with the input or the settings that do not prevent a run, such as timeouts that are too short. */
  readonly warnings: readonly string[];
}

export interface DrillTable {
  readonly columns: readonly DrillColumn[];
  readonly seeds: number;
  /** The longest `faultLength` of any column. No run depends on it. */
  readonly longestFault: Micros;
  readonly finishedRuns: number;
  readonly totalRuns: number;
}

/** The search's progress through the sequences of one length. */
export interface SearchLevel {
  /** 0 for the run without faults, with which the search starts. */
  readonly steps: number;
  /** The sequences that lost no write, counted from the level's first one without gaps. */
  readonly triedCount: number;
  readonly total: number;
  /** Less than `total` if the search's limit falls within this level. */
  readonly allowedCount: number;
}

/**
 * The state of the search for the shortest sequence of faults that loses a write. It is "exhausted" if no sequence of up
 * to `MAX_LOSS_STEPS` lost a write, and "limited" if it stopped at `MAX_LOSS_SEQUENCES`.
 */
export type LossSearch = {
  /** The number of sequences tried, in breadth-first order. */
  readonly sequences: number;
  readonly includesDiskLoss: boolean;
} & (
  | { readonly status: "searching"; readonly level: SearchLevel }
  | { readonly status: "limited"; readonly level: SearchLevel }
  | { readonly status: "exhausted" }
  | { readonly status: "found"; readonly trial: SequenceTrial }
);

export type OpenTrialPool = () => TrialPool;
