/** The build step that prints the package's `Scenario` type, which is saved as `scenarioFile.d.ts`. */
import { compile } from "json-schema-to-typescript";
import { buildJsonSchema } from "../data/scenarios/schema.ts";

const description = "The content of a scenario file. docs/reference/scenario.md explains each option.";

process.stdout.write(
  await compile({ ...buildJsonSchema("inline"), title: "Scenario", description }, "Scenario", {
    bannerComment: "",
    declarationStyle: "type",
    readonly: true,
    undefinedOptionalProperties: true,
    additionalProperties: false,
    // Programs build lists of actions, whose length no type knows.
    ignoreMinAndMaxItems: true,
  }),
);
