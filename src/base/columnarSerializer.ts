/** Writes and reads any graph of plain objects, also with cycles, as a column of values for each kind of field. */
import { assert, present } from "./assert.ts";
import { ByteReader, ByteWriter } from "./byteStream.ts";
import type { ChunkPool, ObjectShape } from "./chunkPool.ts";
import { Column, MAX_INTEGER } from "./columnEncoding.ts";
import { deepEqual } from "./equality.ts";

/** The kind of a value in a column. Numbers from `object` on are `object` plus the number of a shape. */
const Tag = {
  integer: 0,
  float: 1,
  text: 2,
  nothing: 3,
  nil: 4,
  no: 5,
  yes: 6,
  kept: 7,
  again: 8,
  list: 9,
  map: 10,
  set: 11,
  bytes: 12,
  sequence: 13,
  hole: 14,
  object: 15,
} as const;

/** A long array or map whose elements never change. A map is stored as its keys and values in turn. */
export class Sequence {
  readonly elements: readonly unknown[];
  readonly isMap: boolean;

  constructor(elements: readonly unknown[], isMap: boolean) {
    this.elements = elements;
    this.isMap = isMap;
  }

  expand(): object {
    if (!this.isMap) return this.elements.slice();
    const map = new Map<unknown, unknown>();
    for (let at = 0; at < this.elements.length; at += 2) map.set(this.elements[at], this.elements[at + 1]);
    return map;
  }
}

/** Writes values into one set of columns, from which a {@link ColumnarReader} reads them all. */
export class ColumnarWriter {
  private readonly pool: ChunkPool;
  /** Columns in the order in which they were first needed, which is also the order in which a reader needs them. */
  private readonly columns: Column[] = [];
  private readonly fields: (readonly Column[] | undefined)[] = [];
  private readonly root: Column;
  private readonly numbers = new Map<object, number>();
  private guess: ObjectShape | undefined;
  /** A digest of the integers, texts and sizes written since a caller last set it to 0. */
  mark = 0;
  /** The sequences found in the written values. The caller writes their elements, since many graphs share them. */
  readonly sequences: Sequence[] = [];

  constructor(pool: ChunkPool) {
    this.pool = pool;
    this.root = this.newColumn();
  }

  write(value: unknown): void {
    this.put(value, this.root);
  }

  /** Writes the element of `list` at `at`, or a mark if `list` has none there. */
  writeElement(list: readonly unknown[], at: number): void {
    this.putElement(list, at, this.root);
  }

  finish(): string {
    const out = new ByteWriter();
    for (const column of this.columns) column.write(out);
    return out.finish();
  }

  private newColumn(): Column {
    const column = new Column();
    this.columns.push(column);
    return column;
  }

  private innerOf(column: Column, at: number): Column {
    const known = column.inner[at];
    if (known !== undefined) return known;
    const inner = this.newColumn();
    column.inner[at] = inner;
    return inner;
  }

  private noteInteger(column: Column, tag: number, value: number): void {
    column.tags.push(tag);
    column.integers.push(value);
    this.mark = Math.imul(this.mark ^ value, 0x9e3779b1);
    this.mark ^= this.mark >>> 15;
  }

  private put(value: unknown, column: Column): void {
    switch (typeof value) {
      case "number":
        this.putNumber(value, column);
        return;
      case "string":
        this.noteInteger(column, Tag.text, this.pool.texts.numberOf(value));
        return;
      case "boolean":
        column.tags.push(value ? Tag.yes : Tag.no);
        return;
      case "undefined":
        column.tags.push(Tag.nothing);
        return;
      case "function":
        this.noteInteger(column, Tag.kept, this.pool.kept.numberOf(value));
        return;
      case "object":
        if (value === null) column.tags.push(Tag.nil);
        else this.putObject(value, column);
        return;
      default:
        assert(false, `a ${typeof value} cannot be packed`);
    }
  }

  private putNumber(value: number, column: Column): void {
    if (Number.isInteger(value) && Math.abs(value) <= MAX_INTEGER && !Object.is(value, -0)) {
      this.noteInteger(column, Tag.integer, value);
    } else {
      column.tags.push(Tag.float);
      column.floats.push(value);
    }
  }

  private putObject(value: object, column: Column): void {
    if (this.pool.isKept(value)) {
      this.noteInteger(column, Tag.kept, this.pool.kept.numberOf(value));
      return;
    }
    const known = this.numbers.get(value);
    if (known !== undefined) {
      this.noteInteger(column, Tag.again, this.numbers.size - known);
      return;
    }
    this.numbers.set(value, this.numbers.size);
    if (value instanceof Sequence) {
      this.noteInteger(column, Tag.sequence, this.sequences.length);
      this.sequences.push(value);
    } else if (Array.isArray(value)) {
      this.putList(value, column);
    } else if (value instanceof Map) {
      this.noteInteger(column, Tag.map, value.size);
      for (const [key, element] of value) {
        this.put(key, this.innerOf(column, 0));
        this.put(element, this.innerOf(column, 1));
      }
    } else if (value instanceof Set) {
      this.noteInteger(column, Tag.set, value.size);
      for (const element of value) this.put(element, this.innerOf(column, 0));
    } else if (value instanceof Uint8Array) {
      this.noteInteger(column, Tag.bytes, value.length);
      for (const byte of value) column.integers.push(byte);
    } else {
      this.putFields(value, column);
    }
  }

  private putList(list: readonly unknown[], column: Column): void {
    this.noteInteger(column, Tag.list, list.length);
    if (list.length === 0) return;
    const elements = this.innerOf(column, 0);
    for (let at = 0; at < list.length; at += 1) this.putElement(list, at, elements);
  }

  private putElement(list: readonly unknown[], at: number, column: Column): void {
    const element = list[at];
    if (element === undefined && !(at in list)) column.tags.push(Tag.hole);
    else this.put(element, column);
  }

  private putFields(value: object, column: Column): void {
    assert(!ArrayBuffer.isView(value), "of typed arrays only bytes can be packed");
    const shape = this.pool.shapeOf(value, this.guess);
    this.guess = shape;
    column.tags.push(Tag.object + shape.id);
    const columns = this.fieldsOf(shape);
    let at = 0;
    for (const field of Object.values(value)) {
      this.put(field, present(columns[at], "a field's column"));
      at += 1;
    }
  }

  private fieldsOf({ id, names }: ObjectShape): readonly Column[] {
    const known = this.fields[id];
    if (known !== undefined) return known;
    const columns = names.map(() => this.newColumn());
    this.fields[id] = columns;
    return columns;
  }
}

/** A set of objects in which no two have the same content. */
export class InternedObjects {
  private readonly byNumbers = new Map<number, object[]>();
  size = 0;

  /** Returns the stored object that equals `made`. If there is none, stores and returns `made`. */
  one(made: object): object {
    let mark = 0;
    for (const field of Object.values(made)) if (typeof field === "number") mark = Math.imul(mark ^ field, 0x9e3779b1);
    const alike = this.byNumbers.get(mark);
    const known = alike?.find((other) => deepEqual(other, made));
    if (known !== undefined) return known;
    if (alike === undefined) this.byNumbers.set(mark, [made]);
    else alike.push(made);
    this.size += 1;
    return made;
  }
}

/** Reads the values that a {@link ColumnarWriter} with the same pool wrote, in the same order. */
export class ColumnarReader {
  private readonly pool: ChunkPool;
  private readonly from: ByteReader;
  private readonly fields: (readonly Column[] | undefined)[] = [];
  private readonly root: Column;
  private readonly made: object[] = [];
  private readonly uniques: InternedObjects;
  private readonly sequence: (at: number) => object;

  /** `sequence` returns the array or map for the {@link Sequence} that was written as number `at`, from 0. */
  constructor(pool: ChunkPool, bytes: string, uniques: InternedObjects, sequence: (at: number) => object) {
    this.pool = pool;
    this.uniques = uniques;
    this.from = new ByteReader(bytes);
    this.sequence = sequence;
    this.root = Column.read(this.from);
  }

  read(): unknown {
    return this.take(this.root);
  }

  readElement(list: unknown[]): void {
    this.takeElement(list, this.root);
  }

  private innerOf(column: Column, at: number): Column {
    const known = column.inner[at];
    if (known !== undefined) return known;
    const inner = Column.read(this.from);
    column.inner[at] = inner;
    return inner;
  }

  private take(column: Column): unknown {
    const tag = column.nextTag();
    switch (tag) {
      case Tag.integer:
        return column.nextInteger();
      case Tag.float:
        return column.nextFloat();
      case Tag.text:
        return this.pool.texts.valueOf(column.nextInteger());
      case Tag.nothing:
        return undefined;
      case Tag.nil:
        return null;
      case Tag.no:
        return false;
      case Tag.yes:
        return true;
      case Tag.kept:
        return this.pool.kept.valueOf(column.nextInteger());
      case Tag.again:
        return present(this.made[this.made.length - column.nextInteger()], "what was met before");
      default:
        return tag >= Tag.object ? this.takeFields(tag - Tag.object) : this.takeCollection(tag, column);
    }
  }

  private keep<Made extends object>(made: Made): Made {
    this.made.push(made);
    return made;
  }

  private takeCollection(tag: number, column: Column): object {
    const size = column.nextInteger();
    switch (tag) {
      case Tag.list:
        return this.takeList(size, column);
      case Tag.map: {
        const map = this.keep(new Map<unknown, unknown>());
        for (let at = 0; at < size; at += 1) {
          const key = this.take(this.innerOf(column, 0));
          map.set(key, this.take(this.innerOf(column, 1)));
        }
        return map;
      }
      case Tag.set: {
        const set = this.keep(new Set<unknown>());
        for (let at = 0; at < size; at += 1) set.add(this.take(this.innerOf(column, 0)));
        return set;
      }
      case Tag.bytes: {
        const bytes = this.keep(new Uint8Array(size));
        for (let at = 0; at < size; at += 1) bytes[at] = column.nextInteger();
        return bytes;
      }
      default:
        assert(tag === Tag.sequence, `tag ${tag} is unknown`);
        return this.keep(this.sequence(size));
    }
  }

  private takeList(length: number, column: Column): unknown[] {
    const list: unknown[] = this.keep([]);
    if (length === 0) return list;
    const elements = this.innerOf(column, 0);
    for (let at = 0; at < length; at += 1) this.takeElement(list, elements);
    return list;
  }

  private takeElement(list: unknown[], column: Column): void {
    if (column.peekTag() === Tag.hole) {
      column.nextTag();
      list.length += 1;
    } else {
      list.push(this.take(column));
    }
  }

  private takeFields(id: number): object {
    const { names, prototype, template, isUnique } = this.pool.shape(id);
    const isPlain = prototype === Object.prototype;
    const made: Record<string, unknown> = isPlain ? { ...template } : Object.assign(Object.create(prototype), template);
    const number = this.made.push(made) - 1;
    let columns = this.fields[id];
    if (columns === undefined) {
      columns = names.map(() => Column.read(this.from));
      this.fields[id] = columns;
    }
    for (let at = 0; at < names.length; at += 1) {
      made[present(names[at], "a name")] = this.take(present(columns[at], "a field's column"));
    }
    if (!isUnique) return made;
    const one = this.uniques.one(made);
    this.made[number] = one;
    return one;
  }
}
