// A button of a lesson changes only the settings that it names.
import { expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { withButtonPressed } from "../../../../src/data/scenarios/lessons/lessonButtons.ts";
import { readScenario } from "../../../support/scenarioText.ts";

it.each([
  { second: 1, readQuorum: 1 },
  { second: 3, readQuorum: 3 },
])("a press at $second s keeps the setting that the script has then", ({ second, readQuorum }) => {
  const cluster = { mode: "quorum", writeQuorum: 2, readQuorum: 1 };
  const actions = [{ at: "2s", do: "setQuorum", readQuorum: 3 }];
  const read = readScenario(JSON.stringify({ format: "replicascope-scenario", version: 1, cluster, actions }));
  if (!read.ok) throw new Error(read.problem);
  const at = seconds(second);
  const inputs = { ...read.value };
  const { commands } = withButtonPressed(inputs, [{ do: "setQuorum", writeQuorum: 3 }], at);
  expect(commands.find((timed) => timed.at === at)?.command).toEqual({ kind: "setQuorum", writeQuorum: 3, readQuorum });
});
