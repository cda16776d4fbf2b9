/** Names the settings that the form does not show and that a change cannot keep. */
import { deepEqual } from "../../../../base/equality.ts";
import { readOption } from "../../../../data/scenarios/config/optionPaths.ts";
import { controllerShape } from "../../../../data/scenarios/controller/controllerOptions.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";

type HiddenSetting = readonly [name: string, read: (config: RunConfig) => unknown];

/** These have a field in the form or a check of their own below, or they are part of the database that is replaced. */
const EXEMPT_CONTROLLER_OPTIONS: readonly string[] = [
  "pingInterval",
  "failoverAfter",
  "lease",
  "maxLag",
  "minInSync",
  "region",
  "members",
  "firstMember",
  "oddMembers",
  "minMembers",
  "failsafe",
  "minFollowers",
  "followerTimeout",
  "client",
  "announcesDown",
] satisfies (keyof typeof controllerShape)[];

const OTHER_CONTROLLER_OPTIONS = Object.keys(controllerShape).filter(
  (name) => !EXEMPT_CONTROLLER_OPTIONS.includes(name),
);

const HIDDEN_SETTINGS: readonly HiddenSetting[] = [
  ["the read policy", ({ cluster }) => [cluster.readPolicy, cluster.stalenessBound]],
  ["the safety rules", ({ cluster }) => cluster.rules],
  ["degraded mode", ({ cluster }) => cluster.synchronousDegrades],
  ["the refresh interval", ({ cluster }) => cluster.refreshInterval || undefined],
  ["the leaderless settings", ({ cluster }) => cluster.leaderless],
  ["the membership rules", ({ cluster }) => [cluster.membershipChange, cluster.changeCounts]],
  ["the first leader", ({ cluster }) => cluster.initialLeader],
  ["the minimum in-sync set", ({ cluster }) => cluster.controller?.minInSync],
  ["the controller’s zone", ({ cluster }) => cluster.controller?.region],
  ["the controller’s first leader", ({ cluster }) => cluster.controller?.firstMember],
  ["the metadata’s first leader", ({ cluster }) => cluster.metadata?.firstMember],
  [
    "the controller’s other options",
    ({ cluster: { controller: own } }) =>
      own && [
        ...OTHER_CONTROLLER_OPTIONS.map((name) => readOption(own, name)),
        own.maxLag === own.failoverAfter ? undefined : own.maxLag,
      ],
  ],
  ["the choice of indexed replicas", ({ cluster }) => cluster.searchIndex?.replicas],
  [
    "retries, load balancing and queue options",
    ({ cluster, workload }) => [
      workload.retries,
      workload.retryBackoff,
      workload.retryBudget,
      workload.loadBalancing,
      cluster.queueTimeout,
      cluster.queueOrder,
    ],
  ],
  ["the choice of a replica for each shard’s searches", ({ shards }) => shards?.routing],
  // The default delay follows the network, so only turning hedging on or off is surely the user's choice.
  ["the choice of hedging", ({ workload }) => workload.askAgainAfter > 0],
  ["the number of shards that a search probes", ({ shards }) => shards?.nprobe],
  ["the limit of replicas per machine", ({ shards }) => shards?.room],
];

/** `usual` has the defaults of the former database or mode, which nobody has chosen and so nobody misses. */
export function listDroppedSettings(before: RunConfig, usual: RunConfig, after: RunConfig): readonly string[] {
  const names = HIDDEN_SETTINGS.filter(
    ([, read]) => !deepEqual(read(before), read(usual)) && !deepEqual(read(before), read(after)),
  ).map(([name]) => name);
  const [listed, members] = [before, after].map(({ cluster }) => cluster.controller?.members);
  if (typeof listed === "object" && !deepEqual(listed, members)) names.push("the list of the controller’s members");
  const hadZones = (before.shards?.zones ?? before.cluster.regions).length > 0;
  const [links, kept] = [before.network.overrides.length, after.network.overrides.length];
  if (kept < links)
    names.push(kept === 0 && hadZones ? "the latencies between zones" : "the settings of links that no longer exist");
  const { readQuorum } = before.cluster;
  if (readQuorum !== usual.cluster.readQuorum && readQuorum !== after.cluster.readQuorum)
    names.push("the read quorum R");
  return names;
}
