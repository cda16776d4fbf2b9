// The page in a frame of another page, as a lecturer puts it there: it starts, it plays, and it leaves the page around it alone.

import type { FrameLocator, Page } from "@playwright/test";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

/** The button of a lesson that goes on; before it stands “Skip to the next scene”. */
const NEXT = { name: "Next", exact: true };

/** Opens a long page with `address` in a frame of 800x450, and gives the frame. */
async function openAround(page: Page, address: string): Promise<FrameLocator> {
  const frame = `<iframe src="${address.replaceAll("&", "&amp;")}" title="Replicascope" width="800" height="450"></iframe>`;
  const body = `<!doctype html><html lang="en"><title>Lecture notes</title><h1>Notes</h1>${frame}<p style="height: 3000px">More notes</p></html>`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./notes.html");
  return page.frameLocator("iframe");
}

function leaderIn(frame: FrameLocator) {
  return frame.getByRole("button", { name: /^server r\d, leader, term/ });
}

/** What a browser does that keeps the storage of a site from frames in the pages of others. */
function refuseStorage(): void {
  const refuse = () => {
    throw new DOMException("Access is denied for this document.", "SecurityError");
  };
  for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches"]) {
    Object.defineProperty(globalThis, name, { configurable: true, get: refuse });
  }
  Object.defineProperty(navigator, "locks", { value: { request: async () => refuse(), query: async () => refuse() } });
}

test("the wheel over the frame scrolls the page around it, and keys are taken only after a click", async ({ page }) => {
  const frame = await openAround(page, "./?embed=1");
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
  await expect(frame.getByRole("button", { name: /^server r\d, down/ })).toHaveCount(0);

  await frame.locator("body").click({ position: { x: 400, y: 50 } });
  await page.keyboard.press("k");
  await expect(frame.getByRole("button", { name: /^server r\d, down/ })).toBeVisible();
  await page.keyboard.press("Space");
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
});

test("a lesson starts and plays where storage is refused, without a message about it", { tag: "@long" }, async ({
  page,
}) => {
  await page.addInitScript(refuseStorage);
  const frame = await openAround(page, "./?embed=1&lesson=who-leads&seed=7");
  // The run has come to the lesson's first stop.
  await frame.getByRole("button", NEXT).click();
  await frame.getByRole("button", { name: "Just watch" }).click();
  await expect(frame.getByRole("button", NEXT)).toBeVisible();
  await expect(frame.getByText(/browser|storage|kept/i)).toHaveCount(0);
  await expect(frame.getByRole("link", { name: /^Open it whole/ })).toHaveAttribute(
    "href",
    /\/\?lesson=who-leads&seed=7$/,
  );
});

test("a link's run is in the frame each time, and opens whole at the same moment", { tag: "@long" }, async ({
  page,
  context,
}) => {
  await page.goto("./");
  await page.getByRole("button", { name: "Share this moment" }).click();
  const dialog = page.getByRole("dialog", { name: "Share this moment" });
  const link = await dialog.getByLabel("Link", { exact: true }).inputValue();
  const instant = /as it stands at ([\d.]+ s)/.exec(await dialog.innerText())?.[1] ?? "";
  const { hash } = new URL(link);
  const frame = await openAround(page, `./?embed=1${hash}`);
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
  await page.reload();
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible();
  const opened = context.waitForEvent("page");
  await frame.getByRole("link", { name: /^Open it whole/ }).click();
  await expect((await opened).getByRole("timer", { name: "Virtual time" })).toHaveText(instant);
});

test("axe finds nothing in the frame", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto("./?embed=1");
  await expect(page.getByRole("button", { name: /^server r\d, leader/ })).toBeVisible();
  await axeFindsNothing(page, "the frame");
  await page.goto("./?embed=1&lesson=who-leads");
  await page.getByRole("button", NEXT).click();
  await expect(page.getByRole("group", { name: /Who leads/ })).toBeVisible();
  await axeFindsNothing(page, "a question in the frame");
});
