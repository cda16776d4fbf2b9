/** The step of `npm run build` that writes the package's type of scenarios, `dist/node/lab/scenarioFile.d.ts`. */
import { scenarioSchema } from "../data/scenarios/schema.ts";
import { typeText } from "./typeText.ts";

process.stdout.write(`/** The content of a scenario file. docs/scenario-format.md explains each key. */
export type Scenario = ${typeText(scenarioSchema("inline"))};
`);
