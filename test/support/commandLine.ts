// Runs CLI commands as child processes. The CLI is bundled once, because compiling it with tsx on every call would take
// longer than most commands do.

import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const root = fileURLToPath(new URL("../..", import.meta.url));

export interface CliResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

let bundled: Promise<string> | undefined;

async function bundle(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "replicascope-commands-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  // The command takes the model's runtime from the page's assets.
  const wasm = "ort-wasm-simd-threaded.wasm";
  cpSync(join(root, "node_modules/onnxruntime-web/dist", wasm), join(folder, "assets", wasm));
  const outDir = join(folder, "node");
  await build({ root, mode: "node", logLevel: "error", build: { outDir, emptyOutDir: true, minify: false } });
  return join(outDir, "main.js");
}

/** The path of the bundled CLI. test/runAll.ts supplies an up-to-date build through REPLICASCOPE_COMMAND. */
export async function commandScript(): Promise<string> {
  if (process.env.REPLICASCOPE_COMMAND !== undefined) return process.env.REPLICASCOPE_COMMAND;
  bundled ??= bundle();
  return await bundled;
}

/** Runs `replicascope COMMAND ARGS` in `cwd`, or else in the project's folder. */
export async function runCommand(command: string, args: readonly string[], cwd = root): Promise<CliResult> {
  const script = await commandScript();
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [script, command, ...args], { cwd, maxBuffer: 1 << 26 }, (_, out, err) =>
      resolve({ code: child.exitCode ?? -1, out, err }),
    );
  });
}
