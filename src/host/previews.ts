/**
 * Computes what-if previews: alternative runs, frozen at one time, that are shown in place of the open run. They use no
 * replica workers.
 */
import { deepEqual } from "../base/equality.ts";
import type { Micros } from "../base/units.ts";
import { capturePosition, getShard, type RunPosition, throttleCheck } from "../model/cluster/run.ts";
import { buildFrame } from "../model/observers/buildFrame.ts";
import { listItemCopies } from "../model/observers/replication/itemCopies.ts";
import { PointSampler } from "../model/observers/replication/itemMarks.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { ChronicleSpan } from "../model/protocol/events/chronicle.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { RunInputs, RunQueryHandlers } from "../model/protocol/session.ts";
import { buildShardedFrame } from "../model/shards/shardedFrame.ts";
import { ShardedRun } from "../model/shards/shardedRun.ts";
import type { ShownPosition } from "./diagramQueries.ts";
import { HostedRun } from "./hostedRun.ts";
import { HostedShardedRun } from "./hostedShardedRun.ts";
import type { ShownMoment } from "./itemFollower.ts";
import { searchPair } from "./pairedSearch.ts";
import { type RealClock, yieldToOtherTasks } from "./realClock.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import { planReplay, RunNavigator } from "./runNavigator.ts";
import { compareSearch } from "./searchComparison.ts";

/** Milliseconds of real time for one slice of work: shorter than the time between two frames. */
const SLICE_MS = 6;

export interface PreviewRun {
  /** Includes the events since the start of the run. */
  readonly frame: Frame;
  readonly shown: ShownMoment;
  /** The queries that the preview handles. All others go to the open run. */
  readonly answers: Partial<RunQueryHandlers>;
}

interface PreviewRequest {
  readonly key: string;
  readonly inputs: RunInputs;
  readonly dataset: DatasetContent;
  readonly at: Micros;
  /** The span to record, if the preview is shown as a message diagram. */
  readonly span: ChronicleSpan | undefined;
  readonly runId: number;
  /** The shard that the frame and the queries describe. */
  readonly shard: number;
}

/** The thread does other work between the slices. */
async function replayInSlices(
  { inputs, dataset, at }: PreviewRequest,
  clock: RealClock,
): Promise<ReturnType<typeof planReplay>> {
  const replay = planReplay(inputs, dataset, at, clock, undefined);
  let end = 0;
  do {
    await yieldToOtherTasks(clock);
    end = clock.now() + SLICE_MS;
  } while (!replay.replay.advance(throttleCheck(() => clock.now() >= end)));
  return replay;
}

/** Diagrams read the held run, and the events of `span` are computed in advance. Other queries replay the preview. */
async function createHistoryQueries(
  request: PreviewRequest,
  position: RunPosition & ShownPosition,
  clock: RealClock,
): Promise<Partial<RunQueryHandlers>> {
  const { inputs, dataset, runId, span, shard } = request;
  const createNavigator = () => new RunNavigator(inputs, dataset, clock);
  // A long list or search takes several queries, each of which continues the same work.
  const lister = createNavigator();
  const getState = async () =>
    getShard(position.localRun ?? (await replayInSlices(request, clock)).replay.run, shard).state;
  const fullChronicle = span && (await createNavigator().chronicle(span, position, runId, shard));
  return {
    chronicle: async (requestedSpan) =>
      fullChronicle && deepEqual(requestedSpan, span)
        ? fullChronicle
        : await createNavigator().chronicle(requestedSpan, position, runId, shard),
    itemHistory: async (id) => (await createNavigator().diagrams()).itemHistory(id, position),
    itemCopies: async (id) => listItemCopies(await getState(), id),
    points: async (question) => new PointSampler().read(await getState(), question),
    writeList: (question) => lister.writeList(question, position),
    causes: (event, isNew) => lister.causes(event, position.at, isNew),
    load: async () => (await createNavigator().diagrams()).load(position),
    backups: async (category) => (await createNavigator().diagrams()).backups(category, position),
    why: (question) => createNavigator().why(question, shard),
  };
}

/** Searches the replicas in this thread, without handing them to the host. */
function createSearchQueries(run: HostedRun): Pick<RunQueryHandlers, "search" | "pairedSearch" | "resultVectors"> {
  return {
    search: (query, k) => compareSearch(run.state, run, query, k),
    pairedSearch: (replicas, queries, k) => searchPair(run, replicas, queries, k),
    resultVectors: async (question) => (await import("./resultVectors.ts")).findResultVectors(run, question),
  };
}

export async function computePreview(
  request: PreviewRequest,
  host: ReplicaHost,
  clock: RealClock,
): Promise<PreviewRun> {
  const { key, inputs, at, runId, shard } = request;
  const { replay, navigator } = await replayInSlices(request, clock);
  const { run } = replay;
  const position = { ...capturePosition(run), at, shard };
  const pausedPlayback = { isPlaying: false, playbackRate: 1, actualRate: 0, runError: undefined };
  const shardFrame = buildFrame(getShard(run, shard).state, {
    ...pausedPlayback,
    runId,
    extent: navigator.extentOf(position, shard),
  });
  const frame = { ...shardFrame, virtualNow: at, preview: key };
  const shown = { inputs, shard, moment: { at, eventCount: run.totalEvents, hash: run.hash() } };
  if (run instanceof ShardedRun) {
    const answers = await createHistoryQueries(request, position, clock);
    if (request.span === undefined) {
      const hosts = run.shards.map(() => host);
      answers.shardSearch = new HostedShardedRun(hosts, { lookahead: true }, inputs, run).shardSearch;
    }
    return { frame: { ...frame, ...buildShardedFrame(run.sharded, shard, 1, inputs.commands) }, shown, answers };
  }
  // A message diagram needs no searches, so release the run and the memory of its search indexes.
  const retainedRun = request.span === undefined ? run : undefined;
  const historyQueries = await createHistoryQueries(request, { ...position, localRun: retainedRun }, clock);
  if (retainedRun === undefined) return { frame, shown, answers: historyQueries };
  return {
    frame,
    shown,
    answers: { ...historyQueries, ...createSearchQueries(new HostedRun(host, { lookahead: true }, inputs, run)) },
  };
}
