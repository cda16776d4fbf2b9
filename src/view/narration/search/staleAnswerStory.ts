/** The story when the user's search has shown that an isolated replica gives its client stale results. */
import { nameOf } from "../../../base/ids.ts";
import { effectiveReadPolicy } from "../../../model/protocol/config/effectiveConfig.ts";
import { compareVersions } from "../../../model/protocol/item.ts";
import type {
  JudgedNeighbour,
  ReplicaAnswer,
  SearchComparison,
} from "../../../model/protocol/search/searchComparison.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { getAnswerViaReplica } from "../../store/search/clientResults.ts";
import { canVote, findReachableReplicas, findUnreachableReplicas } from "../clusterHealth.ts";
import { createHealButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";

/** True if the partition made the answer wrong. The next refresh corrects unsearchable items even during a partition. */
function isWrong({ trueNearest, latestItems }: SearchComparison, answer: ReplicaAnswer): boolean {
  const { alive, neighbours, unconfirmed = [], replaced = [], unsearchable = [] } = answer;
  if (!alive) return false;
  const hasOutdatedHit = neighbours.some(({ id, version }) => {
    const knownItem = latestItems.find((item) => item.id === id);
    if (knownItem === undefined || unsearchable.includes(id)) return false;
    const comparison = replaced.includes(id) ? -1 : compareVersions(version, knownItem.version);
    return comparison < 0 || (comparison === 0 && knownItem.deleted);
  });
  const isAbsent = ({ id }: JudgedNeighbour) => neighbours.every((neighbour) => neighbour.id !== id);
  // An item that awaits a refresh can also displace items that the replica has.
  const excusedIds =
    unsearchable.length === 0 ? unconfirmed : [...unconfirmed, ...unsearchable, ...(answer.unanswered ?? [])];
  return hasOutdatedHit || trueNearest.some((item) => isAbsent(item) && !excusedIds.includes(item.id));
}

/** True if a client asks the isolated `replica`, and the read policy is certain to let it answer. */
function answersClient({ state, config, health }: StoryContext, replica: ReplicaSummary): boolean {
  const unreachableReplicas = findUnreachableReplicas(health, replica);
  const connectedClients = state.clients.filter(
    ({ clientId, homeReplica }) =>
      homeReplica === replica.replicaId && isConnected(state.disconnectedLinks, clientId, homeReplica),
  );
  if (connectedClients.length === 0 || !canVote(replica)) return false;
  switch (effectiveReadPolicy(config)) {
    case "any":
      return true;
    case "leader":
      return (
        replica.role === "leader" &&
        connectedClients.some(({ clientId }) =>
          unreachableReplicas.every(({ replicaId }) => !isConnected(state.disconnectedLinks, clientId, replicaId)),
        )
      );
    case "quorum":
      return health.rules.canRead(
        replica.replicaId,
        listReplicaIds(findReachableReplicas(health, replica).filter(canVote)),
      );
    case "session":
    case "monotonic":
    case "bounded":
    case "linearizable":
      return false;
  }
}

/** Results are refreshed only while they are visible. They stay valid as long as no write can reach `replica`. */
function isStillValid(
  { state, history, health }: StoryContext,
  replica: ReplicaSummary,
  { at }: SearchComparison,
): boolean {
  const reachableReplicas = findReachableReplicas(health, replica);
  const isFullyIsolated = findUnreachableReplicas(health, replica).every((outsider) =>
    reachableReplicas.every((insider) =>
      state.disconnectedLinks.some(({ from, to }) => from === outsider.replicaId && to === insider.replicaId),
    ),
  );
  // During playback, results can be slightly newer than the last frame.
  const isRewound = at > state.virtualNow && state.virtualNow < state.extent.end;
  return (
    isFullyIsolated &&
    !isRewound &&
    replica.lagEntries > 0 &&
    history.executedCommands.every(({ event }) => event.at <= at)
  );
}

export function narrateStaleAnswer(context: StoryContext, replica: ReplicaSummary): Story | undefined {
  const { comparison, query, replicas, disconnectedLinks } = context.state;
  const { replicaId } = replica;
  if (query.vector === undefined || comparison === undefined) return undefined;
  if (!answersClient(context, replica) || !isStillValid(context, replica, comparison)) return undefined;
  const answer = getAnswerViaReplica(comparison, { replicas, disconnectedLinks, config: context.run }, replicaId);
  if (answer === undefined || !isWrong(comparison, answer)) return undefined;
  const replicaName = nameOf(replicaId);
  return {
    explainedFailures: "someFailures",
    subjectId: replicaId,
    headline: `${replicaName} is serving stale data without knowing it.`,
    reason: "A stale (out-of-date) result looks exactly like a fresh one.",
    question: `What brings ${replicaName} up to date?`,
    button: createHealButton(),
  };
}
