// Playwright fixtures that fail a test on any unexpected console error (including CSP violations), exception, HTTP
// status of 400 or above, or third-party request.

import { type BrowserContext, test as base, expect, type Page } from "@playwright/test";
import { NOTICE_DURATION_MS } from "../../src/view/store/notices/noticeState.ts";
import { isBlank, openPaused, play, resetToDefaultRun } from "./appDriver.ts";

export { expect };

const CALL_DELAY_MS = Number(process.env.REPLICASCOPE_CALL_DELAY_MS ?? 0);

interface ErrorWatcher {
  readonly mishaps: string[];
  /** Starts recording the errors on `page` in `mishaps`. */
  readonly over: (page: Page) => void;
}

interface Fixtures {
  /** Whether the app prefetches its lazy scripts when idle, which is a third of the cost of opening it. */
  readonly loadsAhead: boolean;
  readonly watch: ErrorWatcher;
  readonly mishaps: string[];
  /**
   * A page shared by the tests of one file, because opening it costs more than most tests do. It is blank for the first
   * test, and otherwise as the previous test left it.
   */
  readonly sharedPage: Page;
  /** The shared page with a new run paused at 5.000 s. Fields, theme and viewport are not reset. */
  readonly still: Page;
  /** That page with its run playing in slow motion. */
  readonly visit: Page;
  /** A blank page in a separate browser context. */
  readonly otherUserPage: Page;
}

interface WorkerFixtures {
  readonly visits: SharedPage;
}

/** Holds the page shared by one file's tests. After a failure, the next test gets a new page. */
class SharedPage {
  #open: { readonly file: string; readonly page: Page } | undefined;

  of(file: string): Page | undefined {
    return this.#open?.file === file ? this.#open.page : undefined;
  }

  /** Closes another file's page, which would keep using the CPU. */
  async leaveFor(file: string): Promise<void> {
    if (this.#open?.file !== file) await this.end();
  }

  keep(file: string, page: Page): void {
    this.#open = { file, page };
  }

  async end(): Promise<void> {
    await this.#open?.page.context().close();
    this.#open = undefined;
  }
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  loadsAhead: [false, { option: true }],
  watch: [
    async ({ baseURL }, use) => {
      const mishaps: string[] = [];
      let isOver = false;
      const note = (mishap: string) => {
        if (!isOver) mishaps.push(mishap);
      };
      await use({ mishaps, over: (page) => recordPageErrors(page, baseURL, note) });
      isOver = true;
      expect(mishaps).toEqual([]);
    },
    { auto: true },
  ],
  mishaps: async ({ watch }, use) => use(watch.mishaps),
  page: async ({ context, page, loadsAhead, visits, watch }, use, { file }) => {
    await visits.leaveFor(file);
    await prepareBrowserContext(context, loadsAhead);
    watch.over(page);
    await use(page);
  },
  visits: [
    async ({ browser }, use) => {
      const visits = new SharedPage();
      await use(visits);
      if (browser.isConnected()) await visits.end();
    },
    { scope: "worker" },
  ],
  sharedPage: async ({ browser, visits, watch }, use, { file }) => {
    await visits.leaveFor(file);
    const open = visits.of(file);
    const page = open ?? (await (await browser.newContext()).newPage());
    watch.over(page);
    if (open === undefined) {
      await prepareBrowserContext(page.context(), false);
      visits.keep(file, page);
    }
    await use(page);
  },
  still: async ({ sharedPage }, use) => {
    await (isBlank(sharedPage) ? openPaused(sharedPage) : resetToDefaultRun(sharedPage));
    await use(sharedPage);
  },
  visit: async ({ still }, use) => {
    await play(still);
    await use(still);
  },
  otherUserPage: async ({ browser, watch }, use) => {
    const context = await browser.newContext();
    await prepareBrowserContext(context, false);
    const page = await context.newPage();
    watch.over(page);
    await use(page);
    await context.close();
  },
});

function recordPageErrors(page: Page, baseURL: string | undefined, note: (mishap: string) => void): void {
  page.on("console", (message) => {
    if (message.type() === "error") note(`console: ${message.text()}`);
  });
  page.on("pageerror", (error) => note(`exception: ${error.message}`));
  page.on("response", (response) => {
    if (response.status() >= 400) note(`answer ${response.status()}: ${response.url()}`);
  });
  page.on("request", (request) => {
    if (!isOnSite(request.url(), baseURL)) note(`request that leaves the site: ${request.url()}`);
  });
}

/** Disables timers and background work that the tests do not need. */
export async function prepareBrowserContext(context: BrowserContext, loadsAhead: boolean): Promise<void> {
  await context.addInitScript(holdNotices, NOTICE_DURATION_MS);
  await context.addInitScript(throttleAnimationFrames);
  if (!loadsAhead) await context.addInitScript(disableIdleCallbacks);
  if (CALL_DELAY_MS > 0) await context.addInitScript(delayWorkerCalls, CALL_DELAY_MS);
}

/** Holds up every fourth call to a worker, and the calls behind it, as a busy machine does now and then. */
function delayWorkerCalls(delay: number): void {
  const queues = new WeakMap<MessagePort, Promise<void>>();
  let calls = 0;
  MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
    apply: (post, port, given) => {
      // React's scheduler uses a port too.
      if (given[0]?.type !== "APPLY") return Reflect.apply(post, port, given);
      calls += 1;
      const wait = calls % 4 === 0 ? new Promise((resolve) => setTimeout(resolve, delay)) : undefined;
      const sent = Promise.all([queues.get(port), wait]).then(() => Reflect.apply(post, port, given));
      queues.set(port, sent);
    },
  });
}

/** Stops notifications from expiring, because on a slow machine they could vanish before a test reads them. */
function holdNotices(stay: number): void {
  window.setTimeout = new Proxy(window.setTimeout, {
    apply: (wait, _, given) => (given[1] === stay ? 0 : Reflect.apply(wait, window, given)),
  });
}

/** Limits drawing to ten frames per second, because it dominates CPU use without a GPU. */
function throttleAnimationFrames(): void {
  const nextPicture = window.requestAnimationFrame.bind(window);
  const waiting = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let isDue = false;
  const drawAll = (now: number) => {
    isDue = false;
    for (const [id, draw] of [...waiting]) {
      try {
        if (waiting.delete(id)) draw(now);
      } catch (error) {
        reportError(error);
      }
    }
  };
  window.requestAnimationFrame = (draw) => {
    if (!isDue) setTimeout(() => nextPicture(drawAll), 90);
    isDue = true;
    lastId += 1;
    waiting.set(lastId, draw);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);
}

function disableIdleCallbacks(): void {
  window.requestIdleCallback = () => 0;
}

function isOnSite(address: string, baseURL: string | undefined): boolean {
  return /^(data|blob):/.test(address) || (baseURL !== undefined && address.startsWith(baseURL));
}
