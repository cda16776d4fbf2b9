// Performs textbook figures by hand from the first screen, and counts the clicks.
import type { Locator, Page } from "@playwright/test";
import { clock, disableFullscreen, healPartitionButton, replica, replicas } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const MAX_CLICKS = 16;
const MAX_STEPS = 60;

test.use({ viewport: { width: 1280, height: 720 } });

async function startDemo(page: Page, { keepsTraffic = false } = {}) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await disableFullscreen(page);
  await page.goto("./");
  await expect(clock(page)).toBeVisible();
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).first();
  const story = page.getByRole("region", { name: "What happens" });
  let clicks = 0;
  const click = async (...targets: readonly (string | RegExp | Locator)[]) => {
    for (const target of targets) {
      const control = typeof target === "string" || target instanceof RegExp ? button(target) : target;
      // The run pauses at an arbitrary moment, so a message may cover the middle of a link.
      const isLink = target instanceof RegExp && target.source.startsWith("^link");
      await (isLink ? control.press("Enter") : control.click());
      clicks += 1;
      expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
    }
  };
  const stepUntil = async (text: RegExp, place = story) => {
    // Two acknowledgements within a millisecond can have the same headline, and differ only in the list.
    const readScreen = async () => (await story.or(place).or(clock(page)).allInnerTexts()).join(" ");
    for (let step = 0; step < MAX_STEPS && !text.test(await place.innerText()); step += 1) {
      const before = await readScreen();
      await button("Next step").click();
      await expect.poll(readScreen).not.toBe(before);
    }
    await expect(place).toContainText(text, { useInnerText: true });
  };
  const send = async (name: string, until: RegExp) => {
    await click(name);
    await expect(story).toContainText(/c\d sends/);
    await stepUntil(until);
  };
  // Without other traffic, nobody else changes the product while the test waits for a repair.
  await click("Write", ...(keepsTraffic ? [] : [page.getByRole("switch", { name: "Other traffic" })]));
  const list = page.getByRole("region", { name: "Writes and reads" });
  return { click, send, stepUntil, story, list, countClicks: () => clicks };
}

test("an asynchronous leader loses an acknowledged write", async ({ page }) => {
  const { click, send, stepUntil, story, list } = await startDemo(page);
  await click("Asynchronous");
  await send("Write price", /acknowledges it at once/);
  await click("Kill the leader");
  await expect(story).toContainText("r1 is down, but €149 is still in flight.");
  await click("Drop the copies");
  await expect(story).not.toContainText("in flight");
  await stepUntil(/becomes the leader, without €149/);
  await click("Restart r1");
  await expect(story).toContainText("You restarted r1.");
  await stepUntil(/r1 rolls back €149/);
  await expect(list).toContainText(/€149.*lost/);
  await expect(replica(page, "r1", /.*has €199/)).toBeVisible();
});

test("a client does not read its own write", { tag: "@long" }, async ({ page }) => {
  const { click, send } = await startDemo(page);
  await click("Asynchronous", /^link r1 to r3/, page.getByRole("menuitem", { name: "Disconnect r1 → r3" }), "c3");
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toHaveCount(0);
  await send("Write price", /c3 learns that €149 is acknowledged/);
  await send("Read", /c3 read €199 from r3, missing its own write/);
  await expect(replica(page, "r3", /follower.*term 1.*stale/)).toBeVisible();
});

test("a read repairs a replica", { tag: "@long" }, async ({ page }) => {
  const { click, send, story } = await startDemo(page);
  await click("Leaderless", ...["Hinted handoff", "Anti-entropy"].map((name) => page.getByRole("switch", { name })));
  await click(replica(page, "r3"), page.getByRole("menuitem", { name: /^Kill/ }));
  await send("Write price", /€149 is acknowledged, and on 2 of 3/);
  await click("Restart r3");
  await expect(story).toContainText("You restarted r3.");
  await expect(replica(page, "r3", /.*stale/)).toBeVisible();
  await send("Read", /Read repair gives r3 €149/);
  await expect(replica(page, "r3", /.*has €149/)).toBeVisible();
});

test("the last write wins", { tag: "@long" }, async ({ page }) => {
  const { click, send, stepUntil, story, list } = await startDemo(page);
  await click("Leaderless", /^Cluster:/, "Increase N");
  await expect(replicas(page)).toHaveCount(4);
  await click("Increase N");
  await expect(replicas(page)).toHaveCount(5);
  await click(
    "Decrease W",
    /^Cluster:/,
    page.getByRole("group", { name: "Actions" }).getByText("Partition"),
    "Halves",
    "Partition the network",
  );
  await send("Write price", /c1 learns that €149 is acknowledged/);
  await click("c3");
  await send("Write price", /two prices/);
  await click("Heal the network");
  await expect(story).toContainText("You healed");
  await stepUntil(/€149 was replaced by €99/);
  await expect(list).toContainText("replaced by €99");
  await expect(replica(page, "r\\d", /.*has €99/)).toHaveCount(5);
});

async function expectWhollyVisible(...targets: readonly Locator[]): Promise<void> {
  for (const target of targets) await expect(target).toBeInViewport({ ratio: 0.95 });
}

test("a slow clock loses an update in seven clicks, and a class sees all three outcomes", async ({ page }) => {
  const { click, send, stepUntil, list, countClicks } = await startDemo(page, { keepsTraffic: true });
  const slowClock = page.getByRole("switch", { name: "Slow clock on r2" });
  await click("Leaderless");
  await expect(page.getByLabel("Conflicts")).toHaveValue("lastWrite");
  await page.keyboard.press("f");
  await send("Write price", /€149 is on every replica/);
  await expect(page.getByRole("switch", { name: /clock/ })).toHaveCount(0);
  await click("c2");
  await expectWhollyVisible(slowClock);
  await click(slowClock);
  await expect(slowClock).toBeChecked();
  await click("Write price");
  await expect(list).toContainText("c2 writes €99");
  await stepUntil(/acknowledged, then lost/, list);
  await send("Read", /c2 read €149/);
  expect(countClicks()).toBe(7);
  await expect(list.getByRole("listitem")).toHaveCount(3);
  await expectWhollyVisible(...(await list.getByRole("listitem").all()), slowClock, page.getByLabel("Conflicts"));
});

test("two clients write siblings, and a third write merges them", async ({ page }) => {
  const { click, send, stepUntil, story, list } = await startDemo(page, { keepsTraffic: true });
  await click("Leaderless");
  await page.getByLabel("Conflicts").selectOption("keep siblings");
  await expect(list).toContainText("For siblings, write with two clients before you press Next step.");
  await click("Write price", "c2");
  await expect(list).toContainText("c1 writes €149");
  await expect(page.getByRole("switch", { name: /clock/ })).toHaveCount(0);
  await click("Write price");
  await expect(list).toContainText("c2 writes €99");
  await stepUntil(/c1 wrote €149.*c2 wrote €99/s, list);
  await send("Read", /c2 read (€149 and €99|€99 and €149)/);
  await expect(story).toContainText("The client has to merge these siblings");
  await send("Write price", /€49 is on every replica/);
  await expect(story).toContainText("so it merges");
  await expect(list.getByRole("listitem").filter({ hasText: "replaced by €49" })).toHaveCount(2);
});

test("a sloppy quorum acknowledges a write in a minority, and a quorum read misses it", async ({ page }) => {
  const { click, stepUntil, story, list } = await startDemo(page, { keepsTraffic: true });
  const sloppyQuorum = page.getByRole("switch", { name: "Sloppy quorum" });
  const rows = list.getByRole("listitem");
  await expect(list).toBeVisible();
  await expect(sloppyQuorum).toHaveCount(0);
  await click(/^Cluster:/, /^Stand-ins for a sloppy quorum/);
  await expect(sloppyQuorum).toBeChecked();
  await expect(page.getByLabel("Ask").getByRole("option")).toHaveText(["auto", "r1", "r2", "r3"]);
  await page.keyboard.press("f");
  await click(page.getByRole("group", { name: "Actions" }).getByText("Partition"));
  await expect(page.getByRole("button", { name: "r1 with 2 stand-ins", pressed: true })).toBeVisible();
  await click("Partition the network", "Write price");
  await expect(list).toContainText("c1 writes €149");
  await stepUntil(/c1 wrote €149/, list);
  await click("c2", "Read");
  await expect(list).toContainText("c2 reads");
  await stepUntil(/c2 read €199.*stale/s, list);
  await click(healPartitionButton(page));
  await expect(story).toContainText("You healed");
  await stepUntil(/on all replicas/, list);
  await click("Read");
  await expect(list).toContainText("c2 reads");
  await stepUntil(/c2 read €149/, list);
  await expect(rows).toHaveCount(3);
  await expectWhollyVisible(...(await rows.all()), sloppyQuorum, page.getByRole("switch", { name: /^Slow clock/ }));
  await click("Diagram");
  await expectWhollyVisible(
    page.locator(".spacetime-heads").getByText("c1"),
    page.locator(".spacetime-heads").getByText("c2"),
  );
});
