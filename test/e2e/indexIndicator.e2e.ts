// The index indicator stays within its card and is accessible, on a laptop and on a phone.
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, dismiss, headline, replica, resize } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const REBUILDING = {
  cluster: { leader: "r1", scanTime: "100ms", refreshInterval: "5s", searchIndex: { insertTime: "25ms" } },
  workload: {},
  actions: [
    { at: "1s", do: "crash", replica: "r2", for: "1s" },
    { at: "4s", do: "write", id: "p-001", draft: 1 },
  ],
};

test("a rebuild and a pending refresh fit their cards, and the headline skips to the rebuild's end", async ({
  page,
}) => {
  await page.goto(`./#${createPausedLink(compileInputs(REBUILDING), seconds(4.5))}`);
  await dismiss(page, "Opened a shared run");
  await expect(headline(page)).toContainText("r2 is rebuilding its index");
  await expect(replica(page, "r1")).toHaveAccessibleName(/1 write stored, searchable in 0\.5 s/);
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
  ] as const) {
    await resize(page, width, height);
    await expect(page.locator(".index-bar:visible")).toHaveCount(3);
    const measureOverhang = () =>
      page.locator(".index-figure :is(.index-bar, .index-words > span):visible").evaluateAll((parts) => {
        const overhangs = parts.map((part) => {
          const [box, outer] = [part.getBoundingClientRect(), part.closest(".stage-replica")?.getBoundingClientRect()];
          return outer ? Math.max(outer.left - box.left, box.right - outer.right, box.bottom - outer.bottom) : Infinity;
        });
        return Math.max(...overhangs);
      });
    await expect.poll(measureOverhang).toBeLessThanOrEqual(1);
    await expectAccessible(page, `a rebuild at ${width}x${height}`);
  }
  await page.getByRole("button", { name: /^Skip ahead/ }).click();
  await expect(replica(page, "r2")).toHaveAccessibleName(/240 stored, 240 searchable$|searchable in/);
});
