// Builds the measures of a compared run.
import { micros } from "../../src/base/units.ts";
import type { RunMeasures } from "../../src/model/protocol/comparison.ts";
import type { ClientFigures, RequestCounts } from "../../src/model/protocol/report.ts";

/** Requests succeed unless `outcomes` says otherwise. */
export function buildRequestCounts(requests: number, outcomes: Partial<RequestCounts> = {}): RequestCounts {
  const { succeededLate = 0, failed = 0, skipped = 0, open = 0 } = outcomes;
  const succeeded = requests - succeededLate - failed - skipped - open;
  return { requests, attempts: requests - skipped, succeeded, succeededLate, failed, skipped, open };
}

export function buildClientFigures(parts: Partial<ClientFigures> = {}): ClientFigures {
  return {
    ...{ writes: buildRequestCounts(300), reads: buildRequestCounts(0), searches: buildRequestCounts(120) },
    ...{ longestWriteOutageSeconds: 0.08, longestReadOutageSeconds: 0, longestSearchOutageSeconds: 0.03 },
    ...parts,
  };
}

/** A run without faults. */
export const CALM_MEASURES: RunMeasures = {
  ...{ acknowledged: 300, unknown: 0, failed: 0, skipped: 0, lost: 0, lostAfterTimeout: 0, discarded: 0, missing: 0 },
  ...{ answers: 120, stale: 0, recall: 1, leastRecall: 1, recovered: 0, stalledWrites: 0, stalledReads: 0 },
  ...{ writeP50: 24, writeP99: 28, clientWriteP50: 49, clientWriteP99: 78 },
  ...{ clientReadP50: 25, clientReadP99: 29, unavailableTime: micros(0), leaderChanges: 0 },
  clients: buildClientFigures(),
};
