/** Other runs that frames show in place of the open one. Each stands at one instant, and has no workers. */
import { isSame } from "../base/equality.ts";
import type { Micros } from "../base/units.ts";
import { everyFewEvents, type RunPosition } from "../model/cluster/run.ts";
import type { ChronicleSpan } from "../model/protocol/chronicle.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { Answering, RunInputs } from "../model/protocol/session.ts";
import { storeParts } from "../model/shards/frame.ts";
import { StoreRun } from "../model/shards/storeRun.ts";
import { buildFrame } from "../model/watch/frame.ts";
import { HostedRun } from "./hostedRun.ts";
import { compareSearch } from "./observer.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import { planTravel, Travel } from "./travel.ts";

/** Milliseconds of real time for one slice of work: shorter than the time between two frames. */
const SLICE = 6;

/** A run at one instant. */
export interface PreviewRun {
  /** Its first frame, with all facts since the run began. */
  readonly frame: Frame;
  /** The answers that its picture needs. All other questions are about the open run. */
  readonly answers: Partial<Answering>;
}

interface PreviewOrder {
  readonly key: string;
  readonly inputs: RunInputs;
  readonly dataset: DatasetContent;
  readonly at: Micros;
  /** The part of the run whose messages are its picture, if they are. */
  readonly span: ChronicleSpan | undefined;
  /** The id of the open run. */
  readonly runId: number;
}

/** The answers about the past of a preview, each from a replay of its own. The chronicle of `span` is there at once. */
async function pastOf(order: PreviewOrder, place: RunPosition, clock: RealClock): Promise<Partial<Answering>> {
  const { inputs, dataset, runId, span } = order;
  const travel = () => new Travel(inputs, dataset, clock);
  const known = span && (await travel().chronicle(span, place, runId));
  return {
    chronicle: async (asked) => (known && isSame(asked, span) ? known : await travel().chronicle(asked, place, runId)),
    why: (question) => travel().why(question),
  };
}

/** The answer to searches in a run that stays in this thread. Its replicas are never handed over to the host. */
function searchesIn(run: HostedRun): Pick<Answering, "search"> {
  return { search: (query, k) => compareSearch(run.state, run, query, k) };
}

/** Computes a preview, in slices between which the thread does other work. */
export async function computePreview(order: PreviewOrder, host: ReplicaHost, clock: RealClock): Promise<PreviewRun> {
  const { key, inputs, dataset, at, runId } = order;
  const { way, travel } = planTravel(inputs, dataset, at, clock, undefined);
  let end = 0;
  do {
    await afterOtherWork(clock);
    end = clock.now() + SLICE;
  } while (!way.advance(everyFewEvents(() => clock.now() >= end)));
  travel.reached(at);
  const stands = { playing: false, playbackRate: 1, reachedRate: 0, failure: undefined };
  const own = buildFrame(way.run.state, { ...stands, runId, travelled: travel.travelled(way.run) });
  const frame = { ...own, virtualNow: at, preview: key };
  if (way.run instanceof StoreRun)
    return { frame: { ...frame, ...storeParts(way.run.store, 0, 1, inputs.commands) }, answers: {} };
  const past = await pastOf(order, { at, event: way.run.event, fact: way.run.fact }, clock);
  // A picture of messages searches nothing, so its run is not kept. Each replica that has searched holds a WebAssembly
  // memory, and with many of them the next one took Chromium most of a second.
  if (order.span !== undefined) return { frame, answers: past };
  return { frame, answers: { ...past, ...searchesIn(new HostedRun(host, { lookahead: true }, inputs, way.run)) } };
}
