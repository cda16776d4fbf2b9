/** A 64-bit hash in two halves of 32 bits, the same in every engine. It guards against mistakes, not attackers. */

/** The state of a hash that is being computed; feeding a value changes it in place. */
export interface HashState {
  low: number;
  high: number;
}

/** A finished hash as text: sixteen hexadecimal digits. */
export type HashText = string;

/** The state of a hash into which nothing was fed yet. */
export function createHash(): HashState {
  return { low: 0x811c9dc5 | 0, high: 0x27d4eb2f | 0 };
}

/** Feeds the 32 bits of `value` into `hash`. Its halves mix, so that the order of values matters. */
export function feedUint32(hash: HashState, value: number): void {
  const low = Math.imul(hash.low ^ value, 0x85ebca6b);
  const high = Math.imul(hash.high ^ (value + 0x165667b1), 0xc2b2ae35);
  hash.low = ((low ^ (low >>> 15)) + high) | 0;
  hash.high = high ^ (high >>> 13) ^ Math.imul(low, 0x27d4eb2f);
}

/** Feeds an integer of up to 53 bits into `hash`. */
export function feedInteger(hash: HashState, value: number): void {
  feedUint32(hash, value | 0);
  feedUint32(hash, Math.floor(value / 0x1_0000_0000) | 0);
}

const floatBits = new DataView(new ArrayBuffer(8));

export function feedFloat(hash: HashState, value: number): void {
  floatBits.setFloat64(0, value, true);
  feedUint32(hash, floatBits.getInt32(0, true));
  feedUint32(hash, floatBits.getInt32(4, true));
}

export function feedText(hash: HashState, text: string): void {
  feedUint32(hash, text.length);
  for (let index = 0; index < text.length; index += 1) feedUint32(hash, text.charCodeAt(index));
}

export function feedHash(hash: HashState, other: HashState): void {
  feedUint32(hash, other.low);
  feedUint32(hash, other.high);
}

function hex(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, "0");
}

/** The hash as sixteen hexadecimal digits. */
export function hashText(hash: HashState): HashText {
  return hex(hash.high) + hex(hash.low);
}

/** Adds `part` to `sum`, a sum of hashes that is the same in any order of adding. */
export function addHash(sum: HashState, part: HashState): void {
  sum.low = (sum.low + part.low) | 0;
  sum.high = (sum.high + part.high) | 0;
}

/** Takes `part`, which was added earlier, out of `sum`. */
export function subtractHash(sum: HashState, part: HashState): void {
  sum.low = (sum.low - part.low) | 0;
  sum.high = (sum.high - part.high) | 0;
}
