// A first visit opens a running cluster securely and accessibly, and the same URL always shows the same run.

import type { Page } from "@playwright/test";
import {
  clock,
  counter,
  expectWorkerCount,
  headline,
  leader,
  openApp,
  pause,
  readBoxValue,
  readReplicaLabel,
  readSettledState,
  replica,
  replicas,
  runHash,
  virtualNow,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("opens a running cluster with one worker per replica, without errors or third-party requests", async ({
  page,
}) => {
  await page.goto("./");
  await expect(page).toHaveTitle(/Replicascope/);
  await expect(page.locator("[data-boot]")).toHaveCount(0);
  await page.waitForLoadState("networkidle");

  await test.step("has a content security policy that forbids inline code and allows WebAssembly", async () => {
    const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self' 'wasm-unsafe-eval';");
    expect(policy?.replace("'wasm-unsafe-eval'", "")).not.toContain("unsafe");
  });

  await test.step("passes the accessibility audit", () =>
    expectAccessible(page, "the first picture", { inBothThemes: true }));

  // Protocol marks include the number of vectors.
  await page.keyboard.press("i");
  await expect(leader(page)).toContainText("vectors");
  const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name)));
  expect(names.sort()).toEqual(["event loop", "r1", "r2", "r3"]);
  expect(await virtualNow(page)).toBeGreaterThanOrEqual(5);
  await expect(replicas(page)).toHaveCount(3);
  await expect(leader(page)).toHaveCount(1);
  expect(await readReplicaLabel(leader(page))).toEqual({ name: "r1", term: 1 });
  await expect(replica(page, "r[23]", /follower of r1, term 1/)).toHaveCount(2);
  for (const figure of await replicas(page).all()) expect(await readBoxValue(figure, "vectors")).toBeGreaterThan(230);
  await expect(headline(page)).toContainText("Three replicas hold the same vectors");
  expect(await counter(page, "acknowledged")).toBeGreaterThan(10);
  expect(await counter(page, "lost")).toBe(0);
  await expectWorkerCount(page, 3);

  const before = await counter(page, "acknowledged");
  await page.keyboard.press("w");
  await expect.poll(() => counter(page, "acknowledged")).toBeGreaterThan(before + 3);
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(6);
});

test("is the same run for everybody who opens it", { tag: "@long" }, async ({ page, otherUserPage }) => {
  const opening = async (one: Page) => {
    await openApp(one);
    await pause(one);
    // The hash updates just after the clock, so wait for it to change.
    const { hash: later } = await readSettledState(one);
    await one.keyboard.press("r");
    await expect(clock(one)).toHaveText("5.000 s");
    await expect.poll(() => runHash(one)).not.toBe(later);
    return (await readSettledState(one)).hash;
  };
  const first = await opening(page);
  expect(await opening(otherUserPage)).toBe(first);
});
