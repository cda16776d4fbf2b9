/** A region's menu: what the region holds, then Kill, Isolate and Restore. */

import { electsLeader, hasLeader } from "../../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, Region } from "../../../../../model/protocol/config/config.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import {
  assessClusterHealth,
  canVote,
  findReachableReplicas,
  hasElectionQuorum,
  isResponsive,
} from "../../../../narration/clusterHealth.ts";
import { formatReplicaNames } from "../../../../narration/storyPhrases.ts";
import {
  isRegionIsolated,
  listControllerMachines,
  listIsolateCommands,
  listKillCommands,
  listRestoreCommands,
  splitByRegion,
} from "../../../../store/faults/regionCommands.ts";
import { listReplicaIds } from "../../../../store/membership/membershipView.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import type { MenuGroup } from "./menuEntry.ts";

function findRegion(name: string, { config }: ViewState): Region | undefined {
  return config?.cluster.regions.find((region) => region.name === name);
}

/** What the largest connected group outside the region could do alone. */
function describeRemainingReplicas(region: Region, state: ViewState, cluster: ClusterConfig): string {
  const health = assessClusterHealth(state, cluster);
  const voters = health.liveReplicas.filter(
    (replica) => canVote(replica) && !region.replicas.includes(replica.replicaId),
  );
  const sides = voters.map((voter) =>
    findReachableReplicas(health, voter).filter((replica) => voters.includes(replica)),
  );
  const [rest = []] = sides.toSorted((a, b) => b.length - a.length);
  const countText = `Without it, ${rest.length} of ${health.voterCount} replicas can work together`;
  const canWrite = sides.map(listReplicaIds).some((ids) => ids.some((id) => health.rules.canAcknowledge(id, ids)));
  // With a controller, the outcome depends on the in-sync set and not on a count.
  if (!electsLeader(cluster))
    return hasLeader(cluster) ? `${countText}.` : `${countText}: ${canWrite ? "enough" : "too few"} for a write.`;
  if (!hasElectionQuorum(health, rest)) return `${countText}: no majority.`;
  return `${countText}: a majority${canWrite ? "" : ", but too few for a write"}.`;
}

export function describeRegion(name: string, state: ViewState): string | undefined {
  const region = findRegion(name, state);
  if (region === undefined || state.config === undefined) return undefined;
  const { inside } = splitByRegion(state, region);
  const part = state.controller?.group === undefined ? "the controller" : "part of the controller";
  return [
    `This region holds ${formatReplicaNames(inside)} (${inside.filter(isResponsive).length} of ${inside.length} running).`,
    listControllerMachines(state, region).length > 0 ? `It also holds ${part}.` : [],
    isRegionIsolated(state, region) ? "It is isolated." : [],
    describeRemainingReplicas(region, state, state.config.cluster),
  ]
    .flat()
    .join(" ");
}

const ACTIONS = [
  {
    id: "kill",
    name: "Kill",
    list: listKillCommands,
    note: "Crash every replica in the region",
    unavailableReason: "It is already down.",
  },
  {
    id: "isolate",
    name: "Isolate",
    list: listIsolateCommands,
    note: "Disconnect the region with its clients",
    unavailableReason: "It reaches no other region.",
  },
  {
    id: "restart",
    name: "Restore",
    list: listRestoreCommands,
    note: "Restart and reconnect the region",
    unavailableReason: "There is nothing to restore.",
  },
];

export function buildRegionMenu(regionName: string, state: ViewState): readonly MenuGroup[] {
  const region = findRegion(regionName, state);
  if (region === undefined) return [];
  return [
    ACTIONS.map(({ list, unavailableReason, ...entry }) => ({
      ...entry,
      unavailableReason: list(state, region).length === 0 ? unavailableReason : undefined,
      perform: intention(async (turn) => {
        const [first, ...extraCommands] = list(turn.store.getState(), region);
        if (first === undefined) turn.refuse(unavailableReason);
        else await dispatchCommand(turn, first, { extraCommands, name: `${entry.name} ${regionName}` });
      }),
    })),
  ];
}
