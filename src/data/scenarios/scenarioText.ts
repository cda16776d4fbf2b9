/** The scenario in the text of a file. Links and built-in lessons need no such reader, so it stands apart from them. */
import { checkScenario } from "./scenario.ts";
import type { ScenarioFile } from "./schema.ts";
import { readTypedJson, type Typed } from "./typedJson.ts";

/** Parses and checks the text of a scenario file. */
export function scenarioInText(text: string): Typed<ScenarioFile> {
  const json = readTypedJson(text);
  if (!json.ok) return json;
  const checked = checkScenario(json.value);
  return checked.ok ? { ...json, value: checked.value } : checked;
}
