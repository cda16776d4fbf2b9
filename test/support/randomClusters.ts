// Clusters of every protocol for the drill's property tests. Their timeouts are short, so that a run is quick.
import { checkSetup } from "../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { createPicker, type Pick } from "./seededPicker.ts";

function pickController(pick: Pick, replicas: number, waitsForFollowers: boolean) {
  const hasLease = pick(false, false, true);
  return {
    pingInterval: pick("500ms", "1s"),
    failoverAfter: pick("4s", "6s"),
    maxLag: pick("20s", "20s", "3s"),
    detectsDisconnect: pick(true, false),
    ...(hasLease && { lease: "3s", failsafe: pick(false, false, true) }),
    ...pick({}, {}, { members: "shared", leaderTimeout: pick("1s", "4s"), electionTime: pick("500ms", "3s") }),
    ...pick({}, {}, { promotionTime: "2s" }),
    ...pick({}, {}, {}, { client: "sticky" }),
    ...pick({}, {}, {}, { minFollowers: Math.min(1, replicas - 1) }),
    ...(waitsForFollowers
      ? pick({}, { minInSync: Math.min(2, replicas) }, { uncleanElection: true }, { inSyncChanges: "nextLoop" })
      : pick({}, { maxFailoverLag: pick(5, 100) }, { uncleanElection: false }, { handover: "forced" })),
  };
}

function pickCluster(pick: Pick, replicas: number) {
  const quorum = { writeQuorum: Math.min(replicas, pick(1, 2, 3)) };
  const kind = pick("controller", "controller", "controller", "election", "leaderless");
  if (kind === "leaderless")
    return {
      mode: "leaderless",
      ...quorum,
      readQuorum: pick(1, replicas),
      ...pick({}, { metadata: { leaderTimeout: "4s", electionTime: "1s", excludeAfter: pick("0s", "3s", "7s") } }),
    };
  const mode = pick("async", "quorum", "sync");
  const waitsForFollowers = mode === "sync" || (mode === "quorum" && quorum.writeQuorum > 1);
  return {
    mode,
    ...(mode === "quorum" && quorum),
    ...(kind === "controller"
      ? {
          controller: pickController(pick, replicas, waitsForFollowers),
          ...pick({}, {}, {}, { rules: { persistLog: false } }),
        }
      : {
          heartbeatInterval: "250ms",
          electionTimeout: pick(["2s", "3s"], ["4s", "5s"]),
          rules: { preVote: pick(true, false), checkQuorum: pick(true, false) },
          ...pick({}, {}, { predecessorTimeout: "4s" }),
          ...(mode === "sync" && { degrade: pick(true, false) }),
        }),
  };
}

export function createRandomSetup(seed: number): ClusterSetup {
  const pick = createPicker(seed);
  for (;;) {
    const replicas = pick(1, 2, 2, 3, 3, 4);
    const layout = pick("plain", "plain", "plain", "zones", "shards");
    const regions = [
      { name: "east", replicas: ["r1", "r3"].slice(0, Math.ceil(replicas / 2)) },
      { name: "west", replicas: ["r2", "r4"].slice(0, Math.floor(replicas / 2)) },
    ];
    const checked = checkSetup({
      cluster: { replicas, ...pickCluster(pick, replicas), ...(layout === "zones" && { regions }) },
      ...(layout === "shards" && {
        shards: { count: 2, machines: replicas + pick(0, 1), ...(seed % 2 === 0 && { omitAfter: "3s" }) },
      }),
    });
    if (checked.ok) return checked.value;
  }
}
