// Earlier releases saved lessons without the text of their searches.
import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import type { TimedCommand } from "../../../../../src/model/protocol/commands.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { restoreSavedLesson } from "../../../../../src/view/ui/teaching/lessons/savedProgress.ts";

const wordsIn = (commands: readonly TimedCommand[] = []) =>
  commands.flatMap(({ command }) => (command.kind === "search" ? [command.text] : []));

it("restores the search text of a lesson saved without it", () => {
  const name = "what-is-an-embedding";
  const today = loadBuiltInLesson(name);
  if ("problem" in today) throw new Error(today.problem);
  const commands = today.inputs.commands.map((timed): TimedCommand => {
    if (timed.command.kind !== "search") return timed;
    const { text: _, ...search } = timed.command;
    return { ...timed, command: search };
  });
  const left = restoreSavedLesson({
    inputs: { ...today.inputs, commands },
    moment: { at: seconds(5), eventCount: undefined, hash: undefined },
    speed: 1,
    isPlaying: false,
    lesson: name,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [],
    lessonDefinition: { ...today.lesson, title: today.title },
    scene: { at: 0, step: "stop", guesses: [] },
  });
  expect(wordsIn(today.inputs.commands)).toContain("silence on the plane");
  expect(wordsIn(left?.scenario.inputs.commands)).toEqual(wordsIn(today.inputs.commands));
});
