// Tests the lesson editor against a real run: the questions it offers, its warnings, and what it saves.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import { decodeLesson } from "../../../../../src/data/scenarios/lessons/lessonFile.ts";
import { parseScenarioText } from "../../../../../src/data/scenarios/parsing/scenarioText.ts";
import type { PlanScenes } from "../../../../../src/model/protocol/lessons/lessonScenes.ts";
import { loadStoredLessons, storeLesson } from "../../../../../src/view/storage/lessonStorage.ts";
import { refuseLocalStorage } from "../../../../support/refuseLocalStorage.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import "../../../../../src/view/ui/teaching/lessonEditor/LessonEditorDialog.tsx";
import "../../../../../src/view/ui/teaching/catalog/UserLessonList.tsx";
import { chooseFromMainMenu } from "../../../../support/menus.ts";

beforeEach(() => localStorage.clear());

function readSavedLessons() {
  return loadStoredLessons().map(({ text }) => {
    const read = parseScenarioText(text);
    if (!read.ok) throw new Error(read.problem);
    return decodeLesson(read.value);
  });
}

async function openEditor(parts: Parameters<typeof renderApp>[0] = {}) {
  const app = await renderApp(parts);
  await app.user.keyboard("a");
  const dialog = await screen.findByRole("dialog", { name: "My lesson" });
  return { ...app, dialog };
}

const field = (dialog: HTMLElement, name: string | RegExp) => within(dialog).getByRole("textbox", { name });

it("opens with the new scene's sentence focused, and saves as the user types", async () => {
  const { user, session, dialog } = await openEditor();
  expect(session.frame.isPlaying).toBe(false);
  await waitFor(() => expect(field(dialog, "Sentence")).toHaveFocus());
  await user.keyboard("r1 leads.");
  expect(readSavedLessons()).toMatchObject([{ title: "My lesson", scenes: [{ say: "r1 leads." }] }]);
  await user.click(within(dialog).getByText(/^Still missing/));
  expect(within(dialog).getByText(/^The lesson is missing the question for the catalog/)).toBeVisible();
});

it("aborts pending computations after an edit and when the editor closes", async () => {
  const asked: { readonly isGivenUp: () => boolean }[] = [];
  const planScenes: PlanScenes = (_inputs, _scenes, _until, givenUp) => {
    const heard = vi.fn();
    givenUp?.addEventListener("abort", heard);
    asked.push({ isGivenUp: () => heard.mock.calls.length > 0 });
    return new Promise(() => undefined);
  };
  const { user, store } = await openEditor({ planScenes });
  await waitFor(() => expect(asked.length).toBeGreaterThan(0));
  const before = asked.length;
  const lesson = assertDefined(store.getState().lessonDraft, "the lesson");
  act(() => store.patchState({ lessonDraft: { ...lesson, inputs: { ...lesson.inputs } } }));
  await waitFor(() => expect(asked.length).toBeGreaterThan(before));
  expect(asked.slice(0, before).map(({ isGivenUp }) => isGivenUp())).not.toContain(false);
  await user.keyboard("{Escape}");
  await waitFor(() => expect(asked.map(({ isGivenUp }) => isGivenUp())).not.toContain(false));
});

it("offers questions that the run can answer, and warns about an invalid one", async () => {
  const { user, dialog } = await openEditor();
  const list = await within(dialog).findByRole("combobox", { name: /^What to ask/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^Acknowledged writes: \d+$/ }));
  expect(await within(dialog).findByText(/^Answer in this run:/)).toBeVisible();
  expect(within(dialog).queryByText(/^Needs fixing/)).toBeNull();

  // Make two choices correct, including the tempting one.
  await user.clear(field(dialog, "Maximum 1"));
  expect(await within(dialog).findByText(/^Needs fixing: 2 choices match \d+\.$/)).toBeVisible();
  expect(within(dialog).getByText("Needs fixing: the tempting answer is right.")).toBeVisible();

  await user.click(within(dialog).getByRole("button", { name: "A number" }));
  expect(field(dialog, "Scale to")).toBeVisible();
  expect(readSavedLessons()).toMatchObject([{ scenes: [{ ask: { kind: "number", measure: { of: "saved" } } }] }]);
});

it("edits wrong-answer feedback, its trial actions and the closing suggestion", async () => {
  const { user, dialog } = await openEditor();
  const list = (name: string | RegExp) => within(dialog).getByRole("combobox", { name });
  const asked = await within(dialog).findByRole("combobox", { name: /^What to ask/ });
  await user.selectOptions(asked, within(asked).getByRole("option", { name: /^The next leader/ }));
  await user.click(within(dialog).getByRole("button", { name: "Explain a wrong answer" }));
  await user.selectOptions(list("Show to students who guessed"), "r3");
  await user.type(field(dialog, /^Evidence against/), "r3 has the shorter log.");
  await user.selectOptions(list("Action that tests the guess"), "kill r1");
  await user.selectOptions(list("and then"), "heal the network");
  await user.type(field(dialog, "Link text for the test"), "kill r1 and see");
  await user.selectOptions(list("The experiment’s first step"), "isolate r2");
  const actions = [{ do: "crash", replica: "r1" }, { do: "heal" }];
  expect(readSavedLessons()).toMatchObject([
    {
      metadata: { firstStep: [{ do: "partition", groups: [["r2"]] }] },
      scenes: [
        {
          ask: {
            wrong: [
              {
                guesses: { low: 3, high: 3 },
                fact: "r3 has the shorter log.",
                trial: { say: "kill r1 and see", actions },
              },
            ],
          },
        },
      ],
    },
  ]);
  await user.click(within(dialog).getByRole("button", { name: "Delete wrong answer 1" }));
  await user.click(within(dialog).getByRole("button", { name: "Really delete wrong answer 1" }));
  expect(readSavedLessons()[0]?.scenes[0]?.ask?.wrong).toBeUndefined();
});

it("lets the author draw the tempting answer to a curve question", async () => {
  const { user, dialog } = await openEditor();
  const list = await within(dialog).findByRole("combobox", { name: /^What to ask/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^Longest lag of r3/ }));
  await user.click(await within(dialog).findByRole("button", { name: "A curve" }));
  const curve = await within(dialog).findByRole("group", { name: /^Common wrong curve/ });
  await user.clear(field(dialog, "Top of the scale"));
  await user.type(field(dialog, "Top of the scale"), "4{Enter}");
  const [first] = within(curve).getAllByRole("slider");
  act(() => first?.focus());
  await user.keyboard("{End}");
  expect(first).toHaveAttribute("aria-valuetext", "4.0 s");
  const [kept] = readSavedLessons();
  expect(kept?.scenes[0]?.ask).toMatchObject({ kind: "draw", highest: 4, measure: { of: "lag" } });
  expect(kept?.scenes[0]?.ask).toHaveProperty("tempting.0", 4);
});

it("rejects an unknown placeholder, so that the saved lesson stays valid", async () => {
  const { user, dialog } = await openEditor();
  const list = await within(dialog).findByRole("combobox", { name: /^What to ask/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^The next leader/ }));
  const sentence = field(dialog, /^Explanation/);
  await user.clear(sentence);
  await user.type(sentence, "It is {{who}");
  expect(within(dialog).getByText("Unknown placeholder {who}. You can use {answer}.")).toBeVisible();
  expect(readSavedLessons()).toMatchObject([{ scenes: [{ ask: { after: "It is {who" } }] }]);
});

it("lists the lesson in the catalog until its deletion is confirmed", async () => {
  const { user, store } = await openEditor();
  await user.keyboard("{Escape}l");
  const catalog = await screen.findByRole("dialog", { name: "Lessons" });
  expect(await within(catalog).findByRole("button", { name: "Start: My lesson" })).toBeVisible();
  await user.click(within(catalog).getByRole("button", { name: "Delete My lesson" }));
  expect(loadStoredLessons()).toHaveLength(1);
  await user.click(within(catalog).getByRole("button", { name: "Really delete My lesson" }));
  expect(loadStoredLessons()).toHaveLength(0);
  expect(store.getState().lessonDraft).toBeUndefined();
});

it("adopts a diverged run only when the user confirms", async () => {
  const { user, store } = await openEditor();
  expect(screen.queryByRole("button", { name: "Use the current run" })).toBeNull();
  await user.keyboard("{Escape}");
  const made = assertDefined(store.getState().lessonDraft, "the lesson");
  const commands = [{ at: seconds(1), command: { kind: "heal" } }] as const;
  act(() => store.patchState({ lessonDraft: { ...made, inputs: { ...made.inputs, commands } } }));
  await chooseFromMainMenu(user, "Run", "Edit my lesson…");
  const use = await screen.findByRole("button", { name: "Use the current run" });
  expect(store.getState().lessonDraft?.inputs.commands).toEqual(commands);
  await user.click(use);
  expect(store.getState().lessonDraft?.inputs.commands).toEqual([]);
  await waitFor(() => expect(screen.queryByRole("button", { name: "Use the current run" })).toBeNull());
});

it("previews the lesson and then returns to the editor", async () => {
  const { user, emit, session, store, dialog } = await openEditor();
  await user.type(field(dialog, "Sentence"), "r1 leads.");
  // The scene stops at the time it was added, so rewind to see the run approach it.
  await emit({ virtualNow: ZERO });
  await user.click(within(dialog).getByRole("button", { name: "Try it" }));
  const leave = await screen.findByRole("button", { name: "Leave the lesson" });
  await waitFor(() => expect(session.holds.at(-1)).toBeGreaterThan(0));
  // The question for the catalog is not written yet.
  expect(screen.getByRole("heading", { name: "The run continues." })).toBeVisible();
  const stop = assertDefined(session.holds.at(-1), "where the run is held");
  await emit({ isPlaying: false, virtualNow: stop });
  expect(await screen.findByRole("heading", { name: "r1 leads." })).toBeVisible();
  expect(store.getState().dialog).toBeUndefined();
  await user.click(leave);
  const again = await screen.findByRole("dialog", { name: "My lesson" });
  expect(field(again, "Sentence")).toHaveValue("r1 leads.");
  expect(store.getState().scenario).toBeUndefined();
});

/** Writes a scene, and leaves the page as a reload does: with the stored lesson, but without its draft. */
async function writeAndForget() {
  const app = await openEditor();
  await app.user.type(field(app.dialog, "Sentence"), "First.{Escape}");
  act(() => app.store.getState().closeDraft());
  return app;
}

function changeStoredLesson(change: (text: string) => string): void {
  const { id, text } = assertDefined(loadStoredLessons()[0], "the lesson");
  storeLesson({ id, text: change(text) });
}

const readSentences = () =>
  Object.fromEntries(readSavedLessons().map((lesson) => [lesson?.title, lesson?.scenes.map(({ say }) => say)]));

it("continues the lesson in a new tab, until the user starts a new one", async () => {
  const { user } = await writeAndForget();
  sessionStorage.clear();
  await user.keyboard("a");
  const finish = await screen.findByRole("button", { name: "Start a new lesson" });
  expect(readSentences()).toEqual({ "My lesson": ["First.", ""] });
  await user.click(finish);
  await user.keyboard("a");
  await screen.findByRole("dialog", { name: "My lesson" });
  expect(readSentences()).toEqual({ "My lesson": ["First.", ""], "My lesson 2": [""] });
});

it("reopens the lesson from the menu after a reload", async () => {
  const { user } = await writeAndForget();
  await chooseFromMainMenu(user, "Run", "Edit my lesson…");
  expect(field(await screen.findByRole("dialog", { name: "My lesson" }), "Sentence")).toHaveValue("First.");
});

it.each([
  ["Continue with its run", { "My lesson": ["First."] }],
  ["Start a new lesson", { "My lesson": ["First."], "My lesson 2": [""] }],
])("asks about an unfinished lesson of another run: %s", async (name, sentences) => {
  const { user } = await writeAndForget();
  changeStoredLesson((text) => JSON.stringify({ ...JSON.parse(text), seed: 999 }));
  await user.keyboard("a");
  await user.click(await screen.findByRole("button", { name }));
  await screen.findByRole("dialog", { name: "My lesson" });
  expect(readSentences()).toEqual(sentences);
});

it("continues in a copy if another tab has changed the lesson", async () => {
  const { user, dialog } = await openEditor();
  await user.type(field(dialog, "Sentence"), "First.");
  changeStoredLesson((text) => text.replace("First.", "Theirs."));
  await user.keyboard(" Ours.");
  expect(readSentences()).toEqual({ "My lesson": ["Theirs."], "My lesson (copy)": ["First. Ours."] });
  expect(within(dialog).getByRole("alert")).toHaveTextContent(/^Another tab has changed this lesson/);
});

it("never calls a lesson saved that the browser has refused", async () => {
  const { user, store, dialog } = await openEditor();
  refuseLocalStorage();
  await user.type(field(dialog, "Sentence"), "First.");
  expect(within(dialog).getByRole("alert")).toHaveTextContent(/no space left.*Download its file/);
  await user.click(within(dialog).getByRole("button", { name: "Start a new lesson" }));
  expect(store.getState().notice?.text).toMatch(/^The latest changes to “My lesson” were not saved/);
});
