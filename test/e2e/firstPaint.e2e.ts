// The cluster is drawn before the scripts for the rest of the UI have loaded.

import type { Page } from "@playwright/test";
import { clock, leader } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** Appears only once the full UI has loaded. */
const menu = (page: Page) => page.getByRole("button", { name: "Menu", exact: true });

const script = /assets\/page.*\.js/;

/** The bounding boxes of the main regions and the replicas. */
function readLayoutBoxes(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const parts = [".app-bar", ".stage", ".app-side", ".app-time", ".stage-replica"];
    return parts.flatMap((part) =>
      [...document.querySelectorAll(part)].flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        // A closed panel has no box.
        return width === 0 ? [] : `${part}: ${x} ${y} ${width} ${height}`;
      }),
    );
  });
}

/** Opens the app with the UI script held back. Returns a function that releases it. */
async function openWithUiBlocked(page: Page): Promise<() => void> {
  let letThrough = () => {};
  const asked = new Promise<void>((resolve) => {
    letThrough = resolve;
  });
  await page.route(script, async (route) => {
    await asked;
    await route.continue();
  });
  await page.goto("./", { waitUntil: "commit" });
  await expect(leader(page)).toBeVisible();
  return letThrough;
}

for (const [width, height] of [
  [1440, 900],
  [1024, 768],
  [1920, 1080],
  [390, 844],
] as const) {
  test(`the layout does not shift when the UI loads at ${width} x ${height}`, {
    tag: width === 1_440 ? [] : "@long",
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const letThrough = await openWithUiBlocked(page);
    await expect(page.getByText("The cluster is running. Loading the controls…")).toBeVisible();
    await expect(menu(page)).toHaveCount(0);
    const before = await readLayoutBoxes(page);
    letThrough();
    await expect(menu(page)).toBeVisible();
    await expect(page.locator("[data-boot]")).toHaveCount(0);
    expect(await readLayoutBoxes(page)).toEqual(before);
  });
}

for (const isFinished of [true, false]) {
  test(`partitions along a line that was ${isFinished ? "drawn" : "begun"} before the UI loaded`, {
    tag: "@long",
  }, async ({ page }) => {
    const letThrough = await openWithUiBlocked(page);
    await page.mouse.move(560, 330);
    await page.mouse.down();
    await page.mouse.move(1_000, 330, { steps: 3 });
    if (isFinished) await page.mouse.up();
    letThrough();
    await expect(page.locator("[data-boot]")).toHaveCount(0);
    const cut = page.getByRole("button", { name: /^link r1 to r2, (blocked|disconnected)/ });
    if (!isFinished) {
      await expect(page.getByText("r1 c1 | r2 r3 c2 c3")).toBeVisible();
      await expect(cut).toHaveCount(0);
      await page.mouse.up();
    }
    await expect(cut).toBeVisible();
    await expect(page.getByRole("button", { name: "link r2 to r3, healthy" })).toHaveCount(1);
  });
}

test("reports that the controls failed to load, and retries", async ({ page, mishaps }) => {
  await page.route(script, (route) => route.abort());
  await page.goto("./", { waitUntil: "commit" });
  await expect(page.getByRole("status")).toContainText("The controls could not be loaded.");
  await expect(leader(page)).toBeVisible();
  await page.unrouteAll();
  await expect(clock(page)).toBeVisible();
  mishaps.length = 0;
});

test("retries each lazy file whose first request failed", async ({ page, mishaps }) => {
  const lost = new Set<string>();
  const lostModules: string[] = [];
  const nameOf = (path: string) => path.replace(/.*\/([a-z]+)-.*(\.\w+)$/, "$1$2");
  await page.route(/assets\/(page|opening|rest|tables|run)-.*\.(js|css)$/, (route) => {
    const { pathname } = new URL(route.request().url());
    if (lost.has(pathname)) return route.continue();
    lost.add(pathname);
    if (route.request().resourceType() === "script") lostModules.push(nameOf(pathname));
    return route.abort();
  });
  await page.goto("./");
  await expect(clock(page)).toBeVisible();
  await page.keyboard.press("v");
  await expect(page.getByRole("region", { name: "Embedding map" })).toBeVisible();
  await page.keyboard.press("o");
  await expect(page.getByRole("dialog", { name: "Save or open" })).toBeVisible();
  // The autosave code loads separately, shortly after the page.
  const areStyled = () =>
    page.evaluate(
      (names) => {
        const sheets = [...document.styleSheets].filter(({ cssRules }) => cssRules.length > 0);
        return names.filter((name) => !sheets.some(({ href }) => href?.endsWith(name)));
      },
      [...lost].filter((name) => name.endsWith(".css")),
    );
  // The page and the workers have a script "rest" each.
  const names = [
    "opening.css",
    "opening.js",
    "page.css",
    "page.js",
    "rest.css",
    "rest.js",
    "rest.js",
    "run.js",
    "tables.js",
  ];
  await expect.poll(() => [...lost].map(nameOf).sort()).toEqual(names);
  // Chromium 150 never refetches a failed module, so only a request that a new worker repeats may be a module request.
  expect(lostModules).toEqual(["run.js"]);
  // The simulation worker needs its lazy chunk for this diagram.
  await page.keyboard.press("Escape");
  await page.keyboard.press("v");
  await page.keyboard.press("d");
  await expect(page.getByRole("list", { name: "Steps" }).getByRole("button").first()).toBeAttached();
  await expect.poll(areStyled).toEqual([]);
  mishaps.length = 0;
});
