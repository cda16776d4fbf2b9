// Imports vectors by file picker, drop and URL, then searches, restarts and shares the run. Also covers missing files,
// corrupt files and cancellation.

import { execFileSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Locator, Page } from "@playwright/test";
import { npz } from "../data/readers/binaryFileBuilders.ts";
import { sampleJsonLines, sampleNumpyFile } from "../support/sampleVectorFiles.ts";
import { SINGLE_ATTEMPT } from "../support/timeouts.ts";
import {
  chooseFromMainMenu,
  clock,
  openApp,
  openPanel,
  openPaused,
  openRanks,
  openSettings,
  readBoxValue,
  readSettledState,
  replica,
  replicas,
  runHash,
  seekAndWait,
  waitForPrefetch,
  waitVirtualSeconds,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

const jsonLines = { name: "items.jsonl", mimeType: "application/jsonl", buffer: Buffer.from(sampleJsonLines()) };
const numpy = {
  name: "vectors.npy",
  mimeType: "application/octet-stream",
  buffer: Buffer.from(sampleNumpyFile(300, 32)),
};

async function openDialog(page: Page): Promise<Locator> {
  await chooseFromMainMenu(page, "Data", "Import vectors or texts…");
  const dialog = page.getByRole("dialog", { name: "Import vectors or texts" });
  await expect(dialog).toBeVisible();
  return dialog;
}

type UploadFile = typeof jsonLines;

async function choose(dialog: Locator, file: UploadFile): Promise<void> {
  await dialog.getByLabel(/^Choose (a|another) file/).setInputFiles(file);
}

/** Loads a file and starts a run of it. */
async function load(page: Page, file: UploadFile): Promise<void> {
  const dialog = await openDialog(page);
  await choose(dialog, file);
  await dialog.getByRole("button", { name: "Start the run" }).click();
  await expect(page.getByText(`Started a run with ${file.name}. Your previous run is kept.`)).toBeVisible();
}

/** Searches for items similar to the item that matches `words`, and returns the results table. */
async function searchLike(page: Page, words: string): Promise<Locator> {
  const panel = await openPanel(page, "Search");
  await panel.getByRole("textbox", { name: "Search by item" }).fill(words);
  await panel.getByRole("list", { name: "Matching items" }).getByRole("button").first().click();
  return await openRanks(page);
}

async function share(page: Page): Promise<{ readonly address: string; readonly hash: string }> {
  await chooseFromMainMenu(page, /^Share/);
  const dialog = page.getByRole("dialog", { name: "Share this moment" });
  const address = await dialog.getByLabel("Link", { exact: true }).inputValue();
  await dialog.getByText("Terminal commands and run hash").click();
  const hash = /Run hash ([0-9a-f]{16})/.exec(await dialog.innerText())?.[1] ?? "";
  await page.keyboard.press("Escape");
  return { address, hash };
}

test("a JSON Lines file loads on every replica, can be searched by item, and restarts with the same hash", async ({
  page,
}) => {
  await openPaused(page);
  await load(page, jsonLines);
  for (const name of ["r1", "r2", "r3"])
    await expect.poll(() => readBoxValue(replica(page, name), "vectors")).toBeGreaterThan(80);
  await expect(page.getByText(/the model that produced these vectors/)).toBeVisible();
  const table = await searchLike(page, "東京 2");
  await expect(table.getByRole("row", { name: /東京 2 / })).toBeVisible();
  await expect(table.getByRole("columnheader", { name: /^r[123]$/ })).toHaveCount(3);
  await expect(page.getByText(/cosine similarity of the vectors in items\.jsonl/)).toBeVisible();
  // By clicking an item of the answer.
  await table
    .getByRole("button", { name: /東京 \d+/ })
    .nth(1)
    .click();
  await page.getByRole("button", { name: "Find similar" }).click();
  await expect(page.getByText(/^similar to 東京 \d+$/)).toBeVisible();
  const { hash } = await readSettledState(page);
  await seekAndWait(page, 5.5);
  await expect.poll(() => runHash(page)).not.toBe(hash);
  await page.keyboard.press("r");
  await expect(clock(page)).toHaveText("5.000 s");
  await expect.poll(() => runHash(page)).toBe(hash);
});

test("a compressed NumPy archive is unpacked in the browser", async ({ page }) => {
  const { name, bytes } = npz({ vectors: numpy.buffer }, true);
  await openPaused(page);
  await load(page, { ...numpy, name, buffer: Buffer.from(bytes) });
  await expect.poll(() => readBoxValue(replica(page, "r1"), "vectors")).toBeGreaterThan(260);
});

test("a NumPy file starts a run that undo restores after switching data sets", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  await load(page, numpy);
  await expect.poll(() => readBoxValue(replica(page, "r1"), "vectors")).toBeGreaterThan(260);
  await searchLike(page, "17");
  const settings = await openSettings(page, "Run");
  await settings.getByLabel("Dataset").selectOption("products");
  await page.getByRole("button", { name: "Start new run" }).click();
  await expect.poll(() => readBoxValue(replica(page, "r1"), "vectors")).toBeLessThan(245);
  await page.getByRole("button", { name: "Undo" }).first().click();
  await expect.poll(() => readBoxValue(replica(page, "r1"), "vectors")).toBeGreaterThan(260);
  await expect(settings.getByLabel("Dataset").locator("option:checked")).toHaveText("vectors.npy");
});

test.describe("with the spare worker", () => {
  test.use({ loadsAhead: true });

  test("a corrupt file gives a one-sentence error and does not affect the run", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await waitForPrefetch(page);
    const workers = page.workers().length;
    const dialog = await openDialog(page);
    await choose(dialog, { ...numpy, buffer: numpy.buffer.subarray(0, 1_000) });
    await expect(dialog.getByRole("status").filter({ hasText: /byte \d+/ })).toBeVisible();
    await choose(dialog, {
      ...jsonLines,
      buffer: Buffer.from(`${sampleJsonLines(5)}\n{"id":"x","embedding":[1,null]}`),
    });
    await expect(dialog.getByText(/^Row 6 has 2 numbers; the rows before it have 6/)).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
    await waitVirtualSeconds(page, 0.02);
    await expect(replicas(page)).toHaveCount(3);
    expect(await readBoxValue(replica(page, "r1"), "vectors")).toBeGreaterThan(230);
    expect(page.workers()).toHaveLength(workers);
  });

  test("a stalled import can be cancelled", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await waitForPrefetch(page);
    const workers = page.workers().length;
    const dialog = await openDialog(page);
    // Simulate a parser that hangs, as it can on corrupt files, by never delivering its script.
    await page.route(/runWorker/, () => undefined);
    await choose(dialog, jsonLines);
    await expect(dialog.getByText("Reading items.jsonl…")).toBeVisible();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await expect(dialog.getByText("Choose a file…")).toBeVisible();
    await expect.poll(() => page.workers().length).toBe(workers);
    await page.unroute(/runWorker/);
    await choose(dialog, jsonLines);
    await expect(dialog.getByRole("button", { name: "Start the run" })).toBeVisible();
  });
});

test("a file can be dropped on the page or named in the URL", { tag: "@long" }, async ({ page }) => {
  await page.route("**/files/items.jsonl", (route) =>
    route.fulfill({ body: jsonLines.buffer, contentType: "text/plain" }),
  );
  await page.goto("./?show=all&data=files/items.jsonl");
  const dialog = page.getByRole("dialog", { name: "Import vectors or texts" });
  await expect(dialog.getByText("items.jsonl, 9.6 kB")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  // The drop listener is attached only after the storage code has loaded.
  await expect(async () => {
    await page.evaluate(
      (bytes) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(bytes)], "vectors.npy"));
        document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
      },
      [...numpy.buffer],
    );
    await expect(dialog.getByText("vectors.npy, 39 kB")).toBeVisible(SINGLE_ATTEMPT);
  }).toPass();
  await dialog.getByRole("button", { name: "Start the run" }).click();
  await expect.poll(() => readBoxValue(replica(page, "r1"), "vectors")).toBeGreaterThan(260);
});

test("a shared link asks for its vector file, rejects a different file, and matches the CLI's hash", {
  tag: "@long",
}, async ({ page, otherUserPage: other }) => {
  await openPaused(page);
  await load(page, jsonLines);
  await searchLike(page, "row-31");
  await seekAndWait(page, 5.5);
  const { address, hash } = await share(page);
  expect(address.length).toBeLessThan(1_200);
  await other.goto(address);
  const dialog = other.getByRole("dialog", { name: "A file is missing" });
  await expect(
    dialog.getByText("This link was made with items.jsonl (9.6 kB). Open that file to continue."),
  ).toBeVisible();
  await choose(dialog, numpy);
  await expect(
    dialog.getByText(/is not the file that this run was made with: it is 300 x 32 instead of 100 x 6/),
  ).toBeVisible();
  await choose(dialog, jsonLines);
  await expect(other.getByText(/It matches the original exactly/)).toBeVisible();
  await expect.poll(async () => (await readSettledState(other)).hash).toBe(hash);
  await expect(other.getByText(/^similar to .* 31$/)).toBeVisible();

  await chooseFromMainMenu(page, /^Share/);
  const downloading = page.waitForEvent("download");
  await page
    .getByRole("button", { name: /^Download as a file|^File|scenario/i })
    .first()
    .click();
  const folder = mkdtempSync(join(tmpdir(), "own-vectors-"));
  const file = join(folder, "run.json");
  await (await downloading).saveAs(file);
  writeFileSync(join(folder, "items.jsonl"), jsonLines.buffer);
  const report = execFileSync("npx", ["tsx", "src/cli/sim.ts", file], { cwd: root, encoding: "utf8" });
  expect(JSON.parse(report).runHash).toBe(hash);
});

test("dismissing the request for a missing file opens the default run", { tag: "@long" }, async ({
  page,
  otherUserPage: other,
}) => {
  await openPaused(page);
  await load(page, jsonLines);
  const { address } = await share(page);
  await other.goto(address);
  await expect(other.getByRole("dialog", { name: "A file is missing" })).toBeVisible();
  await other.keyboard.press("Escape");
  await other.keyboard.press("i");
  await expect.poll(() => readBoxValue(replica(other, "r1"), "vectors")).toBeGreaterThan(230);
  await waitVirtualSeconds(other, 0.02);
});

test("a reload restores the run and its imported vectors", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await load(page, jsonLines);
  await seekAndWait(page, 5.5);
  const { hash, instant } = await readSettledState(page);
  // Autosave runs about once a second, so wait until it has the current state.
  const milliseconds = Math.round(Number.parseFloat(instant) * 1_000);
  await expect
    .poll(() =>
      page.evaluate(
        (at) =>
          new Promise<boolean>((resolve) => {
            const opening = indexedDB.open("replicascope");
            opening.onsuccess = () => {
              const reading = opening.result.transaction("runs").objectStore("runs").getAll();
              reading.onsuccess = () => {
                opening.result.close();
                const isIt = (run: { readonly text: string; readonly at: number }) =>
                  run.text.includes("items.jsonl") &&
                  Math.round(run.at / 1_000) === at &&
                  !run.text.includes('"playing"');
                resolve(reading.result.some(isIt));
              };
            };
          }),
        milliseconds,
      ),
    )
    .toBe(true);
  await page.reload();
  await expect(clock(page)).toHaveText(instant);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect.poll(async () => (await readSettledState(page)).hash).toBe(hash);
  await searchLike(page, "row-31");
});

test("the import dialog passes the accessibility audit", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  const dialog = await openDialog(page);
  const dialogIsRight = (state: string) => expectAccessible(page, state, { within: "[role=dialog]" });
  await dialogIsRight("no file yet");
  await choose(dialog, {
    ...jsonLines,
    buffer: Buffer.from(sampleJsonLines().replaceAll('"embedding":', '"e5":[0.5,1.5],"minilm":')),
  });
  await expect(dialog.getByLabel(/^Vectors:/)).toBeVisible();
  await dialogIsRight("two fields that may be the vectors");
  await dialog.getByRole("button", { name: "Change file" }).click();
  await choose(dialog, jsonLines);
  await expect(dialog.getByRole("button", { name: "Start the run" })).toBeVisible();
  await dialogIsRight("a preview");
});
