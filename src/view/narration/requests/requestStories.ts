/** Stories about a client request that was rejected or returned a wrong answer. */

import { nameOf } from "../../../base/ids.ts";
import { addTime } from "../../../base/units.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../../model/protocol/config/config.ts";
import type { MissedWrite } from "../../../model/protocol/requests/clientFrame.ts";
import type { UserSearchHit } from "../../../model/protocol/requests/receipt.ts";
import { findApplyDelay } from "../../store/clusterSelectors.ts";
import { getElectionCandidate } from "../../store/events/electionEvents.ts";
import { getEventImportance } from "../events/eventText.ts";
import { createCommandButton, createLeaderlessButton, suggestExplainingLoss } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { formatClientsByReplica, quoteProductName } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { nameEarlierLossModes } from "../writes/modeResultText.ts";

/** A rejection stops being narrated once the same client has more than this many writes acknowledged. */
const MAX_WRITES_SINCE_REJECTION = 5;

/** The story for a user's write that was sent to a follower and rejected. */
export function narrateRejectedWrite({ history, state }: StoryContext): Story | undefined {
  const { events } = history;
  const writeIndex = events.findLastIndex(({ fact }) => fact.kind === "commandDone" && fact.command.kind === "write");
  const eventsSinceWrite = events.slice(writeIndex);
  const command = eventsSinceWrite[0]?.fact.kind === "commandDone" ? eventsSinceWrite[0].fact.command : undefined;
  // Only a successful election counts, because an isolated replica starts elections continuously.
  const hasMajorEventSince = eventsSinceWrite.some(
    (event) => getEventImportance(event) === "turn" && getElectionCandidate(event) === undefined,
  );
  if (command?.kind !== "write" || hasMajorEventSince) return undefined;
  const clientEvents = eventsSinceWrite.flatMap((event) =>
    event.source === "client" && event.clientId === command.client ? [event.fact] : [],
  );
  const redirect = clientEvents.find((fact) => fact.kind === "redirected" && fact.by === command.to);
  if (redirect?.kind !== "redirected") return undefined;
  if (clientEvents.filter(({ kind }) => kind === "writeAcknowledged").length > MAX_WRITES_SINCE_REJECTION)
    return undefined;
  const replicaName = nameOf(redirect.by);
  const clientName = formatClientsByReplica([{ clientId: command.client }], state.clients);
  return {
    headline: `${replicaName} rejected the write because it is not the leader.`,
    reason:
      redirect.to === undefined
        ? `It doesn't know who the leader is, so ${clientName} must try other replicas.`
        : `It redirected ${clientName} to ${nameOf(redirect.to)}.`,
    question: "What if every replica accepted writes?",
    button: createLeaderlessButton(),
  };
}

/** Returns the headline and the start of the reason for a search result that a lost write made wrong. */
function describeLostHit({ name, fault }: UserSearchHit): readonly [sentence: string, saved: string] {
  if (fault === "missing") return [`The search did not find ${quoteProductName(name)}.`, "The write"];
  if (fault === "ghost") return [`The search still found ${quoteProductName(name)}.`, "The deletion"];
  return [`The search found a stale ${quoteProductName(name)}.`, "The latest update"];
}

/** The story for a lost write that affected the user's last search. `causeText` is appended to the reason. */
export function narrateLossInSearch({ state, history }: StoryContext, causeText?: string): Story | undefined {
  const [search] = state.searches;
  if (search?.latency === undefined) return undefined;
  const answeredAt = addTime(search.startedAt, search.latency);
  const lostHit = [...search.neighbours, ...search.missing].find(({ loss }) => loss === "lost");
  const last = history.executedCommands.at(-1);
  if (lostHit === undefined || (last !== undefined && last.event.at > answeredAt)) return undefined;
  const lossEvent = history.events.findLast(({ fact }) => fact.kind === "writeLost" && fact.id === lostHit.id);
  const [headline, acknowledgedText] = describeLostHit(lostHit);
  const mode = nameEarlierLossModes(state);
  return {
    headline,
    reason: `${acknowledgedText} was acknowledged${mode === undefined ? "" : ` in ${mode}`} and then lost.${causeText === undefined ? "" : ` ${causeText}`}`,
    ...(lossEvent === undefined ? { note: "It cannot be recovered." } : suggestExplainingLoss(lossEvent)),
  };
}

/** The story for a read-your-writes anomaly: a client's search missed its own acknowledged write. */
export function narrateMissedOwnWrite({ state, config, history, run }: StoryContext): Story | undefined {
  const client = state.clients.find(({ missedWrite }) => missedWrite !== undefined);
  if (client?.missedWrite === undefined) return undefined;
  const { deleted, id } = client.missedWrite;
  const lossEvent = history.events.findLast(({ fact }) => fact.kind === "writeLost" && fact.id === id);
  const isLost = lossEvent !== undefined || !client.missedWrite.wasReplicaBehind;
  // Clients keep noticing what an earlier mode lost, which would look like a loss in the current mode.
  if (isLost && nameEarlierLossModes(state) !== undefined) return undefined;
  const clientName = formatClientsByReplica([client], state.clients);
  // Only the client's next answer ends this story, and an idle client gets none.
  const isIdle = run.workload.readsPerSecond + run.workload.searchesPerSecond === 0;
  const [findsOrFound, cannotOrCouldNot] = isIdle ? ["found", "could not"] : ["finds", "cannot"];
  const headline = deleted
    ? `${clientName} still ${findsOrFound} what it deleted.`
    : `${clientName} ${cannotOrCouldNot} find its own write.`;
  const { answeredBy, wasReplicaBehind, wasOutstamped, isUnsearchable } = client.missedWrite;
  const lags = state.replicas.some((replica) => replica.replicaId === answeredBy && findApplyDelay(replica));
  const isDueToLag = lags && lossEvent === undefined && wasReplicaBehind && !wasOutstamped && !isUnsearchable;
  const explanation = {
    ...MISSED_WRITE_EXPLAINERS[kindOfCluster(config)](client.missedWrite, config),
    ...(isDueToLag && { reason: `${nameOf(answeredBy)} answered, but lags behind and had not applied the write.` }),
  };
  // If the write is lost, do not suggest that a later search may find it.
  return lossEvent === undefined
    ? { subjectId: client.homeReplica, headline, ...explanation }
    : { subjectId: client.homeReplica, headline, reason: explanation.reason, ...suggestExplainingLoss(lossEvent) };
}

type MissedWriteExplainer = (missedWrite: MissedWrite, config: ClusterConfig) => Omit<Story, "headline">;

const MISSED_WRITE_EXPLAINERS: Readonly<Record<ClusterKind, MissedWriteExplainer>> = {
  led: ({ answeredBy, wasReplicaBehind, isUnsearchable }, { readPolicy, stalenessBound }) => {
    const reason = isUnsearchable
      ? `${nameOf(answeredBy)} had the write, but had not refreshed its search index yet.`
      : `${nameOf(answeredBy)} answered, but ${wasReplicaBehind ? "did not have the write yet" : "no longer has the write"}.`;
    if (readPolicy !== "any" || !wasReplicaBehind) return { reason, note: "The next search may find it." };
    const button = createCommandButton("Make searches wait", {
      kind: "setPolicy",
      readPolicy: "session",
      stalenessBound,
    });
    return { reason, question: "What if searches waited for it?", button };
  },
  leaderless: ({ answeredBy, wasOutstamped }) => ({
    reason: wasOutstamped
      ? `${nameOf(answeredBy)} has an older write with a later timestamp, because a clock was wrong.`
      : `${nameOf(answeredBy)} answered, but had not received the write.`,
    note: "The next search may find it.",
  }),
};
