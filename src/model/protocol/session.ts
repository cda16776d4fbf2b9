/** The interface through which the page, a test or the command line uses a run, in its own thread or over a port. */
import type { HashText } from "../../base/hash.ts";
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Chronicle, ChronicleSpan, Explanation, WhyQuestion } from "./chronicle.ts";
import type { CommandProblem, PersonalCommand, TimedCommand } from "./commands.ts";
import type { RunConfig } from "./config.ts";
import type { ConflictQuestion, Conflicts } from "./conflict.ts";
import type { Frame } from "./frame.ts";
import type { Holdings, HoldingsKnown, StoreItems } from "./holdings.ts";
import type { Item } from "./item.ts";
import type { Receipt } from "./receipt.ts";
import type { SearchComparison } from "./searchComparison.ts";
import type { IndexReport, SearchPath } from "./searchIndex.ts";

/** The inputs that determine a run completely. */
export interface RunInputs {
  readonly modelVersion: number;
  readonly config: RunConfig;
  readonly commands: readonly TimedCommand[];
}

/** Largest number of other branches that are kept beside a run; the oldest are removed first. */
export const BRANCH_BOUND = 100;

/** The point at which a run is opened or shown. */
export type Destination =
  /** An instant, after its commands and before all its other events. */
  | Micros
  /** The point right after the fact with the number `sequence`, since many events may happen at one instant. */
  | { readonly at: Micros; readonly sequence: number }
  /** The point right after the event with this number, from 1 over all replicas and clients; 0: the beginning. */
  | { readonly event: number };

/** Kinds of facts to which a run can be taken; `commit` is the next committed entry, `turn` any turning point. */
export const SOUGHT = ["election", "leader", "commit", "lost", "broken", "turn"] as const;
export type Sought = (typeof SOUGHT)[number];

/** A request for the first fact of a kind after a place in a run. Without such a fact, the run is taken to `until`. */
export interface NextFact {
  readonly next: Sought;
  /** The place in the run: the numbers of events and facts up to it. */
  readonly after: { readonly event: number; readonly fact: number };
  readonly until: Micros;
}

/** The result of a search for a fact: the run shows it, the run has no such fact, or another request came first. */
export type Finding = "found" | "nothing" | "given up";

/** The answer to a command: the instant at which it takes effect, or the reason why it was refused. */
export type CommandOutcome =
  | { readonly taken: true; readonly at: Micros }
  | { readonly taken: false; readonly problem: CommandProblem };

export interface ClusterSession {
  /**
   * Opens a run at `to` in place of the open one, which stands still until everything before `to` is computed, and goes
   * on if the opening is cancelled. The result is then false.
   */
  open(inputs: RunInputs, to: Destination): Promise<boolean>;
  /**
   * Pauses, and shows the run at `to`. Later commands take effect again when the run goes on, unless another command
   * begins a new branch before them. Resolves to false if the request was cancelled or replaced by another.
   */
  seek(to: Destination): Promise<boolean>;
  /** Pauses, and shows the run right after the next fact of the kind `what`, if there is one before `until`. */
  seekNext(what: Sought, until: Micros): Promise<Finding>;
  /** Stops computing the run that was to be opened, if there is one. */
  cancelOpening(): Promise<void>;
  /** The inputs of the run so far, and its present instant, at which it can be opened again. */
  inputs(): Promise<{ readonly inputs: RunInputs; readonly at: Micros }>;
  /** The present frame, with the facts since the last call. */
  pull(): Promise<Frame>;
  /** Carries out a person's command. `shard` has the same meaning as in {@link TimedCommand}. */
  command(command: PersonalCommand, shard?: number): Promise<CommandOutcome>;
  /** Chooses the shard that frames and questions are about from now on, in a store of shards. */
  showShard(shard: number): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /**
   * Makes the open run stop at the instant `at`, whether it plays or is taken further; only a request for an event by
   * its number goes beyond. Undefined removes the limit, and so does opening another run.
   */
  hold(at: Micros | undefined): Promise<void>;
  /** Sets the speed in virtual seconds per second of real time, from 0.001 to 100. */
  setPlaybackRate(rate: number): Promise<void>;
  /** Processes exactly one event and pauses. */
  step(): Promise<void>;
  /** Goes back by exactly one event and pauses; does nothing at the beginning. */
  stepBack(): Promise<void>;
  /**
   * Computes another run on the same data up to `at`, and keeps it as the preview `key` until another run is opened. The
   * chronicle of `span` is computed with it.
   */
  preparePreview(key: string, inputs: RunInputs, at: Micros, span?: ChronicleSpan): Promise<void>;
  /**
   * Lets frames, searches and chronicles be those of a preview, while the open run stands still. Undefined ends that, and
   * so does everything that moves or changes the open run. Resolves with false if no preview `key` is kept.
   */
  showPreview(key: string | undefined): Promise<boolean>;
  /** Answers a question about the open run, which goes on unchanged. */
  ask: AskRun;
}

/** The inputs of a run with the exact point that it has reached, all of one moment. */
export interface RunProgress {
  readonly inputs: RunInputs;
  readonly at: Micros;
  /** Numbers of the events that it has processed, and of the commands that it has taken. */
  readonly events: number;
  readonly commands: number;
  readonly hash: HashText;
  /** The outcome of each personal write that has a receipt, by the id of its item. */
  readonly outcomes: ReadonlyMap<string, Receipt["outcome"]>;
}

/** The questions about a run, each with its parameters and the type of its answer. */
export interface RunAnswers {
  /** Asks every replica for the `k` items nearest to `query`, outside the run. `query` has the data set's dimension. */
  search(query: Float32Array, k: number): SearchComparison;
  /** Items with conflicting versions on any replica, and the outcome under each conflict rule for one item. */
  conflicts(question: ConflictQuestion): Conflicts;
  /** All items that exist according to the acknowledged writes, in order of id, for a list to choose from. */
  items(): readonly Item[];
  /** The quality of the replicas' search indexes, measured with questions spread over the data set. */
  indexReport(): IndexReport;
  /** The path of a search through a replica's index; undefined if the replica searches exactly or is down. */
  searchPath(replicaId: ReplicaId, query: Float32Array, k: number): SearchPath | undefined;
  /** State of every item on each replica, for the map. Items that `known` covers are not sent again. */
  holdings(known: HoldingsKnown): Holdings;
  /** Every item of a store of shards and its shard, for a map of the whole store; `known` as in `holdings`. */
  storeItems(known: HoldingsKnown): StoreItems;
  /** The events of a span of the run, up to the latest instant that it has reached. The run goes on unchanged. */
  chronicle(span: ChronicleSpan): Chronicle;
  /** The reasons for an event; undefined if it did not happen. */
  why(question: WhyQuestion): Explanation | undefined;
  /** The point that a single cluster has reached, for others who compute the same run. */
  progress(): RunProgress;
  /** The hash of the run at its present instant, for tests and comparisons. */
  hashNow(): { readonly at: Micros; readonly runHash: HashText };
}

/** Functions that answer the questions of {@link RunAnswers}, each with a promise. */
export type Answering = {
  [Name in keyof RunAnswers]: (...about: Parameters<RunAnswers[Name]>) => Promise<ReturnType<RunAnswers[Name]>>;
};

/** Asks one of the questions of {@link RunAnswers}: `ask("search", query, 5)`. */
export type AskRun = <Name extends keyof RunAnswers>(
  question: Name,
  ...about: Parameters<RunAnswers[Name]>
) => Promise<ReturnType<RunAnswers[Name]>>;
