/** The files of all-MiniLM-L6-v2. They are pinned, because other weights would give other vectors and run hashes. */
import type { HashText } from "../../base/hash.ts";

export const MODEL_REPOSITORY = "Xenova/all-MiniLM-L6-v2";
export const MODEL_REVISION = "751bff37182d3f1213fa05d7196b954e230abad9";

/** Where a server offers the files, relative to the page. */
export const MODEL_URL_FOLDER = "model/";

/** How our own servers answer for a model that is not downloaded. Browsers would log a 404 as an error. */
export const NO_MODEL_STATUS = 204;

export interface ModelFile {
  /** The same on the hub, on disk and below {@link MODEL_URL_FOLDER}. */
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string;
  /** The result of `digestOfBytes`. The page checks this, because browsers offer no SHA-256 over plain HTTP. */
  readonly digest: HashText;
}

export const MODEL_FILES: { readonly model: ModelFile; readonly tokenizer: ModelFile } = {
  model: {
    path: "onnx/model_quantized.onnx",
    bytes: 22_972_370,
    sha256: "afdb6f1a0e45b715d0bb9b11772f032c399babd23bfc31fed1c170afc848bdb1",
    digest: "385f3e3854bbeb0b",
  },
  tokenizer: {
    path: "tokenizer.json",
    bytes: 711_661,
    sha256: "da0e79933b9ed51798a3ae27893d3c5fa4a201126cef75586296df9b4d2c62a0",
    digest: "d2d60cc9116bd647",
  },
};

/** Says what is wrong with a copy of `file` that has failed its check, as the predicate of a sentence. */
export function describeDamage(file: ModelFile, length: number): string {
  if (length >= file.bytes) return `is damaged or does not belong to ${MODEL_REPOSITORY}`;
  return `is incomplete (${length.toLocaleString("en-US")} of ${file.bytes.toLocaleString("en-US")} bytes)`;
}
