// If the app cannot start, it explains why within ten seconds.

import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { RPC_TIMEOUT_MS } from "../../src/host/rpcConnection.ts";
import { clock, openApp } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const dist = resolve(root, process.env.REPLICASCOPE_DIST ?? "dist");

async function expectStartupError(page: Page, words: string): Promise<void> {
  await expect(page.getByRole("alert")).toContainText(words);
  await expect(page.getByText("The cluster could not be started")).toBeVisible();
}

test("explains that it was opened as a local file", async ({ page, mishaps }) => {
  await page.goto(pathToFileURL(join(dist, "index.html")).href);
  await expectStartupError(page, "This page was opened as a file");
  mishaps.length = 0;
});

test("reports a wrong MIME type for scripts", async ({ page, mishaps }) => {
  await page.route(/\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-type": "application/octet-stream" } });
  });
  await page.goto("./");
  await expectStartupError(page, "Configure the web server to send scripts as “text/javascript”");
  mishaps.length = 0;
});

test("reports a browser without ES modules", async ({ page, mishaps }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(HTMLScriptElement.prototype, "noModule");
  });
  await page.route(/assets\/index.*\.js$/, (route) => route.fulfill({ body: "", contentType: "text/javascript" }));
  await page.goto("./");
  await expectStartupError(page, "This browser is too old");
  mishaps.length = 0;
});

test("reports a syntax error in the entry script", async ({ page, mishaps }) => {
  await page.route(/assets\/index.*\.js$/, (route) =>
    route.fulfill({ body: "a syntax of tomorrow", contentType: "text/javascript" }),
  );
  await page.goto("./");
  await expectStartupError(page, "This page’s script failed: Uncaught SyntaxError");
  mishaps.length = 0;
});

test("retries a failed script and then starts", async ({ page, mishaps }) => {
  let refused = 0;
  let isBack = false;
  await page.route(/assets\/index.*\.js$/, (route) => {
    if (isBack && refused >= 2) return route.continue();
    refused += 1;
    return route.fulfill({ status: 503 });
  });
  await page.goto("./?show=all", { waitUntil: "commit" });
  await expectStartupError(page, "The page will keep trying");
  isBack = true;
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  expect(mishaps.filter((mishap) => mishap.startsWith("answer 503"))).toHaveLength(refused);
  mishaps.length = 0;
});

test("reports a sandboxed iframe that blocks its scripts", async ({ page, mishaps }) => {
  await page.route(/course\.html$/, (route) =>
    route.fulfill({ body: '<iframe sandbox="allow-scripts" src="./"></iframe>', contentType: "text/html" }),
  );
  await page.goto("./course.html");
  await expect(page.frameLocator("iframe").getByRole("alert")).toContainText("Add “allow-same-origin”");
  mishaps.length = 0;
});

test("shows a hint when the script takes too long to load", { tag: "@long" }, async ({ page }) => {
  await page.route(/assets\/index.*\.js$/, () => undefined);
  await page.goto("./", { waitUntil: "commit" });
  const late = page.getByText("This is taking longer than usual.");
  await expect(late).toBeHidden();
  await expect(late).toBeVisible();
  await page.unrouteAll();
  await openApp(page);
  await expect(late).toHaveCount(0);
});

test("says that starting took too long if the workers stay silent, and keeps the address", async ({ page }) => {
  await page.clock.install();
  // These workers start, but never answer.
  await page.addInitScript(() => {
    if (sessionStorage.getItem("wasSilent") !== null) return;
    sessionStorage.setItem("wasSilent", "yes");
    Worker.prototype.postMessage = () => undefined;
  });
  await page.goto("./?lesson=one-write");
  await expect(async () => {
    await page.clock.fastForward(RPC_TIMEOUT_MS);
    expect(await page.getByRole("heading", { name: "Starting took too long" }).isVisible()).toBe(true);
  }).toPass();
  await expect(page.getByRole("main")).not.toContainText(/browser|Chrome|event loop/);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.getByRole("region", { name: "Lesson" })).toBeVisible();
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("says that JavaScript is required and hides the loading indicator", async ({ page }) => {
    await page.goto("./");
    // Use a CSS locator, because Playwright does not search text inside <noscript>.
    await expect(page.locator("[data-boot=noscript]")).toBeVisible();
    await expect(page.locator("[data-boot=loading]")).toBeHidden();
  });
});
