// A teacher's laptop serves the class over plain http: the browser calls that no secure context and hides parts of itself.

import type { Page } from "@playwright/test";
import { isKept, leader, openApp, openPanel, openStill, replica, told } from "./app.ts";
import { expect, test } from "./page.ts";

const LAPTOP = "http://laptop.test/";

/** Answers for the laptop from the server under test; nothing is looked up and nothing leaves this machine. */
async function serveAsLaptop(page: Page, baseURL: string | undefined): Promise<void> {
  await page.route(`${LAPTOP}**`, async (route) => {
    const url = route
      .request()
      .url()
      .replace(LAPTOP, baseURL ?? "");
    await route.fulfill({ response: await route.fetch({ url, maxRetries: 3 }) });
  });
}

test.use({ permissions: [] });

test("over plain http runs are kept over a reload and saved, and text is copied", async ({
  page,
  baseURL,
  mishaps,
}) => {
  await serveAsLaptop(page, baseURL);
  await openStill(page, `${LAPTOP}?show=all`);
  expect(await page.evaluate(() => ({ isSecureContext, ids: "randomUUID" in crypto }))).toEqual({
    isSecureContext: false,
    ids: false,
  });

  const { name } = await told(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, name, "down")).toBeVisible();
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await page.getByRole("menuitem", { name: /^Runs/ }).click();
  const runs = page.getByRole("dialog", { name: /runs/i });
  await runs.getByRole("textbox", { name: "Save the open run as" }).fill("For Monday");
  await runs.getByRole("button", { name: "Save" }).click();
  await expect(runs.getByRole("button", { name: "Open For Monday" })).toBeVisible();
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Share this moment" }).click();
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

  await isKept(page, 1);
  await page.reload();
  await expect(replica(page, name, "down")).toBeVisible();
  // The page would go on asking for its late parts, and what is still being answered would fail the next test.
  await page.goto("about:blank");
  await page.unrouteAll({ behavior: "wait" });
  expect(mishaps.filter((mishap) => !mishap.includes(LAPTOP))).toEqual([]);
  mishaps.length = 0;
});

test("where the browser forbids storage, the page says so once and works", { tag: "@long" }, async ({ page }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("Storage is switched off.", "SecurityError");
    };
  });
  await openApp(page);
  await expect(page.getByRole("status").filter({ hasText: "This browser keeps no runs here" })).toBeVisible();
  await page.getByRole("button", { name: "Dismiss this message" }).click();
  await expect(leader(page)).toBeVisible();
});
