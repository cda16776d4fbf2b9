// The app embedded in an iframe, as in lecture notes: it starts, plays and does not interfere with the host page.

import type { FrameLocator, Page } from "@playwright/test";
import { chooseFromMainMenu } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

/** Matches exactly, to exclude the button “Skip to the next scene”. */
const NEXT = { name: "Next", exact: true };

/** Opens a long page with `address` in a frame of 800x450, and gives the frame. */
async function openInIframe(page: Page, address: string): Promise<FrameLocator> {
  const frame = `<iframe src="${address.replaceAll("&", "&amp;")}" title="Replicascope" width="800" height="450"></iframe>`;
  const body = `<!doctype html><html lang="en"><title>Lecture notes</title><h1>Notes</h1>${frame}<p style="height: 3000px">More notes</p></html>`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./notes.html");
  return page.frameLocator("iframe");
}

function leaderIn(frame: FrameLocator) {
  return frame.getByRole("button", { name: /^replica r\d, leader, term/ });
}

/** Simulates a browser that blocks storage in third-party frames. */
function refuseStorage(): void {
  const refuse = () => {
    throw new DOMException("Access is denied for this document.", "SecurityError");
  };
  for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches"]) {
    Object.defineProperty(globalThis, name, { configurable: true, get: refuse });
  }
  Object.defineProperty(navigator, "locks", { value: { request: async () => refuse(), query: async () => refuse() } });
}

test("the wheel scrolls the host page, and shortcuts work only after a click in the frame", async ({ page }) => {
  const frame = await openInIframe(page, "./?embed=1");
  await expect(leaderIn(frame)).toBeVisible();
  await expect(frame.getByRole("button", { name: "Pause" })).toBeVisible();
  await page.mouse.move(400, 300);
  await page.mouse.wheel(0, 200);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(200);
  await page.mouse.wheel(0, -200);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);

  // The frame has the keyboard, but nobody has clicked it.
  await frame.locator("body").evaluate(() => window.focus());
  await page.keyboard.press("Space");
  await page.keyboard.press("k");
  await expect(frame.getByRole("button", { name: "Pause" })).toBeVisible();
  await expect(frame.getByRole("button", { name: /^replica r\d, down/ })).toHaveCount(0);

  await frame.locator("body").click({ position: { x: 20, y: 20 } });
  await page.keyboard.press("k");
  await expect(frame.getByRole("button", { name: /^replica r\d, down/ })).toBeVisible();
  await page.keyboard.press("Space");
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
});

test("a lesson plays without a warning when storage is blocked", { tag: "@long" }, async ({ page }) => {
  await page.addInitScript(refuseStorage);
  const frame = await openInIframe(page, "./?embed=1&lesson=who-leads&seed=7");
  // The run has come to the lesson's first stop.
  await frame.getByRole("button", NEXT).click();
  await frame.getByRole("button", { name: "Just watch" }).click();
  await expect(frame.getByRole("button", NEXT)).toBeVisible();
  await expect(frame.getByText(/browser|storage|kept/i)).toHaveCount(0);
  await expect(frame.getByRole("link", { name: /^Open full page/ })).toHaveAttribute(
    "href",
    /\/\?lesson=who-leads&seed=7$/,
  );
});

test("an embedded link restores its run on every load, and opens the full app at the same time", {
  tag: "@long",
}, async ({ page, context }) => {
  await page.goto("./");
  await chooseFromMainMenu(page, /^Share/);
  const dialog = page.getByRole("dialog", { name: "Share this moment" });
  const link = await dialog.getByLabel("Link", { exact: true }).inputValue();
  const instant = /as it is at ([\d.]+ s)/.exec(await dialog.innerText())?.[1] ?? "";
  const { hash } = new URL(link);
  const frame = await openInIframe(page, `./?embed=1${hash}`);
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
  await page.reload();
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
  const opened = context.waitForEvent("page");
  await frame.getByRole("link", { name: /^Open full page/ }).click();
  await expect((await opened).getByRole("timer", { name: "Virtual time" })).toHaveText(instant);
});

test("the embedded app passes the accessibility audit", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto("./?embed=1");
  await expect(page.getByRole("button", { name: /^replica r\d, leader/ })).toBeVisible();
  await expectAccessible(page, "the frame");
  await page.goto("./?embed=1&lesson=who-leads");
  await page.getByRole("button", NEXT).click();
  await expect(page.getByRole("group", { name: /Who becomes the next leader/ })).toBeVisible();
  await expectAccessible(page, "a question in the frame");
});

test("an embedded history can write its product", async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto("./?embed=1&view=history");
  await page.getByRole("button", { name: "Write, read or choose a product" }).click();
  await page.getByRole("button", { name: "Write price" }).click();
  await expect(page.getByRole("region", { name: "Writes and reads" })).toContainText("c1 writes");
  await page.getByRole("button", { name: "Close the panel" }).click();
  await expect(page.getByRole("region", { name: "Write panel" })).toHaveCount(0);
});
