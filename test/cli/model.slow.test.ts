// The `model` command against a hub on this computer, and the vectors of the real model.

import { type ChildProcess, execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadEmbedder } from "../../src/cli/embedders.ts";
import { findModelFolder } from "../../src/cli/model/modelFolder.ts";
import { digestOfBytes } from "../../src/data/datasets/digests.ts";
import { MODEL_FILES, MODEL_REVISION } from "../../src/host/texts/modelFiles.ts";
import { createScratchFolder } from "../runner/scratchFolder.ts";
import type { CliResult } from "../support/commandLine.ts";
import { listenForTest } from "../support/modelFixtures.ts";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";

function runModel(variables: NodeJS.ProcessEnv, onStart?: (child: ChildProcess) => void): Promise<CliResult> {
  const inherited = Object.entries(process.env).filter(([name]) => !/_proxy$|^HF_TOKEN$/i.test(name));
  const env = { ...Object.fromEntries(inherited), ...variables };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, ["--import=tsx", "src/cli/model.ts"], { env }, (_, out, err) =>
      resolve({ code: child.exitCode ?? -1, out, err }),
    );
    onStart?.(child);
  });
}

it.each([
  [3, 503, /^Downloading .*\n(.*status 503\. Retry \d of 3 is in 0 s\.\n){3}.*HF_ENDPOINT.*\n$/],
  [2, 200, /^Downloading .*\n.*HF_ENDPOINT.*\n$/],
])("exits with %i after an empty answer with status %i", async (code, status, err) => {
  const HF_ENDPOINT = await listenForTest((_, response) => response.writeHead(status, { "Retry-After": "0" }).end());
  const result = await runModel({ HF_ENDPOINT, REPLICASCOPE_MODEL_DIR: createScratchFolder({}) });
  expect(result).toEqual({ code, out: "", err: expect.stringMatching(err) });
});

const SOCKS_NO_LOGIN = Uint8Array.of(5, 0);
const SOCKS_CONNECTED = Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0);

describe("behind a proxy", () => {
  it("forwards plain HTTP, bypasses the hosts in NO_PROXY, and keeps the token from a redirect's target", async () => {
    const received: unknown[] = [];
    const storage = await listenForTest(({ headers }, response) => {
      received.push(["storage", headers.authorization]);
      response.writeHead(404).end();
    });
    const HF_ENDPOINT = await listenForTest((_, response) => response.writeHead(403).end());
    const proxy = await listenForTest(({ url = "", headers }, response) => {
      received.push([new URL(url).origin, headers.authorization]);
      response.writeHead(302, { Location: storage }).end();
    });
    const proxies = { http_proxy: proxy, NO_PROXY: new URL(storage).host };
    const variables = { HF_ENDPOINT, HF_TOKEN: "hf_secret", REPLICASCOPE_MODEL_DIR: createScratchFolder({}) };
    expect(await runModel({ ...proxies, ...variables })).toMatchObject({ code: 2, err: expect.stringMatching("404") });
    expect(received).toEqual([
      [HF_ENDPOINT, "Bearer hf_secret"],
      ["storage", undefined],
    ]);
  });

  it.each(["HTTPS_PROXY", "HTTP_PROXY"])("tunnels HTTPS through %s, and never prints the password", async (name) => {
    const received: unknown[] = [];
    const proxy = createServer().on("connect", ({ url, headers }, socket) => {
      received.push([url, headers["proxy-authorization"], headers.authorization]);
      socket.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
    });
    const hub = new URL(await listenForTest((_, response) => response.end())).host;
    const { code, err } = await runModel({
      [name]: (await listenForTest(proxy)).replace("//", "//me:secret%23@"),
      HF_ENDPOINT: `https://${hub}`,
      HF_TOKEN: "hf_secret",
      REPLICASCOPE_MODEL_DIR: createScratchFolder({}),
    });
    expect(received).toEqual([[hub, `Basic ${btoa("me:secret#")}`, undefined]]);
    expect([code, err]).toEqual([3, expect.stringMatching(/\(407\).*check HTTPS_PROXY/)]);
    expect(err).not.toContain("secret");
  });

  it("connects through a SOCKS proxy", async () => {
    const HF_ENDPOINT = await listenForTest((_, response) => response.writeHead(403).end());
    const replies = [SOCKS_NO_LOGIN, SOCKS_CONNECTED, "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"];
    // Without its own listener, the server does not parse the connection as HTTP.
    const proxy = createServer().removeAllListeners("connection");
    proxy.on("connection", (socket) => socket.on("data", () => socket.write(replies.shift() ?? "")));
    const HTTP_PROXY = (await listenForTest(proxy)).replace("http", "socks5");
    const result = await runModel({ HTTP_PROXY, HF_ENDPOINT, REPLICASCOPE_MODEL_DIR: createScratchFolder({}) });
    expect(result).toMatchObject({ code: 2, err: expect.stringContaining("status 404") });
  });
});

it.runIf(process.platform !== "win32")("leaves nothing behind after Ctrl+C", async () => {
  const HF_ENDPOINT = await listenForTest((_, response) => response.write(Buffer.alloc(6_000_000)));
  const folder = createScratchFolder({});
  const { code } = await runModel({ HF_ENDPOINT, REPLICASCOPE_MODEL_DIR: folder }, (child) =>
    child.stderr?.on("data", (text: string) => text.includes("25%") && child.kill("SIGINT")),
  );
  expect([code, readdirSync(folder)]).toEqual([130, []]);
});

it("keeps another model's file in a folder of the user's choice", async () => {
  const HF_ENDPOINT = await listenForTest((_, response) => response.end());
  const folder = createScratchFolder({ "tokenizer.json": "mine" });
  const result = await runModel({ HF_ENDPOINT, REPLICASCOPE_MODEL_DIR: folder });
  expect(result).toMatchObject({ code: 2, err: expect.stringContaining("choose another folder") });
  expect(readFileSync(join(folder, "tokenizer.json"), "utf8")).toBe("mine");
});

describe.skipIf(MODEL_SKIP_REASON)("the real model", () => {
  const readRealFile = (path = ""): Buffer => readFileSync(join(findModelFolder(), path));

  it("is downloaded once, with its licence, over a damaged copy in the cache", async () => {
    let requestCount = 0;
    const HF_ENDPOINT = await listenForTest(({ url = "" }, response) => {
      requestCount += 1;
      response.end(readRealFile(url.split(MODEL_REVISION)[1]));
    });
    const below = "replicascope/Xenova/all-MiniLM-L6-v2";
    const cache = createScratchFolder({ [`${below}/tokenizer.json`]: "{" });
    const variables = { HF_ENDPOINT, XDG_CACHE_HOME: cache, REPLICASCOPE_MODEL_DIR: "" };
    expect(await runModel(variables)).toMatchObject({ code: 0, err: expect.stringMatching(/incomplete.*100%/s) });
    expect(await runModel(variables)).toMatchObject({ code: 0, err: "" });
    expect(requestCount).toBe(2);
    expect(readFileSync(join(cache, below, "MODEL-LICENSE.txt"), "utf8")).toContain("Apache License");
  });

  it("has the digests that the page checks", () => {
    for (const { path, digest } of Object.values(MODEL_FILES)) expect(digestOfBytes(readRealFile(path))).toBe(digest);
  });

  // Run hashes depend on every bit. A runtime or tokenizer that changes a digest would break shared links.
  it("gives the recorded vectors", async () => {
    const embedder = await loadEmbedder("minilm");
    const digests: string[] = [];
    for (const text of ["How do I reset my password?", "Crème brûlée, 12 € 東京 🙂", "replica lag ".repeat(300)])
      digests.push(digestOfBytes(new Uint8Array((await embedder.embed(text)).vector.buffer)));
    expect(digests).toEqual(["eb5bf677885ed4cd", "01fd4069f58a95c0", "7308d5c54bd4d867"]);
  });

  it("cuts a text after 256 tokens, of which two mark its ends", async () => {
    const embedder = await loadEmbedder("minilm");
    const start = "word ".repeat(253);
    const { vector, isTruncated } = await embedder.embed(`${start}cat`);
    expect(isTruncated).toBe(false);
    expect((await embedder.embed(`${start}dog`)).vector).not.toEqual(vector);
    for (const count of [1, 100_000])
      expect(await embedder.embed(`${start}cat${" dog".repeat(count)}`)).toEqual({ vector, isTruncated: true });
  });
});
