// The vocabulary of the end-to-end tests: what a person sees and does, found by role and accessible name. Nothing here sleeps; it waits
// for what is meant. A run that plays is at an instant that the wall clock decides, so a test of it asks only for what holds from
// then on in every history. All other tests let the run stand, give their commands at known instants, and go on with `standAt`.

import { expect, type Locator, type Page, type Worker } from "@playwright/test";
import type { Micros } from "../../src/base/units.ts";
import { linkFragment } from "../../src/data/link/link.ts";
import { defaultInputs, OPENING } from "../../src/host/firstRun.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { SLOW_RATE } from "../../src/view/layout/timeSpeed.ts";
import { autosaveOfEntry } from "../../src/view/storage/tab.ts";
import { LINK_OPENED } from "../../src/view/ui/share/linkInAddress.ts";

/** Opens the page and waits for the first picture of the running cluster. */
export async function openApp(page: Page): Promise<void> {
  await page.goto("./?show=all");
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
}

/** The part of a link behind "#" for a run that stands at `at`. */
export function stillLink(inputs: RunInputs, at: Micros, lesson?: string): string {
  return linkFragment({
    inputs,
    place: { at, events: undefined, hash: undefined },
    speed: SLOW_RATE,
    playing: false,
    lesson,
    panel: "search",
    picture: undefined,
    branch: undefined,
    branches: [],
  });
}

const STILL = stillLink(defaultInputs(), OPENING);

/** Opens the page with the usual run, which stands at 5.000 s. */
export async function openStill(page: Page, address = "./?show=all"): Promise<void> {
  await page.goto(`${address}#${STILL}`);
  await hasOpenedStill(page);
}

/** Opens the usual run on a page that is open, by its link. The run stands at 5.000 s. */
export async function beginAnew(page: Page): Promise<void> {
  // Neither a dialog nor a field has the keyboard.
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.evaluate((link) => {
    // The address may still have this link, and the browser would then go nowhere.
    history.replaceState(history.state, "", location.pathname + location.search);
    location.assign(`#${link}`);
  }, STILL);
  // The page listens a moment after it has started, and then marks the link as opened.
  await page.waitForFunction(
    (mark) => history.state?.[mark] === true || !dispatchEvent(new HashChangeEvent("hashchange")),
    LINK_OPENED,
  );
  await hasOpenedStill(page);
}

async function hasOpenedStill(page: Page): Promise<void> {
  await dismiss(page, "The shared run, at 5.000 s.");
  await page.mouse.move(0, 0);
  await expect(clock(page)).toHaveText("5.000 s");
  await expect(playButton(page)).toBeVisible();
}

function playButton(page: Page): Locator {
  return page.getByRole("button", { name: "Play", exact: true });
}

function pauseButton(page: Page): Locator {
  return page.getByRole("button", { name: "Pause", exact: true });
}

/** Closes the notice that says `words`. */
export async function dismiss(page: Page, words: string): Promise<void> {
  const notice = page.getByRole("group", { name: "Message" }).filter({ hasText: words });
  await notice.getByRole("button", { name: "Dismiss this message" }).click();
}

/** The clock of the run. */
export function clock(page: Page): Locator {
  return page.getByRole("timer", { name: "Virtual time" });
}

/** Virtual seconds on the clock. */
export async function virtualNow(page: Page): Promise<number> {
  return Number.parseFloat(await clock(page).innerText());
}

/** Types an instant into the clock. */
export async function goTo(page: Page, instant: string): Promise<void> {
  await page.getByRole("button", { name: "Go to an instant" }).click();
  const field = page.getByRole("textbox", { name: "Go to the instant" });
  await field.fill(instant.replace(" s", ""));
  await field.press("Enter");
}

/** Takes the run to an instant in seconds of its first minute, where it stands. */
export async function standAt(page: Page, instant: number): Promise<void> {
  await goTo(page, instant.toFixed(3));
  await expect(clock(page)).toHaveText(`${instant.toFixed(3)} s`);
}

/** Waits until `seconds` of virtual time have passed. */
export async function virtualSecondsPass(page: Page, seconds: number): Promise<void> {
  const until = (await virtualNow(page)) + seconds;
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(until);
}

/** The figure of a replica on the stage, in the state that `words` describe, "leader" or /^follower/. */
export function replica(page: Page, name: string, words: string | RegExp = ""): Locator {
  const state = typeof words === "string" ? words : words.source;
  return page.getByRole("button", { name: new RegExp(`^server ${name}, ${state}`) });
}

/** All replicas on the stage. */
export function replicas(page: Page): Locator {
  return page.getByRole("button", { name: /^server r\d/ });
}

/** The leader of the newest term. */
export function leader(page: Page): Locator {
  return replica(page, "r\\d", /leader, term/);
}

/** A replica as its accessible name tells it. */
export interface Told {
  readonly name: string;
  readonly term: number;
}

/** Reads name and term of one figure. */
export async function told(figure: Locator): Promise<Told> {
  const label = (await figure.getAttribute("aria-label")) ?? "";
  const match = /^server (r\d).*term (\d+)/.exec(label);
  if (match === null) throw new Error(`Not the name of a replica: "${label}"`);
  return { name: match[1] ?? "", term: Number(match[2]) };
}

/** A number on a replica's card: "commit", say. */
export async function onCard(figure: Locator, what: "commit" | "vectors"): Promise<number> {
  const text = (await figure.textContent()) ?? "";
  const match = what === "commit" ? /commit ([\d,]+)/.exec(text) : /([\d,]+) vectors/.exec(text);
  return match === null ? Number.NaN : Number(match[1]?.replace(",", ""));
}

/** Opens a replica's menu on the stage and chooses a verb. */
export async function chooseVerb(page: Page, figure: Locator, verb: string | RegExp): Promise<void> {
  await figure.click();
  await page.getByRole("menuitem", { name: verb }).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
}

/** The page's workers by name; one that ends while it is asked has none. */
async function namedWorkers(page: Page): Promise<readonly (readonly [string, Worker])[]> {
  const nameOf = (worker: Worker) => worker.evaluate(() => self.name).catch(() => "");
  return await Promise.all(page.workers().map(async (worker) => [await nameOf(worker), worker] as const));
}

/** The worker of the replica `name`. */
export async function workerOf(page: Page, name: string): Promise<Worker> {
  const worker = new Map(await namedWorkers(page)).get(name);
  if (worker === undefined) throw new Error(`No worker of ${name}.`);
  return worker;
}

/** Waits until the browser runs so many replica workers. */
export async function workersAre(page: Page, count: number): Promise<void> {
  const running = async () => (await namedWorkers(page)).filter(([name]) => /^r\d+$/.test(name)).length;
  await expect.poll(running, { message: "replica workers" }).toBe(count);
}

/** Waits until the page has loaded ahead what it may need when the network is gone. */
export async function isLoadedAhead(page: Page): Promise<void> {
  await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
}

/** Gives the page another window, for which the stage has been laid out once a picture of it has been painted. */
export async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  const hasSettled = () => {
    const figure = document.querySelector(".stage-drawing");
    if (!(figure instanceof SVGSVGElement)) return false;
    const { width: across, height: down } = figure.viewBox.baseVal;
    const growth = Number.parseFloat(getComputedStyle(figure).getPropertyValue("--grow"));
    const fits = [across * growth - figure.clientWidth, down * growth - figure.clientHeight];
    const moves = document.getAnimations().some(({ playState }) => playState === "running");
    return !moves && fits.every((rest) => Math.abs(rest) < 1);
  };
  // The page looks by itself: each look that fails in `expect.poll` costs the runner an error with its stack and its source.
  await page.waitForFunction(hasSettled, undefined, { polling: 100 });
}

/** Keeps a presentation in its window: one that fills the screen cannot be given another size. Call it before `goto`. */
export async function stayInWindow(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = async () => undefined;
  });
}

/** Real speed: a virtual second takes a second. */
export async function goLive(page: Page): Promise<void> {
  const real = page.getByRole("button", { name: "real", exact: true });
  await real.click();
  await expect(real).toHaveAttribute("aria-pressed", "true");
}

/** Lets a run play that stands. */
export async function play(page: Page): Promise<void> {
  await playButton(page).click();
  await expect(pauseButton(page)).toBeVisible();
}

/** Stops a run that plays with the key; everything on the page stands still afterwards. */
export async function pause(page: Page): Promise<void> {
  // A run that has just been opened stands for a moment before it plays.
  await expect(pauseButton(page)).toBeVisible();
  await page.keyboard.press("Space");
  await expect(playButton(page)).toBeVisible();
}

/** Waits for the next picture that the page draws. */
async function nextPicture(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(done)));
}

/** What a paused page shows once the last picture of the way to its instant has come: its clock and run hash. */
export async function standing(page: Page): Promise<{ readonly instant: string; readonly hash: string }> {
  const read = async () => ({ instant: await clock(page).innerText(), hash: await runHash(page) });
  let shown = await read();
  let same = 0;
  await expect
    .poll(
      async () => {
        const before = shown;
        await nextPicture(page);
        shown = await read();
        same = shown.hash === before.hash && shown.instant === before.instant ? same + 1 : 0;
        return same;
      },
      // Pictures are counted and not time: a busy page may show nothing new for a while, though it is still on its way.
      { intervals: [0] },
    )
    .toBeGreaterThan(2);
  return shown;
}

/** Shows one of the side panels and gives its body. */
export async function openPanel(page: Page, name: "Search" | "Write" | "Events" | "Settings"): Promise<Locator> {
  const tab = page.getByRole("tab", { name });
  // Escape closes the panel, too.
  if (!(await tab.isVisible())) await page.keyboard.press("/");
  await tab.click();
  return page.getByRole("tabpanel", { name });
}

/** One of the counters over the stage. */
export async function counter(page: Page, name: "saved" | "lost" | "outdated" | "empty"): Promise<number> {
  const counters = page.getByRole("region", { name: "Saved and lost so far" });
  const told = counters.getByRole("button", { name: name === "lost" ? /lost/i : new RegExp(`${name}$`) });
  const label = (await told.getAttribute("aria-label")) ?? "";
  return label.startsWith("Nothing") ? 0 : Number.parseInt(label.replaceAll(",", ""), 10);
}

/** The sentence over the stage. */
export function headline(page: Page): Locator {
  return page.getByRole("main").getByRole("heading", { level: 2 }).first();
}

/** The whole run hash. */
export async function runHash(page: Page): Promise<string> {
  const stamp = page.getByRole("button", { name: /^Run hash/ });
  // The first screen has none: it comes with everything else.
  if (!(await stamp.isVisible())) await page.keyboard.press("i");
  const label = await stamp.getAttribute("aria-label");
  return /[0-9a-f]{16}/.exec(label ?? "")?.[0] ?? "";
}

/** Sentences of the event feed, newest first. */
export async function events(page: Page): Promise<Locator> {
  const panel = await openPanel(page, "Events");
  return panel.getByRole("list", { name: "Events, newest first" }).getByRole("listitem");
}

/** Cuts the network by the dialog: one of its ready-made sides. */
export async function cutNetwork(page: Page, sides: string): Promise<void> {
  await page.keyboard.press("p");
  const dialog = page.getByRole("dialog", { name: "Cut the network" });
  await dialog.getByRole("button", { name: sides, exact: true }).click();
  await dialog.getByRole("button", { name: "Cut the network" }).click();
  await expect(dialog).toHaveCount(0);
}

/** The tag on the wall, which takes it down. */
export function wall(page: Page): Locator {
  return page.getByRole("button", { name: /^Heal\b.*network cut/ });
}

/** Proposes another run by a list of the settings, and confirms it. */
export async function startOtherRun(page: Page, list: "Replicas" | "Data set", choice: string): Promise<void> {
  const settings = await openPanel(page, "Settings");
  await settings.getByRole("combobox", { name: list }).selectOption(choice);
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: list === "Replicas" ? "From the beginning" : "Start it" }).click();
  await expect(dialog).toHaveCount(0);
}

/** What a person types for a product. */
export interface ProductWords {
  readonly name: string;
  readonly description: string;
  readonly category: string;
  readonly price: string;
}

/** Fills the form of the write panel. */
export async function fillProduct(panel: Locator, { name, description, category, price }: ProductWords): Promise<void> {
  await panel.getByRole("textbox", { name: "Name" }).fill(name);
  await panel.getByRole("textbox", { name: "Description" }).fill(description);
  await panel.getByRole("combobox", { name: "Category" }).selectOption(category);
  await panel.getByRole("textbox", { name: "Price, €" }).fill(price);
}

/** A product that no catalogue has. */
export const lanternUmbrella: ProductWords = {
  name: "Lighthouse umbrella",
  description: "A lantern in the handle, for zeppelin spotters",
  category: "Lighting",
  price: "29.90",
};

/** The receipt of what was asked, "puts Lighthouse umbrella". */
export function receipt(page: Page, asked: string): Locator {
  return page.getByRole("region", { name: "Receipts" }).getByRole("listitem").filter({ hasText: asked });
}

/** The table of answers. */
export function answers(page: Page): Locator {
  return page.getByRole("table", { name: "Rank of each item in the answer of each replica" });
}

/** Asks in words, and waits for the answers. */
export async function search(page: Page, words: string): Promise<Locator> {
  const panel = await openPanel(page, "Search");
  const field = panel.getByRole("textbox", { name: /^Search/ });
  await field.fill(words);
  await field.press("Enter");
  await expect(answers(page)).toBeVisible();
  return answers(page);
}

/**
 * Presses `key` if a lesson is still on its way to a stop. Look and press are one step of the page: a press that came after the run had
 * arrived by itself would leave that stop.
 */
export async function skipAhead(page: Page, key: "Enter" | "PageDown"): Promise<void> {
  await page.evaluate((pressed) => {
    const buttons = [...document.querySelectorAll("button")];
    if (!buttons.some(({ textContent }) => /^Skip (ahead|to the )/.test(textContent ?? ""))) return;
    document.activeElement?.dispatchEvent(
      new KeyboardEvent("keydown", { key: pressed, bubbles: true, cancelable: true }),
    );
  }, key);
}

/** Steps event by event until a link of the stage carries something, and the picture shows the last step. */
export async function stepUntilUnderWay(page: Page, link: Locator): Promise<void> {
  for (let { hash } = await standing(page); (await link.getAttribute("data-carries")) === null; ) {
    await page.keyboard.press(".");
    await expect.poll(() => runHash(page), { intervals: [50] }).not.toBe(hash);
    ({ hash } = await standing(page));
  }
}

/** Where on the page a message stands on `link`: found as a person does, by what the pointer says. */
export async function messageOn(page: Page, link: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const stage = page.getByRole("group", { name: /^Cluster of/ });
  const points = await link.locator(".stage-link-hit").evaluate((path) => {
    if (!(path instanceof SVGPathElement)) return [];
    const matrix = path.getScreenCTM();
    const length = path.getTotalLength();
    return Array.from({ length: 31 }, (_, at) => {
      const { x, y } = path.getPointAtLength((length * at) / 30).matrixTransform(matrix ?? undefined);
      return { x, y };
    });
  });
  for (const { x, y } of points) {
    await page.mouse.move(x, y);
    // The browser tells of a move with its next picture.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    if ((await stage.getAttribute("data-on-message")) !== null) return { x, y };
  }
  throw new Error("No message is under the pointer anywhere on the link.");
}

/** The autosaves of this origin: how much was done, where they stand, and the run in the scenario format. */
export function kept(
  page: Page,
): Promise<readonly { readonly id: string; readonly actions: number; readonly at: number; readonly text: string }[]> {
  return page.evaluate(
    () =>
      new Promise((resolve, reject) => {
        const opening = indexedDB.open("replicascope");
        opening.onerror = () => reject(opening.error);
        opening.onsuccess = () => {
          const database = opening.result;
          if (!database.objectStoreNames.contains("runs")) return resolve([]);
          const reading = database.transaction("runs").objectStore("runs").getAll();
          reading.onsuccess = () => {
            database.close();
            resolve(reading.result);
          };
          return undefined;
        };
      }),
  );
}

/** Waits until the run as it stands, paused, is in the autosave of this tab. An earlier test may have left its like in another one. */
export async function isKept(page: Page, actions: number): Promise<void> {
  await expect
    .poll(async () => {
      const at = Math.round(Number.parseFloat(await clock(page).innerText()) * 1_000);
      const own = autosaveOfEntry(await page.evaluate((): unknown => history.state));
      return (await kept(page)).some(
        (run) =>
          run.id === own &&
          run.actions === actions &&
          Math.round(run.at / 1_000) === at &&
          !run.text.includes('"playing":'),
      );
    })
    .toBe(true);
}
