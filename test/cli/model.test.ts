import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { join, resolve } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { isModelPresent, loadEmbedder } from "../../src/cli/embedders.ts";
import { InputError } from "../../src/cli/exit.ts";
import { downloadModelFile, HubUnavailableError, writeWholeFile } from "../../src/cli/model/downloadModel.ts";
import { readModelOptions } from "../../src/cli/modelOptions.ts";
import { createPageServer } from "../../src/cli/pageServer.ts";
import { MODEL_FILES, MODEL_REVISION, type ModelFile } from "../../src/host/modelFiles.ts";
import { listenForTest, stubModelFolder } from "../support/modelFixtures.ts";

describe("the download of a file", () => {
  const sha256 = createHash("sha256").update("weights").digest("hex");
  const file: ModelFile = { path: "onnx/tiny.onnx", bytes: 7, sha256, digest: "" };

  it("follows the hub's redirect and reports progress", async () => {
    const endpoint = await listenForTest(({ url }, response) => {
      if (url === `/Xenova/all-MiniLM-L6-v2/resolve/${MODEL_REVISION}/onnx/tiny.onnx`)
        response.writeHead(302, { Location: "/storage" });
      response.end(url === "/storage" ? "weights" : "");
    });
    const [folder, onProgress] = [stubModelFolder(), vi.fn()];
    await downloadModelFile(file, { endpoint, folder, onProgress });
    expect(readFileSync(join(folder, file.path), "utf8")).toBe("weights");
    expect(readdirSync(join(folder, "onnx"))).toEqual(["tiny.onnx"]);
    expect(onProgress).toHaveBeenLastCalledWith(7);
  });

  it.each<[string, RequestListener, new () => Error, string, number?]>([
    ["sends other bytes", (_, out) => out.end("WEIGHTS"), InputError, "is damaged"],
    ["sends too little", (_, out) => out.end("wei"), InputError, "is incomplete (3 of 7 bytes)"],
    ["sends too much and never ends", (_, out) => out.write("weights and more"), InputError, "is damaged"],
    ["lacks the file", (_, out) => out.writeHead(404).end(), InputError, "status 404"],
    ["is down", (_, out) => out.writeHead(503).end(), HubUnavailableError, "status 503"],
    ["limits the rate", (_, out) => out.writeHead(429).end(), HubUnavailableError, "status 429"],
    ["hangs up", (_, out) => out.write("wei", () => out.destroy()), HubUnavailableError, "Could not download"],
    ["never answers", () => undefined, HubUnavailableError, "nothing arrived for 0.1 s", 100],
    ["stalls", (_, out) => out.write("wei"), HubUnavailableError, "nothing arrived for 0.1 s", 100],
  ])("saves nothing if the hub %s", async (...[, hub, type, message, maxStallMs]) => {
    const [endpoint, folder] = [await listenForTest(hub), stubModelFolder()];
    const download = downloadModelFile(file, { endpoint, folder, maxStallMs, onProgress: vi.fn() });
    await expect(download).rejects.toThrow(type);
    await expect(download).rejects.toThrow(message);
    expect(readdirSync(folder)).toEqual([]);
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
    expect(readModelOptions(["--dir", "mine"]).folder).toBe(resolve("mine"));
    expect(readModelOptions([])).toEqual({ folder, endpoint: "https://mirror.test/hub" });
    vi.stubEnv("REPLICASCOPE_MODEL_DIR", "");
    expect(readModelOptions([]).folder).toBe(resolve("cache/replicascope/Xenova/all-MiniLM-L6-v2"));
  });

  it("do not take a mistyped endpoint for an unavailable hub", () => {
    stubModelFolder();
    vi.stubEnv("HF_ENDPOINT", "mirror.test");
    expect(() => readModelOptions([])).toThrow("HF_ENDPOINT: must be a URL");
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
