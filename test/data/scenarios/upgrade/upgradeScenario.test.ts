// A document of any release is upgraded to today's format, with the values that it implied and without deleted options.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { buildDrillClusters } from "../../../../src/cli/drill/drillColumns.ts";
import { applySweptSettings, expandCombinations } from "../../../../src/cli/experiments/parameterSweep.ts";
import { parseScenario, run } from "../../../../src/cli/library.ts";
import type { RunContent } from "../../../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../src/data/link/runDocument.ts";
import { withOption } from "../../../../src/data/scenarios/config/optionPaths.ts";
import { runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { parseScenarioText } from "../../../../src/data/scenarios/parsing/scenarioText.ts";
import { checkScenario, compileScenario } from "../../../../src/data/scenarios/scenario.ts";
import { upgradeRunDocument, upgradeScenario } from "../../../../src/data/scenarios/upgrade/upgradeScenario.ts";
import { MODEL_VERSION, type WorkloadConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { compileTestScenario as scenarioFrom } from "../../../cli/scenarioHelpers.ts";

const now = {
  dealing: "each",
  askAgainAfter: millis(60),
  silence: "doubling",
  embedding: "meaning",
  findLeaderAfter: millis(60),
} as const;
const before = {
  dealing: "together",
  askAgainAfter: ZERO,
  silence: "constant",
  findLeaderAfter: undefined,
} as const;

/** A document of this model that relies on the workload's defaults. */
function asScriptedLink(model: number): string {
  const omitted = ["dealing", "embedding", "hedgeAfter", "findLeaderAfter", "silence"];
  const document = { ...JSON.parse(serializeRunDocument(contentOf())), model };
  return JSON.stringify(document, (key, value: unknown) => (omitted.includes(key) ? undefined : value));
}

function inFile(text: string): WorkloadConfig {
  const checked = parseScenarioText(text);
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(made.problem);
  return made.value.config.workload;
}

function contentOf(workload: Partial<WorkloadConfig> = {}): RunContent {
  const usual = defaultRun(3);
  const inputs = {
    config: { ...usual, workload: { ...usual.workload, ...workload } },
    commands: [],
  };
  return {
    inputs,
    moment: { at: seconds(5), eventCount: undefined, hash: undefined },
    speed: 1,
    isPlaying: false,
    lesson: undefined,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [{ name: "Other", inputs, at: seconds(5) }],
  };
}

function read(text: string): RunContent {
  const found = parseRunDocument(text);
  if (!found.ok) throw new Error(found.problem);
  return found.content;
}

describe("an omitted option that affects the run", () => {
  const written = { format: "replicascope-scenario", version: 1 };

  it("takes the current default in a handwritten file", () => {
    expect(inFile(JSON.stringify(written))).toEqual({ ...DEFAULT_WORKLOAD, ...now });
    expect(inFile(JSON.stringify({ ...written, workload: { clients: 2 } }))).toMatchObject(now);
  });

  it("takes the oldest default in an exported file that names no model", () => {
    const byApp = { ...written, inclusive: true };
    expect(inFile(JSON.stringify(byApp))).toEqual({ ...DEFAULT_WORKLOAD, ...before });
    expect(inFile(JSON.stringify({ ...byApp, workload: { readsPerSecond: 3 } }))).toEqual({
      ...DEFAULT_WORKLOAD,
      ...before,
      writesPerSecond: 0,
      readsPerSecond: 3,
      searchesPerSecond: 0,
    });
  });

  it("takes the current default in an exported file that names its model", () => {
    const exported = { ...written, inclusive: true, model: MODEL_VERSION };
    expect(inFile(JSON.stringify(exported))).toEqual({ ...DEFAULT_WORKLOAD, ...now });
  });

  it.each([
    [1, before],
    [6, before],
    [7, now],
    [12, now],
    [MODEL_VERSION, now],
  ])("takes the default of model %i in its documents, including branches", (model, way) => {
    const { inputs, branches } = read(asScriptedLink(model));
    expect(inputs.config.workload).toEqual({ ...DEFAULT_WORKLOAD, ...way });
    expect(branches[0]?.inputs.config).toEqual(inputs.config);
  });
});

describe("an app-written file", () => {
  it.each([now, before])("names its model, and keeps the workload %j", (workload) => {
    const content = contentOf(workload);
    const file = runToScenario(content.inputs, { at: seconds(5), speed: 1 });
    expect(file.model).toBe(MODEL_VERSION);
    expect(inFile(JSON.stringify(file))).toEqual(content.inputs.config.workload);
    expect(read(serializeRunDocument(content))).toEqual(content);
  });
});

describe("the time that an index search takes", () => {
  const cluster = { scanTime: "60ms", searchIndex: { kind: "hnsw" } };
  const byHand = { format: "replicascope-scenario", version: 1, cluster };
  const visitTimeOf = (file: object) => scenarioFrom(file).config.cluster.visitTime;

  it("defaults to a fraction of a scan in handwritten files, and to zero in old exported files", () => {
    expect(visitTimeOf(byHand)).toBe(60);
    expect(visitTimeOf({ ...byHand, cluster: { ...cluster, visitTime: "7us" } })).toBe(7);
    expect(visitTimeOf({ ...byHand, inclusive: true })).toBeUndefined();
  });

  it("is always written, even if zero, and round-trips", () => {
    for (const file of [byHand, { ...byHand, inclusive: true }]) {
      const { config, commands } = scenarioFrom(file);
      const written = runToScenario({ config, commands }, { at: seconds(5), speed: 1 });
      expect(written.cluster?.visitTime).toBeDefined();
      expect(scenarioFrom(written).config.cluster).toEqual(config.cluster);
    }
  });
});

const HEAD = { format: "replicascope-scenario", version: 1, until: "500ms" } as const;

function problemOf(file: object): string | undefined {
  const checked = checkScenario({ ...HEAD, ...file });
  return checked.ok ? undefined : checked.problem;
}

function readRun(model: number, scenario: object, fields: object = {}): RunContent {
  return read(JSON.stringify({ version: 1, model, speed: 1, run: { ...HEAD, ...scenario }, ...fields }));
}

describe.each([
  ["reach", "wide", "narrow"],
  ["clocks", "sinceSet", "sinceZero"],
  ["faults", "apart", "together"],
  ["cluster.quorumCheck", "interval", "silence"],
  ["cluster.copying", "pipelined", "repeated"],
  ["cluster.recovery", "replay", "waitForLeader"],
  ["cluster.rollingRestart", "safe", "unchecked"],
  ["cluster.restartQuorum", "complete", "countOnly"],
  ["cluster.wipedLeader", "rejoins", "stalls"],
  ["cluster.siblingLookup", "all", "newerOnly"],
  ["cluster.membershipChecks", "complete", "partial"],
  ["workload.leaderProbes", "whenSilent", "whenOverdue"],
  ["workload.readFailover", "allReplicas", "once"],
  ["workload.onLateReply", "keepAvoiding", "stopAvoiding"],
  ["shards.onJoin", "rebuild", "wait"],
])("the deleted option %s", (option, kept, gone) => {
  const plain = { ...HEAD, cluster: {}, shards: {}, workload: {} };
  const warning = expect.stringContaining(`${option}: no longer has an effect.`);

  it("is dropped, with a warning only if a hand-written file asks for the deleted behaviour", () => {
    expect(checkScenario(withOption(plain, option, kept))).toEqual({ ok: true, value: plain, warnings: [] });
    expect(checkScenario(withOption(plain, option, gone))).toEqual({ ok: true, value: plain, warnings: [warning] });
    expect(checkScenario({ ...withOption(plain, option, gone), inclusive: true, events: 9 })).toMatchObject({
      warnings: [],
    });
    expect(checkScenario({ ...withOption(plain, option, gone), inclusive: true })).toMatchObject({
      warnings: [warning],
    });
    expect(readRun(12, withOption(plain, option, gone)).inputs).toEqual(readRun(12, plain).inputs);
  });

  it("is accepted by --set, with the same warning", () => {
    const results = expandCombinations([`${option}=${kept},${gone},null`], 3).map((set) =>
      applySweptSettings(plain, set),
    );
    expect(results).toEqual([[], [warning], []].map((warnings) => ({ ok: true, value: plain, warnings })));
  });

  it("is refused with any other value", () => {
    expect(problemOf(withOption(plain, option, "banana"))).toContain(`${option}: unknown option`);
  });
});

it("does not drop a list of actions that is misnamed `faults`", () => {
  expect(problemOf({ faults: [{ at: "1s", do: "crash" }] })).toBe('faults: unknown option. Did you mean "actions"?');
});

it("passes the warning about a deleted option to the library's and the drill's user, once", () => {
  const text = JSON.stringify({ ...HEAD, cluster: { copying: "repeated" } });
  const warnings = [expect.stringContaining("cluster.copying: no longer has an effect.")];
  expect(run(parseScenario(text)).warnings).toEqual(warnings);
  expect(run(JSON.parse(text)).warnings).toEqual(warnings);
  const combinations = expandCombinations(["cluster.copying=repeated"], 1);
  expect(buildDrillClusters({ scenario: undefined, presets: [], combinations })).toMatchObject([{ warnings }]);
});

describe("a link", () => {
  it("upgrades its branches and its puzzle", () => {
    const actions = [
      { at: "100ms", do: "gameDay", fault: "crash" },
      { at: "200ms", do: "crash", replica: "r1" },
    ];
    const { branches, puzzle } = readRun(
      6,
      {},
      {
        branches: [
          { name: "Shared", at: "1s", actions },
          { name: "Own", at: "1s", run: { ...HEAD, cluster: { copying: "repeated" }, workload: { maxOpen: 2 } } },
        ],
        puzzle: { goal: [{ leaderChanges: { least: 1 } }], moves: 1, from: "0s", until: "1s" },
      },
    );
    // A command has `silent` only if the crash is not silent.
    expect(branches[0]?.inputs.commands.map(({ command }) => command)).toEqual([
      { kind: "setGameDay", plan: { fault: { kind: "crash" }, every: seconds(10), lasts: seconds(4) } },
      { kind: "crash", replicaId: 1 },
    ]);
    expect(branches[1]?.inputs.config.workload).toMatchObject({ ...before, maxOpen: 2 });
    expect(puzzle?.goal).toMatchObject([{ figure: "leaderChanges", least: 1 }]);
  });

  it("implies Cassandra's old values only in model 11, and keeps them when it is saved again", () => {
    const cassandra = { cluster: { preset: "cassandra" } };
    const [old, current] = [readRun(11, cassandra), readRun(12, cassandra)];
    expect(current.inputs.config.cluster.leaderless).toMatchObject({ repairQuorum: "read" });
    expect(old.inputs.config.cluster.leaderless).not.toHaveProperty("declareDownAfter");
    expect(old.inputs.config.cluster.leaderless).not.toHaveProperty("repairQuorum");
    expect(read(serializeRunDocument(old)).inputs).toEqual(old.inputs);
  });
});

it("refuses a file from a newer model", () => {
  expect(problemOf({ model: MODEL_VERSION + 1, newOption: 1 })).toMatch(/^model: .* Update Replicascope\.$/);
});

it("never throws, leaves its input alone, and changes nothing the second time", async () => {
  const keys = ["workload", "cluster", "shards", "actions", "require", "do", "maxOpen", "least", "dataset", "run"];
  const leaf = fc.constantFrom(null, true, 6, 11, "gameDay", "crash", "together");
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 4 }, leaf, fc.array(tie("value")), tie("object")),
    object: fc.dictionary(fc.constantFrom(...keys, "inclusive", "model", "faults", "branches"), tie("value")),
  }));
  const property = fc.property(value, (json) => {
    const text = JSON.stringify(json);
    for (const upgrade of [(input: unknown) => upgradeScenario(input), upgradeRunDocument]) {
      const once = upgrade(json);
      if (once.ok) expect(upgrade(once.value)).toEqual({ ...once, warnings: [] });
    }
    expect(JSON.stringify(json)).toBe(text);
  });
  await fc.assert(property, { seed: 13, numRuns: 300 });
});
