/** Decompresses gzip files, with a size limit and checksum verification. */
import { crc32 } from "@exodus/bytes/crc.js";
import { Gunzip } from "fflate";
import { concatBytes } from "../../base/concatBytes.ts";
import { hasSignature, toDataView } from "./bytes.ts";
import { fileExtension } from "./fileExtension.ts";
import { rejectFile } from "./vectorTable.ts";

export const GZIP_SIGNATURE = "\x1f\x8b";

export const MAX_DECOMPRESSED_BYTES = 1 << 30;

/** Number of compressed bytes that are unpacked before the limit is checked again. */
const CHUNK_BYTES = 1 << 16;

/** Lengths in bytes of the end of a gzip file, with its checksum and size, and of the shortest header. */
const TRAILER_BYTES = 8;
const HEADER_BYTES = 10;

/** Bits in the header of a gzip file that announce extra fields, and the original file name. */
const HAS_EXTRA = 4;
const HAS_NAME = 8;

function readStoredName(bytes: Uint8Array): string {
  const flags = bytes[3] ?? 0;
  if ((flags & HAS_NAME) === 0) return "";
  const start = flags & HAS_EXTRA ? 12 + (bytes[10] ?? 0) + (bytes[11] ?? 0) * 256 : HEADER_BYTES;
  const end = bytes.indexOf(0, start);
  return end < 0 ? "" : new TextDecoder("latin1").decode(bytes.subarray(start, end));
}

function decompress(bytes: Uint8Array): Uint8Array {
  if (bytes.length < HEADER_BYTES + TRAILER_BYTES)
    rejectFile(`The compressed file ends at byte ${bytes.length}: it is truncated.`);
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
  for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
    const end = Math.min(bytes.length, offset + CHUNK_BYTES);
    try {
      gunzip.push(bytes.subarray(offset, end), end === bytes.length);
    } catch {
      if (end < bytes.length) rejectFile(`The compressed file is damaged between byte ${offset} and byte ${end}.`);
      rejectFile(`The compressed file ends at byte ${end} before its content does: it is truncated or damaged.`);
    }
    if (length > MAX_DECOMPRESSED_BYTES)
      rejectFile(
        `The compressed file expands to more than ${MAX_DECOMPRESSED_BYTES / (1 << 30)} GB. Export fewer rows.`,
      );
  }
  const decompressed = concatBytes(portions);
  const [view, trailer] = [toDataView(bytes), bytes.length - TRAILER_BYTES];
  // A file of several gzip members has a checksum for each of them, so the last checksum does not cover the whole.
  if (members > 1) return decompressed;
  if (view.getUint32(trailer + 4, true) === length && view.getUint32(trailer, true) === crc32(decompressed))
    return decompressed;
  rejectFile(`The compressed file does not match its checksum at byte ${trailer}: it is truncated or damaged.`);
}

/** Returns the inner file's name and content. Uses the name in the gzip header if `.gz` is the only extension. */
export function unpackGzip(name: string, bytes: Uint8Array): readonly [name: string, content: Uint8Array] {
  const innerName = name.replace(/\.gz$/i, "");
  const content = decompress(bytes);
  if (hasSignature(content, GZIP_SIGNATURE))
    rejectFile("The file is compressed twice. Decompress it once and try again.");
  return [fileExtension(innerName) === "" ? readStoredName(bytes) : innerName, content];
}
