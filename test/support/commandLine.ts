// The commands as a person calls them, in processes of their own. They are bundled once, as the package has them: started with tsx
// each of them would compile the source anew, which takes longer than what most of them do.

import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** How a command has ended. */
export interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

let bundled: Promise<string> | undefined;

async function bundle(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "replicascope-commands-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  await build({ root, mode: "node", logLevel: "error", build: { outDir: folder, emptyOutDir: true, minify: false } });
  return join(folder, "main.js");
}

/** The bundled command `replicascope`. `npm test` names the one that it has just built. */
export async function commandScript(): Promise<string> {
  if (process.env.REPLICASCOPE_COMMAND !== undefined) return process.env.REPLICASCOPE_COMMAND;
  bundled ??= bundle();
  return await bundled;
}

/** Runs `replicascope COMMAND ARGS` in `cwd`, or else in the project's folder. */
export async function runCommand(command: string, args: readonly string[], cwd = root): Promise<Ended> {
  const script = await commandScript();
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [script, command, ...args], { cwd, maxBuffer: 1 << 26 }, (_, out, err) =>
      resolve({ code: child.exitCode ?? -1, out, err }),
    );
  });
}
