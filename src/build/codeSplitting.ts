/** Splits the page and worker code into a few chunks, grouped by when they are first needed. */
import type { Rolldown } from "vite";
import type { RequiredMatches } from "./requiredMatches.ts";

/** Large data tables that are not needed at startup. */
const TABLES = ["src/data/wordVectors/table.json", "src/view/ui/files/imageExport/embeddedFont.ts"];

/** The modules that run the embedding model. Their other imports are small, and stay in the shared chunks. */
const MODEL_RUNTIME_MODULES =
  /[\\/](onnxruntime-web|@huggingface|host[\\/]texts[\\/](modelRuntime|miniLm)\.ts)([\\/]|$)/;

/** The parsers of HTML and Markdown, which only a file of texts needs. */
const MARKUP_MODULES =
  /[\\/](htmlparser2|dom(elementtype|handler|utils|-serializer)|entities|markdown-it|linkify-it|mdurl|punycode\.js|uc\.micro|readers[\\/](visibleText|markdownLines)\.ts)([\\/]|$)/;

/**
 * The parts of d3 that only lazily loaded views use. Every import of d3 reaches them through its index, so they would
 * otherwise count as imports of the controls.
 */
const LAZY_D3_MODULES =
  /[\\/]d3-(color|dsv|ease|format|interpolate|path|quadtree|scale|shape|timer|transition|zoom)[\\/]/;

/** The built files that a browser must download only when the user asks for the model. */
export const MODEL_RUNTIME_FILES = /^assets\/(modelRuntime-.*\.js|ort-wasm.*\.wasm)$/;

/** True if `id` is the entry module or one of its transitive static imports. */
function isReachableFrom(
  isEntry: (id: string) => boolean,
  id: string,
  build: Rolldown.ChunkingContext,
  visited: Set<string> = new Set(),
): boolean {
  if (isEntry(id)) return true;
  if (visited.has(id)) return false;
  visited.add(id);
  return (
    build.getModuleInfo(id)?.importers.some((importer) => isReachableFrom(isEntry, importer, build, visited)) ?? false
  );
}

/**
 * The chunk `firstEntry` holds only what the first paint needs. Each of `parts` holds its entry modules and any of
 * their imports that no earlier chunk contains.
 */
export function defineChunks(
  matches: RequiredMatches,
  firstEntry: string,
  ...parts: readonly (readonly [name: string, ...entries: string[]])[]
): Rolldown.CodeSplittingOptions {
  const tableTests = TABLES.map((path) => matches.expectModule(path));
  return {
    groups: [
      { name: firstEntry, tags: ["$initial"], priority: 3 },
      { name: "tables", test: (id) => tableTests.some((isTable) => isTable(id)), priority: 2 },
      ...parts.map(([name, ...entries], index): Rolldown.CodeSplittingGroup => {
        const entryTests = entries.map((entry) => matches.expectModule(entry));
        const isEntry = (id: string) => entryTests.some((test) => test(id));
        return {
          name: (id, build) => (!LAZY_D3_MODULES.test(id) && isReachableFrom(isEntry, id, build) ? name : null),
          debugName: name,
          priority: 1 - index / parts.length,
        };
      }),
      { name: "rest", test: (id) => !MODEL_RUNTIME_MODULES.test(id) && !MARKUP_MODULES.test(id), priority: 0 },
    ],
  };
}
