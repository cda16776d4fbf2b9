/**
 * Deduplicates checkpoints: chunks ("stretches") that several checkpoints share, such as runs of log entries, are
 * stored once.
 */
import { assertDefined } from "./assert.ts";
import { deepEqual } from "./equality.ts";

/** The class and the names of the fields, in order, that several objects have in common. */
export interface ObjectShape {
  readonly id: number;
  readonly prototype: object | null;
  readonly names: readonly string[];
  /** An object of this shape without references. Readers copy and fill it, so that engines treat all copies alike. */
  readonly template: Readonly<Record<string, unknown>>;
  /** True if there must be only one object of this shape with the same content. */
  readonly isUnique: boolean;
}

/** A serialised chunk of an immutable sequence. */
export interface PackedChunk {
  /** The elements as a `ByteWriter` writes them. */
  readonly bytes: string;
  readonly length: number;
}

/** A stored chunk, with its source sequence and its start index in that sequence. */
export interface ChunkLocation {
  readonly elements: readonly unknown[];
  readonly startOffset: number;
  readonly chunk: PackedChunk;
}

/** Approximate memory overhead of one chunk. */
const BYTES_PER_CHUNK = 120;

/** Values that are stored once, each under a number from 0. */
class InternTable<Value> {
  private readonly numbers = new Map<Value, number>();
  private readonly values: Value[] = [];

  numberOf(value: Value): number {
    const existingNumber = this.numbers.get(value);
    if (existingNumber !== undefined) return existingNumber;
    this.numbers.set(value, this.values.length);
    return this.values.push(value) - 1;
  }

  valueOf(number: number): Value {
    return assertDefined(this.values[number], "a numbered value");
  }
}

/** Maximum number of objects with the same key that a new object is compared with. */
const MAX_CANDIDATES_PER_KEY = 4;

/**
 * Objects that are held by reference instead of serialised. Equal objects share an id, because replays recreate them.
 */
class ReferenceTable {
  private readonly numbers = new WeakMap<object, number>();
  private readonly values: object[] = [];
  private readonly byKey = new Map<string, number[]>();
  private readonly rules: PackRules;

  constructor(rules: PackRules) {
    this.rules = rules;
  }

  numberOf(value: object): number {
    const existingNumber = this.numbers.get(value);
    if (existingNumber !== undefined) return existingNumber;
    const number = this.equalTo(value) ?? this.values.push(value) - 1;
    this.numbers.set(value, number);
    return number;
  }

  valueOf(number: number): object {
    return assertDefined(this.values[number], "a kept value");
  }

  /** The id of a stored object equal to `value`. If there is none, registers the next id under the value's key. */
  private equalTo(value: object): number | undefined {
    const key = typeof value === "function" ? undefined : this.rules.keyOf(value);
    if (key === undefined) return undefined;
    const sameKeyNumbers = this.byKey.get(key) ?? [];
    const equal = sameKeyNumbers.find((number) => deepEqual(this.values[number], value));
    if (equal === undefined && sameKeyNumbers.length < MAX_CANDIDATES_PER_KEY)
      this.byKey.set(key, [...sameKeyNumbers, this.values.length]);
    return equal;
  }
}

/** The rules by which a pool decides how to store an object. */
export interface PackRules {
  /**
   * True for an object that is held by reference instead of serialised, because it lives as long as the pool anyway.
   */
  readonly isKept: (value: object) => boolean;
  /** A key that equal objects share, and hardly any others; undefined for an object that is made only once. */
  readonly keyOf: (value: object) => string | undefined;
  /** True for an immutable object that must stay the only one with its content, since it is compared by identity. */
  readonly isUnique: (value: object) => boolean;
}

export class ChunkPool {
  readonly texts = new InternTable<string>();
  /** Objects that `isKept` accepts, and functions. */
  readonly kept: ReferenceTable;
  private readonly rules: PackRules;
  private readonly shapes: ObjectShape[] = [];
  private readonly shapesByNames = new Map<string, ObjectShape[]>();
  private readonly chunksByBytes = new Map<string, PackedChunk>();
  private sharedChunks: ReadonlySet<PackedChunk> = new Set();
  /**
   * The chunks of the last packed state, most of which the next state reuses. Each is keyed by its first element, or
   * its first value for a map.
   */
  locations: ReadonlyMap<unknown, ChunkLocation> = new Map();

  constructor(rules: PackRules) {
    this.rules = rules;
    this.kept = new ReferenceTable(rules);
  }

  isKept(value: object): boolean {
    return this.rules.isKept(value);
  }

  shape(id: number): ObjectShape {
    return assertDefined(this.shapes[id], "a shape");
  }

  /** The shape of `value`. `likelyShape` is the one that it probably has, which saves a look-up. */
  shapeOf(value: object, likelyShape: ObjectShape | undefined): ObjectShape {
    const prototype: object | null = Object.getPrototypeOf(value);
    if (likelyShape !== undefined && likelyShape.prototype === prototype && hasNames(value, likelyShape.names))
      return likelyShape;
    const names = Object.keys(value);
    const key = names.join();
    const sameKeyShapes = this.shapesByNames.get(key) ?? [];
    // Names may have commas in them, so the key alone does not decide.
    const existing = sameKeyShapes.find((shape) => shape.prototype === prototype && hasNames(value, shape.names));
    if (existing !== undefined) return existing;
    const isUnique = this.rules.isUnique(value);
    const shape = { id: this.shapes.length, prototype, names, template: templateOf(value), isUnique };
    this.shapes.push(shape);
    this.shapesByNames.set(key, [...sameKeyShapes, shape]);
    return shape;
  }

  chunk(bytes: string, length: number): PackedChunk {
    const existing = this.chunksByBytes.get(bytes);
    if (existing !== undefined) return existing;
    const chunk = { bytes, length };
    this.chunksByBytes.set(bytes, chunk);
    return chunk;
  }

  /** True if several graphs used the chunk at the last call of {@link retain}. */
  isShared(chunk: PackedChunk): boolean {
    return this.sharedChunks.has(chunk);
  }

  /** Takes the chunks of each graph, and drops all others. Returns the approximate size of the rest, in bytes. */
  retain(graphs: readonly Iterable<PackedChunk>[]): number {
    const usedChunks = new Set<PackedChunk>();
    const sharedChunks = new Set<PackedChunk>();
    for (const graph of graphs)
      for (const chunk of new Set(graph)) (usedChunks.has(chunk) ? sharedChunks : usedChunks).add(chunk);
    this.sharedChunks = sharedChunks;
    for (const [text, chunk] of this.chunksByBytes) if (!usedChunks.has(chunk)) this.chunksByBytes.delete(text);
    let bytes = 0;
    for (const chunk of usedChunks) bytes += chunk.bytes.length + BYTES_PER_CHUNK;
    return bytes;
  }
}

function hasNames(value: object, names: readonly string[]): boolean {
  let index = 0;
  for (const name in value) {
    if (names[index] !== name) return false;
    index += 1;
  }
  return index === names.length;
}

function templateOf(value: object): Record<string, unknown> {
  const template: Record<string, unknown> = { ...value };
  for (const [name, field] of Object.entries(template)) if (typeof field === "object") template[name] = null;
  return template;
}
