// @ts-check
// Node loads the tests and the source by itself, and these hooks give it what Vite would. Vitest's own loader reaches each imported name
// through a getter, which makes runs of the model a third slower. The hooks are JavaScript, as nothing compiles them.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transformWithOxc } from "vite";

/** @param {string} source */
const asModule = (source) => ({ format: "module", source, shortCircuit: true });

/**
 * Node 20 gives each object that `{ ...other, more }` makes a hidden class of its own, which slows all code that reads it. An empty
 * spread before the first one makes the same object with a shared class. Only the compiler indents with tabs, so no text matches, and
 * no column of the source map moves.
 * @param {string} code
 */
const withSharedClasses = (code) => code.replaceAll(/\{(?=\n\t+\.\.\.)/g, "{ ...undefined,");

/** @type {import("node:module").LoadHook} */
export async function load(address, context, next) {
  const url = new URL(address);
  if (url.pathname.endsWith(".woff2")) return asModule(`export default ${JSON.stringify(url.pathname)};`);
  if (url.protocol !== "file:" || url.pathname.includes("/node_modules/")) return next(address, context);
  const file = fileURLToPath(url);
  if (url.search === "?raw") return asModule(`export default ${JSON.stringify(readFileSync(file, "utf8"))};`);
  if (file.endsWith(".css")) return asModule("");
  if (file.endsWith(".json")) return next(address, { ...context, importAttributes: { type: "json" } });
  if (!/\.tsx?$/.test(file)) return next(address, context);
  const define = { "import.meta.env": "process.env" };
  const { code, map } = await transformWithOxc(readFileSync(file, "utf8"), file, { define, sourcemap: true });
  const encoded = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString("base64");
  const quickest = process.versions.node.startsWith("20.") ? withSharedClasses(code) : code;
  return asModule(`${quickest}\n//# sourceMappingURL=data:application/json;base64,${encoded}`);
}
