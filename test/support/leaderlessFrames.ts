/** Frame fixtures and builders for leaderless clusters. */
import { logIndex, type ReplicaId, replicaIds, term } from "../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../src/base/units.ts";
import type { Frame, WrittenItem } from "../../src/model/protocol/frame.ts";
import type { ItemStatus, LeaderlessFrame, ReplicaFrame } from "../../src/model/protocol/replication/replicaFrame.ts";
import {
  aClient,
  aConfig,
  aFlight,
  aFrame,
  anOperation,
  aReplica,
  c1,
  c2,
  cutsBetween,
  r1,
  r2,
  r3,
  r4,
  r5,
} from "./frameBuilders.ts";

/** Hash ranges of a replica's ring. */
const RANGES = 16;

/** The `count`-th recent write, coordinated by `writer` and stored on `replicaCount` replicas. */
export function aWrittenItem(
  writer: ReplicaId,
  count: number,
  replicaCount: number,
  parts: Partial<WrittenItem> = {},
): WrittenItem {
  const stamp = { at: millis(4_000 + 20 * count), coordinator: writer, life: ZERO, count };
  return {
    id: `p-${230 + count}`,
    name: `Product ${count}`,
    version: { term: term(0), logIndex: logIndex(0), stamp },
    isDeleted: false,
    replicaCount,
    isOverwritten: false,
    ...parts,
  };
}

const STANDINGS: Readonly<Record<string, ItemStatus>> = {
  "=": "everywhere",
  "+": "newest",
  "%": "conflict",
  "<": "outdated",
  ".": "missing",
};

/** One character per item: `=` everywhere, `+` newest, `%` conflict, `<` stale, `.` missing. */
export function parseItemStates(signs: string): readonly ItemStatus[] {
  return [...signs].map((sign) => STANDINGS[sign] ?? "missing");
}

/** A live replica that is out of sync in the hash ranges listed in `differing`. */
export function aLeaderlessReplica(
  id: ReplicaId,
  signs: string,
  differing: readonly number[] = [],
  hints: LeaderlessFrame["hints"] = [],
  parts: Partial<ReplicaFrame> = {},
): ReplicaFrame {
  const staleItemCount = differing.length;
  const ranges = Array.from({ length: RANGES }, (_, at) => !differing.includes(at));
  const status = {
    role: "peer",
    currentTerm: term(0),
    votedFor: undefined,
    leaderId: undefined,
    vectorCount: 241,
  } as const;
  const leaderless = { staleItemCount, ranges, hints, itemStatuses: parseItemStates(signs) };
  return { ...aReplica(id, { logCells: [], status }), leaderless, ...parts };
}

const tenItems: readonly WrittenItem[] = [
  aWrittenItem(r1, 1, 5),
  aWrittenItem(r2, 2, 5),
  aWrittenItem(r3, 3, 5),
  aWrittenItem(r3, 4, 5, { isDeleted: true }),
  aWrittenItem(r1, 5, 5),
  aWrittenItem(r5, 6, 5),
  aWrittenItem(r4, 7, 4),
  aWrittenItem(r1, 8, 4),
  aWrittenItem(r5, 9, 4),
  aWrittenItem(r2, 10, 3),
];

const partedGroups = [[r1, r2, r3, r5, c1, c2], [r4]];

/**
 * r4 is isolated and lacks three items, two of which have hints. One write is on three of five replicas, and a repair
 * is in flight.
 */
export const leaderlessFive: Frame = aFrame({
  config: aConfig(5, { mode: "leaderless", writeQuorum: 3, readQuorum: 2 }),
  recentWrites: tenItems,
  replicas: [
    aLeaderlessReplica(r1, "=======+++", [], [{ to: r4, count: 1 }]),
    aLeaderlessReplica(r2, "=======+++"),
    aLeaderlessReplica(r3, "======<+++", [4]),
    aLeaderlessReplica(r4, "======+.<.", [1, 10, 13], [{ to: r3, count: 1 }]),
    aLeaderlessReplica(r5, "======+++.", [13], [{ to: r4, count: 1 }]),
  ],
  stripIndices: [],
  leaderships: [],
  groups: partedGroups,
  partitionedAt: millis(4_278),
  disconnectedLinks: cutsBetween(partedGroups),
  clients: [
    aClient(c1, r2, { openRequestCount: 1, last: anOperation(r2, { outcome: "open", endedAt: undefined }) }),
    aClient(c2, r5, {
      openRequestCount: 1,
      last: anOperation(r5, { operation: "search", id: "", outcome: "open", endedAt: undefined }),
    }),
  ],
  flights: [
    aFlight(r2, r5, 0.75, { shape: "copy", term: term(0), writer: r2, entryCount: 1 }),
    aFlight(r5, r2, 0.7, { shape: "probe", term: term(0) }),
    aFlight(r1, r5, 0.5, { shape: "probeReply", term: term(0) }),
    aFlight(r5, r3, 0.35, { shape: "repair", term: term(0), writer: r4, entryCount: 1 }),
    aFlight(r1, r2, 0.4, { shape: "letter", term: term(0), writer: r1, entryCount: 1 }),
    aFlight(r3, r2, 0.5, { shape: "copied", term: term(0), writer: r2 }),
    aFlight(r1, r3, 0.5, { shape: "comparison", term: term(0) }),
  ],
});

/** Two replicas wrote the same item concurrently, an acknowledged write is lost, and r1 is down. */
export const leaderlessTrouble: Frame = aFrame({
  config: aConfig(3, { mode: "leaderless", writeQuorum: 2, readQuorum: 2 }),
  recentWrites: [
    aWrittenItem(r1, 1, 3),
    aWrittenItem(r2, 2, 2, { isDeleted: true }),
    aWrittenItem(r3, 3, 3, { isOverwritten: true }),
    aWrittenItem(r2, 4, 2),
    aWrittenItem(r2, 5, 1),
  ],
  replicas: [
    aLeaderlessReplica(r1, "=<=..", [2, 3, 9], [], { alive: false }),
    aLeaderlessReplica(r2, "=+=++", [], [{ to: r1, count: 3 }]),
    aLeaderlessReplica(r3, "=+=%.", [9]),
  ],
  stripIndices: [],
  leaderships: [],
});

/** `count` replicas of which every third lacks something. */
export function leaderlessCrowd(count: number): Frame {
  const ids = replicaIds(count);
  const away = ids.filter((id) => id % 3 === 0);
  const recentWrites = Array.from({ length: 10 }, (_, at) => {
    const writer = ids[(at * 2) % count] ?? r1;
    return aWrittenItem(writer, at, at < 7 ? count : count - away.length);
  });
  return aFrame({
    virtualNow: seconds(5),
    config: aConfig(count, { mode: "leaderless" }),
    recentWrites,
    replicas: ids.map((id) =>
      id % 3 === 0
        ? aLeaderlessReplica(id, "=======.<.", [id, 8, 12])
        : aLeaderlessReplica(id, "=======+++", [], id % 2 === 0 ? [{ to: r3, count: id }] : []),
    ),
    clients: [aClient(c1, r1), aClient(c2, ids[1] ?? r1)],
    stripIndices: [],
    leaderships: [],
    flights: ids
      .slice(1)
      .map((id) => aFlight(r1, id, 0.5, { shape: "copy", term: term(0), writer: r1, entryCount: 1 })),
  });
}
