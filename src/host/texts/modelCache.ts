/**
 * Keeps the model and its runtime for offline use. Cache Storage does not exist over plain HTTP, and may be full or
 * forbidden. The files are then downloaded again, so nothing here throws.
 */

/** `build/serviceWorker.js` uses the same name. */
function nameCache(pageUrl: string): string {
  return `replicascope-model ${new URL(".", pageUrl).href}`;
}

export async function findKeptFile(pageUrl: string, url: string): Promise<Response | undefined> {
  try {
    return await caches.match(url, { cacheName: nameCache(pageUrl), ignoreVary: true });
  } catch {
    return undefined;
  }
}

export interface LoadedFile {
  readonly url: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly isKept: boolean;
}

/** Stores the files and the script, and drops other versions' files. */
export async function keepFiles(pageUrl: string, files: readonly LoadedFile[], scriptUrl: string): Promise<void> {
  try {
    const cache = await caches.open(nameCache(pageUrl));
    const wantedUrls = [scriptUrl, ...files.map(({ url }) => url)];
    for (const request of await cache.keys()) if (!wantedUrls.includes(request.url)) await cache.delete(request);
    for (const { url, bytes, isKept } of files) if (!isKept) await cache.put(url, new Response(bytes));
    if ((await findKeptFile(pageUrl, scriptUrl)) === undefined) await cache.add(scriptUrl);
  } catch {
    // The model works without being kept.
  }
}
