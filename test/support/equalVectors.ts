// `toEqual` walks a vector as it walks any list, with all its questions about each number, which takes seconds for a data set.
// Equal vectors are recognised here; all others go the usual way, and are reported as usual.

import { expect } from "vitest";

function areEqualVectors(one: unknown, other: unknown): true | undefined {
  if (!(one instanceof Float32Array && other instanceof Float32Array) || one.length !== other.length) return undefined;
  return one.every((value, at) => Object.is(value, other[at])) ? true : undefined;
}

expect.addEqualityTesters([areEqualVectors]);
