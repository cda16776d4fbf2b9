// What a student on a phone, or a class in front of a projector, must be able to see without scrolling.
import type { Locator } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import {
  createPausedLink,
  disableFullscreen,
  dismiss,
  openPanel,
  openPaused,
  PAUSED_LINK,
  replica,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const WHOLLY = { ratio: 0.98 };

function measure(element: Locator): Promise<DOMRect> {
  return element.evaluate((node) => node.getBoundingClientRect().toJSON());
}

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 780 }, hasTouch: true });

  test("a search shows three results, and the question beside its button", async ({ page }) => {
    await page.goto(`./#${PAUSED_LINK}`);
    await dismiss(page, "Opened a shared run");
    await page.locator(".foot-actions").getByText("Search", { exact: true }).click();
    const field = page.getByRole("textbox", { name: /^Search/ });
    await field.fill("warm jacket");
    await field.press("Enter");
    await expect(page.getByText(/^What if r\d is isolated\?$/)).toBeInViewport(WHOLLY);
    await expect(page.getByText(/^Fjord three-in-one/).first()).toBeInViewport(WHOLLY);
  });

  test("the first lesson offers its hint", { tag: "@long" }, async ({ page }) => {
    await page.goto("./?lesson=one-write");
    await page.getByRole("button", { name: "Next", exact: true }).click();
    await expect(page.getByText("Hint", { exact: true })).toBeInViewport(WHOLLY);
  });

  test("the outline around a selected replica stays on a puzzle's stage", { tag: "@long" }, async ({ page }) => {
    await page.goto("./?scenario=two-leaders");
    await expect(page.getByRole("button", { name: "Let it run" })).toBeVisible();
    const measureRoom = async (): Promise<number> =>
      (await measure(replica(page, "r1"))).top - (await measure(page.locator(".stage"))).top;
    // The outline ends 8 px outside the box.
    await expect.poll(measureRoom).toBeGreaterThanOrEqual(8);
  });

  test("the Write panel's hint is whole in landscape", { tag: "@long" }, async ({ page }) => {
    await page.setViewportSize({ width: 780, height: 390 });
    await openPaused(page, "./");
    const hint = (await openPanel(page, "Write")).getByText(/^Your writes and reads/);
    await hint.scrollIntoViewIfNeeded();
    await expect(hint).toBeInViewport(WHOLLY);
  });
});

const CLUSTERS = {
  Raft: { cluster: { leader: "r1" } },
  "a controller": { cluster: { controller: {} } },
  shards: { cluster: { mode: "leaderless" }, shards: { count: 2, machines: 4 } },
  "a leaderless cluster": { cluster: { mode: "leaderless" } },
  "stand-ins": { cluster: { mode: "leaderless", standIns: 2, leaderless: { sloppyQuorum: true } } },
};

for (const [kind, scenario] of Object.entries(CLUSTERS))
  test(`a presentation of ${kind} lists two writes and a read together`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await disableFullscreen(page);
    await page.goto(`./#${createPausedLink(compileInputs(scenario), seconds(2))}`);
    await dismiss(page, "Opened a shared run");
    await page.keyboard.press("f");
    await expect(page.locator("[data-projector]")).toBeVisible();
    const panel = await openPanel(page, "Write");
    const rows = panel.getByRole("region", { name: "Writes and reads" }).getByRole("listitem");
    for (const [index, name] of ["Write price", "Write price", "Read"].entries()) {
      await panel.getByRole("button", { name, exact: true }).click();
      await expect(rows).toHaveCount(index + 1);
    }
    await panel.getByRole("button", { name: "c2", exact: true }).click();
    for (const control of await panel.getByRole("switch", { name: /^Slo/ }).all())
      await expect(control).toBeInViewport(WHOLLY);
    for (const row of await rows.all()) await expect(row).toBeInViewport(WHOLLY);
  });
