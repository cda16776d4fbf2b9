// What a page opens with: what is asked for, if it is whole, and from its beginning; nothing that was kept is lost.
import "fake-indexeddb/auto";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { nextFraction, rngStream } from "../../../../src/base/rng.ts";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { linkFragment } from "../../../../src/data/link/link.ts";
import { asScript } from "../../../../src/data/scenarios/script.ts";
import { MODEL_VERSION, usualRun } from "../../../../src/model/protocol/config.ts";
import { DEFAULT_SHARDS } from "../../../../src/model/protocol/shards.ts";
import { plainAddress } from "../../../../src/view/ui/ownAddress.ts";
import { browserStorage, Keeper, keeperOf } from "../../../../src/view/ui/share/keeper.ts";
import {
  type FirstRun,
  firstRunIn,
  inputsOfFirst,
  openAtStart,
  openFirst,
  startKeeping,
} from "../../../../src/view/ui/share/opening.ts";
import { contentAtRest } from "../../../../src/view/ui/share/runContent.ts";
import { cases } from "../../../support/cases.ts";
import { type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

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
const usual = { modelVersion: MODEL_VERSION, config: usualRun(47), commands: [] };

/** A page in which something was done, at rest. */
async function aPageWithHistory() {
  const page = await pictureLessPage();
  await page.session.command({ kind: "crash", replicaId: replicaId(2) });
  return { page, ...(await contentAtRest(page)) };
}

/** A page whose session stands at the beginning of `first`, as the composition root opens it. */
async function aPageThatBeginsWith(first: FirstRun): Promise<PictureLessPage> {
  const page = await pictureLessPage();
  await page.session.pause();
  await page.session.open(inputsOfFirst(first), ZERO);
  return page;
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("nothing is asked for");
  return value;
}

describe("what a page opens with", () => {
  it("is the run of a link, with its hash, from its beginning", async () => {
    const { content } = await aPageWithHistory();
    const address = { ...nowhere, hash: `#${linkFragment(content)}` };
    const first = present(await firstRunIn(address));
    expect(inputsOfFirst(first)).toEqual(asScript(content.inputs));
    const page = await aPageThatBeginsWith(first);
    const opened = vi.spyOn(page.session, "open");
    await openFirst(page, first, () => Promise.reject(new Error("the usual run is not asked for")));
    expect((await page.session.ask("hashNow")).runHash).toBe(content.place.hash);
    expect(page.store.getState().notice?.text).toMatch(/It is exactly as it was sent to you/);
    // No run but that of the link, and nothing to bring back.
    expect(opened.mock.calls.map(([inputs]) => inputs.config)).toEqual([content.inputs.config]);
    expect(page.store.getState().undoRuns).toEqual([]);
  });

  it("is no link of which one branch is a store too large for the page", async () => {
    const { content } = await aPageWithHistory();
    const large = { ...content.inputs.config, shards: { ...DEFAULT_SHARDS, count: 13 } };
    const branch = { name: "large", inputs: { ...content.inputs, config: large, commands: [] }, at: ZERO };
    const address = { ...nowhere, hash: `#${linkFragment({ ...content, branches: [branch] })}` };
    expect(await firstRunIn(address)).toBeUndefined();
  });

  it("is the lesson or the seed in the query", async () => {
    const lesson = present(await firstRunIn({ ...nowhere, search: "?scenario=two-am&seed=7" }));
    expect(inputsOfFirst(lesson).config.seed).toBe(7);
    const page = await aPageThatBeginsWith(lesson);
    await openFirst(page, lesson, () => Promise.reject(new Error("the usual run is not asked for")));
    expect(page.store.getState()).toMatchObject({ lesson: { name: "two-am" }, undoRuns: [] });
    const seeded = present(await firstRunIn({ ...nowhere, search: "?seed=9" }));
    expect(inputsOfFirst(seeded)).toEqual({ ...usual, config: usualRun(9) });
  });

  it.each([
    nowhere,
    { ...nowhere, hash: "#run=1.AAAA" },
    { ...nowhere, search: "?scenario=two-pm" },
    { ...nowhere, search: "?seed=many" },
    { ...nowhere, search: "?embed=1" },
    { ...nowhere, search: "?data=files/items.jsonl" },
  ])("is nothing else than usual where nothing is asked for, or it is wrong: %j", async (address) => {
    expect(await firstRunIn(address)).toBeUndefined();
  });

  it.each([
    ["?scenario=http://[", /^“http:\/\/\[” is no address\.$/],
    ["?scenario=https://example.org/mine.json", /is on another site/],
    ["?scenario=two-pm", /two-pm/],
    ["?seed=many", /is not a whole number/],
    ["?lesson=%00", /./],
  ])("is the usual run where the address cannot be opened, and one sentence says why: %s", async (search, words) => {
    vi.stubGlobal("location", {
      hash: "",
      search,
      pathname: "/",
      origin: "http://here",
      href: `http://here/${search}`,
    });
    const address = { ...nowhere, search };
    expect(await firstRunIn(address)).toBeUndefined();
    const page = await pictureLessPage();
    const opened = vi.spyOn(page.session, "open");
    await openAtStart(page, address);
    expect(page.store.getState().notice?.text).toMatch(words);
    expect(opened).not.toHaveBeenCalled();
  });

  it("is the usual run where opening fails in a way that nobody thought of", async () => {
    const page = await pictureLessPage();
    vi.spyOn(page.session, "open").mockRejectedValue(new Error("out of luck"));
    await openAtStart(page, { ...nowhere, search: "?seed=7" });
    expect(page.store.getState().notice?.text).toMatch(/out of luck/);
  });

  it("is not asked for again when a person tries again", () => {
    expect(plainAddress("http://here/at/?scenario=http://[&embed=1&seed=7#run=1.AAAA")).toBe("http://here/at/?embed=1");
    expect(plainAddress("http://here/at/")).toBe("http://here/at/");
  });

  it("is the run that the tab had; given up, that stays kept as it was", async () => {
    const { page, content } = await aPageWithHistory();
    const keeper = await Keeper.open(page, true, browserStorage());
    await keeper.autosave();
    const first = present(await firstRunIn(nowhere));
    expect(first).toMatchObject({ kind: "former", content: { place: content.place } });
    const before = await keeper.runs.get(keeper.tab);

    const reloaded = await aPageThatBeginsWith(first);
    vi.spyOn(reloaded.session, "open").mockResolvedValueOnce(false);
    const openUsual = vi.fn(async () => {
      await reloaded.session.open(usual, seconds(5));
    });
    await openFirst(reloaded, first, openUsual);
    expect(openUsual).toHaveBeenCalledOnce();
    await contentAtRest(reloaded);
    // What is kept from now on is kept elsewhere.
    const now = await keeperOf(reloaded);
    await now.autosave();
    expect(now.tab).not.toBe(keeper.tab);
    expect(await keeper.runs.get(keeper.tab)).toEqual(before);
  });
});

/** The browser's history as a page meets it: entries with a state, and the events of going from one to another. */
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

describe("back and forward in the browser", () => {
  it("come to the run of each entry and to nothing that was said of another, however quickly they follow", async () => {
    const browser = aHistory();
    const elsewhere = await pictureLessPage();
    const { content: linked } = await contentAtRest(elsewhere);
    const { page, content: story } = await aPageWithHistory();
    await startKeeping(page);
    const keeper = await keeperOf(page);
    // Autosaves would go on in the next files of this worker, and on their fake timers without end.
    onTestFinished(() => keeper.stop());
    const shows = (content: typeof story) =>
      vi.waitFor(async () => expect((await page.session.ask("hashNow")).runHash).toBe(content.place.hash));
    await vi.waitFor(async () => expect(await keeper.runs.get(keeper.tab)).toMatchObject({ actions: 1 }));
    browser.follow(`#${linkFragment(linked)}`);
    await shows(linked);
    await vi.waitFor(() => expect(page.store.getState().notice?.text).toMatch(/^The shared run/));
    browser.back();
    await shows(story);
    await vi.waitFor(() => expect(page.store.getState().notice).toBeUndefined());
    // From nothing between two moves to about as long as opening a run takes.
    const random = rngStream(11, 1);
    for (let round = 0; round < cases(12, 3); round += 1) {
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
