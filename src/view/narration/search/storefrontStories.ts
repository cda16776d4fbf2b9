/** Stories that explain the search panel's preview. Above the panel, a headline has room for about 26 characters. */

import { type ClientId, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { electsLeader, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { type ClusterKind, kindOfCluster } from "../../../model/protocol/config/config.ts";
import type { ReplicaLag } from "../../../model/protocol/search/searchComparison.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import type { SearchMark } from "../../store/search/searchTable.ts";
import { FIXED_BY_CATCH_UP, type StorefrontResults } from "../../store/search/storefrontResults.ts";
import { classifyLosses } from "../../store/writes/lostWrites.ts";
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

/** What the preview shows. */
export interface StorefrontContext {
  readonly shop: ClientId;
  /** The replica that answered, if any. */
  readonly server: ReplicaId | undefined;
  /** True if the user chose this replica instead of the one that the client would query. */
  readonly isInstead: boolean;
  /** True if the read policy makes the client wait for this replica. */
  readonly waits: boolean;
  /** Undefined while the client waits or no replica answers. */
  readonly answer: StorefrontResults | undefined;
  /** The number of replicas whose answers a leaderless coordinator merges, if there are several. */
  readonly merged?: number | undefined;
  readonly behind: ReplicaLag | undefined;
  /** A replica that has the correct answer, if the displayed answer is wrong or missing. */
  readonly better: ReplicaId | undefined;
}

interface Propagation {
  /** The replicas that replicate writes to `server`. */
  readonly sources: (health: ClusterHealth, server: ReplicaSummary) => readonly ReplicaSummary[];
  /** Describes writes that are not blocked but have not yet reached the replica `who`. */
  readonly notYet: (who: string, behind: ReplicaLag) => string;
  /** True if one of these replicas can accept writes, now or after winning an election. */
  readonly canSave: (health: ClusterHealth, servers: readonly ReplicaSummary[]) => boolean;
}

const PROPAGATION: Readonly<Record<ClusterKind, Propagation>> = {
  led: {
    sources: ({ leaders }) => leaders.slice(0, 1),
    notYet: (who, { entries, queued }) =>
      queued === 0 ? `${who} has ${formatWriteCount(entries)} to apply.` : `${who} awaits ${formatWriteCount(queued)}.`,
    canSave: (health, servers) =>
      servers.some(
        (one) =>
          // A controller may take half a minute to appoint a leader, which is too long to wait for.
          (one.role === "leader" || (electsLeader(health.config) && canWinElection(health, one))) &&
          canAcknowledgeWrites(health, one),
      ),
  },
  leaderless: {
    sources: ({ alive }, server) => alive.filter((one) => one !== server),
    notYet: (who, { entries }) => `${who} lacks ${formatWriteCount(entries)}.`,
    canSave: (health, servers) =>
      assessClientAvailability(health).some(
        ({ best, canSave }) => canSave && servers.some(({ replicaId }) => replicaId === best?.replicaId),
      ),
  },
};

/** True if acknowledged writes can currently reach this replica. */
function receivesWrites({ health }: StoryContext, server: ReplicaSummary): boolean {
  return PROPAGATION[kindOfCluster(health.config)]
    .sources(health, server)
    .some((source) => source === server || findReachableReplicas(health, source).includes(server));
}

function describeMissingWrites(context: StoryContext, server: ReplicaSummary, behind: ReplicaLag): string {
  const who = nameOf(server.replicaId);
  const all = formatWriteCount(behind.entries);
  if (!receivesWrites(context, server)) return `${who} is missing ${all}.`;
  if (!isResponsive(server)) return `Paused ${who} lacks ${all}.`;
  if (isSlow(server)) return `Slow ${who} lacks ${all}.`;
  return PROPAGATION[kindOfCluster(context.config)].notYet(who, behind);
}

/** After a wrong or missing answer, suggests fixing the fault or looking at an up-to-date replica. */
function suggestRepair(context: StoryContext, { better }: StorefrontContext, server?: ReplicaSummary): StorySuggestion {
  if (server?.alive === false) return { step: createRestartButton(server.replicaId) };
  if (server?.conditions.paused === true) return { step: createResumeButton(server.replicaId) };
  if (better !== undefined) return { note: `${nameOf(better)}’s tab has the correct results.` };
  if (context.facts.cuts.length > 0) return { step: createHealButton() };
  return context.facts.playing ? { note: "Choose a tab to see that replica’s own data." } : { step: PLAY_BUTTON };
}

/** Says why the replica cannot answer the client, or returns undefined if it can. */
function whySilent({ facts }: StoryContext, shop: ClientId, server: ReplicaSummary): string | undefined {
  if (!isResponsive(server)) return server.alive ? "paused" : "down";
  return isConnected(facts.cuts, shop, server.replicaId) ? undefined : "unreachable";
}

/** The story when the client gets no answer, or the replica that the user chose is down. */
function narrateNoAnswer(context: StoryContext, watching: StorefrontContext): Story {
  if (watching.isInstead && watching.server !== undefined) {
    const sentence = `${nameOf(watching.server)} is down.`;
    return { sentence, reason: "It cannot answer searches.", step: createRestartButton(watching.server) };
  }
  const { clients, replicas } = context.facts;
  const home = clients.find(({ clientId }) => clientId === watching.shop)?.home;
  const server = replicas.find(({ replicaId }) => replicaId === home);
  const sentence = `No answer for ${formatClientName(watching.shop)}.`;
  const next = suggestRepair(context, watching, server);
  const state = server && whySilent(context, watching.shop, server);
  if (server === undefined || state === undefined) {
    return { sentence, reason: "The replicas it asks cannot answer right now.", ...next };
  }
  const more = offerSpeedUp(context);
  return {
    sentence,
    reason: `${nameOf(server.replicaId)} is ${state}. After a timeout, the client tries another replica.`,
    ...(more === undefined ? {} : { more }),
    ...next,
  };
}

/** Says whether clients can get the results of a replica that the user chose. No customer is looking at them. */
function describeChosenResults(
  { health, config }: StoryContext,
  server: ReplicaSummary,
  flaw: "stale" | "wrong",
): string {
  const who = nameOf(server.replicaId);
  const results = `These results are ${flaw}`;
  if (!isReachableByClient(health, server)) return `${results}, but no client can reach ${who}.`;
  return !hasLeader(config) && config.readQuorum > 1
    ? `${results}, but a client’s search merges the results of ${formatReplicaCount(config.readQuorum)}.`
    : `${results}.`;
}

function narrateWrongAnswer(
  context: StoryContext,
  server: ReplicaSummary,
  watching: StorefrontContext,
  marks: ReadonlySet<SearchMark>,
): Story {
  const who = nameOf(server.replicaId);
  const next = suggestRepair(context, watching, server);
  if ([...marks].some((mark) => FIXED_BY_CATCH_UP.has(mark))) {
    const { behind } = watching;
    const restore =
      isSlow(server) && isResponsive(server) && receivesWrites(context, server) && offerNormalSpeed(context);
    return {
      sentence: behind === undefined ? `${who} is missing a write.` : describeMissingWrites(context, server, behind),
      reason: watching.isInstead ? describeChosenResults(context, server, "stale") : "The customer sees stale results.",
      ...(restore ? { question: "What if nothing were slow?", step: restore } : next),
    };
  }
  if (marks.has("lost")) {
    const mode = nameEarlierLossModes(context.facts);
    const write = mode === undefined ? "An acknowledged write" : `A write from ${mode}`;
    return {
      sentence: `${write} ${classifyLosses(context.facts).pending > 0 ? "will be rolled back" : "was lost"}.`,
      reason: watching.isInstead
        ? describeChosenResults(context, server, "wrong")
        : "The customer will keep seeing wrong results.",
      ...(watching.better === undefined
        ? { question: "Which guarantees still hold?", step: createGuaranteesButton() }
        : next),
    };
  }
  if (marks.has("unsearchable")) {
    return {
      sentence: `${who} has not refreshed yet.`,
      reason: "Until then, a write is not searchable.",
      ...(context.facts.playing || !isResponsive(server) ? next : { step: PLAY_BUTTON }),
    };
  }
  return {
    sentence: `${who}’s index missed a match.`,
    reason: "It checks only some of the products.",
    ...next,
  };
}

/** True if the workload generates writes and some client can write through one of these replicas. */
function isTakingWrites({ health, facts, run }: StoryContext, servers: readonly ReplicaSummary[]): boolean {
  const isAsked = facts.clients.some(({ clientId }) =>
    servers.some(({ replicaId }) => isConnected(facts.cuts, clientId, replicaId)),
  );
  return (
    isAsked && run.workload.writesPerSecond > 0 && PROPAGATION[kindOfCluster(run.cluster)].canSave(health, servers)
  );
}

/** Suggests a next step when the answer is correct despite a partition. */
function suggestDuringPartition(context: StoryContext, server: ReplicaSummary): StorySuggestion {
  const { health, facts } = context;
  const who = nameOf(server.replicaId);
  const unheard = findWriteMissedBy(context, server);
  if (unheard !== undefined && unheard.id !== facts.question.itemId) {
    const step = createSearchButton("Search for the new write", server.replicaId, unheard.sequence);
    return { question: "What has changed since then?", step };
  }
  const beyond = findUnreachableReplicas(health, server).filter(isResponsive);
  if (unheard === undefined && isTakingWrites(context, beyond))
    return suggestWaitingForWrite(context, `What will ${who} miss?`, WAIT_FOR_WRITE_NOTE);
  return { question: "What happens when the partition heals?", step: createHealButton() };
}

/** The next suggestion while the displayed answer is right. */
function suggestNextStep(context: StoryContext, server: ReplicaSummary): StorySuggestion {
  const { health, facts } = context;
  const { replicaId } = server;
  const who = nameOf(replicaId);
  if (health.total === 1) return { question: `What can clients do if ${who} dies?`, step: createKillButton(replicaId) };
  const write = findBackloggedWrite(context, server);
  if (write !== undefined)
    return {
      question: "What about a newer write?",
      step: createSearchButton("Search for the newest write", replicaId, write),
    };
  if (facts.cuts.length > 0) return suggestDuringPartition(context, server);
  // The user has just seen a partition hide a product, so do not suggest the same experiment again.
  const isTold = context.past.done.at(-1)?.command.kind === "heal" && facts.question.itemId !== undefined;
  return isTold
    ? { question: "What else is there to try?", step: { label: "Back to the tour", action: { kind: "closePanel" } } }
    : { question: `What if ${who} is isolated?`, step: createIsolateButton(replicaId, facts.clients) };
}

function narrateCorrectAnswer(context: StoryContext, server: ReplicaSummary, watching: StorefrontContext): Story {
  const who = nameOf(server.replicaId);
  const isAhead = watching.answer?.marks.has("unconfirmed") === true;
  const sentence = `${who}’s results are correct.`;
  const restored = narrateRestoredSpeed(context);
  if (restored?.about === server.replicaId && receivesWrites(context, server))
    return {
      sentence: restored.sentence,
      reason: sentence,
      step: { label: "Back to the cluster", action: { kind: "closePanel" } },
    };
  return {
    sentence,
    reason: isAhead
      ? "They include an unacknowledged write."
      : watching.behind !== undefined &&
          (!receivesWrites(context, server) || (isSlow(server) && hasBacklog(context, server)))
        ? "Its missing writes do not affect them."
        : "Every product in them is up to date.",
    ...suggestNextStep(context, server),
  };
}

/** Says whether the previewed results are correct and why, and suggests a next step. */
export function narrateStorefront(context: StoryContext, watching: StorefrontContext): Story {
  const { server: id, answer, waits, shop } = watching;
  const server = context.health.facts.replicas.find(({ replicaId }) => replicaId === id);
  if (server !== undefined && waits) {
    return {
      sentence: `${nameOf(server.replicaId)} makes ${formatClientName(shop)} wait.`,
      reason: "It cannot satisfy the read policy yet.",
      ...suggestRepair(context, watching, server),
    };
  }
  if (server === undefined || answer === undefined) return narrateNoAnswer(context, watching);
  return answer.isWrong
    ? narrateWrongAnswer(context, server, watching, answer.marks)
    : narrateCorrectAnswer(context, server, watching);
}
