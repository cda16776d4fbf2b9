/** Describes a replica's state, under the names of the Raft paper where it has them. */
import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { isReplica } from "../../../base/ids.ts";
import { type Micros, NEVER, timeBetween } from "../../../base/units.ts";
import { electsLeader, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import type { InspectedReplica, Inspection } from "../../../model/protocol/inspection/inspection.ts";
import { isStandIn } from "../../../model/protocol/leaderless/standIns.ts";
import type { ReplicaStatus, Role } from "../../../model/protocol/replication/step.ts";
import { displayName } from "../../names/shownNames.ts";
import { findNextIndex } from "../../store/replication/nextIndex.ts";
import {
  type Cell,
  ENTRY_COLUMNS,
  formatMembers,
  type TextTable,
  tabulateRecords,
  VERSION_COLUMNS,
} from "./recordText.ts";

type NamedValue = readonly [name: string, value: Cell];

export interface ReplicaText {
  readonly title: string;
  readonly status: string;
  readonly facts: readonly NamedValue[];
  readonly tables: readonly TextTable[];
}

const ROLES: Readonly<Record<Role, string>> = {
  follower: "follower",
  preCandidate: "pre-candidate",
  candidate: "candidate",
  leader: "leader",
  peer: "leaderless replica",
};

export function formatRole(status: ReplicaStatus | undefined): string | undefined {
  return status && ROLES[status.role];
}

function formatDeadline(deadline: Micros, now: Micros): string {
  return deadline > now ? `in ${formatDuration(timeBetween(now, deadline))}` : "now";
}

function describeProcess(
  { status }: InspectedReplica,
  { process, cluster, at, assignment, address }: Inspection,
): string {
  if (status === undefined) return "Only its disk is left.";
  if (process === "paused") return "It is paused, so its timers and messages wait.";
  if (!hasLeader(cluster)) return "It has no log, term or vote.";
  if (!electsLeader(cluster))
    return `It is ${assignment?.inSync.some((id) => id === address) ? "in" : "outside"} the controller’s in-sync set.`;
  if (status.electionDeadline === NEVER) return "Its election timer is off.";
  return `Its election timer fires ${formatDeadline(status.electionDeadline, at)}.`;
}

function listLogFacts(replica: InspectedReplica, { cluster, at }: Inspection): readonly NamedValue[] {
  const { status, currentTerm, votedFor, snapshotIndex } = replica;
  const lease = status?.timeouts?.find(({ kind }) => kind === "lease");
  const isCampaigning = status?.role === "candidate" || status?.role === "preCandidate";
  return [
    ["currentTerm", currentTerm],
    ["votedFor", electsLeader(cluster) ? formatMembers(votedFor) : undefined],
    ["commitIndex", status?.commitIndex],
    ["lastApplied", status?.lastApplied],
    isCampaigning ? ["votes", formatMembers(...status.votes)] : ["leader", status && formatMembers(status.leaderId)],
    ["waits for", status?.awaited && formatMembers(...status.awaited)],
    ["lease ends", lease && formatDeadline(lease.endsAt, at)],
    ["snapshot", snapshotIndex < 0 ? "none" : snapshotIndex > 0 ? `up to ${snapshotIndex}` : undefined],
  ];
}

function listLogTables({ status, stored, queue }: InspectedReplica): readonly TextTable[] {
  const log = tabulateRecords("Last log entries", ENTRY_COLUMNS, stored);
  if (status?.role !== "leader")
    return [log, tabulateRecords("Queue: entries that it has not confirmed", ENTRY_COLUMNS, queue)];
  const rows = status.progress.map((peer) => [displayName(peer.replicaId), findNextIndex(peer), peer.matchIndex]);
  return [{ title: "Followers", columns: ["Replica", "nextIndex", "matchIndex"], rows }, log];
}

export function describeReplica(inspection: Inspection, item?: FollowedItem): ReplicaText {
  const { replica, address, cluster } = inspection;
  const name = displayName(address);
  if (replica === undefined)
    return { title: name, status: "It does not exist at this point of the run.", facts: [], tables: [] };
  const { status, stored, queue } = replica;
  if (isReplica(address) && isStandIn(cluster, address))
    return {
      title: `${name}, stand-in${status ? "" : ", down"}`,
      status:
        status && inspection.process !== "paused" ? "It stores only hints." : describeProcess(replica, inspection),
      facts: [],
      tables: [tabulateRecords("Hints", ["For", ...VERSION_COLUMNS], queue, item)],
    };
  const facts: readonly NamedValue[] = [
    ...(hasLeader(cluster) ? listLogFacts(replica, inspection) : [["items", status?.vectorCount] as const]),
    ["inbox", status && (status.inboxDepth > 0 ? plural(status.inboxDepth, "input") : "empty")],
    ["waiting reads", status?.waitingReads || undefined],
  ];
  return {
    title: `${name}, ${formatRole(status) ?? "down"}`,
    status: describeProcess(replica, inspection),
    facts: facts.filter(([, value]) => value !== undefined),
    tables: hasLeader(cluster)
      ? listLogTables(replica)
      : [
          tabulateRecords("Newest writes", VERSION_COLUMNS, stored, item),
          tabulateRecords("Hints", ["For", ...VERSION_COLUMNS], queue, item),
        ],
  };
}
