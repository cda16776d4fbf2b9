/** Questions about the open run that change nothing in it. Each is answered between two windows of the run. */
import { transfer } from "comlink";
import { type HashText, hashText } from "../base/hash.ts";
import { type ReplicaId, slotOf } from "../base/ids.ts";
import type { Turns } from "../base/turns.ts";
import type { Micros } from "../base/units.ts";
import type { Chronicle, ChronicleSpan, Explanation, WhyQuestion } from "../model/protocol/chronicle.ts";
import type { ConflictQuestion, Conflicts } from "../model/protocol/conflict.ts";
import { buffersOf, type Holdings, type HoldingsKnown, type StoreItems } from "../model/protocol/holdings.ts";
import type { Item } from "../model/protocol/item.ts";
import type { SearchComparison } from "../model/protocol/searchComparison.ts";
import type { IndexReport, SearchPath } from "../model/protocol/searchIndex.ts";
import type { Answering, RunProgress } from "../model/protocol/session.ts";
import { embeddingOf } from "../model/vector/embedding.ts";
import { conflictsIn } from "../model/watch/conflicts.ts";
import { Ledger } from "../model/watch/holdings.ts";
import { outcomesOf } from "../model/watch/losses.ts";
import { monitorOf } from "../model/watch/monitor.ts";
import type { AnyHostedRun } from "./hostedStore.ts";
import { indexReportOf } from "./indexReport.ts";
import { checkedQuery, compareSearch, itemsOfTruth, QuestionError } from "./observer.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";
import type { Travel } from "./travel.ts";

export interface QuestionedRun {
  readonly run: AnyHostedRun;
  readonly travel: Travel;
  /** Id of the run; it changes when another run is opened. */
  readonly runId: number;
  /** True if the run has stopped because something in it threw. */
  readonly hasFailed: boolean;
}

/** Milliseconds of real time for which a question builds search indexes before other work of the thread runs. */
const BUILD_SLICE = 12;

/** Distance between the numbers of two runs' first ledgers (lists of items): more than one event loop makes. */
const LEDGERS = 1_000_000;

export class Questions implements Answering {
  readonly #turns: Turns;
  readonly #clock: RealClock;
  readonly #asked: () => QuestionedRun;
  #ledger: { readonly runId: number; readonly of: number | "store"; readonly ledger: Ledger } | undefined;
  #ledgers = 0;

  /** `asked` returns the open run, or throws while no run is open. */
  constructor(turns: Turns, clock: RealClock, asked: () => QuestionedRun) {
    this.#turns = turns;
    this.#clock = clock;
    this.#asked = asked;
  }

  /** Calls `answer` once the search indexes that it needs are built, in slices. */
  async #searching<Answer>(answer: () => Promise<Answer>): Promise<Answer> {
    for (;;) {
      const built = await this.#turns.take(async () => {
        const { run, hasFailed } = this.#asked();
        const end = this.#clock.now() + BUILD_SLICE;
        const isBuilt = hasFailed || (await run.buildIndexes(() => this.#clock.now() >= end));
        return isBuilt ? { answer: await answer() } : undefined;
      });
      if (built !== undefined) return built.answer;
      await afterOtherWork(this.#clock);
    }
  }

  /** The items nearest to `query`: as each replica answers, and among the newest acknowledged versions. */
  search(query: Float32Array, k: number): Promise<SearchComparison> {
    return this.#searching(async () => {
      const { run, hasFailed } = this.#asked();
      if (hasFailed) throw new QuestionError("The run has stopped. Restart it to search.");
      return await compareSearch(run.state, run, query, k);
    });
  }

  /** Items with conflicting versions: in the open run, or in a copy of it at the instant `at`. */
  async conflicts({ at, id, told, query }: ConflictQuestion): Promise<Conflicts> {
    const before = at === undefined ? undefined : await this.#lookingBack().travel.standing(at);
    return await this.#turns.take(async () => {
      const state = before ?? this.#asked().run.state;
      const asked = query === undefined ? undefined : embeddingOf(checkedQuery(state, query, 1));
      return conflictsIn(state, id, asked, told);
    });
  }

  /** All items in their newest acknowledged versions. */
  items(): Promise<readonly Item[]> {
    return this.#turns.take(async () => itemsOfTruth(this.#asked().run.state));
  }

  indexReport(): Promise<IndexReport> {
    return this.#searching(() => indexReportOf(this.#asked().run));
  }

  /** The path of a search through a replica's index; undefined without an index or while the replica is down. */
  searchPath(id: ReplicaId, query: Float32Array, k: number): Promise<SearchPath | undefined> {
    return this.#searching(async () => {
      const { run } = this.#asked();
      const question = { queries: [checkedQuery(run.state, query, k)], k };
      const hasWay = !run.isExact && run.state.members[slotOf(id)]?.alive === true;
      return hasWay ? await run.look(id, "path", question) : undefined;
    });
  }

  async holdings(known: HoldingsKnown): Promise<Holdings> {
    // Each shard of a store has its own seed, which therefore identifies the shard.
    return await this.#lookUp(
      ({ state }) => state.config.seed,
      (ledger, { state }) => ledger.holdings(state, monitorOf(state).truth, known),
    );
  }

  async storeItems(known: HoldingsKnown): Promise<StoreItems> {
    return await this.#lookUp(
      () => "store",
      (ledger, { at, clusters }) => {
        const truths = clusters.map(({ state }) => monitorOf(state).truth);
        return ledger.storeItems(at, truths, known);
      },
    );
  }

  /** Asks the ledger, which gives each item a number for the page. Another run or another shard gets a new ledger. */
  async #lookUp<Found extends Holdings | StoreItems>(
    of: (run: AnyHostedRun) => number | "store",
    look: (ledger: Ledger, run: AnyHostedRun) => Found,
  ): Promise<Found> {
    return await this.#turns.take(async () => {
      const { run, runId } = this.#asked();
      if (this.#ledger?.runId !== runId || this.#ledger.of !== of(run)) {
        this.#ledgers += 1;
        // A new event loop counts its ledgers from 1 again, but its run ids go on: no number of a ledger is used twice.
        this.#ledger = { runId, of: of(run), ledger: new Ledger(runId * LEDGERS + this.#ledgers) };
      }
      const found = look(this.#ledger.ledger, run);
      return transfer(found, buffersOf(found));
    });
  }

  /** The events of a span of the run. They come from a copy of the run, which need not pause for them. */
  async chronicle(span: ChronicleSpan): Promise<Chronicle> {
    const { run, travel, runId } = this.#lookingBack();
    return await travel.chronicle(span, run, runId);
  }

  async why(question: WhyQuestion): Promise<Explanation | undefined> {
    return await this.#lookingBack().travel.why(question);
  }

  #lookingBack(): QuestionedRun {
    const asked = this.#asked();
    if (asked.run.clusters.length === 1) return asked;
    throw new QuestionError("The events of a store of shards cannot be looked through yet.");
  }

  progress(): Promise<RunProgress> {
    return this.#turns.take(async () => {
      const { run } = this.#asked();
      const { at, event: events, state } = run;
      const outcomes = outcomesOf(state, monitorOf(state));
      return {
        inputs: run.inputs().inputs,
        at,
        events,
        commands: state.commands.length,
        hash: hashText(state.hash),
        outcomes,
      };
    });
  }

  /** The run hash, and the instant that it belongs to. */
  hashNow(): Promise<{ readonly at: Micros; readonly runHash: HashText }> {
    return this.#turns.take(async () => await this.#asked().run.hashNow());
  }
}
