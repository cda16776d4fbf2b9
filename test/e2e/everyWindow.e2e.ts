// From a small phone to a projector: nothing is cut, out of reach or on something else, in the states that people look at.
import type { Page } from "@playwright/test";
import { cases, everyCase } from "../support/cases.ts";
import { clock, counter, openPanel, pause, replica, resize, stayInWindow, wall } from "./app.ts";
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
).slice(0, cases(10, 2));

async function chooseOneCopy(page: Page): Promise<void> {
  const fewer = page.getByRole("button", { name: "Decrease W" });
  if (!(await fewer.isVisible())) await page.locator(".kind-open").click();
  if (await fewer.isEnabled()) await fewer.click();
  await expect(page.locator(".bar-warning", { hasText: /^W is below a majority/ })).toBeInViewport({ ratio: 1 });
}

test("every window shows all of its words, and nothing on anything else", async ({ still: page }) => {
  for (const theme of ["light", "dark"].slice(0, cases(2, 1))) {
    await page.emulateMedia({ colorScheme: theme === "dark" ? "dark" : "light" });
    await expect(page.locator("html")).toHaveAttribute("data-theme", theme);
    for (const [width, height] of WINDOWS) {
      const found = async (state: string) => {
        expect.soft(await pageFaults(page), `${width}x${height}, ${theme}, ${state}`).toEqual([]);
      };
      // In another window the pointer would rest on another button, and open its tip.
      await page.mouse.move(0, 0);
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

/** Goes to an instant of a paused run, by keys, which work in every window. */
async function standAt(page: Page, instant: string): Promise<void> {
  await page.keyboard.press("j");
  await page.getByRole("textbox", { name: "Go to the instant" }).fill(instant);
  await page.keyboard.press("Enter");
  await expect(clock(page)).toHaveText(instant);
}

/** Opens a scenario, and pauses it. */
async function openScenario(page: Page, query: string): Promise<void> {
  await page.goto(`./?scenario=${query}`);
  const card = page.getByRole("complementary", { name: "Lesson" });
  const dismiss = page.getByRole("button", { name: "Dismiss this message" });
  // A notice that the scenario runs has the place of its card.
  await expect(card.or(dismiss)).toBeVisible();
  await pause(page);
  if (await dismiss.isVisible()) await dismiss.click();
  await page.mouse.move(0, 0);
  await expect(card).toBeVisible();
}

type Size = readonly [width: number, height: number];

const DESK: Size = [1_280, 720];

/** In the long run the smallest and the largest windows, and always one of each kind. A test goes on in the last. */
const OF_EACH_KIND: readonly Size[] = (
  [[320, 256], [640, 280], [820, 1_180], [2_560, 1_440], [390, 844], [844, 390], DESK] as const
).slice(-cases(7, 3));

/** Returns a function that looks for faults in each window. The stage must have one place in all calls of it. */
function inspector(page: Page): (state: string) => Promise<void> {
  const places = new Map<string, unknown>();
  return async (state) => {
    for (const [width, height] of OF_EACH_KIND) {
      const window = `${width}x${height}`;
      await resize(page, width, height);
      expect.soft(await pageFaults(page), `${window}, ${state}`).toEqual([]);
      const place = await page.getByRole("region", { name: "Stage" }).boundingBox();
      expect.soft(place?.height, `${window}, ${state}: the height of the stage`).toBeGreaterThanOrEqual(160);
      // A page that has to scroll is as high as its words.
      if (await page.evaluate(() => document.documentElement.scrollHeight > innerHeight)) continue;
      // The time panel opens the lane of recall by itself when that falls, and takes its room from the stage.
      const key = `${window} ${await page.locator(".time-label").count()}`;
      if (!places.has(key)) places.set(key, place);
      expect.soft(place, `${window}, ${state}: the place of the stage`).toEqual(places.get(key));
    }
  };
}

/** A run with a cut, lost writes, faults of machines, and at last so many crashes that no election ends. */
function everyState(replicas: number, mode: "async" | "leaderless") {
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

/** The states of that run: name, instant, and the sign that it has come. */
const STATES: readonly (readonly [string, string, (page: Page) => Promise<void>])[] = [
  ["running", "1.900 s", (page) => expect(replica(page, "r1", "leader")).toBeVisible()],
  ["cut", "3.900 s", (page) => expect(wall(page)).toBeVisible()],
  ["lost", "5.000 s", (page) => expect.poll(() => counter(page, "lost")).toBeGreaterThan(0)],
  ["faults", "5.800 s", (page) => expect(replica(page, "r3", ".*paused")).toBeVisible()],
  ["votes", "7.500 s", (page) => expect(replica(page, "r\\d", ".*candidate").first()).toBeVisible()],
];

/** Every commit looks at the state that needs the most room. */
const TRIED = STATES.filter(([state]) => everyCase || state === "cut");

for (const replicas of [3, 5, 9]) {
  for (const show of ["", "&show=all"]) {
    const name = `${replicas} replicas${show === "" ? "" : " with everything shown"}`;

    test(`${name} have room in every state`, { tag: name === "9 replicas" ? [] : "@long" }, async ({ page }) => {
      await page.route("**/states.json", (route) => route.fulfill({ json: everyState(replicas, "async") }));
      await openScenario(page, `states.json${show}`);
      const inspect = inspector(page);
      for (const [state, instant, hasCome] of TRIED) {
        await standAt(page, instant);
        await hasCome(page);
        await inspect(state);
      }
      if (!everyCase) return;
      await startGameDay(page);
      await inspect("game day");
    });

    test(`${name} have room without a leader`, { tag: "@long" }, async ({ page }) => {
      await page.route("**/states.json", (route) => route.fulfill({ json: everyState(replicas, "leaderless") }));
      await openScenario(page, `states.json${show}`);
      const inspect = inspector(page);
      for (const [, instant] of STATES) {
        await standAt(page, instant);
        await inspect(instant);
      }
    });
  }
}

test("a notice leaves the stage in its place, and the window of a shop has room beside it", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto("./");
  await expect(clock(page)).toBeVisible();
  await pause(page);
  const inspect = inspector(page);
  await inspect("as it opens");
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await page.keyboard.press("r");
  // A notice stays while it has the focus.
  await page.getByRole("button", { name: "Dismiss this message" }).focus();
  await inspect("notice");
  await page.keyboard.press("Enter");
  await page.keyboard.press("/");
  await expect(
    page
      .getByRole("region", { name: /’s customer$/ })
      .getByRole("listitem")
      .first(),
  ).toBeVisible();
  await inspector(page)("shop");
});

test("counters, card and next step have room beside the side panel and over the window of a shop", {
  tag: "@long",
}, async ({ page }) => {
  await page.route("**/states.json", (route) => route.fulfill({ json: everyState(5, "async") }));
  for (const [show, opened] of [
    ["&show=all", page.getByRole("tab", { name: "Search" })],
    [
      "",
      page
        .getByRole("region", { name: /’s customer$/ })
        .getByRole("listitem")
        .first(),
    ],
  ] as const) {
    await openScenario(page, `states.json${show}`);
    await standAt(page, "5.000 s");
    await resize(page, 901, 700);
    await expect(opened).toBeHidden();
    await page.keyboard.press("/");
    await expect(opened).toBeVisible();
    // None of these windows has room to spare for the side panel, so it stays as the person left it.
    for (const [width, height] of [
      [901, 700],
      [700, 600],
      [640, 570],
      [844, 390],
    ] as const) {
      await resize(page, width, height);
      await expect(opened).toBeVisible();
      expect.soft(await pageFaults(page), `${width}x${height}${show}`).toEqual([]);
    }
    await page.setViewportSize({ width: DESK[0], height: DESK[1] });
  }
});

test("a lesson has room with its answers and its outcome, in front of a class too", { tag: "@long" }, async ({
  page,
}) => {
  await stayInWindow(page);
  await page.goto("./?lesson=who-can-save");
  const lesson = page.getByRole("region", { name: "Lesson" });
  const answers = lesson.getByRole("group", { name: /^Which shops/ });
  const [alone, presented] = [inspector(page), inspector(page)];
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
  await expect(lesson.getByText(/, your guess/).first()).toBeVisible();
  await inspectBoth("outcome");
});

async function startGameDay(page: Page): Promise<void> {
  await page.keyboard.press("g");
  await page.getByRole("dialog").getByRole("button", { name: "Start" }).click();
  await expect(page.getByRole("button", { name: /^Stop game day/ })).toBeVisible();
}

test("the tag of a game day is on nothing, beside the side panel of a small window too", { tag: "@long" }, async ({
  still: page,
}) => {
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
    await openScenario(page, lesson);
    await standAt(page, instant);
    await startGameDay(page);
    for (const [width, height] of WINDOWS) {
      await resize(page, width, height);
      expect.soft(await pageFaults(page), `${width}x${height}, ${lesson}`).toEqual([]);
    }
  }
});

test("nine machines can each be pressed in every window, and their tags keep off each other", {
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
    await expect.poll(() => pageFaults(page, ".shards-trouble > .flagged"), `${width}x${height}`).toEqual([]);
  }
  const tag = page.getByTitle("down", { exact: true }).first();
  await page.setViewportSize({ width: 1_920, height: 1_080 });
  await expect(tag.getByText("down")).toBeInViewport({ ratio: 0.9 });
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(tag.getByText("down")).not.toBeInViewport({ ratio: 0.1 });
  await expect(tag.locator("svg")).toBeInViewport({ ratio: 0.9 });
});

test("on a large screen the smallest type of the stage has 18 px, and a lane is 40 px high", async ({
  still: page,
}) => {
  await resize(page, 1_920, 1_080);
  expect(await pageFaults(page)).toEqual([]);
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

test("the legend counts the entries that have no room, and its button shows all", async ({ still: page }) => {
  await resize(page, 640, 570);
  await openPanel(page, "Search");
  const button = page.getByRole("button", { name: /^\+\d+: whole legend$/ });
  await button.click();
  const whole = page.getByRole("dialog", { name: "Whole legend" }).getByRole("listitem");
  await expect(whole.last()).toBeInViewport({ ratio: 1 });
  const seen = page.getByRole("list", { name: "Legend" }).getByRole("listitem");
  await expect(async () => {
    expect(await button.innerText()).toBe(`+${(await whole.count()) - (await seen.count())}`);
  }).toPass();
});

test("no container of size queries is around the figures, where it would make each frame dear", async ({
  still: page,
}) => {
  const containers = await page
    .locator(":has(.stage-nodes)")
    .evaluateAll((around) => around.map((one) => getComputedStyle(one).containerType));
  expect(new Set(containers)).toEqual(new Set(["normal"]));
});

test("the search for faults finds each kind", async ({ page }) => {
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
  expect(await pageFaults(page, ".part", ".chip")).toEqual([
    'cut by frame: frame "a sentence that is much too long"',
    'cut by the window: BUTTON "Away"',
    'out of reach, by the window: BUTTON "Away"',
    'under DIV "Above": BUTTON "Below"',
    'BUTTON "Wide" sticks out of card "Wide"',
    'part "One" and part "Two" lie on one another',
    '3 lines: chip "Three lines, alas"',
  ]);
});
