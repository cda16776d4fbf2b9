/** The stage's replicas, links and clients are one tab stop each. */

import { CONTROLLER } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { undirectedLinkKey } from "../../../layout/stage/stageLayout.ts";
import { holdsItems, isVotingMember, listReplicaIds } from "../../../store/membership/membershipView.ts";

/** The roving tab stop of each group: a replica id, a link key and a client id. */
export interface TabStops {
  readonly replica: number;
  readonly link: string;
  readonly client: number;
}

/** Keeps each tab stop in `previous` that is still on the stage, and otherwise uses the first element of its group. */
export function resolveTabStops(frame: Frame, previous?: TabStops): TabStops {
  const voters = listReplicaIds(frame.replicas.filter((replica) => isVotingMember(replica) || !holdsItems(replica)));
  const clients = frame.clients.map(({ clientId }) => clientId);
  const linkedIds = frame.controller ? [...voters, CONTROLLER] : voters;
  const [a, b] = linkedIds;
  const first = { replica: a ?? 0, link: a && b ? undirectedLinkKey(a, b) : "", client: clients[0] ?? 0 };
  if (previous === undefined) return first;
  const existingIds = new Set<number>([
    ...voters,
    ...listReplicaIds(frame.replicas.filter(({ alive, membership }) => alive && membership !== "left")),
  ]);
  const drawnIds = new Set<number>([...linkedIds, ...clients]);
  return {
    replica: existingIds.has(previous.replica) ? previous.replica : first.replica,
    link: previous.link.split("-").every((end) => drawnIds.has(Number(end))) ? previous.link : first.link,
    client: clients.some((id) => id === previous.client) ? previous.client : first.client,
  };
}
