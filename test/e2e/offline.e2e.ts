// The service worker: working offline, and yielding when the URL serves something else. Each test starts its own
// server.

import { createServer, type Server } from "node:http";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { createPageServer, readPageFiles } from "../../src/cli/pageServer.ts";
import { SCRIPTS_LOADED } from "../../src/host/workerMessages.ts";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { clock, dismiss, expectWorkerCount, search } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { previewFaq, startAndSearchFaq } from "./smallFaq.ts";

test.use({ loadsAhead: true });

const built = readPageFiles(
  fileURLToPath(new URL(process.env.REPLICASCOPE_DIST ?? "dist", new URL("../../", import.meta.url))),
);

let server: Server;

/** Listens on `port`, or on one that is free. Returns the page's address. */
async function listen(newServer: Server, port = 0): Promise<URL> {
  server = newServer;
  await new Promise<void>((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", resolve));
  const bound = server.address();
  if (bound === null || typeof bound === "string") throw new Error("The server has no port.");
  return new URL(`http://127.0.0.1:${bound.port}/`);
}

function serve(files: ReadonlyMap<string, Uint8Array>, port = 0): Promise<URL> {
  return listen(createPageServer(files), port);
}

async function endServer(): Promise<void> {
  if (!server.listening) return;
  const ended = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  await ended;
}

test.use({ serviceWorkers: "allow", baseURL: "http://127.0.0.1" });
test.afterEach(endServer);

/** Visits the page and waits until it is cached. */
async function visit(page: Page, address: URL): Promise<void> {
  await page.goto(address.href);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
}

test("works offline after one visit, and yields to another site served at the same URL", async ({ page }) => {
  const address = await serve(built);
  await visit(page, new URL("?show=all", address));
  await endServer();
  await page.reload();
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  await expectWorkerCount(page, 3);
  await search(page, "warm jacket for rain");

  await serve(
    new Map([["/index.html", Buffer.from("<!doctype html><title>Another page</title><link rel=icon href=data:,>")]]),
    Number(address.port),
  );
  await page.goto(address.href);
  await expect(page).toHaveTitle("Another page");
});

test("opens the server's page although the server lets browsers reuse the previous one", async ({ page }) => {
  const pageServer = createPageServer(built);
  let html = built.get("/index.html");
  // GitHub Pages sends this header with every file.
  const headers = { "Content-Type": "text/html", "Cache-Control": "max-age=600" };
  const address = await listen(
    createServer((request, response) => {
      if (request.url === "/") response.writeHead(200, headers).end(html);
      else pageServer.emit("request", request, response);
    }),
  );
  await visit(page, address);
  html = Buffer.from("<!doctype html><title>A new version</title><link rel=icon href=data:,>");
  // A reload would always revalidate.
  await page.goto("about:blank");
  await page.goto(address.href);
  await expect(page).toHaveTitle("A new version");
});

/** Simulates a new release by renaming every script in the build. */
function buildFakeUpdate(): ReadonlyMap<string, Uint8Array> {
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

test("announces an update after the lesson and applies it on reload", { tag: "@long" }, async ({ page }) => {
  const address = await serve(built);
  await visit(page, new URL("?lesson=who-leads", address));
  await endServer();
  await serve(buildFakeUpdate(), Number(address.port));
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update();
  });
  const news = page.getByText("A new version is available. Reload the page to use it.");
  const leave = page.getByRole("button", { name: "Leave the lesson" });
  await expect(leave).toBeVisible();
  const isKept = async () => {
    const { installing, waiting } = await navigator.serviceWorker.ready;
    return (await caches.keys()).length === 2 && installing === null && waiting === null;
  };
  await expect.poll(() => page.evaluate(isKept)).toBe(true);
  await expect(news).toHaveCount(0);
  await leave.click();
  await dismiss(page, "This is the default cluster.");
  await expect(news).toBeVisible();
  const first = () => page.locator("script[type=module]").getAttribute("src");
  expect(await first()).not.toContain("newer");
  // The tab can still fetch its own version's scripts, although the server no longer has them.
  const own = await first();
  await endServer();
  expect(await page.evaluate(async (script) => (await fetch(script ?? "")).ok, own)).toBe(true);
  // Even offline, a new tab or a reload opens the newest version.
  const tab = await page.context().newPage();
  await tab.goto(address.href);
  await expect(tab.getByText("Replicascope has been updated since your last visit.")).toBeVisible();
  await tab.close();
  await page.reload();
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
  expect(await first()).toContain("newer");
});

/** Records at the server, which also sees the requests of the service worker. */
function recordModelDownloads(): readonly string[] {
  const downloads: string[] = [];
  server.on("request", ({ method, url = "" }) => {
    if (method === "GET" && /model|\.wasm$/.test(url)) downloads.push(url);
  });
  return downloads;
}

test("downloads neither the model nor its runtime for a visit or a search by words", async ({ page }) => {
  const address = await serve(built);
  const downloads = recordModelDownloads();
  await page.addInitScript((message) => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        this.addEventListener("message", ({ data }) => {
          if (options?.name === "reserve" && data === message) document.body.dataset.spare = "ready";
        });
      }
    };
  }, SCRIPTS_LOADED);
  await visit(page, new URL("?show=all", address));
  await expect(page.locator("body")).toHaveAttribute("data-spare", "ready");
  await startAndSearchFaq(await previewFaq(page), "Words");
  expect(downloads).toEqual([]);
});

for (const isUpdated of [false, true]) {
  const title = `keeps a model that was used for offline use${isUpdated ? ", also after an update" : ""}`;
  test(title, { tag: isUpdated ? "@long" : [] }, async ({ page, context }) => {
    test.info().skip(MODEL_SKIP_REASON !== undefined, MODEL_SKIP_REASON);
    const address = await serve(built);
    const downloads = recordModelDownloads();
    await visit(page, new URL("?show=all", address));
    await startAndSearchFaq(await previewFaq(page), "Meaning");
    expect(downloads.filter((url) => !url.endsWith(".js"))).toHaveLength(3);
    await endServer();
    if (isUpdated) {
      await serve(buildFakeUpdate(), Number(address.port));
      await page.evaluate(async () => {
        const { serviceWorker } = navigator;
        const changed = new Promise((resolve) => serviceWorker.addEventListener("controllerchange", resolve));
        await Promise.all([changed, (await serviceWorker.ready).update()]);
      });
      await endServer();
    }
    await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
    await page.reload();
    await startAndSearchFaq(await previewFaq(page), "Meaning");
  });
}
