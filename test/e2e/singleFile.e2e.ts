// The page in one HTML file, opened from a folder: no server, no network, and still a worker for every replica.

import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { sampleJsonLines } from "../support/sampleVectorFiles.ts";
import { chooseFromMainMenu, clock, expectWorkerCount, search } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { previewFaq, startAndSearchFaq } from "./smallFaq.ts";

// This file is loaded several times per test run, so the folder is named after the run's unique port.
const folder = join(tmpdir(), `replicascope-file-${process.env.REPLICASCOPE_E2E_PORT}`);
const address = pathToFileURL(join(folder, "replicascope.html")).href;

test.describe("the single-file build", { tag: "@long" }, () => {
  test.beforeAll(() => {
    execFileSync("npm", ["run", "build:single", "--", "--outDir", folder], {
      cwd: fileURLToPath(new URL("../..", import.meta.url)),
      env: { ...process.env, NODE_ENV: "production" },
    });
  });
  test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

  // Any request outside the folder fails the test.
  test.use({ baseURL: pathToFileURL(folder).href });

  test("runs a worker for every replica, searches, and reads vectors", async ({ page, context }) => {
    await context.setOffline(true);
    await page.goto(`${address}?show=all`);
    await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
    await expectWorkerCount(page, 3);
    await search(page, "warm jacket for rain");

    await chooseFromMainMenu(page, "Data", "Import vectors or texts…");
    const dialog = page.getByRole("dialog", { name: "Import vectors or texts" });
    const give = (name: string, buffer: Buffer) =>
      dialog.getByLabel(/^Choose (a|another) file/).setInputFiles({ name, mimeType: "", buffer });
    await give("items.parquet", Buffer.from("PAR1\x15PAR1"));
    await expect(dialog.getByText("The single-file version cannot read Parquet.")).toBeVisible();
    await give("items.jsonl", Buffer.from(sampleJsonLines()));
    await dialog.getByRole("button", { name: "Start the run" }).click();
    await expect(page.getByText("Started a run with items.jsonl. Your previous run is kept.")).toBeVisible();
  });

  test("searches texts by their words, and has no model", async ({ page }) => {
    expect(/onnxruntime|ort-wasm|WordPiece/.test(readFileSync(new URL(address), "utf8"))).toBe(false);
    await page.goto(`${address}?show=all`);
    const dialog = await previewFaq(page);
    await expect(dialog).toContainText("The single-file version cannot load the model");
    await startAndSearchFaq(dialog, "Words");
  });

  test("presents a lesson controlled from the lecturer’s window", async ({ page }) => {
    await page.goto(`${address}?lesson=who-leads&present=1`);
    const show = page.getByRole("region", { name: "Presentation" });
    const opening = page.waitForEvent("popup");
    await expect(show.getByRole("button", { name: "Next", exact: true })).toBeVisible();
    await page.keyboard.press("l");
    const own = await opening;
    const seen = own.getByRole("region", { name: "The class sees" });
    const first = await show.getByRole("heading").innerText();
    await expect(seen.getByText(first, { exact: true })).toBeVisible();
    await own.keyboard.press("PageDown");
    await expect(show.getByRole("heading")).not.toHaveText(first);
  });
});
