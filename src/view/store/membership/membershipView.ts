/**
 * After a membership change, "the replicas" can mean three things: those the run started with
 * ({@link getInitialMembersConfig}), those present now ({@link withCurrentMembers}), or the current voters
 * ({@link filterVoters}).
 */
import { type Address, isReplica, type ReplicaId } from "../../../base/ids.ts";
import type { UserCommand } from "../../../model/protocol/commands.ts";
import { type ClusterConfig, MAX_UI_REPLICAS, type RunConfig } from "../../../model/protocol/config/config.ts";
import { clusterOfSize } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Frame, MembershipFrame } from "../../../model/protocol/frame.ts";
import { initialMembers, type Members, type Membership } from "../../../model/protocol/membership/membership.ts";
import type { ReplicaFrame } from "../../../model/protocol/replication/replicaFrame.ts";

interface HasMembership {
  readonly membership?: Membership | undefined;
}

/** True if the replica is a voter in the last committed configuration. */
export function isVotingMember({ membership = "voter" }: HasMembership): boolean {
  return membership === "voter";
}

/** False for a stand-in, which has only hints, and so nothing to read, search or index. */
export function holdsItems({ membership }: HasMembership): boolean {
  return membership !== "standIn";
}

export function filterVoters<Replica extends HasMembership>(replicas: readonly Replica[]): readonly Replica[] {
  return replicas.every(isVotingMember) ? replicas : replicas.filter(isVotingMember);
}

export function listReplicaIds(replicas: readonly { readonly replicaId: ReplicaId }[]): readonly ReplicaId[] {
  return replicas.map(({ replicaId }) => replicaId);
}

/** Resizes the configuration to `voters`, keeping regions and links only for replicas that satisfy `isThere`. */
function restrictConfig(config: RunConfig, voters: number, isThere: (id: ReplicaId) => boolean): RunConfig {
  const { cluster, network } = config;
  const regions = cluster.regions
    .map((region) => ({ ...region, replicas: region.replicas.filter(isThere) }))
    .filter(({ replicas }) => replicas.length > 0);
  const isEnd = (end: Address) => !isReplica(end) || isThere(end);
  const overrides = network.overrides.filter(({ from, to }) => isEnd(from) && isEnd(to));
  return { ...config, cluster: { ...clusterOfSize(cluster, voters), regions }, network: { ...network, overrides } };
}

/** The frame's settings, restricted to the replicas that the run started with. */
export function getInitialMembersConfig({ config }: Pick<Frame, "config">): RunConfig {
  const { replicaCount } = config.cluster;
  return restrictConfig(config, replicaCount, (id) => id <= replicaCount);
}

/**
 * The cluster settings returned by {@link withCurrentMembers}. `existingAtJoin` determines the colour of each writer.
 */
export type DisplayedClusterConfig = ClusterConfig & { readonly existingAtJoin?: MembershipFrame["existingAtJoin"] };

const cache = new WeakMap<object, Pick<Frame, "config" | "replicas">>();

/**
 * Prepares a frame for display: drops replicas that have left, sets N, W and R for the current voters, and fills in
 * each replica's view of the membership. A sharded cluster keeps its target N.
 */
export function withCurrentMembers<Part extends Pick<Frame, "config" | "replicas" | "membership" | "sharded">>(
  frame: Part,
): Part {
  const { config, membership: group, sharded } = frame;
  if (group === undefined) return frame;
  const cached = cache.get(frame);
  if (cached !== undefined) return { ...frame, ...cached };
  const first = initialMembers(config.cluster.replicaCount);
  const replicas = frame.replicas
    .filter(({ membership }) => membership !== "left")
    .map((replica) => ({ ...replica, status: { ...replica.status, members: replica.status.members ?? first } }));
  const isThere = (id: ReplicaId) => replicas.some(({ replicaId }) => replicaId === id);
  const among = restrictConfig(config, group.members.voters.length, isThere);
  const cluster: DisplayedClusterConfig = { ...among.cluster, existingAtJoin: group.existingAtJoin };
  const now = { replicas, config: sharded ? config : { ...among, cluster } };
  cache.set(frame, now);
  return { ...frame, ...now };
}

/** The membership that this replica uses to count votes and acknowledgements. */
export function membersKnownTo({ status }: ReplicaFrame, { replicas }: Pick<Frame, "replicas">): Members {
  return status.members ?? initialMembers(replicas.length);
}

/** A new run starts with the current settings and the original set of replicas or machines. */
export function configForNewRun(facts: {
  readonly sharded?: Frame["sharded"];
  readonly config: RunConfig | undefined;
  readonly membership: { readonly initialConfig: RunConfig } | undefined;
}): RunConfig | undefined {
  return facts.sharded?.runConfig ?? facts.membership?.initialConfig ?? facts.config;
}

/** Returns an error message if the command would exceed the UI's replica limit. */
export function replicaLimitError(
  replicas: readonly (HasMembership & { readonly replicaId: ReplicaId })[],
  command: UserCommand,
): string | undefined {
  const members = replicas.filter(({ membership }) => membership !== "removed" && membership !== "left");
  const isNew = (id: ReplicaId) => members.every(({ replicaId }) => replicaId !== id);
  const isOne = command.kind === "addReplica" || command.kind === "replaceReplica";
  const joinCount = command.kind === "changeMembers" ? command.voters.filter(isNew).length : Number(isOne);
  if (joinCount === 0 || members.length + joinCount <= MAX_UI_REPLICAS) return undefined;
  return `The browser version supports up to ${MAX_UI_REPLICAS} replicas. Remove one first.`;
}
