// The built files stay within their download budgets. Sizes are read from disk, so timing cannot change them.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { DOWNLOAD_BUDGETS_KB, listDownloadFiles, measureDownloadKb } from "../support/downloadSizes.ts";
import { leader, pause, replica } from "./appDriver.ts";

const dist = process.env.REPLICASCOPE_DIST ?? "dist";

for (const download of ["firstDownload", "controls", "fonts", "phonePage", "phoneWorker"] as const) {
  test(`${download} is within its budget of ${DOWNLOAD_BUDGETS_KB[download]} kB`, () => {
    expect(measureDownloadKb(dist, download)).toBeLessThanOrEqual(DOWNLOAD_BUDGETS_KB[download]);
  });
}

test("the phones' worker is one script", () => {
  expect(listDownloadFiles(dist, "phoneWorker")).toHaveLength(1);
});

test("the model's runtime is in one chunk of the page and one of the command, with one wasm file and its licence", () => {
  const files = readdirSync(dist, { recursive: true, encoding: "utf8" }).sort();
  const read = (file: string): string => readFileSync(join(dist, file), "utf8");
  expect(files.filter((file) => file.endsWith(".wasm"))).toHaveLength(1);
  expect(files.filter((file) => /\.(js|html)$/.test(file) && /_OrtRun|WordPiece/.test(read(file)))).toEqual([
    expect.stringMatching(/^assets.modelRuntime-/),
    expect.stringMatching(/^node.miniLm-/),
  ]);
  for (const file of ["LICENSES.md", "node/LICENSES.md"]) {
    expect(read(file)).toMatch(/## onnxruntime-web [^#]*Microsoft Corporation[^#]*Permission is hereby granted/);
    expect(read(file)).toMatch(/## @huggingface\/tokenizers [^#]*Apache License/);
  }
});

test("the licences credit the sources of the word table", () => {
  for (const file of ["LICENSES.md", "node/LICENSES.md"]) {
    const credits = readFileSync(join(dist, file), "utf8").split("# Sources of the word table")[1];
    expect(credits).toMatch(/Universal Sentence Encoder.*Font Awesome.*CC BY 4\.0.*Copyright \d+ by Princeton/s);
  }
});

test("the first picture needs exactly the files that count as the first download", async ({ page }) => {
  const counted = new Set(listDownloadFiles(dist, "firstDownload"));
  const served = new Set<string>();
  await page.route("**/*", async (route) => {
    const file = new URL(route.request().url()).pathname.slice(1) || "index.html";
    // Leave other requests pending. Aborting them would hide code that waits for a file but tolerates a failure.
    if (!counted.has(file)) return;
    served.add(file);
    await route.continue();
  });
  await page.goto("./", { waitUntil: "commit" });
  await expect(leader(page), "the leader is drawn without any further file").toBeVisible();
  expect(served).toEqual(counted);
});

test("the controls need exactly the files in their budget, and no other script competes with them", async ({
  page,
}) => {
  const counted = new Set(listDownloadFiles(dist, "controls"));
  const requested = new Set<string>();
  // Timers in workers fire at once, as if the controls took longer to arrive than any delay.
  const withoutDelays = "{const wait=setTimeout;self.setTimeout=(run,ms)=>wait(run,ms<=5000?0:ms)}";
  let requestedBeforeControls: ReadonlySet<string> | undefined;
  await page.route("**/*", async (route) => {
    const file = new URL(route.request().url()).pathname.slice(1) || "index.html";
    if (/\.(html|js|css)$/.test(file)) requested.add(file);
    if (!counted.has(file)) return;
    if (/runWorker-/.test(file)) {
      const response = await route.fetch();
      return await route.fulfill({ response, body: withoutDelays + (await response.text()) });
    }
    if (/page-.*\.js$/.test(file)) {
      await expect.poll(() => [...counted].filter((one) => !requested.has(one))).toEqual([]);
      requestedBeforeControls ??= new Set(requested);
    }
    await route.continue();
  });
  await page.goto("./", { waitUntil: "commit" });
  await pause(page);
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  expect(requestedBeforeControls).toEqual(counted);
});
