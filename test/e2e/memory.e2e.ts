// What is closed is gone: the browser is asked which objects are left after it has collected all that nothing holds.

import type { CDPSession, Page } from "@playwright/test";
import { cases } from "../support/cases.ts";
import { isLoadedAhead, openStill } from "./app.ts";
import { expect, test } from "./page.ts";

test.use({ loadsAhead: true });

/** How many objects of a class of the browser's are alive on the page. */
async function alive(session: CDPSession, className: string): Promise<number> {
  const { result: prototype } = await session.send("Runtime.evaluate", { expression: `${className}.prototype` });
  if (prototype.objectId === undefined) throw new Error(`The browser has no class ${className}.`);
  // Collects before it looks.
  const { objects } = await session.send("Runtime.queryObjects", { prototypeObjectId: prototype.objectId });
  const { result: count } = await session.send("Runtime.callFunctionOn", {
    objectId: objects.objectId ?? "",
    functionDeclaration: "function () { return this.length; }",
  });
  await session.send("Runtime.releaseObject", { objectId: objects.objectId ?? "" });
  return Number(count.value);
}

async function compareAndClose(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Compare the modes from here" }).click();
  const dialog = page.getByRole("dialog", { name: "Compare" });
  await expect(dialog.getByRole("table")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
}

/**
 * What is left once nothing more goes. Comlink lets go of an endpoint a turn after its proxy was collected, and the worker of an endpoint
 * ends after that: what three collections in a row leave stays.
 */
async function settled(left: () => Promise<readonly number[]>): Promise<readonly number[]> {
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
  await openStill(page);
  // The worker in reserve starts when the page has time; it stays.
  await isLoadedAhead(page);
  await compareAndClose(page);
  const session = await page.context().newCDPSession(page);
  const left = async () => [await alive(session, "MessagePort"), await alive(session, "Worker")];
  const before = await settled(left);
  for (let more = 0; more < cases(2, 1); more += 1) await compareAndClose(page);
  // A busy machine can let go of the last one later than three collections.
  await expect.poll(async () => (await left()).filter((count, at) => count > (before[at] ?? 0))).toEqual([]);
});
