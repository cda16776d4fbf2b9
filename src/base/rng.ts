/**
 * Seeded streams of random numbers. Their state is plain data, so that a copied machine continues with the same
 * numbers. The generator is sfc32 (Chris Doty-Humphrey, PractRand): 32-bit integers only, hence the same bits in every
 * engine.
 */

/** The state of one stream of random numbers. Drawing a number changes it in place. */
export interface RngState {
  a: number;
  b: number;
  c: number;
  counter: number;
}

/** The kinds of streams. The kind is part of a stream's seed, so that streams of different kinds are independent. */
export const StreamKind = {
  replica: 1,
  link: 2,
  client: 3,
  workload: 4,
  faults: 5,
  searchIndex: 6,
  shard: 7,
  nearness: 8,
  move: 9,
  routing: 10,
} as const;

/** One round of a 32-bit finaliser (splitmix32, after MurmurHash3): similar seeds give very different numbers. */
function mixBits(value: number): number {
  let mixed = (value + 0x9e3779b9) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x21f0aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
  return (mixed ^ (mixed >>> 15)) >>> 0;
}

/**
 * Creates the random stream for one component of a run, such as a link. `stream` is a kind from {@link StreamKind}.
 * `first` and `second` identify the component, for example the two ends of a link.
 */
export function rngStream(seed: number, stream: number, first = 0, second = 0): RngState {
  const a = mixBits(seed >>> 0);
  const b = mixBits(a ^ Math.imul(stream, 0x85ebca6b));
  const c = mixBits(b ^ Math.imul(first, 0xc2b2ae35) ^ mixBits(second));
  // Signed integers, as drawing leaves them: engines keep small integers in place, and allocate larger ones.
  const state: RngState = { a: a | 0, b: b | 0, c: c | 0, counter: 1 };
  for (let round = 0; round < 12; round += 1) nextUint32(state);
  return state;
}

export function nextUint32(state: RngState): number {
  const sum = (((state.a + state.b) | 0) + state.counter) | 0;
  state.counter = (state.counter + 1) | 0;
  state.a = state.b ^ (state.b >>> 9);
  state.b = (state.c + (state.c << 3)) | 0;
  state.c = (((state.c << 21) | (state.c >>> 11)) + sum) | 0;
  return sum >>> 0;
}

/** A number in [0, 1) with 32 random bits. */
export function nextFraction(state: RngState): number {
  return nextUint32(state) / 0x1_0000_0000;
}

/** An integer in [0, bound). The bias, at most bound / 2^32, is below what any run could show. */
export function randomIntBelow(state: RngState, bound: number): number {
  return Math.floor(nextFraction(state) * bound);
}

/** An integer in [low, high], both included. */
export function nextBetween(state: RngState, low: number, high: number): number {
  return low + randomIntBelow(state, high - low + 1);
}

/**
 * Returns true with this probability. A probability of 0 draws no number, so disabled message loss does not advance the
 * stream.
 */
export function nextChance(state: RngState, probability: number): boolean {
  return probability > 0 && nextFraction(state) < probability;
}
