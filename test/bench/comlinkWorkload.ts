/** The run used by the Comlink benchmark: five replicas with the default network and workload. */
import { majorityOf } from "../../src/base/ids.ts";
import { type Micros, seconds } from "../../src/base/units.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";

export interface Throughput {
  /** Counts message deliveries and timers. */
  readonly eventsPerSecond: number;
  readonly virtualPerSecond: number;
}

/** Measurement starts once a leader has been elected and the clients are active. */
export const WARM_UP: Micros = seconds(5);

export function fiveReplicaConfig(): RunConfig {
  const base = defaultRun(3);
  const quorum = majorityOf(5);
  return { ...base, cluster: { ...base.cluster, replicaCount: 5, writeQuorum: quorum, readQuorum: quorum } };
}
