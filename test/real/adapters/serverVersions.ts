// Reads the versions of the installed servers. Each function returns undefined if its server is missing.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { InputError } from "../../../src/cli/exit.ts";
import { findProgram } from "../rig/programs.ts";

const VERSION = /\d+\.\d+(\.\d+)?/;

function readOutput(file: string, ...flags: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(file, flags, { encoding: "utf8" });
  if (status !== 0)
    throw new InputError(
      `${file} ${flags.join(" ")} failed, so install that server again: ${error?.message ?? stderr}`,
    );
  return stdout.trim();
}

export function readProgramVersion(name: string, flags: readonly string[] = []): string | undefined {
  const file = findProgram(name);
  return file && readOutput(file, ...flags, "--version").match(VERSION)?.[0];
}

/** The folder with PostgreSQL's programs. */
export function findPostgresFolder(): string | undefined {
  const file = findProgram("postgres");
  return file && dirname(file);
}

export function readPgvectorVersion(): string | undefined {
  const folder = findPostgresFolder();
  const share = folder && existsSync(join(folder, "pg_config")) && readOutput(join(folder, "pg_config"), "--sharedir");
  const control = share && join(share, "extension/vector.control");
  return control && existsSync(control) ? readFileSync(control, "utf8").match(VERSION)?.[0] : undefined;
}

/** The folder with OpenSearch's `bin`, `lib` and `modules`. */
export function findOpenSearchHome(): string | undefined {
  const file = findProgram("opensearch");
  const home = file && dirname(dirname(file));
  return home && existsSync(join(home, "lib")) ? home : undefined;
}

/** From the name of a library, because the start script cannot answer without a JDK in its own folder. */
export function readOpenSearchVersion(): string | undefined {
  const home = findOpenSearchHome();
  const library = home && readdirSync(join(home, "lib")).find((file) => /^opensearch-\d/.test(file));
  return library?.match(VERSION)?.[0];
}
