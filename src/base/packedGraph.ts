/**
 * Serialises a run's state into a compact checkpoint. Taking the copy is fast; because the copy is immutable, it can be
 * packed later in small steps. Long sequences use content-defined chunking, so that equal parts of different sequences
 * are stored once.
 */
import { assertDefined } from "./assert.ts";
import type { ChunkLocation, ChunkPool, PackedChunk } from "./chunkPool.ts";
import { ColumnarReader, ColumnarWriter, InternedObjects, Sequence } from "./columnarSerializer.ts";
import { deepClone } from "./deepClone.ts";

/** The minimum and maximum number of elements in a chunk. A map entry counts as two elements. */
const MIN_CHUNK_LENGTH = 64;
const MAX_CHUNK_LENGTH = 2_048;
/** A chunk ends after an element whose digest has none of these bits set, which is one element in 256. */
const CHUNK_BOUNDARY_MASK = 0xff;

/** A long array or map, split into chunks. */
interface ChunkedSequence {
  readonly chunks: readonly PackedChunk[];
  readonly isMap: boolean;
}

/** A whole copy as bytes. `root` has everything but the long sequences. */
interface SerializedGraph {
  readonly root: string;
  readonly sequences: readonly ChunkedSequence[];
}

/**
 * Stores the chunk of `elements` that starts at `from`. Groups of `step` elements, such as a key and its value, are
 * never split.
 */
function writeChunk(pool: ChunkPool, elements: readonly unknown[], from: number, step: number): PackedChunk {
  const writer = new ColumnarWriter(pool);
  const end = Math.min(elements.length, from + MAX_CHUNK_LENGTH);
  let index = from;
  while (index < end) {
    writer.digest = 0;
    for (let part = 0; part < step; part += 1) writer.writeElement(elements, index + part);
    index += step;
    if (index - from >= MIN_CHUNK_LENGTH && (writer.digest & CHUNK_BOUNDARY_MASK) === 0) break;
  }
  return pool.chunk(writer.finish(), index - from);
}

/** Comparing this many elements with a stored chunk costs about as much as serialising one new element. */
const COMPARISONS_PER_WRITE = 32;

/** Serialises one copy incrementally. */
class Packer {
  private readonly pool: ChunkPool;
  private readonly writer: ColumnarWriter;
  private readonly finishedSequences: ChunkedSequence[] = [];
  private chunks: PackedChunk[] = [];
  private index = 0;
  /** This copy's chunks, keyed by first element, because most of its sequences hold the same elements. */
  private readonly locations = new Map<unknown, ChunkLocation>();

  constructor(root: object, pool: ChunkPool) {
    this.pool = pool;
    this.writer = new ColumnarWriter(pool);
    this.writer.write(root);
  }

  /** Turns about `elements` more elements into bytes. Returns the bytes once everything is written. */
  advance(elements: number): SerializedGraph | undefined {
    let remaining = elements;
    for (;;) {
      const sequence = this.writer.sequences[this.finishedSequences.length];
      if (sequence === undefined) {
        this.pool.locations = this.locations;
        return { root: this.writer.finish(), sequences: this.finishedSequences };
      }
      if (remaining <= 0) return undefined;
      const storedChunk = this.findStoredChunk(sequence);
      const chunk = storedChunk ?? this.encodeChunk(sequence);
      remaining -= storedChunk === undefined ? chunk.length : chunk.length / COMPARISONS_PER_WRITE;
      this.index += chunk.length;
      this.chunks.push(chunk);
      if (this.index < sequence.elements.length) continue;
      this.finishedSequences.push({ chunks: this.chunks, isMap: sequence.isMap });
      this.chunks = [];
      this.index = 0;
    }
  }

  /** A stored chunk that matches the sequence at the current position, if there is one. */
  private findStoredChunk({ elements, isMap }: Sequence): PackedChunk | undefined {
    const first = elements[isMap ? this.index + 1 : this.index];
    for (const location of [this.locations.get(first), this.pool.locations.get(first)]) {
      if (location === undefined || !chunkMatchesAt(location, elements, this.index)) continue;
      this.chunk(first, elements, location.chunk);
      return location.chunk;
    }
    return undefined;
  }

  private encodeChunk({ elements, isMap }: Sequence): PackedChunk {
    const chunk = writeChunk(this.pool, elements, this.index, isMap ? 2 : 1);
    this.chunk(elements[isMap ? this.index + 1 : this.index], elements, chunk);
    return chunk;
  }

  private chunk(first: unknown, elements: readonly unknown[], chunk: PackedChunk): void {
    const existing = this.locations.get(first);
    if (typeof first === "object" && existing?.chunk !== chunk)
      this.locations.set(first, { elements, startOffset: this.index, chunk });
  }
}

/** True if a stored chunk's elements also appear in `otherElements`, starting at `index`. */
function chunkMatchesAt(
  { elements, startOffset, chunk }: ChunkLocation,
  otherElements: readonly unknown[],
  index: number,
): boolean {
  if (index + chunk.length > otherElements.length) return false;
  for (let step = 0; step < chunk.length; step += 1) {
    const element = elements[startOffset + step];
    if (element !== otherElements[index + step]) return false;
    if (element === undefined && startOffset + step in elements !== index + step in otherElements) return false;
  }
  return true;
}

/** Above this many elements, decoded chunks are dropped. A long run's chunks would keep too many old objects alive. */
const MAX_DECODED_ELEMENTS = 150_000;

/** The chunks that earlier calls of `unpack` have decoded. Their elements never change, so copies can share them. */
interface DecodedChunks {
  readonly uniques: InternedObjects;
  readonly chunks: Map<PackedChunk, readonly unknown[]>;
  elements: number;
}

const decodedByPool = new WeakMap<ChunkPool, DecodedChunks>();

export class PackedGraph<Root extends object> {
  private readonly pool: ChunkPool;
  private packer: Packer | undefined;
  private bytes: SerializedGraph | undefined;
  private rootCopy: Root | undefined;

  /** Copies `root`, except the objects that `isShared` accepts: plain data without cycles, which never changes. */
  constructor(root: Root, isShared: (value: object) => boolean, pool: ChunkPool) {
    this.pool = pool;
    this.rootCopy = deepClone(root, isShared, true);
  }

  /** Turns about `elements` more elements into bytes. Returns true once the whole copy is bytes. */
  pack(elements: number): boolean {
    if (this.rootCopy === undefined) return true;
    this.packer ??= new Packer(this.rootCopy, this.pool);
    this.bytes = this.packer.advance(elements);
    if (this.bytes === undefined) return false;
    this.packer = undefined;
    this.rootCopy = undefined;
    return true;
  }

  /** Number of bytes that this copy shares with no other; 0 until it is packed. */
  get ownBytes(): number {
    return this.bytes?.root.length ?? 0;
  }

  /** The chunks of this copy's long sequences. Other copies may share them. */
  *chunks(): Iterable<PackedChunk> {
    for (const { chunks } of this.bytes?.sequences ?? []) yield* chunks;
  }

  /** The state as it was copied: a new object for each call, apart from the parts that never change. */
  unpack(): Root {
    this.pack(Number.POSITIVE_INFINITY);
    const holder = Object.create(null);
    const decoded = decodedByPool.get(this.pool) ?? { uniques: new InternedObjects(), chunks: new Map(), elements: 0 };
    holder.root = new Unpacker(this.pool, assertDefined(this.bytes, "a packed copy"), decoded).root();
    if (decoded.elements + decoded.uniques.size <= MAX_DECODED_ELEMENTS) decodedByPool.set(this.pool, decoded);
    else decodedByPool.delete(this.pool);
    return holder.root;
  }
}

class Unpacker {
  private readonly pool: ChunkPool;
  private readonly bytes: SerializedGraph;
  private readonly decoded: DecodedChunks;
  private readonly decodedChunks = new Map<PackedChunk, readonly unknown[]>();

  constructor(pool: ChunkPool, bytes: SerializedGraph, decoded: DecodedChunks) {
    this.decoded = decoded;
    this.pool = pool;
    this.bytes = bytes;
  }

  root(): unknown {
    const { root, sequences } = this.bytes;
    const sequence = (index: number) => this.joinChunks(assertDefined(sequences[index], "a sequence"));
    return new ColumnarReader(this.pool, root, this.decoded.uniques, sequence).read();
  }

  private joinChunks({ chunks, isMap }: ChunkedSequence): object {
    const emptyList: unknown[] = [];
    // Unlike `flat`, `concat` keeps holes.
    const elements = emptyList.concat(...chunks.map((chunk) => this.elementsOf(chunk)));
    return new Sequence(elements, isMap).expand();
  }

  private elementsOf(chunk: PackedChunk): readonly unknown[] {
    const cached = this.decoded.chunks.get(chunk) ?? this.decodedChunks.get(chunk);
    if (cached !== undefined) return cached;
    const reader = new ColumnarReader(this.pool, chunk.bytes, this.decoded.uniques, () => []);
    const elements: unknown[] = [];
    for (let index = 0; index < chunk.length; index += 1) reader.readElement(elements);
    if (this.pool.isShared(chunk)) {
      this.decoded.chunks.set(chunk, elements);
      this.decoded.elements += elements.length;
    } else this.decodedChunks.set(chunk, elements);
    return elements;
  }
}
