// Regions: how they are set up, their boxes and menus, and moving the leader between them.

import type { Locator, Page } from "@playwright/test";
import { REGION_PRESETS } from "../../src/view/ui/shell/regions/regionPresets.ts";
import {
  chooseReplicaAction,
  clusterButton,
  headline,
  openPaused,
  openSettings,
  replica,
  virtualNow,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("places replicas in three regions and lets another one lead", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  const settings = await openSettings(page, "Regions");
  await settings.getByRole("button", { name: "Set up regions…" }).click();
  const dialog = page.getByRole("dialog", { name: "Regions" });
  await dialog.getByRole("button", { name: /^Three regions Virginia 1/ }).click();
  await dialog.getByRole("button", { name: "Start", exact: true }).click();
  await expect(page.getByRole("button", { name: "Region Singapore: r3" })).toBeVisible();
  await expect(replica(page, "r1", "leader")).toBeVisible();
  await expect(page.getByText("writes wait 70.5 ms")).toBeVisible();

  const before = await virtualNow(page);
  await chooseReplicaAction(page, replica(page, "r3", "follower"), "More", "Leadership", "Replay with this leader");
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(page.getByText("writes wait 187 ms")).toBeVisible();
  expect(await virtualNow(page)).toBe(before);

  await page.getByRole("button", { name: "Undo" }).first().click();
  await expect(replica(page, "r1", "leader")).toBeVisible();

  await page.getByRole("button", { name: "Play", exact: true }).click();
  await settings.getByRole("button", { name: "Make leader: Singapore" }).click();
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(settings.getByText("Singapore: r3. r3 leads.")).toBeVisible();
});

/** No border may cross one of `labels`. */
function findBoxProblems(page: Page, labels: string): Promise<readonly string[]> {
  return page.locator(".stage-figure").evaluate((stage, uncut) => {
    const all = (selector: string) => [...stage.querySelectorAll(selector)];
    /** The share of `part` that lies in `whole`. */
    const share = (part: Element, whole: Element): number => {
      const [a, b] = [part.getBoundingClientRect(), whole.getBoundingClientRect()];
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      return (Math.max(0, width) * Math.max(0, height)) / Math.max(1, a.width * a.height);
    };
    const boxes = all(".stage-region");
    return all(".stage-region-title").flatMap((title, at) => {
      const [box = stage, name] = [boxes[at], title.ariaLabel ?? ""];
      const isMisplaced = (part: Element): boolean =>
        name.includes(`r${part.closest(".stage-replica")?.getAttribute("data-replica")}`)
          ? share(part, box) < 0.99
          : share(part, box) > 0;
      const problems = {
        "leaves the stage": share(box, stage) < 0.99,
        "overlaps a box": boxes.some((other) => other !== box && share(other, box) > 0),
        "has the wrong replicas": all(".stage-replica").some(isMisplaced),
        "cuts a label": all(uncut).some((part) => share(part, box) > 0.01 && share(part, box) < 0.99),
        "lacks its title": share(title, box) < 0.99,
        "has a truncated title": [...title.querySelectorAll("span")].some(
          (text) => text.scrollWidth > text.clientWidth,
        ),
        "has a covered title": all(".stage-client, .stage-link-label, .stage-words, svg text").some(
          (part) => share(part, title) > 0,
        ),
      };
      return Object.entries(problems).flatMap(([problem, holds]) => (holds ? `${name} ${problem}` : []));
    });
  }, labels);
}

for (const { viewport, hasTouch, colorScheme } of [
  { viewport: { width: 1280, height: 720 }, hasTouch: false, colorScheme: "light" },
  { viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: "dark" },
] as const) {
  test.describe(`at ${viewport.width}x${viewport.height}`, () => {
    test.use({ viewport, hasTouch, colorScheme });

    test("the boxes of every preset fit", { tag: hasTouch ? [] : "@long" }, async ({ page }) => {
      await page.goto("./");
      await page.getByRole("button", { name: "Pause", exact: true }).click();
      for (const [at, { name, draft }] of REGION_PRESETS.entries()) {
        await clusterButton(page).click();
        await page.getByRole("button", { name: /^Other regions/ }).click();
        await page.getByRole("table", { name: "Region presets" }).getByRole("button").nth(at).click();
        await page.getByRole("button", { name: "Start", exact: true }).click();
        await expect(page.locator(".stage-region")).toHaveCount(draft.rows.length);
        await expect(page.locator(".stage-replica")).toHaveCount(
          draft.rows.reduce((sum, row) => sum + row.replicaCount, 0) || 5,
        );
        // On a phone, two of these boxes are closer than a latency label is wide. The label then covers their borders.
        const isCramped = hasTouch && name === "Three regions, five replicas";
        const labels = isCramped ? ".stage-client" : ".stage-client, .stage-link-label";
        await expect.poll(() => findBoxProblems(page, labels), name).toEqual([]);
      }
    });

    test(`a region is killed, isolated and restored by ${hasTouch ? "touch" : "keyboard"}`, {
      tag: hasTouch ? "@long" : [],
    }, async ({ page }) => {
      const press = (control: Locator) => (hasTouch ? control.tap() : control.press("Enter"));
      const title = page.getByRole("button", { name: /^Region Virginia/ });
      const choose = async (action: RegExp, result: RegExp): Promise<void> => {
        await press(title);
        await press(page.getByRole("menuitem", { name: action }));
        await expect(headline(page)).toHaveText(result);
        await expect(title).toBeFocused();
      };
      await openPaused(page);
      await press(clusterButton(page));
      await expect(page.getByRole("button", { name: /^Other regions/ })).toBeInViewport();
      await expect(page.getByRole("dialog").getByRole("button", { name: /^Leaderless/ })).toHaveCount(hasTouch ? 1 : 0);
      await press(page.getByRole("button", { name: /^Two regions, 3 \+ 2/ }));
      await press(title);
      await expect(page.getByRole("menu")).toHaveAccessibleDescription(/3 of 3 running.*2 of 5 .*no majority/);
      await expectAccessible(page, "a region's menu");
      await page.keyboard.press("Escape");

      await choose(/^Kill/, /^Writes have stopped: Virginia is down/);
      await expect(page.getByRole("region", { name: "What happens" })).toContainText(
        "It holds three of the five replicas. A leader needs three",
      );
      await expectAccessible(page, "a lost region");
      await page.keyboard.press("Control+z");
      await expect(replica(page, "r1", "leader")).toBeVisible();
      await expect(replica(page, "r4", "follower")).toBeVisible();
      await choose(/^Isolate/, /^Ireland is isolated from Virginia/);
      await choose(/^Restore/, /^(?!Ireland is isolated)/);
    });
  });
}

test("the command palette kills a region and fires an election timer", async ({ page }) => {
  const run = async (query: string, name: RegExp): Promise<void> => {
    await page.keyboard.press("Control+k");
    await page.getByRole("dialog").getByRole("combobox").fill(query);
    await page.getByRole("option", { name }).click();
    await expect(page.getByRole("dialog")).toHaveCount(0);
  };
  await openPaused(page);
  await clusterButton(page).click();
  await page.getByRole("button", { name: /^Two regions/ }).click();
  await expect(replica(page, "r5")).toBeVisible();
  await run("kill region", /^Kill region Virginia/);
  await expect(replica(page, "r3", "down")).toBeVisible();
  await run("time out now", /^r2: Time out now/);
  await expect(replica(page, "r2", "candidate")).toBeVisible();
});
