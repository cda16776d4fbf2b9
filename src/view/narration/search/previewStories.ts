/** Stories that explain the search panel's preview. Above the panel, a headline has room for about 26 characters. */

import { type ClientId, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { electsLeader, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { type ClusterKind, kindOfCluster } from "../../../model/protocol/config/config.ts";
import type { ReplicaLag } from "../../../model/protocol/search/searchComparison.ts";
import { findApplyDelay, isConnected } from "../../store/clusterSelectors.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { FIXED_BY_CATCH_UP, type MarkedResults } from "../../store/search/markedResults.ts";
import type { SearchMark } from "../../store/search/searchTable.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  canWinElection,
  findReachableReplicas,
  findUnreachableReplicas,
  isReachableByClient,
  isResponsive,
} from "../clusterHealth.ts";
import { findWriteMissedBy } from "../faults/leaderFaultStories.ts";
import { offerNormalSpeed } from "../faults/slowdownStories.ts";
import { assessClientAvailability } from "../leaderless/leaderlessAvailability.ts";
import { findBackloggedWrite, hasBacklog, isSlow, narrateRestoredSpeed } from "../replication/backlogStories.ts";
import {
  createGuaranteesButton,
  createHealButton,
  createIsolateButton,
  createKillButton,
  createRestartButton,
  createResumeButton,
  createSearchButton,
  PLAY_BUTTON,
} from "../storyButtons.ts";
import { offerSpeedUp, type StoryContext, suggestWaitingForWrite, WAIT_FOR_WRITE_NOTE } from "../storyContext.ts";
import { formatClientName, formatReplicaCount, formatWriteCount } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { nameEarlierLossModes } from "../writes/modeResultText.ts";

export interface PreviewContext {
  readonly clientId: ClientId;
  /** The replica that answered, if any. */
  readonly replicaId: ReplicaId | undefined;
  /** True if the user chose this replica instead of the one that the client would query. */
  readonly isReplicaChosen: boolean;
  /** True if the read policy makes the client wait for this replica. */
  readonly mustWait: boolean;
  /** Undefined while the client waits or no replica answers. */
  readonly answer: MarkedResults | undefined;
  /** The number of replicas whose answers a leaderless coordinator merges, if there are several. */
  readonly mergedCount?: number | undefined;
  readonly lag: ReplicaLag | undefined;
  /** A replica that has the correct answer, if the displayed answer is wrong or missing. */
  readonly correctReplicaId: ReplicaId | undefined;
}

interface Propagation {
  /** The replicas that replicate writes to `replica`. */
  readonly sources: (health: ClusterHealth, replica: ReplicaSummary) => readonly ReplicaSummary[];
  /** Describes writes that are not blocked but have not yet reached the replica `replicaName`. */
  readonly describePending: (replicaName: string, lag: ReplicaLag) => string;
  /** True if one of these replicas can accept writes, now or after winning an election. */
  readonly canWrite: (health: ClusterHealth, replicas: readonly ReplicaSummary[]) => boolean;
}

const PROPAGATION: Readonly<Record<ClusterKind, Propagation>> = {
  led: {
    sources: ({ leaders }) => leaders.slice(0, 1),
    describePending: (replicaName, { entries, queued }) =>
      queued === 0
        ? `${replicaName} has ${formatWriteCount(entries)} to apply.`
        : `${replicaName} awaits ${formatWriteCount(queued)}.`,
    canWrite: (health, replicas) =>
      replicas.some(
        (replica) =>
          // A controller may take half a minute to appoint a leader, which is too long to wait for.
          (replica.role === "leader" || (electsLeader(health.config) && canWinElection(health, replica))) &&
          canAcknowledgeWrites(health, replica),
      ),
  },
  leaderless: {
    sources: ({ liveReplicas }, replica) => liveReplicas.filter((candidate) => candidate !== replica),
    describePending: (replicaName, { entries }) => `${replicaName} lacks ${formatWriteCount(entries)}.`,
    canWrite: (health, replicas) =>
      assessClientAvailability(health).some(
        ({ bestCoordinator, canWrite }) =>
          canWrite && replicas.some(({ replicaId }) => replicaId === bestCoordinator?.replicaId),
      ),
  },
};

/** True if acknowledged writes can currently reach this replica. */
function receivesWrites({ health }: StoryContext, replica: ReplicaSummary): boolean {
  return PROPAGATION[kindOfCluster(health.config)]
    .sources(health, replica)
    .some((source) => source === replica || findReachableReplicas(health, source).includes(replica));
}

function describeMissingWrites(context: StoryContext, replica: ReplicaSummary, lag: ReplicaLag): string {
  const replicaName = nameOf(replica.replicaId);
  const lagText = formatWriteCount(lag.entries);
  if (!receivesWrites(context, replica)) return `${replicaName} is missing ${lagText}.`;
  if (!isResponsive(replica)) return `Paused ${replicaName} lacks ${lagText}.`;
  if (findApplyDelay(replica)) return `Lagging ${replicaName} has not applied ${lagText}.`;
  if (isSlow(replica)) return `Slow ${replicaName} lacks ${lagText}.`;
  return PROPAGATION[kindOfCluster(context.config)].describePending(replicaName, lag);
}

/** After a wrong or missing answer, suggests fixing the fault or looking at an up-to-date replica. */
function suggestRepair(
  context: StoryContext,
  { correctReplicaId }: PreviewContext,
  replica?: ReplicaSummary,
): StorySuggestion {
  if (replica?.alive === false) return { button: createRestartButton(replica.replicaId) };
  if (replica?.conditions.paused === true) return { button: createResumeButton(replica.replicaId) };
  if (correctReplicaId !== undefined) return { note: `${nameOf(correctReplicaId)}’s tab has the correct results.` };
  if (context.state.disconnectedLinks.length > 0) return { button: createHealButton() };
  return context.state.isPlaying ? { note: "Choose a tab to see that replica’s own data." } : { button: PLAY_BUTTON };
}

/** Says why the replica cannot answer the client, or returns undefined if it can. */
function explainNoAnswer({ state }: StoryContext, clientId: ClientId, replica: ReplicaSummary): string | undefined {
  if (!isResponsive(replica)) return replica.alive ? "paused" : "down";
  return isConnected(state.disconnectedLinks, clientId, replica.replicaId) ? undefined : "unreachable";
}

/** The story when the client gets no answer, or the replica that the user chose is down. */
function narrateNoAnswer(context: StoryContext, preview: PreviewContext): Story {
  if (preview.isReplicaChosen && preview.replicaId !== undefined) {
    const headline = `${nameOf(preview.replicaId)} is down.`;
    return { headline, reason: "It cannot answer searches.", button: createRestartButton(preview.replicaId) };
  }
  const { clients, replicas } = context.state;
  const homeId = clients.find(({ clientId }) => clientId === preview.clientId)?.homeReplica;
  const replica = replicas.find(({ replicaId }) => replicaId === homeId);
  const headline = `No answer for ${formatClientName(preview.clientId)}.`;
  const next = suggestRepair(context, preview, replica);
  const state = replica && explainNoAnswer(context, preview.clientId, replica);
  if (replica === undefined || state === undefined) {
    return { headline, reason: "The replicas it asks cannot answer right now.", ...next };
  }
  const secondaryButton = offerSpeedUp(context);
  return {
    headline,
    reason: `${nameOf(replica.replicaId)} is ${state}. After a timeout, the client tries another replica.`,
    ...(secondaryButton === undefined ? {} : { secondaryButton }),
    ...next,
  };
}

/** Says whether clients can get the results of a replica that the user chose. No client is looking at them. */
function describeChosenResults({ health, config }: StoryContext, replica: ReplicaSummary): string {
  const replicaName = nameOf(replica.replicaId);
  const results = "These results are stale";
  if (!isReachableByClient(health, replica)) return `${results}, but no client can reach ${replicaName}.`;
  return !hasLeader(config) && config.readQuorum > 1
    ? `${results}, but a client’s search merges the results of ${formatReplicaCount(config.readQuorum)}.`
    : `${results}.`;
}

function narrateWrongAnswer(
  context: StoryContext,
  replica: ReplicaSummary,
  preview: PreviewContext,
  marks: ReadonlySet<SearchMark>,
): Story {
  const replicaName = nameOf(replica.replicaId);
  const next = suggestRepair(context, preview, replica);
  if ([...marks].some((mark) => FIXED_BY_CATCH_UP.has(mark))) {
    const { lag } = preview;
    const restore =
      isSlow(replica) && isResponsive(replica) && receivesWrites(context, replica) && offerNormalSpeed(context);
    return {
      headline: lag === undefined ? `${replicaName} is missing a write.` : describeMissingWrites(context, replica, lag),
      reason: preview.isReplicaChosen ? describeChosenResults(context, replica) : "The client sees stale results.",
      ...(restore ? { question: "What if nothing were slow?", button: restore } : next),
    };
  }
  if (marks.has("lost") || marks.has("atRisk")) {
    const mode = nameEarlierLossModes(context.state);
    const write = mode === undefined ? "An acknowledged write" : `A write from ${mode}`;
    return {
      headline: `${write} ${marks.has("lost") ? "was lost" : "is at risk"}.`,
      reason: preview.isReplicaChosen
        ? describeChosenResults(context, replica)
        : `The client ${marks.has("lost") ? "will keep seeing" : "sees"} stale results.`,
      ...(preview.correctReplicaId === undefined
        ? { question: "Which guarantees still hold?", button: createGuaranteesButton() }
        : next),
    };
  }
  if (marks.has("unsearchable")) {
    return {
      headline: `${replicaName} has not refreshed yet.`,
      reason: "Until then, a write is not searchable.",
      ...(context.state.isPlaying || !isResponsive(replica) ? next : { button: PLAY_BUTTON }),
    };
  }
  return {
    headline: `${replicaName}’s index missed a match.`,
    reason: "It checks only some of the items.",
    ...next,
  };
}

/** True if the workload generates writes and some client can write through one of these replicas. */
function isTakingWrites({ health, state, run }: StoryContext, replicas: readonly ReplicaSummary[]): boolean {
  const canClientReach = state.clients.some(({ clientId }) =>
    replicas.some(({ replicaId }) => isConnected(state.disconnectedLinks, clientId, replicaId)),
  );
  return (
    canClientReach &&
    run.workload.writesPerSecond > 0 &&
    PROPAGATION[kindOfCluster(run.cluster)].canWrite(health, replicas)
  );
}

/** Suggests a next step when the answer is correct despite a partition. */
function suggestDuringPartition(context: StoryContext, replica: ReplicaSummary): StorySuggestion {
  const { health, state } = context;
  const replicaName = nameOf(replica.replicaId);
  const missedWrite = findWriteMissedBy(context, replica);
  if (missedWrite !== undefined && missedWrite.id !== state.query.itemId) {
    const button = createSearchButton("Search for the new write", replica.replicaId, missedWrite.sequence);
    return { question: "What has changed since then?", button };
  }
  const unreachableReplicas = findUnreachableReplicas(health, replica).filter(isResponsive);
  if (missedWrite === undefined && isTakingWrites(context, unreachableReplicas))
    return suggestWaitingForWrite(context, `What will ${replicaName} miss?`, WAIT_FOR_WRITE_NOTE);
  return { question: "What happens when the partition heals?", button: createHealButton() };
}

/** The next suggestion while the displayed answer is right. */
function suggestNextStep(context: StoryContext, replica: ReplicaSummary): StorySuggestion {
  const { health, state } = context;
  const { replicaId } = replica;
  const replicaName = nameOf(replicaId);
  if (health.voterCount === 1)
    return { question: `What can clients do if ${replicaName} dies?`, button: createKillButton(replicaId) };
  const write = findBackloggedWrite(context, replica);
  if (write !== undefined)
    return {
      question: "What about a newer write?",
      button: createSearchButton("Search for the newest write", replicaId, write),
    };
  if (state.disconnectedLinks.length > 0) return suggestDuringPartition(context, replica);
  // The user has just seen a partition hide a product, so do not suggest the same experiment again.
  const isAfterHeal =
    context.history.executedCommands.at(-1)?.command.kind === "heal" && state.query.itemId !== undefined;
  return isAfterHeal
    ? { question: "What else is there to try?", button: { label: "Back to the tour", action: { kind: "closePanel" } } }
    : { question: `What if ${replicaName} is isolated?`, button: createIsolateButton(replicaId, state.clients) };
}

function narrateCorrectAnswer(context: StoryContext, replica: ReplicaSummary, preview: PreviewContext): Story {
  const replicaName = nameOf(replica.replicaId);
  const isAhead = preview.answer?.marks.has("unconfirmed") === true;
  const headline = `${replicaName}’s results are correct.`;
  const restoredSpeedStory = narrateRestoredSpeed(context);
  if (restoredSpeedStory?.subjectId === replica.replicaId && receivesWrites(context, replica))
    return {
      headline: restoredSpeedStory.headline,
      reason: headline,
      button: { label: "Back to the cluster", action: { kind: "closePanel" } },
    };
  return {
    headline,
    reason: isAhead
      ? "They include an unacknowledged write."
      : preview.lag !== undefined &&
          (!receivesWrites(context, replica) || (isSlow(replica) && hasBacklog(context, replica)))
        ? "Its missing writes do not affect them."
        : "Every item in them is up to date.",
    ...suggestNextStep(context, replica),
  };
}

/** Says whether the previewed results are correct and why, and suggests a next step. */
export function narratePreview(context: StoryContext, preview: PreviewContext): Story {
  const { replicaId: id, answer, mustWait, clientId } = preview;
  const replica = context.health.inputs.replicas.find(({ replicaId }) => replicaId === id);
  if (replica !== undefined && mustWait) {
    return {
      headline: `${nameOf(replica.replicaId)} makes ${formatClientName(clientId)} wait.`,
      reason: "It cannot satisfy the read policy yet.",
      ...suggestRepair(context, preview, replica),
    };
  }
  if (replica === undefined || answer === undefined) return narrateNoAnswer(context, preview);
  return answer.isWrong
    ? narrateWrongAnswer(context, replica, preview, answer.marks)
    : narrateCorrectAnswer(context, replica, preview);
}
