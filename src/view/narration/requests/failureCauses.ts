/** Looks for the reason why clients' requests fail, in the current state of a cluster or of its shards. */

import { formatDuration } from "../../../base/formatTime.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import type { UserCommand } from "../../../model/protocol/commands.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { mayWaitForRefresh } from "../../../model/protocol/config/effectiveConfig.ts";
import { meanLatency } from "../../../model/protocol/network/latency.ts";
import type { FaultConditions } from "../../../model/protocol/replication/step.ts";
import type { RequestKind } from "../../../model/protocol/requests/requests.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { formatList } from "../../store/format.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { type ClusterHealth, canVote, findReachableReplicas } from "../clusterHealth.ts";
import { createCommandButton } from "../storyButtons.ts";
import { hasOrHave, isOrAre } from "../storyPhrases.ts";
import type { StoryButton } from "../storyTypes.ts";
import { findWritableReplicas } from "../writes/writeAvailability.ts";

/** A running replica or, in a sharded cluster, a running machine. */
export interface Host {
  readonly id: ReplicaId;
  readonly name: string;
  readonly conditions: FaultConditions;
  readonly isOverloaded: boolean;
}

export interface CauseInputs {
  readonly run: RunConfig;
  /** The cluster, or each of its shards. */
  readonly groups: readonly ClusterHealth[];
  readonly hosts: readonly Host[];
  /** Ends a crash, a pause or a partition. Undefined if there is none. */
  readonly recovery: StoryButton | undefined;
  /** Undefined if this kind of cluster has no load diagram. */
  readonly showQueuesButton: StoryButton | undefined;
}

export interface FailureCause {
  /** A bottleneck makes requests fail although enough replicas are reachable. */
  readonly kind: "noQuorum" | "partition" | "bottleneck";
  /** True for a fault that is often harmless, and is blamed only for failures that no recent command explains. */
  readonly isUncertain?: true;
  readonly isSlowHost?: true;
  readonly reason: string;
  readonly step: StoryButton | undefined;
  readonly secondaryButton?: StoryButton | undefined;
}

/** A request meets a delay several times, so a delay of this share of its timeout can make it fail. */
export const CRITICAL_DELAY_FRACTION = 0.25;

function findServingReplicas(group: ClusterHealth, kind: RequestKind): readonly ReplicaSummary[] {
  if (kind === "writes") return [...findWritableReplicas(group, "now"), ...findWritableReplicas(group, "next")];
  const leaders = [undefined, ...listReplicaIds([...group.leaders, ...findWritableReplicas(group, "next")])];
  return group.liveReplicas.filter(canVote).filter((replica) => {
    const reachable = listReplicaIds(findReachableReplicas(group, replica).filter(canVote));
    return leaders.some((leader) => group.rules.canRead(replica.replicaId, reachable, leader));
  });
}

function findUnreachable({ run, groups, recovery: step }: CauseInputs, kind: RequestKind): FailureCause | undefined {
  const metadata = groups[0]?.inputs.metadata;
  if (kind === "writes" && metadata !== undefined && metadata.group.leader === undefined)
    return { kind: "noQuorum", reason: "The replicas refuse them while the metadata has no leader.", step };
  const servingGroups = groups.map((group) => ({ ...group.inputs, replicas: findServingReplicas(group, kind) }));
  if (servingGroups.some(({ replicas }) => replicas.length === 0))
    return {
      kind: "noQuorum",
      reason: hasController(run.cluster)
        ? "No replica can serve them at the moment."
        : `Too few replicas are available ${kind === "writes" ? "for a write quorum" : "to answer"}.`,
      step,
    };
  const isIsolated = servingGroups.some(({ clients, disconnectedLinks, replicas }) =>
    clients.some(({ clientId }) =>
      replicas.every(({ replicaId }) => !isConnected(disconnectedLinks, clientId, replicaId)),
    ),
  );
  return isIsolated
    ? {
        kind: "partition",
        reason: "A partition separates at least one client from the replicas that could serve it.",
        step,
      }
    : undefined;
}

const formatHosts = (hosts: readonly Host[]): string => formatList(hosts.map(({ name }) => name));

function createHostCause(
  hosts: readonly Host[],
  fault: string,
  label: string,
  repair: (id: ReplicaId) => UserCommand,
): FailureCause | undefined {
  const [first, ...otherCommands] = hosts.map(({ id }) => repair(id));
  return (
    first && {
      kind: "bottleneck",
      reason: `${formatHosts(hosts)} ${fault}.`,
      step: createCommandButton(label, first, ...otherCommands),
    }
  );
}

function findStalledDisks({ hosts, run }: CauseInputs): FailureCause | undefined {
  const limit = CRITICAL_DELAY_FRACTION * run.workload.clientTimeout;
  if (run.cluster.diskSync >= limit)
    return {
      kind: "bottleneck",
      reason: `Every disk sync takes at least ${formatDuration(run.cluster.diskSync)}.`,
      step: undefined,
    };
  const stalledHosts = hosts.filter(({ conditions }) => conditions.extraDiskSync >= limit);
  const fault = `${hasOrHave(stalledHosts)} a stalled disk, and requests wait for it to sync`;
  return createHostCause(stalledHosts, fault, "Restore disk speed", (replicaId) => ({
    kind: "disk",
    replicaId,
    syncTime: ZERO,
    lies: false,
  }));
}

function findSlowHostCause(hosts: readonly Host[]): FailureCause | undefined {
  const slow = hosts.filter(({ conditions }) => conditions.slowFactor > 1);
  const fault = `${isOrAre(slow)} slow, so requests can queue up there`;
  const cause = createHostCause(slow, fault, "Restore normal speed", (replicaId) => ({
    kind: "slow",
    replicaId,
    factor: 1,
  }));
  return cause && { ...cause, isSlowHost: true };
}

function findOverload({ hosts, recovery, showQueuesButton }: CauseInputs): FailureCause | undefined {
  const overloadedHosts = hosts.filter(({ isOverloaded }) => isOverloaded);
  if (overloadedHosts.length === 0) return undefined;
  return (
    findSlowHostCause(overloadedHosts) ?? {
      kind: "bottleneck",
      reason: "The cluster is overloaded: requests wait too long in its queues.",
      step: recovery ?? showQueuesButton,
      secondaryButton: recovery && showQueuesButton,
    }
  );
}

function findSlowRefresh({ run: { cluster, workload } }: CauseInputs, kind: RequestKind): FailureCause | undefined {
  const { refreshInterval = ZERO } = cluster;
  if (kind !== "searches" || !mayWaitForRefresh(cluster) || refreshInterval < workload.clientTimeout) return undefined;
  const reason = `Searches wait for a refresh, which happens only every ${formatDuration(refreshInterval)}.`;
  return { kind: "bottleneck", reason, step: undefined };
}

function findNetworkCause({ run: { network, workload }, hosts }: CauseInputs): FailureCause | undefined {
  const limit = CRITICAL_DELAY_FRACTION * workload.clientTimeout;
  const links = [network.quality, ...network.overrides.map(({ quality }) => quality)];
  if (links.some(({ latency }) => meanLatency(latency) >= limit))
    return { kind: "bottleneck", reason: "The network is too slow for the clients' timeout.", step: undefined };
  const distantHosts = hosts.filter(({ conditions }) => (conditions.extraLatency ?? 0) >= limit);
  const label = `Bring ${distantHosts.length === 1 ? formatHosts(distantHosts) : "them"} back`;
  const distanceCause = createHostCause(
    distantHosts,
    `${isOrAre(distantHosts)} too far away for the clients' timeout`,
    label,
    (replicaId) => ({
      kind: "distance",
      replicaId,
      extra: ZERO,
    }),
  );
  if (distanceCause !== undefined || links.every(({ loss }) => loss === 0)) return distanceCause;
  return { kind: "bottleneck", isUncertain: true, reason: "The network is dropping messages.", step: undefined };
}

/** Returns undefined if nothing in the current state would keep requests of this kind failing. */
export function findFailureCause(inputs: CauseInputs, kind: RequestKind): FailureCause | undefined {
  const slow = findSlowHostCause(inputs.hosts);
  return (
    findUnreachable(inputs, kind) ??
    findOverload(inputs) ??
    findStalledDisks(inputs) ??
    findSlowRefresh(inputs, kind) ??
    findNetworkCause(inputs) ??
    (slow && { ...slow, isUncertain: true })
  );
}
