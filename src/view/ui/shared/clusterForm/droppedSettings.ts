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
  ["the stand-ins", ({ cluster }) => cluster.standIns],
  ["the membership rules", ({ cluster }) => [cluster.membershipChange, cluster.changeCounts]],
  ["the first leader", ({ cluster }) => cluster.initialLeader],
  ["the minimum in-sync set", ({ cluster }) => cluster.controller?.minInSync],
  ["the controller’s zone", ({ cluster }) => cluster.controller?.region],
  ["the controller’s first leader", ({ cluster }) => cluster.controller?.firstMember],
  ["the metadata’s first leader", ({ cluster }) => cluster.metadata?.firstMember],
  [
    "the controller’s other options",
    ({ cluster: { controller } }) =>
      controller && [
        ...OTHER_CONTROLLER_OPTIONS.map((name) => readOption(controller, name)),
        controller.maxLag === controller.failoverAfter ? undefined : controller.maxLag,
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

/** `defaults` has the defaults of the former database or mode, which nobody has chosen and so nobody misses. */
export function listDroppedSettings(previous: RunConfig, defaults: RunConfig, next: RunConfig): readonly string[] {
  const names = HIDDEN_SETTINGS.filter(
    ([, readSetting]) =>
      !deepEqual(readSetting(previous), readSetting(defaults)) && !deepEqual(readSetting(previous), readSetting(next)),
  ).map(([name]) => name);
  const [oldMembers, members] = [previous, next].map(({ cluster }) => cluster.controller?.members);
  if (typeof oldMembers === "object" && !deepEqual(oldMembers, members))
    names.push("the list of the controller’s members");
  const hadZones = (previous.shards?.zones ?? previous.cluster.regions).length > 0;
  const [links, keptLinks] = [previous.network.overrides.length, next.network.overrides.length];
  if (keptLinks < links)
    names.push(
      keptLinks === 0 && hadZones ? "the latencies between zones" : "the settings of links that no longer exist",
    );
  const { readQuorum } = previous.cluster;
  if (readQuorum !== defaults.cluster.readQuorum && readQuorum !== next.cluster.readQuorum)
    names.push("the read quorum R");
  return names;
}
