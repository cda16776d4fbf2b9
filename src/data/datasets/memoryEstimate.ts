/**
 * Estimates the memory that imported vectors need, so that the app can warn the user first. The constants are measured.
 */
import type { SearchIndexConfig } from "../../model/protocol/config/config.ts";
import type { ImportedDataset } from "../../model/protocol/dataset.ts";
import { formatFileSize } from "../formats/fileSize.ts";

/** Size of a dataset, as rows times dimension, that needs no warning with any number of replicas. */
const MAX_VALUES_WITHOUT_WARNING = 10_000 * 384;
/** Maximum number of replicas that needs no confirmation with a large dataset. */
export const MAX_REPLICAS_WITHOUT_WARNING = 3;

/** Bytes for the id, text and objects of a row in each thread, without its vector. */
const BYTES_PER_ROW = 900;
const BYTES_PER_NUMBER = 4;
/** The rows of a search matrix are padded to a multiple of this number of values. */
const PADDING = 16;

/**
 * Large search matrices also hold one quantised byte per value. The two thresholds below duplicate those in
 * `model/vector/matrix.ts` and must change with them.
 */
const BYTES_PER_CODE = 1;
const QUANTIZE_MIN_VALUES = 1_000_000;
const QUANTIZE_MIN_DIMENSION = 96;

/** Bytes per row for the probe queries' exact scores, which are used to measure recall. */
const BYTES_PER_PROBED_ROW = 270;
/** Bytes per row and replica for the event loop's record of what each replica has applied. */
const BYTES_PER_MIRRORED_ROW = 60;

/** Factor for arrays that grow in steps and are therefore partly empty. */
const SPARE_CAPACITY_FACTOR = 1.3;
/** Number of insertions that an index can undo, and the bytes for each of them besides its changed numbers. */
const UNDO_LOG_LENGTH = 8_000;
const BYTES_PER_INSERTION = 160;
/** Share of an index's neighbour lists that an insertion really changes, among all that it could change. */
const CHANGED_LIST_SHARE = 0.3;
/** Each index lives in the replica's worker and in the simulation worker, which can show it at any past time. */
const INDEX_THREADS = 2;
/** Bytes of all indexes together up to which no warning is needed. */
const INDEX_WARNING_BYTES = 64 * 1_024 * 1_024;

type IndexSize = Pick<SearchIndexConfig, "m" | "replicas">;

function padDimension(dimension: number): number {
  return Math.ceil(dimension / PADDING) * PADDING;
}

/** Estimated bytes of a replica's index in one thread: vectors, links, and the changes that can be undone. */
function estimateGraphBytes(rows: number, dimension: number, m: number): number {
  const list = 2 * m + 1;
  const links = rows * (list + (m + 1) / (m - 1) + 1);
  const steps = Math.min(rows, UNDO_LOG_LENGTH) * m * (list + 2) * CHANGED_LIST_SHARE;
  const numbers = SPARE_CAPACITY_FACTOR * (rows * padDimension(dimension) + links) + steps;
  return numbers * BYTES_PER_NUMBER + rows * BYTES_PER_INSERTION;
}

/** Estimated bytes of the indexes of all replicas in all threads. */
export function estimateIndexBytes(
  rows: number,
  dimension: number,
  replicas: number,
  index: IndexSize | undefined,
): number {
  if (index === undefined) return 0;
  const indexedReplicas = index.replicas === "all" ? replicas : index.replicas.length;
  return INDEX_THREADS * indexedReplicas * estimateGraphBytes(rows, dimension, index.m);
}

function estimateMatrixBytes(rows: number, dimension: number): number {
  const numbers = rows * padDimension(dimension);
  const isCoded = numbers >= QUANTIZE_MIN_VALUES && padDimension(dimension) >= QUANTIZE_MIN_DIMENSION;
  return numbers * (isCoded ? BYTES_PER_NUMBER + BYTES_PER_CODE : BYTES_PER_NUMBER);
}

/** Estimated bytes for `rows` vectors in all threads: the page, the event loop and the replicas. */
export function estimateMemoryBytes(rows: number, dimension: number, replicas: number, index?: IndexSize): number {
  const numbers = rows * dimension * BYTES_PER_NUMBER;
  const bytesPerReplica = rows * BYTES_PER_ROW;
  const observerBytes = rows * (BYTES_PER_PROBED_ROW + replicas * BYTES_PER_MIRRORED_ROW);
  return (
    (2 + replicas) * (numbers + bytesPerReplica) +
    replicas * estimateMatrixBytes(rows, dimension) +
    observerBytes +
    estimateIndexBytes(rows, dimension, replicas, index)
  );
}

/** A sentence about the memory that the approximate `index` needs; empty when that is little. */
export function describeIndexMemory({ rows, dimension }: ImportedDataset, replicas: number, index: IndexSize): string {
  const neededBytes = estimateIndexBytes(rows, dimension, replicas, index);
  if (neededBytes <= INDEX_WARNING_BYTES) return "";
  return `Indexing this many vectors takes about ${formatFileSize(neededBytes)}, because each index is held in two threads.`;
}

/** True if the user should confirm the memory use before the cluster grows to this size. */
export function needsMuchMemory(rows: number, dimension: number, replicas: number): boolean {
  return rows * dimension > MAX_VALUES_WITHOUT_WARNING && replicas > MAX_REPLICAS_WITHOUT_WARNING;
}

/** A sentence about the memory that the vectors need on this many replicas; empty when that is little. */
export function describeMemoryUse({ rows, dimension }: ImportedDataset, replicas: number, index?: IndexSize): string {
  const isNegligible =
    !needsMuchMemory(rows, dimension, replicas) &&
    estimateIndexBytes(rows, dimension, replicas, index) <= INDEX_WARNING_BYTES;
  if (isNegligible) return "";
  return ` This many vectors will need about ${formatFileSize(estimateMemoryBytes(rows, dimension, replicas, index))} of memory.`;
}
