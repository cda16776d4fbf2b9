/**
 * A 32-bit hash of a part of `text`: FNV-1a (Fowler, Noll, Vo), then the finaliser of MurmurHash3, because FNV alone
 * leaves the low bits of similar words alike. Different salts give independent hashes. A change to this function
 * changes all embeddings, and so every run.
 */
export function textHash(text: string, salt: number, start = 0, end = text.length): number {
  let hash = 0x811c9dc5 ^ salt;
  for (let index = start; index < end; index += 1) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
