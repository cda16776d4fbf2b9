// Five replicas, a partition and a stale search fit on one screen, and only a sent search changes the run.
import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import {
  chooseReplicaAction,
  createPausedLink,
  dismiss,
  replica,
  replicas,
  resize,
  runHash,
  seekAndWait,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const LINK = createPausedLink(
  compileInputs({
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
  }),
  seconds(9),
);

async function openPartition(page: Page): Promise<void> {
  await page.goto(`./#${LINK}`);
  await dismiss(page, "Opened a shared run");
  await resize(page, 1366, 768);
}

async function searchStaleReplica(page: Page): Promise<void> {
  await chooseReplicaAction(page, replica(page, "r2"), "Search here");
  await page.getByRole("button", { name: "Search for the new write" }).click();
  await expect(page.getByRole("tab", { selected: true })).toHaveText(/^r2 \d stale$/);
}

const measureStageShare = (page: Page) =>
  page
    .locator(".app-stage > .stage")
    .evaluate((stage) => (stage.clientWidth * stage.clientHeight) / (innerWidth * innerHeight));

test("a stale search moves no replica, clips no name and leaves the stage its share", async ({ page }) => {
  await openPartition(page);
  const readPlaces = () =>
    replicas(page)
      .getByText(/^r\d$/)
      .evaluateAll((names) => names.map((name) => name.getBoundingClientRect().toJSON()));
  const places = await readPlaces();
  expect(places).toHaveLength(5);
  await searchStaleReplica(page);
  await expect(page.getByRole("tabpanel")).toContainText("Preview: client c2 would get this from r2.");
  await expect.poll(readPlaces).toEqual(places);
  expect(await measureStageShare(page)).toBeGreaterThanOrEqual(0.5);
  for (const name of await page.locator(".result-name").all()) {
    await expect(name).toBeInViewport({ ratio: 0.99 });
    expect(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  }
  await expectAccessible(page, "a stale search");
  await resize(page, 390, 844);
  expect(await measureStageShare(page)).toBeGreaterThanOrEqual(0.4);
});

test("previews leave the run hash alone, and a sent search changes it", async ({ page, otherUserPage }) => {
  await openPartition(otherUserPage);
  await seekAndWait(otherUserPage, 10);
  await openPartition(page);
  await searchStaleReplica(page);
  await page.getByRole("tab", { name: /^r4/ }).click();
  await expect(page.getByRole("tabpanel")).toContainText("Preview: r4’s own data.");
  await seekAndWait(page, 10);
  expect(await runHash(page)).toBe(await runHash(otherUserPage));
  await page.getByRole("button", { name: "Send from c2" }).click();
  await expect(page.getByText("Sent at 10.000 s:")).toBeVisible();
  for (const one of [page, otherUserPage]) await seekAndWait(one, 11);
  await expect(page.getByRole("list", { name: "Results" })).toBeVisible();
  await expect(page.getByRole("tab")).toHaveCount(0);
  expect(await runHash(page)).not.toBe(await runHash(otherUserPage));
});
