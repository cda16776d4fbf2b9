// Lag and queue are readable on every replica that is behind, whatever its role.
import { expect, test } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, replica, resize } from "./appDriver.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const CASES = [
  { name: "an old leader and its follower", cluster: { replicas: 5, mode: "async", leader: "r1" } },
  { name: "candidates among nine replicas @long", cluster: { replicas: 9, leader: "r3" } },
  { name: "leaderless replicas @long", cluster: { replicas: 5, mode: "leaderless" } },
];

for (const { name, cluster } of CASES) {
  test(`lag and queue stay visible on ${name}`, async ({ page }) => {
    const actions = [{ at: "2s", do: "partition", groups: [["r1", "r2"]] }];
    const inputs = compileInputs({ cluster, workload: { writesPerSecond: 40 }, actions });
    await page.goto(`./#${createPausedLink(inputs, seconds(14))}`);
    for (const [width, height] of [
      [1280, 720],
      [390, 844],
    ] as const) {
      await resize(page, width, height);
      for (const id of ["r1", "r2"]) {
        const lag = replica(page, id)
          .locator(".stage-footer")
          .getByText(/^(lag )?\d+(\.\d)? s$/);
        await expect(lag).toBeInViewport({ ratio: 0.9 });
        await expect(replica(page, id).locator(".stage-pile").getByText(/^\d+$/)).toBeInViewport({ ratio: 0.9 });
      }
      await expect.poll(() => findLayoutProblems(page)).toEqual([]);
    }
  });
}
