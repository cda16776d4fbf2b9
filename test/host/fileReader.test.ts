// Tests the file reader's client and service together, in one thread.
import { expose } from "comlink";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { MODEL_START_ERROR_NAME } from "../../src/data/texts/embeddingService.ts";
import { createEmbeddingService, createFileReader, MODEL_IDLE_TIMEOUT_MS } from "../../src/host/fileReaderClient.ts";
import { createFileReaderApi, type FileReaderApi } from "../../src/host/fileReaderService.ts";
import { NO_TIMEOUT, RpcConnection } from "../../src/host/rpcConnection.ts";
import { createEmbeddingApi, trackProgress } from "../../src/host/texts/embeddingApi.ts";
import { standInModel } from "../support/sampleTexts.ts";
import { sampleJsonLines, sampleNumpyFile } from "../support/sampleVectorFiles.ts";

const service = createFileReaderApi("http://localhost/");
const never = () => new Promise<never>(() => undefined);

/** Serves `api` over a real channel, which clones messages as a worker would. */
function createWorkers(api: Partial<FileReaderApi>) {
  const workers: { connection: RpcConnection<FileReaderApi>; port: MessagePort }[] = [];
  const connect = (subject: string) => {
    const { port1: port, port2 } = new MessageChannel();
    expose(api, port2);
    onTestFinished(() => port.close());
    const connection = new RpcConnection<FileReaderApi>(subject, port, () => port.close(), { timeoutMs: NO_TIMEOUT });
    workers.push({ connection, port });
    return connection;
  };
  return { workers, connect };
}

function read(content: string | Uint8Array<ArrayBuffer>, name: string, choices = {}, serve = service.read) {
  const { workers, connect } = createWorkers({ read: serve });
  const shares: number[] = [];
  const reading = createFileReader(connect)(new Blob([content]), name, choices, (share) => shares.push(share));
  return { worker: workers[0], shares, reading };
}

describe("reading a file in a worker", () => {
  it("reports progress, returns the table and terminates the worker", async () => {
    const { worker, shares, reading } = read(sampleJsonLines(2_200), "items.jsonl", {}, async (...request) => {
      const found = await service.read(...request);
      // Progress has its own channel, and the result must not overtake it here.
      await request[3](1);
      return found;
    });
    const result = await reading.result;
    if (!("table" in result)) throw new Error(JSON.stringify(result));
    expect(result.table.data).toMatchObject({ file: "items.jsonl", rows: 2_200, dimension: 6 });
    expect(result.norms).toHaveLength(2_200);
    expect(shares.length).toBeGreaterThan(3);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(worker?.connection.endError).toBeDefined();
  });

  it("uses and records the columns that the user chose", async () => {
    const table = "key,title,x,y\n7,seven,1,2\n8,eight,3,4\n";
    const { reading } = read(table, "items.csv", { idColumn: "title", vectorColumns: "x-y" });
    const result = await reading.result;
    if (!("table" in result)) throw new Error(JSON.stringify(result));
    expect(result.table.ids).toEqual(["seven", "eight"]);
    expect(result.table.data).toMatchObject({ idColumn: "title", vectorColumns: "x-y" });
  });

  it("returns an error and no data for a corrupt file", async () => {
    const file = sampleNumpyFile().slice(0, -3);
    const result = await read(file, "vectors.npy").reading.result;
    expect(result).toEqual({ ok: false, problem: { message: expect.stringMatching(/byte \d+/) } });
    expect(result).not.toHaveProperty("table");
  });

  it("stops immediately when cancelled and ignores later messages", async () => {
    let report = (_share: number): unknown => undefined;
    const { worker, shares, reading } = read("", "items.parquet", {}, (_file, _name, _choices, onProgress) => {
      report = onProgress;
      report(0.25);
      return never();
    });
    await expect.poll(() => shares).toEqual([0.25]);
    reading.cancel();
    expect(worker?.connection.endError).toBeDefined();
    await report(0.5);
    expect(await reading.result).toEqual({ ok: false, problem: { message: expect.stringContaining("cancelled") } });
    expect(shares).toEqual([0.25]);
  });

  it("reports worker failures", async () => {
    const broken = read("", "items.parquet", {}, never);
    broken.worker?.connection.end("broken", "out of memory");
    expect(await broken.reading.result).toMatchObject({
      problem: { message: "items.parquet cannot be read: reading stopped: out of memory" },
    });
    const mute = read("", "items.parquet", {}, never);
    mute.worker?.port.dispatchEvent(new Event("messageerror"));
    expect(await mute.reading.result).toMatchObject({
      problem: { message: expect.stringContaining("a message could not be read") },
    });
    expect(mute.worker?.connection.endError).toBeDefined();
  });

  it("explains why a file is no longer readable", async () => {
    const gone = Object.assign(new Blob(["x"]), { arrayBuffer: () => Promise.reject(new Error("the file was moved")) });
    const { reading } = read("", "items.csv", {}, (_file, ...rest) => service.read(gone, ...rest));
    expect(await reading.result).toEqual({
      ok: false,
      problem: { message: "items.csv cannot be read: the file was moved" },
    });
  });
});

describe("embedding in a worker", () => {
  it("loads the model once, and again only after a failure", async () => {
    const load = vi.fn().mockRejectedValueOnce(new Error("The download failed.")).mockResolvedValue(standInModel);
    const api = createEmbeddingApi({ findProblem: async () => undefined, load });
    await api.findModelProblem();
    expect(load).not.toHaveBeenCalled();
    const outcomes = await Promise.allSettled(["one", "two", "three"].map(api.embedWithModel));
    expect(outcomes.map(({ status }) => status)).toEqual(["rejected", "fulfilled", "fulfilled"]);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it("replaces a worker whose runtime did not start, but keeps it after another failure", async () => {
    const embedWithModel = vi
      .fn()
      .mockRejectedValueOnce(new Error("The download failed."))
      .mockRejectedValueOnce(Object.assign(new Error("No memory."), { name: MODEL_START_ERROR_NAME }))
      .mockImplementation(standInModel.embed);
    const { workers, connect } = createWorkers({ embedWithModel: (text) => embedWithModel(text) });
    const embedding = createEmbeddingService(connect);
    onTestFinished(embedding.cancel);
    await expect(embedding.embedWithModel("one")).rejects.toThrow("The download failed.");
    await expect(embedding.embedWithModel("two")).rejects.toThrow("No memory.");
    await expect(embedding.embedWithModel("three")).resolves.toHaveProperty("vector");
    expect(workers.map(({ connection }) => connection.endError?.end)).toEqual(["closed", undefined]);
  });

  it("shares one worker until it is cancelled or has been idle", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const { workers, connect } = createWorkers({ embedWithModel: never, findModelProblem: async () => undefined });
    const embedding = createEmbeddingService(connect);
    const pending = embedding.embedWithModel("a long job");
    await embedding.findModelProblem();
    vi.advanceTimersByTime(MODEL_IDLE_TIMEOUT_MS);
    expect(workers.map(({ connection }) => connection.endError)).toEqual([undefined]);
    embedding.cancel();
    await expect(pending).rejects.toThrow("cancelled");
    await embedding.findModelProblem();
    vi.advanceTimersByTime(MODEL_IDLE_TIMEOUT_MS);
    expect(workers.map(({ connection }) => connection.endError?.end)).toEqual(["closed", "closed"]);
  });

  it("estimates the time left without counting the loading and the first text", () => {
    const report = vi.fn();
    let nowMs = 0;
    const onDone = trackProgress(101, report, () => nowMs);
    nowMs = 5_000;
    for (let done = 1; done <= 21; done += 1, nowMs += 100) onDone(done);
    expect(report).toHaveBeenNthCalledWith(1, { step: "texts", fraction: 1 / 101, secondsLeft: undefined });
    expect(report).toHaveBeenLastCalledWith({ step: "texts", fraction: 21 / 101, secondsLeft: 8 });
    expect(report).toHaveBeenCalledTimes(11);
  });
});
