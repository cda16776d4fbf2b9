/** Validates the actions behind a lesson's buttons, and compiles them to commands when the user presses one. */
import { type Micros, ZERO } from "../../../base/units.ts";
import { configAfterCommand } from "../../../model/cluster/configAfterCommand.ts";
import type { TimedCommand, UserCommand } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { FileActions } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { defaultToProcessCrashes, parseActions } from "../actions/actionSchema.ts";
import { actionsToCommands, type CommandsResult } from "../actions/actionsToCommands.ts";
import { scenarioEndTime } from "../config/defaults.ts";
import type { ScenarioFile } from "../schema.ts";
import { formatScenarioProblem, type JsonPath, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import { listCombinations, substituteWhatIfValues } from "./whatIfCombinations.ts";

function compileActions(actions: FileActions, config: RunConfig, endTime: Micros): CommandsResult {
  const parsedActions = parseActions(actions);
  const resolvedActions = config.shards === undefined ? defaultToProcessCrashes(parsedActions) : parsedActions;
  return actionsToCommands(resolvedActions, config, { until: endTime, inclusive: true, omitsImpossible: false });
}

/** Lists the actions of every button and every what-if combination, each with its path in the file. */
function listButtonActions({ lesson, scenes = [] }: ScenarioFile): readonly (readonly [JsonPath, FileActions])[] {
  const trials = scenes.flatMap(({ ask }, scene) =>
    (ask?.wrong ?? []).map(
      (reason, index) => [["scenes", scene, "ask", "wrong", index, "try", "do"], reason.try?.do ?? []] as const,
    ),
  );
  const exerciseActions = scenes.flatMap(({ turn }, scene) =>
    (turn?.actions ?? []).map(
      (action, index) => [["scenes", scene, "turn", "actions", index, "do"], action.do] as const,
    ),
  );
  const whatIfActions = scenes.flatMap(({ ask: { drag } = {} }, scene) =>
    (drag === undefined
      ? []
      : listCombinations(drag.numbers).map((choice) => substituteWhatIfValues(drag.do, drag.numbers, choice))
    ).map((actions) => [["scenes", scene, "ask", "drag", "do"], actions] as const),
  );
  return [[["lesson", "firstStep"], lesson?.firstStep ?? []], ...trials, ...exerciseActions, ...whatIfActions];
}

/** The problem of the first button action that is never possible in a run with this configuration. */
export function validateLessonButtons(file: ScenarioFile, config: RunConfig): ScenarioProblem | undefined {
  for (const [path, actions] of listButtonActions(file)) {
    const compiled = actions.length === 0 ? undefined : compileActions(actions, config, scenarioEndTime(file));
    // The path of the problem begins with `actions`, which is replaced by the path of the button.
    if (compiled?.ok === false) return { ...compiled.problem, path: [...path, ...compiled.problem.path.slice(1)] };
  }
  return undefined;
}

/** Compiles timed actions up to `endTime`. Throws a user-facing error if one does not fit the cluster. */
export function compileWhatIfActions(
  actions: FileActions,
  config: RunConfig,
  endTime: Micros,
): readonly TimedCommand[] {
  const compiled = compileActions(actions, config, endTime);
  if (!compiled.ok) throw new Error(formatScenarioProblem(compiled.problem));
  return compiled.commands;
}

/** Compiles commands that run immediately. Throws a user-facing error if one does not fit the cluster. */
export function compileButtonActions(actions: FileActions, config: RunConfig): readonly UserCommand[] {
  return compileWhatIfActions(actions, config, ZERO).map(({ command }) => {
    if (command.kind === "aimed" || command.kind === "leftOut")
      throw new Error("The action of a button must name its replica, such as r1.");
    return command;
  });
}

/** Added commands run after existing commands that have the same time. */
export function addScriptedCommands(inputs: RunInputs, added: readonly TimedCommand[]): RunInputs {
  const addedCommands = added.map((timedCommand) => ({ ...timedCommand, script: true as const }));
  return { ...inputs, commands: [...inputs.commands, ...addedCommands].toSorted((a, b) => a.at - b.at) };
}

/** Adds a button press at time `at` to the run's script. */
export function withButtonPressed(inputs: RunInputs, actions: FileActions, at: Micros): RunInputs {
  const buttonCommands = compileButtonPress(actions, inputs, at).map((command) => ({ at, command }));
  return addScriptedCommands(inputs, buttonCommands);
}

/** Compiles a button's actions against the settings in effect at time `at`. */
export function compileButtonPress(actions: FileActions, inputs: RunInputs, at: Micros): readonly UserCommand[] {
  const pastCommands = inputs.commands.filter((timedCommand) => timedCommand.at <= at);
  const config = pastCommands.reduce((previous, { command }) => configAfterCommand(previous, command), inputs.config);
  return compileButtonActions(actions, config);
}
