// From a small phone to a projector, nothing is clipped, unreachable or overlapping in any common state.

import type { Page } from "@playwright/test";
import { CRAMPED_VIEWPORT } from "../../src/view/ui/shared/browser/breakpoints.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import {
  clock,
  clusterButton,
  counter,
  disableFullscreen,
  healPartitionButton,
  partitionNetwork,
  pause,
  replica,
  resize,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

/** The narrowest and shortest viewports come first, because `test:all` uses only those. */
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
).slice(0, caseCount(10, 2));

async function setWriteQuorumToOne(page: Page): Promise<void> {
  const fewer = page.getByRole("button", { name: "Decrease W" });
  await clusterButton(page).click();
  if (await fewer.isEnabled()) await fewer.click();
  await expect(page.locator(".bar-warning", { hasText: /^W is below a majority/ })).toBeInViewport({ ratio: 1 });
}

/** Resizes the window, and opens or closes the search panel as `?show=all` does in a window of that size. */
async function resizeWithEverythingShown(page: Page, width: number, height: number): Promise<void> {
  const close = page.getByRole("button", { name: "Close the panel" });
  // On a phone, an open panel would collapse the timeline.
  if (await close.isVisible()) await close.click();
  await page.setViewportSize({ width, height });
  const fits = await page.evaluate((query) => !matchMedia(query).matches, CRAMPED_VIEWPORT);
  if (fits) await page.getByRole("button", { name: "Search products" }).click();
  await expect(close).toBeVisible({ visible: fits });
  // The pointer or the focus could rest on a button and open its tooltip.
  await page.mouse.move(0, 0);
  for (const focused of await page.locator(":focus").all()) await focused.blur();
  await resize(page, width, height);
}

test("no text is clipped and nothing overlaps at any viewport size", async ({ still: page }) => {
  for (const theme of ["light", "dark"].slice(0, caseCount(2, 1))) {
    await page.emulateMedia({ colorScheme: theme === "dark" ? "dark" : "light" });
    await expect(page.locator("html")).toHaveAttribute("data-theme", theme);
    for (const [width, height] of WINDOWS) {
      const found = async (state: string) => {
        expect.soft(await findLayoutProblems(page), `${width}x${height}, ${theme}, ${state}`).toEqual([]);
      };
      await resizeWithEverythingShown(page, width, height);
      await found("as it opens");
      // The last button of the row is out of sight where the row is wider than the window.
      await expect
        .soft(page.getByRole("button", { name: "Timeline", exact: true, expanded: true }))
        .toBeInViewport({ ratio: 1 });
      // A theme changes only colours, so the remaining layout checks run once.
      if (theme === "dark") continue;
      await setWriteQuorumToOne(page);
      const bar = await page.getByRole("banner").boundingBox();
      expect.soft(bar?.height, `${width}x${height}: the bar is one line`).toBeLessThan(60);
      await page.keyboard.press("Escape");
      await expect(page.getByRole("dialog")).toHaveCount(0);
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

/** Seeks by keyboard, which works at every viewport size. */
async function seekByKeyboard(page: Page, instant: string): Promise<void> {
  await page.keyboard.press("j");
  await page.getByRole("textbox", { name: "Jump to time" }).fill(instant);
  await page.keyboard.press("Enter");
  await expect(clock(page)).toHaveText(instant);
}

/** Opens a scenario, and pauses it. */
async function openScenario(page: Page, query: string): Promise<void> {
  await page.goto(`./?scenario=${query}`);
  const card = page.getByRole("complementary", { name: "Scenario" });
  const dismiss = page.getByRole("button", { name: "Dismiss this message" });
  // A notification may be shown in place of the scenario's card.
  await expect(card.or(dismiss)).toBeVisible();
  await pause(page);
  if (await dismiss.isVisible()) await dismiss.click();
  await page.mouse.move(0, 0);
  await expect(card).toBeVisible();
}

type Size = readonly [width: number, height: number];

const DESKTOP: Size = [1_280, 720];

/** One viewport of each kind, plus the extremes in the long suite. Tests continue in the last one. */
const REPRESENTATIVE_SIZES: readonly Size[] = (
  [[320, 256], [640, 280], [820, 1_180], [2_560, 1_440], [390, 844], [844, 390], DESKTOP] as const
).slice(-caseCount(7, 3));

/** Returns a function that checks the layout at each size, and that the stage has not moved since earlier calls. */
function createLayoutChecker(
  page: Page,
  setSize: typeof resize = resize,
  sizes: readonly Size[] = REPRESENTATIVE_SIZES,
): (state: string) => Promise<void> {
  const places = new Map<string, unknown>();
  return async (state) => {
    for (const [width, height] of sizes) {
      const window = `${width}x${height}`;
      await setSize(page, width, height);
      expect.soft(await findLayoutProblems(page), `${window}, ${state}`).toEqual([]);
      const place = await page.getByRole("region", { name: "Stage" }).boundingBox();
      expect.soft(place?.height, `${window}, ${state}: the height of the stage`).toBeGreaterThanOrEqual(160);
      // On a scrolling page, the layout depends on the length of the text.
      if (await page.evaluate(() => document.documentElement.scrollHeight > innerHeight)) continue;
      if (!places.has(window)) places.set(window, place);
      expect.soft(place, `${window}, ${state}: the place of the stage`).toEqual(places.get(window));
    }
  };
}

/** A scenario with a partition, lost writes, machine faults and finally too many crashes to elect a leader. */
function createAllStatesScenario(replicas: number, mode: "async" | "leaderless") {
  const [first, ...others] = Array.from({ length: replicas }, (_, at) => `r${at + 1}`);
  return {
    format: "replicascope-scenario",
    version: 1,
    title: "Every state of the stage",
    view: { at: "1s", speed: 0.05 },
    cluster: { replicas, mode, ...(mode === "async" ? { leader: first } : {}) },
    workload: { clients: 3, writesPerSecond: 10, searchesPerSecond: 2 },
    actions: [
      {
        at: "2s",
        do: "partition",
        groups: [
          [first, "c1"],
          [...others, "c2", "c3"],
        ],
        for: "2s",
      },
      { at: "5.1s", do: "slow", replica: "r1", factor: 10, for: "0.8s" },
      { at: "5.1s", do: "clock", replica: "r2", offset: "2s", for: "0.8s" },
      { at: "5.1s", do: "pause", replica: "r3", for: "0.8s" },
      ...others.slice(-Math.ceil(replicas / 2)).map((replica) => ({ at: "6s", do: "crash", replica })),
      { at: "6s", do: "crash", replica: first, for: "0.1s" },
    ],
  };
}

/** Each state's name, its time, and an assertion that it has been reached. */
const STATES: readonly (readonly [string, string, (page: Page) => Promise<void>])[] = [
  ["running", "1.900 s", (page) => expect(replica(page, "r1", "leader")).toBeVisible()],
  ["cut", "3.900 s", (page) => expect(healPartitionButton(page)).toBeVisible()],
  ["lost", "5.000 s", (page) => expect.poll(() => counter(page, "lost")).toBeGreaterThan(0)],
  ["faults", "5.800 s", (page) => expect(replica(page, "r3", ".*paused")).toBeVisible()],
  ["votes", "7.500 s", (page) => expect(replica(page, "r\\d", ".*candidate").first()).toBeVisible()],
];

/** `test:all` checks only the state that needs the most space. */
const TESTED_STATES = STATES.filter(([state]) => isLongSuite || state === "cut");

for (const replicas of [3, 5, 9]) {
  for (const show of ["", "&show=all"]) {
    const name = `${replicas} replicas${show === "" ? "" : " with everything shown"}`;
    const setSize = show === "" ? resize : resizeWithEverythingShown;

    test(`${name} fit in every state`, { tag: name === "9 replicas" ? [] : "@long" }, async ({ page }) => {
      await page.route("**/states.json", (route) =>
        route.fulfill({ json: createAllStatesScenario(replicas, "async") }),
      );
      await openScenario(page, `states.json${show}`);
      const inspect = createLayoutChecker(page, setSize);
      for (const [state, instant, hasCome] of TESTED_STATES) {
        await seekByKeyboard(page, instant);
        await hasCome(page);
        await inspect(state);
      }
      if (!isLongSuite) return;
      await startRandomFaults(page);
      await inspect("random faults");
    });

    test(`${name} fit in leaderless mode`, { tag: "@long" }, async ({ page }) => {
      await page.route("**/states.json", (route) =>
        route.fulfill({ json: createAllStatesScenario(replicas, "leaderless") }),
      );
      await openScenario(page, `states.json${show}`);
      const inspect = createLayoutChecker(page, setSize);
      for (const [, instant] of STATES) {
        await seekByKeyboard(page, instant);
        await inspect(instant);
      }
    });
  }
}

test("a notification does not move the stage, and the search panel fits beside it", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto("./");
  await expect(clock(page)).toBeVisible();
  await pause(page);
  const inspect = createLayoutChecker(page);
  await inspect("as it opens");
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await page.keyboard.press("r");
  // A notice stays while it has the focus.
  await page.getByRole("button", { name: "Dismiss this message" }).focus();
  await inspect("notice");
  await page.keyboard.press("Enter");
  await page.keyboard.press("/");
  await expect(page.getByRole("list", { name: "Results" }).getByRole("listitem").first()).toBeVisible();
  await createLayoutChecker(
    page,
    resize,
    REPRESENTATIVE_SIZES.filter(([width]) => width > 320),
  )("search");
  // In the smallest window, the panel replaces the stage.
  await page.setViewportSize({ width: 320, height: 256 });
  await expect.poll(() => findLayoutProblems(page)).toEqual([]);
});

test("the card and story button fit with the search panel open", {
  tag: "@long",
}, async ({ page }) => {
  await page.route("**/states.json", (route) => route.fulfill({ json: createAllStatesScenario(5, "async") }));
  const opened = page.getByRole("list", { name: "Results" }).getByRole("listitem").first();
  for (const show of ["&show=all", ""]) {
    await openScenario(page, `states.json${show}`);
    await seekByKeyboard(page, "5.000 s");
    await resize(page, 901, 700);
    await page.keyboard.press("/");
    await expect(opened).toBeVisible();
    for (const [width, height] of [
      [901, 700],
      [700, 600],
      [640, 570],
      [844, 390],
    ] as const) {
      await resize(page, width, height);
      await expect(opened).toBeVisible();
      expect.soft(await findLayoutProblems(page), `${width}x${height}${show}`).toEqual([]);
    }
    await page.setViewportSize({ width: DESKTOP[0], height: DESKTOP[1] });
  }
});

test("a lesson's answers and outcome fit, including in presenter mode", { tag: "@long" }, async ({ page }) => {
  await disableFullscreen(page);
  await page.goto("./?lesson=who-can-save");
  const lesson = page.getByRole("region", { name: "Lesson" });
  const answers = lesson.getByRole("group", { name: /^Which clients/ });
  const [alone, presented] = [createLayoutChecker(page), createLayoutChecker(page)];
  const inspectBoth = async (state: string) => {
    await alone(state);
    await page.keyboard.press("f");
    await expect(page.getByRole("region", { name: "Presentation" })).toBeVisible();
    await presented(`${state}, presented`);
    await page.keyboard.press("Escape");
    await expect(lesson).toBeVisible();
  };
  const onwards = lesson.getByRole("button", { name: /^(Next|Skip to the .*)$/ });
  while (!(await answers.isVisible())) {
    await expect(onwards.or(answers).first()).toBeVisible();
    await page.keyboard.press("Enter");
  }
  await inspectBoth("answers");
  await page.keyboard.press("1");
  await expect(lesson.getByText(/Your guess: /).first()).toBeVisible();
  await inspectBoth("outcome");
});

async function startRandomFaults(page: Page): Promise<void> {
  await page.keyboard.press("g");
  await page.getByRole("dialog").getByRole("button", { name: "Start" }).click();
  await expect(page.getByRole("button", { name: /^Stop random faults, \d+ so far/ })).toBeVisible();
}

test("the random faults badge overlaps nothing, even beside the side panel in a small window", {
  tag: "@long",
}, async ({ still: page }) => {
  await startRandomFaults(page);
  await resizeWithEverythingShown(page, 844, 390);
  expect.soft(await findLayoutProblems(page), "844x390").toEqual([]);
  await page.keyboard.press("/");
  await expect(page.getByRole("region", { name: "Search panel" })).toBeVisible();
  // Wait for the stage to adapt to its new size.
  await resize(page, 844, 390);
  expect.soft(await findLayoutProblems(page), "844x390, beside the panel").toEqual([]);
});

test("the end state of a scenario fits at every size with random faults running", {
  tag: "@long",
}, async ({ page }) => {
  // The first has the most to say over the stage, the second the longest verdict and name.
  for (const [lesson, instant] of [
    ["two-am", "30.000 s"],
    ["figure-8", "6.000 s"],
  ] as const) {
    await openScenario(page, lesson);
    await seekByKeyboard(page, instant);
    await startRandomFaults(page);
    for (const [width, height] of WINDOWS) {
      await resize(page, width, height);
      expect.soft(await findLayoutProblems(page), `${width}x${height}, ${lesson}`).toEqual([]);
    }
  }
});

test("nine machines are clickable at every size, and their badges do not overlap", {
  tag: "@long",
}, async ({ page }) => {
  const actions = [
    ...["m2", "m3"].map((machine) => ({ at: "10ms", do: "crash", machine })),
    ...["m4", "m5"].map((machine) => ({ at: "10ms", do: "pause", machine, for: "1h" })),
  ];
  const file = {
    format: "replicascope-scenario",
    version: 1,
    until: "1h",
    shards: { count: 12, machines: 9 },
    actions,
  };
  await page.route("**/files/store.json", (route) => route.fulfill({ json: file }));
  await page.goto("./?scenario=files/store.json");
  await expect(page.locator(".shards-trouble")).toHaveCount(4);
  await page.keyboard.press("Space");
  for (const [width, height] of WINDOWS) {
    await page.setViewportSize({ width, height });
    await expect
      .poll(() => findLayoutProblems(page, ".shards-trouble > .stale-value"), `${width}x${height}`)
      .toEqual([]);
  }
  const tag = page.getByTitle("down", { exact: true }).first();
  await page.setViewportSize({ width: 1_920, height: 1_080 });
  await expect(tag.getByText("down")).toBeInViewport({ ratio: 0.9 });
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(tag.getByText("down")).not.toBeInViewport({ ratio: 0.1 });
  await expect(tag.locator("svg")).toBeInViewport({ ratio: 0.9 });
});

test("on a large screen, stage text is at least 18 px and a lane is at least 40 px high", async ({ still: page }) => {
  await resize(page, 1_920, 1_080);
  expect(await findLayoutProblems(page)).toEqual([]);
  const sizes = await page.locator(".app-stage").evaluate((stage) => {
    const texts = [...stage.querySelectorAll("text, p, li, span, dt, dd")].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && (one.textContent ?? "").trim() !== "",
    );
    return texts.map((one) => {
      // Replicas and clients are enlarged together, and every drawing by its own view box.
      const nodes = one.closest<HTMLElement>(".stage-nodes");
      const grown = nodes === null ? 1 : nodes.getBoundingClientRect().width / nodes.offsetWidth;
      const matrix = one instanceof SVGGraphicsElement ? one.getScreenCTM() : undefined;
      const scale = matrix ? Math.hypot(matrix.a, matrix.b) : grown;
      return Number.parseFloat(getComputedStyle(one).fontSize) * scale;
    });
  });
  expect(sizes.length).toBeGreaterThan(10);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(18);
  const lane = await page.locator('.time-label[data-row="lag"]').boundingBox();
  expect(lane?.height).toBeGreaterThanOrEqual(40);
});

test("the legend counts the entries that do not fit, and its button shows them all", async ({ still: page }) => {
  // Writes at risk behind a partition add entries.
  await resize(page, ...DESKTOP);
  await page.getByRole("button", { name: /^Async/ }).click();
  await partitionNetwork(page, "Leader and its clients");
  await seekByKeyboard(page, "8.000 s");
  // The pointer would rest on Play, whose tooltip covers the legend.
  await page.mouse.move(0, 0);
  await resize(page, 604, 570);
  const button = page.getByRole("button", { name: /^\+\d+: full legend$/ });
  await button.click();
  const whole = page.getByRole("dialog", { name: "Full legend" }).getByRole("listitem");
  await expect(whole.last()).toBeInViewport({ ratio: 1 });
  const seen = page.getByRole("list", { name: "Legend" }).getByRole("listitem");
  await expect(async () => {
    expect(await button.innerText()).toBe(`+${(await whole.count()) - (await seen.count())}`);
  }).toPass();
});

test("the stage has no container-query ancestor, which would slow down every frame", async ({ still: page }) => {
  const containers = await page
    .locator(":has(.stage-nodes)")
    .evaluateAll((around) => around.map((one) => getComputedStyle(one).containerType));
  expect(new Set(containers)).toEqual(new Set(["normal"]));
});

test("the layout checker detects each kind of problem", async ({ page }) => {
  await page.setContent(`
    <div class="frame" style="width: 60px; overflow: hidden; white-space: nowrap">a sentence that is much too long</div>
    <div style="width: 60px; overflow: auto; white-space: nowrap">another one that can be scrolled to</div>
    <button style="position: fixed; top: -50px">Away</button>
    <p class="part" style="position: absolute; top: 200px; margin: 0">One</p>
    <p class="part" style="position: absolute; top: 205px; margin: 0">Two</p>
    <p class="part" style="position: absolute; top: 300px; margin: 0">Alone</p>
    <div style="position: absolute; top: 280px; height: 18px; overflow: auto">
      <p>First</p><p class="part">Scrolled away</p>
    </div>
    <p class="chip" style="position: absolute; top: 400px; width: 50px">Two lines</p>
    <p class="chip" style="position: absolute; top: 500px; width: 50px">Three lines, alas</p>
    <button style="position: absolute; top: 600px; left: 0">Below</button>
    <div style="position: absolute; top: 595px; left: 0; width: 50px; height: 12px">Above</div>
    <div class="card" style="position: absolute; top: 700px; width: 20px"><button>Wide</button></div>`);
  expect(await findLayoutProblems(page, ".part", ".chip")).toEqual([
    'cut by frame: frame "a sentence that is much too long"',
    'cut by the window: BUTTON "Away"',
    'out of reach, by the window: BUTTON "Away"',
    'under DIV "Above": BUTTON "Below"',
    'BUTTON "Wide" sticks out of card "Wide"',
    'part "One" and part "Two" lie on one another',
    '3 lines: chip "Three lines, alas"',
  ]);
});
