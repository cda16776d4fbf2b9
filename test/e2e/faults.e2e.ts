// Fault injection through the UI: crashes, restarts, partitions and message faults.

import {
  chooseReplicaAction,
  counter,
  events,
  expectWorkerCount,
  fillProduct,
  findMessageOnLink,
  headline,
  healPartitionButton,
  leader,
  openPanel,
  partitionNetwork,
  play,
  readBoxValue,
  readReplicaLabel,
  readSettledState,
  receipt,
  replica,
  SAMPLE_PRODUCT,
  seekAndWait,
  selectRealTime,
  stepUntilMessageInFlight,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test("kills the leader from its menu and elects another within half a second", { tag: "@long" }, async ({
  still: page,
}) => {
  await chooseReplicaAction(page, leader(page), /^Kill/);
  await expectWorkerCount(page, 2);
  await expect(replica(page, "r1", "down")).toBeVisible();
  await seekAndWait(page, 5.5);
  await expect(leader(page)).toHaveCount(1);
  expect((await readReplicaLabel(leader(page))).term).toBeGreaterThan(1);
});

test("a leader killed by shortcut restarts and catches up from its disk", async ({ still: page }) => {
  await page.keyboard.press("k");
  await expectWorkerCount(page, 2);
  await expect(replica(page, "r1", "down")).toBeVisible();
  await seekAndWait(page, 7);
  await expect(leader(page)).toHaveCount(1);
  const { name, term } = await readReplicaLabel(leader(page));
  expect(name).not.toBe("r1");
  expect(term).toBeGreaterThan(1);

  await chooseReplicaAction(page, replica(page, "r1", "down"), "Restart");
  await expectWorkerCount(page, 3);
  await seekAndWait(page, 9);
  const back = replica(page, "r1", new RegExp(`follower of ${name}, term ${term}`));
  await expect(back).toBeVisible();
  await expect(back).toContainText("lag 0 ms");
  await readSettledState(page);
  const [ofBack, ofLeader] = [await readBoxValue(back, "vectors"), await readBoxValue(leader(page), "vectors")];
  expect(Math.abs(ofBack - ofLeader)).toBeLessThan(5);
  await expect((await events(page)).filter({ hasText: /r1.*follows/ }).first()).toBeVisible();
});

test("elects nobody without a majority, and says so", { tag: "@long" }, async ({ still: page }) => {
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await seekAndWait(page, 6);
  await expect(headline(page)).toContainText(/r[23] is the new leader\. Nothing was lost/);
  await page.keyboard.press("k");
  await expectWorkerCount(page, 1);
  await seekAndWait(page, 8);
  await expect(headline(page)).toContainText("Writes have stopped");
  await expect(leader(page)).toHaveCount(0);
});

test("an isolated leader acknowledges nothing in quorum mode, and rolls back without loss after healing", {
  tag: "@long",
}, async ({ still: page }) => {
  await partitionNetwork(page, "Leader and its clients");
  await expect(healPartitionButton(page)).toBeVisible();
  const minority = replica(page, "r1");
  // Write at the moment of the partition, while the client still believes that r1 leads.
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, SAMPLE_PRODUCT);
  await panel.getByRole("button", { name: "Send write" }).click();
  await expect(receipt(page, "€29.90")).toBeVisible();
  await seekAndWait(page, 5.1);
  await expect(receipt(page, "€29.90")).toContainText("1 of 3 replicas");
  // While the panel is open, the headline is about its product.
  const close = panel.getByRole("button", { name: "Close the panel" });
  await close.click();
  await readSettledState(page);
  // By now r1 has stored everything that was replicated before the partition.
  const committed = await readBoxValue(minority, "commit");

  await seekAndWait(page, 6);
  await expect(leader(page)).toHaveCount(1);
  await expect(replica(page, "r1", "old leader, term 1")).toBeVisible();
  // The other clients can reach the new leader.
  await expect(headline(page)).toContainText("r1's client must wait");
  const majority = await readBoxValue(leader(page), "commit");
  await seekAndWait(page, 10);
  await expect(headline(page)).toContainText("r1's client must wait");
  await expect.poll(() => readBoxValue(leader(page), "commit")).toBeGreaterThan(majority);
  await openPanel(page, "Write");
  await expect(receipt(page, "€29.90")).toContainText("outcome unknown to its client");
  await close.click();
  expect(await readBoxValue(minority, "commit")).toBe(committed);

  await healPartitionButton(page).click();
  await expect(healPartitionButton(page)).toHaveCount(0);
  await seekAndWait(page, 12);
  await expect(replica(page, "r1", /follower of r[23]/)).toContainText("up to date");
  await expect((await events(page)).filter({ hasText: "r1 rolled back" }).first()).toBeVisible();
  expect(await counter(page, "lost")).toBe(0);
  await expect(page.getByRole("status", { name: /^Guarantees: \d+ writes unknown.*, nothing lost$/ })).toBeVisible();
});

test("in asynchronous mode, an isolated leader's acknowledged writes are lost on healing and counted", {
  tag: "@long",
}, async ({ still: page }) => {
  await page.getByRole("button", { name: /^Async/ }).click();
  await expect(headline(page)).toContainText("acknowledges writes immediately");
  await partitionNetwork(page, "Leader and its clients");
  await expect(healPartitionButton(page)).toBeVisible();
  await seekAndWait(page, 8);
  await expect(replica(page, "r1", /old leader.*acknowledged writes will be rolled back/)).toBeVisible();
  await expect(page.getByRole("status", { name: /^Guarantees: not guaranteed by asynchronous/ })).toBeVisible();

  await page.keyboard.press("h");
  await expect(healPartitionButton(page)).toHaveCount(0);
  await seekAndWait(page, 10);
  await expect.poll(() => counter(page, "lost")).toBeGreaterThan(0);
  await expect(replica(page, "r1", /follower of r[23]/)).toBeVisible();
  await expect(
    page.getByRole("status", {
      name: /^Guarantees: not guaranteed by asynchronous replication: \d+ acknowledged writes? lost$/,
    }),
  ).toBeVisible();
  await expect((await events(page)).filter({ hasText: "lost" }).first()).toBeVisible();
});

test("isolates a replica and disconnects a link from the stage", { tag: "@long" }, async ({ still: page }) => {
  await chooseReplicaAction(page, replica(page, "r3"), "Isolate");
  await expect(page.getByRole("button", { name: /^link r1 to r3, (blocked|disconnected)/ })).toBeVisible();
  await expect(headline(page)).toContainText("r3 is isolated");
  await page.keyboard.press("h");
  await expect(page.getByRole("button", { name: "link r1 to r3, healthy" })).toBeVisible();

  await page.getByRole("button", { name: /^link r1 to r2/ }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Disconnect both directions" }).click();
  await expect(page.getByRole("button", { name: /^link r1 to r2, (blocked|disconnected)/ })).toBeVisible();
  await expect(page.getByRole("button", { name: /^link r1 to r3, healthy/ })).toBeVisible();
});

test("dragging a line across links disconnects them and leaves no focus ring", async ({ still: page }) => {
  const figure = page.getByRole("group", { name: /^Cluster of/ });
  const stage = await figure.boundingBox();
  if (stage === null) throw new Error("The stage has no box.");
  const [y, left, right] = [stage.y + stage.height * 0.5, stage.x + stage.width * 0.1, stage.x + stage.width * 0.9];
  await page.mouse.move(left, y);
  await page.mouse.down();
  await page.mouse.move((left + right) / 2, y, { steps: 5 });
  await page.mouse.move(right, y, { steps: 5 });
  await page.mouse.up();
  await expect(page.getByRole("button", { name: /^link r1 to r2, (blocked|disconnected)/ })).toBeVisible();
  await expect(page.getByRole("button", { name: /^link r1 to r3, (blocked|disconnected)/ })).toBeVisible();
  await expect(page.getByRole("button", { name: "link r2 to r3, healthy" })).toHaveCount(1);
  await expect(figure).toHaveCSS("outline-style", "none");
});

test("dragging a replica away reports the new write latency, and Undo moves it back", async ({ still: page }) => {
  const server = replica(page, "r2");
  const before = await server.boundingBox();
  if (before === null) throw new Error("The replica has no box.");
  const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 200, y + 100, { steps: 3 });
  await expect(page.getByText("93 ms to the nearest replica")).toBeVisible();
  await page.mouse.up();
  await expect(headline(page)).toHaveText("r2 is far away. Writes don't wait for it.");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await seekAndWait(page, 7);
  await expect(page.getByText(/For r2's client, it takes 2\d\d\sms \(was \d\d\sms\)/).first()).toBeVisible();
  await page.keyboard.press("ControlOrMeta+z");
  await expect(page.getByRole("button", { name: "link r1 to r2, healthy" })).toBeVisible();
  await expect.poll(() => server.boundingBox()).toEqual(before);
});

test("an in-flight message can be dropped by keyboard from its link's menu", { tag: "@long" }, async ({
  still: page,
}) => {
  const link = page.getByRole("button", { name: /^link r1 to r2/ });
  const dropped = (await events(page)).filter({ hasText: "You dropped a message" });
  await stepUntilMessageInFlight(page, link);
  await link.focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: /^Messages in flight: [1-9]/ }).press("ArrowRight");
  await page
    .getByRole("menuitem", { name: /to go$/ })
    .first()
    .press("Enter");
  await page.getByRole("button", { name: "Drop", exact: true }).press("Enter");
  await page.getByRole("button", { name: "Back to Events" }).press("Enter");
  await expect(dropped).toHaveCount(1);
});

test("clicking an in-flight message opens the inspector", { tag: "@long" }, async ({ still: page }) => {
  const link = page.getByRole("button", { name: /^link r1 to r2/ });
  const inspector = page.getByRole("region", { name: "Inspector" });
  await stepUntilMessageInFlight(page, link);
  const at = await findMessageOnLink(page, link);
  await page.mouse.click(at.x, at.y);
  await inspector.getByRole("button", { name: "Duplicate" }).click();
  await inspector.getByRole("button", { name: /^(Close the panel|Back to)/ }).click();
  await expect((await events(page)).filter({ hasText: "You duplicated a message" })).toHaveCount(1);
});

test("at real speed, a link's next message can be delayed from its menu", { tag: "@long" }, async ({ still: page }) => {
  await selectRealTime(page);
  await play(page);
  await page.getByRole("button", { name: /^link r1 to r2/ }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Next message r1 → r2" }).click();
  await page.getByRole("menuitem", { name: "Delay by 1 s" }).click();
  await expect((await events(page)).filter({ hasText: "You delayed a message from r1 to r2 by 1 s" })).toHaveCount(1);
});

test("one direction of a link gets its own latency distribution and is shown as slow", { tag: "@long" }, async ({
  still: page,
}) => {
  await page.getByRole("button", { name: /^link r1 to r3/ }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Link settings" }).click();
  await page.getByRole("menuitem", { name: "r1 → r3", exact: true }).click();
  const section = page.getByRole("region", { name: "Link settings" });
  await expect(section.getByRole("combobox", { name: "From" })).toBeFocused();
  await section.getByRole("combobox", { name: "Distribution" }).selectOption("Pareto (long tail)");
  await section.getByRole("textbox", { name: "Scale (minimum)" }).fill("60");
  await expect(section.getByText(/99\.9% within/)).toBeVisible();
  await expect(section.getByText("This direction has custom settings.")).toBeVisible();
  await expect(page.getByRole("button", { name: /^link r1 to r3, slow, [\d.]+ ms one way$/ })).toBeVisible();
  await section.getByRole("button", { name: "Reset link" }).click();
  await expect(page.getByRole("button", { name: "link r1 to r3, healthy" })).toBeVisible();
});

test("paused and slow replicas are labelled, and a timed pause ends by itself", {
  tag: "@long",
}, async ({ still: page }) => {
  await chooseReplicaAction(page, replica(page, "r3"), "More", "Set faults…");
  const machine = page.getByRole("dialog", { name: "Faults of r3" });
  await machine.getByRole("textbox", { name: "Slowdown" }).fill("4");
  await machine.getByRole("button", { name: "Pause", exact: true }).click();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: /^replica r3, .*paused, 4 times slower/ })).toContainText(
    "paused, slow ×4",
  );
  await seekAndWait(page, 15);
  await expect(page.getByRole("button", { name: /^replica r3, (?!.*paused).*4 times slower/ })).toBeVisible();
  await expect((await events(page)).filter({ hasText: "r3 resumes after its pause" })).toHaveCount(1);
});

test("random faults kill replicas repeatedly and can be stopped from their badge", {
  tag: "@long",
}, async ({ still: page }) => {
  await page.keyboard.press("g");
  const dialog = page.getByRole("dialog", { name: "Random faults" });
  await dialog.getByRole("textbox", { name: "Every" }).fill("2");
  await dialog.getByRole("textbox", { name: "Duration" }).fill("0.5");
  await dialog.getByRole("button", { name: "Start" }).click();
  const tag = page.getByRole("button", { name: /^Stop random faults, \d+ so far: kill a replica every 2 s/ });
  await expect(tag).toBeVisible();
  await seekAndWait(page, 8.9);
  await expect(page.getByRole("button", { name: /^Stop random faults, 2 so far/ })).toBeVisible();
  await expectWorkerCount(page, 3);
  await tag.click();
  await expect(tag).toHaveCount(0);
  const feed = await events(page);
  await expect(feed.filter({ hasText: /^.*Random fault: r\d is killed/ })).not.toHaveCount(0);
  await expect(feed.filter({ hasText: "You stopped the random faults" })).toHaveCount(1);
});
