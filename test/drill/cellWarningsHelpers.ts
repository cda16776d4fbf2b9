import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";

export type Cluster = NonNullable<ClusterSetup["cluster"]>;

export const STRICT = { synchronous_mode_strict: true };

export const ZERO_LAG: Cluster = {
  preset: "patroni-sync",
  replicas: 3,
  settings: { ...STRICT, maximum_lag_on_failover: 0 },
};

export const plan = (cluster: Cluster) => planColumn({ name: "Ours", setup: { cluster } });
