/** URL helpers for embedding the app in an iframe with `?embed=1`. */

const EMBED_PARAM = "embed";

export function isEmbedded(query: string = globalThis.location?.search ?? ""): boolean {
  return new URLSearchParams(query).has(EMBED_PARAM);
}

/** Returns the URL that opens the same content in the full app. */
export function toFullPageUrl(address: string): string {
  const pageUrl = new URL(address);
  pageUrl.searchParams.delete(EMBED_PARAM);
  return pageUrl.href;
}

/** Returns the URL that opens the same content in the embedded app. */
export function toEmbedUrl(address: string): string {
  const embedUrl = new URL(address);
  embedUrl.searchParams.set(EMBED_PARAM, "1");
  return embedUrl.href;
}
