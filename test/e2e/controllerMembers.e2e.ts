// A controller whose members share the data machines, on the stage and in the shard grid.
import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileWithController } from "../support/controllerScenarios.ts";
import { chooseReplicaAction, createPausedLink, headline, openLink, replica, seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const controller = { members: "shared", pingInterval: "1s", failoverAfter: "10s", lease: "6s", electionTime: "3s" };

async function openCluster(page: Page, parts: object): Promise<void> {
  const { config, commands } = compileWithController({ controller, until: "60s", ...parts });
  await openLink(page, createPausedLink({ config, commands }, seconds(5)));
}

test("two machines lose the controller's majority with the follower", async ({ sharedPage: page }) => {
  await openCluster(page, { cluster: { replicas: 2 } });
  await expect(replica(page, "r1", /.*its machine: leads the controller/).locator(".member-mark")).toBeVisible();
  await chooseReplicaAction(page, replica(page, "r2"), "Kill");
  await seekAndWait(page, 13);
  await expect(headline(page)).toHaveText(/lease has run out/);
  await expect(page.getByRole("main")).toContainText("1 of 2 controller members is not a majority.");
  await expect(page.getByRole("button", { name: /^controller, no majority, members r1, r2 \(down\)/ })).toBeVisible();
  await expectAccessible(page, "a controller without a majority");
});

test("the shard grid shows the election after the leading member's machine loses power", async ({
  sharedPage: page,
}) => {
  await openCluster(page, { cluster: { replicas: 2 }, shards: { count: 3, machines: 3 } });
  await chooseReplicaAction(
    page,
    page.getByRole("button", { name: /^m1.*leads the controller/ }),
    "Process",
    "Power off",
  );
  await seekAndWait(page, 7);
  await expect(page.getByRole("button", { name: /^controller election: 11\.0 s left/ })).toBeVisible();
  await expectAccessible(page, "an election among the controller's members");
  await seekAndWait(page, 19);
  await expect(page.getByRole("button", { name: /^m2.*leads the controller/ })).toBeVisible();
});

test("a lesson draws a controller on the data machines without a frame, and counts down the lease", async ({
  page,
}) => {
  await page.goto("./?lesson=etcd-on-both");
  await page.getByRole("button", { name: /^Next/ }).click();
  const caption = page.getByRole("button", { name: /^controller, running/ });
  await expect(caption).toContainText("not a machine");
  await expect(caption).toHaveCSS("border-top-color", "rgba(0, 0, 0, 0)");
  await expect(page.getByText(/^1\.[5-8] s left on r1’s lease/)).toBeVisible();
  await page.getByRole("button", { name: "Just watch" }).click();
  await expect(page.getByText(/^0\.\d s left on r1’s lease/)).toBeVisible();
});
