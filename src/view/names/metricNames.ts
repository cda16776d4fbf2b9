/** The names under which a replica's lag and queue are exported. The page shows the same names. */
export const METRIC_NAMES = { lag: "replication_lag_seconds", queue: "replication_queue_depth" } as const;
