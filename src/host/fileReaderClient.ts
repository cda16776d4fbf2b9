/** The main-thread client of `fileReaderService.ts`. Work is cancelled by terminating its worker. */
import { proxy } from "comlink";
import { type ReadFileInWorker, unreadableFileResult } from "../data/importing/fileReading.ts";
import { type EmbeddingService, MODEL_START_ERROR_NAME } from "../data/texts/embeddingService.ts";
import type { FileReaderApi } from "./fileReaderService.ts";
import { NO_TIMEOUT, RpcConnection } from "./rpcConnection.ts";
import { launchWorker } from "./workerLauncher.ts";

/** An unused model is unloaded after this time, because it holds hundreds of megabytes. */
export const MODEL_IDLE_TIMEOUT_MS = 10 * 60_000;

type Connection = RpcConnection<FileReaderApi>;

/** Errors of the connection begin with `subject`. */
type Connect = (subject: string) => Connection;

function connectWorker(subject: string): Connection {
  const { port1: localPort, port2: port } = new MessageChannel();
  const worker = launchWorker("reader", { part: "reader", port, pageUrl: document.baseURI }, [port], (reason) =>
    connection.end("broken", reason || "the browser may have run out of memory"),
  );
  const end = (): void => {
    worker.terminate();
    localPort.close();
  };
  const connection: Connection = new RpcConnection(subject, localPort, end, { timeoutMs: NO_TIMEOUT });
  return connection;
}

/** Each file gets its own worker. */
export function createFileReader(connect: Connect): ReadFileInWorker {
  return (file, name, choices, onProgress) => {
    const connection = connect("reading stopped");
    const cancel = (): void => connection.end("closed", "it was cancelled");
    const report = proxy((fraction: number) => (connection.endError === undefined ? onProgress(fraction) : undefined));
    const result = connection
      .call((api) => api.read(file, name, choices, report))
      .catch((error: unknown) => unreadableFileResult(name, error))
      .finally(cancel);
    return { result, cancel };
  };
}

/** Imports, queries and writes share one worker, so that the model is in memory only once. */
export function createEmbeddingService(connect: Connect): EmbeddingService {
  let connection: Connection | undefined;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  let hasFailed = false;
  const cancel = (): void => connection?.end("closed", "it was cancelled.");
  const call = async <Result>(invoke: (api: FileReaderApi) => Promise<Result>): Promise<Result> => {
    clearTimeout(idleTimer);
    if (connection === undefined || connection.endError !== undefined) {
      connection = connect("Embedding stopped");
      hasFailed = false;
    }
    try {
      return await connection.call(invoke);
    } catch (error) {
      hasFailed ||= error instanceof Error && error.name === MODEL_START_ERROR_NAME;
      throw error;
    } finally {
      clearTimeout(idleTimer);
      // ONNX Runtime remembers that it failed to start, so only a new worker can try again.
      if (connection.inFlight === 0 && hasFailed) cancel();
      else if (connection.inFlight === 0) idleTimer = setTimeout(cancel, MODEL_IDLE_TIMEOUT_MS);
    }
  };
  return {
    findModelProblem: () => call((api) => api.findModelProblem()),
    embedFile: (file, embedder, onProgress) => call((api) => api.embedFile(file, embedder, proxy(onProgress))),
    saveWithVectors: (table) => call((api) => api.saveWithVectors(table)),
    embedWithModel: (text) => call((api) => api.embedWithModel(text)),
    recognize: (columns, onProgress) => call((api) => api.recognize(columns, proxy(onProgress))),
    cancel,
  };
}

export const readFileInWorker: ReadFileInWorker = createFileReader(connectWorker);
export const embeddingService: EmbeddingService = createEmbeddingService(connectWorker);
