// Locators and actions for the end-to-end tests, based on roles and accessible names. They wait for conditions and
// never sleep. A playing run's position depends on the wall clock, so tests of one assert only what holds at any
// position. All other tests keep the run paused, issue commands at known times and advance with `seekAndWait`.

import { expect, type Locator, type Page, type Worker } from "@playwright/test";
import type { Micros } from "../../src/base/units.ts";
import { linkFragment } from "../../src/data/link/link.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { SLOW_RATE } from "../../src/view/layout/timeline/playbackSpeeds.ts";
import { TAB_ID_KEY } from "../../src/view/storage/tabId.ts";

/** Opens the app and waits for the first frame. */
export async function openApp(page: Page): Promise<void> {
  await page.goto("./?show=all");
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
}

/** Builds the URL fragment for a run paused at `at`. */
export function createPausedLink(inputs: RunInputs, at: Micros, lesson?: string): string {
  return linkFragment({
    inputs,
    moment: { at, eventCount: undefined, hash: undefined },
    speed: SLOW_RATE,
    isPlaying: false,
    lesson,
    panel: "search",
    view: undefined,
    branch: undefined,
    branches: [],
  });
}

/** The default run, paused at 5.000 s. */
export const PAUSED_LINK = createPausedLink(defaultInputs(), FIRST_RUN_START_TIME);

/** Opens the default run, paused at 5.000 s. */
export async function openPaused(page: Page, address = "./?show=all"): Promise<void> {
  await page.goto(`${address}#${PAUSED_LINK}`);
  await expectPausedAtStart(page);
}

/** Resets an open page to the default run, paused at 5.000 s, without reloading. */
export async function resetToDefaultRun(page: Page): Promise<void> {
  // Make sure that no dialog or field has the keyboard focus.
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await pasteLink(page, PAUSED_LINK);
  await expectPausedAtStart(page);
}

export function isBlank(page: Page): boolean {
  return page.url() === "about:blank";
}

/** Replaces the run of an open page, and leaves its notice ready to be dismissed. */
async function pasteLink(page: Page, link: string): Promise<void> {
  await page.evaluate((fragment) => {
    // Clear the fragment first, because navigating to the same URL does nothing.
    history.replaceState(history.state, "", location.pathname + location.search);
    location.assign(`#${fragment}`);
  }, link);
  await notice(page, "Opened a shared run").waitFor();
  // The tooltip of a hovered or focused control could cover the notice.
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.querySelector<HTMLElement>(":focus")?.blur());
}

/** Opens a run's link. A page that shows the app already is not reloaded, and must have no dialog open. */
export async function openLink(page: Page, link: string): Promise<void> {
  await (isBlank(page) ? page.goto(`./#${link}`) : pasteLink(page, link));
  await dismiss(page, "Opened a shared run");
}

async function expectPausedAtStart(page: Page): Promise<void> {
  await dismiss(page, "Opened a shared run at 5.000 s.");
  await page.mouse.move(0, 0);
  await expect(clock(page)).toHaveText("5.000 s");
  await expect(playButton(page)).toBeVisible();
}

/** The Write panel has a second Play button, before the one in the footer. */
function playButton(page: Page): Locator {
  return page.getByRole("button", { name: "Play", exact: true }).last();
}

function pauseButton(page: Page): Locator {
  return page.getByRole("button", { name: "Pause", exact: true }).last();
}

function notice(page: Page, words: string): Locator {
  return page.getByRole("group", { name: "Message" }).filter({ hasText: words });
}

/** Closes the notice that says `words`. */
export async function dismiss(page: Page, words: string): Promise<void> {
  await notice(page, words).getByRole("button", { name: "Dismiss this message" }).click();
}

/** The clock of the run. */
export function clock(page: Page): Locator {
  return page.getByRole("timer", { name: "Virtual time" });
}

/** Virtual seconds on the clock. */
export async function virtualNow(page: Page): Promise<number> {
  const parts = (await clock(page).innerText()).split(":");
  return parts.reduce((total, part) => total * 60 + Number.parseFloat(part), 0);
}

/** Types a time into the clock. */
export async function goTo(page: Page, instant: string): Promise<void> {
  await page.getByRole("button", { name: "Jump to a time" }).click();
  const field = page.getByRole("textbox", { name: "Jump to time" });
  await field.fill(instant.replace(" s", ""));
  await field.press("Enter");
}

/** Seeks to a time in seconds, which must be under a minute, and waits for the clock to show it. */
export async function seekAndWait(page: Page, instant: number): Promise<void> {
  await goTo(page, instant.toFixed(3));
  await expect(clock(page)).toHaveText(`${instant.toFixed(3)} s`);
}

/** Waits until `seconds` of virtual time have passed. */
export async function waitVirtualSeconds(page: Page, seconds: number): Promise<void> {
  const until = (await virtualNow(page)) + seconds;
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(until);
}

/** Locates a replica on the stage whose state matches `words`, such as "leader". */
export function replica(page: Page, name: string, words: string | RegExp = ""): Locator {
  const state = typeof words === "string" ? words : words.source;
  return page.getByRole("button", { name: new RegExp(`^replica ${name}, ${state}`) });
}

/** All replicas on the stage. */
export function replicas(page: Page): Locator {
  return page.getByRole("button", { name: /^replica r\d/ });
}

/** The leader of the newest term. */
export function leader(page: Page): Locator {
  return replica(page, "r\\d", /leader, term/);
}

/** The parts of a replica's accessible name. */
export interface ReplicaLabel {
  readonly name: string;
  readonly term: number;
}

export async function readReplicaLabel(figure: Locator): Promise<ReplicaLabel> {
  const label = (await figure.getAttribute("aria-label")) ?? "";
  const match = /^replica (r\d).*term (\d+)/.exec(label);
  if (match === null) throw new Error(`Not the name of a replica: "${label}"`);
  return { name: match[1] ?? "", term: Number(match[2]) };
}

/** A number in a replica's box: "commit", say. */
export async function readBoxValue(figure: Locator, what: "commit" | "vectors"): Promise<number> {
  const text = await figure.innerText();
  const match = what === "commit" ? /commit ([\d,]+)/.exec(text) : /([\d,]+) vectors/.exec(text);
  return match === null ? Number.NaN : Number(match[1]?.replace(",", ""));
}

/** The names of any submenus, followed by the name of an item. */
type MenuPath = readonly (string | RegExp)[];

async function clickMenuItems(page: Page, path: MenuPath): Promise<void> {
  for (const name of path) await page.getByRole("menuitem", { name }).click();
}

/** Opens the main menu and clicks each item of `path` in turn. */
export async function chooseFromMainMenu(page: Page, ...path: MenuPath): Promise<void> {
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await clickMenuItems(page, path);
}

/** Opens a replica's context menu and chooses an action. */
export async function chooseReplicaAction(page: Page, figure: Locator, ...path: MenuPath): Promise<void> {
  await figure.click();
  await clickMenuItems(page, path);
  await expect(page.getByRole("menu")).toHaveCount(0);
}

/** Lists the page's workers by name. A worker that terminates during the query has an empty name. */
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

/** Waits until exactly `count` replica workers are running. */
export async function expectWorkerCount(page: Page, count: number): Promise<void> {
  const running = async () => (await namedWorkers(page)).filter(([name]) => /^r\d+$/.test(name)).length;
  await expect.poll(running, { message: "replica workers" }).toBe(count);
}

/** Waits until the app has prefetched everything that it needs to work offline. */
export async function waitForPrefetch(page: Page): Promise<void> {
  await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
}

/** Resizes the viewport and waits for the stage's layout to settle. */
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
  // Poll inside the page, because every failed `expect.poll` attempt builds an expensive error with a stack trace.
  await page.waitForFunction(hasSettled, undefined, { polling: 100 });
}

/** A fullscreen window cannot be resized. Call this before `goto`. */
export async function disableFullscreen(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = async () => undefined;
  });
}

/** Real speed: a virtual second takes a second. */
export async function selectRealTime(page: Page): Promise<void> {
  const list = page.getByRole("combobox", { name: "Speed presets" });
  if (await list.isVisible()) {
    await list.selectOption("real");
    await expect(list).toHaveValue("real");
    return;
  }
  const real = page.getByRole("button", { name: "real", exact: true });
  await real.click();
  await expect(real).toHaveAttribute("aria-pressed", "true");
}

/** Resumes a paused run. */
export async function play(page: Page): Promise<void> {
  await playButton(page).click();
  await expect(pauseButton(page)).toBeVisible();
}

/** Pauses the run with the space bar. */
export async function pause(page: Page): Promise<void> {
  // A newly opened run is briefly paused before it starts playing.
  await expect(pauseButton(page)).toBeVisible();
  await page.keyboard.press("Space");
  await expect(playButton(page)).toBeVisible();
}

async function waitForFrame(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(done)));
}

/** Reads the clock and run hash of a paused page once they have stopped changing. */
export async function readSettledState(page: Page): Promise<{ readonly instant: string; readonly hash: string }> {
  const read = async () => ({ instant: await clock(page).innerText(), hash: await runHash(page) });
  let shown = await read();
  let same = 0;
  await expect
    .poll(
      async () => {
        const before = shown;
        await waitForFrame(page);
        shown = await read();
        same = shown.hash === before.hash && shown.instant === before.instant ? same + 1 : 0;
        return same;
      },
      // Count frames rather than time, because a busy page can stall in the middle of a seek.
      { intervals: [0] },
    )
    .toBeGreaterThan(2);
  return shown;
}

/** Opens a side panel and returns its content. */
export async function openPanel(page: Page, name: "Search" | "Write" | "Events" | "Settings"): Promise<Locator> {
  const panel = page.getByRole("region", { name: `${name} panel` });
  if (await panel.isVisible()) return panel;
  await openViewMenu(page);
  await page.getByRole("menuitem", { name: new RegExp(`^${name}`) }).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
  return panel;
}

/** Opens the Settings panel, unfolds the sections with these titles, and returns the panel's content. */
export async function openSettings(page: Page, ...titles: readonly string[]): Promise<Locator> {
  const panel = await openPanel(page, "Settings");
  for (const name of titles) {
    const toggle = panel.getByRole("region", { name, exact: true }).getByRole("heading").getByRole("button");
    if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
  }
  return panel;
}

/** The button that shows the cluster's size, and opens the modes and N, W and R. */
export function clusterButton(page: Page): Locator {
  return page.getByRole("button", { name: /^Cluster: / });
}

export function verdict(page: Page): Locator {
  return page.getByRole("status", { name: /^Guarantees: / }).getByRole("button");
}

/** Opens the verdict's dialog and returns its counters. */
export async function openCounts(page: Page): Promise<Locator> {
  await verdict(page).click();
  return page.getByRole("region", { name: "Counts" });
}

/** Reads a counter in the verdict's dialog, and closes the dialog again. */
export async function counter(page: Page, name: "acknowledged" | "lost"): Promise<number> {
  const text = await (await openCounts(page)).innerText();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await verdict(page).blur();
  const count = (name === "lost" ? /(nothing|[\d,]+)\s+lost/ : /writes?\s+acknowledged\s+([\d,]+)/).exec(text)?.[1];
  return count === "nothing" ? 0 : Number(count?.replaceAll(",", ""));
}

/** The sentence over the stage. */
export function headline(page: Page): Locator {
  return page.getByRole("main").getByRole("heading", { level: 2 }).first();
}

/** The whole run hash. */
export async function runHash(page: Page): Promise<string> {
  const stamp = page.getByRole("button", { name: /^Copy run hash/ });
  // Only the expanded timeline shows the hash.
  await expect(page.getByRole("button", { name: "Menu", exact: true })).toBeVisible();
  const toggle = page.getByRole("button", { name: "Timeline", exact: true });
  if (!(await toggle.isVisible())) await chooseFromMainMenu(page, "Timeline");
  else if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.dispatchEvent("click");
  const label = await stamp.getAttribute("aria-label");
  return /[0-9a-f]{16}/.exec(label ?? "")?.[0] ?? "";
}

/** Sentences of the event feed, newest first. */
export async function events(page: Page): Promise<Locator> {
  const panel = await openPanel(page, "Events");
  return panel.getByRole("list", { name: "Events, newest first" }).getByRole("listitem");
}

/** Partitions the network using one of the presets of the panel or dialog. */
export async function partitionNetwork(page: Page, sides: string): Promise<void> {
  await page.keyboard.press("p");
  const panel = page
    .getByRole("region", { name: "Partition the network" })
    .or(page.getByRole("dialog", { name: "Partition the network" }));
  await panel.getByRole("button", { name: sides, exact: true }).click();
  await panel.getByRole("button", { name: "Partition the network" }).click();
  await expect(panel).toHaveCount(0);
}

/** From the default run at 5 s: isolates the leader with its clients, then kills it, and restarts it 7 s later. */
export async function causeSiteOutage(page: Page): Promise<void> {
  await partitionNetwork(page, "Leader and its clients");
  await seekAndWait(page, 7);
  await chooseReplicaAction(page, replica(page, "r1"), /^Kill/);
  await expect(replica(page, "r1", "down")).toBeVisible();
  await page.keyboard.press("h");
  await seekAndWait(page, 14);
  await chooseReplicaAction(page, replica(page, "r1"), /^Restart/);
  await seekAndWait(page, 15);
}

/** The button below the stage, which exists only during a partition. */
export function healPartitionButton(page: Page): Locator {
  return page.locator(".app-time, .embed-side, .present-footer").getByRole("button", { name: /^Heal/ });
}

/** Changes a setting that requires a new run, and confirms the dialog. */
export async function startOtherRun(page: Page, list: "Replicas" | "Dataset", choice: string): Promise<void> {
  const settings = await openSettings(page, "Run");
  const dialog = page.getByRole("dialog");
  if (list === "Replicas") {
    await settings.getByRole("button", { name: "Describe your cluster…" }).click();
    await dialog.getByRole("textbox", { name: list }).fill(choice);
    await page.keyboard.press("Enter");
  } else await settings.getByRole("combobox", { name: list }).selectOption(choice);
  await dialog.getByRole("button", { name: list === "Replicas" ? "From the beginning" : "Start new run" }).click();
  await expect(dialog).toHaveCount(0);
}

export interface ProductFormValues {
  readonly name: string;
  readonly description: string;
  readonly category: string;
  readonly price: string;
}

/** Opens and fills the Write panel's form for a new product. */
export async function fillProduct(
  panel: Locator,
  { name, description, category, price }: ProductFormValues,
): Promise<void> {
  await panel.getByRole("button", { name: "New product" }).click();
  await panel.getByRole("textbox", { name: "Name" }).fill(name);
  await panel.getByRole("textbox", { name: "Description" }).fill(description);
  await panel.getByRole("combobox", { name: "Category" }).selectOption(category);
  await panel.getByRole("textbox", { name: "Price (€)" }).fill(price);
}

/** A product that no catalogue has. */
export const SAMPLE_PRODUCT: ProductFormValues = {
  name: "Lighthouse umbrella",
  description: "A lantern in the handle, for zeppelin spotters",
  category: "Lighting",
  price: "29.90",
};

/** Locates the Write panel's row for an operation, by its client and its value, such as "€29.90". */
export function receipt(page: Page, value: string, client = "c1"): Locator {
  const request = page.getByText(new RegExp(`^${client} \\w+ ${value}$`));
  return page.getByRole("region", { name: "Writes and reads" }).getByRole("listitem").filter({ has: request });
}

/** The results table. */
export function answers(page: Page): Locator {
  return page.getByRole("table", { name: "Rank of each item in each replica’s results" });
}

/** Searches for a text and opens the table of ranks. */
export async function search(page: Page, words: string): Promise<Locator> {
  const panel = await openPanel(page, "Search");
  const field = panel.getByRole("textbox", { name: /^Search/ });
  await field.fill(words);
  await field.press("Enter");
  return await openRanks(page);
}

/** Shows the table of ranks for the query in the open search panel. */
export async function openRanks(page: Page): Promise<Locator> {
  const toggle = page.getByRole("button", { name: /^(Ranks and options|Back to the results)$/ });
  if ((await toggle.innerText()) === "Ranks and options") await toggle.click();
  await expect(answers(page)).toBeVisible();
  return answers(page);
}

/**
 * Presses `key` if a lesson is still playing up to its next stop. The check and the press are atomic, because a press
 * just after the run arrives would skip that stop. Returns true if it has pressed the key.
 */
export async function skipAhead(page: Page, key: "Enter" | "PageDown"): Promise<boolean> {
  return await page.evaluate((pressed) => {
    const buttons = [...document.querySelectorAll("button")];
    if (!buttons.some(({ textContent }) => /^Skip (ahead|to the )/.test(textContent ?? ""))) return false;
    document.activeElement?.dispatchEvent(
      new KeyboardEvent("keydown", { key: pressed, bubbles: true, cancelable: true }),
    );
    return true;
  }, key);
}

/** Steps through events until a message is in flight on `link` and has been drawn. */
export async function stepUntilMessageInFlight(page: Page, link: Locator): Promise<void> {
  for (let { hash } = await readSettledState(page); (await link.getAttribute("data-carries")) === null;) {
    await page.keyboard.press(".");
    await expect.poll(() => runHash(page), { intervals: [50] }).not.toBe(hash);
    ({ hash } = await readSettledState(page));
  }
}

/** Finds a message's screen position by moving the pointer along `link` until it hovers over one. */
export async function findMessageOnLink(
  page: Page,
  link: Locator,
): Promise<{ readonly x: number; readonly y: number }> {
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
    // Pointer moves are delivered with the next frame.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    if ((await stage.getAttribute("data-on-message")) !== null) return { x, y };
  }
  throw new Error("No message is under the pointer anywhere on the link.");
}

/** Reads the runs in IndexedDB: their action count, playhead position and serialized content. */
export function readSavedRuns(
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

/**
 * Waits until this tab's autosave holds the paused run. An earlier test may have left an identical run in another
 * autosave.
 */
export async function waitForAutosave(page: Page, actions: number): Promise<void> {
  await expect
    .poll(async () => {
      const at = Math.round((await virtualNow(page)) * 1_000);
      const own = await page.evaluate((key): unknown => history.state?.[key], TAB_ID_KEY);
      return (await readSavedRuns(page)).some(
        (run) =>
          run.id === own &&
          run.actions === actions &&
          Math.round(run.at / 1_000) === at &&
          !run.text.includes('"playing":'),
      );
    })
    .toBe(true);
}

export function viewSwitcher(page: Page): Locator {
  return page.getByRole("button", { name: /^View: / });
}

/** A phone has View under Menu. */
export async function openViewMenu(page: Page): Promise<void> {
  await expect(page.getByRole("button", { name: "Menu", exact: true })).toBeVisible();
  await ((await viewSwitcher(page).isVisible()) ? viewSwitcher(page).click() : chooseFromMainMenu(page, /^View$/));
}

/** The entry of the View switcher's open list whose name starts with `title`. */
export function viewEntry(page: Page, title: string): Locator {
  return page.getByRole("menuitemradio", { name: new RegExp(`^${title}`) });
}

export async function chooseView(page: Page, title: string): Promise<void> {
  await openViewMenu(page);
  const more = page.getByRole("menuitem", { name: "More views" });
  await expect(more).toBeVisible();
  if (!(await viewEntry(page, title).isVisible())) await more.click();
  await viewEntry(page, title).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
}
