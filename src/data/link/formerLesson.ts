import type { RunInputs } from "../../model/protocol/session.ts";
import { actionsOf } from "../scenarios/actionsOf.ts";
import { builtIn } from "../scenarios/lessons.ts";
import { withoutMarks } from "../scenarios/script.ts";

/** The first model version whose documents mark the commands that belong to a lesson's script. */
const FIRST_WITH_MARKS = 4;

/**
 * The commands as texts, without the numbers of faults, which older documents lack. Their writes and searches are
 * embedded in another way, and are known by their time, their client and their item.
 */
function textsOf(inputs: RunInputs): readonly string[] {
  const commands = withoutMarks(inputs).commands.map(({ starts: _, ends: __, ...timed }) => timed);
  const actions = actionsOf(commands, inputs.config);
  return commands.map(({ at, command }, position) => {
    if (command.kind === "search") return `${at} search ${command.client}`;
    if (command.kind === "write") return `${at} ${command.draft.kind} ${command.client} ${command.draft.id}`;
    return JSON.stringify(actions[position]);
  });
}

/** Marks the commands of the lesson's script in an older document. All other commands were a person's own. */
export function withLessonMarked(inputs: RunInputs, lesson: string | undefined): RunInputs {
  if (lesson === undefined || inputs.modelVersion >= FIRST_WITH_MARKS) return inputs;
  // The document was upgraded before, and then saved again.
  if (inputs.commands.some(({ script }) => script === true)) return inputs;
  const found = builtIn(lesson, inputs.config.seed);
  if (!found.ok) return inputs;
  const toCome = [...textsOf(found.value.inputs)];
  const texts = textsOf(inputs);
  const commands = inputs.commands.map((timed, position) => {
    const place = toCome.indexOf(texts[position] ?? "");
    if (place < 0) return timed;
    toCome.splice(place, 1);
    return { ...timed, script: true as const };
  });
  return { ...inputs, commands };
}
