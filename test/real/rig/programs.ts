// Finds programs on the PATH.
import { accessSync, constants, realpathSync, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";

/** Debian keeps `ip` and `bridge` in folders that are not on an ordinary user's PATH. */
export function searchPath(): string {
  const folders = (process.env.PATH ?? "").split(delimiter).filter((folder) => folder !== "");
  return [...folders.map((folder) => resolve(folder)), "/usr/sbin", "/sbin"].join(delimiter);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** Every program of this name, in the order of the PATH and with symbolic links resolved. */
export function listPrograms(name: string): readonly string[] {
  const files = searchPath()
    .split(delimiter)
    .map((folder) => resolve(folder, name));
  return [...new Set(files.filter(isExecutable).map((file) => realpathSync(file)))];
}

/** The program's file, with symbolic links resolved. */
export function findProgram(name: string): string | undefined {
  return listPrograms(name)[0];
}
