// From a small phone to a projector: nothing is cut, out of reach or on something else, in the states that people look at.
import type { Page } from "@playwright/test";
import { cases } from "../support/cases.ts";
import { clock, pause, replica, resize, virtualSecondsPass } from "./app.ts";
import { expect, test } from "./page.ts";
import { pageFaults } from "./pageFaults.ts";

/** Those with the least room in each direction come first: every commit tries them. */
const WINDOWS = (
  [
    [360, 640],
    [683, 384],
    [1_024, 768],
    [1_920, 1_080],
    [390, 844],
    [844, 390],
    [820, 1_180],
    [1_280, 720],
    [1_366, 768],
    [1_440, 900],
  ] as const
).slice(0, cases(10, 4));

async function chooseOneCopy(page: Page): Promise<void> {
  const fewer = page.getByRole("button", { name: "Decrease W" });
  if (!(await fewer.isVisible())) await page.locator(".kind-open").click();
  if (await fewer.isEnabled()) await fewer.click();
  await expect(page.locator(".bar-warning", { hasText: /^W is below a majority/ })).toBeInViewport({ ratio: 1 });
}

test("every window shows all of its words, and nothing on anything else", async ({ visit: page }) => {
  await pause(page);
  for (const theme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme: theme === "dark" ? "dark" : "light" });
    await expect(page.locator("html")).toHaveAttribute("data-theme", theme);
    for (const [width, height] of WINDOWS) {
      const found = async (state: string) => {
        expect.soft(await pageFaults(page), `${width}x${height}, ${theme}, ${state}`).toEqual([]);
      };
      await resize(page, width, height);
      await found("as it opens");
      // The last button of the row is out of sight where the row is wider than the window.
      await expect.soft(page.getByRole("button", { name: "Show less of time" })).toBeInViewport({ ratio: 1 });
      // What a theme changes is colour: states that are a matter of room are tried once.
      if (theme === "dark") continue;
      await chooseOneCopy(page);
      const bar = await page.getByRole("banner").boundingBox();
      expect.soft(bar?.height, `${width}x${height}: the bar is one line`).toBeLessThan(60);
      await page.keyboard.press("Escape");
      for (const open of [replica(page, "r2"), page.getByRole("button", { name: "Menu", exact: true })]) {
        await open.click();
        const items = page.getByRole("menu").getByRole("menuitem");
        await expect(items.first()).toBeInViewport({ ratio: 1 });
        await items.last().scrollIntoViewIfNeeded();
        await expect(items.last()).toBeInViewport({ ratio: 1 });
        await page.keyboard.press("Escape");
        await expect(page.getByRole("menu")).toHaveCount(0);
      }
    }
  }
});

/** Goes to the instant at which a lesson ends, and stands there. */
async function endOf(page: Page, lesson: string, instant: string): Promise<void> {
  await page.goto(`./?scenario=${lesson}`);
  await expect(page.getByRole("complementary", { name: "Lesson" })).toBeVisible();
  // It plays by itself once it is open.
  await virtualSecondsPass(page, 0.05);
  await pause(page);
  await page.keyboard.press("j");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type(instant);
  await page.keyboard.press("Enter");
  await expect(clock(page)).toHaveText(instant);
}

/** Its tag stands under the headline, however many lines that has. */
async function startGameDay(page: Page): Promise<void> {
  await page.keyboard.press("g");
  await page.getByRole("dialog").getByRole("button", { name: "Start" }).click();
  await expect(page.getByRole("button", { name: /^Stop game day/ })).toBeVisible();
}

test("the tag of a game day is on nothing, beside the side panel of a small window too", async ({ visit: page }) => {
  await pause(page);
  await startGameDay(page);
  await resize(page, 844, 390);
  expect.soft(await pageFaults(page), "844x390").toEqual([]);
  await page.keyboard.press("/");
  await expect(page.getByRole("tab", { name: "Search" })).toBeVisible();
  // Waits until the picture has the size of its new place.
  await resize(page, 844, 390);
  expect.soft(await pageFaults(page), "844x390, beside the panel").toEqual([]);
});

test("the end of a lesson is whole in every window, with all that it lost and says, on a game day too", {
  tag: "@long",
}, async ({ page }) => {
  // The first has the most to say over the stage, the second the longest verdict and name.
  for (const [lesson, instant] of [
    ["two-am", "30.000 s"],
    ["figure-8", "6.000 s"],
  ] as const) {
    await endOf(page, lesson, instant);
    await startGameDay(page);
    for (const [width, height] of WINDOWS) {
      await resize(page, width, height);
      expect.soft(await pageFaults(page), `${width}x${height}, ${lesson}`).toEqual([]);
    }
  }
});

test("on a large screen the smallest type of the stage has 18 px, and a lane is 40 px high", async ({
  visit: page,
}) => {
  await resize(page, 1_920, 1_080);
  const sizes = await page.locator(".app-stage").evaluate((stage) => {
    const texts = [...stage.querySelectorAll("text, p, li, span, dt, dd")].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && (one.textContent ?? "").trim() !== "",
    );
    return texts.map((one) => {
      // Replicas and clients are enlarged together, and every drawing by its own view box.
      const nodes = one.closest<HTMLElement>(".stage-nodes");
      const grown = nodes === null ? 1 : nodes.getBoundingClientRect().width / nodes.offsetWidth;
      const scale = one instanceof SVGGraphicsElement ? (one.getScreenCTM()?.a ?? 1) : grown;
      return Number.parseFloat(getComputedStyle(one).fontSize) * scale;
    });
  });
  expect(sizes.length).toBeGreaterThan(10);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(18);
  const lane = await page.locator('.time-label[data-row="lag"]').boundingBox();
  expect(lane?.height).toBeGreaterThanOrEqual(40);
});

test("the search for faults finds each kind", async ({ page }) => {
  await page.setContent(`
    <div class="frame" style="width: 60px; overflow: hidden; white-space: nowrap">a sentence that is much too long</div>
    <div style="width: 60px; overflow: auto; white-space: nowrap">another one that can be scrolled to</div>
    <button style="position: fixed; top: -50px">Away</button>
    <p class="part" style="position: absolute; top: 200px; margin: 0">One</p>
    <p class="part" style="position: absolute; top: 205px; margin: 0">Two</p>
    <p class="part" style="position: absolute; top: 300px; margin: 0">Alone</p>
    <p class="chip" style="position: absolute; top: 400px; width: 50px">Two lines</p>
    <p class="chip" style="position: absolute; top: 500px; width: 50px">Three lines, alas</p>
    <button style="position: absolute; top: 600px; left: 0">Below</button>
    <div style="position: absolute; top: 595px; left: 0; width: 50px; height: 12px">Above</div>`);
  expect(await pageFaults(page, ".part", ".chip")).toEqual([
    'cut by frame: frame "a sentence that is much too long"',
    'cut by the window: BUTTON "Away"',
    'out of reach, by the window: BUTTON "Away"',
    'under DIV "Above": BUTTON "Below"',
    'part "One" and part "Two" lie on one another',
    '3 lines: chip "Three lines, alas"',
  ]);
});
