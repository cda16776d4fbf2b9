// Playback controls, seeking, branching, and undoing a new run.

import {
  chooseFromMainMenu,
  clock,
  goTo,
  healPartitionButton,
  leader,
  openApp,
  openPaused,
  openSettings,
  partitionNetwork,
  pause,
  readReplicaLabel,
  readSettledState,
  replica,
  replicas,
  runHash,
  seekAndWait,
  startOtherRun,
  virtualNow,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test("steps one change at a time, continues, and pauses", { tag: "@long" }, async ({ still: page }) => {
  const [hash, now] = [(await readSettledState(page)).hash, await virtualNow(page)];
  await page.keyboard.press(".");
  await expect.poll(() => runHash(page)).not.toBe(hash);
  await expect(page.getByRole("button", { name: "Play" })).toBeVisible();
  expect(await virtualNow(page)).toBeGreaterThanOrEqual(now);
  expect(await virtualNow(page)).toBeLessThan(now + 0.5);
  const stepped = await runHash(page);
  await page.getByRole("button", { name: "Step forward" }).click();
  await expect.poll(() => runHash(page)).not.toBe(stepped);
  await page.getByRole("button", { name: "Play" }).click();
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(now + 0.02);
  await pause(page);
});

test("a shortcut toggles slow and real speed, and the slider ranges from 1/1000 to 100 times", {
  tag: "@long",
}, async ({ page }) => {
  await openApp(page);
  const slow = page.getByRole("button", { name: "slow", exact: true });
  const real = page.getByRole("button", { name: "real", exact: true });
  await expect(slow).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("w");
  await expect(real).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("w");
  await expect(slow).toHaveAttribute("aria-pressed", "true");

  const ruler = page.getByRole("slider", { name: "Speed" });
  await ruler.focus();
  await page.keyboard.press("Home");
  await expect(ruler).toHaveAttribute("aria-valuetext", /1\/1000|1\/1,000/);
  await page.keyboard.press("End");
  await expect(ruler).toHaveAttribute("aria-valuetext", /100/);
  const before = await virtualNow(page);
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(before + 10);
});

test("choosing five replicas starts a new run, and undo restores the old run exactly", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  await seekAndWait(page, 6);
  const { hash, instant: now } = await readSettledState(page);
  await startOtherRun(page, "Replicas", "5");
  await expect(replicas(page)).toHaveCount(5);
  await expect(page.getByText("Started a new run.")).toBeVisible();
  await expect.poll(() => runHash(page)).not.toBe(hash);
  await page.getByRole("heading", { name: "Replicascope" }).click();
  await page.keyboard.press("Control+z");
  await expect(replicas(page)).toHaveCount(3);
  await expect(clock(page)).toHaveText(now);
  await expect.poll(() => runHash(page)).toBe(hash);
  await page.keyboard.press("Control+Shift+z");
  await expect(replicas(page)).toHaveCount(5);
});

test("goes back over a crash, sees the dead replica alive, branches there, and switches back", {
  tag: "@long",
}, async ({ still: page }) => {
  await seekAndWait(page, 5.5);
  await expect(leader(page)).toHaveCount(1);
  const { name } = await readReplicaLabel(leader(page).first());
  await page.keyboard.press("k");
  await expect(replica(page, name, "down")).toHaveCount(1);
  await seekAndWait(page, 7);
  const { instant: end, hash: endHash } = await readSettledState(page);

  const playhead = page.getByRole("slider", { name: "Playhead" });
  const box = await playhead.boundingBox();
  if (box === null) throw new Error("The axis is not on the page.");
  // The axis shows the whole run, and its last fifteenth is empty.
  const xOf = (share: number) => box.x + box.width * 0.93 * share;
  await page.mouse.move(xOf(1), box.y + box.height / 2);
  await page.mouse.down();
  for (const share of [0.9, 0.8, 0.7, 0.6, 0.5]) await page.mouse.move(xOf(share), box.y + box.height / 2);
  await page.mouse.up();
  await expect(replica(page, name, "leader")).toHaveCount(1);
  expect(await virtualNow(page)).toBeLessThan(Number.parseFloat(end));

  await page.keyboard.press("e");
  await expect(clock(page)).toHaveText(end);
  await expect.poll(() => runHash(page)).toBe(endHash);
  await page.keyboard.press("b");
  await expect(clock(page)).not.toHaveText(end);

  await goTo(page, "4.5");
  await expect(clock(page)).toHaveText("4.500 s");
  await partitionNetwork(page, "Leader and its clients");
  await expect(page.getByText(/^A new branch starts at 4\.500 s/)).toBeVisible();
  await expect(healPartitionButton(page)).toBeVisible();

  await page.getByRole("button", { name: /^Branches: Partitioned the network/ }).click();
  await page
    .getByRole("dialog", { name: "Branches of this run" })
    .getByRole("button", { name: /^First run/ })
    .click();
  await expect(clock(page)).toHaveText(end);
  await expect.poll(() => runHash(page)).toBe(endHash);
  await expect(healPartitionButton(page)).toHaveCount(0);
  await expect(replica(page, name, "down")).toHaveCount(1);

  await page.getByRole("heading", { name: "Replicascope" }).click();
  await page.keyboard.press("Control+z");
  await expect(healPartitionButton(page)).toBeVisible();
  await page.keyboard.press("Control+z");
  await expect(clock(page)).toHaveText("4.500 s");
  await expect(healPartitionButton(page)).toHaveCount(0);
});

test("stepping back restores the exact previous state", { tag: "@long" }, async ({ still: page }) => {
  await seekAndWait(page, 5.05);
  const hashes = [(await readSettledState(page)).hash];
  for (let steps = 0; steps < 3; steps += 1) {
    await page.keyboard.press(".");
    await expect.poll(() => runHash(page)).not.toBe(hashes.at(-1));
    hashes.push(await runHash(page));
  }
  for (const hash of hashes.slice(0, -1).reverse()) {
    await page.keyboard.press(",");
    await expect.poll(() => runHash(page)).toBe(hash);
  }
});

test("runs to the next election, once somebody has killed the leader", { tag: "@long" }, async ({ still: page }) => {
  const before = await virtualNow(page);
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await page.getByRole("button", { name: "Run to…" }).click();
  await page.getByRole("menuitem", { name: "Next election" }).click();
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(before);
  expect(await virtualNow(page)).toBeLessThan(before + 3);
  await expect(replica(page, "r\\d", /candidate/)).toHaveCount(1);
});

test("entering a seed starts a new run", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  const settings = await openSettings(page, "Run");
  const seed = settings.getByRole("textbox", { name: "Seed" });
  await seed.fill("7");
  await seed.press("Enter");
  await page.getByRole("dialog").getByRole("button", { name: "Start new run" }).click();
  await expect(seed).toHaveValue("7");
  await expect(clock(page)).toHaveText("5.000 s");
  await expect(page.getByText("seed 7", { exact: true })).toBeVisible();
});

test("the shortcut list opens with ? and closes with Escape", { tag: "@long" }, async ({ still: page }) => {
  await page.keyboard.press("?");
  const sheet = page.getByRole("dialog", { name: "Keyboard shortcuts" });
  await expect(sheet).toContainText("Kill the leader");
  await expect(sheet).toContainText("Restart run");
  await page.keyboard.press("Escape");
  await expect(sheet).toHaveCount(0);
});

test("the theme changes by key and by menu", { tag: "@long" }, async ({ still: page }) => {
  const html = page.locator("html");
  await expect(html).toHaveAttribute("data-theme", "light");
  await page.keyboard.press("t");
  await expect(html).toHaveAttribute("data-theme", "dark");
  await chooseFromMainMenu(page, "Theme");
  await page.getByRole("menuitemradio", { name: "Light" }).click();
  await expect(html).toHaveAttribute("data-theme", "light");
});
