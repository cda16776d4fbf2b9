// Lessons that the released version kept: the story goes on after a person acts, and what the person did stays their own.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { RunContent } from "../../../src/data/link/content.ts";
import { documentText, readDocument } from "../../../src/data/link/document.ts";
import { allBuiltIns } from "../../../src/data/scenarios/lessons.ts";
import { withoutMarks } from "../../../src/data/scenarios/script.ts";
import { withOwnCommand } from "../../../src/model/history/script.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";

/** `inputs` as the released version kept them: with model 3 and without marks. */
function kept(inputs: RunInputs, lesson: string | undefined, modelVersion = 3): RunInputs {
  const released = { ...withoutMarks(inputs), modelVersion };
  const content: RunContent = {
    inputs: released,
    place: { at: seconds(5), events: undefined, hash: undefined },
    speed: 1,
    playing: false,
    lesson,
    panel: undefined,
    picture: undefined,
    branch: undefined,
    branches: [{ name: "Other", inputs: released, at: seconds(5) }],
  };
  const read = readDocument(documentText(content));
  if (!read.ok) throw new Error(read.problem);
  expect(read.content.branches[0]?.inputs.commands).toEqual(read.content.inputs.commands);
  return read.content.inputs;
}

const own: TimedCommand = { at: seconds(6), command: { kind: "crash", replicaId: replicaId(2) } };

describe("a lesson that the released version kept", () => {
  it.each(allBuiltIns())("“$name” has its script again", ({ name, inputs }) => {
    expect(kept(inputs, name).commands).toEqual(inputs.commands);
  });

  it.each(allBuiltIns())("“$name” keeps apart what a person did, and goes on after the next action", (lesson) => {
    const { name, inputs } = lesson;
    const before = inputs.commands.filter(({ at }) => at <= own.at);
    const later = inputs.commands.slice(before.length);
    const read = kept({ ...inputs, commands: [...before, own, ...later] }, name);
    expect(read.commands).toEqual([...before, own, ...later]);
    const next = { ...own, at: seconds(6.5) };
    const acted = withOwnCommand(read, before.length + 1, next);
    expect(acted.commands).toEqual([...before, own, next, ...later]);
  });

  it("has its searches in the script, though they were embedded in another way and had no words", () => {
    const lesson = allBuiltIns().find(({ name }) => name === "read-your-writes");
    if (lesson === undefined) throw new Error("There is no such lesson");
    const commands = lesson.inputs.commands.map((timed): TimedCommand => {
      if (timed.command.kind !== "search") return timed;
      const { text: _, values, ...search } = timed.command;
      return { ...timed, command: { ...search, values: values.toReversed() } };
    });
    expect(commands).not.toEqual(lesson.inputs.commands);
    const read = kept({ ...lesson.inputs, commands }, lesson.name);
    expect(read.commands.filter(({ script }) => script !== true)).toEqual([]);
  });

  it("is marked only where a lesson is named, and where documents had no marks yet", () => {
    const [lesson] = allBuiltIns();
    if (lesson === undefined) throw new Error("There is no lesson");
    const { name, inputs } = lesson;
    const unmarked = withoutMarks(inputs).commands;
    expect(kept(inputs, undefined).commands).toEqual(unmarked);
    expect(kept(inputs, "no-such-lesson").commands).toEqual(unmarked);
    expect(kept(inputs, name, 4).commands).toEqual(unmarked);
  });
});
