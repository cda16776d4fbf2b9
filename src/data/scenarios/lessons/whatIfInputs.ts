/** Builds the run for one combination of what-if values. It needs the scenario compiler, so the page loads it lazily. */
import type { Micros } from "../../../base/units.ts";
import type { FileActions, SceneWhatIf } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { addScriptedCommands, compileWhatIfActions } from "./lessonButtons.ts";
import { substituteWhatIfValues, type WhatIfCombination } from "./whatIfCombinations.ts";

/** The lesson's run with the values of `choice`. Its script ends at `end`. */
export function buildWhatIfInputs(
  inputs: RunInputs,
  whatIf: SceneWhatIf,
  choice: WhatIfCombination,
  end: Micros,
): RunInputs {
  const actions: FileActions = substituteWhatIfValues(whatIf.actions, whatIf.numbers, choice);
  const commands = inputs.commands.filter(({ at }) => whatIf.without?.includes(at) !== true);
  return addScriptedCommands({ ...inputs, commands }, compileWhatIfActions(actions, inputs.config, end));
}
