/**
 * Compresses share links with deflate and a preset dictionary. Decompression has a size limit, so a link cannot exhaust
 * memory.
 */
import { deflateSync, Inflate } from "fflate";
import { concatBytes } from "../../base/concatBytes.ts";

/** Common substrings of run documents, most frequent last. Changing them requires a new link format version. */
const DICTIONARY = [
  `"vector":"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA","like":{"id":"p-`,
  `"do":"setPolicy","readPolicy":"linearizable","stalenessBound":"500ms"},{"at":"session","bounded","leader","random","same","label":`,
  `"do":"setTimings","electionTimeout":["150ms","300ms"],"heartbeatInterval":"50ms"},{"at":"`,
  `"do":"gameDay","fault":"none","interval":"10s","lasts":"4s"},{"at":"`,
  `"do":"setNetwork","latency":{"constant":"normal":{"mean":"deviation":"exponential":{"mean":"pareto":{"scale":"shape":`,
  `"do":"link","from":"r1","to":"r2","latency":{"uniform":["10ms","15ms"]},"loss":0,"duplication":0,"reordering":0,"bandwidth":0},{"at":"`,
  `"do":"setRule","rule":"preVote","checkQuorum","persistLog","logUpToDateCheck","on":true},{"at":"`,
  `"do":"setRates","writesPerSecond":10,"readsPerSecond":0,"searchesPerSecond":2},{"at":"`,
  `"do":"message","flight":1,"action":"drop"},{"at":"delay","by":"duplicate"`,
  `"do":"search","client":"c1","k":5,"do":"write","client":"c1","id":"my-1","name":"","text":"","category":"","priceCents":`,
  `"do":"setMode","mode":"async"},{"at":"sync","quorum","do":"setQuorum","writeQuorum":2,"readQuorum":2},{"at":"`,
  `"do":"isolate","replica":"r1"},{"at":"s","do":"cut","from":"r1","to":"r3"},{"at":"s","do":"restore","from":"r2","to":"c1"},{"at":"`,
  `"do":"pause","replica":"r3"},{"at":"s","do":"resume","replica":"r2"},{"at":"s","do":"slow","replica":"r1","factor":`,
  `"s","do":"partition","groups":[["r1","r2","c1","c2"],["r3","r4","r5","c3"]],"alone":true},{"at":"s","do":"heal"},{"at":"`,
  `"s","do":"crash","replica":"r1"},{"at":"s","do":"restart","replica":"r2"},{"at":"s","do":"crash","replica":"leader"},{"at":"`,
  `"branch":"First run","branches":[{"name":"Killed r1, leader of term 1, at ","at":"s","shares":0,"actions":[{"at":"`,
  `{"version":1,"model":3,"run":{"format":"replicascope-scenario","version":1,"seed":47,"cluster":{"replicas":5,"mode":"`,
  `},"view":{"at":"s","speed":1},"actions":[{"at":"s","do":"","until":"s","inclusive":true},"events":,"hash":"","speed":0.05,"playing":true,"panel":"search"}`,
].join("");

const dictionary = new TextEncoder().encode(DICTIONARY);

/** Number of compressed bytes that are unpacked before the limit is checked again. */
const CHUNK_BYTES = 1_024;

export function compressText(text: string): Uint8Array {
  return deflateSync(new TextEncoder().encode(text), { level: 9, mem: 8, dictionary });
}

/**
 * The text in compressed bytes; "oversized" when it is longer than `maxBytes` bytes, undefined when they are damaged.
 */
export function decompressText(bytes: Uint8Array, maxBytes: number): string | "oversized" | undefined {
  const portions: Uint8Array[] = [];
  let length = 0;
  const inflate = new Inflate({ dictionary }, (portion) => {
    portions.push(portion);
    length += portion.length;
  });
  try {
    for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
      inflate.push(bytes.subarray(offset, offset + CHUNK_BYTES), offset + CHUNK_BYTES >= bytes.length);
      if (length > maxBytes) return "oversized";
    }
    return new TextDecoder("utf-8", { fatal: true }).decode(concatBytes(portions));
  } catch {
    return undefined;
  }
}
