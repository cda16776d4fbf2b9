/** Loads an embedder for the command line. The model comes from the disk: only the `model` command downloads it. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { chooseLexicalEmbedder, type EmbedderTarget, type TextEmbedder } from "../data/texts/textEmbedder.ts";
import { MODEL_FILES, type ModelFile } from "../host/texts/modelFiles.ts";
import type { EmbedderName } from "../model/protocol/dataset.ts";
import { InputError } from "./exit.ts";
import { formatInvocation } from "./help.ts";
import { findDamage, findModelFolder } from "./model/modelFolder.ts";

export const MODEL_COMMAND = formatInvocation("model").replace(/ --$/, "");

/** True also for a damaged or partial model, so that loading reports it and no other embedder silently takes over. */
export function isModelPresent(): boolean {
  return Object.values(MODEL_FILES).some(({ path }) => existsSync(join(findModelFolder(), path)));
}

function readModelFile(file: ModelFile): Uint8Array {
  const path = join(findModelFolder(), file.path);
  if (!existsSync(path))
    throw new InputError(`The model's file ${path} is missing: download it with "${MODEL_COMMAND}".`);
  const bytes = readFileSync(path);
  const damage = findDamage(file, bytes);
  if (damage !== undefined)
    throw new InputError(`The model's file ${path} ${damage}: delete it and run "${MODEL_COMMAND}".`);
  return bytes;
}

/** The built command shares the page's copy, whose name has a hash. */
function findWasmPath(): string {
  if (import.meta.url.endsWith(".ts"))
    return createRequire(import.meta.url).resolve("onnxruntime-web/ort-wasm-simd-threaded.wasm");
  const assets = join(import.meta.dirname, "../assets");
  const name = readdirSync(assets).find((fileName) => /^ort-wasm.*\.wasm$/.test(fileName));
  if (name === undefined) throw new InputError(`The model's runtime is not in ${assets}: install Replicascope again.`);
  return join(assets, name);
}

/** Throws an {@link InputError} if the model is missing or damaged. */
export async function loadEmbedder(name: EmbedderName, target: EmbedderTarget = {}): Promise<TextEmbedder> {
  if (name === "lexical") return chooseLexicalEmbedder(target);
  const [model, tokenizer] = [readModelFile(MODEL_FILES.model), readModelFile(MODEL_FILES.tokenizer)];
  const { createMiniLm } = await import("../host/texts/miniLm.ts");
  return createMiniLm({ model, tokenizer, wasm: readFileSync(findWasmPath()) });
}
