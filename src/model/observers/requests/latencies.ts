/**
 * Measures how long operations take: at the replica, from the arrival of a request to its answer, and at the client,
 * from the first attempt. Writes count only if they were acknowledged.
 */
import { isClient, type ReplicaId } from "../../../base/ids.ts";
import { type Micros, timeBetween, toMillis } from "../../../base/units.ts";
import type { ClientAnswer, ReadQuery } from "../../protocol/network/messages.ts";
import type { Latency } from "../../protocol/report.ts";
import type { Observer } from "../combineObservers.ts";
import { summarizeLatencies } from "../quantiles.ts";

type OperationKind = "write" | "read" | "search";

const OPERATION_KINDS = { writes: "write", reads: "read", searches: "search" } as const;

type LatencyReport = Readonly<Record<OperationKind, Latency>>;

/** A request that a replica has received and not answered yet. */
interface PendingRequest {
  readonly at: Micros;
  readonly kind: OperationKind;
}

function operationKindOf(question: ReadQuery["kind"]): OperationKind {
  return question === "get" ? "read" : "search";
}

/** Latencies in milliseconds, in the order of the answers. */
type Samples = Record<OperationKind, number[]>;

function reportOf({ write, read, search }: Samples): LatencyReport {
  return { write: summarizeLatencies(write), read: summarizeLatencies(read), search: summarizeLatencies(search) };
}

export class RunLatencies {
  readonly #received = new Map<ReplicaId, Map<number, PendingRequest>>();
  readonly #atReplica: Samples = { write: [], read: [], search: [] };
  readonly #atClient: Samples = { write: [], read: [], search: [] };

  readonly observer: Observer = {
    replica: (id, { at, effects }, flight) => {
      const message = flight !== undefined && isClient(flight.from) ? flight.message : undefined;
      if (message?.kind === "writeRequest") this.#receive(id, message.requestId, at, "write");
      else if (message?.kind === "readRequest")
        this.#receive(id, message.requestId, at, operationKindOf(message.question.kind));
      for (const effect of effects) {
        if (effect.kind !== "send" || !isClient(effect.to) || effect.message.kind !== "clientReply") continue;
        this.#answer(id, effect.message.requestId, at, effect.message.answer);
      }
    },
    request: ({ at, step, kind, startedAt }) => {
      if (step !== "succeeded" && step !== "succeededLate") return;
      this.#atClient[OPERATION_KINDS[kind]].push(toMillis(timeBetween(startedAt, at)));
    },
  };

  /** Milliseconds that clients waited for acknowledged writes, in order, without the first `first` writes. */
  writesFromIndex(first: number): readonly number[] {
    return this.#atClient.write.slice(first);
  }

  /** Adds the latencies from another shard, without clients' searches, since those end only with the last shard. */
  takeOver(other: RunLatencies): void {
    for (const kind of ["write", "read", "search"] as const) {
      this.#atReplica[kind] = this.#atReplica[kind].concat(other.#atReplica[kind]);
      if (kind !== "search") this.#atClient[kind] = this.#atClient[kind].concat(other.#atClient[kind]);
    }
  }

  recordSearch(latency: Micros): void {
    this.#atClient.search.push(toMillis(latency));
  }

  /** Creates a tracker for a copy of the run. It inherits the open requests, but no samples. */
  cloneForRunCopy(): RunLatencies {
    const next = new RunLatencies();
    for (const [id, pending] of this.#received) next.#received.set(id, new Map(pending));
    return next;
  }

  report(): LatencyReport & { readonly client: LatencyReport } {
    return { ...reportOf(this.#atReplica), client: reportOf(this.#atClient) };
  }

  /** Milliseconds that clients waited for reads and searches. */
  answersAtClient(): readonly number[] {
    return [...this.#atClient.read, ...this.#atClient.search];
  }

  /** Milliseconds that clients waited for searches. */
  searchesAtClient(): readonly number[] {
    return this.#atClient.search;
  }

  #receive(id: ReplicaId, requestId: number, at: Micros, kind: OperationKind): void {
    let ofReplica = this.#received.get(id);
    if (ofReplica === undefined) {
      ofReplica = new Map();
      this.#received.set(id, ofReplica);
    }
    // A request that is repeated while the replica works on it does not start the clock again.
    if (!ofReplica.has(requestId)) ofReplica.set(requestId, { at, kind });
  }

  #answer(id: ReplicaId, requestId: number, at: Micros, answer: ClientAnswer): void {
    const received = this.#received.get(id)?.get(requestId);
    if (received === undefined) return;
    this.#received.get(id)?.delete(requestId);
    const isServed = answer.kind === "acknowledged" || answer.kind === "answered";
    if (isServed) this.#atReplica[received.kind].push(toMillis(timeBetween(received.at, at)));
  }
}
