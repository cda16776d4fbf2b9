// The labels of a followed item cover nothing and move nothing, at each step of a write.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { linkFragment } from "../../src/data/link/link.ts";
import { SLOW_RATE } from "../../src/view/layout/timeline/playbackSpeeds.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chooseFromMainMenu, disableFullscreen, dismiss, isBlank, openLink } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const DESK = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const PARTITION = { at: "1990ms", do: "partition", groups: [["r1", "r2"]] };
const LEADERLESS = { mode: "leaderless", writeQuorum: 2 };
const STEP_COUNT = 6;

interface Setup {
  readonly name: string;
  readonly counts: readonly number[];
  readonly cluster?: object;
  readonly faults?: readonly object[];
  readonly shards?: object;
  readonly query?: string;
}

const RAFT: Setup = { name: "Raft", counts: [3, 5, 9], cluster: { leader: "r1" } };
const SETUPS: readonly Setup[] = [
  RAFT,
  { name: "leaderless", counts: [3, 5, 9], cluster: LEADERLESS },
  { name: "controller", counts: [3, 5, 9], cluster: { controller: {} } },
  { name: "partitioned", counts: [5, 7, 9], cluster: LEADERLESS, faults: [PARTITION] },
  {
    name: "stopped",
    counts: [3, 5],
    cluster: { mode: "async", leader: "r1" },
    faults: [{ at: "1s", do: "crash", replica: "r3" }],
  },
  { name: "sharded", counts: [3], shards: { count: 2, machines: 3 } },
  { ...RAFT, name: "marked", counts: [3, 5], query: "?show=all" },
];

/** `test:all` tries only these. */
const MOST_CROWDED_CASES = ["Raft, 9 replicas, 1280 px", "partitioned, 5 replicas, 390 px"];

async function openWrite(
  page: Page,
  { cluster, faults = [], shards, query = "" }: Setup,
  replicas: number,
): Promise<void> {
  const link = linkFragment({
    inputs: compileInputs({ cluster: { ...cluster, replicas }, shards, workload: { clients: 3 }, actions: faults }),
    moment: { at: seconds(2), eventCount: undefined, hash: undefined },
    speed: SLOW_RATE,
    isPlaying: false,
    lesson: undefined,
    panel: "write",
    view: undefined,
    branch: undefined,
    branches: [],
    selected: { followed: "p-001", shard: shards && 0 },
  });
  await disableFullscreen(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  if (isBlank(page) || new URL(page.url()).search !== query) {
    await page.goto(`./${query}#${link}`);
    await dismiss(page, "Opened a shared run");
  } else await openLink(page, link);
  await expect(page.locator(".copy-label")).toHaveCount(replicas);
  await page.getByRole("button", { name: "Write price" }).click();
  await expect(page.locator(".message-label")).toHaveCount(1);
}

/** A replica's own label lies in its box, but every other label must stay clear of the box. */
function findOverlaps(stage: Element): readonly string[] {
  const TOLERANCE_PX = 1.5;
  const LABELS = ".copy-value, .copy-note, .message-label, .stage-client-words > span";
  const OTHERS =
    ".stage-replica, .stage-client, .stage-controller, .stage-tag, .stage-log, .stage-header, .stage-footer";
  const listShown = (selector: string): readonly Element[] =>
    [...stage.querySelectorAll(selector)].filter((one) => one.getBoundingClientRect().width > 0);
  const overlaps = (a: DOMRect, other: Element): boolean => {
    const b = other.getBoundingClientRect();
    return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) < -TOLERANCE_PX;
  };
  const edge = stage.getBoundingClientRect();
  return listShown(LABELS).flatMap((label) => {
    const box = label.getBoundingClientRect();
    const outside = Math.max(
      edge.left - box.left,
      box.right - edge.right,
      edge.top - box.top,
      box.bottom - edge.bottom,
    );
    if (outside > TOLERANCE_PX) return [`"${label.textContent}" leaves the stage`];
    const covered = listShown(`${LABELS}, ${OTHERS}`).filter((other) => !other.contains(label) && overlaps(box, other));
    return covered.map(
      (other) => `"${label.textContent}" covers ${other.getAttribute("class")} "${other.textContent}"`,
    );
  });
}

function readPlaces(page: Page): Promise<readonly string[]> {
  return page
    .locator(".stage-replica")
    .evaluateAll((labels) =>
      labels.map((label) => `${label.getBoundingClientRect().x} ${label.getBoundingClientRect().y}`),
    );
}

async function stepForward(page: Page): Promise<void> {
  const before = await page.getByRole("main").innerText();
  await page.getByRole("button", { name: "Next step" }).click();
  await expect.poll(() => page.getByRole("main").innerText()).not.toBe(before);
}

for (const setup of SETUPS)
  for (const count of setup.counts)
    for (const size of count > 5 || setup.query ? [DESK] : [DESK, PHONE]) {
      const name = `${setup.name}, ${count} replicas, ${size.width} px`;
      const tag = MOST_CROWDED_CASES.includes(name) ? [] : "@long";
      test(`a write's labels fit: ${name}`, { tag }, async ({ sharedPage: page }) => {
        await page.setViewportSize(size);
        await openWrite(page, setup, count);
        const places = await readPlaces(page);
        for (let step = 0; step < STEP_COUNT; step += 1) {
          if (step > 0) await stepForward(page);
          expect.soft(await page.locator(".stage").evaluate(findOverlaps)).toEqual([]);
          expect.soft(await page.locator(".message-label[hidden]").allTextContents()).toEqual([]);
          expect.soft(await page.locator(".stage-client-words:visible").count()).toBeGreaterThan(0);
        }
        expect(await readPlaces(page)).toEqual(places);
      });
    }

for (const count of [3, 5])
  for (const size of [DESK, PHONE])
    test(`siblings' labels fit: ${count} replicas, ${size.width} px`, { tag: count > 3 ? "@long" : [] }, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      const cluster = { ...LEADERLESS, readQuorum: 2, leaderless: { conflictRule: "siblings" } };
      await openWrite(page, { name: "siblings", counts: [], cluster }, count);
      await page.locator("form").getByText("c2", { exact: true }).click();
      await page.getByRole("button", { name: "Write price" }).click();
      await expect(page.locator(".message-label")).toHaveCount(2);
      while ((await page.locator(".copy-group").count()) < 2 * count) await stepForward(page);
      if (size === DESK) await chooseFromMainMenu(page, /^Present/);
      const label = page.locator(".copy-label").first();
      await expect(label).toContainText(
        count === 3 && size === DESK ? /r\d:1,saw nothing.*r\d:1,saw nothing/ : /r\d:1.*r\d:1/,
      );
      await expect.poll(() => page.locator(".stage").evaluate(findOverlaps)).toEqual([]);
      await expect(label).toHaveCSS("zoom", "1");
    });

test("a labelled message opens the inspector where it is drawn", { tag: "@long" }, async ({ page }) => {
  await openWrite(page, RAFT, 3);
  await page.locator(".message-label").click();
  await expect(page.getByRole("heading", { name: "Write request, from c1 to r1" })).toBeVisible();
});

for (const count of RAFT.counts)
  test(`a write's labels fit when presenting ${count} replicas`, { tag: "@long" }, async ({ page }) => {
    await page.setViewportSize(DESK);
    await openWrite(page, RAFT, count);
    await stepForward(page);
    await page.locator(".foot-actions").getByText("Search", { exact: true }).click();
    await chooseFromMainMenu(page, /^Present/);
    await expect(page.locator("[data-projector]")).toBeVisible();
    await expect(page.locator(".message-label:visible")).toHaveCount(count - 1);
    await expect.poll(() => page.locator(".stage").evaluate(findOverlaps)).toEqual([]);
  });

test("an exported image has the labels", async ({ sharedPage: page }) => {
  await page.setViewportSize(DESK);
  await openWrite(page, RAFT, 3);
  await stepForward(page);
  await chooseFromMainMenu(page, /^Share/);
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "Image (SVG)" }).click();
  const svg = readFileSync(await (await downloading).path(), "utf8");
  for (const text of ["€129.90", "in its log", "waits for"]) expect(svg).toContain(text);
});
