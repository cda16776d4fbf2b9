// What a real run needs to know, as plain data. The command plans it, and the run carries it out in its namespaces.
import type { Micros } from "../../../src/base/units.ts";
import type { SettingValues } from "../../../src/data/databases/settings/settingTable.ts";
import type { JudgedFault, Verdict } from "../../../src/data/drill/judgeRequests.ts";
import type { ReadPolicy, WorkloadConfig } from "../../../src/model/protocol/config.ts";

export type DatabaseId = "etcd" | "redis" | "mongodb" | "patroni" | "opensearch";

/** A machine. A data machine has the name that the scenario gives it, such as `r1` or `m1`. */
export interface Host {
  readonly name: string;
  readonly ip: string;
}

export interface Layout {
  readonly database: DatabaseId;
  /** The values from the database's table of settings, under their full names. */
  readonly settings: SettingValues;
  readonly readPolicy: ReadPolicy;
  /** The data machines. The first leads at the start, or with shards, leads the first shard. */
  readonly members: readonly Host[];
  /** The controller's machines, which may be data machines too. The first leads the controller at the start. */
  readonly controllers: readonly Host[];
  /** For each shard, or for the only cluster, the names of its machines, with the leader first. */
  readonly shards: readonly (readonly string[])[];
  readonly workload: WorkloadConfig;
}

export type FaultStep = { readonly at: Micros } & (
  | { readonly do: "kill" | "powerOff" | "restart" | "wipe" | "pause" | "resume" | "isolate"; readonly host: string }
  | { readonly do: "heal" | "crashController" | "restartController" }
  | { readonly do: "restartAll"; readonly downtime: Micros }
);

export interface RunPlan extends JudgedFault {
  readonly layout: Layout;
  readonly steps: readonly FaultStep[];
  /** The time of the steps that repair the fault, if there are any. */
  readonly repairAt: Micros | undefined;
  /** How long clients continue after the last step, at least. */
  readonly settlingTime: Micros;
}

/** Both times end with the server's first answer. */
export interface Restart {
  readonly host: string;
  /** From the signal that stopped the server. */
  readonly downSeconds: number;
  /** From the launch of its process. */
  readonly startSeconds: number;
}

export interface RunResult extends Verdict {
  readonly restarts: readonly Restart[];
  /** What else happened, such as a server that refused to start. */
  readonly notes: readonly string[];
  /** The signs of an overloaded machine. The result is worthless if there are any. */
  readonly overload: readonly string[];
  readonly loadAverage: number;
}

/** What a run tells the command. */
export type RunMessage =
  | { readonly kind: "loaded" | "started" }
  | { readonly kind: "finished"; readonly result: RunResult }
  | { readonly kind: "failed"; readonly problem: string };
