// The notes on faults are whole and on the screen, and a presented stage is legible.
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, disableFullscreen, replica, resize } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

test("notes on faults are never clipped, even when they expand on a phone", async ({ page }) => {
  const actions = [
    ...["r2", "r3", "r5"].map((name) => ({ at: "1s", do: "slow", replica: name, factor: 20 })),
    ...["r2", "r5"].map((name) => ({ at: "1s", do: "clock", replica: name, offset: "2s", drift: 0.2 })),
    { at: "2s", do: "partition", groups: [["r1", "r2"]] },
  ];
  await page.goto(`./#${createPausedLink(compileInputs({ cluster: { replicas: 5 }, actions }), seconds(5))}`);
  await expect(page.locator(".stage-header .stage-fault")).toHaveCount(3);
  for (const [width, height] of [
    [1366, 768],
    [390, 844],
    [360, 640],
  ] as const) {
    await resize(page, width, height);
    await expect.poll(() => findLayoutProblems(page)).toEqual([]);
    for (const name of ["r2", "r3", "r5"]) {
      await replica(page, name).focus();
      const labels = replica(page, name).locator(".stage-note-list > span:visible");
      await expect(labels).toContainText([...(name === "r3" ? [] : [/20% fast$/]), "slow ×20"]);
      for (const label of await labels.all()) {
        await expect(label).toBeInViewport({ ratio: 0.99 });
        expect(await label.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
      }
      await replica(page, name).blur();
    }
  }
});

test("a presented stage has 24 px labels, with lag and queue", async ({ page }) => {
  const inputs = compileInputs({
    cluster: { leader: "r1" },
    actions: [{ at: "2s", do: "partition", groups: [["r3"]] }],
  });
  await disableFullscreen(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./?present=1#${createPausedLink(inputs, seconds(6))}`);
  const footer = replica(page, "r3").locator(".stage-footer > .stage-words");
  await expect(footer).toHaveText(/^lag \d(\.\d)? s$/, { useInnerText: true });
  await expect(replica(page, "r3").locator(".stage-pile-count")).toHaveText(/^\d+$/);
  const measureFont = (label: HTMLElement): number =>
    (Number.parseFloat(getComputedStyle(label).fontSize) * label.getBoundingClientRect().height) / label.offsetHeight;
  await expect.poll(() => footer.evaluate(measureFont)).toBeCloseTo(24, 1);
});
