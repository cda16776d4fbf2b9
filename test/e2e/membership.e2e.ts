// Membership changes through the UI.
import {
  chooseReplicaAction,
  counter,
  expectWorkerCount,
  leader,
  replica,
  replicas,
  seekAndWait,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test("replaces a crashed replica, after which the cluster tolerates another crash", { tag: "@long" }, async ({
  still: page,
}) => {
  const story = page.locator(".steps-sentence");
  await chooseReplicaAction(page, replica(page, "r3"), /^Kill/);
  await expect(story).toHaveText("r1 and r2 remain. One more failure would stop writes.");

  await replica(page, "r3", "down").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "More" }).press("ArrowRight");
  await expect(page.getByRole("menuitem", { name: "Network", exact: true })).toBeFocused();
  await page.getByRole("menuitem", { name: "Membership" }).press("ArrowRight");
  const replace = page.getByRole("menuitem", { name: /^Replace r3/ });
  await expect(replace).toHaveText("Replace r3 Quorum: 2 of 3. Tolerates one failure.");
  await expect(replace).toBeFocused();
  await page.keyboard.press("Enter");
  await expectWorkerCount(page, 3);
  await seekAndWait(page, 5.06);
  await expect(replica(page, "r4", /.*learner/)).toBeVisible();
  await expect(story).toHaveText("r4 is catching up as a learner.");

  await seekAndWait(page, 6);
  await expect(story).toHaveText("With three replicas, the cluster tolerates one failure.");
  await expect(page.getByRole("group", { name: "Cluster of 3 replicas" })).toBeVisible();
  await expect(replica(page, "r3", /down.*removed/)).toBeVisible();
  await expect(leader(page)).toHaveAccessibleName(/3 of 3 voters responding, 2 needed/);
  await expect(replicas(page)).toHaveCount(4);

  await chooseReplicaAction(page, replica(page, "r2"), /^Kill/);
  const saved = await counter(page, "acknowledged");
  await seekAndWait(page, 9);
  await expect(story).toHaveText("r1 and r4 remain. One more failure would stop writes.");
  await expect.poll(() => counter(page, "acknowledged")).toBeGreaterThan(saved);
});
