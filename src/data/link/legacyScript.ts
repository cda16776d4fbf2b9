/** Upgrades legacy documents, which do not distinguish a lesson's scripted commands from the user's. */
import type { RunInputs } from "../../model/protocol/session.ts";
import { commandsToActions } from "../scenarios/actions/commandsToActions.ts";
import { clearScriptMarks } from "../scenarios/actions/scriptedCommands.ts";
import { loadBuiltInScenario } from "../scenarios/loadBuiltIn.ts";

/** The first model version whose documents mark the commands that belong to a lesson's script. */
const FIRST_MODEL_WITH_SCRIPT_MARKS = 4;

/**
 * Returns a comparable string for each command. Omits fault ids, which legacy documents lack, and vectors, which they
 * embedded differently.
 */
function commandSignatures(inputs: RunInputs): readonly string[] {
  const commands = clearScriptMarks(inputs).commands.map(({ starts: _, ends: __, ...timedCommand }) => timedCommand);
  const actions = commandsToActions(commands, inputs.config);
  return commands.map(({ at, command }, position) => {
    if (command.kind === "search") return `${at} search ${command.client}`;
    if (command.kind === "write") return `${at} ${command.draft.kind} ${command.client} ${command.draft.id}`;
    return JSON.stringify(actions[position]);
  });
}

/** Marks the commands that match the built-in lesson's script. The rest came from the user. */
export function markLegacyScript(inputs: RunInputs, lesson: string | undefined, model: number): RunInputs {
  if (lesson === undefined || model >= FIRST_MODEL_WITH_SCRIPT_MARKS) return inputs;
  // An earlier release has marked the script, and saved the document with its first model.
  if (inputs.commands.some(({ script }) => script === true)) return inputs;
  const builtIn = loadBuiltInScenario(lesson, inputs.config.seed);
  if (!builtIn.ok) return inputs;
  const unmatchedSignatures = [...commandSignatures(builtIn.value.inputs)];
  const texts = commandSignatures(inputs);
  const commands = inputs.commands.map((timedCommand, position) => {
    const matchIndex = unmatchedSignatures.indexOf(texts[position] ?? "");
    if (matchIndex < 0) return timedCommand;
    unmatchedSignatures.splice(matchIndex, 1);
    return { ...timedCommand, script: true as const };
  });
  return { ...inputs, commands };
}
