/** Links to runs: a whole run is the fragment of an address, in the format of `docs/link-format.md`. */
import { feedUint32, newHash } from "../../base/hash.ts";
import { joinedBytes } from "../joined.ts";
import { compressedText, uncompressedText } from "./compress.ts";
import type { LinkFault, LinkResult, RunContent } from "./content.ts";
import { documentText, readDocument } from "./document.ts";

/** A letter that can be added to a base64 text: its six bits are too few for another byte. */
const FILLER = "A";

/**
 * The bytes as base64url that ends in a letter or digit: Markdown and chat programs cut "-" and "_" from the end of an
 * address. Only texts whose length is a multiple of four can end in those, and there one more letter changes no byte.
 */
export function base64Url(bytes: Uint8Array): string {
  let letters = "";
  for (const byte of bytes) letters += String.fromCharCode(byte);
  const text = btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return /[-_]$/.test(text) ? text + FILLER : text;
}

/** The bytes of a base64url text; undefined when it contains other characters. */
export function bytesOfText(text: string): Uint8Array | undefined {
  if (!/^[A-Za-z0-9_-]*$/.test(text)) return undefined;
  const whole = text.length % 4 === 1 ? text.slice(0, -1) : text;
  return Uint8Array.from(atob(whole.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
}

/** The beginning of an address's fragment that contains a run. */
export const LINK_KEY = "run=";
/** Version of the links that are written; newer ones are refused. */
const LINK_VERSION = 1;
/** Largest number of characters in the fragment of a link. */
export const LONGEST_LINK = 200_000;
const LARGEST_DOCUMENT = 2_000_000;

/** Length in bytes of the header: the length and checksum of the compressed document. */
const HEADER = 12;

/** The last sentence of every message about a broken link. It says what the page shows instead. */
const MEANWHILE = "The usual run is open instead; nothing that was kept has changed.";

function failed(fault: LinkFault, what: string): LinkResult {
  return { ok: false, fault, problem: `${what} ${MEANWHILE}` };
}

/** The header for a compressed document. Its checksum finds damage by accident; it does not stop attackers. */
function headerOf(body: Uint8Array): Uint8Array {
  const hash = newHash();
  feedUint32(hash, LINK_VERSION);
  feedUint32(hash, body.length);
  for (const byte of body) feedUint32(hash, byte);
  const view = new DataView(new ArrayBuffer(HEADER));
  view.setUint32(0, body.length);
  view.setInt32(4, hash.low);
  view.setInt32(8, hash.high);
  return new Uint8Array(view.buffer);
}

/** The fragment of a link, without "#", for the JSON text of a document. */
export function fragmentOf(text: string): string {
  const body = compressedText(text);
  return `${LINK_KEY}${LINK_VERSION}.${base64Url(joinedBytes([headerOf(body), body]))}`;
}

/** The fragment, without "#", of a link to `content`. */
export function linkFragment(content: RunContent): string {
  return fragmentOf(documentText(content));
}

function checkedBody(whole: Uint8Array): Uint8Array | LinkResult {
  if (whole.length < HEADER) return failed("truncated", "The link is cut short: it was not copied whole.");
  const length = new DataView(whole.buffer).getUint32(0);
  const body = whole.subarray(HEADER);
  if (body.length < length && length < LONGEST_LINK) {
    return failed("truncated", `The link is cut short: of ${length} bytes ${body.length} arrived.`);
  }
  const isWhole = headerOf(body).every((byte, at) => byte === whole[at]);
  return isWhole ? body : failed("damaged", "The link is damaged: its checksum does not fit.");
}

/** The run in the fragment of a link (without "#"), or the problem. Never throws. */
export function readLink(fragment: string): LinkResult {
  if (!fragment.startsWith(LINK_KEY)) return failed("none", "The address holds no run that this Replicascope knows.");
  if (fragment.length > LONGEST_LINK) return failed("oversized", "The link is too long for one run.");
  const [, version, letters = ""] = /^run=(\d{1,6})\.(.*)$/s.exec(fragment) ?? [];
  if (version === undefined) return failed("damaged", "The link is damaged: its beginning is not that of a run.");
  if (Number(version) > LINK_VERSION) {
    return failed("newer", `The link was made by a newer Replicascope (links of format ${version}).`);
  }
  const whole = bytesOfText(letters);
  if (whole === undefined || Number(version) !== LINK_VERSION) {
    return failed("damaged", "The link is damaged: it has letters that no link has.");
  }
  const body = checkedBody(whole);
  return body instanceof Uint8Array ? readBody(body) : body;
}

function readBody(body: Uint8Array): LinkResult {
  const text = uncompressedText(body, LARGEST_DOCUMENT);
  if (text === undefined) return failed("damaged", "The link is damaged: it cannot be unpacked.");
  if (text === "oversized") return failed("oversized", "The link holds more than one run can be.");
  const read = readDocument(text);
  return read.ok || read.fault === "data" ? read : failed(read.fault, `The link cannot be opened. ${read.problem}`);
}
