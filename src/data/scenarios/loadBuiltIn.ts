import type { RunInputs } from "../../model/protocol/session.ts";
import { figureNames } from "../figures/figures.ts";
import { markAllScripted } from "./actions/scriptedCommands.ts";
import { builtInNames, builtInScenario } from "./builtInScenarios.ts";
import { checkScenario, compileScenario, type Scenario, type ScenarioResult } from "./scenario.ts";
import { suggestWord } from "./validation/didYouMean.ts";

export interface CompiledBuiltIn extends Pick<Scenario, "title" | "about" | "view"> {
  readonly name: string;
  readonly inputs: RunInputs;
}

/** Returns an error for an unknown name. `seed` overrides the scenario's own seed. */
export function loadBuiltInScenario(name: string, seed?: number): ScenarioResult<CompiledBuiltIn> {
  const file = builtInScenario(name);
  if (file === undefined) {
    const advice = suggestWord(name, [...builtInNames, ...figureNames]) || ". Choose a scenario under Lessons.";
    return { ok: false, problem: `Unknown scenario “${name}”${advice}` };
  }
  const checkedScenario = checkScenario(file);
  const compiled = checkedScenario.ok ? compileScenario(checkedScenario.value, { seed }) : checkedScenario;
  if (!compiled.ok) return compiled;
  const { title, about, view, config, commands } = compiled.value;
  const inputs = markAllScripted({ config, commands });
  return { ok: true, value: { name, title, about, view, inputs } };
}
