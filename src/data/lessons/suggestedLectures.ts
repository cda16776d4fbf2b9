/** Selections of lessons that each fill one class. */
import { lessonNames } from "./catalog.ts";

export interface SuggestedLecture {
  /** The value of the URL parameter `lecture`. */
  readonly name: string;
  readonly title: string;
  /** What students should already know. */
  readonly prerequisites?: string;
  /** Lesson names, in the order of the catalog. */
  readonly lessons: readonly string[];
}

export const suggestedLectures: readonly SuggestedLecture[] = [
  {
    name: "introduction",
    title: "Introduction to replication",
    lessons: ["one-write", "six-seconds", "cut-off-shop", "who-leads", "who-can-save", "forty-orders"],
  },
  {
    name: "quorums",
    title: "Quorums",
    lessons: [
      "one-write",
      "far-copy",
      "one-more-replica",
      "who-leads",
      "who-can-save",
      "forty-orders",
      "write-meets-read",
    ],
  },
  {
    name: "partitions",
    title: "Stale reads and partitions",
    prerequisites: "quorums and leader election",
    lessons: ["six-seconds", "just-saved", "cut-off-shop", "who-can-save", "one-press"],
  },
  {
    name: "raft",
    title: "Raft",
    prerequisites: "quorums",
    lessons: ["who-leads", "week-asleep", "log-repair", "earlier-term"],
  },
  {
    name: "leaderless",
    title: "Leaderless replication",
    prerequisites: "quorums",
    lessons: [
      "write-meets-read",
      "kept-letter",
      "sloppy-quorum",
      "read-repair",
      "fast-clock",
      "deleted-shoe",
      "one-shoe-twice",
    ],
  },
  {
    name: "consistency",
    title: "Consistency",
    prerequisites: "read-your-writes, leader election, quorum overlap and last write wins",
    lessons: ["read-repair", "new-then-old", "deposed-leader", "lost-reply", "monotonic-reads"],
  },
  {
    name: "operations",
    title: "Membership and operations",
    prerequisites: "quorums and leader election",
    lessons: [
      "never-starts",
      "add-first",
      "three-become-five",
      "plugged-in-again",
      "all-restart",
      "retry-storm",
      "bad-delete",
    ],
  },
  {
    name: "sharding",
    title: "Sharding",
    prerequisites: "quorums and leader election",
    lessons: [
      "one-dead-machine",
      "one-leader-of-six",
      "six-times-the-saves",
      "seventh-machine",
      "hash-ring",
      "two-dead-machines",
      "gone-for-good",
      "dark-zone",
    ],
  },
  {
    name: "vector-search",
    title: "Vector search",
    prerequisites: "shards",
    lessons: [
      "what-is-an-embedding",
      "one-search-twice",
      "vectors-or-indexes",
      "index-rebuild",
      "half-reembedded",
      "nearest-shard",
    ],
  },
  {
    name: "real-databases",
    title: "Real databases",
    prerequisites: "quorums and failover",
    lessons: ["not-yet-searchable", "two-replicas", "unclean-election", "leases-and-fencing", "etcd-on-both"],
  },
];

export function findSuggestedLecture(name: string | undefined): SuggestedLecture | undefined {
  return suggestedLectures.find((lecture) => lecture.name === name);
}

/**
 * Returns the next lesson of the named lecture if that lecture includes `lessonName`, and otherwise the next lesson of
 * the catalog. Returns undefined after the last lesson, and for a lesson that is not built in.
 */
export function getLessonNameAfter(lessonName: string, lectureName?: string): string | undefined {
  const sequence = [findSuggestedLecture(lectureName)?.lessons, lessonNames].find((names) =>
    names?.includes(lessonName),
  );
  return sequence?.[sequence.indexOf(lessonName) + 1];
}
