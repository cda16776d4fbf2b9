/** Deep-clones a run's state so that the run can be forked. An object with several references is cloned once. */
import { Sequence } from "./columnarSerializer.ts";

/** Number of elements from which an array or a map becomes a {@link Sequence}. */
const MIN_SEQUENCE_LENGTH = 32;

/**
 * A copy with references to the same fields. Plain objects are spread: engines keep an object that was filled field by
 * field as a dictionary, which slows a run that continues from the copy.
 */
function shallowCopy(value: object): object {
  const prototype = Object.getPrototypeOf(value);
  return prototype === Object.prototype ? { ...value } : Object.assign(Object.create(prototype), value);
}

function keysAndValues(map: ReadonlyMap<unknown, unknown>): readonly unknown[] {
  const flat: unknown[] = [];
  for (const [key, value] of map) flat.push(key, value);
  return flat;
}

class Copier {
  readonly #copies = new Map<object, object>();
  readonly #isShared: (value: object) => boolean;
  readonly #wrapsSequences: boolean;

  constructor(isShared: (value: object) => boolean, wrapsSequences: boolean) {
    this.#isShared = isShared;
    this.#wrapsSequences = wrapsSequences;
  }

  copy(value: unknown): unknown {
    if (typeof value !== "object" || value === null) return value;
    const existing = this.#copies.get(value);
    if (existing !== undefined) return existing;
    return this.#isShared(value) ? value : this.#copyObject(value);
  }

  #copyObject(value: object): object {
    if (Array.isArray(value)) return this.#copyArray(value);
    if (value instanceof Map) return this.#copyMap(value);
    if (value instanceof Set) return this.#register(value, new Set([...value].map((element) => this.copy(element))));
    if (value instanceof Uint8Array) return this.#register(value, value.slice());
    const clone = this.#register(value, shallowCopy(value));
    for (const [name, field] of Object.entries(value)) {
      if (typeof field === "object" && field !== null) Reflect.set(clone, name, this.copy(field));
    }
    return clone;
  }

  #copyArray(value: readonly unknown[]): object {
    if (this.#isSame(value[0])) {
      const isLong = this.#wrapsSequences && value.length >= MIN_SEQUENCE_LENGTH;
      return this.#register(value, isLong ? new Sequence(value.slice(), false) : value.slice());
    }
    const clone: unknown[] = [];
    this.#register(value, clone);
    for (let index = 0; index < value.length; index += 1) {
      const element = value[index];
      if (element !== undefined || index in value) clone.push(this.copy(element));
      else clone.length += 1;
    }
    return clone;
  }

  #copyMap(value: ReadonlyMap<unknown, unknown>): object {
    const first: readonly unknown[] | undefined = value.entries().next().value;
    if (first?.every((part) => this.#isSame(part))) {
      const isLong = this.#wrapsSequences && value.size >= MIN_SEQUENCE_LENGTH;
      return this.#register(value, isLong ? new Sequence(keysAndValues(value), true) : new Map(value));
    }
    const clone = new Map<unknown, unknown>();
    this.#register(value, clone);
    for (const [key, element] of value) clone.set(this.copy(key), this.copy(element));
    return clone;
  }

  /** True if `element` needs no copy. Collections are homogeneous, so callers check only the first element. */
  #isSame(element: unknown): boolean {
    if (element === undefined || element === null) return false;
    return typeof element !== "object" || this.#isShared(element);
  }

  #register(value: object, clone: object): object {
    this.#copies.set(value, clone);
    return clone;
  }
}

/**
 * A copy of `root` and of all that it refers to, except functions and objects for which `isShared` is true. Classes
 * must have no `#private` fields. A collection whose first element is shared must have only such elements. With
 * `wrapsSequences`, a {@link Sequence} takes the place of each long array or map whose elements never change.
 */
export function deepClone<Root extends object>(
  root: Root,
  isShared: (value: object) => boolean,
  wrapsSequences = false,
): Root {
  const holder = Object.create(null);
  holder.root = new Copier(isShared, wrapsSequences).copy(root);
  return holder.root;
}
