/**
 * Copies simulation frames into the view store. Unchanged values keep their object identity, so that components do not
 * re-render.
 */

import { deepEqual, keepIfEqual } from "../../base/equality.ts";
import type { ReplicaId } from "../../base/ids.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterEvent } from "../../model/protocol/events/events.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import { isDiagramName } from "../../model/protocol/lessons/diagrams.ts";
import type { ReplicaFrame } from "../../model/protocol/replication/replicaFrame.ts";
import type { ClientFrame } from "../../model/protocol/requests/clientFrame.ts";
import { countUnsuccessful } from "../../model/protocol/requests/requests.ts";
import type { LagSample } from "../../model/protocol/samples.ts";
import type { ShardNames } from "../../model/protocol/shards/shards.ts";
import { OWN_NAMES } from "../names/shownNames.ts";
import { isConnected } from "./clusterSelectors.ts";
import { findRepeatedElections, getElectionCandidate } from "./events/electionEvents.ts";
import { whyViewUnavailable } from "./featureSupport.ts";
import { type BranchStart, type FrameBatch, getBranchStart, isBeforeBranch } from "./frameCollector.ts";
import { selectInspected } from "./inspection/inspectorPanel.ts";
import { closeWhy } from "./layout/viewActions.ts";
import { addConflictMarks } from "./leaderless/conflictMarks.ts";
import { getInitialMembersConfig, withCurrentMembers } from "./membership/membershipView.ts";
import { listOpenViews, withViews } from "./openViews.ts";
import { isElectionOpen } from "./replication/openElection.ts";
import { createOutageCollector } from "./requests/outageHistory.ts";
import {
  type ClientSummary,
  type LaneSeries,
  MAX_OLDER_ELECTION_EVENTS,
  MAX_OLDER_EVENTS,
  MAX_RECENT_EVENTS,
  type PeakMetrics,
  type ReplicaSummary,
  type RunState,
} from "./runState.ts";
import { INITIAL_SEARCH } from "./search/searchPanelState.ts";
import { EMPTY_QUERY } from "./search/searchState.ts";
import { getShownShard, isShardOverview, isShardView, type ShardSelection } from "./shards/shardSelection.ts";
import { aggregateShards } from "./shards/shardTotals.ts";
import { appendLanes, EMPTY_LANES, truncateLanes } from "./timeline/timeSeries.ts";
import type { UiState } from "./uiState.ts";
import type { ViewState, ViewStore } from "./viewStore.ts";
import type { MainViewName } from "./views.ts";
import { sumModeCounts } from "./writes/modeResults.ts";

function summarizeReplica({ replicaId, alive, status, ...frame }: ReplicaFrame, { controller }: Frame): ReplicaSummary {
  return {
    replicaId,
    alive,
    ...(frame.membership === undefined ? {} : { membership: frame.membership, knownMembers: status.members }),
    role: status.role,
    term: status.currentTerm,
    lag: frame.lag,
    lagEntries: frame.lagEntries,
    queueDepth: frame.queueDepth,
    inboxDepth: status.inboxDepth,
    vectorCount: status.vectorCount,
    doomedCount: frame.doomedCount,
    conditions: status.conditions,
    isQuarantined: status.isQuarantined,
    handsOverTo: status.handsOverTo,
    takeover: status.takeover,
    ...(status.indexRebuild && { indexRebuild: status.indexRebuild }),
    lacksFollowers: status.lacksFollowers,
    ...(status.dropped && { dropped: status.dropped }),
    ...(status.awaited && { awaited: status.awaited }),
    ...(controller && { lastLogVersion: { term: frame.lastLogTerm, logIndex: frame.lastLogIndex } }),
    ...(status.appliedTo.logIndex < 0 && { isEmpty: true }),
    disk: frame.disk,
    hints: frame.leaderless?.hints ?? [],
  };
}

function summarizeClient(
  { clientId, homeReplica, believedLeader, region, writesTo, openWrite, missedWrite }: ClientFrame,
  { replicas, disconnectedLinks, config }: Frame,
): ClientSummary {
  const isSilent = (id: ReplicaId) =>
    !isConnected(disconnectedLinks, clientId, id) ||
    replicas.some(({ replicaId, alive }) => replicaId === id && !alive);
  // A client that has nothing to write waits for nobody.
  const hasWrites = openWrite !== undefined || config.workload.writesPerSecond > 0;
  return {
    clientId,
    homeReplica,
    ...(region !== undefined && { region }),
    ...(!hasLeader(config.cluster) && { believedLeader }),
    strandedOn: hasWrites ? writesTo.find(isSilent) : undefined,
    missedWrite,
  };
}

function summaries(before: readonly ReplicaSummary[], frame: Frame): readonly ReplicaSummary[] {
  const current = frame.replicas
    .map((replica) => summarizeReplica(replica, frame))
    .map((summary, slot) => keepIfEqual(before[slot] ?? summary, summary));
  return keepIfEqual(before, current);
}

/**
 * Chooses which older events stay in the event feed. Elections have a separate limit, so that they cannot crowd out
 * other events.
 */
function trimOlderEvents(events: readonly ClusterEvent[]) {
  const ofElections = events.filter((event) => getElectionCandidate(event) !== undefined);
  const otherEvents = events.filter((event) => event.source !== "client" && getElectionCandidate(event) === undefined);
  const retained = new Set([...ofElections.slice(-MAX_OLDER_ELECTION_EVENTS), ...otherEvents.slice(-MAX_OLDER_EVENTS)]);
  return {
    older: events.filter((event) => retained.has(event)),
    lacksElections: ofElections.length > MAX_OLDER_ELECTION_EVENTS,
  };
}

type Feed = Pick<RunState, "eventFeed" | "droppedEventCount" | "lacksElections">;

function appendToFeed(before: RunState, batch: FrameBatch): Feed {
  const droppedEventCount = before.droppedEventCount + batch.eventsOmitted;
  const lacksElections = before.lacksElections || batch.eventsOmitted > 0;
  if (batch.events.length === 0) return { eventFeed: before.eventFeed, droppedEventCount, lacksElections };
  const events = [...before.eventFeed, ...batch.events];
  if (events.length <= MAX_RECENT_EVENTS) return { eventFeed: events, droppedEventCount, lacksElections };
  const { older, ...omissions } = trimOlderEvents(events.slice(0, -MAX_RECENT_EVENTS));
  const eventFeed = [...older, ...events.slice(-MAX_RECENT_EVENTS)];
  return {
    eventFeed,
    droppedEventCount: droppedEventCount + events.length - eventFeed.length,
    lacksElections: lacksElections || omissions.lacksElections,
  };
}

/** Events that may get a mark on the timeline. Of repeated elections without a result, only the first one counts. */
function selectMarkerEvents(before: RunState, { events }: FrameBatch): readonly ClusterEvent[] {
  if (!events.some(({ fact }) => fact.kind === "electionStarted")) return events;
  const repeated = findRepeatedElections([...before.eventFeed, ...events]);
  return events.filter((event) => !repeated.has(event));
}

function truncateAtBranch(
  before: Pick<RunState, "eventFeed" | "lanes">,
  branchStart: BranchStart,
): Pick<RunState, "eventFeed" | "lanes"> {
  const feed = before.eventFeed.filter((event) => isBeforeBranch(branchStart, event));
  return {
    eventFeed: feed.length === before.eventFeed.length ? before.eventFeed : feed,
    lanes: truncateLanes(before.lanes, branchStart),
  };
}

/** After a rewind, a frame lacks the later replicas and moves, but the feed still has their events. */
function listShardNames(before: RunState, frame: Frame): ShardNames {
  const { sharded, runId, extent, virtualNow } = frame;
  if (sharded === undefined) return OWN_NAMES;
  const names = sharded.shards[sharded.selectedShard]?.names ?? [];
  const moves = sharded.completedMoves.filter(({ shard }) => shard === sharded.selectedShard);
  const isSame = before.runId === runId && before.extent.branch === extent.branch;
  const looksBack = isSame && getShownShard(before) === sharded.selectedShard && virtualNow < extent.end;
  const knownNames = looksBack ? before.shardNames : OWN_NAMES;
  return {
    names: [...names, ...knownNames.names.slice(names.length)],
    moves: [...moves, ...knownNames.moves.slice(moves.length)],
  };
}

/** Returns totals over all shards in the shard overview, and otherwise the values of the visible shard or cluster. */
function shardFacts(before: RunState & ShardSelection, frame: Frame) {
  const { sharded, counters, doomedWrites, verdicts, disconnectedLinks } = frame;
  const isOverview = sharded !== undefined && isShardOverview({ ...before, sharded });
  const totals = isOverview ? aggregateShards(frame, sharded, before) : undefined;
  return {
    sharded: keepIfEqual(before.sharded, sharded),
    shardNames: keepIfEqual(before.shardNames, listShardNames(before, frame)),
    allShards: keepIfEqual(before.allShards, totals?.allShards),
    counters: keepIfEqual(before.counters, totals?.counters ?? counters),
    requests: keepIfEqual(before.requests, (totals && sharded?.requests) ?? frame.requests),
    doomedWrites: totals?.doomedWrites ?? doomedWrites,
    pendingLosses: (totals ?? frame).pendingLosses,
    reportedAtRisk: keepIfEqual(before.reportedAtRisk, frame.reportedAtRisk),
    modeResults: keepIfEqual(before.modeResults, sumModeCounts(isOverview ? sharded.shards : [frame])),
    stranded: keepIfEqual(before.stranded, (totals ?? frame).stranded),
    verdicts: keepIfEqual(before.verdicts, totals?.verdicts ?? verdicts),
    disconnectedLinks: keepIfEqual(before.disconnectedLinks, totals?.disconnectedLinks ?? disconnectedLinks),
  };
}

/** Extracts the state that comes from a single frame, as opposed to history accumulated over many frames. */
export function extractFrameState(before: RunState & ShardSelection, fullFrame: Frame) {
  const frame = withCurrentMembers(fullFrame);
  return {
    ...shardFacts(before, fullFrame),
    runId: frame.runId,
    config: keepIfEqual(before.config, frame.config),
    membership: keepIfEqual(
      before.membership,
      fullFrame.membership && {
        ...fullFrame.membership,
        initialConfig: getInitialMembersConfig(fullFrame),
        configured: fullFrame.config.cluster,
      },
    ),
    controller: keepIfEqual(before.controller, frame.controller),
    metadata: keepIfEqual(before.metadata, frame.metadata),
    searchQuality: keepIfEqual(before.searchQuality, frame.searchQuality),
    virtualNow: frame.virtualNow,
    extent: keepIfEqual(before.extent, frame.extent),
    runHash: frame.runHash,
    isPlaying: frame.isPlaying,
    playbackRate: frame.playbackRate,
    actualRate: frame.actualRate,
    replicas: summaries(before.replicas, frame),
    clients: keepIfEqual(
      before.clients,
      frame.clients.map((client) => summarizeClient(client, frame)),
    ),
    awaitsTimeout: frame.config.cluster.electionTimers === "manual" && !isElectionOpen(frame),
    groups: keepIfEqual(before.groups, frame.groups),
    partitionedAt: frame.partitionedAt,
    randomFaults: keepIfEqual(before.randomFaults, frame.randomFaults),
    embedding: keepIfEqual(before.embedding, frame.embedding),
    conflict: keepIfEqual(before.conflict, frame.conflict),
    followedItem: keepIfEqual(before.followedItem, frame.followedItem),
    stepOutcome: keepIfEqual(before.stepOutcome, frame.stepOutcome),
    receipts: keepIfEqual(before.receipts, frame.receipts),
    searches: keepIfEqual(before.searches, frame.searches),
    runError: keepIfEqual(before.runError, frame.runError),
    loadProgress: keepIfEqual(before.loadProgress, frame.loadProgress),
    preview: frame.preview,
    indexProgress: keepIfEqual(before.indexProgress, frame.indexProgress),
  };
}

function longestLag(samples: readonly LagSample[]): number {
  return samples.reduce((longest, { lag }) => Math.max(longest, ...lag.filter((value) => !Number.isNaN(value))), 0);
}

/** The highest numbers of bad answers and unsuccessful writes, and the longest lag so far. A new branch starts again from `past`. */
function updatePeaks(before: RunState, past: LaneSeries, { frame, branchPoint, lanes }: FrameBatch): PeakMetrics {
  const clusterFacts = {
    counters: frame.counters,
    sharded: frame.sharded,
    requests: (frame.sharded ?? frame).requests,
  };
  const now = {
    stale: frame.searchQuality?.stale ?? 0,
    empty: countUnsuccessful(clusterFacts.requests.searches),
    failedWrites: countUnsuccessful(clusterFacts.requests.writes),
    lag: longestLag(lanes),
  };
  if (frame.runId !== before.runId || frame.preview !== undefined) return now;
  if (branchPoint !== undefined) return { ...now, lag: Math.max(now.lag, longestLag(past.samples)) };
  const { stale, empty, failedWrites, lag } = before.peaks;
  return keepIfEqual(before.peaks, {
    stale: Math.max(stale, now.stale),
    empty: Math.max(empty, now.empty),
    failedWrites: Math.max(failedWrites, now.failedWrites),
    lag: Math.max(lag, now.lag),
  });
}

/**
 * A diagram that is shown stays open, because it says itself why it cannot show the new run. Without `shard`, a sharded
 * run starts with its overview.
 */
function closeUnavailableViews(before: ViewState, frame: Frame, shard: number | undefined): Partial<UiState> {
  const openViews = listOpenViews(before);
  const isAvailable = (view: MainViewName): boolean =>
    (view === before.view && isDiagramName(view)) || whyViewUnavailable(frame, view) === undefined;
  const keptViews = openViews.filter(
    (view) => isAvailable(view) && !(frame.sharded && shard === undefined && isShardView(view)),
  );
  return keptViews.length === openViews.length ? {} : withViews(keptViews, before);
}

/** A shard stays open for its view, followed item or inspector if the new run has that shard, as after an undo. */
function findKeptShard(before: ViewState, { sharded }: Frame): number | undefined {
  const { shard, view, scenario, loadingScenario, layout } = before;
  const isKept =
    (isShardView(view) || layout.isFollowing || selectInspected(before) !== undefined) &&
    scenario?.lesson === undefined &&
    loadingScenario === undefined;
  return isKept && shard !== undefined && shard === sharded?.selectedShard ? shard : undefined;
}

function resetUiForNewRun(before: ViewState, frame: Frame): Partial<UiState> {
  const shard = findKeptShard(before, frame);
  const hasOtherItems = !deepEqual(before.config?.workload.dataset, frame.config.workload.dataset);
  return {
    selection: undefined,
    previewedChange: undefined,
    hoveredReplica: undefined,
    hoveredMessage: undefined,
    comparison: undefined,
    pointedItem: undefined,
    // The replica that the search panel showed has no counterpart in a sharded cluster.
    search:
      frame.sharded && !before.sharded
        ? INITIAL_SEARCH
        : {
            ...before.search,
            page: before.search.page === "item" ? "results" : before.search.page,
            sent: undefined,
            item: undefined,
          },
    ...closeUnavailableViews(before, frame, shard),
    shard,
    ...(hasOtherItems && before.runId !== 0 ? { query: EMPTY_QUERY, chosenItem: undefined } : {}),
  };
}

type History = Pick<RunState, "eventFeed" | "droppedEventCount" | "lacksElections" | "lanes" | "peaks">;

function noHistory(): History {
  const peaks = { stale: 0, empty: 0, failedWrites: 0, lag: 0 };
  return { eventFeed: [], droppedEventCount: 0, lacksElections: false, lanes: EMPTY_LANES, peaks };
}

/** Keeps the history of a shard while another shard or a preview is shown, because each event comes only once. */
class HistoryCache {
  readonly #byShard = new Map<number, History>();

  /** The history to which the content of `frame` is added. */
  getBase(state: ViewState, { frame, branchPoint }: FrameBatch): History {
    if (frame.runId !== state.runId) {
      this.#byShard.clear();
      return noHistory();
    }
    const { eventFeed, droppedEventCount, lacksElections, lanes, peaks } = state;
    const history = { eventFeed, droppedEventCount, lacksElections, lanes, peaks };
    const [shownShard, next] = [getShownShard(state), getShownShard(frame)];
    const isSame = shownShard === next && frame.preview === state.preview;
    if (!isSame && state.preview === undefined) this.#byShard.set(shownShard, history);
    if (branchPoint !== undefined)
      for (const [shard, stored] of this.#byShard)
        this.#byShard.set(shard, { ...stored, ...truncateAtBranch(stored, getBranchStart(branchPoint, shard)) });
    if (isSame) return history;
    return (frame.preview === undefined ? this.#byShard.get(next) : undefined) ?? noHistory();
  }
}

/** Returns a function that updates the store from the frames that were collected since its last call. */
export function createFrameApplier(store: ViewStore): (batch: FrameBatch) => void {
  const histories = new HistoryCache();
  const collectOutages = createOutageCollector();
  return (batch) => {
    const before = store.getState();
    const isNewRun = batch.frame.runId !== before.runId;
    const previous = { ...before, ...histories.getBase(before, batch) };
    const branchStart = batch.branchPoint && getBranchStart(batch.branchPoint, getShownShard(batch.frame));
    const base = branchStart === undefined ? previous : { ...previous, ...truncateAtBranch(previous, branchStart) };
    const { virtualNow, extent } = batch.frame;
    // After rewinding, a frame does not list the leaders that were elected later.
    const looksBack = virtualNow < extent.end && base.lanes.leaderships.length > 0 && batch.branchPoint === undefined;
    const leaderships = looksBack ? base.lanes.leaderships : batch.frame.leaderships;
    const newLanes = appendLanes(base.lanes, { ...batch, events: selectMarkerEvents(base, batch), leaderships });
    const feed = appendToFeed(base, batch);
    const { conflict } = batch.frame;
    const lanes = conflict === undefined ? newLanes : addConflictMarks(newLanes, conflict, feed.eventFeed);
    const isUndone = (subject: { readonly at: number } | undefined): boolean =>
      batch.branchPoint !== undefined && batch.branchPoint.at < (subject?.at ?? 0);
    const reset = isNewRun ? resetUiForNewRun(before, batch.frame) : {};
    const frameState = extractFrameState({ ...before, ...reset }, batch.frame);
    store.patchState({
      // A "Why?" explanation refers to an event of the run in which it was opened.
      ...((batch.frame.preview !== before.preview || (isNewRun && before.runId !== 0) || isUndone(before.why)) &&
        before.why !== undefined &&
        closeWhy(before)),
      ...(isUndone(before.comparison) && { comparison: undefined }),
      ...(isUndone(before.spacetimeSelection) && { spacetimeSelection: undefined }),
      ...(batch.frame.isPlaying && { hasActedWhilePaused: false }),
      ...reset,
      ...frameState,
      outages: keepIfEqual(before.outages, collectOutages(batch, frameState.allShards !== undefined)),
      ...feed,
      peaks: updatePeaks(previous, base.lanes, batch),
      lanes,
      lanesVersion: lanes !== before.lanes ? before.lanesVersion + 1 : before.lanesVersion,
    });
  };
}
