import { describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { compileScenario } from "../../../../src/data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../../../src/data/scenarios/schema.ts";
import { checkSetup, scenarioOfSetup } from "../../../../src/drill/clusterSetup.ts";

function compile(file: ScenarioFile) {
  const compiled = compileScenario(file);
  if (!compiled.ok) throw new Error(compiled.problem);
  return compiled.value;
}

describe("cluster.restartTime", () => {
  it.each([
    [{}, {}, 1],
    [{ restartTime: "90s" }, {}, 90],
    [{ restartTime: "90s" }, { lasts: "1s" }, 1],
  ])("with %j and the action's %j, keeps a replica down for %d s, also after an export", (cluster, own, expected) => {
    const inputs = compile({ ...scenarioOfSetup({ cluster }), actions: [{ at: "1s", do: "restartAll", ...own }] });
    expect(inputs.commands).toMatchObject([{ command: { lasts: seconds(expected) } }]);
    const again = compile(runToScenario({ ...inputs }, { at: seconds(2), speed: 1 }));
    expect(again.commands).toEqual(inputs.commands);
    expect(again.config.cluster.restartTime).toBe(inputs.config.cluster.restartTime);
  });

  it.each([
    ["0s", "at least 1ms"],
    ["3601s", "at most 3600s"],
  ])("refuses %s", (restartTime, bound) => {
    expect(checkSetup({ cluster: { restartTime } })).toMatchObject({
      problem: expect.stringContaining(`cluster.restartTime: must be ${bound}`),
    });
  });
});
