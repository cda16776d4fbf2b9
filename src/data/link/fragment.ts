/**
 * Packs a text into a URL fragment of the form `NAME=1.PAYLOAD`, and unpacks it again. Unpacking never throws: it
 * verifies the checksum, and then decompresses up to a size limit.
 */

import { concatBytes } from "../../base/concatBytes.ts";
import { createHash, feedUint32 } from "../../base/hash.ts";
import { compressText, decompressText } from "./compress.ts";
import type { LinkErrorKind } from "./runContent.ts";

/** A letter that can be added to a base64 text: its six bits are too few for another byte. */
const FILLER = "A";

/**
 * The bytes as base64url that ends in a letter or digit: Markdown and chat programs cut "-" and "_" from the end of an
 * address. Only texts whose length is a multiple of four can end in those, and there one more letter changes no byte.
 */
export function encodeBase64Url(bytes: Uint8Array): string {
  let binaryText = "";
  for (const byte of bytes) binaryText += String.fromCharCode(byte);
  const text = btoa(binaryText).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return /[-_]$/.test(text) ? text + FILLER : text;
}

/** The bytes of a base64url text; undefined when it contains other characters. */
export function decodeBase64Url(text: string): Uint8Array | undefined {
  if (!/^[A-Za-z0-9_-]*$/.test(text)) return undefined;
  const usableText = text.length % 4 === 1 ? text.slice(0, -1) : text;
  return Uint8Array.from(atob(usableText.replaceAll("-", "+").replaceAll("_", "/")), (character) =>
    character.charCodeAt(0),
  );
}

/** What a link holds. The name starts its fragment. */
type LinkName = "run" | "drill";

/** Version of the links that are written; newer ones are refused. */
const LINK_VERSION = 1;
/** Maximum number of characters in the fragment of a link. */
export const MAX_LINK_LENGTH = 200_000;
const MAX_DOCUMENT_BYTES = 2_000_000;

/** Length in bytes of the header: the length and checksum of the compressed document. */
const HEADER_BYTES = 12;

interface FragmentProblem {
  readonly fault: LinkErrorKind;
  readonly problem: string;
}

function failed(fault: LinkErrorKind, problem: string): FragmentProblem {
  return { fault, problem };
}

/** The header for a compressed document. Its checksum finds damage by accident; it does not stop attackers. */
function createHeader(body: Uint8Array): Uint8Array {
  const hash = createHash();
  feedUint32(hash, LINK_VERSION);
  feedUint32(hash, body.length);
  for (const byte of body) feedUint32(hash, byte);
  const view = new DataView(new ArrayBuffer(HEADER_BYTES));
  view.setUint32(0, body.length);
  view.setInt32(4, hash.low);
  view.setInt32(8, hash.high);
  return new Uint8Array(view.buffer);
}

/** The fragment, without "#", for the JSON text of a document. */
export function packFragment(name: LinkName, text: string): string {
  const body = compressText(text);
  return `${name}=${LINK_VERSION}.${encodeBase64Url(concatBytes([createHeader(body), body]))}`;
}

function verifyBody(packet: Uint8Array): Uint8Array | FragmentProblem {
  if (packet.length < HEADER_BYTES)
    return failed("truncated", "The link is incomplete. Copy the whole link and try again.");
  const length = new DataView(packet.buffer).getUint32(0);
  const body = packet.subarray(HEADER_BYTES);
  if (body.length < length && length < MAX_LINK_LENGTH) {
    return failed("truncated", `The link is incomplete: it has only ${body.length} of ${length} bytes.`);
  }
  const isIntact = createHeader(body).every((byte, index) => byte === packet[index]);
  return isIntact ? body : failed("damaged", "The link is damaged: its checksum does not match.");
}

/** The text in a fragment (without "#"), or the problem. */
export function unpackFragment(name: LinkName, fragment: string): string | FragmentProblem {
  if (!fragment.startsWith(`${name}=`))
    return failed("none", `The address does not contain a ${name} that Replicascope recognizes.`);
  if (fragment.length > MAX_LINK_LENGTH) return failed("oversized", `The link is too long for one ${name}.`);
  const [, version, base64 = ""] = /^\w+=(\d{1,6})\.(.*)$/s.exec(fragment) ?? [];
  if (version === undefined) return failed("damaged", "The link is damaged: its header is invalid.");
  if (Number(version) > LINK_VERSION) {
    return failed("newer", `The link was made by a newer Replicascope (link format ${version}).`);
  }
  const packet = decodeBase64Url(base64);
  if (packet === undefined || Number(version) !== LINK_VERSION) {
    return failed("damaged", "The link is damaged: it contains invalid characters.");
  }
  const body = verifyBody(packet);
  if (!(body instanceof Uint8Array)) return body;
  const text = decompressText(body, MAX_DOCUMENT_BYTES);
  if (text === undefined) return failed("damaged", "The link is damaged: it cannot be unpacked.");
  return text === "oversized" ? failed("oversized", `The ${name} in this link is too large.`) : text;
}
