import { fileURLToPath } from "node:url";
import { type CliResult, runCommand } from "../support/commandLine.ts";

export const root = fileURLToPath(new URL("../..", import.meta.url));

let shortEnding: Promise<CliResult> | undefined;

/** A short run whose result is shared by several tests. */
export function shortRun(): Promise<CliResult> {
  shortEnding ??= runCommand("sim", ["two-am", "--seed", "3", "--until", "4s"]);
  return shortEnding;
}
