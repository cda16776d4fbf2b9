// In legacy saved lessons, scripted commands are recognised and kept separate from the user's.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { RunContent } from "../../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../src/data/link/runDocument.ts";
import { clearScriptMarks } from "../../../src/data/scenarios/actions/scriptedCommands.ts";
import { withUserCommand } from "../../../src/model/history/script.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { loadAllBuiltIns } from "../../support/builtInScenarios.ts";

/** Saves and reopens `inputs` as model 3 did, without script marks. */
function reopenAsLegacy(inputs: RunInputs, lesson: string | undefined, model = 3): RunInputs {
  const released = clearScriptMarks(inputs);
  const content: RunContent = {
    inputs: released,
    moment: { at: seconds(5), eventCount: undefined, hash: undefined },
    speed: 1,
    isPlaying: false,
    lesson,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [{ name: "Other", inputs: released, at: seconds(5) }],
  };
  const read = parseRunDocument(JSON.stringify({ ...JSON.parse(serializeRunDocument(content)), model }));
  if (!read.ok) throw new Error(read.problem);
  expect(read.content.branches[0]?.inputs.commands).toEqual(read.content.inputs.commands);
  return read.content.inputs;
}

const own: TimedCommand = { at: seconds(6), command: { kind: "crash", replicaId: replicaId(2) } };

describe("a legacy saved lesson", () => {
  it.each(loadAllBuiltIns())("“$name” recovers its script marks", ({ name, inputs }) => {
    expect(reopenAsLegacy(inputs, name).commands).toEqual(inputs.commands);
  });

  it.each(loadAllBuiltIns())(
    "“$name” keeps user commands separate, and continues its script after another one",
    (lesson) => {
      const { name, inputs } = lesson;
      const before = inputs.commands.filter(({ at }) => at <= own.at);
      const later = inputs.commands.slice(before.length);
      const read = reopenAsLegacy({ ...inputs, commands: [...before, own, ...later] }, name);
      expect(read.commands).toEqual([...before, own, ...later]);
      const next = { ...own, at: seconds(6.5) };
      const acted = withUserCommand(read, before.length + 1, next);
      expect(acted.commands).toEqual([...before, own, next, ...later]);
    },
  );

  it("recognises scripted searches that have a different embedding and no text", () => {
    const lesson = loadAllBuiltIns().find(({ name }) => name === "read-your-writes");
    if (lesson === undefined) throw new Error("There is no such lesson");
    const commands = lesson.inputs.commands.map((timed): TimedCommand => {
      if (timed.command.kind !== "search") return timed;
      const { text: _, values, ...search } = timed.command;
      return { ...timed, command: { ...search, values: values.toReversed() } };
    });
    expect(commands).not.toEqual(lesson.inputs.commands);
    const read = reopenAsLegacy({ ...lesson.inputs, commands }, lesson.name);
    expect(read.commands.filter(({ script }) => script !== true)).toEqual([]);
  });

  it("is upgraded only if it names a lesson and predates script marks", () => {
    const [lesson] = loadAllBuiltIns();
    if (lesson === undefined) throw new Error("There is no lesson");
    const { name, inputs } = lesson;
    const unmarked = clearScriptMarks(inputs).commands;
    expect(reopenAsLegacy(inputs, undefined).commands).toEqual(unmarked);
    expect(reopenAsLegacy(inputs, "no-such-lesson").commands).toEqual(unmarked);
    expect(reopenAsLegacy(inputs, name, 4).commands).toEqual(unmarked);
  });
});
