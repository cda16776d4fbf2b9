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

/** Moves a slider to and fro, with eight frames for each value. Returns the frames that each picture took; 0 without `moves`. */
async function changes(
  slider: HTMLInputElement,
  { count, moves }: { count: number; moves: boolean },
): Promise<number[]> {
  const { dataset } = document.documentElement;
  const taken = [];
  for (let done = 0; done < count; done += 1) {
    const before = dataset.preview;
    const to = slider.valueAsNumber + (slider.value === slider.max ? -1 : 1);
    if (moves) {
      // React hears of a value only if it is set past React's own property.
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value")?.set?.call(slider, String(to));
      slider.dispatchEvent(new Event("input", { bubbles: true }));
    }
    let frames = 0;
    for (let frame = 0; frame < 8; frame += 1) {
      if (moves && dataset.preview === before) frames += 1;
      await new Promise(requestAnimationFrame);
    }
    taken.push(frames);
  }
  return taken;
}

type Unrated = Omit<Figure, "calibration" | "target">;

async function figuresOf(page: Page, name: string, address: string): Promise<readonly Unrated[]> {
  const computing = await openAtNumbers(page, `${address}?lesson=${name}`);
  const figures = [{ what: `${name}: all runs computed`, unit: "ms", runs: [computing] }];
  const [taskTime, browser] = [await taskSeconds(page), await page.context().newCDPSession(page)];
  for (const slider of await page.locator(".drag input").all()) {
    const label = `${name}, ${await slider.getAttribute("aria-label")}`;
    const timed = async (moves: boolean) => {
      const before = await taskTime();
      const frames = await slider.evaluate(changes, { count: CHANGES, moves });
      return { frames, time: (1_000 * ((await taskTime()) - before)) / CHANGES };
    };
    // The first changes compile the code.
    await timed(true);
    for (const rate of [SLOWED, 1]) {
      await browser.send("Emulation.setCPUThrottlingRate", { rate });
      const [resting, moving] = [await timed(false), await timed(true)];
      const what = rate === 1 ? label : `${label}, slowed ${rate} times`;
      figures.push(
        { what: `${what}: processor time of a change`, unit: "ms", runs: [moving.time - resting.time] },
        { what: `${what}: until the picture`, unit: "frames", runs: moving.frames },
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
