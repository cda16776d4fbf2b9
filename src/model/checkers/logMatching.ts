/**
 * Raft figure 3, Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical
 * in all entries up through the given index" (section 5.3). This is checked by induction, once for each new entry: an
 * entry with a given index and term always has the same content, and always follows an entry of the same term.
 */
import { deepEqual } from "../../base/equality.ts";
import { logIndex, nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import type { WriteOperation } from "../protocol/item.ts";
import { isWrite } from "../protocol/item.ts";
import type { Entry } from "../protocol/replication/log.ts";
import type { ReplicaChange } from "./changeTracker.ts";
import { type Checker, REMEMBERED_INDEXES, type Violation } from "./checker.ts";
import { lastIndexOf, type Observation, observedEntryAt, observedTermAt } from "./observation.ts";

/** An entry that some replica had at an index. It is never changed, so that checkpoints can share it with the run. */
interface SeenEntry {
  readonly entry: Entry;
  readonly termBefore: Term;
  readonly seenOn: ReplicaId;
  /** Entries with other terms that replicas had at this index before. */
  readonly previous: SeenEntry | undefined;
}

/** True for equal embeddings. A damaged record has another embedding than the one that was written. */
function sameEmbedding(a: WriteOperation, b: WriteOperation): boolean {
  if (a.kind !== "put" || b.kind !== "put") return true;
  return a.embedding.digestLow === b.embedding.digestLow && a.embedding.digestHigh === b.embedding.digestHigh;
}

function sameContent(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  if (a.requestId !== b.requestId || a.operation.kind !== b.operation.kind) return false;
  if (!isWrite(a.operation) || !isWrite(b.operation)) return deepEqual(a.operation, b.operation);
  return a.operation.id === b.operation.id && sameEmbedding(a.operation, b.operation);
}

export class LogMatching implements Checker {
  readonly name = "LogMatching";
  readonly description = "Two logs that share an entry are the same up to that entry.";
  private readonly entriesByIndex = new Map<number, SeenEntry>();
  private forgottenCount = 0;

  observe(observed: Observation, { firstNewIndex }: ReplicaChange): Violation | undefined {
    const { log } = observed;
    let violation: Violation | undefined;
    for (let index: number = firstNewIndex; index <= lastIndexOf(log); index += 1) {
      const entry = observedEntryAt(log, index);
      const termBefore = observedTermAt(log, index - 1);
      if (entry !== undefined && termBefore !== undefined) violation ??= this.compare(observed, entry, termBefore);
    }
    this.forget(lastIndexOf(log) - REMEMBERED_INDEXES);
    return violation;
  }

  private compare(observed: Observation, entry: Entry, termBefore: Term): Violation | undefined {
    const { index, term } = entry;
    const newest = this.entriesByIndex.get(index);
    let seenEntry = newest;
    while (seenEntry !== undefined && seenEntry.entry.term !== term) seenEntry = seenEntry.previous;
    if (seenEntry === undefined) {
      this.entriesByIndex.set(index, { entry, termBefore, seenOn: observed.replicaId, previous: newest });
      return undefined;
    }
    if (seenEntry.termBefore === termBefore && sameContent(seenEntry.entry, entry)) return undefined;
    const mismatchIndex = seenEntry.termBefore === termBefore ? index : index - 1;
    return {
      verdict: this.name,
      at: observed.at,
      replicas: [observed.replicaId, seenEntry.seenOn],
      term,
      index: logIndex(mismatchIndex),
      description: `${nameOf(observed.replicaId)} and ${nameOf(seenEntry.seenOn)} share entry ${index} of term ${term}, but not entry ${mismatchIndex}.`,
    };
  }

  private forget(upTo: number): void {
    for (; this.forgottenCount < upTo; this.forgottenCount += 1) this.entriesByIndex.delete(this.forgottenCount + 1);
  }
}
