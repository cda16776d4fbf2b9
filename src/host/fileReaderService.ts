/** The worker that parses a user's file and embeds texts. */
import { expose, transfer } from "comlink";
import type { DataFileOptions, ImportResult } from "../data/importing/fileReading.ts";
import { readImportFile } from "../data/importing/importFile.ts";
import type { EmbeddingApi } from "../data/texts/embeddingService.ts";
import { createEmbeddingApi } from "./texts/embeddingApi.ts";
import { findModelProblem, loadMiniLm } from "./texts/modelLoader.ts";

/** Some browsers cannot allocate a larger ArrayBuffer. */
const MAX_FILE_BYTES = 2_000_000_000;

export interface FileReaderStart {
  readonly port: MessagePort;
  /** The model lies beside the page. */
  readonly pageUrl: string;
}

export interface FileReaderApi extends EmbeddingApi {
  read(file: Blob, name: string, choices: DataFileOptions, onProgress: (share: number) => void): Promise<ImportResult>;
}

export function createFileReaderApi(pageUrl: string): FileReaderApi {
  const embedding = createEmbeddingApi({
    findProblem: () => findModelProblem(pageUrl),
    load: (onProgress) => loadMiniLm(pageUrl, onProgress),
  });
  return {
    ...embedding,
    embedFile: async (...request) => {
      const embeddedFile = await embedding.embedFile(...request);
      return transfer(embeddedFile, [embeddedFile.table.vectors.buffer]);
    },
    read: async (file, name, choices, onProgress) => {
      if (file.size > MAX_FILE_BYTES) throw new Error(`it is larger than ${MAX_FILE_BYTES / 1_000_000_000} GB`);
      const result = await readImportFile(name, new Uint8Array(await file.arrayBuffer()), { ...choices, onProgress });
      return transfer(result, "table" in result ? [result.table.vectors.buffer] : []);
    },
  };
}

/** Exposes the API on `port`. Returns a function that closes the port. */
export function serveFileReader({ port, pageUrl }: FileReaderStart): () => void {
  expose(createFileReaderApi(pageUrl), port);
  return () => port.close();
}
