// Tests which run the page opens with, and that no saved run is lost along the way.
import "fake-indexeddb/auto";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { nextFraction, rngStream } from "../../../../../src/base/rng.ts";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import { linkFragment } from "../../../../../src/data/link/link.ts";
import { markAllScripted } from "../../../../../src/data/scenarios/actions/scriptedCommands.ts";
import { drillLinkFragment } from "../../../../../src/drill/drillLink.ts";
import { firstPageRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_SHARDS } from "../../../../../src/model/protocol/shards/shards.ts";
import { stripContentParams } from "../../../../../src/view/ui/shared/browser/pageUrl.ts";
import {
  getInitialRunInputs,
  type InitialRun,
  openInitialRun,
  openRequestedContent,
  resolveInitialRun,
  startAutosaveAndNavigation,
} from "../../../../../src/view/ui/shell/share/initialRun.ts";
import { getRunSaver, RunSaver } from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { captureRun } from "../../../../support/captureRun.ts";
import { caseCount } from "../../../../support/cases.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";
import { lessonNamed } from "../../../../support/lessonStops.ts";

beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
  });
  vi.stubGlobal("location", { hash: "", search: "", pathname: "/" });
  vi.stubGlobal("history", { state: null, replaceState: () => undefined });
});
afterEach(() => vi.unstubAllGlobals());

const nowhere = { hash: "", search: "", pathname: "/" };
const usual = { config: firstPageRun(47), commands: [] };
const fallback = { inputs: usual, at: seconds(5) };

/** A paused page whose run contains one command. */
async function aPageWithHistory() {
  const page = await createHeadlessPage();
  await page.session.command({ kind: "crash", replicaId: replicaId(2) });
  return { page, content: await captureRun(page) };
}

/** A page whose session is at the start of `first`, as it is during startup. */
async function aPageThatBeginsWith(first: InitialRun): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await page.session.pause();
  await page.session.open(getInitialRunInputs(first), ZERO);
  return page;
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("nothing is asked for");
  return value;
}

describe("the initial run", () => {
  it("comes from a share link and reproduces its hash", async () => {
    const { content } = await aPageWithHistory();
    const address = { ...nowhere, hash: `#${linkFragment(content)}` };
    const first = present(await resolveInitialRun(address));
    expect(getInitialRunInputs(first)).toEqual(markAllScripted(content.inputs));
    const page = await aPageThatBeginsWith(first);
    const opened = vi.spyOn(page.session, "open");
    await openInitialRun(page, first, fallback);
    expect((await page.session.query("hashNow")).runHash).toBe(content.moment.hash);
    expect(page.store.getState().notice?.text).toMatch(/It matches the original exactly/);
    // Only the link's run was opened, so there is nothing to undo.
    expect(opened.mock.calls.map(([inputs]) => inputs.config)).toEqual([content.inputs.config]);
    expect(page.store.getState().undoRuns).toEqual([]);
  });

  it("rejects a link in which any branch has too many shards", async () => {
    const { content } = await aPageWithHistory();
    const large = { ...content.inputs.config, shards: { ...DEFAULT_SHARDS, count: 13 } };
    const branch = { name: "large", inputs: { ...content.inputs, config: large, commands: [] }, at: ZERO };
    const address = { ...nowhere, hash: `#${linkFragment({ ...content, branches: [branch] })}` };
    expect(await resolveInitialRun(address)).toBeUndefined();
  });

  it("comes from the scenario or seed in the query string", async () => {
    const scenario = present(await resolveInitialRun({ ...nowhere, search: "?scenario=two-am&seed=7" }));
    expect(getInitialRunInputs(scenario).config.seed).toBe(7);
    const page = await aPageThatBeginsWith(scenario);
    await openInitialRun(page, scenario, fallback);
    expect((await page.session.inputs()).inputs.config.seed).toBe(7);
    expect(page.store.getState()).toMatchObject({ scenario: { name: "two-am" }, undoRuns: [] });
    const seeded = present(await resolveInitialRun({ ...nowhere, search: "?seed=9" }));
    expect(getInitialRunInputs(seeded)).toEqual({ ...usual, config: firstPageRun(9) });
  });

  it.each([
    nowhere,
    { ...nowhere, hash: "#run=1.AAAA" },
    { ...nowhere, search: "?scenario=two-pm" },
    { ...nowhere, search: "?seed=many" },
    { ...nowhere, search: "?embed=1" },
    { ...nowhere, search: "?data=files/items.jsonl" },
  ])("is the default run when no valid run is requested: %j", async (address) => {
    expect(await resolveInitialRun(address)).toBeUndefined();
  });

  it.each([
    ["?scenario=http://[", /^“http:\/\/\[” is not a valid URL\.$/],
    ["?scenario=https://example.org/mine.json", /is on another site/],
    ["?scenario=two-pm", /two-pm/],
    ["?seed=many", /is not a whole number/],
    ["?lesson=%00", /./],
  ])("is the default run, with an explanation, for an invalid URL: %s", async (search, words) => {
    vi.stubGlobal("location", {
      hash: "",
      search,
      pathname: "/",
      origin: "http://here",
      href: `http://here/${search}`,
    });
    const address = { ...nowhere, search };
    expect(await resolveInitialRun(address)).toBeUndefined();
    const page = await createHeadlessPage();
    const opened = vi.spyOn(page.session, "open");
    await openRequestedContent(page, address);
    expect(page.store.getState().notice?.text).toMatch(words);
    expect(opened).not.toHaveBeenCalled();
  });

  it("is the default run after an unexpected error", async () => {
    const page = await createHeadlessPage();
    vi.spyOn(page.session, "open").mockRejectedValue(new Error("out of luck"));
    await openRequestedContent(page, { ...nowhere, search: "?seed=7" });
    expect(page.store.getState().notice?.text).toMatch(/out of luck/);
  });

  it("is removed from the URL when the user retries", () => {
    expect(stripContentParams("http://here/at/?scenario=http://[&embed=1&seed=7#run=1.AAAA")).toBe(
      "http://here/at/?embed=1",
    );
    expect(stripContentParams("http://here/at/")).toBe("http://here/at/");
  });

  it("is the lesson in the query string after a reload that interrupted its loading", async () => {
    aHistory();
    const { page } = await aPageWithHistory();
    const saver = await RunSaver.open(page, false);
    const scenario = lessonNamed("one-write");
    page.store.patchState({ scenario, loadingScenario: scenario });
    await saver.autosave();

    const address = { ...nowhere, search: "?lesson=one-write" };
    expect(await resolveInitialRun(address)).toBeUndefined();
    vi.stubGlobal("document", undefined);
    const reloaded = await createHeadlessPage();
    await openRequestedContent(reloaded, address);
    expect(reloaded.store.getState()).toMatchObject({
      scenario: { name: "one-write" },
      lessonProgress: { sceneIndex: 0 },
    });
  });

  it("comes from the tab's autosave, which survives if opening is cancelled", async () => {
    const { page, content } = await aPageWithHistory();
    const keeper = await RunSaver.open(page, true);
    await keeper.autosave();
    const first = present(await resolveInitialRun(nowhere));
    expect(first).toMatchObject({ kind: "former", content: { moment: content.moment } });
    const before = await keeper.storage.getRun(keeper.tab);

    const reloaded = await aPageThatBeginsWith(first);
    vi.spyOn(reloaded.session, "open").mockResolvedValueOnce(false);
    await openInitialRun(reloaded, first, fallback);
    expect((await reloaded.session.inputs()).inputs).toEqual(usual);
    await captureRun(reloaded);
    const now = await getRunSaver(reloaded);
    await now.autosave();
    expect((await now.listOtherRuns()).map(({ text }) => text)).toContain(before?.text);
  });
});

/** A fake browser history, with entry states and navigation events. */
function aHistory() {
  const entries: { state: unknown; hash: string }[] = [{ state: null, hash: "" }];
  const listeners = new EventTarget();
  let at = 0;
  const here = () => present(entries[at]);
  const arrive = (to: number) => {
    const before = here().hash;
    at = to;
    listeners.dispatchEvent(new Event("popstate"));
    if (here().hash !== before) listeners.dispatchEvent(new Event("hashchange"));
  };
  vi.stubGlobal("addEventListener", listeners.addEventListener.bind(listeners));
  vi.stubGlobal("document", new EventTarget());
  vi.stubGlobal("window", Object.assign(new EventTarget(), { document: { documentElement: undefined } }));
  vi.stubGlobal("location", {
    get hash() {
      return here().hash;
    },
    search: "",
    pathname: "/",
  });
  vi.stubGlobal("history", {
    get state() {
      return here().state;
    },
    replaceState: (state: unknown, _: string, url?: string) => {
      entries[at] = { state, hash: url === undefined ? here().hash : url.replace(/^[^#]*/, "") };
    },
  });
  return {
    follow: (hash: string) => {
      entries.splice(at + 1, entries.length, { state: null, hash });
      arrive(at + 1);
    },
    back: () => arrive(at - 1),
    forward: () => arrive(at + 1),
  };
}

it("opens a link to the drill that was pasted while the page was starting", async () => {
  const browser = aHistory();
  const page = await createHeadlessPage();
  const drillLink = drillLinkFragment([{ name: "Ours", setup: {} }]);
  browser.follow(`#${drillLink}`);
  await startAutosaveAndNavigation(page);
  const saver = await getRunSaver(page);
  saver.stop();
  await saver.autosave();
  expect(page.store.getState()).toMatchObject({ view: "drill", drillLink });
});

describe("back and forward in the browser", () => {
  it("restore each entry's run and clear old notices, however fast the user navigates", async () => {
    const browser = aHistory();
    const elsewhere = await createHeadlessPage();
    const linked = await captureRun(elsewhere);
    const { page, content: story } = await aPageWithHistory();
    await startAutosaveAndNavigation(page);
    const keeper = await getRunSaver(page);
    // Otherwise autosaves would continue in this worker's next test files, and loop forever on their fake timers.
    onTestFinished(() => keeper.stop());
    const shows = (content: typeof story) =>
      vi.waitFor(async () => expect((await page.session.query("hashNow")).runHash).toBe(content.moment.hash));
    await vi.waitFor(async () => expect(await keeper.storage.getRun(keeper.tab)).toMatchObject({ actions: 1 }));
    browser.follow(`#${linkFragment(linked)}`);
    await shows(linked);
    await vi.waitFor(() => expect(page.store.getState().notice?.text).toMatch(/^Opened a shared run/));
    browser.back();
    await shows(story);
    await vi.waitFor(() => expect(page.store.getState().notice).toBeUndefined());
    // Wait between navigations for anything from zero to about the time it takes to open a run.
    const random = rngStream(11, 1);
    for (let round = 0; round < caseCount(12, 3); round += 1) {
      for (const move of [browser.forward, browser.back, browser.forward]) {
        move();
        const pause = Math.floor(nextFraction(random) * 40);
        await new Promise((resolve) => setTimeout(resolve, pause));
      }
      await shows(linked);
      browser.back();
      await shows(story);
    }
  });
});
