// Checks that links, files and saved runs from earlier releases still open. `outcomes.slow.test.ts` covers those whose
// run hash has changed. Never edit these fixtures; each release adds its own.
import { openDB } from "idb";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { evaluateReport } from "../../src/cli/evaluateReport.ts";
import { findScenario } from "../../src/cli/findScenario.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { parseScenario, run as runInLibrary, type Scenario } from "../../src/cli/library.ts";
import { readSimOptions } from "../../src/cli/simOptions.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { registerLoadedTable } from "../../src/data/datasets/loadedDatasets.ts";
import { readDataFile } from "../../src/data/importing/dataFile.ts";
import { readLink } from "../../src/data/link/link.ts";
import type { RunContent } from "../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../src/data/link/runDocument.ts";
import { findMatchingPreset } from "../../src/data/scenarios/databases/presetConfig.ts";
import { scenarioToInputs } from "../../src/data/scenarios/exportScenario.ts";
import { parseScenarioText } from "../../src/data/scenarios/parsing/scenarioText.ts";
import { scenarioDataFile } from "../../src/data/scenarios/requiredDataFile.ts";
import type { Run } from "../../src/model/cluster/run.ts";
import { replay } from "../../src/model/history/replay.ts";
import { type RunInputs, type SeekDestination, totalEvents } from "../../src/model/protocol/session.ts";
import { WorkStorage } from "../../src/view/storage/workStorage.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";
import { createProfile } from "../support/browserStorage.ts";
import record from "./browser-record.json";
import call from "./call.json";
import links from "./links.json";
import model7 from "./model-7.json";
import model9 from "./model-9.json";
import model10 from "./model-10.json";
import model11 from "./model-11.json";
import model12 from "./model-12.json";
import ownVectors from "./own-vectors.json";
import renewed from "./renewed.json";
import { contentOf } from "./storedRuns.ts";

function runAt(inputs: RunInputs, to: SeekDestination): Run {
  return replay(inputs, datasetByName(inputs.config.workload.dataset), to);
}

/** Returns the hash at the saved position, which may lie between simultaneous events. */
function hashOf({ inputs, moment: { at, eventCount = 0 } }: RunContent): string {
  const run = runAt(inputs, at);
  return (run.totalEvents < eventCount ? runAt(inputs, { totalEvents: totalEvents(eventCount) }) : run).hash();
}

/** A virtual time as the page shows it. */
function shown(at: number): string {
  return `${(at / 1_000_000).toFixed(3)} s`;
}

async function scenarioIn(path: string) {
  const found = await findScenario(path, { seed: undefined, until: undefined });
  if (!found.ok) throw new Error(found.problem);
  return found.value;
}

describe("links", () => {
  it.each(links)("of model $model: $does", ({ does, link, time, replicas, runHash, branches }) => {
    const content = contentOf(readLink(link.replace("/#", "")));
    const { inputs, moment } = content;
    expect(shown(moment.at)).toBe(time);
    expect(inputs.config.cluster.replicaCount).toBe(replicas);
    expect(moment.hash).toBe(runHash);
    expect(hashOf(content) !== runHash).toBe(`link ${does}` in renewed["links.json"]);
    const others = content.branches.map((branch) => ({
      name: branch.name,
      time: shown(branch.at),
      runHash: runAt(branch.inputs, branch.at).hash(),
    }));
    expect(others).toEqual(expect.arrayContaining(branches));
    expect(others).toHaveLength(branches.length);
  });
});

describe.each(model7)("a model 7 run with $has", ({ has, file, runHash, scripted }) => {
  const isRenewed = `link ${has}` in renewed["model-7.json"];

  it("has today's defaults as a link that a script built without them", () => {
    const { run } = JSON.parse(scripted.document);
    const content = contentOf(parseRunDocument(scripted.document));
    expect(content.inputs.config).toEqual(compileTestScenario({ ...run, inclusive: undefined }).config);
    expect(hashOf(content) !== scripted.runHash).toBe(isRenewed);
  });

  it("tells the library's user if its exported file has another history", () => {
    const listNotices = (scenario: Scenario) =>
      runInLibrary(scenario).warnings.filter((warning) => warning.includes("older model"));
    expect(listNotices(parseScenario(file))).toEqual([expect.stringContaining("cannot be compared")]);
    expect(listNotices({ ...parseScenario(file), hash: runHash })).toEqual(
      isRenewed ? [expect.stringContaining("its history now differs")] : [],
    );
  });
});

it("an upgraded run of a preset still matches that preset", () => {
  const matches = model10.flatMap(({ link, file }) =>
    [contentOf(readLink(link)).inputs, compileTestScenario(JSON.parse(file))].map(
      ({ config }) => findMatchingPreset(config)?.name,
    ),
  );
  expect(matches).toEqual(model10.flatMap(({ name }) => [name, name]));
});

describe.each([
  ...model9.map((run) => ({ model: 9, ...run })),
  ...model10.map((run) => ({ model: 10, ...run })),
  ...model11.map((run) => ({ model: 11, ...run })),
  ...model12.map((run) => ({ model: 12, ...run })),
])("the model $model run $name", ({ link, file, runHash }) => {
  it("keeps its hash as a link, and after it is saved again", () => {
    const content = contentOf(readLink(link));
    expect(hashOf(content)).toBe(runHash);
    expect(contentOf(parseRunDocument(serializeRunDocument(content))).inputs).toEqual(content.inputs);
  });

  it("keeps its hash as an exported file", () => {
    expect(runScenario(compileTestScenario(JSON.parse(file))).report.runHash).toBe(runHash);
  });
});

describe("scenario files", () => {
  it("with random faults", async () => {
    const { report } = runScenario(await scenarioIn("test/released/game-day.json"));
    expect(report).toMatchObject({ seed: 47, virtualSeconds: 9.833401, runHash: "fb616c7d0996943d" });
  });

  it("with an item written by the user", async () => {
    const { report, state } = runScenario(await scenarioIn("test/released/own-write-and-search.json"));
    expect(report).toMatchObject({ virtualSeconds: 10.858464, runHash: "04a2041bffe0a51b" });
    expect(state.writes).toMatchObject([
      {
        outcome: "acknowledged",
        operation: { id: "my-1", payload: { name: "Lighthouse umbrella", priceCents: 2990 } },
      },
    ]);
  });
});

it.each(ownVectors)("a model 5 run whose vector file needs legacy parsing: $has", async (run) => {
  const scenario = parseScenarioText(run.saved);
  if (!scenario.ok) throw new Error(scenario.problem);
  const expectedDigest = scenarioDataFile(scenario.value)?.digest;
  const bytes = new TextEncoder().encode(run.text);
  const today = await readDataFile(run.name, bytes, {});
  expect(today.ok && today.table.data.digest).not.toBe(expectedDigest);
  const read = await readDataFile(run.name, bytes, { expectedDigest });
  if (!read.ok) throw new Error(read.problem.message);
  expect(read.table.data.digest).toBe(expectedDigest);
  registerLoadedTable(read.table);
  const inputs = scenarioToInputs(scenario.value);
  if (!inputs.ok) throw new Error(inputs.problem);
  expect(runAt(inputs.value, seconds(1)).hash()).toBe(run.runHash);
});

it("a run saved in browser storage", async () => {
  onTestFinished(createProfile().close);
  const stored = await openDB("replicascope", 1, {
    upgrade: (fresh) => void fresh.createObjectStore("runs", { keyPath: "id" }),
  });
  await stored.put("runs", record);
  stored.close();
  const kept = await (await WorkStorage.open(vi.fn())).getRun(record.id);
  expect(kept).toMatchObject({ kind: "named", name: "Monday: the leader dies", at: 7_020_490 });
  const content = contentOf(parseRunDocument(kept?.text ?? ""));
  expect(content.inputs.commands).toMatchObject([{ command: { kind: "aimed", verb: { kind: "crash" } } }]);
  expect(hashOf(content)).toBe("075c2c1c73a2a683");
});

it("a CLI invocation and its report", async () => {
  const scenario = await scenarioIn(readSimOptions(call.arguments).scenario);
  const { report } = runScenario(scenario);
  const { wallSeconds: _, ...said } = call.report;
  expect(report).toMatchObject(said);
  expect(evaluateReport(report, scenario.expect).exitCode).toBe(call.exitCode);
});
