// Tests the Share dialog's links, embed code and QR code.

import { act, screen, within } from "@testing-library/react";
import type { DetachedWindowAPI } from "happy-dom";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { readLink } from "../../../../../src/data/link/link.ts";
import { intention } from "../../../../../src/view/controllers/intentions/intention.ts";
import type { LoadedScenario } from "../../../../../src/view/store/lessons/lessonState.ts";
import type { ViewState } from "../../../../../src/view/store/viewStore.ts";
import { isReachableByOthers } from "../../../../../src/view/ui/shared/browser/pageUrl.ts";
import { parseLink } from "../../../../../src/view/ui/shell/share/parseLink.ts";
import { buildEmbedHtml } from "../../../../../src/view/ui/shell/share/ShareDialog.tsx";
import {
  buildBuiltInQuery,
  chooseShareTarget,
  parsePublicUrl,
} from "../../../../../src/view/ui/shell/share/shareTarget.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { aFrame } from "../../../../support/frames.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";

declare global {
  interface Window {
    readonly happyDOM: DetachedWindowAPI;
  }
}

const before = location.href;
beforeEach(() => history.replaceState(null, "", "/r/"));
afterEach(() => history.replaceState(null, "", before));

async function openShare(scenario?: LoadedScenario, state: Partial<ViewState> = {}) {
  const app = await renderDialogs({ frame: aFrame() });
  act(() => app.store.patchState({ scenario, ...state }));
  await app.user.keyboard("s");
  const dialog = within(await screen.findByRole("dialog", { name: "Share this moment" }));
  for (let picture = 0; picture < 3; picture += 1) await app.emit();
  await dialog.findByRole("button", { name: "File (JSON)" });
  return { ...app, dialog };
}

function whoLeads() {
  const scenario = loadBuiltInLesson("who-leads");
  if ("problem" in scenario) throw new Error(scenario.problem);
  return scenario;
}

describe("a run that is still being computed", () => {
  it("gets its link only once it is ready", async () => {
    const loadProgress = { reachedAt: seconds(7), end: seconds(109) };
    const app = await renderDialogs({ frame: { ...aFrame(), virtualNow: seconds(0), loadProgress } });
    let finish = (): void => undefined;
    const replay = new Promise<void>((resolve) => (finish = resolve));
    await act(async () => void intention(() => replay)(app.services));
    await app.user.keyboard("s");
    const dialog = within(await screen.findByRole("dialog", { name: "Share this moment" }));
    for (let picture = 0; picture < 4; picture += 1) await app.emit();
    expect(dialog.getByRole("status")).toHaveTextContent(/still loading/);
    expect(dialog.queryByLabelText("Link")).toBeNull();
    const there = { loadProgress: undefined, virtualNow: seconds(109), runId: app.session.frame.runId + 1 };
    for (let picture = 0; picture < 12; picture += 1) await app.emit(there);
    await act(async () => finish());
    const link = await dialog.findByLabelText<HTMLInputElement>("Link");
    const read = readLink(link.value.replace(/^[^#]*#/, ""));
    expect(read.ok && read.content.moment.at).toBe(seconds(109));
  });
});

it("folds away the terminal commands and the run hash", async () => {
  const { user, dialog } = await openShare();
  const folded = [dialog.getByText("Run hash"), ...dialog.getAllByText(/^np[mx]\b/)];
  for (const text of folded) expect(text).not.toBeVisible();
  await user.click(dialog.getByText("Terminal commands and run hash"));
  for (const text of folded) expect(text).toBeVisible();
});

describe("the QR code", () => {
  it("asks for a URL that phones can reach, and stays full screen until Escape", async () => {
    const { user, dialog } = await openShare();
    expect(dialog.queryByRole("img", { name: "The link as a QR code" })).toBeNull();
    const field = dialog.getByRole("textbox", { name: "Network address of this page" });
    await user.type(field, "localhost:5173{Enter}");
    expect(field).toHaveAccessibleDescription(/“localhost” means the phone itself/);
    await user.clear(field);
    await user.type(field, "10.0.0.7:5173/r/{Enter}");
    expect(dialog.getByRole("img", { name: "The link as a QR code" })).toBeVisible();
    expect(dialog.getByLabelText("Link")).toHaveDisplayValue(/^http:\/\/10\.0\.0\.7:5173\/r\/#run=1\./);
    const fill = dialog.getByRole("button", { name: "Show full screen" });
    expect(fill).toHaveFocus();
    await user.keyboard("{Enter}");
    const whole = await screen.findByRole("dialog", { name: /full screen$/ });
    expect(whole).toBeVisible();
    // This link contains the whole run, so it is too long to display.
    expect(within(whole).queryByText(/^http/)).toBeNull();
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("dialog", { name: /full screen$/ })).toBeNull();
    expect(screen.getByRole("dialog", { name: "Share this moment" })).toBeVisible();
  });

  it.each([
    ["http://localhost/", false],
    ["http://mine.localhost:80/", false],
    ["http://127.1.2.3/", false],
    ["http://[::1]:4173/", false],
    ["file:///home/me/index.html", false],
    ["http://192.168.1.20:4173/", true],
    ["https://localhost.example.org/", true],
  ])("treats %s as reachable: %s", (page, leads) => expect(isReachableByOthers(page)).toBe(leads));

  it.each([
    ["laptop.local:4173", "http://laptop.local:4173/"],
    [" https://example.org/r/?seed=1#run=1.a ", "https://example.org/r/"],
  ])("normalizes the typed URL %s", (typed, page) => expect(parsePublicUrl(typed)).toEqual({ page }));

  it.each([
    "",
    "my laptop",
    "ftp://example.org/",
    "javascript://example.org/",
    "http://me:secret@example.org/",
    "127.1",
  ])("refuses “%s”", (typed) => expect(parsePublicUrl(typed)).toHaveProperty("problem"));

  it("opens a built-in lesson by name, adding the seed if it differs", () => {
    const scenario = whoLeads();
    expect(chooseShareTarget("#run=1.a", scenario).urlSuffix).toBe("?lesson=who-leads");
    expect(chooseShareTarget("#run=1.a", undefined, 3).urlSuffix).toBe("#run=1.a");
    const inputs = { ...scenario.inputs, config: { ...scenario.inputs.config, seed: 99 } };
    expect(buildBuiltInQuery({ ...scenario, inputs })).toBe("?lesson=who-leads&seed=99");
    expect(buildBuiltInQuery({ ...scenario, name: "mine.json" })).toBeUndefined();
  });
});

describe("a built-in lesson", () => {
  it("lists its short link first, and shows that link below the QR code", async () => {
    const { user, dialog } = await openShare(whoLeads());
    const fields = dialog.getAllByLabelText(/^Link/);
    expect(fields[0]).toHaveAccessibleName("Link to the lesson");
    expect(fields[0]).toHaveDisplayValue(/\/r\/\?lesson=who-leads$/);
    expect(fields[1]).toHaveDisplayValue(/\/r\/#run=1\./);
    await user.type(dialog.getByRole("textbox", { name: "Network address of this page" }), "10.0.0.7:4173/{Enter}");
    await user.click(dialog.getByRole("button", { name: "Show full screen" }));
    expect(await screen.findByText("http://10.0.0.7:4173/?lesson=who-leads")).toBeVisible();
  });
});

describe("a user-written lesson", () => {
  it("is shared in full, except for the lecturer's notes", () => {
    const scenario = whoLeads();
    const { urlSuffix, description } = chooseShareTarget("#run=1.a", { ...scenario, name: "mine.json" });
    expect(description).toBe("“Leader election” from the beginning");
    const read = readLink(urlSuffix.slice(1));
    const scenes = read.ok ? read.content.lessonDefinition?.scenes : undefined;
    expect(scenario.lesson.scenes.some(({ notes }) => notes !== "")).toBe(true);
    expect(scenes).toEqual(scenario.lesson.scenes.map((scene) => ({ ...scene, notes: "" })));
  });
});

describe("a link that the page would refuse", () => {
  const longText = "a".repeat(2_000_000);
  const branch = { id: 7, name: "Other", inputs: compileInputs({}), at: seconds(1) };

  it.each([
    [{ name: longText }, /^This run is too large for a link\. Click File \(JSON\)/],
    [{ name: "" }, /^This run has no link, because the page would refuse it: .*name: must not be empty/],
    [{ inputs: compileInputs({ shards: { count: 13 } }) }, /the page shows up to 12 shards.*Click File \(JSON\)/],
  ])("is replaced by the reason and the file (%#)", async (changes, reason) => {
    const { dialog } = await openShare(undefined, { branches: [{ ...branch, ...changes }] });
    expect(dialog.getByRole("status")).toHaveTextContent(reason);
    expect(dialog.getByText(/^The file opens the run exactly/)).toBeVisible();
    // There is no link, no embed code and no form for a QR code.
    expect(dialog.queryAllByRole("textbox")).toEqual([]);
  });

  it("is not offered for a lesson, whose moment still has a link", async () => {
    const { dialog } = await openShare({ ...whoLeads(), name: "mine.json", title: longText });
    expect(dialog.getByText("This lesson is too large for a link. Send the lesson’s own file instead.")).toBeVisible();
    expect(dialog.getAllByRole("textbox")).toEqual([dialog.getByLabelText("Link to this moment")]);
  });

  it("leaves a built-in lesson its short link", async () => {
    const { dialog } = await openShare(whoLeads(), { branches: [{ ...branch, name: longText }] });
    expect(dialog.getByLabelText(/^Link/)).toHaveDisplayValue(/\?lesson=who-leads$/);
    expect(dialog.getByLabelText(/^Embed/)).toHaveDisplayValue(/\?lesson=who-leads&/);
  });

  it("tells a recipient what is open instead", () => {
    expect(parseLink("run=1.AAAA")).toMatchObject({ problem: expect.stringMatching(/\. The default run is open/) });
  });
});

describe("the app opened from a local file", () => {
  afterEach(() => window.happyDOM.setURL(before));

  it("warns that the link works only on this computer, and offers no embed code", async () => {
    window.happyDOM.setURL("file:///media/stick/replicascope.html");
    const { dialog, user } = await openShare();
    expect(dialog.getByText("This page is a local file, so the link only works on this computer.")).toBeVisible();
    expect(dialog.queryByLabelText(/^Embed in your own page/)).toBeNull();
    await user.type(dialog.getByRole("textbox", { name: "Network address of this page" }), "10.0.0.7:5173{Enter}");
    expect(dialog.queryByText(/only works on this computer/)).toBeNull();
    expect(dialog.getByLabelText(/^Embed in your own page/)).toHaveDisplayValue(/10\.0\.0\.7/);
  });
});

describe("the embed code", () => {
  it("escapes the URL and the title", async () => {
    const host = document.createElement("div");
    host.innerHTML = buildEmbedHtml("http://example.org/?lesson=a&seed=7#run=1.a", 'Say "yes" <b> & go');
    const frame = host.querySelector("iframe");
    expect(host.childNodes).toHaveLength(1);
    expect(frame?.getAttribute("src")).toBe("http://example.org/?lesson=a&seed=7&embed=1#run=1.a");
    expect(frame?.getAttribute("title")).toBe('Say "yes" <b> & go');
    expect(buildEmbedHtml("http://example.org/?a=1&b=2", "")).toContain("?a=1&amp;b=2&amp;embed=1");
  });

  it("appears in the dialog", async () => {
    const { dialog } = await openShare();
    expect(dialog.getByLabelText(/^Embed in your own page/)).toHaveDisplayValue(/\/r\/\?embed=1#run=1\./);
  });
});
