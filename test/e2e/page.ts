// The page as the end-to-end tests get it: whatever goes wrong on it without being asked for fails the test. Errors in the console
// (a breach of the content security policy among them), exceptions, answers of 400 and above, requests that leave the site.

import { type BrowserContext, test as base, expect, type Page } from "@playwright/test";
import { NOTICE_STAYS } from "../../src/view/store/interfaceState.ts";
import { beginAnew, openStill, play } from "./app.ts";

export { expect };

interface Watch {
  readonly mishaps: string[];
  /** Notes from now on whatever goes wrong on `page`. */
  readonly over: (page: Page) => void;
}

interface Fixtures {
  /** Whether the page loads ahead, in idle time, all scripts that it may need later: a third of what opening it costs. */
  readonly loadsAhead: boolean;
  readonly watch: Watch;
  readonly mishaps: string[];
  /**
   * The page of all tests of a file that ask for it, for those that look at one thing each: to open it costs more than most of them. Its
   * run begins anew with each test and stands at 5.000 s. Fields, theme and window stay as the last test left them.
   */
  readonly still: Page;
  /** That page with its run playing in slow motion. */
  readonly visit: Page;
  /** An empty page in another browser, which knows nothing of this one. */
  readonly elsewhere: Page;
}

interface OfWorker {
  readonly visits: Visits;
}

/** The page that is open for the tests of one file. After a failure the next test gets another. */
class Visits {
  #open: { readonly file: string; readonly page: Page } | undefined;

  of(file: string): Page | undefined {
    return this.#open?.file === file ? this.#open.page : undefined;
  }

  /** Closes the page of another file than `file`, which would go on using the processor. */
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

export const test = base.extend<Fixtures, OfWorker>({
  loadsAhead: [false, { option: true }],
  watch: [
    async ({ baseURL }, use) => {
      const mishaps: string[] = [];
      let isOver = false;
      const note = (mishap: string) => {
        if (!isOver) mishaps.push(mishap);
      };
      await use({ mishaps, over: (page) => noteMishaps(page, baseURL, note) });
      isOver = true;
      expect(mishaps).toEqual([]);
    },
    { auto: true },
  ],
  mishaps: async ({ watch }, use) => use(watch.mishaps),
  page: async ({ context, page, loadsAhead, visits, watch }, use, { file }) => {
    await visits.leaveFor(file);
    await prepare(context, loadsAhead);
    watch.over(page);
    await use(page);
  },
  visits: [
    async ({ browser }, use) => {
      const visits = new Visits();
      await use(visits);
      if (browser.isConnected()) await visits.end();
    },
    { scope: "worker" },
  ],
  still: async ({ browser, visits, watch }, use, { file }) => {
    await visits.leaveFor(file);
    const open = visits.of(file);
    const page = open ?? (await (await browser.newContext()).newPage());
    watch.over(page);
    if (open === undefined) {
      await prepare(page.context(), false);
      visits.keep(file, page);
      await openStill(page);
    } else await beginAnew(page);
    await use(page);
  },
  visit: async ({ still }, use) => {
    await play(still);
    await use(still);
  },
  elsewhere: async ({ browser, watch }, use) => {
    const context = await browser.newContext();
    await prepare(context, false);
    const page = await context.newPage();
    watch.over(page);
    await use(page);
    await context.close();
  },
});

function noteMishaps(page: Page, baseURL: string | undefined, note: (mishap: string) => void): void {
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

/** Spares the pages of `context` the work that no test looks at. */
export async function prepare(context: BrowserContext, loadsAhead: boolean): Promise<void> {
  await context.addInitScript(holdNotices, NOTICE_STAYS);
  await context.addInitScript(drawLess);
  if (!loadsAhead) await context.addInitScript(neverBeIdle);
}

/** A notice stays until it is dismissed or replaced: on a slow machine it would go by itself before a test has read it. */
function holdNotices(stay: number): void {
  window.setTimeout = new Proxy(window.setTimeout, {
    apply: (wait, _, given) => (given[1] === stay ? 0 : Reflect.apply(wait, window, given)),
  });
}

/** Without a graphics card drawing takes more of the processor than all else on the page: ten pictures a second are enough for a test. */
function drawLess(): void {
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

/** What waits for idle time waits for good. */
function neverBeIdle(): void {
  window.requestIdleCallback = () => 0;
}

function isOnSite(address: string, baseURL: string | undefined): boolean {
  return /^(data|blob):/.test(address) || (baseURL !== undefined && address.startsWith(baseURL));
}
