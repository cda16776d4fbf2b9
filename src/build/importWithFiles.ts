/**
 * Preloads a lazy module's files before importing it, so that a failed download can be retried. Some browsers cache a
 * failed import and never request that URL again (whatwg/html#10327). This code runs in the page and in workers:
 * `preloadPlugins.ts` wraps their dynamic imports in it.
 */

/** Pending and completed downloads by URL. The current script counts as loaded. */
const requests = new Map([[import.meta.url, Promise.resolve()]]);

async function loadStyles(address: string): Promise<void> {
  // A second copy of an initial style sheet would come after the lazily loaded ones and override them.
  const sheets = document.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]");
  if ([...sheets].some(({ href }) => href === address)) return;
  await new Promise<void>((resolve, reject) => {
    const link = document.createElement("link");
    link.rel = "stylesheet";
    link.crossOrigin = "";
    link.href = address;
    link.addEventListener("load", () => resolve());
    link.addEventListener("error", () => {
      link.remove();
      reject(new Error(`The styles at ${address} could not be loaded.`));
    });
    document.head.append(link);
  });
}

async function loadScript(address: string): Promise<void> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`The script at ${address} could not be loaded: status ${response.status}.`);
  // The browser caches a response only once its body has been read in full.
  await response.arrayBuffer();
}

/** Downloads a file once. If that fails, the next call tries again. */
function loadFile(address: string): Promise<void> {
  const pendingRequest = requests.get(address);
  if (pendingRequest !== undefined) return pendingRequest;
  const load = () => (address.endsWith(".css") ? loadStyles(address) : loadScript(address));
  // A single failure is common, so retry once immediately.
  const loading = load().catch(load);
  requests.set(address, loading);
  loading.catch(() => requests.delete(address));
  return loading;
}

/** Preloads `files`, which are relative to `importer`, and then calls `importModule`. */
export async function importWithFiles<Module>(
  importModule: () => Promise<Module>,
  files: readonly string[] = [],
  importer: string = import.meta.url,
): Promise<Module> {
  // Wait for every download to settle, so that the next call retries all that failed.
  const results = await Promise.allSettled(files.map((file) => loadFile(new URL(file, importer).href)));
  for (const file of results) if (file.status === "rejected") throw file.reason;
  return importModule();
}
