// Tests the warnings of `experiment compare` about actions that did not run.
import { expect, it } from "vitest";
import { compareExperiment } from "../../src/cli/experiments/compare.ts";
import { runComparisonTrial } from "../../src/cli/experiments/comparisonMetrics.ts";
import { warningsToTrial } from "../../src/cli/experiments/comparisonWarnings.ts";
import type { Trial } from "../../src/cli/experiments/experiment.ts";
import { applySweptSettings, expandCombinations } from "../../src/cli/experiments/parameterSweep.ts";
import { checkScenario, compileScenario, type ScenarioResult } from "../../src/data/scenarios/scenario.ts";

function unwrap<Value>(result: ScenarioResult<Value>): Value {
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

/** Passes the trials through JSON and reads no scenario, as `--merge` does. */
function listWarnings(set: string, trials: readonly (readonly Trial[])[]): readonly string[] | undefined {
  return compareExperiment.createReporter?.({ set }, "file").listRunWarnings?.(JSON.parse(JSON.stringify(trials)));
}

function runAndListWarnings(set: string, actions: readonly object[]): readonly string[] | undefined {
  const file = unwrap(checkScenario({ format: "replicascope-scenario", version: 1, actions, until: "7s" }));
  const trials = expandCombinations([set], 10).map((settings) => {
    const changed = unwrap(applySweptSettings(file, settings));
    return [1, 2].map((seed) => runComparisonTrial(unwrap(compileScenario(changed, { seed, leavesOut: true }))));
  });
  return listWarnings(set, trials);
}

const BACKUPS = { at: "1s", do: "backup", every: "1s" };
const RESTORE = { at: "5500ms", do: "restoreBackup", to: "1400ms" };

it.each([
  ["cluster.mode=quorum,sync", "in every case"],
  ["actions.0.keep=1,2,9", "with actions.0.keep=1 and actions.0.keep=2"],
])("warns once about a refused restore under %s", (set, cases) => {
  expect(runAndListWarnings(set, [BACKUPS, RESTORE])).toEqual([
    expect.stringContaining(`${cases}: restoreBackup at 5.5 s was ignored: No backup is old enough.`),
  ]);
});

it("warns once about a repeating action that does not suit one case", () => {
  expect(runAndListWarnings("cluster.mode=quorum,leaderless", [BACKUPS])).toEqual([
    expect.stringMatching(
      /^with cluster.mode=leaderless: backup at 1 s was ignored: .* \(also at 2 s, 3 s, 4 s and other times\)$/,
    ),
  ]);
});

it("counts the affected seeds, even if their times differ", () => {
  const [early, late] = [warningsToTrial(["At 1.5 s: stuck"]), warningsToTrial(["At 2.5 s: stuck"])];
  expect(
    listWarnings("workload.k=1,2", [
      [{}, {}, {}],
      [early, {}, late],
    ]),
  ).toEqual(["with workload.k=2 (2 of 3 seeds): At 1.5 s: stuck"]);
});

it("says when it leaves warnings out", () => {
  const trial = warningsToTrial(Array.from({ length: 30 }, (_, at) => `m${at} is down`));
  expect(listWarnings("", [[trial]])?.slice(19)).toEqual(["m19 is down", expect.stringContaining("20 of 30")]);
});
