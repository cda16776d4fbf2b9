/**
 * Serialises a run's state into a compact checkpoint. Taking the copy is fast; because the copy is immutable, it can be
 * packed later in small steps. Long sequences use content-defined chunking, so that equal parts of different sequences
 * are stored once.
 */
import { present } from "./assert.ts";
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
  readonly stretches: readonly PackedChunk[];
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
  let at = from;
  while (at < end) {
    writer.mark = 0;
    for (let part = 0; part < step; part += 1) writer.writeElement(elements, at + part);
    at += step;
    if (at - from >= MIN_CHUNK_LENGTH && (writer.mark & CHUNK_BOUNDARY_MASK) === 0) break;
  }
  return pool.stretch(writer.finish(), at - from);
}

/** Comparing this many elements with a stored chunk costs about as much as serialising one new element. */
const COMPARISONS_PER_WRITE = 32;

/** Serialises one copy incrementally. */
class Packer {
  private readonly pool: ChunkPool;
  private readonly writer: ColumnarWriter;
  private readonly done: ChunkedSequence[] = [];
  private stretches: PackedChunk[] = [];
  private at = 0;
  /** This copy's chunks, keyed by first element, because most of its sequences hold the same elements. */
  private readonly places = new Map<unknown, ChunkLocation>();

  constructor(root: object, pool: ChunkPool) {
    this.pool = pool;
    this.writer = new ColumnarWriter(pool);
    this.writer.write(root);
  }

  /** Turns about `elements` more elements into bytes. Returns the bytes once everything is written. */
  advance(elements: number): SerializedGraph | undefined {
    let left = elements;
    for (;;) {
      const sequence = this.writer.sequences[this.done.length];
      if (sequence === undefined) {
        this.pool.places = this.places;
        return { root: this.writer.finish(), sequences: this.done };
      }
      if (left <= 0) return undefined;
      const known = this.known(sequence);
      const stretch = known ?? this.cut(sequence);
      left -= known === undefined ? stretch.length : stretch.length / COMPARISONS_PER_WRITE;
      this.at += stretch.length;
      this.stretches.push(stretch);
      if (this.at < sequence.elements.length) continue;
      this.done.push({ stretches: this.stretches, isMap: sequence.isMap });
      this.stretches = [];
      this.at = 0;
    }
  }

  /** A stored chunk that matches the sequence at the current position, if there is one. */
  private known({ elements, isMap }: Sequence): PackedChunk | undefined {
    const first = elements[isMap ? this.at + 1 : this.at];
    for (const place of [this.places.get(first), this.pool.places.get(first)]) {
      if (place === undefined || !chunkMatchesAt(place, elements, this.at)) continue;
      this.note(first, elements, place.stretch);
      return place.stretch;
    }
    return undefined;
  }

  private cut({ elements, isMap }: Sequence): PackedChunk {
    const stretch = writeChunk(this.pool, elements, this.at, isMap ? 2 : 1);
    this.note(elements[isMap ? this.at + 1 : this.at], elements, stretch);
    return stretch;
  }

  private note(first: unknown, elements: readonly unknown[], stretch: PackedChunk): void {
    const known = this.places.get(first);
    if (typeof first === "object" && known?.stretch !== stretch)
      this.places.set(first, { elements, from: this.at, stretch });
  }
}

/** True if a stored chunk's elements also appear in `others`, starting at the index `at`. */
function chunkMatchesAt({ elements, from, stretch }: ChunkLocation, others: readonly unknown[], at: number): boolean {
  if (at + stretch.length > others.length) return false;
  for (let step = 0; step < stretch.length; step += 1) {
    const element = elements[from + step];
    if (element !== others[at + step]) return false;
    if (element === undefined && from + step in elements !== at + step in others) return false;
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
  private packing: Packer | undefined;
  private bytes: SerializedGraph | undefined;
  private copied: Root | undefined;

  /** Copies `root`, except the objects that `isShared` accepts: plain data without cycles, which never changes. */
  constructor(root: Root, isShared: (value: object) => boolean, pool: ChunkPool) {
    this.pool = pool;
    this.copied = deepClone(root, isShared, true);
  }

  /** Turns about `elements` more elements into bytes. Returns true once the whole copy is bytes. */
  pack(elements: number): boolean {
    if (this.copied === undefined) return true;
    this.packing ??= new Packer(this.copied, this.pool);
    this.bytes = this.packing.advance(elements);
    if (this.bytes === undefined) return false;
    this.packing = undefined;
    this.copied = undefined;
    return true;
  }

  /** Number of bytes that this copy shares with no other; 0 until it is packed. */
  get ownBytes(): number {
    return this.bytes?.root.length ?? 0;
  }

  /** The chunks of this copy's long sequences. Other copies may share them. */
  *stretches(): Iterable<PackedChunk> {
    for (const { stretches } of this.bytes?.sequences ?? []) yield* stretches;
  }

  /** The state as it was copied: a new object for each call, apart from the parts that never change. */
  unpack(): Root {
    this.pack(Number.POSITIVE_INFINITY);
    const holder = Object.create(null);
    const decoded = decodedByPool.get(this.pool) ?? { uniques: new InternedObjects(), chunks: new Map(), elements: 0 };
    holder.root = new Unpacker(this.pool, present(this.bytes, "a packed copy"), decoded).root();
    if (decoded.elements + decoded.uniques.size <= MAX_DECODED_ELEMENTS) decodedByPool.set(this.pool, decoded);
    else decodedByPool.delete(this.pool);
    return holder.root;
  }
}

class Unpacker {
  private readonly pool: ChunkPool;
  private readonly bytes: SerializedGraph;
  private readonly decoded: DecodedChunks;
  private readonly read = new Map<PackedChunk, readonly unknown[]>();

  constructor(pool: ChunkPool, bytes: SerializedGraph, decoded: DecodedChunks) {
    this.decoded = decoded;
    this.pool = pool;
    this.bytes = bytes;
  }

  root(): unknown {
    const { root, sequences } = this.bytes;
    const sequence = (at: number) => this.joined(present(sequences[at], "a sequence"));
    return new ColumnarReader(this.pool, root, this.decoded.uniques, sequence).read();
  }

  private joined({ stretches, isMap }: ChunkedSequence): object {
    const none: unknown[] = [];
    // Unlike `flat`, `concat` keeps holes.
    const elements = none.concat(...stretches.map((stretch) => this.elementsOf(stretch)));
    return new Sequence(elements, isMap).expand();
  }

  private elementsOf(stretch: PackedChunk): readonly unknown[] {
    const known = this.decoded.chunks.get(stretch) ?? this.read.get(stretch);
    if (known !== undefined) return known;
    const reader = new ColumnarReader(this.pool, stretch.bytes, this.decoded.uniques, () => []);
    const elements: unknown[] = [];
    for (let at = 0; at < stretch.length; at += 1) reader.readElement(elements);
    if (this.pool.isShared(stretch)) {
      this.decoded.chunks.set(stretch, elements);
      this.decoded.elements += elements.length;
    } else this.read.set(stretch, elements);
    return elements;
  }
}
