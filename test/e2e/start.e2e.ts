// A page that cannot start says so within ten seconds, in words that name what is wrong.

import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { clock, openApp } from "./app.ts";
import { expect, test } from "./page.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const dist = resolve(root, process.env.REPLICASCOPE_DIST ?? "dist");

async function says(page: Page, words: string): Promise<void> {
  await expect(page.getByRole("alert")).toContainText(words);
  await expect(page.getByText("The cluster could not be started")).toBeVisible();
}

test("opened as a file", async ({ page, mishaps }) => {
  await page.goto(pathToFileURL(join(dist, "index.html")).href);
  await says(page, "This page was opened as a file");
  mishaps.length = 0;
});

test("from a server that names no type for scripts", async ({ page, mishaps }) => {
  await page.route(/\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-type": "application/octet-stream" } });
  });
  await page.goto("./");
  await says(page, "the server does not send scripts as “text/javascript”");
  mishaps.length = 0;
});

test("in a browser that knows no modules", async ({ page, mishaps }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(HTMLScriptElement.prototype, "noModule");
  });
  await page.route(/assets\/index.*\.js$/, (route) => route.fulfill({ body: "", contentType: "text/javascript" }));
  await page.goto("./");
  await says(page, "This browser is too old");
  mishaps.length = 0;
});

test("in a browser that does not understand the script", async ({ page, mishaps }) => {
  await page.route(/assets\/index.*\.js$/, (route) =>
    route.fulfill({ body: "a syntax of tomorrow", contentType: "text/javascript" }),
  );
  await page.goto("./");
  await says(page, "The script of this page stopped: Uncaught SyntaxError");
  mishaps.length = 0;
});

test("a script that did not arrive is asked for again, and the page starts", async ({ page, mishaps }) => {
  let refused = 0;
  let isBack = false;
  await page.route(/assets\/index.*\.js$/, (route) => {
    if (isBack && refused >= 2) return route.continue();
    refused += 1;
    return route.fulfill({ status: 503 });
  });
  await page.goto("./?show=all", { waitUntil: "commit" });
  await says(page, "The page asks for it again");
  isBack = true;
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  expect(mishaps.filter((mishap) => mishap.startsWith("answer 503"))).toHaveLength(refused);
  mishaps.length = 0;
});

test("in a frame that keeps it from its own scripts", async ({ page, mishaps }) => {
  await page.route(/course\.html$/, (route) =>
    route.fulfill({ body: '<iframe sandbox="allow-scripts" src="./"></iframe>', contentType: "text/html" }),
  );
  await page.goto("./course.html");
  await expect(page.frameLocator("iframe").getByRole("alert")).toContainText("has to allow “allow-same-origin”");
  mishaps.length = 0;
});

test("when the script does not come to an end", { tag: "@long" }, async ({ page }) => {
  await page.route(/assets\/index.*\.js$/, () => undefined);
  await page.goto("./", { waitUntil: "commit" });
  const late = page.getByText("This takes longer than usual.");
  await expect(late).toBeHidden();
  await expect(late).toBeVisible();
  await page.unrouteAll();
  await openApp(page);
  await expect(late).toHaveCount(0);
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("says that it needs JavaScript, and shows no loading picture that never ends", async ({ page }) => {
    await page.goto("./");
    // Found by its mark: Playwright looks for no text inside <noscript>.
    await expect(page.locator("[data-boot=noscript]")).toBeVisible();
    await expect(page.locator("[data-boot=loading]")).toBeHidden();
  });
});
