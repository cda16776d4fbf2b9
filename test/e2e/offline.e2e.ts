// The page when its server is gone, and when something else is served at its address. Each test has a server of its own to end.

import type { Server } from "node:http";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { pageFiles, pageServer } from "../../src/lab/pageServer.ts";
import { clock, dismiss, search, workersAre } from "./app.ts";
import { expect, test } from "./page.ts";

test.use({ loadsAhead: true });

const built = pageFiles(
  fileURLToPath(new URL(process.env.REPLICASCOPE_DIST ?? "dist", new URL("../../", import.meta.url))),
);

let server: Server;

/** Serves `files` on `port`, or on one that is free. Returns the page's address. */
async function serve(files: ReadonlyMap<string, Uint8Array>, port = 0): Promise<URL> {
  server = pageServer(files);
  await new Promise<void>((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", resolve));
  const bound = server.address();
  if (bound === null || typeof bound === "string") throw new Error("The server has no port.");
  return new URL(`http://127.0.0.1:${bound.port}/`);
}

async function endServer(): Promise<void> {
  if (!server.listening) return;
  const ended = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  await ended;
}

test.use({ serviceWorkers: "allow", baseURL: "http://127.0.0.1" });
test.afterEach(endServer);

/** Visits the page until the browser has all of it. */
async function visit(page: Page, address: URL): Promise<void> {
  await page.goto(address.href);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
}

test("the page works without its server after one visit, and gives way to what is served there later", async ({
  page,
}) => {
  const address = await serve(built);
  await visit(page, new URL("?show=all", address));
  await endServer();
  await page.reload();
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  await workersAre(page, 3);
  await search(page, "warm jacket for rain");

  await serve(
    new Map([["/index.html", Buffer.from("<!doctype html><title>Another page</title><link rel=icon href=data:,>")]]),
    Number(address.port),
  );
  await page.goto(address.href);
  await expect(page).toHaveTitle("Another page");
});

/** The build as another version: all its scripts have other names, and so nothing of it leads to those of before. */
function newerVersion(): ReadonlyMap<string, Uint8Array> {
  const scripts = [...built.keys()].flatMap((path) => /^\/assets\/(.+\.js)$/.exec(path)?.[1] ?? []);
  const names = new RegExp(scripts.join("|"), "g");
  const renamed = (text: string) => text.replace(names, "newer-$&").replace('VERSION = "', 'VERSION = "newer');
  const isText = (path: string) => /\.(js|html)$/.test(path);
  return new Map(
    [...built].map(([path, bytes]) => [
      renamed(path),
      isText(path) ? Buffer.from(renamed(Buffer.from(bytes).toString())) : bytes,
    ]),
  );
}

test("a newer version is told of after the lesson, and taken when the page is loaded again", { tag: "@long" }, async ({
  page,
}) => {
  const address = await serve(built);
  await visit(page, new URL("?lesson=who-leads", address));
  await endServer();
  await serve(newerVersion(), Number(address.port));
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update();
  });
  const news = page.getByText("A newer version is there. This tab keeps its own until you load it again.");
  const leave = page.getByRole("button", { name: "Leave the lesson" });
  await expect(leave).toBeVisible();
  const isKept = async () => {
    const { installing, waiting } = await navigator.serviceWorker.ready;
    return (await caches.keys()).length === 2 && installing === null && waiting === null;
  };
  await expect.poll(() => page.evaluate(isKept)).toBe(true);
  await expect(news).toHaveCount(0);
  await leave.click();
  await dismiss(page, "This is the plain cluster.");
  await expect(news).toBeVisible();
  const first = () => page.locator("script[type=module]").getAttribute("src");
  expect(await first()).not.toContain("newer");
  // Its own scripts are still to be had, though the server has them no more.
  const own = await first();
  await endServer();
  expect(await page.evaluate(async (script) => (await fetch(script ?? "")).ok, own)).toBe(true);
  // Without the server too, the newest version is what opens, in another tab and in this one.
  const tab = await page.context().newPage();
  await tab.goto(address.href);
  await expect(tab.getByText("This is a newer Replicascope than at your last visit.")).toBeVisible();
  await tab.close();
  await page.reload();
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  expect(await first()).toContain("newer");
});
