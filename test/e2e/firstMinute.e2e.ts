// The first visit: the page opens safely and for everybody, on a running cluster, and the same address shows the same run.

import type { Page } from "@playwright/test";
import {
  clock,
  counter,
  headline,
  leader,
  onCard,
  openApp,
  pause,
  replica,
  replicas,
  runHash,
  standing,
  told,
  virtualNow,
  workersAre,
} from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

test("opens without an error or a word to another site, on a running cluster with a worker for each replica; it goes on by itself", async ({
  page,
}) => {
  await page.goto("./");
  await expect(page).toHaveTitle(/Replicascope/);
  await expect(page.locator("[data-boot]")).toHaveCount(0);
  await page.waitForLoadState("networkidle");

  await test.step("carries a content security policy that allows no inline script or style, and to compile WebAssembly", async () => {
    const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self' 'wasm-unsafe-eval';");
    expect(policy?.replace("'wasm-unsafe-eval'", "")).not.toContain("unsafe");
  });

  await test.step("has nothing that axe objects to", () => axeFindsNothing(page, "the first picture"));

  // The first screen shows less than is read below.
  await page.keyboard.press("i");
  await expect(page.getByRole("button", { name: /^Run hash/ })).toBeVisible();
  const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name)));
  expect(names.sort()).toEqual(["event loop", "r1", "r2", "r3"]);
  expect(await virtualNow(page)).toBeGreaterThanOrEqual(5);
  await expect(replicas(page)).toHaveCount(3);
  await expect(leader(page)).toHaveCount(1);
  expect(await told(leader(page))).toEqual({ name: "r1", term: 1 });
  await expect(replica(page, "r[23]", /follower of r1, term 1/)).toHaveCount(2);
  for (const figure of await replicas(page).all()) expect(await onCard(figure, "vectors")).toBeGreaterThan(230);
  await expect(headline(page)).toContainText("Three servers keep the same data");
  expect(await counter(page, "saved")).toBeGreaterThan(10);
  expect(await counter(page, "lost")).toBe(0);
  await workersAre(page, 3);

  const before = await counter(page, "saved");
  await page.keyboard.press("w");
  await expect.poll(() => counter(page, "saved")).toBeGreaterThan(before + 3);
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(6);
});

test("is the same run for everybody who opens it", { tag: "@long" }, async ({ page, elsewhere }) => {
  const opening = async (one: Page) => {
    await openApp(one);
    await pause(one);
    // The hash beside the clock follows a moment later: it is that of the opening once it is not the one before.
    const { hash: later } = await standing(one);
    await one.keyboard.press("r");
    await expect(clock(one)).toHaveText("5.000 s");
    await expect.poll(() => runHash(one)).not.toBe(later);
    return (await standing(one)).hash;
  };
  const first = await opening(page);
  expect(await opening(elsewhere)).toBe(first);
});
