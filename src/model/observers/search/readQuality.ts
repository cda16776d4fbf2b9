/** Checks every read and search against the writes that were acknowledged before it began. */
import type { ClientId } from "../../../base/ids.ts";
import { between, type Micros, toSeconds } from "../../../base/units.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { ClientEvent } from "../../protocol/events/events.ts";
import { compareVersions, type Neighbour, type Version } from "../../protocol/item.ts";
import type { ClientReply, ReadQuery, StoreAnswer } from "../../protocol/network/messages.ts";
import type { Observer } from "../combineObservers.ts";
import { bestOfTruth } from "../groundTruth.ts";
import { monitorOf, type RunMonitor } from "../monitor.ts";
import type { OwnWrite } from "./missedOwnWrites.ts";
import { type AnswerSource, checkSearch, isStale, isStaleRead, type TruthAtRequest, truthNow } from "./staleAnswers.ts";

interface ReadReport {
  /** Number of answers, to reads and searches. */
  readonly served: number;
  /** The number of answers that missed or contradicted a write acknowledged before the request. */
  readonly stale: number;
  readonly searches: number;
  /** Mean and lowest recall of the searches, as {@link checkSearch} tells it; null if there were none. */
  readonly recall: number | null;
  readonly leastRecall: number | null;
  /** Longest time, in seconds, for which an answered version had been replaced by a newer one. */
  readonly oldestSeconds: number;
}

/** What a read or search should return, as of its start. */
type ExpectedResult =
  | { readonly kind: "get"; readonly id: string; readonly stood: TruthAtRequest | undefined }
  | {
      readonly kind: "search";
      readonly best: readonly Neighbour[];
      readonly k: number;
      readonly askedAt: Micros;
    };

/** An answer, as its client heard it at time `at`. */
interface ReceivedAnswer {
  readonly answer: StoreAnswer;
  readonly by: AnswerSource;
  readonly at: Micros;
}

type WriteAcknowledgedEvent = Extract<ClientEvent, { kind: "writeAcknowledged" }>;

function isLater(one: OwnWrite, other: OwnWrite): boolean {
  if (one.outdatedAt === undefined || other.outdatedAt === undefined) {
    return compareVersions(one.version, other.version) > 0;
  }
  return one.outdatedAt > other.outdatedAt;
}

export class ReadQuality {
  readonly #state: ClusterState;
  readonly #monitor: RunMonitor;
  readonly #asked = new Map<number, ExpectedResult>();
  readonly #history = new Map<string, OwnWrite[]>();
  #served = 0;
  #stale = 0;
  /** Number of stale answers to reads of single items. */
  staleReads = 0;
  #passedOver = 0;
  #searches = 0;
  #recallSum = 0;
  #leastRecall = 1;
  #oldest = 0;

  constructor(state: ClusterState) {
    this.#state = state;
    this.#monitor = monitorOf(state);
  }

  readonly observer: Observer = {
    restored: () => this.#history.clear(),
    client: (_: ClientId, { at, input, effects }) => {
      for (const effect of effects) {
        if (effect.kind === "send" && input.kind === "ask") {
          const { message } = effect;
          if (message.kind === "readRequest") this.#ask(message.requestId, message.question, at);
        } else if (effect.kind === "report") {
          const { event } = effect;
          if (event.kind === "writeAcknowledged") this.#acknowledged(event, at);
          else if (event.kind === "answered" && input.kind === "message" && input.message.kind === "clientReply") {
            this.#answered(input.message, at);
          } else if (event.kind === "unanswered") this.#asked.delete(event.requestId);
        }
      }
    },
  };

  /** Creates a tracker for a copy of the run. It inherits the open reads and acknowledged writes, but no results. */
  carriedOn(ofCopy: ClusterState): ReadQuality {
    const next = new ReadQuality(ofCopy);
    for (const [requestId, truth] of this.#asked) next.#asked.set(requestId, truth);
    for (const [id, versions] of this.#history) next.#history.set(id, [...versions]);
    return next;
  }

  /** Number of answers that were stale, or lacked something only because the search passed over it. */
  get wrong(): number {
    return this.#stale + this.#passedOver;
  }

  report(): ReadReport {
    return {
      served: this.#served,
      stale: this.#stale,
      searches: this.#searches,
      recall: this.#searches === 0 ? null : this.#recallSum / this.#searches,
      leastRecall: this.#searches === 0 ? null : this.#leastRecall,
      oldestSeconds: this.#oldest,
    };
  }

  #acknowledged({ operation, version, requestId }: WriteAcknowledgedEvent, at: Micros): void {
    const { id, kind } = operation;
    const known = this.#history.get(id);
    const outdatedAt = this.#monitor.truth.peers?.began.get(requestId);
    const acknowledgement = { version, deleted: kind === "delete", at, outdatedAt };
    if (known === undefined) this.#history.set(id, [acknowledgement]);
    else known.push(acknowledgement);
  }

  #ask(requestId: number, question: ReadQuery, at: Micros): void {
    if (question.kind === "get") {
      this.#asked.set(requestId, { kind: "get", id: question.id, stood: truthNow(this.#monitor.truth, question.id) });
      return;
    }
    const { query, k } = question;
    this.#asked.set(requestId, { kind: "search", best: bestOfTruth(this.#monitor.truth, query, k), k, askedAt: at });
  }

  #answered(reply: ClientReply, at: Micros): void {
    const truth = this.#asked.get(reply.requestId);
    if (truth === undefined || reply.answer.kind !== "answered") return;
    this.#asked.delete(reply.requestId);
    this.#served += 1;
    const given = { answer: reply.answer.answer, by: reply.answer, at };
    const stale = truth.kind === "get" ? this.#judgeGet(truth, given) : this.#judgeSearch(truth, given);
    if (stale) this.#stale += 1;
    if (stale && truth.kind === "get") this.staleReads += 1;
  }

  #judgeGet({ id, stood }: Extract<ExpectedResult, { kind: "get" }>, { answer, by, at }: ReceivedAnswer): boolean {
    if (answer.kind !== "item" || !isStaleRead(this.#monitor, id, stood, answer, by)) return false;
    if (answer.item !== undefined) this.#noteAge(id, answer.item.version, at);
    return true;
  }

  #judgeSearch(truth: Extract<ExpectedResult, { kind: "search" }>, { answer, by, at }: ReceivedAnswer): boolean {
    if (answer.kind !== "neighbours") return false;
    const { best, k, askedAt } = truth;
    const standing = (id: string) => this.#standingAt(id, askedAt);
    const { cluster } = this.#state.config;
    const judged = checkSearch(this.#monitor, cluster, { best, k, standing }, answer.neighbours, by);
    const { recall, outdated, ghosts } = judged;
    this.#searches += 1;
    this.#recallSum += recall;
    this.#leastRecall = Math.min(this.#leastRecall, recall);
    for (const { id, version } of [...outdated, ...ghosts]) this.#noteAge(id, version, at);
    const isOld = isStale(judged);
    if (!isOld && judged.skipped.length > 0) this.#passedOver += 1;
    return isOld;
  }

  /** The newest version of the item `id` acknowledged by `at`. Without a leader, the write that began last counts. */
  #standingAt(id: string, at: Micros): TruthAtRequest | undefined {
    let newest: OwnWrite | undefined;
    for (const one of this.#history.get(id) ?? []) {
      if (one.at <= at && (newest === undefined || isLater(one, newest))) newest = one;
    }
    return newest;
  }

  /** Time at which a newer version of `id` was first acknowledged; undefined if that was not by `before`. */
  #supersededAt(id: string, version: Version, before: Micros): Micros | undefined {
    return this.#history.get(id)?.find((newer) => newer.at <= before && compareVersions(newer.version, version) > 0)
      ?.at;
  }

  #noteAge(id: string, version: Version, at: Micros): void {
    const since = this.#supersededAt(id, version, at);
    if (since !== undefined) this.#oldest = Math.max(this.#oldest, toSeconds(between(since, at)));
  }
}
