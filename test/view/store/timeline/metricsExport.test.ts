// Exported metrics have Prometheus-style names, one value per row and times in virtual seconds.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../src/base/units.ts";
import { formatCsv } from "../../../../src/data/formats/csv.ts";
import { createEmptyRunState, type RunState } from "../../../../src/view/store/runState.ts";
import { buildMetricRows } from "../../../../src/view/store/timeline/metricsExport.ts";
import { aFrame, aLeadership, r1 } from "../../../support/frames.ts";

const facts: RunState = {
  ...createEmptyRunState(),
  counters: { ...aFrame().counters, acknowledgedWritesLost: 3 },
  requests: aFrame().requests,
  searchQuality: {
    ...{ right: 9, wrong: 4, outdated: 1, missing: 1, ghost: 0, skipped: 2, empty: 0 },
    lastCorrectAt: seconds(5),
    stale: 5,
  },
  virtualNow: seconds(6),
  lanes: {
    samples: [{ at: millis(5_100), lag: [0, 348_000, Number.NaN], queueDepth: [0, 4, 0] }],
    recalls: [{ at: seconds(5), recall: [1, 0.875, Number.NaN] }],
    writes: [],
    leaderships: [aLeadership(r1, 2, millis(200))],
    marks: [],
  },
};
const stretches = [{ at: seconds(5), p50: millis(26), p99: millis(80), availability: 0.75 }];

describe("exported series", () => {
  it("form tidy CSV and omit unknown values", () => {
    const rows = formatCsv(buildMetricRows(facts, stretches)).trimEnd().split("\n");
    expect(rows[0]).toBe("time_seconds,metric,replica,quantile,value");
    expect(rows).toContain("5.1,replication_lag_seconds,r2,,0.348");
    expect(rows).toContain("5.1,replication_queue_depth,r2,,4");
    expect(rows).toContain("5,search_recall_at_k,r2,,0.875");
    expect(rows.filter((row) => row.includes("search_recall_at_k,r3"))).toEqual([]);
    expect(rows).toContain("5,write_latency_seconds,,0.99,0.08");
    expect(rows).toContain("5,availability_ratio,,,0.75");
    expect(rows).toContain("6,acknowledged_writes_lost_total,,,3");
    expect(rows).toContain("6,stale_reads_total,,,5");
    expect(rows.filter((row) => row.includes("replication_lag_seconds,r3"))).toEqual([]);
    for (const row of rows) expect(row.split(",")).toHaveLength(5);
  });
});
