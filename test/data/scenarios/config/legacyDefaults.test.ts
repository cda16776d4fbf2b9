// Saved runs keep the behaviour that they had before newer options existed.
import { describe, expect, it } from "vitest";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import type { RunContent } from "../../../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../src/data/link/runDocument.ts";
import { runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { parseScenarioText } from "../../../../src/data/scenarios/parsing/scenarioText.ts";
import { compileScenario } from "../../../../src/data/scenarios/scenario.ts";
import { MODEL_VERSION, type WorkloadConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { compileTestScenario as scenarioFrom } from "../../../cli/scenarioHelpers.ts";

const now = {
  dealing: "each",
  askAgainAfter: millis(60),
  silence: "doubling",
  embedding: "meaning",
  findLeaderAfter: millis(60),
  leaderProbes: "whenSilent",
  readFailover: "allReplicas",
  onLateReply: "keepAvoiding",
} as const;
const before = {
  dealing: "together",
  askAgainAfter: ZERO,
  silence: "constant",
  findLeaderAfter: undefined,
  leaderProbes: undefined,
  readFailover: undefined,
  onLateReply: undefined,
} as const;

/** Returns the JSON text without the properties in `left`. */
function without(left: Partial<WorkloadConfig>, text: string): string {
  return JSON.stringify(JSON.parse(text), (key, value: unknown) => (key in left ? undefined : value));
}

function inFile(text: string): WorkloadConfig {
  const checked = parseScenarioText(text);
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(made.problem);
  return made.value.config.workload;
}

function contentOf(modelVersion: number, workload: Partial<WorkloadConfig> = {}): RunContent {
  const usual = defaultRun(3);
  const inputs = {
    modelVersion,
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

  it("takes the legacy default in an app-written file", () => {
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

  it.each([
    [1, before],
    [6, before],
    [7, { ...now, onLateReply: undefined }],
    [8, now],
    [9, now],
    [MODEL_VERSION, now],
  ])("takes the default of model %i in its documents, including branches", (model, way) => {
    const { inputs, branches } = read(without(way, serializeRunDocument(contentOf(model))));
    expect(inputs.config.workload).toEqual({ ...DEFAULT_WORKLOAD, ...way });
    expect(branches[0]?.inputs.config).toEqual(inputs.config);
  });
});

describe("an app-written file", () => {
  it.each([
    ["each", MODEL_VERSION],
    ["together", MODEL_VERSION],
    ["each", 7],
    ["together", 7],
  ] as const)("records dealing “%s” and keeps model version %i", (dealing, model) => {
    const content = contentOf(model, { dealing });
    const file = runToScenario(content.inputs, { at: seconds(5), speed: 1 });
    expect(file.workload).toMatchObject({ dealing });
    expect(inFile(JSON.stringify(file))).toEqual(content.inputs.config.workload);
    expect(read(serializeRunDocument(content))).toEqual(content);
  });
});

describe("the time that an index search takes", () => {
  const cluster = { scanTime: "60ms", searchIndex: { kind: "hnsw" } };
  const byHand = { format: "replicascope-scenario", version: 1, cluster };
  const visitTimeOf = (file: object) => scenarioFrom(file).config.cluster.visitTime;

  it("defaults to a fraction of a scan in handwritten files, and to zero in legacy files", () => {
    expect(visitTimeOf(byHand)).toBe(60);
    expect(visitTimeOf({ ...byHand, cluster: { ...cluster, visitTime: "7us" } })).toBe(7);
    expect(visitTimeOf({ ...byHand, inclusive: true })).toBeUndefined();
  });

  it("is always written, even if zero, and round-trips", () => {
    for (const file of [byHand, { ...byHand, inclusive: true }]) {
      const { config, commands } = scenarioFrom(file);
      const written = runToScenario({ modelVersion: MODEL_VERSION, config, commands }, { at: seconds(5), speed: 1 });
      expect(written.cluster?.visitTime).toBeDefined();
      expect(scenarioFrom(written).config.cluster).toEqual(config.cluster);
    }
  });
});
