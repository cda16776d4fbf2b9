/** Writes and reads any graph of plain objects, also with cycles, as a column of values for each kind of field. */
import { assert, assertDefined } from "./assert.ts";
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
    for (let index = 0; index < this.elements.length; index += 2)
      map.set(this.elements[index], this.elements[index + 1]);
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
  private likelyShape: ObjectShape | undefined;
  /** A digest of the integers, texts and sizes written since a caller last set it to 0. */
  digest = 0;
  /** The sequences found in the written values. The caller writes their elements, since many graphs share them. */
  readonly sequences: Sequence[] = [];

  constructor(pool: ChunkPool) {
    this.pool = pool;
    this.root = this.newColumn();
  }

  write(value: unknown): void {
    this.writeValue(value, this.root);
  }

  /** Writes the element of `list` at `index`, or a mark if `list` has none there. */
  writeElement(list: readonly unknown[], index: number): void {
    this.putElement(list, index, this.root);
  }

  finish(): string {
    const writer = new ByteWriter();
    for (const column of this.columns) column.write(writer);
    return writer.finish();
  }

  private newColumn(): Column {
    const column = new Column();
    this.columns.push(column);
    return column;
  }

  private innerOf(column: Column, index: number): Column {
    const existing = column.inner[index];
    if (existing !== undefined) return existing;
    const innerColumn = this.newColumn();
    column.inner[index] = innerColumn;
    return innerColumn;
  }

  private noteInteger(column: Column, tag: number, value: number): void {
    column.tags.push(tag);
    column.integers.push(value);
    this.digest = Math.imul(this.digest ^ value, 0x9e3779b1);
    this.digest ^= this.digest >>> 15;
  }

  private writeValue(value: unknown, column: Column): void {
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
    const existingNumber = this.numbers.get(value);
    if (existingNumber !== undefined) {
      this.noteInteger(column, Tag.again, this.numbers.size - existingNumber);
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
        this.writeValue(key, this.innerOf(column, 0));
        this.writeValue(element, this.innerOf(column, 1));
      }
    } else if (value instanceof Set) {
      this.noteInteger(column, Tag.set, value.size);
      for (const element of value) this.writeValue(element, this.innerOf(column, 0));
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
    for (let index = 0; index < list.length; index += 1) this.putElement(list, index, elements);
  }

  private putElement(list: readonly unknown[], index: number, column: Column): void {
    const element = list[index];
    if (element === undefined && !(index in list)) column.tags.push(Tag.hole);
    else this.writeValue(element, column);
  }

  private putFields(value: object, column: Column): void {
    assert(!ArrayBuffer.isView(value), "of typed arrays only bytes can be packed");
    const shape = this.pool.shapeOf(value, this.likelyShape);
    this.likelyShape = shape;
    column.tags.push(Tag.object + shape.id);
    const columns = this.fieldsOf(shape);
    let index = 0;
    for (const field of Object.values(value)) {
      this.writeValue(field, assertDefined(columns[index], "a field's column"));
      index += 1;
    }
  }

  private fieldsOf({ id, names }: ObjectShape): readonly Column[] {
    const existing = this.fields[id];
    if (existing !== undefined) return existing;
    const columns = names.map(() => this.newColumn());
    this.fields[id] = columns;
    return columns;
  }
}

/** A set of objects in which no two have the same content. */
export class InternedObjects {
  private readonly byNumbers = new Map<number, object[]>();
  size = 0;

  /** Returns the stored object that equals `value`. If there is none, stores and returns `value`. */
  intern(value: object): object {
    let digest = 0;
    for (const field of Object.values(value))
      if (typeof field === "number") digest = Math.imul(digest ^ field, 0x9e3779b1);
    const sameDigestObjects = this.byNumbers.get(digest);
    const existing = sameDigestObjects?.find((candidate) => deepEqual(candidate, value));
    if (existing !== undefined) return existing;
    if (sameDigestObjects === undefined) this.byNumbers.set(digest, [value]);
    else sameDigestObjects.push(value);
    this.size += 1;
    return value;
  }
}

/** Reads the values that a {@link ColumnarWriter} with the same pool wrote, in the same order. */
export class ColumnarReader {
  private readonly pool: ChunkPool;
  private readonly from: ByteReader;
  private readonly fields: (readonly Column[] | undefined)[] = [];
  private readonly root: Column;
  private readonly decodedObjects: object[] = [];
  private readonly uniques: InternedObjects;
  private readonly sequence: (index: number) => object;

  /** `sequence` returns the array or map for the {@link Sequence} that was written as number `index`, from 0. */
  constructor(pool: ChunkPool, bytes: string, uniques: InternedObjects, sequence: (index: number) => object) {
    this.pool = pool;
    this.uniques = uniques;
    this.from = new ByteReader(bytes);
    this.sequence = sequence;
    this.root = Column.read(this.from);
  }

  read(): unknown {
    return this.readValue(this.root);
  }

  readElement(list: unknown[]): void {
    this.takeElement(list, this.root);
  }

  private innerOf(column: Column, index: number): Column {
    const existing = column.inner[index];
    if (existing !== undefined) return existing;
    const innerColumn = Column.read(this.from);
    column.inner[index] = innerColumn;
    return innerColumn;
  }

  private readValue(column: Column): unknown {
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
        return assertDefined(
          this.decodedObjects[this.decodedObjects.length - column.nextInteger()],
          "what was met before",
        );
      default:
        return tag >= Tag.object ? this.takeFields(tag - Tag.object) : this.takeCollection(tag, column);
    }
  }

  private register<Decoded extends object>(value: Decoded): Decoded {
    this.decodedObjects.push(value);
    return value;
  }

  private takeCollection(tag: number, column: Column): object {
    const size = column.nextInteger();
    switch (tag) {
      case Tag.list:
        return this.takeList(size, column);
      case Tag.map: {
        const map = this.register(new Map<unknown, unknown>());
        for (let index = 0; index < size; index += 1) {
          const key = this.readValue(this.innerOf(column, 0));
          map.set(key, this.readValue(this.innerOf(column, 1)));
        }
        return map;
      }
      case Tag.set: {
        const set = this.register(new Set<unknown>());
        for (let index = 0; index < size; index += 1) set.add(this.readValue(this.innerOf(column, 0)));
        return set;
      }
      case Tag.bytes: {
        const bytes = this.register(new Uint8Array(size));
        for (let index = 0; index < size; index += 1) bytes[index] = column.nextInteger();
        return bytes;
      }
      default:
        assert(tag === Tag.sequence, `tag ${tag} is unknown`);
        return this.register(this.sequence(size));
    }
  }

  private takeList(length: number, column: Column): unknown[] {
    const list: unknown[] = this.register([]);
    if (length === 0) return list;
    const elements = this.innerOf(column, 0);
    for (let index = 0; index < length; index += 1) this.takeElement(list, elements);
    return list;
  }

  private takeElement(list: unknown[], column: Column): void {
    if (column.peekTag() === Tag.hole) {
      column.nextTag();
      list.length += 1;
    } else {
      list.push(this.readValue(column));
    }
  }

  private takeFields(id: number): object {
    const { names, prototype, template, isUnique } = this.pool.shape(id);
    const isPlain = prototype === Object.prototype;
    const object: Record<string, unknown> = isPlain
      ? { ...template }
      : Object.assign(Object.create(prototype), template);
    const number = this.decodedObjects.push(object) - 1;
    let columns = this.fields[id];
    if (columns === undefined) {
      columns = names.map(() => Column.read(this.from));
      this.fields[id] = columns;
    }
    for (let index = 0; index < names.length; index += 1) {
      object[assertDefined(names[index], "a name")] = this.readValue(assertDefined(columns[index], "a field's column"));
    }
    if (!isUnique) return object;
    const canonical = this.uniques.intern(object);
    this.decodedObjects[number] = canonical;
    return canonical;
  }
}
