/** The cost of moving a number, for each lesson that has one, in a built page. */
import { resolve } from "node:path";
import type { Page } from "playwright-core";
import { chapterFile, chapterNames } from "../../src/data/course/course.ts";
import { withBrowser } from "./browser.ts";
import { calibrate, type Figure } from "./measure.ts";
import { taskSeconds } from "./page.ts";
import { builtFolder } from "./servers.ts";
import { withPage } from "./visit.ts";

const CHANGES = 10;
const SLOWED = 6;

/** Opens a chapter at its first numbers. Returns the milliseconds from there until the runs of all values are computed. */
async function openAtNumbers(page: Page, address: string): Promise<number> {
  await page.addInitScript({ content: "window.requestIdleCallback = () => 0;" });
  page.setDefaultTimeout(0);
  await page.goto(address);
  // The worker that measures the runs is the first to begin at the answer, and ends with the last of them.
  await page.locator(".course[data-step=said]").waitFor();
  const computed = page
    .waitForEvent("worker", (worker) => worker.evaluate(() => self.name === "lesson"))
    .then(async (worker) => {
      const began = performance.now();
      await new Promise((ended) => worker.once("close", ended));
      return performance.now() - began;
    });
  await page.waitForFunction(
    () => {
      if (document.querySelector(".course[data-step=answered]") !== null)
        return document.querySelector(".drag") !== null;
      const buttons = [...document.querySelectorAll<HTMLElement>(".course-act button")];
      buttons.find(({ innerText }) => /^(Next|Just watch|Skip to)/.test(innerText))?.click();
      return false;
    },
    undefined,
    { polling: 500 },
  );
  return await computed;
}

/** Moves a slider by one value, and counts the milliseconds until the picture of that value is drawn. */
function change(slider: HTMLInputElement): Promise<number> {
  const { dataset } = document.documentElement;
  const [before, began] = [dataset.preview, performance.now()];
  const to = slider.valueAsNumber + (slider.value === slider.max ? -1 : 1);
  // React hears of a value only if it is set past React's own property.
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value")?.set?.call(slider, String(to));
  slider.dispatchEvent(new Event("input", { bubbles: true }));
  return new Promise((done) => {
    const look = () => (dataset.preview === before ? requestAnimationFrame(look) : done(performance.now() - began));
    requestAnimationFrame(look);
  });
}

async function figuresOf(
  page: Page,
  name: string,
  address: string,
): Promise<readonly Omit<Figure, "calibration" | "target">[]> {
  const figures = [
    { what: `${name}: all runs computed`, unit: "ms", runs: [await openAtNumbers(page, `${address}?lesson=${name}`)] },
  ];
  const [taskTime, browser] = [await taskSeconds(page), await page.context().newCDPSession(page)];
  for (const slider of await page.locator(".drag input").all()) {
    const label = `${name}, ${await slider.getAttribute("aria-label")}`;
    for (const rate of [1, SLOWED]) {
      await browser.send("Emulation.setCPUThrottlingRate", { rate });
      const runs = [];
      for (let count = 0; count < CHANGES; count += 1) {
        const before = await taskTime();
        const time = await slider.evaluate(change);
        // Diagram and window of a shop ask the run once more.
        await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
        runs.push({ time, processor: 1_000 * ((await taskTime()) - before) });
      }
      const what = rate === 1 ? label : `${label}, slowed ${rate} times`;
      figures.push(
        { what: `${what}: processor time`, unit: "ms", runs: runs.map(({ processor }) => processor) },
        { what: `${what}: until the picture`, unit: "ms", runs: runs.map(({ time }) => time) },
      );
    }
  }
  return figures;
}

export function numbers(folder: string): Promise<readonly Figure[]> {
  return withBrowser(async (browser) => {
    const server = await builtFolder(resolve(folder));
    const figures: Figure[] = [];
    try {
      for (const name of chapterNames.filter((one) => JSON.stringify(chapterFile(one)).includes('"drag":'))) {
        const calibration = [calibrate()];
        const own = await withPage(browser, (page) => figuresOf(page, name, server.address));
        figures.push(...own.map((figure) => ({ ...figure, calibration, target: "" })));
      }
    } finally {
      await server.close();
    }
    return figures;
  });
}
