// The text of a scenario file, checked and made a run at one go.
import {
  compileScenario,
  type Scenario,
  type ScenarioChoices,
  type ScenarioResult,
} from "../../src/data/scenarios/scenario.ts";
import { scenarioInText } from "../../src/data/scenarios/scenarioText.ts";

export function readScenario(text: string, choices: ScenarioChoices = {}): ScenarioResult<Scenario> {
  const checked = scenarioInText(text);
  return checked.ok ? compileScenario(checked.value, choices) : checked;
}
