// Reads a file with the real parsers, asynchronously but without a worker.

import {
  type ImportResult,
  type ReadFileInWorker,
  unreadableFileResult,
} from "../../src/data/importing/fileReading.ts";
import { readImportFile } from "../../src/data/importing/importFile.ts";

export const readFileInline: ReadFileInWorker = (file, name, choices, onProgress) => {
  let cancel: () => void = () => undefined;
  const cancelled = new Promise<ImportResult>((resolve) => {
    cancel = () => resolve({ ok: false, problem: { message: "Reading was cancelled." } });
  });
  const read = async (): Promise<ImportResult> => {
    try {
      const bytes = new Uint8Array(await file.arrayBuffer());
      return await readImportFile(name, bytes, { ...choices, onProgress });
    } catch (error) {
      return unreadableFileResult(name, error);
    }
  };
  return { result: Promise.race([read(), cancelled]), cancel };
};
