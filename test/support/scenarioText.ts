// Parses, validates and compiles a scenario file's text in one call.

import { parseScenarioText } from "../../src/data/scenarios/parsing/scenarioText.ts";
import {
  compileScenario,
  type Scenario,
  type ScenarioOverrides,
  type ScenarioResult,
} from "../../src/data/scenarios/scenario.ts";

export function readScenario(text: string, choices: ScenarioOverrides = {}): ScenarioResult<Scenario> {
  const checked = parseScenarioText(text);
  return checked.ok ? compileScenario(checked.value, choices) : checked;
}
