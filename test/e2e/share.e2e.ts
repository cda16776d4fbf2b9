// Sharing and persistence: links, autosave, file export and import, and how corrupt input is reported.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import {
  chooseFromMainMenu,
  chooseReplicaAction,
  clock,
  leader,
  openPaused,
  pause,
  readReplicaLabel,
  readSavedRuns,
  readSettledState,
  replica,
  runHash,
  seekAndWait,
  virtualNow,
  waitForAutosave,
  waitVirtualSeconds,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Kills the leader of a paused run, advances a little, and returns that replica's name. */
async function killLeaderAndAdvance(page: Page): Promise<string> {
  const { name } = await readReplicaLabel(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, name, "down")).toBeVisible();
  await seekAndWait(page, (await virtualNow(page)) + 0.05);
  return name;
}

interface Shared {
  readonly address: string;
  readonly hash: string;
  readonly at: string;
}

/** Opens the share dialog and reads what it offers. */
async function share(page: Page): Promise<Shared> {
  await chooseFromMainMenu(page, /^Share/);
  const dialog = page.getByRole("dialog", { name: "Share this moment" });
  const address = await dialog.getByLabel("Link", { exact: true }).inputValue();
  await dialog.getByText("Terminal commands and run hash").click();
  const text = await dialog.innerText();
  const hash = /Run hash ([0-9a-f]{16})/.exec(text)?.[1] ?? "";
  const at = /as it is at ([\d.]+ s)/.exec(text)?.[1] ?? "";
  return { address, hash, at };
}

test("a moment between two simultaneous actions keeps its hash in a link and in a file", { tag: "@long" }, async ({
  still: page,
  otherUserPage,
}) => {
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await chooseReplicaAction(page, replica(page, "r1"), /^Restart/);
  await expect(replica(page, "r1", "down")).toHaveCount(0);
  await page.keyboard.press("b");
  await expect(clock(page)).not.toHaveText("5.000 s");
  await page.keyboard.press("n");
  await expect(replica(page, "r1", "down")).toBeVisible();
  const { address, hash } = await share(page);
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "File (JSON)" }).click();
  const sim = ["--import", "tsx", "src/cli/sim.ts", await (await downloading).path()];
  expect(execFileSync(process.execPath, sim, { cwd: root, encoding: "utf8" })).toContain(hash);
  await otherUserPage.goto(address);
  await expect(otherUserPage.getByText("It matches the original exactly.")).toBeVisible();
  await expect(replica(otherUserPage, "r1", "down")).toBeVisible();
});

test("a link opens at the same time and with the same run hash in another browser", async ({
  still: page,
  otherUserPage,
}) => {
  const victim = await killLeaderAndAdvance(page);
  const { address, hash, at } = await share(page);
  expect(address).toMatch(/#run=1\./);
  expect(address.length).toBeLessThan(2_048);
  // Phones cannot reach a localhost URL, so no QR code is shown for it.
  const code = page.getByRole("img", { name: "The link as a QR code", exact: true });
  await expect(code).toHaveCount(0);
  await page.getByLabel("Network address of this page").fill("192.168.1.20:4173");
  await page.keyboard.press("Enter");
  await expect(code).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: /full screen$/ })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(1);

  await otherUserPage.goto(address);
  await expect(otherUserPage.getByText("It matches the original exactly.")).toBeVisible();
  await expect(clock(otherUserPage)).toHaveText(at);
  await expect(replica(otherUserPage, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(otherUserPage)).toBe(hash);
  await otherUserPage.keyboard.press("Space");
  await waitVirtualSeconds(otherUserPage, 0.05);
  // The link stays in the address bar until the recipient changes the run.
  expect(otherUserPage.url()).toBe(address);
  await chooseReplicaAction(otherUserPage, replica(otherUserPage, victim, "down"), "Restart");
  await expect(otherUserPage).not.toHaveURL(/#/);
});

test("a reload restores the run and its playhead", { tag: "@long" }, async ({ still: page }) => {
  const victim = await killLeaderAndAdvance(page);
  await readSettledState(page);
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await waitForAutosave(page, 1);
  const [hash, at] = [await runHash(page), await clock(page).innerText()];
  await page.reload();
  await expect(clock(page)).toHaveText(at);
  await expect(replica(page, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
});

test("the run before a restart survives a reload, and a new tab offers it", async ({ page, context }) => {
  await openPaused(page);
  const victim = await killLeaderAndAdvance(page);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  await waitForAutosave(page, 0);
  await page.reload();
  await expect(replica(page, victim, "leader")).toBeVisible();
  const newTab = await context.newPage();
  await newTab.goto("./");
  await expect(newTab.getByText(`Last run: 3 replicas, Quorum, products. Killed ${victim}, at`)).toBeVisible();
  await newTab.getByRole("button", { name: "Continue it" }).click();
  await expect(replica(newTab, victim, "down")).toBeVisible();
});

/** Changes the run, waits for the autosave, and returns the values that identify it. */
async function createAutosavedRun(page: Page) {
  const victim = await killLeaderAndAdvance(page);
  await readSettledState(page);
  await waitForAutosave(page, 1);
  const hash = await runHash(page);
  // Back would first collapse the timeline, which was expanded to read the hash.
  await page.getByRole("button", { name: "Timeline", exact: true, expanded: true }).click();
  return { victim, at: await clock(page).innerText(), hash };
}

async function expectRestored(
  page: Page,
  { victim, at, hash }: Awaited<ReturnType<typeof createAutosavedRun>>,
): Promise<void> {
  await expect(clock(page)).toHaveText(at);
  await expect(replica(page, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
}

test("Back restores the changed run even though its URL specifies a seed", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?seed=7");
  await expect(leader(page)).toBeVisible();
  await pause(page);
  await readSettledState(page);
  const story = await createAutosavedRun(page);
  await page.goto("./?seed=8");
  await expect(leader(page)).toBeVisible();
  await expect(clock(page)).not.toHaveText(story.at);
  await page.goBack();
  await expectRestored(page, story);
});

test("after pasting a link, Back returns to the previous run and Forward to the linked run", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page, "./");
  const { address } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  const story = await createAutosavedRun(page);
  await page.evaluate((link) => location.assign(link), address);
  await expect(replica(page, story.victim, "down")).toHaveCount(0);
  await page.goBack();
  await expectRestored(page, story);
  await page.goForward();
  await expect(replica(page, story.victim, "down")).toHaveCount(0);
});

/** Changes the character at index `at`. */
function corruptLink(address: string, at: number): string {
  return `${address.slice(0, at)}${address[at] === "x" ? "y" : "x"}${address.slice(at + 1)}`;
}

test("a corrupt link shows an error, opens the default run and keeps the autosave", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  const victim = await killLeaderAndAdvance(page);
  const { address } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await readSettledState(page);
  await waitForAutosave(page, 1);
  // Navigate away first, because changing only the fragment would not reload the page.
  await page.goto("about:blank");
  await page.goto(corruptLink(address, address.length - 20));
  await expect(page.getByText(/^The link is damaged: its checksum does not match/)).toBeVisible();
  await expect(leader(page)).toBeVisible();
  await expect(replica(page, victim, "leader")).toBeVisible();
  await page.keyboard.press("o");
  await page.getByRole("button", { name: /^Continue the last run: 3 replicas, Quorum, products\. Killed r/ }).click();
  await expect(replica(page, victim, "down")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(replica(page, victim, "leader")).toBeVisible();
});

test("a link that is pasted over the open page opens, and undo brings the open run back", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  const victim = await killLeaderAndAdvance(page);
  const { address, hash } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  // The hashchange listener is attached only after the storage code has loaded.
  await expect.poll(async () => (await readSavedRuns(page)).length).toBeGreaterThan(0);
  await page.evaluate((hashPart) => {
    location.hash = hashPart;
  }, new URL(address).hash);
  await expect(page.getByText("It matches the original exactly.")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(replica(page, victim, "leader")).toBeVisible();
});

test("an exported file gives the same hash in the CLI, and reopens when dropped on the page", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  const victim = await killLeaderAndAdvance(page);
  const { hash, at } = await share(page);
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "File (JSON)" }).click();
  const path = await (await downloading).path();
  const report = execFileSync(process.execPath, ["--import", "tsx", "src/cli/sim.ts", path], {
    cwd: root,
    encoding: "utf8",
  });
  expect(JSON.parse(report)).toMatchObject({ runHash: hash });

  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  await expect.poll(async () => (await readSavedRuns(page)).length).toBeGreaterThan(0);
  await drop(page, readFileSync(path, "utf8"), "two.json");
  await expect(replica(page, victim, "down")).toBeVisible();
  await expect(page.getByText(`Opened a shared run at ${at}. It matches the original exactly.`)).toBeVisible();
  await expect(clock(page)).toHaveText(at);
  await drop(page, '{ "format": "replicascope-scenario", ', "broken.json");
  await expect(
    page.getByText("“broken.json” cannot be opened: the file is not JSON: it ends unexpectedly"),
  ).toBeVisible();
  await expect(replica(page, victim, "down")).toBeVisible();
  await drop(
    page,
    '// Mine.\n{ "format":\u00a0"replicascope-scenario", "version": 1, "seed": 1,\n"reach": "narrow", }',
    "typed.json",
  );
  await expect(page.getByText("“typed.json” is running, with a warning: reach: no longer has an effect")).toBeVisible();
});

/** Drops a file on the page, as from a folder. */
async function drop(page: Page, text: string, name: string): Promise<void> {
  await page.evaluate(
    ([content, called]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], called, { type: "application/json" }));
      for (const kind of ["dragover", "drop"]) {
        document.body.dispatchEvent(new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true }));
      }
    },
    [text, name] as const,
  );
}

test("the stage exports as SVG and PNG", async ({ still: page }) => {
  await share(page);
  const pictures: Record<string, Buffer> = {};
  for (const kind of ["SVG", "PNG"]) {
    const downloading = page.waitForEvent("download");
    await page.getByRole("button", { name: `Image (${kind})` }).click();
    pictures[kind] = readFileSync(await (await downloading).path());
  }
  expect(pictures.SVG?.toString()).toMatch(/^<svg [\s\S]*Replicascope, seed 47, [\s\S]*<\/svg>$/);
  const sentence = await page.locator(".steps-sentence").innerText();
  for (const text of [sentence, new URL("./", page.url()).href])
    expect(pictures.SVG?.toString()).toContain(`>${text}</text>`);
  // Replicas and clients are HTML elements, which the export converts to SVG shapes and text.
  for (const text of ["r1", "term 1", "leader"]) expect(pictures.SVG?.toString()).toContain(`>${text}</text>`);
  // The image is self-contained: it states the settings and embeds the font.
  expect(pictures.SVG?.toString()).toContain("Quorum, W = 2 and R = 2 of 3; R is unused, reads: any replica</text>");
  expect(pictures.SVG?.toString()).toMatch(/@font-face{font-family:"Inter Variable"[^}]*data:font\/woff2;base64,/);
  expect(pictures.PNG?.subarray(1, 4).toString()).toBe("PNG");
  expect(pictures.PNG?.length).toBeGreaterThan(20_000);
});

test("the diagram of everything is saved as a picture, and the run as a log for ShiViz", async ({ still: page }) => {
  await page.keyboard.press("d");
  const diagram = page.getByRole("region", { name: "Message diagram" });
  await expect(diagram.getByRole("list", { name: "Steps" })).toBeAttached();
  const saved = async (name: string) => {
    await diagram.getByRole("button", { name: "Export" }).click();
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name }).click()]);
    return { name: file.suggestedFilename(), content: readFileSync(await file.path()) };
  };
  const svg = await saved("Figure (SVG)");
  expect(svg.name).toMatch(/^replicascope-messages-.*\.svg$/);
  expect(svg.content.toString()).toMatch(/^<svg[\s\S]*>r1<\/text>[\s\S]*<\/svg>\s*$/);
  expect(svg.content.toString()).toMatch(
    /Quorum, W = 2 and R = 2 of 3; R is unused, reads: any replica, at [\d.]+ s<\/text>/,
  );
  const png = await saved("Figure (PNG)");
  expect(png.content.subarray(1, 4).toString()).toBe("PNG");
  const log = await saved("ShiViz log");
  expect(log.content.toString()).toMatch(/^r\d \{"r\d":1\}\n0\.\d+ s /);
  await expect(page.getByText(/Use this regular expression to parse the log in ShiViz/)).toBeVisible();
});

test("a run is saved under a name, renamed, opened and deleted", async ({ still: page }) => {
  const victim = await killLeaderAndAdvance(page);
  await page.keyboard.press("o");
  const dialog = page.getByRole("dialog", { name: "Save or open" });
  await dialog.getByLabel("Save the current run as").fill("For Monday");
  await dialog.getByRole("button", { name: "Save", exact: true }).click();
  await dialog.getByRole("button", { name: "Rename For Monday" }).click();
  await dialog.getByLabel("New name for For Monday").fill("For Tuesday");
  await dialog.getByRole("button", { name: "Rename", exact: true }).click();
  await expect(dialog.getByText("For Tuesday", { exact: true })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  await page.keyboard.press("o");
  await dialog.getByRole("button", { name: "Open For Tuesday" }).click();
  await expect(replica(page, victim, "down")).toBeVisible();
  await page.keyboard.press("o");
  await dialog.getByRole("button", { name: "Delete For Tuesday" }).click();
  await dialog.getByRole("button", { name: "Really delete For Tuesday" }).click();
  await expect(dialog.getByText("For Tuesday")).toHaveCount(0);
});

test("the URL can specify a seed or a same-origin scenario", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?seed=7");
  await expect(page.getByText("Started the default run with seed 7.")).toBeVisible();
  await page.goto("./?seed=many");
  await expect(page.getByText(/is not a whole number from 0 to/)).toBeVisible();
  await page.goto("./?scenario=http://[");
  await expect(page.getByText("“http://[” is not a valid URL.")).toBeVisible();
  await page.goto("./?scenario=https://example.org/mine.json");
  await expect(page.getByText(/is on another site/)).toBeVisible();
  await page.goto("./?scenario=scenario.schema.json");
  await expect(page.getByText(/“scenario.schema.json” cannot be opened: /)).toBeVisible();
});
