// One link, one run: what is shared opens at its very moment elsewhere, what is in progress is found again, files go out and
// in, and whatever is broken says so and leaves everything else alone.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import {
  chooseVerb,
  clock,
  isKept,
  kept,
  leader,
  openStill,
  pause,
  replica,
  runHash,
  standAt,
  standing,
  told,
  virtualNow,
  virtualSecondsPass,
} from "./app.ts";
import { expect, test } from "./page.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Kills the leader of a run that stands, and takes the run a moment further. */
async function makeHistory(page: Page): Promise<string> {
  const { name } = await told(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, name, "down")).toBeVisible();
  await standAt(page, (await virtualNow(page)) + 0.05);
  return name;
}

interface Shared {
  readonly address: string;
  readonly hash: string;
  readonly at: string;
}

/** Opens the share dialog and reads what it offers. */
async function share(page: Page): Promise<Shared> {
  await page.getByRole("button", { name: "Share this moment" }).click();
  const dialog = page.getByRole("dialog", { name: "Share this moment" });
  const address = await dialog.getByLabel("Link", { exact: true }).inputValue();
  const text = await dialog.innerText();
  const hash = /Run hash ([0-9a-f]{16})/.exec(text)?.[1] ?? "";
  const at = /as it stands at ([\d.]+ s)/.exec(text)?.[1] ?? "";
  return { address, hash, at };
}

test("a link opens at the very moment, with the same run hash, in another browser", async ({
  still: page,
  elsewhere,
}) => {
  const victim = await makeHistory(page);
  const { address, hash, at } = await share(page);
  expect(address).toMatch(/#run=1\./);
  expect(address.length).toBeLessThan(2_048);
  // The server under test is on this computer: a code of its address would lead phones nowhere.
  const code = page.getByRole("img", { name: "The link as a QR code", exact: true });
  await expect(code).toHaveCount(0);
  await page.getByLabel("Address of this page for phones").fill("192.168.1.20:4173");
  await page.keyboard.press("Enter");
  await expect(code).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: /on the whole screen$/ })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(1);

  await elsewhere.goto(address);
  await expect(elsewhere.getByText("It is exactly as it was sent to you.")).toBeVisible();
  await expect(clock(elsewhere)).toHaveText(at);
  await expect(replica(elsewhere, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(elsewhere)).toBe(hash);
  await elsewhere.keyboard.press("Space");
  await virtualSecondsPass(elsewhere, 0.05);
  // The friend can pass the link on, until the run is theirs.
  expect(elsewhere.url()).toBe(address);
  await chooseVerb(elsewhere, replica(elsewhere, victim, "down"), "Restart");
  await expect(elsewhere).not.toHaveURL(/#/);
});

test("a reload finds the run again, where it stood", { tag: "@long" }, async ({ still: page }) => {
  const victim = await makeHistory(page);
  await standing(page);
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await isKept(page, 1);
  const [hash, at] = [await runHash(page), await clock(page).innerText()];
  await page.reload();
  await expect(clock(page)).toHaveText(at);
  await expect(replica(page, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
});

/** Has a story of its own at rest and kept; tells how to recognise it. */
async function restingStory(page: Page) {
  const victim = await makeHistory(page);
  await standing(page);
  await isKept(page, 1);
  return { victim, at: await clock(page).innerText(), hash: await runHash(page) };
}

async function isBack(page: Page, { victim, at, hash }: Awaited<ReturnType<typeof restingStory>>): Promise<void> {
  await expect(clock(page)).toHaveText(at);
  await expect(replica(page, victim, "down")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
}

test("back in the browser returns to the run as it was, though its address asks for a seed", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto("./?seed=7");
  await expect(leader(page)).toBeVisible();
  await pause(page);
  await standing(page);
  const story = await restingStory(page);
  await page.goto("./?seed=8");
  await expect(leader(page)).toBeVisible();
  await expect(clock(page)).not.toHaveText(story.at);
  await page.goBack();
  await isBack(page, story);
});

test("back from a link that was pasted into the address returns to the run before, forward to that of the link", {
  tag: "@long",
}, async ({ page }) => {
  await openStill(page);
  const { address } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  const story = await restingStory(page);
  await page.evaluate((link) => location.assign(link), address);
  await expect(replica(page, story.victim, "down")).toHaveCount(0);
  await page.goBack();
  await isBack(page, story);
  await page.goForward();
  await expect(replica(page, story.victim, "down")).toHaveCount(0);
});

/** `address` with another letter at `at`: whichever letter stands there, the link is damaged. */
function withOtherLetter(address: string, at: number): string {
  return `${address.slice(0, at)}${address[at] === "x" ? "y" : "x"}${address.slice(at + 1)}`;
}

test("a damaged link says so, the usual run opens, and the run that was kept can be continued", {
  tag: "@long",
}, async ({ page }) => {
  await openStill(page);
  const victim = await makeHistory(page);
  const { address } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await standing(page);
  await isKept(page, 1);
  // Another page in between: only the fragment of the same address would not load anything.
  await page.goto("about:blank");
  await page.goto(withOtherLetter(address, address.length - 20));
  await expect(page.getByText(/^The link is damaged: its checksum does not fit/)).toBeVisible();
  await expect(leader(page)).toBeVisible();
  await expect(replica(page, victim, "leader")).toBeVisible();
  await page.keyboard.press("o");
  await page.getByRole("button", { name: /^Continue the last run: Seed 47/ }).click();
  await expect(replica(page, victim, "down")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(replica(page, victim, "leader")).toBeVisible();
});

test("a link that is pasted over the open page opens, and undo brings the open run back", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  const victim = await makeHistory(page);
  const { address, hash } = await share(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  // The page listens once what keeps runs is there.
  await expect.poll(async () => (await kept(page)).length).toBeGreaterThan(0);
  await page.evaluate((hashPart) => {
    location.hash = hashPart;
  }, new URL(address).hash);
  await expect(page.getByText("It is exactly as it was sent to you.")).toBeVisible();
  await expect.poll(() => runHash(page)).toBe(hash);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(replica(page, victim, "leader")).toBeVisible();
});

test("the file runs without a browser to the same hash, and opens again when it is dropped", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  const victim = await makeHistory(page);
  const { hash, at } = await share(page);
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "File (JSON)" }).click();
  const path = await (await downloading).path();
  const report = execFileSync(process.execPath, ["--import", "tsx", "src/lab/sim.ts", path], {
    cwd: root,
    encoding: "utf8",
  });
  expect(JSON.parse(report)).toMatchObject({ runHash: hash });

  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("r");
  await expect(replica(page, victim, "leader")).toBeVisible();
  await expect.poll(async () => (await kept(page)).length).toBeGreaterThan(0);
  await drop(page, readFileSync(path, "utf8"), "two.json");
  await expect(replica(page, victim, "down")).toBeVisible();
  expect(Number.parseFloat(await clock(page).innerText())).toBeGreaterThanOrEqual(Number.parseFloat(at));
  await drop(page, '{ "format": "replicascope-scenario", ', "broken.json");
  await expect(page.getByText("“broken.json” cannot be opened: the file is not JSON: it ends too early")).toBeVisible();
  await expect(replica(page, victim, "down")).toBeVisible();
  await drop(
    page,
    '// Mine.\n{ "format":\u00a0"replicascope-scenario", "version": 1, "seed": 1,\n"seed": 2, }',
    "typed.json",
  );
  await expect(
    page.getByText("“typed.json” runs, with a warning: seed: is there twice, in lines 2 and 3"),
  ).toBeVisible();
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

test("the stage is a picture, as drawing and as pixels", async ({ still: page }) => {
  await share(page);
  const pictures: Record<string, Buffer> = {};
  for (const kind of ["SVG", "PNG"]) {
    const downloading = page.waitForEvent("download");
    await page.getByRole("button", { name: `Picture (${kind})` }).click();
    pictures[kind] = readFileSync(await (await downloading).path());
  }
  expect(pictures.SVG?.toString()).toMatch(/^<svg [\s\S]*Replicascope, seed 47, [\s\S]*<\/svg>$/);
  const sentence = await page.locator(".steps-sentence").innerText();
  for (const text of [sentence, new URL("./", page.url()).href])
    expect(pictures.SVG?.toString()).toContain(`>${text}</text>`);
  // Replicas and shops are elements of the page, which become shapes and texts.
  for (const text of ["r1", "term 1", "leader"]) expect(pictures.SVG?.toString()).toContain(`>${text}</text>`);
  // What it shows can be judged without the page, and in the page's letters.
  expect(pictures.SVG?.toString()).toContain("Quorum, W = 2 and R = 2 of 3; R is off, reads: any replica</text>");
  expect(pictures.SVG?.toString()).toMatch(/@font-face{font-family:"Inter Variable"[^}]*data:font\/woff2;base64,/);
  expect(pictures.PNG?.subarray(1, 4).toString()).toBe("PNG");
  expect(pictures.PNG?.length).toBeGreaterThan(20_000);
});

test("the space-time diagram is saved as a picture, and the run as a log for ShiViz", async ({ still: page }) => {
  await page.keyboard.press("d");
  const diagram = page.getByRole("region", { name: "Space-time diagram" });
  await expect(diagram.getByRole("slider", { name: "Window of the space-time diagram" })).toHaveAttribute(
    "aria-valuetext",
    /from \d+\.\d+ s to \d+\.\d+ s/,
  );
  await diagram.getByRole("button", { name: "Export" }).click();
  const saved = async (name: string) => {
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      diagram.getByRole("button", { name, exact: true }).click(),
    ]);
    return { name: file.suggestedFilename(), content: readFileSync(await file.path()) };
  };
  const svg = await saved("SVG");
  expect(svg.name).toMatch(/^replicascope-space-time-.*\.svg$/);
  expect(svg.content.toString()).toMatch(/^<svg[\s\S]*>r1<\/text>[\s\S]*<\/svg>\s*$/);
  expect(svg.content.toString()).toMatch(
    /Quorum, W = 2 and R = 2 of 3; R is off, reads: any replica, at [\d.]+ s<\/text>/,
  );
  const png = await saved("PNG");
  expect(png.content.subarray(1, 4).toString()).toBe("PNG");
  const log = await saved("ShiViz log");
  expect(log.content.toString()).toMatch(/^r\d \{"r\d":1\}\n0\.\d+ s /);
  await expect(page.getByText(/Give ShiViz this expression/)).toBeVisible();
});

test("a run is saved under a name, renamed, opened and deleted", async ({ still: page }) => {
  const victim = await makeHistory(page);
  await page.keyboard.press("o");
  const dialog = page.getByRole("dialog", { name: "Runs" });
  await dialog.getByLabel("Save the open run as").fill("For Monday");
  await dialog.getByRole("button", { name: "Save", exact: true }).click();
  await dialog.getByRole("button", { name: "Rename For Monday" }).click();
  await dialog.getByLabel("New name of For Monday").fill("For Tuesday");
  await dialog.getByRole("button", { name: "Rename", exact: true }).click();
  await expect(dialog.getByText("For Tuesday")).toBeVisible();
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

test("a seed, and a scenario on the same site, can be asked for in the address", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?seed=7");
  await expect(page.getByText("The usual run with seed 7.")).toBeVisible();
  await page.goto("./?seed=many");
  await expect(page.getByText(/is not a whole number from 0 to/)).toBeVisible();
  await page.goto("./?scenario=http://[");
  await expect(page.getByText("“http://[” is no address.")).toBeVisible();
  await page.goto("./?scenario=https://example.org/mine.json");
  await expect(page.getByText(/is on another site/)).toBeVisible();
  await page.goto("./?scenario=scenario.schema.json");
  await expect(page.getByText(/“scenario.schema.json” cannot be opened: /)).toBeVisible();
});
