/** Encodes a whole run in a URL fragment, and decodes it again. See `docs/reference/urls.md`. */
import { packFragment, unpackFragment } from "./fragment.ts";
import type { LinkResult, RunContent } from "./runContent.ts";
import { parseRunDocument, serializeRunDocument } from "./runDocument.ts";

export const LINK_PREFIX = "run=";

/** The fragment of a link, without "#", for the JSON text of a document. */
export function encodeFragment(text: string): string {
  return packFragment("run", text);
}

/** The fragment, without "#", of a link to `content`. */
export function linkFragment(content: RunContent): string {
  return encodeFragment(serializeRunDocument(content));
}

/** The run in the fragment of a link (without "#"), or the problem. Never throws. */
export function readLink(fragment: string): LinkResult {
  const text = unpackFragment("run", fragment);
  if (typeof text !== "string") return { ok: false, ...text };
  const parsed = parseRunDocument(text);
  return parsed.ok || parsed.fault === "data"
    ? parsed
    : { ...parsed, problem: `The link cannot be opened. ${parsed.problem}` };
}
