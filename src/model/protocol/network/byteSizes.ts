/**
 * Byte sizes of messages, disks and disk changes. They determine transmission times on links with limited bandwidth,
 * and how long a replica takes to move to another machine.
 */
import type { Embedding, Operation } from "../item.ts";
import type { StoredVersion } from "../leaderless/leaderless.ts";
import type { Disk, DiskChange, Snapshot } from "../replication/log.ts";
import type { Message, ReadQuery } from "./messages.ts";

/** Size in bytes of a message without its contents: addresses, term, indexes. */
export const HEADER_BYTES = 64;

/** Size in bytes of a log entry or an item without its embedding: id, payload, version. */
export const RECORD_BYTES = 160;

const FLOAT_BYTES = 4;

/** Size in bytes of an id with its version. */
const VERSION_BYTES = 40;

const LEAF_BYTES = 4;

export function bytesOfEmbedding(embedding: Embedding | undefined): number {
  return embedding === undefined ? 0 : embedding.values.length * FLOAT_BYTES;
}

function bytesOfOperation(operation: Operation): number {
  return RECORD_BYTES + (operation.kind === "put" ? bytesOfEmbedding(operation.embedding) : 0);
}

function bytesOfVersions(versions: readonly StoredVersion[]): number {
  return versions.reduce((sum, { item }) => sum + RECORD_BYTES + bytesOfEmbedding(item?.embedding), 0);
}

function bytesOfQuestion(question: ReadQuery): number {
  return question.kind === "search" ? bytesOfEmbedding(question.query) : 0;
}

/** Size in bytes of a whole message. */
export function bytesOfMessage(message: Message): number {
  switch (message.kind) {
    case "appendEntries":
      return message.entries.reduce((sum, entry) => sum + bytesOfOperation(entry.operation), HEADER_BYTES);
    case "installSnapshot":
      return message.items.reduce((sum, item) => sum + RECORD_BYTES + bytesOfEmbedding(item.embedding), HEADER_BYTES);
    case "writeRequest":
      return HEADER_BYTES + bytesOfOperation(message.operation);
    case "readRequest":
    case "readProbe":
    case "readWait":
      return HEADER_BYTES + bytesOfQuestion(message.question);
    case "askNearest":
      return HEADER_BYTES + bytesOfEmbedding(message.query);
    case "store":
      return HEADER_BYTES + bytesOfVersions(message.versions);
    case "heldVersions":
      return HEADER_BYTES + message.held.length * VERSION_BYTES + bytesOfVersions(message.newer);
    case "heldNearest":
      return HEADER_BYTES + message.neighbours.length * VERSION_BYTES;
    case "compareTrees":
      return HEADER_BYTES + message.leaves.length * LEAF_BYTES;
    case "treesDiffer":
      return HEADER_BYTES + message.leaves.length * LEAF_BYTES + message.held.length * VERSION_BYTES;
    default:
      return HEADER_BYTES;
  }
}

function bytesOfSnapshot({ items }: Snapshot): number {
  return items.reduce((sum, { embedding }) => sum + RECORD_BYTES + bytesOfEmbedding(embedding), 0);
}

/** Size in bytes of everything on a replica's disk. Deletes and hints count too, in a leaderless cluster. */
export function bytesOfDisk({ snapshot, entries, leaderlessDisk }: Disk): number {
  const log = entries.reduce((sum, { operation }) => sum + bytesOfOperation(operation), bytesOfSnapshot(snapshot));
  if (leaderlessDisk === undefined) return log;
  const versions = [...leaderlessDisk.versions.values()].reduce(
    (sum, itemVersions) => sum + bytesOfVersions(itemVersions),
    0,
  );
  return log + versions + bytesOfVersions(leaderlessDisk.hints.map(({ stored }) => stored));
}

/** Number of bytes that have to be sent to another machine so that a copy of the disk there gets this change too. */
export function bytesOfChange(change: DiskChange): number {
  switch (change.kind) {
    case "append":
      return change.entries.reduce((sum, { operation }) => sum + bytesOfOperation(operation), 0);
    case "snapshot":
      // The other machine already has the entries that become part of the snapshot.
      return change.keepTail ? 0 : bytesOfSnapshot(change.snapshot);
    case "versions":
      return bytesOfVersions(change.held);
    case "letters":
      return bytesOfVersions(change.added.map(({ stored }) => stored));
    default:
      return 0;
  }
}
