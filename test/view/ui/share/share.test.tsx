// What the Share dialog gives away: a frame for other pages, and a code for phones under an address that they reach.
import { act, screen, within } from "@testing-library/react";
import type { DetachedWindowAPI } from "happy-dom";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { readLink } from "../../../../src/data/link/link.ts";
import type { Lesson } from "../../../../src/view/store/interfaceState.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { isReachable } from "../../../../src/view/ui/ownAddress.ts";
import { pageAt, queryOf, targetOf } from "../../../../src/view/ui/share/place.ts";
import { frameText } from "../../../../src/view/ui/share/ShareDialog.tsx";
import { aFrame } from "../../../support/frames.ts";
import { renderApp } from "../../../support/renderApp.tsx";

declare global {
  interface Window {
    readonly happyDOM: DetachedWindowAPI;
  }
}

const before = location.href;
beforeEach(() => history.replaceState(null, "", "/r/"));
afterEach(() => history.replaceState(null, "", before));

async function openShare(lesson?: Lesson) {
  const app = await renderApp({ frame: aFrame() });
  if (lesson !== undefined) act(() => app.store.setState({ lesson }));
  await app.user.click(screen.getByRole("button", { name: "Share this moment" }));
  const dialog = within(await screen.findByRole("dialog", { name: "Share this moment" }));
  for (let picture = 0; picture < 3; picture += 1) await app.emit();
  await dialog.findAllByLabelText(/^Link/);
  return { ...app, dialog };
}

function whoLeads() {
  const lesson = chapterLesson("who-leads");
  if ("problem" in lesson) throw new Error(lesson.problem);
  return lesson;
}

describe("a run that is still being computed", () => {
  it("has no link until it is there, and then its own", async () => {
    const opening = { reached: seconds(7), end: seconds(109) };
    const app = await renderApp({ frame: { ...aFrame(), virtualNow: seconds(0), opening } });
    await app.user.click(screen.getByRole("button", { name: "Share this moment" }));
    const dialog = within(await screen.findByRole("dialog", { name: "Share this moment" }));
    for (let picture = 0; picture < 4; picture += 1) await app.emit();
    expect(dialog.getByRole("status")).toHaveTextContent(/being computed/);
    expect(dialog.queryByLabelText("Link")).toBeNull();
    const there = { opening: undefined, virtualNow: seconds(109), runId: app.session.frame.runId + 1 };
    for (let picture = 0; picture < 12; picture += 1) await app.emit(there);
    const link = await dialog.findByLabelText<HTMLInputElement>("Link");
    const read = readLink(link.value.replace(/^[^#]*#/, ""));
    expect(read.ok && read.content.place.at).toBe(seconds(109));
  });
});

describe("the code for phones", () => {
  it("asks for an address that phones reach, and fills the screen until Escape", async () => {
    const { user, dialog } = await openShare();
    expect(dialog.queryByRole("img", { name: "The link as a QR code" })).toBeNull();
    const field = dialog.getByRole("textbox", { name: "Address of this page for phones" });
    await user.type(field, "localhost:5173{Enter}");
    expect(field).toHaveAccessibleDescription(/“localhost” is the phone itself/);
    await user.clear(field);
    await user.type(field, "10.0.0.7:5173/r/{Enter}");
    expect(dialog.getByRole("img", { name: "The link as a QR code" })).toBeVisible();
    expect(dialog.getByLabelText("Link")).toHaveDisplayValue(/^http:\/\/10\.0\.0\.7:5173\/r\/#run=1\./);
    const fill = dialog.getByRole("button", { name: "Fill the screen" });
    expect(fill).toHaveFocus();
    await user.keyboard("{Enter}");
    const whole = await screen.findByRole("dialog", { name: /on the whole screen$/ });
    expect(whole).toBeVisible();
    // The run is in this link, which nobody types.
    expect(within(whole).queryByText(/^http/)).toBeNull();
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("dialog", { name: /on the whole screen$/ })).toBeNull();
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
  ])("of %s leads somewhere: %s", (page, leads) => expect(isReachable(page)).toBe(leads));

  it.each([
    ["laptop.local:4173", "http://laptop.local:4173/"],
    [" https://example.org/r/?seed=1#run=1.a ", "https://example.org/r/"],
  ])("takes %s as it is typed", (typed, page) => expect(pageAt(typed)).toEqual({ page }));

  it.each([
    "",
    "my laptop",
    "ftp://example.org/",
    "javascript://example.org/",
    "http://me:secret@example.org/",
    "127.1",
  ])("refuses “%s”", (typed) => expect(pageAt(typed)).toHaveProperty("problem"));

  it("opens a lesson by its name where that is known, with its seed if it has another", () => {
    const lesson = whoLeads();
    expect(targetOf("#run=1.a", lesson).rest).toBe("?lesson=who-leads");
    expect(targetOf("#run=1.a", undefined, 3).rest).toBe("#run=1.a");
    const inputs = { ...lesson.inputs, config: { ...lesson.inputs.config, seed: 99 } };
    expect(queryOf({ ...lesson, inputs })).toBe("?lesson=who-leads&seed=99");
    expect(queryOf({ ...lesson, name: "mine.json" })).toBeUndefined();
  });
});

describe("a lesson that asks", () => {
  it("has a short link, before that to this moment, and the code has it in letters too", async () => {
    const { user, dialog } = await openShare(whoLeads());
    const fields = dialog.getAllByLabelText(/^Link/);
    expect(fields[0]).toHaveAccessibleName("Link to the lesson");
    expect(fields[0]).toHaveDisplayValue(/\/r\/\?lesson=who-leads$/);
    expect(fields[1]).toHaveDisplayValue(/\/r\/#run=1\./);
    await user.type(dialog.getByRole("textbox", { name: "Address of this page for phones" }), "10.0.0.7:4173/{Enter}");
    await user.click(dialog.getByRole("button", { name: "Fill the screen" }));
    expect(await screen.findByText("http://10.0.0.7:4173/?lesson=who-leads")).toBeVisible();
  });
});

describe("a lesson of one's own", () => {
  it("goes to a class whole, and without the lecturer's notes", () => {
    const lesson = whoLeads();
    const { rest, opens } = targetOf("#run=1.a", { ...lesson, name: "mine.json" });
    expect(opens).toBe("“The leader dies” from its beginning");
    const read = readLink(rest.slice(1));
    const scenes = read.ok ? read.content.chapter?.scenes : undefined;
    expect(lesson.chapter.scenes.some(({ notes }) => notes !== "")).toBe(true);
    expect(scenes).toEqual(lesson.chapter.scenes.map((scene) => ({ ...scene, notes: "" })));
  });
});

describe("a page that is a file", () => {
  afterEach(() => window.happyDOM.setURL(before));

  it("says that its link is for this computer, and offers no frame", async () => {
    window.happyDOM.setURL("file:///media/stick/replicascope.html");
    const { dialog, user } = await openShare();
    expect(dialog.getByText("It opens on this computer only, where this page is a file.")).toBeVisible();
    expect(dialog.queryByLabelText(/^Frame for a page/)).toBeNull();
    await user.type(dialog.getByRole("textbox", { name: "Address of this page for phones" }), "10.0.0.7:5173{Enter}");
    expect(dialog.queryByText(/this computer only/)).toBeNull();
    expect(dialog.getByLabelText(/^Frame for a page/)).toHaveDisplayValue(/10\.0\.0\.7/);
  });
});

describe("the frame for other pages", () => {
  it("is HTML in which neither address nor title ends the text", async () => {
    const host = document.createElement("div");
    host.innerHTML = frameText("http://example.org/?lesson=a&seed=7#run=1.a", 'Say "yes" <b> & go');
    const frame = host.querySelector("iframe");
    expect(host.childNodes).toHaveLength(1);
    expect(frame?.getAttribute("src")).toBe("http://example.org/?lesson=a&seed=7&embed=1#run=1.a");
    expect(frame?.getAttribute("title")).toBe('Say "yes" <b> & go');
    expect(frameText("http://example.org/?a=1&b=2", "")).toContain("?a=1&amp;b=2&amp;embed=1");
  });

  it("is there to copy", async () => {
    const { dialog } = await openShare();
    expect(dialog.getByLabelText(/^Frame for a page of your own/)).toHaveDisplayValue(/\/r\/\?embed=1#run=1\./);
  });
});
