/** Measures search throughput with the same code in Node and in a browser worker. */
import { assertDefined } from "../../../src/base/assert.ts";
import { compileSimdKernel } from "../../../src/host/kernel.ts";
import type { Item } from "../../../src/model/protocol/item.ts";
import { type KernelFactory, scalarKernel } from "../../../src/model/vector/dotProductKernel.ts";
import { ItemMatrix } from "../../../src/model/vector/matrix.ts";
import { embeddings, itemWith } from "../../support/vectors.ts";
import { type NaiveItem, naiveSearch } from "./naiveSearch.ts";

/** `reader` is the assembled read.wat in base64. */
export interface SearchBenchmarkSpec {
  readonly rows: number;
  readonly dimension: number;
  readonly reader: string;
  readonly runs: number;
}

export interface SearchThroughput {
  /** Queries a second. */
  readonly tutorial: number;
  readonly scalar: number;
  readonly simd: number;
  /** Queries a second of a search that computes the score of every row. */
  readonly every: number;
  /** Rows scored per query. `read` is the megabytes read per query, including those needed to rule out other rows. */
  readonly scored: number;
  readonly read: number;
  /** GB/s read by the SIMD search. `readable` is the GB/s of a plain read of the same size. */
  readonly searched: number;
  readonly readable: number;
}

const K = 10;
const QUERIES = 16;

// Long enough that the previous workload's cache contents do not matter.
const SLICE_MS = 120;
const SLICES = 5;

/** Repeats a workload in time slices. */
class TimedLoop {
  readonly #work: (turn: number) => void;
  #turns = 0;
  #spent = 0;

  constructor(work: (turn: number) => void) {
    this.#work = work;
  }

  slice(): void {
    const [start, before] = [performance.now(), this.#spent];
    while (this.#spent < before + SLICE_MS) {
      this.#work(this.#turns);
      this.#turns += 1;
      this.#spent = before + performance.now() - start;
    }
  }

  /** Iterations per second. */
  get rate(): number {
    return (this.#turns * 1_000) / this.#spent;
  }
}

/** Reads `length` bytes once. */
function createMemoryReader(code: string, length: number): () => void {
  const bytes = Uint8Array.from(atob(code), (letter) => letter.charCodeAt(0));
  const { memory, read } = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
  if (!(memory instanceof WebAssembly.Memory) || typeof read !== "function") throw new TypeError("This is no reader.");
  memory.grow(Math.ceil(length / 65_536));
  // Untouched pages all map to the same zero page, which would make reads too fast.
  new Uint32Array(memory.buffer).fill(1);
  return () => read(0, length);
}

interface Contents {
  readonly items: readonly Item[];
  readonly tutorialItems: readonly NaiveItem[];
  readonly queries: readonly Item[];
  readonly tutorialQueries: readonly (readonly number[])[];
}

function contents({ rows, dimension }: SearchBenchmarkSpec): Contents {
  const all = embeddings(rows, dimension, rows + QUERIES).map((embedding, at) => itemWith(`item-${at}`, embedding));
  const items = all.slice(QUERIES);
  const queries = all.slice(0, QUERIES);
  const tutorialItems = items.map(({ id, embedding }) => ({ id, embedding: Array.from(embedding.values) }));
  const tutorialQueries = queries.map(({ embedding }) => Array.from(embedding.values));
  return { items, tutorialItems, queries, tutorialQueries };
}

/** The comparison is meaningful only if both implementations return the same results. */
function assertSameResults({ tutorialItems, queries, tutorialQueries }: Contents, matrix: ItemMatrix): void {
  const [query, tutorialQuery] = [assertDefined(queries[0], "a query"), assertDefined(tutorialQueries[0], "a query")];
  const ours = matrix.nearest(query.embedding, K).map(({ item }) => item.id);
  const theirs = naiveSearch(tutorialItems, tutorialQuery, K).map(({ id }) => id);
  if (ours.join() !== theirs.join()) throw new Error(`found ${ours.join()}, the tutorial's search ${theirs.join()}`);
}

/** Averages over all queries. */
function measureBytesRead(matrix: ItemMatrix, { queries }: Contents, stride: number, rows: number) {
  // The first searches quantize the matrix.
  for (let turn = 0; turn < 2; turn += 1) for (const { embedding } of queries) matrix.nearest(embedding, K);
  let scored = 0;
  for (const { embedding } of queries) {
    matrix.nearest(embedding, K);
    scored += matrix.scoredCount / queries.length;
  }
  // Each quantized row has 8 bytes of metadata.
  const passed = scored < rows ? rows * (stride + 8) : 0;
  return { scored, bytes: passed + scored * stride * 4 };
}

/** Interleaves the implementations, so that background load affects them equally. */
export function measureSearch(order: SearchBenchmarkSpec): readonly SearchThroughput[] {
  const all = contents(order);
  const simdKernel: KernelFactory = assertDefined(compileSimdKernel(), "an engine with SIMD");
  const [simd, scalar] = [new ItemMatrix(simdKernel(), all.items), new ItemMatrix(scalarKernel(), all.items)];
  const plain = new ItemMatrix(simdKernel(), all.items, Number.POSITIVE_INFINITY);
  assertSameResults(all, simd);
  const search = (matrix: ItemMatrix) => (turn: number) =>
    matrix.nearest(assertDefined(all.queries[turn % QUERIES], "a query").embedding, K);
  const tutorial = (turn: number) =>
    naiveSearch(all.tutorialItems, assertDefined(all.tutorialQueries[turn % QUERIES], "a query"), K);
  const { scored, bytes } = measureBytesRead(simd, all, Math.ceil(order.dimension / 16) * 16, order.rows);
  const read = createMemoryReader(order.reader, Math.ceil(bytes / 64) * 64);
  const run = (): SearchThroughput => {
    const works = [tutorial, search(scalar), search(simd), search(plain), read].map((work) => new TimedLoop(work));
    for (let slice = 0; slice < SLICES; slice += 1) for (const work of works) work.slice();
    const [ofTutorial = 0, ofScalar = 0, ofSimd = 0, every = 0, ofRead = 0] = works.map(({ rate }) => rate);
    const gigabytes = bytes / 1e9;
    const rates = { tutorial: ofTutorial, scalar: ofScalar, simd: ofSimd, every };
    return { ...rates, scored, read: bytes / 1e6, searched: ofSimd * gigabytes, readable: ofRead * gigabytes };
  };
  // Warm up the JIT.
  run();
  return Array.from({ length: order.runs }, run);
}
