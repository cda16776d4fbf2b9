/**
 * A `ClusterSession` test double that serves a fixed frame, records commands and returns canned query results. Given a
 * clock, it also advances virtual time and loops the frame's messages.
 */

import { type Micros, micros, ZERO } from "../../src/base/units.ts";
import type { UserCommand } from "../../src/model/protocol/commands.ts";
import type { Chronicle, Explanation, WhyQuestion } from "../../src/model/protocol/events/chronicle.ts";
import type { CauseSearchState, OutcomeEvent } from "../../src/model/protocol/events/outcomeCauses.ts";
import type { ItemSteps, ItemStepsQuestion } from "../../src/model/protocol/following/itemSteps.ts";
import type { Frame, MessageFrame } from "../../src/model/protocol/frame.ts";
import type { Item } from "../../src/model/protocol/item.ts";
import type { ConflictQuestion, Conflicts } from "../../src/model/protocol/leaderless/conflict.ts";
import type { Holdings, HoldingsCursor, ShardedItems } from "../../src/model/protocol/replication/replicaContents.ts";
import type { IndexReport, SearchPath } from "../../src/model/protocol/search/indexReports.ts";
import type { SearchComparison } from "../../src/model/protocol/search/searchComparison.ts";
import type {
  ClusterSession,
  CommandOutcome,
  QueryRun,
  RunInputs,
  RunQueryHandlers,
  SeekableEvent,
  SeekDestination,
  SeekResult,
  SessionActivity,
} from "../../src/model/protocol/session.ts";
import { healthyTrio } from "./frames.ts";

export interface FakeSessionOptions {
  readonly frame?: Frame;
  readonly items?: readonly Item[];
  readonly comparison?: SearchComparison;
  /** A wall clock in milliseconds. If given, virtual time advances during playback. */
  readonly now?: () => number;
  /** Decides each command's outcome. By default, all are accepted. */
  readonly answer?: (command: UserCommand) => CommandOutcome;
}

export class FakeSession implements ClusterSession, SessionActivity {
  isBusy = false;
  readonly #activityListeners = new Set<() => void>();
  /** The commands received, in order. */
  readonly commands: UserCommand[] = [];
  readonly opened: { readonly inputs: RunInputs; readonly at: Micros }[] = [];
  readonly searches: Float32Array[] = [];
  /** The arguments of each `holdAt` call. */
  readonly holds: (Micros | undefined)[] = [];
  readonly rates: number[] = [];
  /** The arguments of each `showShard` call. */
  readonly shardsShown: number[] = [];
  steps = 0;
  stepsBack = 0;
  readonly sought: SeekDestination[] = [];
  readonly soughtNext: { readonly what: SeekableEvent; readonly until: Micros }[] = [];
  /** What `seekNext` returns. */
  finding: SeekResult = "found";
  comparison: SearchComparison | undefined;
  itemsNow: readonly Item[];
  conflictsNow: Conflicts = { items: [], selected: undefined };
  readonly conflictsAsked: ConflictQuestion[] = [];
  #frame: Frame;
  #lastPull: number | undefined;
  readonly #now: (() => number) | undefined;
  readonly #answer: (command: UserCommand) => CommandOutcome;

  constructor(parts: FakeSessionOptions = {}) {
    this.#frame = parts.frame ?? healthyTrio;
    this.itemsNow = parts.items ?? [];
    this.comparison = parts.comparison;
    this.#now = parts.now;
    this.#answer = parts.answer ?? (() => ({ isAccepted: true, at: this.#frame.virtualNow }));
  }

  /** The frame as it will be pulled next. */
  get frame(): Frame {
    return this.#frame;
  }

  /** Changes what the next pull gives. */
  show(parts: Partial<Frame>): void {
    this.#frame = { ...this.#frame, ...parts };
    for (const listener of this.#activityListeners) listener();
  }

  onActivity(listener: () => void): () => void {
    this.#activityListeners.add(listener);
    return () => this.#activityListeners.delete(listener);
  }

  open(inputs: RunInputs, to: SeekDestination): Promise<boolean> {
    const at = typeof to === "number" ? to : "at" in to ? to.at : micros("event" in to ? to.event : to.totalEvents);
    this.opened.push({ inputs, at });
    this.show({ runId: this.#frame.runId + 1, config: inputs.config, virtualNow: at, runError: undefined });
    return Promise.resolve(true);
  }

  preparePreview(): Promise<void> {
    return Promise.resolve();
  }

  showPreview(preview: string | undefined): Promise<boolean> {
    this.show({ preview });
    return Promise.resolve(true);
  }

  setFrozen(isFrozen: boolean): Promise<void> {
    if (isFrozen && this.#frame.preview !== undefined) this.show({ preview: undefined });
    return Promise.resolve();
  }

  cancelOpening(): Promise<void> {
    this.show({ loadProgress: undefined, indexProgress: undefined });
    return Promise.resolve();
  }

  inputs(): Promise<{ readonly inputs: RunInputs; readonly at: Micros }> {
    const inputs = { config: this.#frame.config, commands: [] };
    return Promise.resolve({ inputs, at: this.#frame.virtualNow });
  }

  pull(): Promise<Frame> {
    this.#advance();
    const pulled = this.#frame;
    this.#frame = { ...pulled, events: [], lanes: [], recalls: [], writes: [], eventsOmitted: 0 };
    // A failed run stands still, and the next run plays if the failed one did.
    return Promise.resolve(pulled.runError === undefined ? pulled : { ...pulled, isPlaying: false });
  }

  command(command: UserCommand): Promise<CommandOutcome> {
    this.commands.push(command);
    return Promise.resolve(this.#answer(command));
  }

  showShard(shard: number): Promise<void> {
    this.shardsShown.push(shard);
    return Promise.resolve();
  }

  play(): Promise<void> {
    this.show({ isPlaying: true });
    return Promise.resolve();
  }

  pause(): Promise<void> {
    this.show({ isPlaying: false });
    return Promise.resolve();
  }

  holdAt(at: Micros | undefined): Promise<void> {
    this.holds.push(at);
    return Promise.resolve();
  }

  setPlaybackRate(rate: number): Promise<void> {
    this.rates.push(rate);
    this.show({ playbackRate: rate, actualRate: rate });
    return Promise.resolve();
  }

  seek(to: SeekDestination): Promise<boolean> {
    const at = typeof to === "number" ? to : "at" in to ? to.at : micros("event" in to ? to.event : to.totalEvents);
    this.sought.push(to);
    this.show({ isPlaying: false, virtualNow: at });
    return Promise.resolve(true);
  }

  seekStep(direction: "next" | "back"): Promise<SeekResult> {
    if (direction === "next") this.steps += 1;
    else this.stepsBack += 1;
    this.show({ isPlaying: false });
    return Promise.resolve(this.finding);
  }

  seekNext(what: SeekableEvent, until: Micros): Promise<SeekResult> {
    this.soughtNext.push({ what, until });
    this.show({ isPlaying: false });
    return Promise.resolve(this.finding);
  }

  stepBack(): Promise<void> {
    this.stepsBack += 1;
    this.show({ isPlaying: false });
    return Promise.resolve();
  }

  step(): Promise<void> {
    this.steps += 1;
    this.show({ isPlaying: false });
    return Promise.resolve();
  }

  /** The canned result of the `indexReport` query. */
  indexReportNow: IndexReport = { at: ZERO, k: 10, queries: 32, replicas: [], converged: undefined };
  searchPathNow: SearchPath | undefined;
  /** The canned result of the `holdings` query. */
  holdingsNow: Holdings = {
    at: ZERO,
    cursor: { epoch: 1, revision: 0 },
    size: 0,
    updates: {
      positions: new Uint32Array(),
      ids: [],
      payloads: [],
      embeddings: new Float32Array(),
      dimension: 0,
      areReembedded: [],
    },
    acknowledgedStates: new Uint8Array(),
    replicas: [],
  };
  /** The canned result of the `storeItems` query. */
  storeItemsNow: ShardedItems = { ...this.holdingsNow, shards: new Uint8Array() };
  /** The cached revision that the page sent with each `holdings` or `storeItems` query. */
  readonly holdingsAsked: HoldingsCursor[] = [];
  /** The canned results of the `chronicle` and `why` queries. */
  chronicleNow: Chronicle | undefined;
  explanationNow: Explanation | undefined;
  readonly whyAsked: WhyQuestion[] = [];
  answerCauses: () => Promise<CauseSearchState> = async () => ({ isDone: true, causes: undefined });
  readonly causesAsked: OutcomeEvent[] = [];

  /** The canned result of the `itemSteps` query. */
  itemStepsNow: ItemSteps | undefined;
  readonly itemStepsAsked: ItemStepsQuestion[] = [];

  /** The query handlers, which a test may replace. */
  readonly answers: RunQueryHandlers = {
    search: async (query) => {
      this.searches.push(query);
      if (this.comparison === undefined) throw new Error("the test prepared no comparison");
      return this.comparison;
    },
    conflicts: async (question) => {
      this.conflictsAsked.push(question);
      return this.conflictsNow;
    },
    writeList: async () => ({ lost: [], failed: [] }),
    inspect: async (target) => {
      const { virtualNow: at, config, flights } = this.frame;
      const flight = flights.find(({ id }) => target.kind === "message" && id === target.messageId);
      return {
        at,
        cluster: config.cluster,
        address: target.kind === "message" ? target.to : target.replicaId,
        process: "up",
        replica: undefined,
        client: undefined,
        assignment: undefined,
        message: flight?.summary && { summary: flight.summary },
        outcome: flight ? { kind: "inFlight", at: flight.deliverAt } : { kind: "unsent" },
      };
    },
    itemSteps: async (question) => {
      this.itemStepsAsked.push(question);
      const now = this.#frame.virtualNow;
      return (
        this.itemStepsNow ?? {
          now,
          status: { members: [], disconnectedLinks: [] },
          steps: [],
          messages: [],
          hasEarlier: false,
          hasLater: false,
        }
      );
    },
    itemCopies: async () => [],
    resultVectors: async ({ query, item }) => ({
      query,
      shard: 0,
      queryVector: { item, score: 1, status: "current" },
      latest: undefined,
      copies: [],
      contrast: undefined,
    }),
    itemHistory: async (id) => ({
      id,
      values: [undefined],
      total: 0,
      initial: 0,
      operations: [],
      solution: { kind: "linearizable", sequence: [] },
    }),
    load: async () => ({ samples: [], queues: [] }),
    backups: async (category) => ({
      at: ZERO,
      category,
      replicas: [],
      deletion: undefined,
      backups: [],
      writes: [],
      restore: undefined,
      clusterRestores: [],
      writeTimes: [],
      omittedUntil: undefined,
      schedule: undefined,
      backupProblem: undefined,
      discarded: 0,
      problem: "No backup has been taken yet.",
    }),
    shardSearch: async () => undefined,
    mergedItems: async () => undefined,
    items: async () => this.itemsNow,
    item: async (id) => this.itemsNow.find((item) => item.id === id),
    indexReport: async () => this.indexReportNow,
    searchPath: async () => this.searchPathNow,
    pairedSearch: async (_, [query = new Float32Array()], k) => ({
      queryIndex: 0,
      query,
      comparison: await this.answers.search(query, k),
      paths: this.searchPathNow === undefined ? [] : [this.searchPathNow],
    }),
    points: async () => ({ ...this.holdingsNow, replicas: [], itemCount: 0, isSampled: false }),
    holdings: async (known) => {
      this.holdingsAsked.push(known);
      return this.holdingsNow;
    },
    storeItems: async (known) => {
      this.holdingsAsked.push(known);
      return this.storeItemsNow;
    },
    chronicle: async (span) => {
      const { runId } = this.#frame;
      const nothing = {
        runId,
        branch: 0,
        ...span,
        isTruncated: false,
        initialStates: [],
        initialStatus: { members: [], disconnectedLinks: [] },
        events: [],
        messages: [],
      };
      if (this.chronicleNow === undefined) return nothing;
      const { initialStatus, events } = this.chronicleNow;
      return {
        ...this.chronicleNow,
        ...span,
        initialStatus: events.findLast(({ at, status }) => at < span.from && status)?.status ?? initialStatus,
        events: events.filter(({ at }) => at >= span.from && at < span.to),
      };
    },
    why: async (question) => {
      this.whyAsked.push(question);
      return this.explanationNow;
    },
    causes: async (event) => {
      this.causesAsked.push(event);
      return await this.answerCauses();
    },
    adaptReplay: async (inputs) => ({ inputs, differences: "" }),
    progress: async () => {
      const { runHash: hash, counters } = this.#frame;
      return {
        ...(await this.inputs()),
        eventCount: counters.eventsProcessed,
        commandCount: 0,
        hash,
        outcomes: new Map(),
      };
    },
    hashNow: async () => ({ at: this.#frame.virtualNow, runHash: this.#frame.runHash }),
  };

  readonly query: QueryRun = (question, ...about) => this.answers[question](...about);

  #advance(): void {
    const real = this.#now?.();
    if (real === undefined) return;
    const passed = real - (this.#lastPull ?? real);
    this.#lastPull = real;
    if (!this.#frame.isPlaying) return;
    const virtualNow = micros(this.#frame.virtualNow + passed * 1_000 * this.#frame.playbackRate);
    this.show({ virtualNow, flights: this.#frame.flights.map((flight) => loopFlight(flight, virtualNow)) });
  }
}

/** Restarts a message's journey once its delivery time has passed. */
function loopFlight(flight: MessageFrame, now: Micros): MessageFrame {
  const way = flight.deliverAt - flight.sentAt;
  if (now < flight.deliverAt) return flight;
  const rounds = Math.floor((now - flight.sentAt) / way);
  return {
    ...flight,
    sentAt: micros(flight.sentAt + rounds * way),
    deliverAt: micros(flight.deliverAt + rounds * way),
    lostAt: flight.lostAt === undefined ? undefined : micros(flight.lostAt + rounds * way),
  };
}
