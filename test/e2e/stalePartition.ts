// Five replicas. At 5 s, a partition cuts off the leader r1 and the follower r2.
import { expect, type Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chooseReplicaAction, createPausedLink, dismiss, replica, resize } from "./appDriver.ts";

const INPUTS = compileInputs({
  cluster: { replicas: 5, mode: "async", leader: "r1" },
  actions: [
    {
      at: "5s",
      do: "partition",
      groups: [
        ["r1", "r2", "c2"],
        ["r3", "r4", "r5", "c1", "c3"],
      ],
    },
  ],
});

export async function openPartition(page: Page, atSeconds = 9): Promise<void> {
  await page.goto(`./#${createPausedLink(INPUTS, seconds(atSeconds))}`);
  await dismiss(page, "Opened a shared run");
  await resize(page, 1366, 768);
}

export async function searchStaleReplica(page: Page): Promise<void> {
  await chooseReplicaAction(page, replica(page, "r2"), "Search here");
  await page.getByRole("button", { name: "Search for the new write" }).click();
  await expect(page.getByRole("tab", { selected: true })).toHaveText(/^r2 \d stale$/);
}
