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
function isWrong({ truth, standing }: SearchComparison, answer: ReplicaAnswer): boolean {
  const { alive, neighbours, unconfirmed = [], replaced = [], unsearchable = [] } = answer;
  if (!alive) return false;
  const isOld = neighbours.some(({ id, version }) => {
    const known = standing.find((one) => one.id === id);
    if (known === undefined || unsearchable.includes(id)) return false;
    const order = replaced.includes(id) ? -1 : compareVersions(version, known.version);
    return order < 0 || (order === 0 && known.deleted);
  });
  const isAbsent = ({ id }: JudgedNeighbour) => neighbours.every((neighbour) => neighbour.id !== id);
  // An item that awaits a refresh can also displace items that the replica has.
  const excused =
    unsearchable.length === 0 ? unconfirmed : [...unconfirmed, ...unsearchable, ...(answer.unanswered ?? [])];
  return isOld || truth.some((item) => isAbsent(item) && !excused.includes(item.id));
}

/** True if a client asks the isolated `replica`, and the read policy is certain to let it answer. */
function answersClient({ facts, config, health }: StoryContext, replica: ReplicaSummary): boolean {
  const beyond = findUnreachableReplicas(health, replica);
  const own = facts.clients.filter(
    ({ clientId, home }) => home === replica.replicaId && isConnected(facts.cuts, clientId, home),
  );
  if (own.length === 0 || !canVote(replica)) return false;
  switch (effectiveReadPolicy(config)) {
    case "any":
      return true;
    case "leader":
      return (
        replica.role === "leader" &&
        own.some(({ clientId }) => beyond.every(({ replicaId }) => !isConnected(facts.cuts, clientId, replicaId)))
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
  { facts, past, health }: StoryContext,
  replica: ReplicaSummary,
  { at }: SearchComparison,
): boolean {
  const side = findReachableReplicas(health, replica);
  const isSealed = findUnreachableReplicas(health, replica).every((outside) =>
    side.every((inside) => facts.cuts.some(({ from, to }) => from === outside.replicaId && to === inside.replicaId)),
  );
  // During playback, results can be slightly newer than the last frame.
  const isRewound = at > facts.virtualNow && facts.virtualNow < facts.travelled.end;
  return isSealed && !isRewound && replica.lagEntries > 0 && past.done.every(({ event }) => event.at <= at);
}

export function narrateStaleAnswer(context: StoryContext, replica: ReplicaSummary): Story | undefined {
  const { comparison, query, replicas, cuts } = context.facts;
  const { replicaId } = replica;
  if (query.vector === undefined || comparison === undefined) return undefined;
  if (!answersClient(context, replica) || !isStillValid(context, replica, comparison)) return undefined;
  const answer = getAnswerViaReplica(comparison, { replicas, cuts, config: context.run }, replicaId);
  if (answer === undefined || !isWrong(comparison, answer)) return undefined;
  const who = nameOf(replicaId);
  return {
    explains: "someFailures",
    about: replicaId,
    sentence: `${who} is serving stale data without knowing it.`,
    reason: "A stale (out-of-date) result looks exactly like a fresh one.",
    question: `What brings ${who} up to date?`,
    step: createHealButton(),
  };
}
