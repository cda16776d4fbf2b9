/** The options that decide how a cluster behaves under overload, and the measurements of its load. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, seconds } from "../../../base/units.ts";

export const LOAD_BALANCING_POLICIES = ["nearest", "roundRobin", "random"] as const;
export type LoadBalancing = (typeof LOAD_BALANCING_POLICIES)[number];

export const QUEUE_ORDERS = ["fifo", "readsLast"] as const;
export type QueueOrder = (typeof QUEUE_ORDERS)[number];

export interface RetryOptions {
  /** Further attempts after a read or search times out. Defaults to 0. Writes are never retried automatically. */
  readonly retries?: number | undefined;
  /** The wait before the first retry, doubled for each further retry. Defaults to no wait. */
  readonly retryBackoff?: Micros | undefined;
  /** The tokens that an answer earns, like gRPC's `tokenRatio`. By default retries need no tokens. */
  readonly retryBudget?: number | undefined;
}

export interface ClientLoadOptions extends RetryOptions {
  /** Round robin and "random" skip replicas that refuse connections, but not slow replicas. Defaults to "nearest". */
  readonly loadBalancing?: LoadBalancing | undefined;
}

export interface QueueOptions {
  /** A replica drops a client's read or search that has waited this long. Defaults to 0, which means never. */
  readonly queueTimeout?: Micros | undefined;
  /** With "readsLast", heartbeats, writes and settings overtake waiting reads. Defaults to "fifo". */
  readonly queueOrder?: QueueOrder | undefined;
}

export type OverloadCommand =
  /** Replaces all three retry options. */
  | ({ readonly kind: "setRetries"; readonly retries: number } & RetryOptions)
  | { readonly kind: "setLoadBalancing"; readonly loadBalancing: LoadBalancing }
  | { readonly kind: "setQueueTimeout"; readonly queueTimeout: Micros }
  | { readonly kind: "setQueueOrder"; readonly queueOrder: QueueOrder };

/** A run's configuration or a scenario file. */
export interface OverloadSections {
  readonly cluster?: { readonly [Option in keyof QueueOptions]?: unknown } | undefined;
  readonly workload?: { readonly [Option in keyof ClientLoadOptions]?: unknown } | undefined;
}

/** The section of each option. The type makes the compiler ask for an option that is added above. */
const OPTION_SECTIONS: Readonly<Record<keyof ClientLoadOptions, "workload"> & Record<keyof QueueOptions, "cluster">> = {
  retries: "workload",
  retryBackoff: "workload",
  retryBudget: "workload",
  loadBalancing: "workload",
  queueTimeout: "cluster",
  queueOrder: "cluster",
};

/** The path of the first of these options that is set, even to its default; undefined if none is. */
export function findOverloadOption(config: OverloadSections): readonly string[] | undefined {
  return Object.entries(OPTION_SECTIONS)
    .map(([name, section]) => [section, name] as const)
    .find(([section, name]) => Reflect.get(config[section] ?? {}, name) !== undefined);
}

export function withoutOverloadOptions<Config extends Record<keyof OverloadSections, object>>(config: Config): Config {
  const copy = { ...config, cluster: { ...config.cluster }, workload: { ...config.workload } };
  for (const [name, section] of Object.entries(OPTION_SECTIONS)) Reflect.deleteProperty(copy[section], name);
  return copy;
}

export type Remedy = "backoff" | "retry budget" | "queue timeout";

export function listRemedies(config: { readonly cluster: QueueOptions; readonly workload: RetryOptions }): Remedy[] {
  const remedies: Remedy[] = [];
  if ((config.workload.retryBackoff ?? 0) > 0) remedies.push("backoff");
  if (config.workload.retryBudget !== undefined) remedies.push("retry budget");
  if ((config.cluster.queueTimeout ?? 0) > 0) remedies.push("queue timeout");
  return remedies;
}

/** A report's goodput is the average over this last part of the run. */
export const GOODPUT_WINDOW: Micros = seconds(10);

/** Counts of reads and searches. */
export interface LoadCounts {
  /** What customers asked for, without retries. */
  readonly requests: number;
  /** What clients sent, including retries and hedges. */
  readonly attempts: number;
  /** Requests that clients did not send, because they had reached `maxOpen`. */
  readonly skipped: number;
  /** Attempts that replicas dropped because of the queue timeout. */
  readonly dropped: number;
  /** Attempts that were answered before the client's timeout. */
  readonly answered: number;
}

/** The counts of the second that ended at `at`. */
export interface LoadSample extends LoadCounts {
  readonly at: Micros;
  /** The searches per second that the running replicas could process; undefined if searches take no time. */
  readonly capacity: number | undefined;
  /** The replicas that were down or paused. */
  readonly stopped: readonly ReplicaId[];
  /** The replicas in `stopped` that were only paused. */
  readonly paused: readonly ReplicaId[];
  readonly remedies: readonly Remedy[];
}

/** The reads and searches that wait at one replica. */
export interface ReadQueue {
  readonly replicaId: ReplicaId;
  readonly waiting: number;
  /** How many of those no client is waiting for any more. */
  readonly abandoned: number;
}

/** The load diagram covers this many seconds. */
export const MAX_LOAD_SAMPLES = 180;

export interface LoadHistory {
  /** The most recent whole seconds, oldest first. */
  readonly samples: readonly LoadSample[];
  readonly queues: readonly ReadQueue[];
}
