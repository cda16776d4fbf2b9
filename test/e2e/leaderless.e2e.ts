// A cluster without a leader: all that its stage says has room in every window, and can be read.
import { pause, replica } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";
import { pageFaults } from "./pageFaults.ts";

/** r4 is cut off while writes go on, so that every sign is in use. */
const scenario = {
  ...{ format: "replicascope-scenario", version: 1, seed: 47, view: { at: "6.8s", speed: 0.05 } },
  cluster: { replicas: 5, mode: "leaderless", writeQuorum: 3, readQuorum: 2 },
  workload: { clients: 3, writesPerSecond: 5, readsPerSecond: 3, searchesPerSecond: 2 },
  actions: [{ at: "5.2s", do: "isolate", replica: "r4" }],
};

const WINDOWS = [
  [1_920, 1_080, "light"],
  [1_440, 900, "dark"],
  [1_280, 720, "light"],
  [390, 844, "dark"],
] as const;

test("what a replica lacks is seen, named and beside everything else in every window", {
  tag: "@long",
}, async ({ page }) => {
  await page.route("**/leaderless.json", (route) => route.fulfill({ json: scenario }));
  for (const [width, height, colorScheme] of WINDOWS) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height });
    // The same address again would be a reload, which finds the paused run once that is saved.
    await page.goto("about:blank");
    await page.goto("./?scenario=leaderless.json");
    await expect(replica(page, "r4", /cut off, lacks the newest version of \d+ items/)).toBeVisible();
    await pause(page);
    expect.soft(await pageFaults(page), `${width}x${height}, ${colorScheme}`).toEqual([]);
    await axeFindsNothing(page, `${width}x${height}, ${colorScheme}`);
  }
});
