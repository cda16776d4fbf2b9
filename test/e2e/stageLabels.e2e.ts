// Fault badges are whole and on the screen, and a presented stage is legible.
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, disableFullscreen, replica, resize } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

test("fault badges are never clipped, even when they expand on a phone", async ({ page }) => {
  const actions = [
    ...["r2", "r3", "r5"].map((name) => ({ at: "1s", do: "slow", replica: name, factor: 20 })),
    ...["r2", "r5"].map((name) => ({ at: "1s", do: "clock", replica: name, offset: "2s", drift: 0.2 })),
    { at: "2s", do: "partition", groups: [["r1", "r2"]] },
  ];
  await page.goto(`./#${createPausedLink(compileInputs({ cluster: { replicas: 5 }, actions }), seconds(5))}`);
  await expect(page.locator(".stage-fault:visible")).toHaveCount(3);
  for (const [width, height] of [
    [1366, 768],
    [390, 844],
    [360, 640],
  ] as const) {
    await resize(page, width, height);
    await expect.poll(() => findLayoutProblems(page)).toEqual([]);
    for (const name of ["r2", "r3", "r5"]) {
      await replica(page, name).focus();
      const label = replica(page, name).locator(".stage-fault > span");
      await expect(label).toHaveText(name === "r3" ? "slow ×20" : /20% fast, (slow ×20|1 more fault|\+1)$/);
      await expect(label).toBeInViewport({ ratio: 0.99 });
      expect(await label.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
      await replica(page, name).blur();
    }
  }
});

test("a presented stage has 24 px labels, with lag and queue in place of the role", async ({ page }) => {
  const inputs = compileInputs({
    cluster: { leader: "r1" },
    actions: [{ at: "2s", do: "partition", groups: [["r3"]] }],
  });
  await disableFullscreen(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./?present=1#${createPausedLink(inputs, seconds(6))}`);
  const card = replica(page, "r3").locator(".stage-card");
  await expect(card).toHaveText(/^lag \d(\.\d)? s\s+queue \d+$/, { useInnerText: true });
  const measureFont = (label: HTMLElement): number =>
    (Number.parseFloat(getComputedStyle(label).fontSize) * label.getBoundingClientRect().height) / label.offsetHeight;
  await expect.poll(() => card.locator(".stage-backlog").evaluate(measureFont)).toBeCloseTo(24, 1);
});
