// Tests comparisons that repeat the open run's faults: their period, their notes and their links.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { readLink } from "../../../../../src/data/link/link.ts";
import { contentFromLink } from "../../../../../src/data/link/sharing.ts";
import { RunComparer } from "../../../../../src/model/history/compareRuns.ts";
import { replay } from "../../../../../src/model/history/replay.ts";
import type { Command } from "../../../../../src/model/protocol/commands.ts";
import { settingsForEveryMode } from "../../../../../src/model/protocol/comparison.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import {
  buildSettingsComparison,
  defaultComparisonSpan,
  type OpenRun,
} from "../../../../../src/view/ui/views/compare/comparisonRequest.ts";
import { tableAsMarkdown } from "../../../../../src/view/ui/views/compare/exportTable.ts";
import { describeOmittedActions } from "../../../../../src/view/ui/views/compare/omittedActions.ts";
import {
  describeOwnFaults,
  findFaultPeriod,
  includesFault,
} from "../../../../../src/view/ui/views/compare/ownFaults.ts";
import { completedRuns, namedColumns } from "../../../../../src/view/ui/views/compare/runNames.ts";
import { r1, r2, r3 } from "../../../../support/frames.ts";

const config = defaultRun(47);
const MODES = settingsForEveryMode(config.cluster);
const CRASH: Command = { kind: "crash", replicaId: r1 };

function openRun(...timed: readonly (readonly [number, Command])[]): OpenRun {
  const commands = timed.map(([at, command]) => ({ at: seconds(at), command }));
  const inputs = { config, commands };
  return {
    inputs,
    cluster: config.cluster,
    at: seconds(3),
    end: seconds(600),
  };
}

function compare(open: OpenRun, basis: "faults" | "here" | "beginning") {
  const order = buildSettingsComparison(open, MODES, basis, "10");
  const comparer = new RunComparer(order, datasetByName);
  comparer.advance();
  return { order, runs: completedRuns(namedColumns(order, assertDefined(comparer.result, "the result"))) };
}

it("covers the faults and their repairs, and adds no fault", () => {
  const open = openRun([100, CRASH], [115, { kind: "restart", replicaId: r1 }]);
  const order = buildSettingsComparison(open, MODES, "faults", defaultComparisonSpan(open, "faults"));
  expect(order).toMatchObject({ inputs: open.inputs, since: "here", from: seconds(99), to: seconds(129) });
  expect(buildSettingsComparison(openRun([0, CRASH]), MODES, "faults", "10")).toMatchObject({
    since: "beginning",
    from: 0,
  });
});

it("starts with at most five minutes", () => {
  expect(defaultComparisonSpan(openRun([2, CRASH], [9_000, CRASH]), "faults")).toBe("300");
});

it("measures the writes that a restore recovers, and those that stall", () => {
  const wipes = [r1, r2, r3].map((replicaId) => [3, { kind: "wipe", replicaId }] as const);
  const { runs } = compare(
    openRun([2, { kind: "backup", keep: 1 }], ...wipes, [3.1, { kind: "restoreBackup", replayLog: false }], [6, CRASH]),
    "faults",
  );
  expect(runs.map(({ run: { measures } }) => measures.recovered > 0 && measures.recovered < measures.lost)).toEqual([
    true,
    true,
    true,
    false,
  ]);
  expect(runs.map(({ run }) => run.measures.stalledWrites > 0)).toEqual([false, false, true, false]);
});

it("does not take settings or repairs for faults", () => {
  const { inputs } = openRun(
    [1, { kind: "setMode", mode: "synchronous" }],
    [2, { kind: "slow", replicaId: r1, factor: 1 }],
  );
  expect(findFaultPeriod(inputs)).toBeUndefined();
});

it("names the faults, and says if the period misses some", () => {
  expect(describeOwnFaults(openRun([2, CRASH], [30, CRASH]).inputs, { from: seconds(1), to: seconds(11) })).toEqual([
    "Each cluster repeats your run, with a crash at 2.000 s.",
    "Your run has faults after this period, which are not compared.",
  ]);
});

it("leaves out the faults before the period", () => {
  expect(describeOwnFaults(openRun([2, CRASH], [30, CRASH]).inputs, { from: seconds(3), to: seconds(40) })).toEqual([
    "Each cluster repeats your run, with a crash at 30.000 s.",
  ]);
});

it.each([
  [2, true],
  [13, true],
  [14, false],
])("knows whether a crash at %i s affects a comparison from 3 s to 13 s", (at, expected) => {
  expect(includesFault(buildSettingsComparison(openRun([at, CRASH]), MODES, "here", "10"))).toBe(expected);
});

it("names the columns that ignored an action, and the changes of mode that it removed", () => {
  const backup: Command = { kind: "backup", keep: 3 };
  const open = openRun([2, CRASH], [3, CRASH], [4, backup], [5, backup], [6, { kind: "setMode", mode: "synchronous" }]);
  const { order, runs } = compare(open, "faults");
  expect(describeOmittedActions(order, runs)).toEqual([
    "Your run changes its mode, quorums or read policy at 6.000 s, but every column keeps its own.",
    expect.stringMatching(/^Asynchronous, Quorum, Synchronous and Leaderless ignored a crash at 3.000 s: r1 /),
    expect.stringMatching(/^Leaderless ignored a backup at 4.000 s and 5.000 s: A leaderless cluster /),
  ]);
});

it.each(["faults", "here", "beginning"] as const)("links to runs with the columns' hashes, from %s", (basis) => {
  const open = openRun(
    [1, { kind: "setMode", mode: "synchronous" }],
    [2.5, CRASH],
    [4, { kind: "restart", replicaId: r1 }],
  );
  const { order, runs } = compare(open, basis);
  const markdown = tableAsMarkdown(runs, order, "", "https://example.org/");
  const hashes = [...markdown.matchAll(/\(<https:\/\/example.org\/#(.*?)>\)/g)].map(([, fragment = ""]) => {
    const link = readLink(fragment);
    if (!link.ok) throw new Error(link.problem);
    return replay(contentFromLink(link.content).inputs, datasetByName(config.workload.dataset), order.to).hash();
  });
  expect(hashes).toEqual(runs.map(({ run }) => run.runHash));
});
