/** Derives what the stage shows for a leaderless replica: stale items, partly replicated writes and stored hints. */

import { plural } from "../../../../base/formatText.ts";
import { isReplica, type ReplicaId } from "../../../../base/ids.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../../../model/protocol/config/effectiveConfig.ts";
import type { FollowedItem } from "../../../../model/protocol/following/followedItem.ts";
import type { Frame, WrittenItem } from "../../../../model/protocol/frame.ts";
import { leaderlessThreshold } from "../../../../model/protocol/replication/quorumRules.ts";
import {
  type ItemStatus,
  type LeaderlessFrame,
  LONG_LAG,
  type ReplicaFrame,
} from "../../../../model/protocol/replication/replicaFrame.ts";
import { displayName } from "../../../names/shownNames.ts";
import { findMemberRoleBeside } from "../../../store/controller/controllerStatusText.ts";
import { formatCount, formatNames } from "../../../store/format.ts";
import { filterVoters, listReplicaIds } from "../../../store/membership/membershipView.ts";
import { describeLag, type LagView } from "./backlogText.ts";
import { coordinatorHue } from "./coordinatorHues.ts";
import type { ItemCellState } from "./itemShapes.ts";
import { listMachineFaults, type MachineFault } from "./machineFaults.ts";
import { describeNonVoter, type NonVoterStatus } from "./membershipIndicators.ts";
import type { RecentItemCell } from "./recentItemsRow.ts";

/** How many replicas have stored a write that is not yet fully replicated. */
export interface ReplicationProgress {
  readonly storedCount: number;
  readonly total: number;
  /** The write quorum. Undefined if only replicas in one region count towards it. */
  readonly writeQuorum: number | undefined;
}

type MetadataRole = Readonly<Record<"words" | "terse" | "spoken", string>>;

export interface LeaderlessViewModel {
  readonly metadataRole?: MetadataRole | undefined;
  readonly name: string;
  readonly isDown: boolean;
  readonly isStandIn: boolean;
  readonly missingCount: number;
  /** Undefined for a stand-in, and for a replica that is joining or removed. */
  readonly lag: LagView | undefined;
  /** For each hash range, whether this replica matches the merged data of all replicas. */
  readonly ranges: readonly boolean[];
  /** Colour number of the replica. */
  readonly hue: number;
  /** The colour of the header. See {@link findUnsettledHue}. */
  readonly unsettledHue: number | undefined;
  /** The name of the coordinator whose colour the header has. */
  readonly unsettledWriter: string | undefined;
  /** A short status such as "down". Empty for a healthy member. */
  readonly state: string;
  /** Describes the last write that the replica coordinated, or the client waiting for its response. */
  readonly lastTask: string;
  readonly replication: ReplicationProgress | undefined;
  /** Hinted writes held for other replicas, if any. */
  readonly hints: { readonly count: number; readonly receivers: string } | undefined;
  readonly note: string;
  readonly cells: readonly RecentItemCell[];
  readonly faults: readonly MachineFault[];
  /** Defined only for a replica that is joining or removed. */
  readonly nonVoter: NonVoterStatus | undefined;
  readonly accessibleName: string;
}

/** Facts about the whole cluster, computed once for each frame. */
interface LeaderlessContext {
  readonly frame: Frame;
  readonly cluster: ClusterConfig;
  readonly writtenItems: readonly WrittenItem[];
  readonly replicaCount: number;
  readonly writeQuorum: number | undefined;
  /** The last write that some replica still lacks. Its item has a frame on every replica. */
  readonly newest: WrittenItem | undefined;
  /** Replicas that are isolated from all others. */
  readonly isolated: ReadonlySet<ReplicaId>;
  /** For each replica that was asked, the name of the client that waits for its answer. */
  readonly waitingClients: ReadonlyMap<ReplicaId, string>;
}

/** Limit of characters for an id in a title. Longer ids are omitted. */
const MAX_ID_LENGTH = 10;

export function buildLeaderlessContext(frame: Frame): LeaderlessContext {
  const { cluster } = frame.config;
  const { recentWrites: written = [] } = frame;
  const replicas = filterVoters(frame.replicas);
  const waitingClients = new Map<ReplicaId, string>();
  for (const { clientId, last } of frame.clients) {
    if (last?.outcome === "open" && (last.operation === "get" || last.operation === "search"))
      waitingClients.set(last.target, displayName(clientId));
  }
  return {
    frame,
    cluster,
    writtenItems: written,
    replicaCount: replicas.length,
    writeQuorum: leaderlessConfigOf(cluster).quorumOf === "all" ? findWriteQuorum(frame) : undefined,
    newest: newestOf(written.filter(({ replicaCount }) => replicaCount < replicas.length)),
    isolated: isolatedReplicas(frame),
    waitingClients,
  };
}

/** W, as it applies without the replicas that quorums leave out. */
export function findWriteQuorum({ config: { cluster }, replicas, metadata }: Frame): number {
  const coordinator = metadata?.connected[0];
  if (coordinator === undefined) return cluster.writeQuorum;
  return leaderlessThreshold(
    cluster,
    coordinator,
    listReplicaIds(filterVoters(replicas)),
    "writeQuorum",
    metadata?.excluded,
  ).needed;
}

/** What the metadata means for a replica: for its box, for a narrow box and for its accessible name. */
function describeMetadataRole(
  { replicaId, alive, status: { conditions } }: ReplicaFrame,
  frame: Frame,
): MetadataRole | undefined {
  if (frame.metadata === undefined) return undefined;
  if (alive && !conditions.paused && conditions.isStarting)
    return {
      words: "still starting",
      terse: "starting",
      spoken: "cannot finish starting without the metadata's leader",
    };
  if (alive && !conditions.paused && conditions.lacksMetadata)
    return { words: "refuses writes", terse: "no writes", spoken: "refuses writes without the metadata's leader" };
  if (frame.metadata.excluded.includes(replicaId))
    return { words: "left out", terse: "left out", spoken: "left out of quorums" };
  if (findMemberRoleBeside(frame, replicaId) !== "leading") return undefined;
  return { words: "leads metadata", terse: "metadata", spoken: "leads the metadata" };
}

function newestOf(items: readonly WrittenItem[]): WrittenItem | undefined {
  const timestampOf = ({ version }: WrittenItem) => version.stamp?.at ?? 0;
  return items.reduce<WrittenItem | undefined>(
    (newest, item) => (newest === undefined || timestampOf(item) >= timestampOf(newest) ? item : newest),
    undefined,
  );
}

/** Beside a followed item's label, the colour of another item's write would seem to contradict it. */
function findFollowedWriter({ copies }: FollowedItem, id: ReplicaId): ReplicaId | undefined {
  const { stamps, applied = [] } = copies.find(({ replicaId }) => replicaId === id) ?? {};
  const isSettled = copies.every((other) => other.applied[0]?.number === applied[0]?.number);
  return isSettled ? undefined : stamps?.at(-1)?.coordinator;
}

function findUnsettledWriter({ itemStatuses }: LeaderlessFrame, items: readonly WrittenItem[]): ReplicaId | undefined {
  return newestOf(items.filter((_, index) => itemStatuses[index] === "newest"))?.version.stamp?.coordinator;
}

/** The colour of the newest write that a replica has and another lacks, so replicas with the same data look alike. */
export function findUnsettledHue(
  peer: LeaderlessFrame,
  writtenItems: readonly WrittenItem[],
  cluster: ClusterConfig,
): number | undefined {
  const writer = findUnsettledWriter(peer, writtenItems);
  return writer === undefined ? undefined : coordinatorHue(writer, cluster);
}

function isolatedReplicas({ disconnectedLinks, replicas }: Frame): ReadonlySet<ReplicaId> {
  const blockedCounts = new Map<ReplicaId, number>();
  for (const { from, to } of disconnectedLinks) {
    if (!isReplica(from) || !isReplica(to)) continue;
    for (const end of [from, to]) blockedCounts.set(end, (blockedCounts.get(end) ?? 0) + 1);
  }
  const linkCount = 2 * (replicas.length - 1);
  return new Set([...blockedCounts].flatMap(([id, count]) => (count >= linkCount ? [id] : [])));
}

export function buildLeaderlessViewModel(
  replica: ReplicaFrame,
  peer: LeaderlessFrame,
  context: LeaderlessContext,
): LeaderlessViewModel {
  const { replicaId, alive } = replica;
  const name = displayName(replicaId);
  const { writtenItems, replicaCount, cluster } = context;
  const ownWrite = newestOf(
    writtenItems.filter(
      ({ version, replicaCount: copies }) => version.stamp?.coordinator === replicaId && copies < replicaCount,
    ),
  );
  const hintCount = peer.hints.reduce((sum, hint) => sum + hint.count, 0);
  const isIsolated = context.isolated.has(replicaId);
  const nonVoter = describeNonVoter(replica, []);
  const { followedItem } = context.frame;
  const writer = followedItem ? findFollowedWriter(followedItem, replicaId) : findUnsettledWriter(peer, writtenItems);
  const isStandIn = replica.membership === "standIn";
  const note = alive
    ? plural(replica.status.vectorCount, "vector")
    : `${formatCount(peer.staleItemCount)} missing on disk`;
  const shownItems = isStandIn ? [] : writtenItems;
  const model = {
    nonVoter,
    name,
    isDown: !alive,
    isStandIn,
    missingCount: peer.staleItemCount,
    lag: nonVoter || isStandIn ? undefined : describeLag(replica.lag, replica.lag >= LONG_LAG),
    ranges: peer.ranges,
    hue: coordinatorHue(replicaId, cluster),
    unsettledHue: writer === undefined ? undefined : coordinatorHue(writer, cluster),
    unsettledWriter: writer === undefined || !alive ? undefined : displayName(writer),
    state: !alive ? "down" : isIsolated ? "isolated" : nonVoter?.isRemoved ? "removed" : nonVoter ? "joining" : "",
    metadataRole: describeMetadataRole(replica, context.frame),
    lastTask: lastTaskOf(replicaId, ownWrite, context),
    replication:
      ownWrite === undefined
        ? undefined
        : { storedCount: ownWrite.replicaCount, total: replicaCount, writeQuorum: context.writeQuorum },
    hints: hintCount === 0 ? undefined : { count: hintCount, receivers: receiversOf(peer) },
    note: isStandIn ? "" : note,
    cells: shownItems.map((item, index) => cellOf(item, peer.itemStatuses[index] ?? "missing", name, context)),
    faults: listMachineFaults(replica),
  };
  return { ...model, accessibleName: accessibleName(model, isIsolated, ownWrite, peer, context) };
}

function lastTaskOf(replicaId: ReplicaId, ownWrite: WrittenItem | undefined, context: LeaderlessContext): string {
  if (ownWrite !== undefined) return ownWrite.id.length > MAX_ID_LENGTH ? "coordinator" : `wrote ${ownWrite.id}`;
  const client = context.waitingClients.get(replicaId);
  return client === undefined ? "" : `serving ${client}`;
}

/** Names the recipients of hints, or counts them if there are more than two: "for r4", "for 3 replicas". */
function receiversOf({ hints }: LeaderlessFrame): string {
  const receivers = hints.filter(({ count: hintCount }) => hintCount > 0).map(({ to }) => displayName(to));
  return `for ${receivers.length > 2 ? `${receivers.length} replicas` : receivers.join(", ")}`;
}

const STATE_DESCRIPTIONS: Readonly<Record<ItemStatus, string>> = {
  everywhere: "every replica has the newest version",
  newest: "has the newest version, but some replicas do not",
  conflict: "has conflicting versions",
  outdated: "has a stale version",
  missing: "does not have it",
};

function cellOf(item: WrittenItem, status: ItemStatus, name: string, context: LeaderlessContext): RecentItemCell {
  const { id, version, replicaCount, isDeleted, isOverwritten } = item;
  const writer = version.stamp?.coordinator;
  const isBelowQuorum = status === "newest" && context.writeQuorum !== undefined && replicaCount < context.writeQuorum;
  const state: ItemCellState = isBelowQuorum ? "taken" : status;
  const statusText = status === "everywhere" ? STATE_DESCRIPTIONS.everywhere : `${name} ${STATE_DESCRIPTIONS[status]}`;
  const itemLabel = item.name === id ? id : `${item.name} (${id})`;
  return {
    id,
    state,
    hue: writer === undefined ? 0 : coordinatorHue(writer, context.cluster),
    isDeleted,
    isOverwritten,
    title: `${itemLabel}${isDeleted ? ", deleted" : ""}: ${statusText}${isOverwritten ? "; an acknowledged write to it was lost" : ""}`,
  };
}

function accessibleName(
  model: Omit<LeaderlessViewModel, "accessibleName">,
  isIsolated: boolean,
  ownWrite: WrittenItem | undefined,
  { ranges, itemStatuses, hints }: LeaderlessFrame,
  context: LeaderlessContext,
): string {
  const parts = [`${model.isStandIn ? "stand-in" : "replica"} ${model.name}`];
  if (model.isDown) parts.push("down");
  if (isIsolated) parts.push("isolated");
  if (model.metadataRole) parts.push(model.metadataRole.spoken);
  if (model.missingCount > 0) parts.push(`missing the newest version of ${plural(model.missingCount, "item")}`);
  else if (!model.isStandIn) parts.push("up to date");
  else if (model.hints === undefined) parts.push("empty");
  const differingCount = ranges.filter((isEqual) => !isEqual).length;
  if (differingCount > 0) parts.push(`differs in ${differingCount} of ${ranges.length} hash ranges`);
  if (ownWrite !== undefined)
    parts.push(
      `coordinated the write of ${ownWrite.id}, now on ${ownWrite.replicaCount} of ${context.replicaCount} replicas`,
    );
  const conflictCount = itemStatuses.filter((status) => status === "conflict").length;
  if (conflictCount > 0) parts.push(`has conflicting versions of ${plural(conflictCount, "item")}`);
  if (model.hints !== undefined) {
    const receivers = hints.filter(({ count: hintCount }) => hintCount > 0).map(({ to }) => to);
    parts.push(`holds ${plural(model.hints.count, "hint")} for ${formatNames(receivers)}`);
  }
  if (model.lag?.isLong) parts.push(`lag ${model.lag.text}`);
  parts.push(...model.faults.map(({ spokenText }) => spokenText));
  return parts.join(", ");
}
