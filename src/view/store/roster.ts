/**
 * Three questions about the replicas of a run have different answers once members have changed. How many were there at
 * first: {@link configAtFirst}. Which are present, as members or not: {@link frameNow}. Who votes now: {@link votersAmong}.
 */
import { type Address, isClient, type ReplicaId } from "../../base/ids.ts";
import type { PersonalCommand } from "../../model/protocol/commands.ts";
import { type ClusterConfig, MAX_INTERFACE_REPLICAS, type RunConfig } from "../../model/protocol/config.ts";
import type { Frame, GroupFrame, ReplicaFrame } from "../../model/protocol/frame.ts";
import { clusterOfSize } from "../../model/protocol/inForce.ts";
import { firstMembers, type Members, type Membership } from "../../model/protocol/members.ts";

interface Placed {
  readonly membership?: Membership | undefined;
}

/** True for a replica that has a vote by the last committed configuration. */
export function hasVote({ membership = "voter" }: Placed): boolean {
  return membership === "voter";
}

/** The replicas that vote now. */
export function votersAmong<Replica extends Placed>(replicas: readonly Replica[]): readonly Replica[] {
  return replicas.every(hasVote) ? replicas : replicas.filter(hasVote);
}

/** The settings for so many voters, with regions and links only of the replicas for which `isThere` is true. */
function configAmong(config: RunConfig, voters: number, isThere: (id: ReplicaId) => boolean): RunConfig {
  const { cluster, network } = config;
  const regions = cluster.regions
    .map((region) => ({ ...region, replicas: region.replicas.filter(isThere) }))
    .filter(({ replicas }) => replicas.length > 0);
  const isEnd = (end: Address) => isClient(end) || isThere(end);
  const overrides = network.overrides.filter(({ from, to }) => isEnd(from) && isEnd(to));
  return { ...config, cluster: { ...clusterOfSize(cluster, voters), regions }, network: { ...network, overrides } };
}

/** The settings of a frame for the replicas with which its run began. Another run begins with them. */
export function configAtFirst({ config }: Pick<Frame, "config">): RunConfig {
  const { replicaCount } = config.cluster;
  return configAmong(config, replicaCount, (id) => id <= replicaCount);
}

/** The settings of a cluster in {@link frameNow}. The colours of writers follow from `elders`. */
export type ShownCluster = ClusterConfig & { readonly elders?: GroupFrame["elders"] };

const shown = new WeakMap<object, Pick<Frame, "config" | "replicas">>();

/**
 * The frame as the view reads it: without the replicas that have left, and with the N, W and R of the present voters in
 * its settings. Every replica names the members that it goes by. A store of shards keeps the N that all shards aim at.
 */
export function frameNow<Part extends Pick<Frame, "config" | "replicas" | "group" | "store">>(frame: Part): Part {
  const { config, group, store } = frame;
  if (group === undefined) return frame;
  const known = shown.get(frame);
  if (known !== undefined) return { ...frame, ...known };
  const first = firstMembers(config.cluster.replicaCount);
  const replicas = frame.replicas
    .filter(({ membership }) => membership !== "left")
    .map((replica) => ({ ...replica, status: { ...replica.status, members: replica.status.members ?? first } }));
  const isThere = (id: ReplicaId) => replicas.some(({ replicaId }) => replicaId === id);
  const among = configAmong(config, group.members.voters.length, isThere);
  const cluster: ShownCluster = { ...among.cluster, elders: group.elders };
  const now = { replicas, config: store ? config : { ...among, cluster } };
  shown.set(frame, now);
  return { ...frame, ...now };
}

/** The members among which a replica of {@link frameNow} counts votes and copies. */
export function membersKnownTo({ status }: ReplicaFrame, { replicas }: Pick<Frame, "replicas">): Members {
  return status.members ?? firstMembers(replicas.length);
}

/** The settings with which another run begins: those of now, for the replicas that the open run had at first. */
export function configForNewRun(facts: {
  readonly config: RunConfig | undefined;
  readonly group: { readonly atFirst: RunConfig } | undefined;
}): RunConfig | undefined {
  return facts.group?.atFirst ?? facts.config;
}

/** The reason why the page does not take a command that would give the group too many members; undefined otherwise. */
export function crowdProblem(
  replicas: readonly (Placed & { readonly replicaId: ReplicaId })[],
  command: PersonalCommand,
): string | undefined {
  const members = replicas.filter(({ membership }) => membership !== "removed" && membership !== "left");
  const isNew = (id: ReplicaId) => members.every(({ replicaId }) => replicaId !== id);
  const isOne = command.kind === "addReplica" || command.kind === "replaceReplica";
  const joining = command.kind === "changeMembers" ? command.voters.filter(isNew).length : Number(isOne);
  if (joining === 0 || members.length + joining <= MAX_INTERFACE_REPLICAS) return undefined;
  return `The page takes ${MAX_INTERFACE_REPLICAS} servers at a time. Remove one first.`;
}
