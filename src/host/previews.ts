/** Other runs that frames show in place of the open one. Each stands at one instant, and has no workers. */
import type { Turns } from "../base/turns.ts";
import type { Micros } from "../base/units.ts";
import { everyFewEvents } from "../model/cluster/run.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { Answering, RunInputs } from "../model/protocol/session.ts";
import { storeParts } from "../model/shards/frame.ts";
import { StoreRun } from "../model/shards/storeRun.ts";
import { buildFrame } from "../model/watch/frame.ts";
import { HostedRun } from "./hostedRun.ts";
import { Questions } from "./questions.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import { planTravel } from "./travel.ts";

/** Milliseconds of real time for one slice of work: shorter than the time between two frames. */
const SLICE = 6;

/** A run at one instant. */
export interface PreviewRun {
  /** Its first frame, with all facts since the run began. */
  readonly frame: Frame;
  /** The answers about it; undefined for a store of shards, whose picture needs none. */
  readonly questions: Answering | undefined;
}

interface PreviewOrder {
  readonly key: string;
  readonly inputs: RunInputs;
  readonly dataset: DatasetContent;
  readonly at: Micros;
  /** The id of the open run. */
  readonly runId: number;
}

interface PreviewParts {
  readonly host: ReplicaHost;
  readonly turns: Turns;
  readonly clock: RealClock;
}

/** Computes a preview, in slices between which the thread does other work. */
export async function computePreview(order: PreviewOrder, { host, turns, clock }: PreviewParts): Promise<PreviewRun> {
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
    return { frame: { ...frame, ...storeParts(way.run.store, 0, 1, inputs.commands) }, questions: undefined };
  // The replicas are never handed over, so the host hears nothing of this run.
  const run = new HostedRun(host, { lookahead: true }, inputs, way.run);
  return { frame, questions: new Questions(turns, clock, () => ({ run, travel, runId, hasFailed: false })) };
}
