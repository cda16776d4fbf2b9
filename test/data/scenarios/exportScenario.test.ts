// Any run round-trips exactly through a scenario file, and the CLI reproduces its hash.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hashText } from "../../../src/base/hash.ts";
import { clientId } from "../../../src/base/ids.ts";
import { micros, seconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { embedProduct } from "../../../src/data/datasets/embedQuery.ts";
import { builtInNames } from "../../../src/data/scenarios/builtInScenarios.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../../src/data/scenarios/exportScenario.ts";
import { loadBuiltInScenario } from "../../../src/data/scenarios/loadBuiltIn.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { caseCount } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { anyInputs } from "../../support/runArbitraries.ts";
import { readScenario } from "../../support/scenarioText.ts";

function roundTrip(inputs: RunInputs) {
  const text = JSON.stringify(runToScenario(inputs, { at: seconds(9), speed: 1 }));
  const checked = checkScenario(JSON.parse(text));
  if (!checked.ok) throw new Error(checked.problem);
  const back = scenarioToInputs(checked.value);
  if (!back.ok) throw new Error(back.problem);
  return back.value;
}

describe("an exported scenario", () => {
  it("reproduces any run exactly", async () => {
    await fc.assert(
      fc.property(anyInputs, (inputs) => {
        expect(inputsDigest(roundTrip(inputs))).toBe(inputsDigest(inputs));
      }),
      { numRuns: caseCount(300, 25) },
    );
  });

  it("stores the vector if the embedding could depend on the Unicode version", () => {
    const written = (name: string) => {
      const payload = { kind: "product", name, description: "warm", category: "Home", priceCents: 100 } as const;
      const embedded = embedProduct(name, payload.description, payload.category);
      if (!embedded.ok) throw new Error(embedded.message);
      const draft = { kind: "put", id: "my-1", values: embedded.vector, payload } as const;
      const commands = [{ at: seconds(1), command: { kind: "write", client: clientId(1), draft } }] as const;
      const inputs: RunInputs = { config: defaultRun(1), commands };
      return runToScenario(inputs, { at: seconds(2), speed: 1 }).actions?.[0];
    };
    expect(written("Tee für zwölf")).not.toHaveProperty("vector");
    expect(written("Ƣayal çaý 毛布")).toHaveProperty("vector");
  });

  it.each(builtInNames)("reproduces the built-in scenario %s", (name) => {
    const lesson = loadBuiltInScenario(name);
    if (!lesson.ok) throw new Error(lesson.problem);
    expect(inputsDigest(roundTrip(lesson.value.inputs))).toBe(inputsDigest(lesson.value.inputs));
  });

  it("gives the same hash headlessly, including an action at the very end", () => {
    const until = micros(12_345_678);
    const trouble = chaosCommands(11, { replicaCount: 3, clients: 3, until: seconds(12) });
    const last = { at: until, command: { kind: "setMode", mode: "synchronous" } } as const;
    const later = { at: seconds(14), command: { kind: "heal" } } as const;
    const commands = [...trouble.filter(({ at }) => at < until), last, later];
    const inputs: RunInputs = { config: defaultRun(11), commands };
    const read = readScenario(JSON.stringify(runToScenario(inputs, { at: until, speed: 1 })));
    if (!read.ok) throw new Error(read.problem);
    const there = replay(inputs, datasetByName("products"), until);
    expect(runScenario(read.value).report.runHash).toBe(hashText(there.state.hash));
    expect(there.state.commands.at(-1)).toEqual(last);
    expect(read.value.view).toEqual({ at: until, speed: 1 });
  });
});
