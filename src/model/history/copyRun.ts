/**
 * Copies a run's state. The copy shares immutable objects with the original; each type of immutable object is
 * recognised by a marker field.
 */

import type { ChunkPool, PackRules } from "../../base/chunkPool.ts";
import { deepClone } from "../../base/deepClone.ts";
import { createHash, hashText } from "../../base/hash.ts";
import { PackedGraph } from "../../base/packedGraph.ts";
import { feedTimed } from "../cluster/hashInput.ts";
import { InlineRun } from "../cluster/inlineRun.ts";
import type { ClusterSnapshot, Run, RunSnapshot } from "../cluster/run.ts";
import type { TimedCommand } from "../protocol/commands.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { Embedding } from "../protocol/item.ts";
import { getShardedFactory } from "../shards/lazyFactory.ts";

/** Fields that mark an object that never changes. No mutable part of a run may have a field with one of these names. */
const IMMUTABLE_MARKER_FIELDS = [
  "digestLow", // field of an Embedding
  "payload", // field of an Item, a put or a draft
  "appendedAt", // field of an Entry
  "deliverAt", // field of an InFlightMessage
  "drafts", // field of a CatalogueItem
  "levelDraw", // field of an Insertion
  "previous", // field of an UndoRecord or a ReadRecord
  "termBefore", // field of LogMatching: an entry and the term of the entry before it
  "inTerm", // field of LeaderCompleteness: a committed entry
  "command", // field of a TimedCommand
  "appliedBy", // field of StateMachineSafety: the replica that applied an entry first
  "by", // field of an event that names its source
] as const;

/** True if the object `value` never changes after it was made. */
export function isImmutable(value: object): boolean {
  for (const field of IMMUTABLE_MARKER_FIELDS) if (field in value) return true;
  // Versions of items and snapshots of a log never change either.
  return ("logIndex" in value && "term" in value) || ("lastIncludedIndex" in value && "requests" in value);
}

/** Forks `run`. The copy has no observer and sends no events to a view. */
export function copyRun(run: Run, dataset: DatasetContent): Run {
  return resumeFromSnapshot(deepClone(run.snapshot(), isImmutable), dataset);
}

/** Makes a copy of the whole state of `run` as bytes, for a checkpoint. */
export function packRun(run: Run, pool: ChunkPool): PackedGraph<RunSnapshot> {
  return new PackedGraph(run.snapshot(), isImmutable, pool);
}

function isTimed(value: object): value is TimedCommand {
  return "command" in value;
}

function isEmbedding(value: object): value is Embedding {
  return "digestLow" in value;
}

function commandKey(timedCommand: TimedCommand): string {
  const hash = createHash();
  feedTimed(hash, timedCommand);
  return hashText(hash);
}

/** Rules for turning a run into bytes: which objects stay objects, and which are compared by identity. */
export const PACK_RULES: PackRules = {
  // Embeddings, payloads and the catalogue live as long as the dataset; commands with their vectors as long as the
  // inputs.
  isKept: (value) =>
    "digestLow" in value || "drafts" in value || "command" in value || ("kind" in value && "name" in value),
  keyOf: (value) => {
    if (isTimed(value)) return commandKey(value);
    if (isEmbedding(value)) return `${value.digestLow} ${value.digestHigh}`;
    return "name" in value && typeof value.name === "string" ? value.name : undefined;
  },
  // The trackers of logs compare entries by identity.
  isUnique: (value) => "appendedAt" in value,
};

function isClusterSnapshot(snapshot: RunSnapshot): snapshot is ClusterSnapshot {
  return "state" in snapshot;
}

/** Resumes a run from `snapshot`, and takes ownership of that state. */
export function resumeFromSnapshot(snapshot: RunSnapshot, dataset: DatasetContent): Run {
  if (!isClusterSnapshot(snapshot)) return getShardedFactory().resume(snapshot, dataset);
  return new InlineRun(snapshot.state.config, dataset, "event", undefined, snapshot);
}
