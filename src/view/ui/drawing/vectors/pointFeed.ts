/** Keeps a stage's items and marks up to date with its frames. It asks only when a frame suggests a change. */
import { seconds } from "../../../../base/units.ts";
import type { WorkloadConfig } from "../../../../model/protocol/config/config.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ItemPoints, QueryPoints } from "../../../../model/protocol/replication/itemPoints.ts";
import { LONG_LAG } from "../../../../model/protocol/replication/replicaFrame.ts";
import { applyLayout, arrangeProducts, findSharedLayout, shareLayout } from "./itemLayouts.ts";
import { MapModel } from "./mapModel.ts";
import { runPca } from "./runPca.ts";

/** The pause after an answer. It grows with the dataset, because the worker reads every item for each answer. */
const MIN_PAUSE_MS = 100;
const PAUSE_PER_ITEM_MS = 0.015;
/** How far marks may trail the clock: in virtual time, plus the virtual time that passes in this real time. */
const MAX_MARK_AGE = { virtual: seconds(1), realSeconds: 1.5 };

/** The part of a frame that an answer depends on. */
interface Moment {
  readonly frame: Frame;
  readonly hidesLosses: boolean;
  /** Marks from another history are never shown. */
  readonly history: string;
  /** Changes with everything that can change a mark. */
  readonly contents: string;
}

function toMoment(frame: Frame, hidesLosses: boolean): Moment {
  const { runId, extent, preview, sharded, counters, stranded, disconnectedLinks } = frame;
  const history = [runId, extent.branch, preview, sharded?.selectedShard, hidesLosses].join();
  const replicas = frame.replicas.map(({ alive, lag, status }) => [alive, lag >= LONG_LAG, status.digest.low]);
  const losses = [counters.acknowledgedWritesLost, frame.doomedWrites, frame.pendingLosses, stranded?.count];
  // Heartbeats change the hash, so it counts only in a paused run, whose picture has to be exact.
  const hash = frame.isPlaying ? "" : frame.runHash;
  const contents = [history, replicas, losses, counters.writesAcknowledged, disconnectedLinks.length, hash].join();
  return { frame, hidesLosses, history, contents };
}

function isRecent(answered: Moment, { frame, history }: Moment): boolean {
  const playedTime = frame.isPlaying ? seconds(MAX_MARK_AGE.realSeconds * frame.playbackRate) : 0;
  const age = Math.abs(frame.virtualNow - answered.frame.virtualNow);
  return history === answered.history && age <= MAX_MARK_AGE.virtual + playedTime;
}

export class PointFeed {
  #model = new MapModel(false);
  #latest: { readonly points: ItemPoints; readonly moment: Moment } | undefined;
  #moment: Moment | undefined;
  #requestedContents = "";
  #isBusy = false;
  readonly #query: QueryPoints;
  readonly #onAnswer: (points: ItemPoints, continuesPrevious: boolean) => void;
  readonly #signal: AbortSignal;

  constructor(
    query: QueryPoints,
    onAnswer: (points: ItemPoints, continuesPrevious: boolean) => void,
    signal: AbortSignal,
  ) {
    this.#query = query;
    this.#onAnswer = onAnswer;
    this.#signal = signal;
  }

  /** Has the coordinates of {@link points}. */
  get model(): MapModel {
    return this.#model;
  }

  /** The latest answer about the run that is shown. */
  get points(): ItemPoints | undefined {
    const isSameRun = this.#latest?.moment.frame.runId === this.#moment?.frame.runId;
    return isSameRun && this.#model.isLaidOut ? this.#latest?.points : undefined;
  }

  /** False from a seek, a preview or a change of shard until the next answer. */
  get areMarksCurrent(): boolean {
    return this.#latest !== undefined && this.#moment !== undefined && isRecent(this.#latest.moment, this.#moment);
  }

  follow(frame: Frame, hidesLosses: boolean): void {
    const moment = toMoment(frame, hidesLosses);
    this.#moment = moment;
    if (moment.contents === this.#latest?.moment.contents) this.#latest = { ...this.#latest, moment };
    void this.#refresh();
  }

  async #refresh(): Promise<void> {
    const moment = this.#moment;
    if (this.#isBusy || this.#signal.aborted || moment === undefined) return;
    if (moment.contents === this.#requestedContents) return;
    this.#isBusy = true;
    this.#requestedContents = moment.contents;
    await this.#request(moment).catch((error: unknown) => {
      if (!this.#signal.aborted) reportError(error);
    });
    const pauseMs = Math.max(MIN_PAUSE_MS, PAUSE_PER_ITEM_MS * (this.points?.itemCount ?? 0));
    setTimeout(() => {
      this.#isBusy = false;
      void this.#refresh();
    }, pauseMs);
  }

  async #request(moment: Moment): Promise<void> {
    const { frame, hidesLosses } = moment;
    const { workload } = frame.config;
    const previous = this.#latest?.moment;
    if (previous?.frame.runId !== frame.runId) this.#model = new MapModel(workload.dataset === "colours");
    // A query fails if its run has failed or been replaced. The frames report both, and the next change asks again.
    const points = await this.#query({ cursor: this.#model.cursor, hidesLosses }).catch(() => undefined);
    if (points === undefined || this.#signal.aborted) return;
    this.#model.updateItems(points);
    this.#latest = { points, moment };
    if (!this.#model.isLaidOut && points.size > 0) await this.#layOut(workload);
    this.#onAnswer(points, previous !== undefined && isRecent(previous, moment));
  }

  /** Leaves the arrangement of imported vectors to the map, because it can take a minute. */
  async #layOut({ dataset, embedding }: WorkloadConfig): Promise<void> {
    const model = this.#model;
    if (arrangeProducts(model, embedding) !== undefined) return;
    const computePlane = () => runPca(model.rows, model.dimension, () => undefined, this.#signal);
    const ownLayout = findSharedLayout(dataset) ?? { plane: await computePlane() };
    // Another of Compare's stages may have been quicker.
    const layout = findSharedLayout(dataset) ?? ownLayout;
    shareLayout(dataset, layout);
    applyLayout(model, layout);
  }
}
