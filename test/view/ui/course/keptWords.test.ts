// A chapter that a released version kept goes on with the words of its searches, which that version did not keep.
import { expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import type { TimedCommand } from "../../../../src/model/protocol/commands.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { lessonLeftIn } from "../../../../src/view/ui/course/keptPlace.ts";

const wordsIn = (commands: readonly TimedCommand[] = []) =>
  commands.flatMap(({ command }) => (command.kind === "search" ? [command.text] : []));

it("gives the searches of a kept chapter their words back", () => {
  const name = "what-is-an-embedding";
  const today = chapterLesson(name);
  if ("problem" in today) throw new Error(today.problem);
  const commands = today.inputs.commands.map((timed): TimedCommand => {
    if (timed.command.kind !== "search") return timed;
    const { text: _, ...search } = timed.command;
    return { ...timed, command: search };
  });
  const left = lessonLeftIn({
    inputs: { ...today.inputs, commands },
    place: { at: seconds(5), events: undefined, hash: undefined },
    speed: 1,
    playing: false,
    lesson: name,
    panel: undefined,
    picture: undefined,
    branch: undefined,
    branches: [],
    chapter: { ...today.chapter, title: today.title },
    scene: { at: 0, step: "stop", guesses: [] },
  });
  expect(wordsIn(today.inputs.commands)).toContain("silence on the plane");
  expect(wordsIn(left?.lesson.inputs.commands)).toEqual(wordsIn(today.inputs.commands));
});
