/** Checks every read and search against the writes that were acknowledged before it began. */
import type { ClientId } from "../../../base/ids.ts";
import { type Micros, timeBetween, toSeconds } from "../../../base/units.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { ClientEvent } from "../../protocol/events/events.ts";
import { compareVersions, type Neighbour, type Version } from "../../protocol/item.ts";
import type { ClientReply, ReadQuery, StoreAnswer } from "../../protocol/network/messages.ts";
import type { Observer } from "../combineObservers.ts";
import { findTrueNeighbours } from "../groundTruth.ts";
import { monitorOf, type RunMonitor } from "../monitor.ts";
import type { OwnWrite } from "./missedOwnWrites.ts";
import {
  type AnswerSource,
  checkSearch,
  isStale,
  isStaleRead,
  latestAcknowledged,
  type TruthAtRequest,
} from "./staleAnswers.ts";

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
  | { readonly kind: "get"; readonly id: string; readonly truthAtRequest: TruthAtRequest | undefined }
  | {
      readonly kind: "search";
      readonly trueNearest: readonly Neighbour[];
      readonly k: number;
      readonly startedAt: Micros;
    };

/** An answer, as its client heard it at time `at`. */
interface ReceivedAnswer {
  readonly answer: StoreAnswer;
  readonly source: AnswerSource;
  readonly at: Micros;
}

type WriteAcknowledgedEvent = Extract<ClientEvent, { kind: "writeAcknowledged" }>;

function isLater(a: OwnWrite, b: OwnWrite): boolean {
  if (a.outdatedAt === undefined || b.outdatedAt === undefined) {
    return compareVersions(a.version, b.version) > 0;
  }
  return a.outdatedAt > b.outdatedAt;
}

export class ReadQuality {
  readonly #state: ClusterState;
  readonly #monitor: RunMonitor;
  readonly #expectations = new Map<number, ExpectedResult>();
  readonly #history = new Map<string, OwnWrite[]>();
  #servedCount = 0;
  #stale = 0;
  /** Number of stale answers to reads of single items. */
  staleReads = 0;
  #skippedCount = 0;
  #searches = 0;
  #recallSum = 0;
  #leastRecall = 1;
  #oldest = 0;

  constructor(state: ClusterState) {
    this.#state = state;
    this.#monitor = monitorOf(state);
  }

  readonly observer: Observer = {
    onRestore: () => this.#history.clear(),
    client: (_: ClientId, { at, input, effects }) => {
      for (const effect of effects) {
        if (effect.kind === "send" && input.kind === "ask") {
          const { message } = effect;
          if (message.kind === "readRequest") this.#recordRequest(message.requestId, message.question, at);
        } else if (effect.kind === "report") {
          const { event } = effect;
          if (event.kind === "writeAcknowledged") this.#acknowledged(event, at);
          else if (event.kind === "answered" && input.kind === "message" && input.message.kind === "clientReply") {
            this.#recordReply(input.message, at);
          } else if (event.kind === "unanswered") this.#expectations.delete(event.requestId);
        }
      }
    },
  };

  /** Creates a tracker for a copy of the run. It inherits the open reads and acknowledged writes, but no results. */
  cloneForRunCopy(copiedState: ClusterState): ReadQuality {
    const next = new ReadQuality(copiedState);
    for (const [requestId, expected] of this.#expectations) next.#expectations.set(requestId, expected);
    for (const [id, versions] of this.#history) next.#history.set(id, [...versions]);
    return next;
  }

  /** Number of answers that were stale, or lacked something only because the search passed over it. */
  get wrong(): number {
    return this.#stale + this.#skippedCount;
  }

  report(): ReadReport {
    return {
      served: this.#servedCount,
      stale: this.#stale,
      searches: this.#searches,
      recall: this.#searches === 0 ? null : this.#recallSum / this.#searches,
      leastRecall: this.#searches === 0 ? null : this.#leastRecall,
      oldestSeconds: this.#oldest,
    };
  }

  #acknowledged({ operation, version, requestId }: WriteAcknowledgedEvent, at: Micros): void {
    const { id, kind } = operation;
    const itemWrites = this.#history.get(id);
    const outdatedAt = this.#monitor.truth.leaderless?.startTimes.get(requestId);
    const acknowledgement = { version, deleted: kind === "delete", at, outdatedAt };
    if (itemWrites === undefined) this.#history.set(id, [acknowledgement]);
    else itemWrites.push(acknowledgement);
  }

  #recordRequest(requestId: number, question: ReadQuery, at: Micros): void {
    if (question.kind === "get") {
      this.#expectations.set(requestId, {
        kind: "get",
        id: question.id,
        truthAtRequest: latestAcknowledged(this.#monitor.truth, question.id),
      });
      return;
    }
    const { query, k } = question;
    this.#expectations.set(requestId, {
      kind: "search",
      trueNearest: findTrueNeighbours(this.#monitor.truth, query, k),
      k,
      startedAt: at,
    });
  }

  #recordReply(reply: ClientReply, at: Micros): void {
    const expected = this.#expectations.get(reply.requestId);
    if (expected === undefined || reply.answer.kind !== "answered") return;
    this.#expectations.delete(reply.requestId);
    this.#servedCount += 1;
    const received = { answer: reply.answer.answer, source: reply.answer, at };
    const isStaleAnswer =
      expected.kind === "get" ? this.#judgeGet(expected, received) : this.#judgeSearch(expected, received);
    if (isStaleAnswer) this.#stale += 1;
    if (isStaleAnswer && expected.kind === "get") this.staleReads += 1;
  }

  #judgeGet(
    { id, truthAtRequest }: Extract<ExpectedResult, { kind: "get" }>,
    { answer, source, at }: ReceivedAnswer,
  ): boolean {
    if (answer.kind !== "item" || !isStaleRead(this.#monitor, id, truthAtRequest, answer, source)) return false;
    if (answer.item !== undefined) this.#noteAge(id, answer.item.version, at);
    return true;
  }

  #judgeSearch(expected: Extract<ExpectedResult, { kind: "search" }>, { answer, source, at }: ReceivedAnswer): boolean {
    if (answer.kind !== "neighbours") return false;
    const { trueNearest, k, startedAt } = expected;
    const truthOf = (id: string) => this.#latestAt(id, startedAt);
    const { cluster } = this.#state.config;
    const judgement = checkSearch(this.#monitor, cluster, { trueNearest, k, truthOf }, answer.neighbours, source);
    const { recall, outdated, ghosts } = judgement;
    this.#searches += 1;
    this.#recallSum += recall;
    this.#leastRecall = Math.min(this.#leastRecall, recall);
    for (const { id, version } of [...outdated, ...ghosts]) this.#noteAge(id, version, at);
    const isOld = isStale(judgement);
    if (!isOld && judgement.skipped.length > 0) this.#skippedCount += 1;
    return isOld;
  }

  /** The newest version of the item `id` acknowledged by `at`. Without a leader, the write that began last counts. */
  #latestAt(id: string, at: Micros): TruthAtRequest | undefined {
    let newest: OwnWrite | undefined;
    for (const a of this.#history.get(id) ?? []) {
      if (a.at <= at && (newest === undefined || isLater(a, newest))) newest = a;
    }
    return newest;
  }

  /** Time at which a newer version of `id` was first acknowledged; undefined if that was not by `deadline`. */
  #supersededAt(id: string, version: Version, deadline: Micros): Micros | undefined {
    return this.#history.get(id)?.find((write) => write.at <= deadline && compareVersions(write.version, version) > 0)
      ?.at;
  }

  #noteAge(id: string, version: Version, at: Micros): void {
    const supersededAt = this.#supersededAt(id, version, at);
    if (supersededAt !== undefined) this.#oldest = Math.max(this.#oldest, toSeconds(timeBetween(supersededAt, at)));
  }
}
