import type { RealSearches } from "../real/rig/layout.ts";

/** A real run in which nothing happened to searches. */
export const CLEAN_SEARCHES = {
  outageSeconds: 0,
  recovery: "alone",
  wrongSeconds: 0,
  agreementSeconds: 0,
  worstAnswer: { missing: 0, deleted: 0, outdated: 0, expected: 0 },
  onlyIsolated: false,
  graceSeconds: 2,
  watchedSeconds: 120,
  unsearchableItems: 0,
  differingItems: 0,
  spans: [],
} as const satisfies RealSearches;
