// No boxes overlap and no text is clipped, for each kind and size of cluster, on each size of screen.
// To look at the pictures, set REPLICASCOPE_PICTURES to a folder.
import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, disableFullscreen, openLink, replicas, resize } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const SCREENS = [
  [390, 844],
  [768, 1024],
  [1920, 1080],
  [1366, 768],
] as const;

const listNames = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, at) => `r${from + at}`);

const KINDS: Readonly<Record<string, (count: number) => { cluster: object; network?: object }>> = {
  Raft: () => ({ cluster: { mode: "async", leader: "r1" } }),
  leaderless: () => ({ cluster: { mode: "leaderless", writeQuorum: 1, readQuorum: 1 } }),
  controller: () => ({ cluster: { controller: { members: "shared" } } }),
  index: () => ({ cluster: { leader: "r1", refreshInterval: "1s" } }),
  regions: (count) => {
    const half = Math.ceil(count / 2);
    const regions = [
      { name: "Virginia", replicas: listNames(1, half) },
      { name: "Ireland", replicas: listNames(half + 1, count) },
    ].slice(0, count);
    const trips = count > 1 ? [{ between: ["Virginia", "Ireland"], roundTrip: "70ms" }] : [];
    return { cluster: { leader: "r1", regions }, network: { regions: trips } };
  },
};

/** `test:all` tries only these. */
const MOST_CROWDED_CASES = ["Raft, 5 replicas", "controller, 3 replicas", "regions, 5 replicas"];

/** Fills the boxes with notes: r1 is cut off with its writes at risk, and the last replica has two faults. */
function listFaults(count: number): readonly object[] {
  return [
    { at: "1s", do: "lag", replica: `r${count}`, delay: "2s" },
    { at: "1s", do: "clock", replica: `r${count}`, offset: "2s" },
    ...(count > 1 ? [{ at: "2s", do: "partition", groups: [["r1", "c1"]] }] : []),
    ...(count > 3 ? [{ at: "4s", do: "crash", replica: "r2" }] : []),
  ];
}

/** Lists the words that stick out of their replica's or client's box. */
function findOverhangs(stage: Element): readonly string[] {
  const words = ".stage-name, .stage-term, .stage-pile-count, .index-words, .stage-client > .bold";
  return [...stage.querySelectorAll(words)].flatMap((word) => {
    const [inner, outer] = [word, word.closest(".stage-replica, .stage-client") ?? word].map((element) =>
      element.getBoundingClientRect(),
    );
    if (inner === undefined || outer === undefined || inner.width === 0) return [];
    const overhang = Math.max(outer.left - inner.left, inner.right - outer.right, inner.bottom - outer.bottom);
    return overhang > 1 ? `"${word.textContent}" sticks out of its box` : [];
  });
}

async function expectWholeBoxes(page: Page, name: string): Promise<void> {
  const findProblems = async () => [
    ...(await findLayoutProblems(page)),
    ...(await page.locator(".stage").evaluate(findOverhangs)),
  ];
  await expect.configure({ soft: true }).poll(findProblems, name).toEqual([]);
  const folder = process.env.REPLICASCOPE_PICTURES;
  // A presentation starts in the light theme, whatever the system prefers.
  const themes = name.endsWith("presented") ? (["light"] as const) : (["dark", "light"] as const);
  for (const colorScheme of folder ? themes : []) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    await page.locator(".stage").screenshot({ path: `${folder}/${name}, ${colorScheme}.png` });
  }
}

for (const [kind, buildOptions] of Object.entries(KINDS))
  for (const count of COUNTS) {
    const name = `${kind}, ${count} replicas`;
    test(`the boxes are whole: ${name}`, { tag: MOST_CROWDED_CASES.includes(name) ? [] : "@long" }, async ({
      page,
    }) => {
      const { cluster, network } = buildOptions(count);
      const inputs = compileInputs({ cluster: { ...cluster, replicas: count }, network, actions: listFaults(count) });
      await disableFullscreen(page);
      await page.emulateMedia({ reducedMotion: "reduce" });
      await openLink(page, createPausedLink(inputs, seconds(5)));
      await expect(replicas(page)).toHaveCount(count);
      for (const [width, height] of SCREENS) {
        await resize(page, width, height);
        await expectWholeBoxes(page, `${name}, ${width} px`);
      }
      await page.keyboard.press("f");
      await expect(page.locator("[data-projector]")).toBeVisible();
      await resize(page, 1366, 768);
      await expectWholeBoxes(page, `${name}, presented`);
      await page.keyboard.press("Escape");
      await page.locator(".foot-actions").getByText("Write", { exact: true }).click();
      await expect(page.getByRole("region", { name: "Write panel" })).toBeVisible();
      for (const [width, height] of [SCREENS[0], SCREENS[3]]) {
        await resize(page, width, height);
        await expectWholeBoxes(page, `${name}, ${width} px, with a panel`);
      }
    });
  }

test("the check for overhanging words finds one", async ({ page }) => {
  await openLink(page, createPausedLink(compileInputs({}), seconds(1)));
  await page
    .locator(".stage-term")
    .first()
    .evaluate((term) => term.style.setProperty("translate", "100px"));
  expect(await page.locator(".stage").evaluate(findOverhangs)).toEqual(['"term 1" sticks out of its box']);
});
