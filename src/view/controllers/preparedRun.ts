/** Opens a scenario file as the user's own run, together with the diagram that explains it. */

import { markAllScripted } from "../../data/scenarios/actions/scriptedCommands.ts";
import { checkScenario, compileScenario } from "../../data/scenarios/scenario.ts";
import type { DiagramName } from "../../model/protocol/lessons/diagrams.ts";
import { REAL_RATE } from "../layout/timeline/playbackSpeeds.ts";
import { intention } from "./intentions/intention.ts";
import { replaceRun, withCurrentPause } from "./runLifecycle.ts";

/** Opens at real speed from the file's `view.at`. Undo restores the previous run, speed and view. */
export const openPreparedRun = intention(async (turn, file: unknown, diagram: DiagramName) => {
  const checked = checkScenario(file);
  const compiled = checked.ok ? compileScenario(checked.value, {}) : checked;
  if (!compiled.ok) throw new Error(`The prepared run cannot be opened: ${compiled.problem}`);
  const { title, config, commands, view } = compiled.value;
  const inputs = markAllScripted({ config, commands });
  const playback = { rate: REAL_RATE, playing: true };
  await replaceRun(
    turn,
    withCurrentPause(turn, { inputs, at: view.at, view: diagram, playback }),
    `Started “${title}”. It is an example run, and Undo brings yours back.`,
  );
});
