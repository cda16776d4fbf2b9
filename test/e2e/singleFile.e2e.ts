// The page in one HTML file, opened from a folder: no server, no network, and still a worker for every replica.

import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { ownJsonLines } from "../support/ownVectors.ts";
import { clock, search, workersAre } from "./app.ts";
import { expect, test } from "./page.ts";

// This file is read more than once in a run, and the port is the run's alone.
const folder = join(tmpdir(), `replicascope-file-${process.env.REPLICASCOPE_E2E_PORT}`);
const address = pathToFileURL(join(folder, "replicascope.html")).href;

test.describe("the page in one file", { tag: "@long" }, () => {
  test.beforeAll(() => {
    execFileSync("npm", ["run", "build:single", "--", "--outDir", folder], {
      cwd: fileURLToPath(new URL("../..", import.meta.url)),
      env: { ...process.env, NODE_ENV: "production" },
    });
  });
  test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

  // What the page asks for has to lie in its folder.
  test.use({ baseURL: pathToFileURL(folder).href });

  test("runs a worker for every replica, searches, and reads vectors", async ({ page, context }) => {
    await context.setOffline(true);
    await page.goto(`${address}?show=all`);
    await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
    await workersAre(page, 3);
    await search(page, "warm jacket for rain");

    await page.getByRole("button", { name: "Menu" }).click();
    await page.getByRole("menuitem", { name: "Load your own vectors…" }).click();
    const dialog = page.getByRole("dialog", { name: "Your own vectors" });
    const give = (name: string, buffer: Buffer) =>
      dialog.getByLabel(/^Choose (a|another) file/).setInputFiles({ name, mimeType: "", buffer });
    await give("items.parquet", Buffer.from("PAR1\x15PAR1"));
    await expect(dialog.getByText("The page in one file cannot read Parquet.")).toBeVisible();
    await give("items.jsonl", Buffer.from(ownJsonLines()));
    await dialog.getByRole("button", { name: "Start the run" }).click();
    await expect(page.getByText("A run of items.jsonl started. Your run is kept.")).toBeVisible();
  });

  test("presents a lesson, and the lecturer’s window leads it", async ({ page }) => {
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
