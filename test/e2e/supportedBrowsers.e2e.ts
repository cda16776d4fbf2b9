// The built files, including their dependencies, need nothing that the oldest supported browsers lack.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { SUPPORTED_BROWSERS } from "../../src/build/supportedBrowsers.ts";
import { findUnsupportedScript, findUnsupportedStyles, type UnsupportedUse } from "../support/browserSupport.ts";

const dist = process.env.REPLICASCOPE_DIST ?? "dist";

/** For each feature that may be used although a supported browser lacks it, the reason. */
type Exceptions = Readonly<Record<string, string>>;

const STYLE_EXCEPTIONS: Exceptions = {
  "css-media-scripting": "Without JavaScript, the loading message stays beside the notice that the page needs it.",
  "css-overflow-anchor": "It only turns off scroll anchoring, which Safari does not have.",
  "css-paged-media": "Safari prints with its own margins.",
  "css-resize": "On iOS, a text area keeps its size and scrolls.",
  "css-scrollbar": "The browser draws its usual scroll bars.",
  "css-touch-action": "Only Safari on macOS lacks it, which has no touch screen.",
  "css3-cursors": "Only iOS lacks them, where a pointer is optional.",
  "css3-cursors-grab": "Only iOS lacks them, where a pointer is optional.",
};

const MODEL_RUNTIME_EXCEPTIONS: Exceptions = {
  "atomics-waitasync": "ONNX Runtime tests for it first.",
  float16array: "ONNX Runtime tests for it first.",
};

const REST_EXCEPTIONS: Exceptions = {
  "symbol-asyncdispose": "zip.js uses a symbol of its own where this one is missing.",
};

const PHONE_PAGE_EXCEPTIONS: Exceptions = {
  "array-prototype-tosorted": "The page only tests for it, to decide whether the worker can run.",
};

function omitExceptions(uses: readonly UnsupportedUse[], exceptions: Exceptions): readonly UnsupportedUse[] {
  return uses.filter(({ feature }) => exceptions[feature] === undefined);
}

function listFiles(folder: string, extension: string): readonly string[] {
  const names = readdirSync(join(dist, folder)).filter((name) => name.endsWith(extension));
  expect(names, `${extension} files in ${join(dist, folder)}`).not.toEqual([]);
  return names.map((name) => join(folder, name));
}

function read(file: string): string {
  return readFileSync(join(dist, file), "utf8");
}

function readPhoneElements(tag: "script" | "style"): readonly string[] {
  const elements = [...read("node/phone/phone.html").matchAll(new RegExp(`<${tag}[^>]*>(.*?)</${tag}>`, "gs"))];
  expect(elements, `${tag} elements in the phones' page`).not.toEqual([]);
  return elements.map(([, text = ""]) => text);
}

// Checking takes long, so two tests share the scripts about equally.
for (const isRest of [false, true]) {
  test(`the scripts of the page and its workers, ${isRest ? "in" : "outside"} the chunks named rest`, () => {
    const files = [...listFiles(".", ".js"), ...listFiles("assets", ".js")];
    const chunkExceptions = isRest ? REST_EXCEPTIONS : {};
    for (const file of files.filter((name) => name.includes("rest-") === isRest)) {
      const exceptions = file.includes("modelRuntime-") ? MODEL_RUNTIME_EXCEPTIONS : chunkExceptions;
      const uses = findUnsupportedScript(read(file), SUPPORTED_BROWSERS.page);
      expect.soft(omitExceptions(uses, exceptions), file).toEqual([]);
    }
  });
}

test("the styles of the page", async () => {
  for (const file of [...listFiles(".", ".css"), ...listFiles("assets", ".css")]) {
    const uses = await findUnsupportedStyles(read(file), SUPPORTED_BROWSERS.page);
    expect.soft(omitExceptions(uses, STYLE_EXCEPTIONS), file).toEqual([]);
  }
});

test("the phones' page", async () => {
  const { phonePage } = SUPPORTED_BROWSERS;
  for (const script of readPhoneElements("script"))
    expect.soft(omitExceptions(findUnsupportedScript(script, phonePage), PHONE_PAGE_EXCEPTIONS)).toEqual([]);
  for (const css of readPhoneElements("style"))
    expect.soft(omitExceptions(await findUnsupportedStyles(css, phonePage), STYLE_EXCEPTIONS)).toEqual([]);
});

test("the phones' worker", () => {
  for (const file of listFiles("node/phone/assets", ".js"))
    expect.soft(findUnsupportedScript(read(file), SUPPORTED_BROWSERS.phoneWorker), file).toEqual([]);
});
