// Saves every view as an image, and compares the image with a screenshot.

import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { type DecodedPng, decode } from "fast-png";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chooseFromMainMenu, chooseView, createPausedLink, openLink, resize } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** In CSS pixels. Comparing whole tiles ignores antialiasing. */
const TILE = 16;
const BRIGHTNESS_TOLERANCE = 24;
/** Text is positioned a little differently in an image, which accounts for up to 3%. */
const MAX_WRONG_SHARE = 0.08;

const WRITE = { at: "1s", do: "write", id: "p-001", draft: 1 };

async function openRun(page: Page, scenario: object): Promise<void> {
  await openLink(page, createPausedLink(compileInputs(scenario), seconds(4)));
}

async function save(page: Page, format: string): Promise<Buffer> {
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: `Image (${format})` }).click();
  return readFileSync(await (await downloading).path());
}

function measureBrightness({ data, width, channels }: DecodedPng, left: number, top: number, scale: number): number {
  let sum = 0;
  for (let y = top * scale; y < (top + TILE) * scale; y += 1)
    for (let x = left * scale; x < (left + TILE) * scale; x += 1) sum += data[(y * width + x) * channels + 1] ?? 0;
  return sum / (TILE * scale) ** 2;
}

/** Of the tiles that show something, the share that differs. The SVG says which part of the screen was saved. */
function measureWrongShare(svg: string, image: DecodedPng, screen: DecodedPng): number {
  const [left = 0, top = 0, width = 0, height = 0] =
    [...svg.matchAll(/viewBox="(.*?)"/g)][1]?.[1]?.split(" ").map(Number) ?? [];
  let [inked, wrong] = [0, 0];
  // The outermost tiles are the image's margin.
  for (let y = TILE; y + 2 * TILE <= Math.min(height, screen.height - top); y += TILE)
    for (let x = TILE; x + 2 * TILE <= width; x += TILE) {
      const [saved, shown] = [measureBrightness(image, x, y, 2), measureBrightness(screen, left + x, top + y, 1)];
      if (Math.min(saved, shown) < 255 - BRIGHTNESS_TOLERANCE) inked += 1;
      if (Math.abs(saved - shown) > BRIGHTNESS_TOLERANCE) wrong += 1;
    }
  return wrong / inked;
}

async function setButtonOpacity(page: Page, opacity: string): Promise<void> {
  await page.locator(".app-stage .button").evaluateAll((buttons, value) => {
    for (const { style } of buttons) style.opacity = value;
  }, opacity);
}

async function expectFaithfulImage(page: Page, text: string): Promise<void> {
  await expect(page.getByRole("main")).toContainText(text);
  // A view may still be computing, and then changes between the export and the screenshot.
  await expect(async () => {
    await setButtonOpacity(page, "0");
    await chooseFromMainMenu(page, /^Share/);
    const svg = (await save(page, "SVG")).toString();
    const image = decode(await save(page, "PNG"));
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    const screen = decode(await page.screenshot());
    await setButtonOpacity(page, "");
    expect({ hasText: svg.includes(text), hasHtml: svg.includes("<foreignObject") }, text).toEqual({
      hasText: true,
      hasHtml: false,
    });
    expect(measureWrongShare(svg, image, screen), text).toBeLessThan(MAX_WRONG_SHARE);
  }).toPass();
  await expect(page.locator("stand-in, [data-measuring]")).toHaveCount(0);
}

const RAFT = {
  cluster: { leader: "r1" },
  actions: [WRITE, { at: "2s", do: "backup" }, { at: "3s", do: "crash", replica: "r2" }],
};
const REBUILDING = {
  cluster: { leader: "r1", scanTime: "100ms", refreshInterval: "5s", searchIndex: { insertTime: "25ms" } },
  actions: [{ at: "500ms", do: "crash", replica: "r2", for: "1s" }, WRITE],
};
const SHARDED = {
  shards: { count: 3, machines: 4, placement: "ring" },
  actions: [{ at: "2s", do: "isolate", machine: "m1" }],
};
const CONFLICT = {
  cluster: { mode: "leaderless", writeQuorum: 1, readQuorum: 1 },
  workload: {},
  actions: [
    { at: "500ms", do: "partition", groups: [["r1", "c1"]] },
    WRITE,
    { ...WRITE, at: "2s", draft: 2, client: "c2" },
    { at: "3s", do: "heal" },
  ],
};

/** Each view comes with a text that it shows once it has loaded. */
const CASES: readonly (readonly [name: string, scenario: object, views: Readonly<Record<string, string>>])[] = [
  ["the logs", RAFT, { Logs: "log index" }],
  ["a history and its messages", RAFT, { "History of a product": "writes €", "Message diagram": "heartbeats" }],
  [
    "the load, the backups and the map",
    RAFT,
    { Load: "Requests per second", Backups: "Writes and backups", "Embedding map": "On average" },
  ],
  [
    "the views of shards",
    SHARDED,
    { Cluster: "items", "Hash ring": "Shards", "Embedding map": "Each letter is an item" },
  ],
  ["the index indicators", REBUILDING, { Cluster: "indexed" }],
  ["the conflict rules", CONFLICT, { "Conflict resolution": "Last write wins" }],
];

for (const [index, [name, scenario, views]] of CASES.entries()) {
  test(`${name} are saved as they look`, { tag: index === 0 ? [] : "@long" }, async ({ sharedPage: page }) => {
    await openRun(page, scenario);
    for (const [title, text] of Object.entries(views)) {
      await chooseView(page, title);
      await expectFaithfulImage(page, text);
    }
  });
}

test("the message diagram is saved as it looks, beside the stage and alone", async ({ sharedPage: page }) => {
  await openRun(page, RAFT);
  await chooseView(page, "Message diagram");
  await expectFaithfulImage(page, "heartbeats");
  await page.getByRole("button", { name: "Show only the diagram" }).click();
  await expect(page.getByRole("button", { name: "Show beside the cluster" })).toBeVisible();
  await expectFaithfulImage(page, "heartbeats");
});

test("a lesson's message diagram is saved as it looks", { tag: "@long" }, async ({ page }) => {
  const json = {
    format: "replicascope-scenario",
    version: 1,
    title: "One write",
    lesson: { question: "Where does a write go?", minutes: 1, tryThis: "Kill r2.", takeHome: "To a majority." },
    cluster: { leader: "r1" },
    workload: {},
    actions: [{ ...WRITE, at: "100ms" }],
    scenes: [{ at: "300ms", say: "One write.", picture: "messages", speed: 1 }],
    until: "1s",
  };
  await page.route("**/write.json", (route) => route.fulfill({ json }));
  await page.goto("./?scenario=write.json");
  await expect(page.getByRole("region", { name: "Messages over time" })).toBeVisible();
  await expectFaithfulImage(page, "r3");
});

test("the Share dialog has room for its commands, and shows why an export failed", async ({ sharedPage: page }) => {
  await openRun(page, RAFT);
  await resize(page, 1366, 768);
  await page.evaluate(() => {
    HTMLCanvasElement.prototype.toBlob = (done) => done(null);
  });
  await chooseFromMainMenu(page, /^Share/);
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Image (PNG)" }).click();
  await expect(dialog.getByText("The file was not saved. The browser could not create the image.")).toBeInViewport();
  const overflows = await dialog
    .locator(".auto-columns > *")
    .evaluateAll((columns) => columns.map(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth));
  expect(overflows).toEqual([0, 0]);
});
