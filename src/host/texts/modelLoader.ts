/** Loads all-MiniLM-L6-v2 in a worker, from the folder of the page and from nowhere else. */
import { errorMessage } from "../../base/formatText.ts";
import { digestOfBytes } from "../../data/datasets/digests.ts";
import { MODEL_START_ERROR_NAME } from "../../data/texts/embeddingService.ts";
import type { TextEmbedder } from "../../data/texts/textEmbedder.ts";
import { downloadBytes, MAX_STALL_MS } from "./boundedDownload.ts";
import { findKeptFile, keepFiles, type LoadedFile } from "./modelCache.ts";
import { describeDamage, MODEL_FILES, MODEL_URL_FOLDER, type ModelFile, NO_MODEL_STATUS } from "./modelFiles.ts";

/** Slightly more than the size of the runtime's WebAssembly file. */
export const MAX_WASM_BYTES = 15_000_000;

const COMMAND = '"npm run model", or "npx --no-install replicascope model" if you installed Replicascope as a package';
const NOT_DOWNLOADED = `The model is not downloaded yet: on the computer that serves this page, run ${COMMAND}.`;
const NOT_PUBLISHED =
  'This site does not offer the model: its owner can add it with "npx --no-install replicascope model --dir dist/model".';
const NO_CONNECTION = "The model could not be downloaded: check the connection to this page's server and try again.";
const NO_RUNTIME = "The model's runtime could not be downloaded: check the connection and reload the page.";

interface WantedFile {
  readonly url: string;
  readonly maxBytes: number;
  readonly checkResponse: (response: Response) => string | undefined;
  readonly checkBytes: (bytes: Uint8Array<ArrayBuffer>) => string | undefined;
}

function checkModelResponse({ ok, status, headers }: Response): string | undefined {
  if (status === NO_MODEL_STATUS) return NOT_DOWNLOADED;
  // For an unknown path, some static hosts send the page itself, and object stores answer 403.
  if (ok ? headers.get("Content-Type")?.startsWith("text/html") : status === 404 || status === 403)
    return NOT_PUBLISHED;
  return ok ? undefined : `The model could not be downloaded (the server answered with status ${status}): try again.`;
}

function wantModelFile(pageUrl: string, file: ModelFile): WantedFile {
  return {
    url: new URL(MODEL_URL_FOLDER + file.path, pageUrl).href,
    maxBytes: file.bytes,
    checkResponse: checkModelResponse,
    checkBytes: (bytes) =>
      digestOfBytes(bytes) === file.digest
        ? undefined
        : `The model's file ${file.path} ${describeDamage(file, bytes.length)}: delete it on the server and run ${COMMAND}.`,
  };
}

function wantWasmFile(url: string): WantedFile {
  return {
    url,
    maxBytes: MAX_WASM_BYTES,
    checkResponse: ({ ok }) => (ok ? undefined : NO_RUNTIME),
    checkBytes: (bytes) =>
      WebAssembly.validate(bytes)
        ? undefined
        : "The model's runtime is damaged, or this browser lacks WebAssembly SIMD: try again in a current browser.",
  };
}

function failWith(message: string): (cause: unknown) => never {
  return (cause) => {
    throw new Error(message, { cause });
  };
}

async function loadFile(pageUrl: string, file: WantedFile, onProgress: (bytes: number) => void): Promise<LoadedFile> {
  const { url, maxBytes } = file;
  const buffer = await (await findKeptFile(pageUrl, url))?.arrayBuffer().catch(() => undefined);
  const cachedBytes = buffer && new Uint8Array(buffer);
  if (cachedBytes !== undefined && file.checkBytes(cachedBytes) === undefined)
    return { url, bytes: cachedBytes, isKept: true };
  const { response, bytes } = await downloadBytes(url, { maxBytes, onProgress }).catch(failWith(NO_CONNECTION));
  const problem = file.checkResponse(response) ?? file.checkBytes(bytes);
  if (problem !== undefined) throw new Error(problem);
  return { url, bytes, isKept: false };
}

/** Says why the model is unavailable and how to get it. Downloads nothing, so only loading finds a damaged file. */
export async function findModelProblem(pageUrl: string): Promise<string | undefined> {
  for (const file of Object.values(MODEL_FILES)) {
    const { url, checkResponse } = wantModelFile(pageUrl, file);
    if ((await findKeptFile(pageUrl, url)) !== undefined) continue;
    const request = fetch(url, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(MAX_STALL_MS) });
    const problem = await request.then(checkResponse, () => NO_CONNECTION);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** `onProgress` receives the share of the bytes that have arrived. An error's message is a sentence for the user. */
export async function loadMiniLm(pageUrl: string, onProgress: (fraction: number) => void): Promise<TextEmbedder> {
  const totalBytes = MODEL_FILES.model.bytes + MODEL_FILES.tokenizer.bytes + MAX_WASM_BYTES;
  let doneBytes = 0;
  const load = async (file: WantedFile): Promise<LoadedFile> => {
    const loadedFile = await loadFile(pageUrl, file, (bytes) => onProgress((doneBytes + bytes) / totalBytes));
    doneBytes += file.maxBytes;
    onProgress(doneBytes / totalBytes);
    return loadedFile;
  };
  const model = await load(wantModelFile(pageUrl, MODEL_FILES.model));
  const tokenizer = await load(wantModelFile(pageUrl, MODEL_FILES.tokenizer));
  // A plain import, because the spare worker preloads every registered lazy module.
  const runtime = await import("./modelRuntime.ts").catch(failWith(NO_RUNTIME));
  const wasm = await load(wantWasmFile(runtime.WASM_URL));
  await keepFiles(pageUrl, [model, tokenizer, wasm], runtime.SCRIPT_URL);
  try {
    return await runtime.createMiniLm({ wasm: wasm.bytes, model: model.bytes, tokenizer: tokenizer.bytes });
  } catch (cause) {
    const error = new Error(
      `The model could not start in this browser (${errorMessage(cause)}): close other tabs and try again.`,
      { cause },
    );
    throw Object.assign(error, { name: MODEL_START_ERROR_NAME });
  }
}
