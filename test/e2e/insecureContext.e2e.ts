// A lecturer's laptop serves the app over plain HTTP, where browsers disable the APIs that need a secure context.

import type { Page } from "@playwright/test";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import {
  chooseFromMainMenu,
  leader,
  openApp,
  openPanel,
  openPaused,
  readReplicaLabel,
  replica,
  waitForAutosave,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { previewFaq, startAndSearchFaq } from "./smallFaq.ts";

const LAPTOP = "http://laptop.test/";

/** Routes the fake host to the server under test, so that no DNS lookup or external request is made. */
async function serveAsLaptop(page: Page, baseURL: string | undefined, address = LAPTOP): Promise<void> {
  await page.route(`${address}**`, async (route) => {
    const url = route
      .request()
      .url()
      .replace(address, baseURL ?? "");
    await route.fulfill({ response: await route.fetch({ url, maxRetries: 3 }) });
  });
}

test.use({ permissions: [] });

test("autosave, named saves and copying work over plain HTTP", async ({ page, baseURL, mishaps }) => {
  await serveAsLaptop(page, baseURL);
  await openPaused(page, `${LAPTOP}?show=all`);
  expect(await page.evaluate(() => ({ isSecureContext, ids: "randomUUID" in crypto }))).toEqual({
    isSecureContext: false,
    ids: false,
  });

  const { name } = await readReplicaLabel(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, name, "down")).toBeVisible();
  await chooseFromMainMenu(page, /^Run$/, "Save or open…");
  const runs = page.getByRole("dialog", { name: "Save or open" });
  await runs.getByRole("textbox", { name: "Save the current run as" }).fill("For Monday");
  await runs.getByRole("button", { name: "Save" }).click();
  await expect(runs.getByRole("button", { name: "Open For Monday" })).toBeVisible();
  await page.keyboard.press("Escape");

  await chooseFromMainMenu(page, /^Share/);
  const share = page.getByRole("dialog", { name: "Share this moment" });
  const link = await share.getByLabel("Link", { exact: true }).inputValue();
  await share.getByRole("button", { name: "Copy" }).first().click();
  await expect(share.getByRole("button", { name: "Copied" })).toBeVisible();
  await page.keyboard.press("Escape");
  await openPanel(page, "Search");
  const field = page.getByRole("textbox", { name: /^Search/ });
  await field.fill("");
  await field.press("ControlOrMeta+v");
  await expect(field).toHaveValue(link);

  await waitForAutosave(page, 1);
  await page.reload();
  await expect(replica(page, name, "down")).toBeVisible();
  // Leave the page, or its pending requests for lazy chunks would fail the next test.
  await page.goto("about:blank");
  await page.unrouteAll({ behavior: "wait" });
  expect(mishaps.filter((mishap) => !mishap.includes(LAPTOP))).toEqual([]);
  mishaps.length = 0;
});

test("the embedding model works over plain HTTP, below a path", async ({ page, baseURL, mishaps }) => {
  test.info().skip(MODEL_SKIP_REASON !== undefined, MODEL_SKIP_REASON);
  const address = `${LAPTOP}course/`;
  await serveAsLaptop(page, baseURL, address);
  await openPaused(page, `${address}?show=all`);
  expect(await page.evaluate(() => "caches" in window || "subtle" in crypto)).toBe(false);
  await startAndSearchFaq(await previewFaq(page), "Meaning");
  await page.goto("about:blank");
  await page.unrouteAll({ behavior: "wait" });
  expect(mishaps.filter((mishap) => !mishap.includes(address))).toEqual([]);
  mishaps.length = 0;
});

test("where the browser forbids storage, the page says so once and works", async ({ page }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("Storage is switched off.", "SecurityError");
    };
  });
  await openApp(page);
  await expect(page.getByRole("status").filter({ hasText: "This browser cannot save runs" })).toBeVisible();
  await page.getByRole("button", { name: "Dismiss this message" }).click();
  await expect(leader(page)).toBeVisible();
});
