// The failures of the page's loader. Like a page on plain HTTP, Node has no Cache Storage.

import { statSync } from "node:fs";
import type { RequestListener } from "node:http";
import { expect, it, vi } from "vitest";
import { MODEL_FILES } from "../../../src/host/texts/modelFiles.ts";
import { findModelProblem, loadMiniLm, MAX_WASM_BYTES } from "../../../src/host/texts/modelLoader.ts";
import { listenForTest } from "../../support/modelFixtures.ts";

it("looks for the model beside the page, without downloading it", async () => {
  const requests: string[] = [];
  const origin = await listenForTest(({ method, url }, response) => {
    requests.push(`${method} ${url}`);
    response.end();
  });
  expect(await findModelProblem(`${origin}/course/index.html?show=all#a/b`)).toBeUndefined();
  expect(requests).toEqual(["HEAD /course/model/onnx/model_quantized.onnx", "HEAD /course/model/tokenizer.json"]);
});

it.each<[string, RequestListener, string]>([
  [
    "is ours and has no model",
    (_, out) => out.writeHead(204).end(),
    'run "npm run model", or "npx --no-install replicascope model" if you installed',
  ],
  ["has no such file", (_, out) => out.writeHead(404).end(), "does not offer the model"],
  ["sends the page instead", (_, out) => out.setHeader("Content-Type", "text/html").end("<p>"), "does not offer"],
  ["fails", (_, out) => out.writeHead(502, { "Content-Type": "text/html" }).end(), "status 502"],
  ["hangs up", (_, out) => out.destroy(), "check the connection"],
])("says before and while loading that the server %s", async (_, server, message) => {
  const page = await listenForTest(server);
  expect(await findModelProblem(page)).toContain(message);
  await expect(loadMiniLm(page, vi.fn())).rejects.toThrow(message);
});

it.each<[string, RequestListener, string]>([
  ["a truncated file", (_, out) => out.end("abc"), "is incomplete (3 of 22,972,370 bytes)"],
  ["a wrong file of the right size", (_, out) => out.end(Buffer.alloc(MODEL_FILES.model.bytes)), "is damaged or"],
  ["a broken download", (_, out) => out.write("abc", () => out.destroy()), "check the connection"],
])("recognises %s", async (_, server, message) => {
  await expect(loadMiniLm(await listenForTest(server), vi.fn())).rejects.toThrow(message);
});

it("has room for the installed runtime", () => {
  expect(statSync("node_modules/onnxruntime-web/dist/ort-wasm-simd-threaded.wasm").size).toBeLessThan(MAX_WASM_BYTES);
});
