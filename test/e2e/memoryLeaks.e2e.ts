// Checks for leaks by counting the objects that survive garbage collection.

import type { CDPSession, Page } from "@playwright/test";
import { caseCount } from "../support/cases.ts";
import { chooseView, openPaused, waitForPrefetch } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test.use({ loadsAhead: true });

/** Counts the live instances of a built-in class. */
async function countLiveObjects(session: CDPSession, className: string): Promise<number> {
  const { result: prototype } = await session.send("Runtime.evaluate", { expression: `${className}.prototype` });
  if (prototype.objectId === undefined) throw new Error(`The browser has no class ${className}.`);
  // This call runs a garbage collection first.
  const { objects } = await session.send("Runtime.queryObjects", { prototypeObjectId: prototype.objectId });
  const { result: count } = await session.send("Runtime.callFunctionOn", {
    objectId: objects.objectId ?? "",
    functionDeclaration: "function () { return this.length; }",
  });
  await session.send("Runtime.releaseObject", { objectId: objects.objectId ?? "" });
  return Number(count.value);
}

async function compareAndClose(page: Page): Promise<void> {
  await chooseView(page, "Compare modes");
  const dialog = page.getByRole("region", { name: "Compare", exact: true });
  await expect(dialog.getByRole("table")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
}

/**
 * Waits until three collections in a row give the same counts. Comlink releases an endpoint one task after its proxy is
 * collected, and the worker ends after that.
 */
async function waitForStableCounts(left: () => Promise<readonly number[]>): Promise<readonly number[]> {
  const seen: string[] = [];
  let last: readonly number[] = [];
  await expect
    .poll(async () => {
      last = await left();
      seen.push(String(last));
      return seen.length >= 3 && new Set(seen.slice(-3)).size === 1;
    })
    .toBe(true);
  return last;
}

test("a closed comparison leaves no port, no worker and no proxy behind", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  // The spare worker starts during idle time and stays alive.
  await waitForPrefetch(page);
  await compareAndClose(page);
  const session = await page.context().newCDPSession(page);
  const left = async () => [await countLiveObjects(session, "MessagePort"), await countLiveObjects(session, "Worker")];
  const before = await waitForStableCounts(left);
  for (let more = 0; more < caseCount(2, 1); more += 1) await compareAndClose(page);
  // A busy machine may need more than three collections to release the last object.
  await expect.poll(async () => (await left()).filter((count, at) => count > (before[at] ?? 0))).toEqual([]);
});
