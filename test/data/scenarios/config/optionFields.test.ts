// What an option declares on its field is what a scenario gets.
import { describe, expect, it } from "vitest";
import { micros } from "../../../../src/base/units.ts";
import { serializeDuration } from "../../../../src/data/formats/duration.ts";
import { listOptionFields, option } from "../../../../src/data/scenarios/config/optionFields.ts";
import { withOption } from "../../../../src/data/scenarios/config/optionPaths.ts";
import { OPTION_SECTIONS } from "../../../../src/data/scenarios/config/optionSections.ts";
import { controller, controllerShape } from "../../../../src/data/scenarios/controller/controllerOptions.ts";
import { booleanSchema, listSchema } from "../../../../src/data/scenarios/parsing/validators.ts";
import { checkSetup, configOfSetup } from "../../../../src/drill/clusterSetup.ts";
import { renderOptionTable } from "../../../generate/optionTables.ts";

const options = Object.entries(OPTION_SECTIONS).flatMap(([section, shape]) =>
  listOptionFields(shape).map(([name, field]) => ({ section, path: `${section}.${name}`, ...field })),
);

describe("a declared option", () => {
  it.each(options.flatMap(({ path, range }) => (range ? { path, ...range } : [])))(
    "refuses a duration outside the range of $path",
    ({ path, min, max }) => {
      for (const value of min > 0 ? [min - 1, max + 1] : [max + 1]) {
        expect(checkSetup(withOption({}, path, serializeDuration(micros(value))))).toMatchObject({
          problem: expect.stringMatching(`${path}: must be ${value > max ? "at most" : "(at least|longer than zero)"}`),
        });
      }
    },
  );

  it("stays out of the configuration of a nested section if it has its neutral value", () => {
    for (const { section, path, metadata } of options) {
      if (!("neutral" in metadata && section.includes("."))) continue;
      const plain = withOption({}, section, {});
      expect(configOfSetup(withOption(plain, path, metadata.neutral)), path).toStrictEqual(configOfSetup(plain));
    }
  });

  it("states the default that a controller really has", () => {
    for (const [name, { metadata }] of listOptionFields(controllerShape))
      if ("default" in metadata) expect(controller.read({})).toHaveProperty(name, metadata.default);
  });

  it("keeps its released position in the configuration", () => {
    const config = controller.read({ dropFollowerAfter: "1s", members: "shared", followerTimeout: "1s" });
    expect(Object.keys(config).slice(-3)).toEqual(["followerTimeout", "members", "dropFollowerAfter"]);
  });

  it("needs a type for the reference if its validator does not tell one", () => {
    const flags = option(listSchema(booleanSchema), { ifOmitted: "none", description: "Flags." });
    expect(() => renderOptionTable({ flags })).toThrow('Give the option a "type"');
  });
});
