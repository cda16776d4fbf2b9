/** Updates the facts in the store from frames. An equal fact stays the same object, so its components do not render. */
import { isSame, keepIfEqual } from "../../base/equality.ts";
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { ClientFrame, Frame, LaneSample, ReplicaFrame } from "../../model/protocol/frame.ts";
import { isConnected } from "./clusterShape.ts";
import { withTexts } from "./conflictMarks.ts";
import { candidateOf, repeatedElections } from "./elections.ts";
import { type Cut, type FrameBatch, isBeforeBranch } from "./frameCollector.ts";
import { type InterfaceState, NO_QUESTION } from "./interfaceState.ts";
import { configAtFirst, frameNow } from "./roster.ts";
import {
  type ClientSummary,
  FEED_BOUND,
  type Furthest,
  type LaneSeries,
  OLD_ELECTIONS_BOUND,
  OLD_FEED_BOUND,
  type ReplicaSummary,
  type RunFacts,
} from "./runFacts.ts";
import { type ShownShard, showsShards } from "./shownShard.ts";
import { appendLanes, lanesUpTo, NO_LANES } from "./timeSeries.ts";
import type { ViewState, ViewStore } from "./viewStore.ts";
import { factsOfAll } from "./wholeStore.ts";

function summaryOf({ replicaId, alive, status, ...frame }: ReplicaFrame): ReplicaSummary {
  return {
    replicaId,
    alive,
    ...(frame.membership === undefined ? {} : { membership: frame.membership, goesBy: status.members }),
    role: status.role,
    term: status.currentTerm,
    lag: frame.lag,
    lagEntries: frame.lagEntries,
    queueDepth: frame.queueDepth,
    vectorCount: status.vectorCount,
    doomedCount: frame.doomedCount,
    conditions: status.conditions,
    quarantined: status.quarantined,
    handsOverTo: status.handsOverTo,
    disk: frame.disk,
    keeps: frame.peer?.hints ?? [],
  };
}

function clientOf(
  { clientId, home, writesTo, openWrite, missed }: ClientFrame,
  { replicas, cuts, config }: Frame,
): ClientSummary {
  const isSilent = (id: ReplicaId) =>
    !isConnected(cuts, clientId, id) || replicas.some(({ replicaId, alive }) => replicaId === id && !alive);
  // A client that has nothing to write waits for nobody.
  const writes = openWrite !== undefined || config.workload.writesPerSecond > 0;
  return { clientId, home, strandedAt: writes ? writesTo.find(isSilent) : undefined, missed };
}

function summaries(before: readonly ReplicaSummary[], replicas: readonly ReplicaFrame[]): readonly ReplicaSummary[] {
  const now = replicas.map(summaryOf).map((summary, slot) => keepIfEqual(before[slot] ?? summary, summary));
  return keepIfEqual(before, now);
}

/** The older events that stay in the feed, the list of events. Elections have their own limit, to leave others room. */
function olderOf(events: readonly ClusterEvent[]) {
  const ofElections = events.filter((event) => candidateOf(event) !== undefined);
  const others = events.filter((event) => event.source !== "client" && candidateOf(event) === undefined);
  const kept = new Set([...ofElections.slice(-OLD_ELECTIONS_BOUND), ...others.slice(-OLD_FEED_BOUND)]);
  return {
    older: events.filter((event) => kept.has(event)),
    lacksElections: ofElections.length > OLD_ELECTIONS_BOUND,
  };
}

type Feed = Pick<RunFacts, "feed" | "feedOmitted" | "lacksElections">;

function feedOf(before: RunFacts, batch: FrameBatch): Feed {
  const feedOmitted = before.feedOmitted + batch.eventsOmitted;
  const lacksElections = before.lacksElections || batch.eventsOmitted > 0;
  if (batch.events.length === 0) return { feed: before.feed, feedOmitted, lacksElections };
  const all = [...before.feed, ...batch.events];
  if (all.length <= FEED_BOUND) return { feed: all, feedOmitted, lacksElections };
  const { older, ...left } = olderOf(all.slice(0, -FEED_BOUND));
  const feed = [...older, ...all.slice(-FEED_BOUND)];
  return {
    feed,
    feedOmitted: feedOmitted + all.length - feed.length,
    lacksElections: lacksElections || left.lacksElections,
  };
}

/** Events that may get a mark on the time axis. Of repeated elections without a result, only the first one counts. */
function markedOf(before: RunFacts, { events }: FrameBatch): readonly ClusterEvent[] {
  if (!events.some(({ fact }) => fact.kind === "electionStarted")) return events;
  const repeated = repeatedElections([...before.feed, ...events]);
  return events.filter((event) => !repeated.has(event));
}

function upTo(before: RunFacts, cut: Cut): Pick<RunFacts, "feed" | "lanes"> {
  const feed = before.feed.filter((event) => isBeforeBranch(cut, event));
  return { feed: feed.length === before.feed.length ? before.feed : feed, lanes: lanesUpTo(before.lanes, cut) };
}

/** Facts that are sums over all shards while all are shown. Otherwise they are those of the shard or cluster shown. */
function shardFacts(before: RunFacts & ShownShard, frame: Frame) {
  const { store, counters, doomedWrites, verdicts, cuts } = frame;
  const isWhole = store !== undefined && showsShards({ store, shard: before.shard });
  const all = isWhole ? factsOfAll(frame, store, before) : undefined;
  return {
    store: keepIfEqual(before.store, store),
    allShards: keepIfEqual(before.allShards, all?.allShards),
    counters: keepIfEqual(before.counters, all?.counters ?? counters),
    doomedWrites: all?.doomedWrites ?? doomedWrites,
    verdicts: keepIfEqual(before.verdicts, all?.verdicts ?? verdicts),
    cuts: keepIfEqual(before.cuts, all?.cuts ?? cuts),
  };
}

/** Facts that the frame contains by itself, without the history that earlier frames have brought. */
export function plainFacts(before: RunFacts & ShownShard, whole: Frame) {
  const frame = frameNow(whole);
  return {
    ...shardFacts(before, whole),
    runId: frame.runId,
    config: keepIfEqual(before.config, frame.config),
    group: keepIfEqual(
      before.group,
      whole.group && { ...whole.group, atFirst: configAtFirst(whole), asSet: whole.config.cluster },
    ),
    customers: keepIfEqual(before.customers, frame.customers),
    virtualNow: frame.virtualNow,
    travelled: keepIfEqual(before.travelled, frame.travelled),
    runHash: frame.runHash,
    playing: frame.playing,
    playbackRate: frame.playbackRate,
    reachedRate: frame.reachedRate,
    replicas: summaries(before.replicas, frame.replicas),
    clients: keepIfEqual(
      before.clients,
      frame.clients.map((client) => clientOf(client, frame)),
    ),
    groups: keepIfEqual(before.groups, frame.groups),
    partitionedAt: frame.partitionedAt,
    gameDay: keepIfEqual(before.gameDay, frame.gameDay),
    embedding: keepIfEqual(before.embedding, frame.embedding),
    conflict: keepIfEqual(before.conflict, frame.conflict),
    receipts: keepIfEqual(before.receipts, frame.receipts),
    searches: keepIfEqual(before.searches, frame.searches),
    failure: keepIfEqual(before.failure, frame.failure),
    opening: keepIfEqual(before.opening, frame.opening),
    preview: frame.preview,
    indexing: keepIfEqual(before.indexing, frame.indexing),
  };
}

function longestLag(samples: readonly LaneSample[]): number {
  return samples.reduce((longest, { lag }) => Math.max(longest, ...lag.filter((one) => !Number.isNaN(one))), 0);
}

/** The highest numbers of bad answers and the longest lag so far. A new branch starts again from `past`. */
function furthestOf(before: RunFacts, past: LaneSeries, { frame, cut, lanes }: FrameBatch): Furthest {
  const now = { stale: frame.customers?.stale ?? 0, empty: frame.counters.searchesEmpty, lag: longestLag(lanes) };
  if (frame.runId !== before.runId || frame.preview !== undefined) return now;
  if (cut !== undefined) return { ...now, lag: Math.max(now.lag, longestLag(past.samples)) };
  const { stale, empty, lag } = before.furthest;
  return keepIfEqual(before.furthest, {
    stale: Math.max(stale, now.stale),
    empty: Math.max(empty, now.empty),
    lag: Math.max(lag, now.lag),
  });
}

/** Resets the choices of a person that make no sense in another run. */
function choicesOfNewRun(before: ViewState, frame: Frame): Partial<InterfaceState> {
  const hasOtherItems = !isSame(before.config?.workload.dataset, frame.config.workload.dataset);
  return {
    selection: undefined,
    shard: undefined,
    storeSearch: undefined,
    heldAnswer: undefined,
    supposed: undefined,
    hovered: undefined,
    hoveredMessage: undefined,
    comparison: undefined,
    pointedItem: undefined,
    shopItem: undefined,
    writeTarget: undefined,
    // In a store of shards, a window searches when it opens, and that is a step of the run. Only a person may open it.
    ...(before.store === undefined && frame.store !== undefined ? { watched: undefined } : {}),
    ...(hasOtherItems && before.runId !== 0 ? { question: NO_QUESTION } : {}),
  };
}

type History = Pick<RunFacts, "feed" | "feedOmitted" | "lacksElections" | "lanes" | "furthest">;

function noHistory(): History {
  const furthest = { stale: 0, empty: 0, lag: 0 };
  return { feed: [], feedOmitted: 0, lacksElections: false, lanes: NO_LANES, furthest };
}

/** Keeps the history of a shard while another shard or a preview is shown, because each event comes only once. */
class Histories {
  readonly #kept = new Map<number, History>();
  #behindPreview = noHistory();

  /** The history to which the content of `frame` is added. */
  before(state: ViewState, { frame, cut }: FrameBatch): History {
    if (frame.runId !== state.runId) {
      this.#kept.clear();
      return noHistory();
    }
    if (cut !== undefined) for (const [shard, kept] of this.#kept) this.#kept.set(shard, before(cut.at, kept));
    const { feed, feedOmitted, lacksElections, lanes, furthest } = state;
    const own = { feed, feedOmitted, lacksElections, lanes, furthest };
    if (frame.preview !== state.preview) {
      if (state.preview === undefined) this.#behindPreview = own;
      return frame.preview === undefined ? this.#behindPreview : noHistory();
    }
    const [shown, next] = [state.store?.shown, frame.store?.shown];
    if (shown === next || shown === undefined || next === undefined) return own;
    this.#kept.set(shown, own);
    return this.#kept.get(next) ?? noHistory();
  }
}

/** The history up to `at`, where a new branch began. Each shard numbers its own events, so only the instant counts. */
function before(at: Micros, history: History): History {
  const feed = history.feed.filter((event) => event.at <= at);
  const sequence = (feed.at(-1)?.sequence ?? -1) + 1;
  return { ...history, feed, lanes: lanesUpTo(history.lanes, { at, sequence }) };
}

/** Returns a function that updates the store from the frames that were collected since its last call. */
export function frameApplier(store: ViewStore): (batch: FrameBatch) => void {
  const histories = new Histories();
  return (batch) => {
    const before = store.getState();
    const isNewRun = batch.frame.runId !== before.runId;
    const known = { ...before, ...histories.before(before, batch) };
    const kept = batch.cut === undefined ? known : { ...known, ...upTo(known, batch.cut) };
    const { virtualNow, travelled } = batch.frame;
    // A frame for an earlier instant does not contain the leaders after it.
    const looksBack = virtualNow < travelled.end && kept.lanes.leaderships.length > 0 && batch.cut === undefined;
    const leaderships = looksBack ? kept.lanes.leaderships : batch.frame.leaderships;
    const appended = appendLanes(kept.lanes, { ...batch, events: markedOf(kept, batch), leaderships });
    const news = feedOf(kept, batch);
    const { conflict } = batch.frame;
    const lanes = conflict === undefined ? appended : withTexts(appended, conflict, news.feed);
    store.setState({
      ...(isNewRun ? choicesOfNewRun(before, batch.frame) : {}),
      ...plainFacts(before, batch.frame),
      ...news,
      furthest: furthestOf(known, kept.lanes, batch),
      lanes,
      lanesVersion: lanes !== before.lanes ? before.lanesVersion + 1 : before.lanesVersion,
    });
  };
}
