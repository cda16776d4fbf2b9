import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import type { OutgoingHttpHeaders, RequestListener } from "node:http";
import { join, resolve } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { isModelPresent, loadEmbedder } from "../../src/cli/embedders.ts";
import { InputError } from "../../src/cli/exit.ts";
import {
  downloadModelFile,
  type HubDownload,
  HubUnavailableError,
  type Retry,
  writeWholeFile,
} from "../../src/cli/model/downloadModel.ts";
import { installProxy } from "../../src/cli/model/proxy.ts";
import { findRetrySeconds } from "../../src/cli/model/retryDelay.ts";
import { readModelOptions } from "../../src/cli/modelOptions.ts";
import { createPageServer } from "../../src/cli/pageServer.ts";
import { MODEL_FILES, MODEL_REVISION, type ModelFile } from "../../src/host/texts/modelFiles.ts";
import { listenForTest, stubModelFolder } from "../support/modelFixtures.ts";

describe("the download of a file", () => {
  const sha256 = createHash("sha256").update("weights").digest("hex");
  const file: ModelFile = { path: "onnx/tiny.onnx", bytes: 7, sha256, digest: "" };

  /** Records the waits instead of waiting. */
  function download(endpoint: string, options: Partial<HubDownload> = {}) {
    const [folder, waits] = [stubModelFolder(), [] as number[]];
    const waitToRetry = async ({ seconds }: Retry) => void waits.push(seconds);
    const usual = { endpoint, folder, token: undefined, onProgress: vi.fn(), waitToRetry };
    return { folder, waits, done: downloadModelFile(file, { ...usual, ...options }) };
  }

  /** Gives the refusals in turn, and then sends the file. */
  function listenWithRefusals(refusals: readonly (readonly [number, OutgoingHttpHeaders?])[]): Promise<string> {
    const remaining = [...refusals];
    return listenForTest((_, response) => {
      const [status, headers] = remaining.shift() ?? [200];
      response.writeHead(status, headers).end("weights");
    });
  }

  it("follows the hub's redirect and reports progress", async () => {
    const endpoint = await listenForTest(({ url }, response) => {
      if (url === `/Xenova/all-MiniLM-L6-v2/resolve/${MODEL_REVISION}/onnx/tiny.onnx`)
        response.writeHead(302, { Location: "/storage" });
      response.end(url === "/storage" ? "weights" : "");
    });
    const onProgress = vi.fn();
    const { folder, done } = download(endpoint, { onProgress });
    await done;
    expect(readFileSync(join(folder, file.path), "utf8")).toBe("weights");
    expect(readdirSync(join(folder, "onnx"))).toEqual(["tiny.onnx"]);
    expect(onProgress).toHaveBeenLastCalledWith(7);
  });

  it.each<[string, RequestListener, new () => Error, string, number?]>([
    ["sends other bytes", (_, out) => out.end("WEIGHTS"), InputError, "is damaged"],
    ["sends too little", (_, out) => out.end("wei"), InputError, "is incomplete (3 of 7 bytes)"],
    ["sends too much and never ends", (_, out) => out.write("weights and more"), InputError, "is damaged"],
    ["lacks the file", (_, out) => out.writeHead(404).end(), InputError, "status 404"],
    ["wants a token", (_, out) => out.writeHead(401).end(), InputError, "status 401: set HF_TOKEN"],
    ["is blocked", (_, out) => out.writeHead(403).end(), HubUnavailableError, "check HTTPS_PROXY"],
    ["is down", (_, out) => out.writeHead(503).end(), HubUnavailableError, "status 503 after 3 retries"],
    ["limits the rate", (_, out) => out.writeHead(429).end(), HubUnavailableError, "set HF_TOKEN"],
    ["hangs up", (_, out) => out.write("wei", () => out.destroy()), HubUnavailableError, "Could not download"],
    ["never answers", () => undefined, HubUnavailableError, "nothing arrived for 0.1 s", 100],
    ["stalls", (_, out) => out.write("wei"), HubUnavailableError, "nothing arrived for 0.1 s", 100],
  ])("saves nothing if the hub %s", async (...[, hub, type, message, maxStallMs]) => {
    const { folder, done } = download(await listenForTest(hub), { maxStallMs });
    await expect(done).rejects.toThrow(type);
    await expect(done).rejects.toThrow(message);
    expect(readdirSync(folder)).toEqual([]);
  });

  const rateLimit = { RateLimit: '"resolvers";r=0;t=55' };

  it.each<[string, [number, OutgoingHttpHeaders?][], number[]]>([
    ["longer each time if no delay is stated", [[500], [429], [503]], [1, 2, 4]],
    ["as Retry-After asks", [[503, { "Retry-After": "120" }]], [120]],
    ["until the hub's rate limit is reset", [[429, rateLimit]], [55]],
    ["briefly if a server error only mentions the rate limit", [[502, rateLimit]], [1]],
    ["briefly if the stated delay is nonsense", [[429, { "Retry-After": "-5" }]], [1]],
  ])("waits %s, and then succeeds", async (_, refusals, expected) => {
    const { folder, waits, done } = download(await listenWithRefusals(refusals));
    await done;
    expect(waits).toEqual(expected);
    expect(readFileSync(join(folder, file.path), "utf8")).toBe("weights");
  });

  it("waits until the date in Retry-After, unless that date has passed", () => {
    const date = "Mon, 04 Jan 2027 12:00:00 GMT";
    const response = new Response("", { status: 429, headers: { "Retry-After": date } });
    const delays = [-9_500, 9_500].map((offsetMs) => findRetrySeconds(response, 0, Date.parse(date) + offsetMs));
    expect(delays).toEqual([10, 0]);
  });

  it("gives up at once if the waits would exceed their limit", async () => {
    const refusal = [429, { "Retry-After": "200" }] as const;
    const { waits, done } = download(await listenWithRefusals([refusal, refusal]));
    await expect(done).rejects.toThrow("a request to wait 200 s");
    expect(waits).toEqual([200]);
  });

  it("does not retry a missing file or a refused token", async () => {
    await expect(download(await listenWithRefusals([[404]])).done).rejects.toThrow("status 404");
    const { done } = download(await listenWithRefusals([[401]]), { token: "hf_secret" });
    await expect(done).rejects.toThrow("correct or unset HF_TOKEN");
  });

  it("sends the token to the hub, but not to the storage to which the hub redirects", async () => {
    const received: unknown[] = [];
    const storage = await listenForTest(({ headers }, response) => {
      received.push(["storage", headers.authorization]);
      response.end("weights");
    });
    const hub = await listenForTest(({ url, headers }, response) => {
      received.push(["hub", headers.authorization]);
      response.writeHead(302, { Location: url === "/moved" ? storage : "/moved" }).end();
    });
    await download(hub, { token: "hf_secret" }).done;
    expect(received).toEqual([
      ["hub", "Bearer hf_secret"],
      ["hub", "Bearer hf_secret"],
      ["storage", undefined],
    ]);
  });

  it("leaves no temporary file if saving fails", () => {
    const folder = stubModelFolder({ "taken/file": "" });
    expect(() => writeWholeFile(join(folder, "taken"), "weights")).toThrow();
    expect(readdirSync(folder)).toEqual(["taken"]);
  });
});

describe("the options", () => {
  it("prefer --dir to the variable, and the variable to the cache", () => {
    const folder = stubModelFolder();
    vi.stubEnv("XDG_CACHE_HOME", resolve("cache"));
    vi.stubEnv("HF_ENDPOINT", "https://mirror.test/hub/");
    vi.stubEnv("HF_TOKEN", " hf_secret\r\n");
    expect(readModelOptions(["--dir", "mine"]).folder).toBe(resolve("mine"));
    expect(readModelOptions([])).toEqual({ folder, endpoint: "https://mirror.test/hub", token: "hf_secret" });
    vi.stubEnv("REPLICASCOPE_MODEL_DIR", "");
    expect(readModelOptions([]).folder).toBe(resolve("cache/replicascope/Xenova/all-MiniLM-L6-v2"));
  });

  it("do not take a mistyped endpoint for an unavailable hub", () => {
    stubModelFolder();
    vi.stubEnv("HF_ENDPOINT", "mirror.test");
    expect(() => readModelOptions([])).toThrow("HF_ENDPOINT: must be a URL");
  });

  it("refuse a damaged token without printing it", () => {
    stubModelFolder();
    vi.stubEnv("HF_TOKEN", "hf_secret\nmore");
    expect(() => readModelOptions([])).toThrow(/^HF_TOKEN: (?!.*secret)/s);
  });

  it.each([
    "ftp://me:secret@proxy.test",
    "http://me:secret#1@proxy.test",
    "http://me:secret%E9@proxy.test",
    "http://me:secret@proxy.test/proxy.pac",
    "me:secret@proxy.test:3128",
  ])("refuse the proxy %s without printing its password", (url) => {
    stubModelFolder();
    vi.stubEnv("https_proxy", url);
    expect(installProxy).toThrow(/^HTTPS_PROXY or HTTP_PROXY: (?!.*secret)/s);
  });
});

describe("the command line's loader", () => {
  it("says how to get a missing model, which the lexical embedder does not need", async () => {
    stubModelFolder();
    expect(isModelPresent()).toBe(false);
    await expect(loadEmbedder("minilm")).rejects.toThrow(/is missing: download it with "npm\S* run -s model"/);
    expect(await loadEmbedder("lexical")).toMatchObject({ name: "lexical" });
  });

  it.each([
    [1_000, "is incomplete (1,000 of 22,972,370 bytes)"],
    [MODEL_FILES.model.bytes, "is damaged or does not belong to"],
  ])("reports %i wrong bytes", async (length, message) => {
    stubModelFolder({ [MODEL_FILES.model.path]: "x".repeat(length) });
    expect(isModelPresent()).toBe(true);
    await expect(loadEmbedder("minilm")).rejects.toThrow(message);
  });
});

describe("the server", () => {
  it("notices a download and a repair without a restart", async () => {
    const path = join(stubModelFolder(), "tokenizer.json");
    const url = `${await listenForTest(createPageServer(new Map()))}/model/tokenizer.json`;
    expect((await fetch(url)).status).toBe(204);
    writeFileSync(path, "{");
    const headers = { "If-None-Match": (await fetch(url, { method: "HEAD" })).headers.get("ETag") ?? "" };
    expect((await fetch(url, { headers })).status).toBe(304);
    writeFileSync(path, "{}");
    expect(await (await fetch(url, { headers })).text()).toBe("{}");
  });

  it("offers no other file of the model's folder", async () => {
    stubModelFolder({ "notes.txt": "mine" });
    expect((await fetch(`${await listenForTest(createPageServer(new Map()))}/model/notes.txt`)).status).toBe(404);
  });
});
