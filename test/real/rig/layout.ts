// What a real run needs to know, as plain data. The command plans it, and the run carries it out in its namespaces.
import type { Micros } from "../../../src/base/units.ts";
import type { SettingValues } from "../../../src/data/databases/settings/settingTable.ts";
import type { JudgedFault, Verdict } from "../../../src/drill/judgeRequests.ts";
import type { MemberSpan, SearchVerdict } from "../../../src/drill/searches/searchTypes.ts";
import type { ReadPolicy, WorkloadConfig } from "../../../src/model/protocol/config/config.ts";

export type DatabaseId = "etcd" | "redis" | "mongodb" | "patroni" | "opensearch" | "qdrant" | "weaviate" | "cassandra";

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
  /** The data machines. If the data has a leader, the first leads it at the start, or with shards, leads the first shard. */
  readonly replicas: readonly Host[];
  /** The machines of the controller or the metadata's Raft group, which may be data machines too. The first leads it at the start. */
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
  /** How long after its acknowledgement a write must show in every answer. */
  readonly grace: Micros;
}

/** Both times end with the server's first answer. */
export interface Restart {
  readonly host: string;
  /** From the signal that stopped the server. */
  readonly downSeconds: number;
  /** From the launch of its process. */
  readonly startSeconds: number;
}

/** A stretch in which a server gave no answers or wrong ones, in seconds after the first fault. */
export interface TroubleSpan extends Pick<MemberSpan, "member"> {
  readonly state: Exclude<MemberSpan["state"], "correct" | "cutOff">;
  readonly from: number;
  /** Null if it lasted for as long as the rig watched. */
  readonly to: number | null;
}

/** An endless time means "for all of `watchedSeconds`". Servers do not agree while one of them has not returned. */
export interface RealSearches extends Omit<SearchVerdict, "spans" | "example" | "onlyRealDiffer"> {
  /** From the repair, or the last restart, to the last probe. */
  readonly watchedSeconds: number;
  /** The items that a server stored at the end but did not find. They count in no other figure. */
  readonly unsearchableItems: number;
  /** The items in which the last answers differed. */
  readonly differingItems: number;
  readonly spans: readonly TroubleSpan[];
}

export interface RunResult extends Verdict {
  /** Absent if the rig does not search this database. */
  readonly searches?: RealSearches;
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
