/**
 * Loads the files of a late script before the browser imports it. Some browsers remember that a module could not be
 * fetched, and never ask for its address again (whatwg/html#10327 ends that). So an import begins only when each file is
 * there; the import itself then finds them in the browser's cache. This function runs in the page and in workers:
 * `lateFiles.ts` puts it around their imports.
 */

/** Files that are there or on their way, by address. The script with this function is there. */
const known = new Map([[import.meta.url, Promise.resolve()]]);

async function loadStyles(address: string): Promise<void> {
  // A second copy of the styles with which the page began would come after those of late parts, and win against them.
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
  // Only a body that was read to its end is in the cache.
  await response.arrayBuffer();
}

/** Loads one file, unless it is there. A file that failed is requested again by the next call. */
function loadFile(address: string): Promise<void> {
  const before = known.get(address);
  if (before !== undefined) return before;
  const load = () => (address.endsWith(".css") ? loadStyles(address) : loadScript(address));
  // A single failed request is nothing unusual, so the second follows at once.
  const loading = load().catch(load);
  known.set(address, loading);
  loading.catch(() => known.delete(address));
  return loading;
}

/** Calls `bring`, which imports a script, once all `files` that it needs are there. They are relative to `importer`. */
export async function importWithFiles<Module>(
  bring: () => Promise<Module>,
  files: readonly string[] = [],
  importer: string = import.meta.url,
): Promise<Module> {
  // All of them are waited for, so that the next call asks for each one that failed.
  const loaded = await Promise.allSettled(files.map((file) => loadFile(new URL(file, importer).href)));
  for (const file of loaded) if (file.status === "rejected") throw file.reason;
  return bring();
}
