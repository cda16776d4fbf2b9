/** The table with a vector and a weight for each word. The page loads it with the first search, or when idle. */
import { lazyModule } from "../../base/lazyModules.ts";
import { decodeHexVector, SEMANTIC_DIMENSION } from "./hexQuantization.ts";

interface Word {
  readonly start: number;
  readonly weight: number;
}

interface Table {
  readonly words: ReadonlyMap<string, Word>;
  readonly numbers: Int8Array;
}

/** The stored table: words between blanks, a byte in base64 for the weight of each, and the digits of all vectors. */
interface TableFile {
  readonly words: string;
  readonly weights: string;
  readonly vectors: string;
}

// The annotation leaves the table out of bundles that never call `loadWordTable`, such as the phones' worker.
const file = /* @__PURE__ */ lazyModule((): Promise<{ readonly default: TableFile }> => import("./table.json"));

let tableFile: TableFile | undefined;
let table: Table | undefined;

/** Supplies the table synchronously, for callers that cannot await it. */
export function setWordTable(content: TableFile): void {
  tableFile = content;
}

function parseTable({ words, weights, vectors }: TableFile): Table {
  const weightBytes = atob(weights);
  const entries = words.split(" ").map((word, index): [string, Word] => {
    return [word, { start: index * SEMANTIC_DIMENSION, weight: weightBytes.charCodeAt(index) }];
  });
  return { words: new Map(entries), numbers: decodeHexVector(vectors) };
}

/** Until this resolves, only built-in queries can be embedded semantically. */
export async function loadWordTable(): Promise<void> {
  tableFile ??= (await file.load()).default;
}

export function isWordTableLoaded(): boolean {
  return tableFile !== undefined;
}

/**
 * Returns the weighted sum, ignoring unknown words. Uses only exactly specified arithmetic in a fixed order, so every
 * engine gives the same bits.
 */
export function sumWordVectors(counts: Iterable<readonly [word: string, times: number]>): Float64Array {
  const sums = new Float64Array(SEMANTIC_DIMENSION);
  if (tableFile === undefined) return sums;
  table ??= parseTable(tableFile);
  for (const [word, times] of counts) {
    const entry = table.words.get(word);
    if (entry === undefined) continue;
    for (let index = 0; index < SEMANTIC_DIMENSION; index += 1) {
      sums[index] = (sums[index] ?? 0) + times * entry.weight * (table.numbers[entry.start + index] ?? 0);
    }
  }
  return sums;
}
