/** Where the model is on disk, and whether its files are intact. */
import { createHash } from "node:crypto";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { describeDamage, MODEL_REPOSITORY, type ModelFile } from "../../host/texts/modelFiles.ts";

function findUserCache(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  if (XDG_CACHE_HOME) return XDG_CACHE_HOME;
  if (process.platform === "win32") return LOCALAPPDATA || join(homedir(), "AppData", "Local");
  return join(homedir(), process.platform === "darwin" ? "Library/Caches" : ".cache");
}

export function findDefaultModelFolder(): string {
  return resolve(findUserCache(), "replicascope", MODEL_REPOSITORY);
}

export function findModelFolder(): string {
  return resolve(process.env.REPLICASCOPE_MODEL_DIR || findDefaultModelFolder());
}

/** Says what is wrong with `bytes` as a copy of `file`, as the predicate of a sentence. */
export function findDamage(file: ModelFile, bytes: Uint8Array): string | undefined {
  const isIntact = createHash("sha256").update(bytes).digest("hex") === file.sha256;
  return isIntact ? undefined : describeDamage(file, bytes.length);
}
