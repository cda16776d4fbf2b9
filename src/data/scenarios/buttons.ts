/** The actions of buttons in a lesson: checked with the file, and turned into commands when a person presses one. */
import { type Micros, ZERO } from "../../base/units.ts";
import { configAfter } from "../../model/cluster/configAfter.ts";
import type { PersonalCommand, TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { FileActions } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { actionsIn } from "./actionSchema.ts";
import { type CommandsResult, commandsOf } from "./commandsOf.ts";
import { untilOf } from "./defaults.ts";
import { allChoices, filledActions } from "./dragChoices.ts";
import { withOwnCrashes } from "./era.ts";
import { type Path, problemText, type ScenarioProblem } from "./problem.ts";
import type { ScenarioFile } from "./schema.ts";

function madeOf(actions: FileActions, config: RunConfig, until: Micros): CommandsResult {
  const own = actionsIn(actions);
  const meant = config.shards === undefined ? withOwnCrashes(own) : own;
  return commandsOf(meant, config, { until, inclusive: true, leavesOut: false });
}

/** The actions of all buttons in a lesson, and of its drags with each choice of values, each with its path in the file. */
function buttonsIn({ lesson, scenes = [] }: ScenarioFile): readonly (readonly [Path, FileActions])[] {
  const trials = scenes.flatMap(({ ask }, scene) =>
    (ask?.wrong ?? []).map(
      (reason, at) => [["scenes", scene, "ask", "wrong", at, "try", "do"], reason.try?.do ?? []] as const,
    ),
  );
  const ofTurns = scenes.flatMap(({ turn }, scene) =>
    (turn?.actions ?? []).map((action, at) => [["scenes", scene, "turn", "actions", at, "do"], action.do] as const),
  );
  const ofDrags = scenes.flatMap(({ ask: { drag } = {} }, scene) =>
    (drag === undefined
      ? []
      : allChoices(drag.numbers).map((choice) => filledActions(drag.do, drag.numbers, choice))
    ).map((actions) => [["scenes", scene, "ask", "drag", "do"], actions] as const),
  );
  return [[["lesson", "firstStep"], lesson?.firstStep ?? []], ...trials, ...ofTurns, ...ofDrags];
}

/** The problem of the first button action that is never possible in a run with this configuration. */
export function buttonProblem(file: ScenarioFile, config: RunConfig): ScenarioProblem | undefined {
  for (const [place, actions] of buttonsIn(file)) {
    const made = actions.length === 0 ? undefined : madeOf(actions, config, untilOf(file));
    // The path of the problem begins with `actions`, which is replaced by the path of the button.
    if (made?.ok === false) return { ...made.problem, path: [...place, ...made.problem.path.slice(1)] };
  }
  return undefined;
}

/** The commands of actions with times, up to `until`. Throws an error for people if one does not fit this cluster. */
export function commandsOfDrag(actions: FileActions, config: RunConfig, until: Micros): readonly TimedCommand[] {
  const made = madeOf(actions, config, until);
  if (!made.ok) throw new Error(problemText(made.problem));
  return made.commands;
}

/** The commands of a button, all due immediately. Throws an error for people if one does not fit this cluster. */
export function commandsOfButton(actions: FileActions, config: RunConfig): readonly PersonalCommand[] {
  return commandsOfDrag(actions, config, ZERO).map(({ command }) => {
    if (command.kind === "aimed" || command.kind === "leftOut")
      throw new Error("The action of a button must name its replica, such as r1.");
    return command;
  });
}

/** The run of `inputs` with `added` in its script. At one instant they follow the run's own commands. */
export function withMoreScript(inputs: RunInputs, added: readonly TimedCommand[]): RunInputs {
  const given = added.map((timed) => ({ ...timed, script: true as const }));
  return { ...inputs, commands: [...inputs.commands, ...given].toSorted((one, other) => one.at - other.at) };
}

/** The run of `inputs` in whose script a button is pressed at the instant `at`. */
export function withButtonPressed(inputs: RunInputs, actions: FileActions, at: Micros): RunInputs {
  const pressed = commandsOfPress(actions, inputs, at).map((command) => ({ at, command }));
  return withMoreScript(inputs, pressed);
}

/** The commands of a button that is pressed at `at` in the run of `inputs`, with the settings of that instant. */
export function commandsOfPress(actions: FileActions, inputs: RunInputs, at: Micros): readonly PersonalCommand[] {
  const past = inputs.commands.filter((timed) => timed.at <= at);
  const config = past.reduce((before, { command }) => configAfter(before, command), inputs.config);
  return commandsOfButton(actions, config);
}
