/** Terms of textbooks for the subjects of the chapters, by which a lecturer finds them in the list of lessons. */
export const textbookTerms: Readonly<Record<string, string>> = {
  "one-write": "Quorum",
  "far-copy": "Write latency",
  "six-seconds": "Replication lag",
  "what-is-an-embedding": "Embeddings",
  "just-saved": "Read your writes",
  "cut-off-shop": "Stale reads",
  "one-more-replica": "Fault tolerance",
  "who-can-save": "Split brain",
  "who-leads": "Failover",
  "forty-orders": "Asynchronous replication",
  "week-asleep": "Leader election",
  "write-meets-read": "Quorum overlap",
  "kept-letter": "Hinted handoff",
  "fast-clock": "Last write wins",
  "deleted-shoe": "Tombstones",
  "one-shoe-twice": "Write conflicts",
  "half-reembedded": "Re-embedding",
  "other-continent": "Geo-replication",
  "one-dead-machine": "Scatter and gather",
  "one-leader-of-six": "Fault isolation",
  "six-times-the-saves": "Horizontal scaling",
  "seventh-machine": "Rebalancing",
  "nearest-shard": "Recall",
  "two-dead-machines": "Replica placement",
  "gone-for-good": "Re-replication",
  "dark-zone": "Failure domains",
};

/** Formulas of textbooks, for the printed page. N servers keep a copy, a save waits for W, and a search asks R. */
export const textbookFormulas: Readonly<Record<string, string>> = {
  "one-write": "W > N / 2",
  "one-more-replica": "f may die if N ≥ 2f + 1",
  "forty-orders": "W copies outlive W − 1 lost disks",
  "write-meets-read": "W + R > N",
  "seventh-machine": "machine M gets 1 / M of all",
};
