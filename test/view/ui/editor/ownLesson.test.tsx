// The editor as a lecturer uses it, over the answers of a real run: what is offered, what is warned of, what is kept.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, expect, it, vi } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { scenarioInText } from "../../../../src/data/scenarios/scenarioText.ts";
import { lessonPartOf } from "../../../../src/data/scenarios/scenesFile.ts";
import type { PlanScenes } from "../../../../src/model/protocol/scene.ts";
import { storedLessons } from "../../../../src/view/storage/lessonStorage.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import "../../../../src/view/ui/editor/OwnLessonDialog.tsx";
import "../../../../src/view/ui/editor/OwnLessons.tsx";
import { everyCase } from "../../../support/cases.ts";

beforeEach(() => localStorage.clear());

/** Whatever the shelf holds, as a person who opens it has it. */
function keptParts() {
  return storedLessons().map(({ text }) => {
    const read = scenarioInText(text);
    if (!read.ok) throw new Error(read.problem);
    return lessonPartOf(read.value);
  });
}

async function begun(parts: Parameters<typeof renderApp>[0] = {}) {
  const app = await renderApp(parts);
  await app.user.keyboard("a");
  const dialog = await screen.findByRole("dialog", { name: "My lesson" });
  return { ...app, dialog };
}

const field = (dialog: HTMLElement, name: string | RegExp) => within(dialog).getByRole("textbox", { name });

it("begins with the sentence of a scene where the run stands, and keeps every letter", async () => {
  const { user, session, dialog } = await begun();
  expect(session.frame.playing).toBe(false);
  await waitFor(() => expect(field(dialog, "Sentence")).toHaveFocus());
  await user.keyboard("r1 leads.");
  expect(keptParts()).toMatchObject([{ title: "My lesson", scenes: [{ say: "r1 leads." }] }]);
  await user.click(within(dialog).getByText(/^Still to be written/));
  expect(within(dialog).getByText(/^The lesson lacks the question for the gallery/)).toBeVisible();
});

it("gives up answers that an edit has made old, and those that a closed editor waited for", async () => {
  const asked: { readonly isGivenUp: () => boolean }[] = [];
  const planScenes: PlanScenes = (_inputs, _scenes, _until, givenUp) => {
    const heard = vi.fn();
    givenUp?.addEventListener("abort", heard);
    asked.push({ isGivenUp: () => heard.mock.calls.length > 0 });
    return new Promise(() => undefined);
  };
  const { user, store } = await begun({ planScenes });
  await waitFor(() => expect(asked.length).toBeGreaterThan(0));
  const before = asked.length;
  const lesson = present(store.getState().ownLesson, "the lesson");
  act(() => store.setState({ ownLesson: { ...lesson, inputs: { ...lesson.inputs } } }));
  await waitFor(() => expect(asked.length).toBeGreaterThan(before));
  expect(asked.slice(0, before).map(({ isGivenUp }) => isGivenUp())).not.toContain(false);
  await user.keyboard("{Escape}");
  await waitFor(() => expect(asked.map(({ isGivenUp }) => isGivenUp())).not.toContain(false));
});

it("offers what the run answers, and warns of a question that is not sound", async () => {
  const { user, dialog } = await begun();
  const list = await within(dialog).findByRole("combobox", { name: /^Ask for/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^Saved writes: \d+$/ }));
  expect(await within(dialog).findByText(/^The run answers:/)).toBeVisible();
  expect(within(dialog).queryByText(/^Not sound yet/)).toBeNull();

  // Two choices that are true, the tempting one among them.
  await user.clear(field(dialog, "Most of 1"));
  expect(await within(dialog).findByText(/^Not sound yet: 2 choices are true of \d+\.$/)).toBeVisible();
  expect(within(dialog).getByText("Not sound yet: the tempting answer is right.")).toBeVisible();

  await user.click(within(dialog).getByRole("button", { name: "A number" }));
  expect(field(dialog, "Scale to")).toBeVisible();
  expect(keptParts()).toMatchObject([{ scenes: [{ ask: { kind: "number", measure: { of: "saved" } } }] }]);
});

it.runIf(everyCase)("says why a guess is wrong, how to try it, and what the lesson’s last press does", async () => {
  const { user, dialog } = await begun();
  const list = (name: string | RegExp) => within(dialog).getByRole("combobox", { name });
  const asked = await within(dialog).findByRole("combobox", { name: /^Ask for/ });
  await user.selectOptions(asked, within(asked).getByRole("option", { name: /^Which replica leads then/ }));
  await user.click(within(dialog).getByRole("button", { name: "Say why a guess is wrong" }));
  await user.selectOptions(list("Said to whoever guessed"), "r3");
  await user.type(field(dialog, /^The fact in the picture/), "r3 has the shorter log.");
  await user.selectOptions(list("To try the guess"), "kill r1");
  await user.selectOptions(list("and then"), "heal the network");
  await user.type(field(dialog, "Words of the link that tries it"), "kill r1 and see");
  await user.selectOptions(list("A press on that does"), "cut r2 off");
  const actions = [{ do: "crash", replica: "r1" }, { do: "heal" }];
  expect(keptParts()).toMatchObject([
    {
      facts: { firstStep: [{ do: "partition", groups: [["r2"]] }] },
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
  await user.click(within(dialog).getByRole("button", { name: "Delete reason 1" }));
  await user.click(within(dialog).getByRole("button", { name: "Really delete reason 1" }));
  expect(keptParts()[0]?.scenes[0]?.ask?.wrong).toBeUndefined();
});

it.runIf(everyCase)("asks for a curve, and has the tempting one drawn as people will draw theirs", async () => {
  const { user, dialog } = await begun();
  const list = await within(dialog).findByRole("combobox", { name: /^Ask for/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^Longest lag of r3/ }));
  await user.click(await within(dialog).findByRole("button", { name: "A curve" }));
  const curve = await within(dialog).findByRole("group", { name: /^The tempting curve/ });
  await user.clear(field(dialog, "The lane reaches to"));
  await user.type(field(dialog, "The lane reaches to"), "4{Enter}");
  const [first] = within(curve).getAllByRole("slider");
  act(() => first?.focus());
  await user.keyboard("{End}");
  expect(first).toHaveAttribute("aria-valuetext", "4.0 s");
  const [kept] = keptParts();
  expect(kept?.scenes[0]?.ask).toMatchObject({ kind: "draw", highest: 4, measure: { of: "lag" } });
  expect(kept?.scenes[0]?.ask).toHaveProperty("tempting.0", 4);
});

it("does not take a name that the run cannot fill in, so that the lesson can be opened again", async () => {
  const { user, dialog } = await begun();
  const list = await within(dialog).findByRole("combobox", { name: /^Ask for/ });
  await user.selectOptions(list, within(list).getByRole("option", { name: /^Which replica leads then/ }));
  const sentence = field(dialog, /^Sentence after the answer/);
  await user.clear(sentence);
  await user.type(sentence, "It is {{who}");
  expect(within(dialog).getByText("There is no {who}. The run fills in {answer}.")).toBeVisible();
  expect(keptParts()).toMatchObject([{ scenes: [{ ask: { after: "It is {who" } }] }]);
});

it("stands in the gallery until it is deleted with a second press", async () => {
  const { user, store } = await begun();
  await user.keyboard("{Escape}l");
  const gallery = await screen.findByRole("dialog", { name: "Lessons" });
  expect(await within(gallery).findByRole("button", { name: "Start: My lesson" })).toBeVisible();
  await user.click(within(gallery).getByRole("button", { name: "Delete My lesson" }));
  expect(storedLessons()).toHaveLength(1);
  await user.click(within(gallery).getByRole("button", { name: "Really delete My lesson" }));
  expect(storedLessons()).toHaveLength(0);
  expect(store.getState().ownLesson).toBeUndefined();
});

it("takes a run that went another way only when a person says so", async () => {
  const { user, store } = await begun();
  expect(screen.queryByRole("button", { name: "Use the open run" })).toBeNull();
  await user.keyboard("{Escape}");
  const made = present(store.getState().ownLesson, "the lesson");
  const commands = [{ at: seconds(1), command: { kind: "heal" } }] as const;
  act(() => store.setState({ ownLesson: { ...made, inputs: { ...made.inputs, commands } } }));
  await user.click(screen.getByRole("button", { name: "Menu" }));
  await user.click(await screen.findByRole("menuitem", { name: "My lesson…" }));
  const use = await screen.findByRole("button", { name: "Use the open run" });
  expect(store.getState().ownLesson?.inputs.commands).toEqual(commands);
  await user.click(use);
  expect(store.getState().ownLesson?.inputs.commands).toEqual([]);
  await waitFor(() => expect(screen.queryByRole("button", { name: "Use the open run" })).toBeNull());
});

it("plays the lesson when it is tried, and comes back to the editor", async () => {
  const { user, emit, session, store, dialog } = await begun();
  await user.type(field(dialog, "Sentence"), "r1 leads.");
  // The scene stops at the instant at which it was made, so the run has to stand before that to be on its way.
  await emit({ virtualNow: ZERO });
  await user.click(within(dialog).getByRole("button", { name: "Try it" }));
  const leave = await screen.findByRole("button", { name: "Leave the lesson" });
  await waitFor(() => expect(session.holds.at(-1)).toBeGreaterThan(0));
  // The question for the gallery is not written yet.
  expect(screen.getByRole("heading", { name: "The run goes on." })).toBeVisible();
  const stop = present(session.holds.at(-1), "where the run is held");
  await emit({ playing: false, virtualNow: stop });
  expect(await screen.findByRole("heading", { name: "r1 leads." })).toBeVisible();
  expect(store.getState().dialog).toBeUndefined();
  await user.click(leave);
  const again = await screen.findByRole("dialog", { name: "My lesson" });
  expect(field(again, "Sentence")).toHaveValue("r1 leads.");
  expect(store.getState().lesson).toBeUndefined();
});
