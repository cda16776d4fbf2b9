import { Gunzip } from "fflate";
import { joinedBytes } from "../joined.ts";
import { isSigned, viewOf } from "./bytes.ts";
import { checksumOf } from "./checksum.ts";
import { endingOf } from "./endings.ts";
import { refuse } from "./table.ts";

export const GZIP_SIGNATURE = "\x1f\x8b";

/** Largest size in bytes that a compressed file may have after unpacking. */
export const MAX_UNPACKED = 1 << 30;

/** Number of compressed bytes that are unpacked before the limit is checked again. */
const PORTION = 1 << 16;

/** Lengths in bytes of the end of a gzip file, with its checksum and size, and of the shortest header. */
const TRAILER = 8;
const HEADER = 10;

/** Bits in the header of a gzip file that announce extra fields, and the original file name. */
const HAS_EXTRA = 4;
const HAS_NAME = 8;

function nameInside(bytes: Uint8Array): string {
  const flags = bytes[3] ?? 0;
  if ((flags & HAS_NAME) === 0) return "";
  const start = flags & HAS_EXTRA ? 12 + (bytes[10] ?? 0) + (bytes[11] ?? 0) * 256 : HEADER;
  const end = bytes.indexOf(0, start);
  return end < 0 ? "" : new TextDecoder("latin1").decode(bytes.subarray(start, end));
}

function unpacked(bytes: Uint8Array): Uint8Array {
  if (bytes.length < HEADER + TRAILER) refuse(`The compressed file ends at byte ${bytes.length}: it is truncated.`);
  const portions: Uint8Array[] = [];
  let length = 0;
  let members = 1;
  const gunzip = new Gunzip((portion) => {
    portions.push(portion);
    length += portion.length;
  });
  gunzip.onmember = () => {
    members += 1;
  };
  for (let at = 0; at < bytes.length; at += PORTION) {
    const end = Math.min(bytes.length, at + PORTION);
    try {
      gunzip.push(bytes.subarray(at, end), end === bytes.length);
    } catch {
      if (end < bytes.length) refuse(`The compressed file is damaged between byte ${at} and byte ${end}.`);
      refuse(`The compressed file ends at byte ${end} before its content does: it is truncated or damaged.`);
    }
    if (length > MAX_UNPACKED) refuse(`More than ${MAX_UNPACKED / (1 << 30)} GB come out of the compressed file.`);
  }
  const whole = joinedBytes(portions);
  const [view, trailer] = [viewOf(bytes), bytes.length - TRAILER];
  // A file of several gzip members has a checksum for each of them, so the last checksum does not cover the whole.
  if (members > 1) return whole;
  if (view.getUint32(trailer + 4, true) === length && view.getUint32(trailer, true) === checksumOf(whole)) return whole;
  refuse(`The compressed file is not what its checksum at byte ${trailer} says: it is truncated or damaged.`);
}

/** The content of a compressed file, and its name: the one in the file if the outer name has no other ending. */
export function unpackGzip(name: string, bytes: Uint8Array): readonly [name: string, content: Uint8Array] {
  const outer = name.replace(/\.gz$/i, "");
  const content = unpacked(bytes);
  if (isSigned(content, GZIP_SIGNATURE)) refuse("The file is compressed twice.");
  return [endingOf(outer) === "" ? nameInside(bytes) : outer, content];
}
